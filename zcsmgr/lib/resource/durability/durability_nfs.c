/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The kernel's NFS server. Only writable exports count. */
#include <libmount.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "durability_server.h"
#include "validate_inputs.h"

static void report_async(const struct durability_server *server, const char *path, const char *fix)
{
	driver_report_risk(server->report, FINDING_ERROR, RISK_DURABILITY,
			   "%.200s is exported with async, so a failover can lose acknowledged "
			   "writes. Replace async with sync in %s",
			   path, fix);
}

/* An export may belong to another service that shares the server. And the root of NFS 4 is often a
   local directory, with nothing in it but mount points. */
static bool needs_no_replica(const struct durability_server *server, const char *path, bool is_root)
{
	const struct config *config = server->context->config;

	for (unsigned i = 0; config && i < config->service_count; i++) {
		const struct service_config *service = &config->services[i];
		bool is_other = strcmp(service->name, server->context->service->name) != 0;

		config_each_resource(resource, service, RESOURCE_FILESYSTEM) {
			const char *directory = resource->filesystem.directory;

			if ((is_other && config_lies_in(path, directory)) ||
			    (is_root && config_lies_in(directory, path)))
				return true;
		}
	}
	return false;
}

/* A line of `exportfs -s` is "PATH  CLIENT(OPTIONS)", with octal escapes in the path. */
void durability_check_nfs_server(struct durability_server *server)
{
	const char *const argv[] = {"exportfs", "-s", NULL};
	char *lines = NULL;
	bool syncs = true, is_replicated = true;

	validate_inputs_add("/var/lib/nfs/etab"); /* what is exported now */
	if (server->is_started)
		lines = durability_ask(server, NULL, argv, "Make `exportfs -s` work");
	if (!lines)
		return;
	/* A directory has a line for each client, so only the first finding of a kind is shown. */
	while (lines) {
		char *line = strsep(&lines, "\n"), *options = strrchr(line, '('), *path;

		if (*line != '/' || !options || !config_has_option(++options, "rw"))
			continue;
		path = mnt_unmangle(line);
		if (!path)
			continue;
		if (syncs && config_has_option(options, "async")) {
			syncs = false;
			report_async(server, path,
				     "/etc/exports and /etc/exports.d on both nodes, and run "
				     "`exportfs -a` on the active node");
		}
		if (is_replicated && !needs_no_replica(server, path, strstr(options, ",fsid=0,")))
			is_replicated =
				durability_check_data(server, "a writable NFS export", path);
		free(path);
	}
	if (syncs)
		driver_report(server->report, FINDING_OK, "no writable NFS export is async");
}

/* The agent exports each of its directories with its options. */
void durability_check_nfs_export(struct durability_server *server)
{
	const char *options = durability_option(server, "options", "");
	char directories[CONFIG_OCF_OPTIONS_SIZE], *rest;

	if (!config_has_option(options, "rw"))
		return;
	snprintf(directories, sizeof(directories), "%s",
		 durability_option(server, "directory", ""));
	if (config_has_option(options, "async"))
		report_async(server, directories, "the resource's 'options'");
	for (const char *path = strtok_r(directories, " ", &rest); path;
	     path = strtok_r(NULL, " ", &rest))
		if (!needs_no_replica(server, path,
				      strcmp(durability_option(server, "fsid", ""), "0") == 0))
			durability_check_data(server, "a writable NFS export", path);
}
