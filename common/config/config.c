/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

static const char *const type_names[] = {"drbd",    "filesystem", "address", "zimbra",
					 "systemd", "ocf",	  "lvm"};
_Static_assert(sizeof(type_names) / sizeof(type_names[0]) == RESOURCE_TYPES, "each has a name");
static const char *const check_names[] = {"smtp", "lmtp", "imap", "ldap", "mysql", "https"};

const char *config_resource_type_name(enum resource_type type)
{
	return type_names[type];
}

const char *config_zimbra_check_name(enum zimbra_check check)
{
	return check_names[check];
}

static bool mounts_disk(const struct resource_config *resource)
{
	return resource->type == RESOURCE_FILESYSTEM &&
	       config_filesystem_source(&resource->filesystem) == FILESYSTEM_DISK;
}

uint32_t config_longest_start_ms(const struct resource_config *resource)
{
	enum { RECOVERY_FACTOR = 10 }; /* an hour with the default start_timeout */

	if (resource->type == RESOURCE_ZIMBRA)
		return resource->start_timeout_ms * RECOVERY_FACTOR;
	if (mounts_disk(resource) && !resource->filesystem.start_timeout_set)
		return resource->start_timeout_ms + CONFIG_SLOW_DISK_MS;
	return resource->start_timeout_ms;
}

uint32_t config_longest_stop_ms(const struct resource_config *resource)
{
	if (mounts_disk(resource) && !resource->filesystem.stop_timeout_set)
		return resource->stop_timeout_ms + CONFIG_SLOW_DISK_MS;
	return resource->stop_timeout_ms;
}

int config_find_service(const struct config *config, const char *name)
{
	for (unsigned i = 0; i < config->service_count; i++)
		if (strcmp(config->services[i].name, name) == 0)
			return (int)i;
	return -1;
}

int config_find_node(const struct service_config *service, const char *node)
{
	for (unsigned i = 0; i < service->node_count; i++)
		if (strcmp(service->nodes[i], node) == 0)
			return (int)i;
	return -1;
}

bool config_has_node(const struct service_config *service, const char *node)
{
	return config_find_node(service, node) >= 0;
}

bool config_serves(const struct config *config, const char *node)
{
	for (unsigned i = 0; i < config->service_count; i++)
		if (config->services[i].node_count == 0 ||
		    config_has_node(&config->services[i], node))
			return true;
	return false;
}

bool config_updates_dns(const struct resource_config *resource)
{
	return resource->type == RESOURCE_OCF && strcmp(resource->ocf.agent, CONFIG_DNS_AGENT) == 0;
}

bool config_lies_in(const char *path, const char *directory)
{
	size_t length = strlen(directory);

	return strncmp(path, directory, length) == 0 &&
	       (path[length] == '/' || path[length] == '\0');
}

bool config_has_option(const char *options, const char *name)
{
	size_t length = strlen(name);

	for (const char *at = options; *at; at += *at == ',') {
		size_t part = strcspn(at, ",");

		if (strcspn(at, "=,") == length && strncmp(at, name, length) == 0)
			return true;
		at += part;
	}
	return false;
}

bool config_is_volume(const char *name, const char *group)
{
	for (; *group; group++)
		if (*name++ != *group || (*group == '-' && *name++ != '-'))
			return false;
	return name[0] == '-' && name[1] != '-';
}

enum filesystem_source config_filesystem_source(const struct filesystem_config *filesystem)
{
	const char *device = filesystem->device;

	if (config_has_option(filesystem->options, "bind") ||
	    config_has_option(filesystem->options, "rbind"))
		return FILESYSTEM_DIRECTORY;
	/* "//nas/share" is the name of a share. */
	return device[0] == '/' && device[1] != '/' ? FILESYSTEM_DISK : FILESYSTEM_NAMED;
}

const struct fencing_config *config_find_fencing(const struct config *config, const char *node)
{
	for (unsigned i = 0; i < config->fencing_count; i++)
		if (strcmp(config->fencing[i].node, node) == 0)
			return &config->fencing[i];
	return NULL;
}

bool config_is_monitored(const struct resource_config *resource)
{
	return resource->type != RESOURCE_OCF || resource->monitor_interval_ms > 0 ||
	       resource->checks.count > 0;
}

const struct resource_config *config_next_resource(const struct service_config *service,
						   enum resource_type type,
						   const struct resource_config *after)
{
	for (const struct resource_config *next = after ? after + 1 : service->resources;
	     next < service->resources + service->resource_count; next++)
		if (next->type == type)
			return next;
	return NULL;
}

bool config_needs_unit(const struct service_config *service, const char *unit)
{
	for (unsigned i = 0; i < service->needs_count; i++)
		if (strcmp(service->needs[i], unit) == 0)
			return true;
	return false;
}

bool config_is_drbd_device(const char *device)
{
	return strncmp(device, "/dev/drbd", strlen("/dev/drbd")) == 0;
}

uint32_t config_sign_of_life_ms(const struct resource_config *resource)
{
	const uint32_t least_ms = 10 * 1000;

	if (resource->checks.count > 0 && resource->monitor_interval_ms > 0)
		return resource->monitor_interval_ms;
	return resource->monitor_interval_ms > least_ms ? resource->monitor_interval_ms : least_ms;
}
