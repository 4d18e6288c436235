/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_service.h"

#include <stdio.h>
#include <string.h>

#include "config_reader.h"
#include "config_value.h"
#include "text.h"

/* ---- a resource ----------------------------------------------------------------------------- */

static int read_type(struct reader *reader, const config_setting_t *group,
		     struct resource_config *resource)
{
	char name[CONFIG_NAME_SIZE], right[256] = "type = ";
	const config_setting_t *type;

	for (unsigned i = 0; i < RESOURCE_TYPES; i++) {
		const char *before = i + 1 < RESOURCE_TYPES ? ", " : " or ";

		text_append(right, sizeof(right), "%s\"%s\"", i ? before : "",
			    config_resource_type_name((enum resource_type)i));
	}
	type = reader_need(reader, group, "type", "a resource of the stack", right);
	if (reader_text(reader, type, name, sizeof(name)) != 0)
		return -1;
	for (unsigned i = 0; i < RESOURCE_TYPES; i++) {
		if (strcmp(config_resource_type_name((enum resource_type)i), name) != 0)
			continue;
		resource->type = (enum resource_type)i;
		return 0;
	}
	return reader_fail(reader, type, "'type' is '%s'; write %s", name, right);
}

/* Whatever comes after storage in the stack would run without its data. */
static int refuse_optional_storage(struct reader *reader, const config_setting_t *group,
				   enum resource_type type)
{
	const config_setting_t *optional = config_setting_get_member(group, "optional");

	if (!optional ||
	    (type != RESOURCE_DRBD && type != RESOURCE_FILESYSTEM && type != RESOURCE_LVM))
		return 0;
	return reader_fail(reader, optional, "%s cannot be 'optional'; remove the setting%s",
			   config_resource_settings[type].what,
			   type == RESOURCE_FILESYSTEM
				   ? ". For a network mount that the service can do without, add "
				     "\"nofail\" to 'options'"
				   : "");
}

static int read_resource(struct reader *reader, const config_setting_t *group,
			 struct resource_config *resource)
{
	const struct settings *settings;

	if (read_type(reader, group, resource) != 0 ||
	    refuse_optional_storage(reader, group, resource->type) != 0)
		return -1;
	settings = &config_resource_settings[resource->type];
	strcpy(resource->name, config_resource_type_name(resource->type));
	/* Report errors in the common settings first. */
	for (unsigned i = 0; i < SETTINGS_OF_EVERY_RESOURCE; i++)
		config_value_read(reader, group, &settings->rows[i], resource);
	config_values_expect(reader, group, settings);
	config_values_read(reader, group, settings->rows + SETTINGS_OF_EVERY_RESOURCE, resource);
	if (resource->type == RESOURCE_SYSTEMD || resource->type == RESOURCE_OCF)
		config_checks_read(reader, group, &resource->checks, &resource->fall);
	if (resource->type == RESOURCE_ZIMBRA)
		resource->zimbra.checks_set = config_setting_get_member(group, "checks") != NULL;
	if (resource->type == RESOURCE_FILESYSTEM) {
		resource->filesystem.start_timeout_set =
			config_setting_get_member(group, "start_timeout") != NULL;
		resource->filesystem.stop_timeout_set =
			config_setting_get_member(group, "stop_timeout") != NULL;
	}
	return 0;
}

/* ---- the stack ------------------------------------------------------------------------------ */

static void check_name(struct reader *reader, const config_setting_t *element,
		       const struct service_config *service, unsigned index)
{
	for (unsigned i = 0; i < index; i++)
		if (strcmp(service->resources[i].name, service->resources[index].name) == 0)
			reader_fail(reader, element,
				    "the name '%s' is used twice in the stack of '%s'; rename one "
				    "resource with name = \"...\"",
				    service->resources[index].name, service->name);
}

