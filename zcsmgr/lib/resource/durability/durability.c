/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "durability.h"

#include <fnmatch.h>
#include <string.h>

#include "data_path.h"
#include "durability_server.h"

static const struct kind {
	const char *title;
	const char *unit, *agent; /* patterns */
	void (*check)(struct durability_server *server);
} kinds[] = {
	{"PostgreSQL", "postgresql?([-@]*).service", "*:pgsql", durability_check_postgresql},
	{"Dovecot", "dovecot.service", "*:dovecot", durability_check_dovecot},
	{"Postfix", "postfix?(@*).service", "*:postfix", durability_check_postfix},
	{"the NFS server", "nfs-server.service", "*:nfsserver", durability_check_nfs_server},
	{"the NFS export", "", "*:exportfs", durability_check_nfs_export},
};

static const struct kind *find_kind(const char *name, bool is_unit)
{
	for (size_t i = 0; i < sizeof(kinds) / sizeof(*kinds); i++)
		if (fnmatch(is_unit ? kinds[i].unit : kinds[i].agent, name, FNM_EXTMATCH) == 0)
			return &kinds[i];
	return NULL;
}

/* A server may also run on a standby, by mistake. Its directories are local there, of course. */
static bool has_disks(const struct service_config *service)
{
	bool any = false;

	config_each_resource(resource, service, RESOURCE_FILESYSTEM) {
		const struct filesystem_config *config = &resource->filesystem;
		struct data_path found;

		if (config_has_option(config->options, "nofail"))
			continue;
		if (data_path_find(service, config->directory, &found) != 0 ||
		    strcmp(found.mount_point, found.real) != 0)
			return false;
		any = true;
	}
	return any;
}

static void check(const struct kind *kind, struct durability_server *server)
{
	if (!kind)
		return;
	server->title = kind->title;
	server->has_disks = has_disks(server->context->service);
	if (!server->unit)
		server->is_started = server->has_disks;
	kind->check(server);
}

bool durability_knows_unit(const char *unit)
{
	return find_kind(unit, true) != NULL;
}

void durability_validate_unit(const struct driver_context *context, struct driver_report *report,
			      const char *unit, bool is_active, pid_t main_pid)
{
	struct durability_server server = {
		.context = context,
		.report = report,
		.unit = unit,
		.main_pid = main_pid,
		.is_started = is_active,
	};

	check(find_kind(unit, true), &server);
}

void durability_validate_agent(const struct driver_context *context, struct driver_report *report)
{
	struct durability_server server = {.context = context, .report = report};

	check(find_kind(context->resource->ocf.agent, false), &server);
}
