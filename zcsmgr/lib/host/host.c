/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Collects the facts about this host; host_*.c read one kind each. */

#include "boot_unit.h"
#include "host_internal.h"
#include "lvm_volumes.h"

bool host_runs_zimbra(const struct config *config, const char *node)
{
	const struct host host = {.config = config, .node = node};

	return host_find(&host, RESOURCE_ZIMBRA) != NULL;
}

static void add_service(struct host *host, const char *name, const char *unit)
{
	char disable[256];

	host_add(host, "boot", name,
		 boot_unit_find(unit, disable, sizeof(disable)) ? "enabled" : "disabled");
}

/* Whether corosync and zcsmgr start at boot. */
static void add_boot(struct host *host)
{
	add_service(host, "corosync", "corosync.service");
	add_service(host, "zcsmgr", "zcsmgr.service");
}

/* Which volume groups of the services are active here. */
static void add_volumes(struct host *host)
{
	for (unsigned i = 0; i < host->config->service_count; i++)
		config_each_resource(resource, &host->config->services[i], RESOURCE_LVM)
			if (lvm_volumes(resource->lvm.group, NULL) > 0)
				host_add(host, HOST_ACTIVE_GROUP, resource->lvm.group, "active");
}

json_t *host_facts(const struct config *config, const char *node)
{
	struct host host = {.config = config, .node = node, .facts = json_object()};

	host_key_read(&host.key, HOST_KEY_FILE);
	host_users(&host);
	host_files(&host);
	host_versions(&host);
	host_drbd(&host);
	add_volumes(&host);
	add_boot(&host);
	host_names(&host);
	host_delivery(&host);
	return host.facts;
}