/* Checks a filesystem against one that is earlier in the stack. */
static void check_mounts(struct reader *reader, const config_setting_t *element,
			 const struct filesystem_config *before,
			 const struct filesystem_config *filesystem)
{
	if (!before->directory[0] || !filesystem->directory[0])
		return;
	if (strcmp(before->directory, filesystem->directory) != 0 &&
	    config_lies_in(before->directory, filesystem->directory))
		reader_fail(reader, element,
			    "filesystem '%s' would hide '%s', which comes before it; mount the "
			    "parent directory first",
			    filesystem->directory, before->directory);
	if (config_filesystem_source(before) == FILESYSTEM_DIRECTORY &&
	    config_lies_in(before->device, filesystem->directory))
		reader_fail(reader, element,
			    "filesystem '%s' comes after '%s', which is a directory on it; mount "
			    "the parent directory first",
			    filesystem->directory, before->device);
}

/* Whether a device is a volume of the group: /dev/GROUP/VOLUME, or that in /dev/mapper. */
static bool is_volume_of(const char *device, const char *group)
{
	static const char mapper[] = "/dev/mapper/";
	char folder[CONFIG_NAME_SIZE + 8];

	snprintf(folder, sizeof(folder), "/dev/%s", group);
	return config_lies_in(device, folder) || (strncmp(device, mapper, strlen(mapper)) == 0 &&
						  config_is_volume(device + strlen(mapper), group));
}

static void check_filesystem(struct reader *reader, const config_setting_t *element,
			     const struct service_config *service, unsigned index)
{
	const struct filesystem_config *filesystem = &service->resources[index].filesystem;
	bool has_drbd = false;

	array_each(before, service->resources, index) {
		has_drbd = has_drbd || before->type == RESOURCE_DRBD;
		if (before->type == RESOURCE_ZIMBRA && filesystem->directory[0] &&
		    config_lies_in(before->zimbra.directory, filesystem->directory))
			reader_fail(reader, element,
				    "filesystem '%s' comes after '%s', which is installed on it; "
				    "put the filesystem first",
				    filesystem->directory, before->name);
		if (before->type == RESOURCE_FILESYSTEM)
			check_mounts(reader, element, &before->filesystem, filesystem);
	}
	if (!has_drbd && config_is_drbd_device(filesystem->device))
		reader_fail(reader, element,
			    "filesystem '%s' is on a DRBD device, but no drbd resource comes "
			    "before it in the stack; add { type = \"drbd\"; resource = \"...\"; }",
			    filesystem->device);
	if (strcmp(filesystem->fstype, "none") == 0 &&
	    config_filesystem_source(filesystem) != FILESYSTEM_DIRECTORY)
		reader_fail(reader, element,
			    "filesystem '%s' has the 'fstype' \"none\", which is for bind mounts; "
			    "add options = \"bind\", or write the type",
			    filesystem->directory);
}

static void check_group(struct reader *reader, const config_setting_t *element,
			const struct service_config *service, unsigned index)
{
	const char *group = service->resources[index].lvm.group;

	array_each(before, service->resources, index) {
		if (before->type == RESOURCE_FILESYSTEM &&
		    is_volume_of(before->filesystem.device, group))
			reader_fail(reader, element,
				    "the volume group '%s' comes after '%s', which is one of its "
				    "volumes; put the volume group first",
				    group, before->filesystem.device);
	}
}

/* Refuses an order that can never work. */
static void check_order(struct reader *reader, const config_setting_t *element,
			const struct service_config *service, unsigned index)
{
	const struct resource_config *resource = &service->resources[index];

	if (resource->type == RESOURCE_DRBD && index == 1 &&
	    service->resources[0].type == RESOURCE_LVM)
		reader_fail(reader, element,
			    "the volume group '%s' comes before drbd '%s'; a volume group below "
			    "DRBD must be active on every node: remove it from the stack, and let "
			    "the system activate it",
			    service->resources[0].lvm.group, resource->drbd.resources);
	else if (resource->type == RESOURCE_DRBD && index != 0)
		reader_fail(reader, element,
			    "drbd '%s' must be the first and only drbd resource in the stack of "
			    "'%s'; move it to the top, and list several DRBD resources as resource "
			    "= [ \"r0\", \"r1\" ]",
			    resource->drbd.resources, service->name);
	/* Its start begins a new stack, so a retry would stop everything after it. */
	if (resource->optional && index == 0)
		reader_fail(reader, element,
			    "'%s' is the first resource in the stack of '%s', which cannot be "
			    "'optional'; move it after a required resource",
			    resource->name, service->name);
	if (resource->type == RESOURCE_FILESYSTEM)
		check_filesystem(reader, element, service, index);
	if (resource->type == RESOURCE_LVM)
		check_group(reader, element, service, index);
}

