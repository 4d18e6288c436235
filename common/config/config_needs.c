/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_needs.h"

#include <string.h>

#include "config_value.h"

static bool is_needed(const struct service_config *service, const char *unit)
{
	for (unsigned i = 0; i < service->needs_count; i++)
		if (strcmp(service->needs[i], unit) == 0)
			return true;
	return false;
}

static void read_units(struct reader *reader, const config_setting_t *list,
		       struct service_config *service)
{
	reader_each(element, list) {
		char unit[CONFIG_PATH_SIZE];

		if (config_value_read_unit(reader, element, unit, sizeof(unit)) != 0)
			continue;
		if (is_needed(service, unit))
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
		if (is_needed(service, resource->systemd.unit))
			reader_fail(
				reader, setting,
				"service '%s' needs '%s' on every node, but the stack of '%s' runs "
				"it on one node only; remove it from 'needs' or from the stack",
				service->name, resource->systemd.unit, manager->name);
}

void config_needs_read(struct reader *reader, const config_setting_t *group, struct config *config)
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
