/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds other cluster managers that are running or start at boot. One that manages the same disk,
 * directory or VIP could start it on another node than zcsmgr does.
 */
#include <ctype.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "boot_unit.h"
#include "check_subjects.h"
#include "cleanup.h"
#include "host.h"
#include "proc.h"
#include "validate_inputs.h"

#define STOP_ADVICE "Stop and disable that cluster manager"

static const struct manager {
	const char *name, *unit, *process;
	const char *files;  /* pattern for its configuration */
	const char *disk;   /* prefix of a DRBD resource's name there; NULL: no DRBD support */
	const char *advice; /* advice if it is running */
} managers[] = {
	{"Pacemaker", "pacemaker.service", "pacemakerd", "/var/lib/pacemaker/cib/cib.xml",
	 "\"drbd_resource\" value=\"",
	 "Stop Pacemaker as described in " ZCSMGR_DOC_DIR
	 "/from-pacemaker.md, which leaves its resources running"},
	{"keepalived", "keepalived.service", "keepalived", "/etc/keepalived/{*.conf,*/*.conf}",
	 NULL, STOP_ADVICE},
	{"Heartbeat", "heartbeat.service", "heartbeat",
	 "{/etc/ha.d/haresources,/var/lib/heartbeat/crm/cib.xml}", "drbddisk::", STOP_ADVICE},
	{"drbd-reactor", "drbd-reactor.service", "drbd-reactor",
	 "/etc/drbd-reactor{.toml,.d/*.toml}", "promoter.resources.", STOP_ADVICE},
};

/* Whether the text has the word, and not only as a part of a longer one. */
static bool has_word(const char *text, const char *word)
{
	size_t length = strlen(word);

	for (const char *at = text; (at = strstr(at, word)) != NULL; at++)
		if ((at == text || !isalnum((unsigned char)at[-1])) &&
		    !isalnum((unsigned char)at[length]) && !strchr("-_.", at[length]))
			return true;
	return false;
}

/* Whether a line of the manager's configuration names the resource. */
static bool is_named(const struct manager *manager, const struct resource_config *resource,
		     const char *line)
{
	char word[CONFIG_NAME_SIZE + 32];

	if (resource->type == RESOURCE_FILESYSTEM)
		return has_word(line, resource->filesystem.directory);
	if (resource->type == RESOURCE_ADDRESS)
		return has_word(line, resource->address.ip);
	if (resource->type != RESOURCE_DRBD || !manager->disk)
		return false;
	config_each(name, resource->drbd.resources) {
		snprintf(word, sizeof(word), "%s%.63s", manager->disk, name);
		if (has_word(line, word))
			return true;
	}
	return false;
}

/* Finds a resource of ours in a line of its configuration; NULL: there is none. */
static const struct resource_config *find_ours(const struct check *check,
					       const struct manager *manager, const char *line)
{
	array_each(service, check->config->services, check->config->service_count) {
		for (unsigned j = 0; j < service->resource_count; j++)
			if (is_named(manager, &service->resources[j], line))
				return &service->resources[j];
	}
	return NULL;
}

/* Reads a file of its configuration. */
static const struct resource_config *read_file(const struct check *check,
					       const struct manager *manager, const char *path)
{
	const struct resource_config *found = NULL;
	auto_fclose FILE *file = fopen(path, "re");
	auto_free char *line = NULL;
	size_t size = 0;

	while (file && !found && getline(&line, &size, file) > 0)
		found = find_ours(check, manager, line);
	return found;
}

static bool runs(const char *process)
{
	char name[PROC_NAME_SIZE];
	pid_t pid;

	proc_each(pid) {
		proc_line(pid, "comm", name, sizeof(name));
		if (strcmp(name, process) == 0)
			return true;
	}
	return false;
}

/* disable: the command that disables the manager at boot; "" if it is not enabled. A manager that
   runs in a container has no configuration on this host. */
static void check_manager(struct check *check, const struct manager *manager, bool runs_now,
			  const char *disable)
{
	const struct resource_config *found = NULL;
	glob_t files;
	bool known = glob(manager->files, GLOB_BRACE, NULL, &files) == 0;
	char fix[PATH_MAX];

	for (size_t i = 0; known && i < files.gl_pathc; i++)
		validate_inputs_add("%s", files.gl_pathv[i]);
	snprintf(fix, sizeof(fix), runs_now ? "%s" : "Run `%s`",
		 runs_now ? manager->advice : disable);
	for (size_t i = 0; known && !found && i < files.gl_pathc; i++)
		found = read_file(check, manager, files.gl_pathv[i]);
	globfree(&files);
	if (found)
		check_report_add(check, FINDING_ERROR, CHECK_MANAGER,
				 "%s %s and also manages resource '%s' of zcsmgr.conf, so the "
				 "resource could be started on two nodes at once. %s",
				 manager->name,
				 runs_now ? "is running on this node" : "starts at boot",
				 found->name, fix);
	else if (!known && *disable)
		check_report_add(check, FINDING_WARNING, CHECK_MANAGER,
				 "%s starts at boot, and its configuration was not found. %s, "
				 "unless it shares no resource with zcsmgr",
				 manager->name, fix);
}

void check_managers(struct check *check)
{
	for (size_t i = 0; i < sizeof(managers) / sizeof(managers[0]); i++) {
		bool runs_now = runs(managers[i].process);
		char disable[128];

		validate_inputs_add_unit(managers[i].unit);
		validate_inputs_add("/run/%s.pid", managers[i].process);
		if (boot_unit_find(managers[i].unit, disable, sizeof(disable)) || runs_now)
			check_manager(check, &managers[i], runs_now, disable);
	}
}