/* Whether both may use the same device. Network shares and bind mounts can be mounted several
   times, and so can one btrfs within a stack, for its subvolumes. */
static bool may_share_device(const struct resource_config *a, const struct resource_config *b,
			     bool same_stack)
{
	return a->type == RESOURCE_FILESYSTEM &&
	       (config_filesystem_source(&a->filesystem) != FILESYSTEM_DISK ||
		(same_stack && strcmp(a->filesystem.fstype, "btrfs") == 0 &&
		 strcmp(b->filesystem.fstype, "btrfs") == 0));
}

/* Returns the value that both have for a setting (for a list, any common name), or NULL. */
static const char *same_text(const struct setting *row, const char *a, const char *b)
{
	if (row->type != SETTING_NAMES)
		return *a && strcmp(a, b) == 0 ? a : NULL;
	config_each(name, a)
		config_each(other, b)
			if (strcmp(name, other) == 0)
				return name;
	return NULL;
}

/* Returns a value that must be unique but is used by both resources, or NULL. */
static const char *shared_text(const struct resource_config *a, const struct resource_config *b,
			       bool same_stack)
{
	const struct setting *row = config_resource_settings[a->type].rows;

	for (; a->type == b->type && row->key; row++) {
		const char *text = (const char *)a + row->place, *shared;

		if (!row->unique ||
		    (text == a->filesystem.device && may_share_device(a, b, same_stack)))
			continue;
		shared = same_text(row, text, (const char *)b + row->place);
		if (shared)
			return shared;
	}
	return NULL;
}

/*
 * Refuses a second resource with the same address, and on the same node one with the same disk or
 * directory. Services without a common node may both use /opt/zimbra.
 */
static void check_shared(struct reader *reader, const config_setting_t *element,
			 const struct config *config, const struct service_config *service,
			 unsigned index)
{
	const struct resource_config *resource = &service->resources[index];

	array_each(other, config->services, config->service_count) {
		bool same = other == service;
		bool meet = same || resource->type == RESOURCE_ADDRESS ||
			    (reader->node && config_has_node(service, reader->node) &&
			     config_has_node(other, reader->node));

		for (unsigned j = 0; meet && j < (same ? index : other->resource_count); j++) {
			const char *shared = shared_text(resource, &other->resources[j], same);

			if (shared)
				reader_fail(reader, element,
					    "'%s' of service '%s' and '%s' of service '%s' both "
					    "use '%s'; only one resource may use it",
					    resource->name, service->name, other->resources[j].name,
					    other->name, shared);
		}
	}
}

/* Call this after the service's name and nodes are read. The service is the last one in config, and
   is checked for conflicts with the earlier ones. */
static void read_stack(struct reader *reader, const config_setting_t *group,
		       const struct config *config, struct service_config *service)
{
	static const char example[] = "stack = ( { type = \"drbd\"; ... }, ... )";
	const config_setting_t *list =
		reader_list(reader, reader_need(reader, group, "stack", "a service", example),
			    example, CONFIG_RESOURCES);
	bool whole = true; /* all resources before this one could be read */

	reader->service = service;
	reader_each(element, list) {
		unsigned index = service->resource_count;

		if (!reader_is_group(reader, element, "stack",
				     "{ type = \"drbd\"; resource = \"optzimbra\"; }") ||
		    read_resource(reader, element, &service->resources[index]) != 0) {
			whole = false;
			continue;
		}
		service->resource_count++;
		check_name(reader, element, service, index);
		if (whole)
			check_order(reader, element, service, index);
		check_shared(reader, element, config, service, index);
	}
}

/* ---- the units that a service needs ---------------------------------------------------------- */

/* 'needs' of a service: units that run on every node, which zcsmgr neither starts nor stops. */

static void read_units(struct reader *reader, const config_setting_t *list,
		       struct service_config *service)
{
	reader_each(element, list) {
		char unit[CONFIG_PATH_SIZE];

		if (config_value_read_unit(reader, element, unit, sizeof(unit)) != 0)
			continue;
		if (config_needs_unit(service, unit))
			reader_fail(reader, element, "'needs' has '%s' twice; remove one", unit);
		else
			strcpy(service->needs[service->needs_count++], unit);
	}
}

/* A unit of a stack is stopped on every standby, so no standby would be eligible. */
static void check_not_managed(struct reader *reader, const config_setting_t *setting,
			      const struct service_config *service,
			      const struct service_config *manager)
{
	if (!reader->node || !config_has_node(service, reader->node) ||
	    !config_has_node(manager, reader->node))
		return;
	config_each_resource(resource, manager, RESOURCE_SYSTEMD)
		if (config_needs_unit(service, resource->systemd.unit))
			reader_fail(
				reader, setting,
				"service '%s' needs '%s' on every node, but the stack of '%s' runs "
				"it on one node only; remove it from 'needs' or from the stack",
				service->name, resource->systemd.unit, manager->name);
}

/* Reads 'needs' of the last service in config, whose stack has been read, and checks it against the
   stacks and needs of all services so far. */
static void read_needs(struct reader *reader, const config_setting_t *group, struct config *config)
{
	struct service_config *service = &config->services[config->service_count - 1];
	const config_setting_t *list =
		reader_list(reader, config_setting_get_member(group, "needs"),
			    "needs = [ \"libvirtd.service\" ]", CONFIG_NEEDS);

	if (list && !ZCSMGR_SYSTEMD)
		reader_fail(
			reader, list,
			"this zcsmgr was built without libsystemd, and cannot monitor the units of "
			"'needs'; install libsystemd's development package and rebuild");
	else if (list)
		read_units(reader, list, service);
	check_not_managed(reader, list, service, service);
	for (const struct service_config *other = config->services; other < service; other++) {
		check_not_managed(reader, list, service, other);
		check_not_managed(reader, config_setting_get_member(group, "stack"), other,
				  service);
	}
}

/* ---- the service ---------------------------------------------------------------------------- */

static void read_nodes(struct reader *reader, const config_setting_t *group,
		       struct service_config *service)
{
	static const char example[] = "nodes = [ \"astapor\", \"braavos\" ]";
	const config_setting_t *list =
		reader_list(reader, reader_need(reader, group, "nodes", "a service", example),
			    example, CONFIG_NODES);

	reader_each(element, list) {
		char *name = service->nodes[service->node_count];

		if (reader_name(reader, element, name, CONFIG_NAME_SIZE) != 0)
			continue;
		if (config_has_node(service, name))
			reader_fail(reader, element, "'nodes' has '%s' twice; remove one", name);
		service->node_count++;
	}
}

static void read_restart(struct reader *reader, const config_setting_t *group,
			 struct service_config *service)
{
	const config_setting_t *restart = reader_group(
		reader, group, "restart", "a group, such as { limit = 1; window = 600; }");

	if (restart)
		config_values_expect(reader, restart, &config_restart_settings);
	config_values_read(reader, restart, config_restart_settings.rows, service);
}

static void read_same_files(struct reader *reader, const config_setting_t *group,
			    struct service_config *service)
{
	const config_setting_t *list =
		reader_list(reader, config_setting_get_member(group, "same_files"),
			    "same_files = [ \"/etc/postfix/*.cf\" ]", CONFIG_SAME_FILES);
	char *end = service->same_files;

	reader_each(element, list)
		if (reader_path(reader, element, end, CONFIG_PATTERN_SIZE) == 0)
			end += strlen(end) + 1;
}

void config_service_read(struct reader *reader, const config_setting_t *group,
			 struct config *config)
{
	struct service_config *service = &config->services[config->service_count++];
	const config_setting_t *name = config_setting_get_member(group, "name");

	config_values_expect(reader, group, &config_service_settings);
	if (reader_name(reader, name, service->name, sizeof(service->name)) == 0 &&
	    config_find_service(config, service->name) + 1 != (int)config->service_count)
		reader_fail(reader, name, "duplicate service name '%s'; rename one service",
			    service->name);
	read_nodes(reader, group, service);
	if (service->node_count > 0)
		read_stack(reader, group, config, service);
	read_needs(reader, group, config);
	read_same_files(reader, group, service);
	read_restart(reader, group, service);
	config_values_read(reader, group, config_service_settings.rows, service);
}
