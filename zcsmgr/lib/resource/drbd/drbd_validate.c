/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for a DRBD resource: whether its configuration is safe. Changes nothing. */
#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "boot_unit.h"
#include "drbd.h"
#include "drbd_check.h"
#include "drbd_near.h"
#include "drbd_options.h"
#include "drbd_settings.h"
#include "drbd_validate.h"
#include "drbd_volumes.h"
#include "program.h"

enum {
	PING_S = 10, /* DRBD's default */
	PING_MAX_S = 5,
};

/* Reports a failed call of drbdadm or drbdsetup. */
static bool report_failure(struct drbd_check *check)
{
	char text[256];

	drbd_tool_explain(&check->result, check->name, text, sizeof(text));
	drbd_check_add(check, FINDING_ERROR, "%s", text);
	return false;
}

static bool check_tools(struct drbd_check *check)
{
	check->version = drbd_tool_version(DRBD_QUERY_MS, &check->result);
	if (check->version >= 8) {
		drbd_check_add(check, FINDING_OK, "tools for DRBD %s",
			       check->version == 8 ? "8.4" : "9");
		return true;
	}
	return report_failure(check);
}

/* Without the module, the tools do not know which version's configuration they should accept. */
static bool check_module(struct drbd_check *check)
{
	char text[256];

	if (!drbd_tool_cannot_load(DRBD_QUERY_MS, &check->result))
		return true;
	drbd_tool_explain_module(text, sizeof(text));
	drbd_check_add(check, FINDING_ERROR, "%s", text);
	return false;
}

static bool check_defined(struct drbd_check *check)
{
	const char *line;
	size_t length;

	if (drbd_tool_dump(check->name, DRBD_QUERY_MS, &check->result) == 0)
		return true;
	if (check->result.code < 0)
		return report_failure(check);
	length = drbd_tool_first_line(check->result.output, &line);
	drbd_check_add(check, FINDING_ERROR,
		       "drbdadm rejects the resource: '%.*s'; define it for this host in "
		       "/etc/drbd.d, in DRBD "
		       "%s syntax (`fencing` belongs in %s {})",
		       (int)(length < 200 ? length : 200), line, check->version == 8 ? "8.4" : "9",
		       check->version == 8 ? "disk" : "net");
	return false;
}

static bool kernel_has_third(const struct drbd_check *check)
{
	struct drbd_events events;
	struct drbd_result result;

	return check->is_up && drbd_tool_look(check->name, DRBD_QUERY_MS, &events, &result) == 0 &&
	       drbd_events_has_third(&events);
}

/*
 * The options that the two nodes need are wrong for a third replica: every write would wait for it,
 * and its loss would suspend I/O. So only the connection to the near peer is checked further.
 * Returns false if that connection cannot be identified.
 */
static bool check_third(struct drbd_check *check)
{
	bool in_file = drbd_validate_replicas(check->result.output) > 2;

	if (check->version == 8 || (!in_file && !kernel_has_third(check)))
		return true;
	if (!in_file) {
		drbd_check_add(check, FINDING_ERROR,
			       "a third replica is not supported, and the kernel still has one; "
			       "run `drbdadm "
			       "adjust %s` to remove it",
			       check->name);
		check->is_up = false; /* skip the kernel's options */
		return true;
	}
	if (!drbd_options_keep_connection(check->result.output, check->near_node)) {
		drbd_check_add(
			check, FINDING_ERROR,
			"a third replica is not supported: zcsmgr cannot identify which peer is "
			"%s, "
			"and will not promote the resource on this node; remove the third node "
			"from "
			"the resource file, or give it `disk none`, and run `drbdadm adjust %s` on "
			"both nodes",
			check->near_node ? check->near_node : "the service's other node",
			check->name);
		return false;
	}
	check->is_up = check->is_up &&
		       drbd_options_keep_connection(check->in_force.output, check->near_node);
	drbd_check_add(check, FINDING_ERROR,
		       "a third replica is not supported: zcsmgr neither monitors nor fences it, "
		       "and nothing "
		       "prevents its manual promotion; remove the third node from the resource "
		       "file, or give "
		       "it `disk none`, and run `drbdadm adjust %s` on both nodes",
		       check->name);
	return true;
}

/* Runs a check of drbd_validate.h. */
static void check_part(struct drbd_check *check,
		       void (*part)(const char *dump, char problem[DRBD_PROBLEM_SIZE]))
{
	char problem[DRBD_PROBLEM_SIZE] = "";

	part(check->result.output, problem);
	if (*problem)
		drbd_check_add(check, FINDING_ERROR, "%s", problem);
}

/* drbd_validate_quorum() judges the file. */
static void check_quorum_in_force(struct drbd_check *check)
{
	char in_file[16], in_kernel[16];

	drbd_option(check->result.output, "options", "quorum", 0, in_file, sizeof(in_file));
	drbd_option(check->in_force.output, "options", "quorum", 0, in_kernel, sizeof(in_kernel));
	if (check->is_up && *in_kernel && (!*in_file || strcmp(in_file, "off") == 0))
		drbd_check_add(check, FINDING_ERROR, DRBD_NOT_ADJUSTED, "quorum", check->name);
}

/* A lost node is not fenced while DRBD still shows it as connected. */
static void check_ping(struct drbd_check *check)
{
	unsigned long seconds = 0;
	char value[32];

	for (unsigned place = 0;
	     drbd_option(check->result.output, "net", "ping-int", place, value, sizeof(value));
	     place++) {
		unsigned long here = *value ? strtoul(value, NULL, 10) : PING_S;

		seconds = here > seconds ? here : seconds;
	}
	if (seconds > PING_MAX_S)
		drbd_check_add(check, FINDING_WARNING,
			       "ping-int is %lu s: a failover may wait that long for DRBD to "
			       "detect a dead "
			       "peer; set `net { ping-int 2; ping-timeout 5; timeout 15; }`",
			       seconds);
}

static void check_device(struct drbd_check *check, const char *device)
{
	struct stat status;

	if (stat(device, &status) != 0)
		drbd_check_add_cause(
			check, FINDING_WARNING, RISK_NONE, "drbd-down",
			"%s does not exist yet; bring the resource up with `drbdadm up %s`", device,
			check->name);
	else if (!S_ISBLK(status.st_mode))
		drbd_check_add(check, FINDING_ERROR,
			       "%s is not a block device; remove it and run `drbdadm up %s`",
			       device, check->name);
	else
		drbd_check_add(check, FINDING_OK, "%s", device);
}

static void check_devices(struct drbd_check *check)
{
	char device[CONFIG_PATH_SIZE];
	unsigned count = 0;

	if (drbd_tool_call("drbdadm", "sh-dev", check->name, DRBD_QUERY_MS, &check->result) != 0)
		return;
	for (; drbd_volumes_get(check->result.output, count, device, sizeof(device)); count++)
		check_device(check, device);
	if (count > DRBD_EVENTS_VOLUMES)
		drbd_check_add(check, FINDING_ERROR,
			       "the resource has %u volumes, but zcsmgr supports at most %d; split "
			       "it into "
			       "several DRBD resources",
			       count, DRBD_EVENTS_VOLUMES);
}

/* DRBD's own units bring resources up, and some promote them. When they are stopped, they take the
   disk away from a running mail server. */
static void check_boot_service(struct drbd_check *check)
{
	static const struct {
		const char *before, *after; /* the resource's name */
		bool promotes;
	} units[] = {
		{"drbd-promote@", ".*", true},
		{"drbd-services@", ".*", true},
		{"drbd.service", NULL, false},
		{"drbd@", ".*", false},
	};
	char name[5 * CONFIG_NAME_SIZE], unit[sizeof(name) + 32], fix[sizeof(unit) + 32];
	char primary[64];

	boot_unit_escape(check->name, name, sizeof(name));
	drbd_option(check->result.output, "startup", "become-primary-on", 0, primary,
		    sizeof(primary));
	for (size_t i = 0; i < sizeof(units) / sizeof(*units); i++) {
		bool promotes = units[i].after ? units[i].promotes : *primary != '\0';

		snprintf(unit, sizeof(unit), "%s%s%s", units[i].before, units[i].after ? name : "",
			 units[i].after ? units[i].after : "");
		if (!boot_unit_find(unit, fix, sizeof(fix)))
			continue;
		drbd_check_add(
			check, promotes ? FINDING_ERROR : FINDING_WARNING,
			"DRBD's own boot service is enabled and would %s; disable it with `%s`",
			promotes ? "promote the resource regardless of which node is active"
				 : "interfere with zcsmgr",
			fix);
		return;
	}
}

/* The newest kernel that is installed: usually the one that boots next. */
static void find_next_kernel(char name[NAME_MAX + 1])
{
	struct dirent **folders;
	int count = scandir("/lib/modules", &folders, NULL, versionsort);

	name[0] = '\0';
	for (int i = 0; i < count; i++) {
		char path[NAME_MAX + 32];

		snprintf(path, sizeof(path), "/boot/vmlinuz-%s", folders[i]->d_name);
		if (access(path, F_OK) == 0)
			strcpy(name, folders[i]->d_name);
		free(folders[i]);
	}
	if (count >= 0)
		free(folders);
}

/* After a kernel upgrade the DRBD 9 module is often missing. The kernel itself ships only 8.4, if
   any. */
static void check_next_kernel(struct drbd_check *check)
{
	char next[NAME_MAX + 1];
	const char *const argv[] = {"modinfo", "-k", next, "-F", "version", "drbd", NULL};
	struct utsname running;
	int code;

	find_next_kernel(next);
	if (!*next || uname(&running) != 0 || strcmp(next, running.release) == 0)
		return;
	code = program_read(argv, DRBD_QUERY_MS, check->result.output,
			    sizeof(check->result.output));
	if (code < 0 || (code == 0 && atoi(check->result.output) == check->version))
		return;
	drbd_check_add_cause(check, FINDING_WARNING, RISK_DRIFT, NULL,
			     "kernel %s, which may boot next, has no DRBD %s module; "
			     "install or build the module before you reboot",
			     next, check->version == 8 ? "8.4" : "9");
}

/* drbdadm also prints warnings, and "none" for a diskless node. */
static bool is_missing(const char *disk)
{
	return disk[0] == '/' && !strchr(disk, ' ') && access(disk, F_OK) != 0 && errno == ENOENT;
}

/* The kernel keeps the disks and addresses that it has loaded, so a wrong file does no harm until
 * the next boot. */
static void check_next_boot(struct drbd_check *check)
{
	char problem[DRBD_PROBLEM_SIZE] = "", disk[CONFIG_PATH_SIZE];
	struct drbd_result result;

	if (!check->is_up)
		return;
	drbd_validate_own_address(check->result.output, problem);
	if (drbd_tool_call("drbdadm", "sh-ll-dev", check->name, DRBD_QUERY_MS, &result) != 0)
		result.output[0] = '\0';
	for (unsigned i = 0; drbd_volumes_get(result.output, i, disk, sizeof(disk)); i++)
		if (is_missing(disk))
			snprintf(problem, sizeof(problem),
				 "the backing disk %.200s does not exist, so DRBD would not attach "
				 "after a reboot. Correct `disk` in the resource file",
				 disk);
	if (*problem)
		drbd_check_add_cause(check, FINDING_WARNING, RISK_DRIFT, NULL, "%s", problem);
}

static void check_node_ids(struct drbd_check *check, bool before_change)
{
	char problem[DRBD_PROBLEM_SIZE] = "";

	if (drbd_validate_node_ids(check->name, check->near_node, before_change,
				   check->result.output, problem))
		drbd_check_add_cause(check, FINDING_ERROR, RISK_DRIFT, NULL, "%s", problem);
	else if (*problem)
		drbd_check_add(check, FINDING_WARNING, "%s", problem);
}

static void check_resource(const char *name, const char *near_node, bool before_change,
			   struct driver_report *report)
{
	struct drbd_check check = {.name = name, .near_node = near_node, .report = report};

	if (!check_tools(&check) || !check_module(&check) || !check_defined(&check))
		return;
	if (!before_change)
		drbd_check_read_kernel(&check);
	if (!check_third(&check))
		return;
	drbd_settings_check(&check);
	check_quorum_in_force(&check);
	check_part(&check, drbd_validate_quorum);
	check_ping(&check);
	check_part(&check, drbd_validate_packets);
	check_boot_service(&check);
	check_next_boot(&check);
	if (check.version >= 9)
		check_node_ids(&check, before_change);
	check_devices(&check);
	check_next_kernel(&check);
}

/* ---- the service's file systems ------------------------------------------------------------- */

/* Also true if drbdadm fails, which another part of the check reports. */
static bool is_ours(const struct driver_context *context, const char *device)
{
	config_each(name, context->resource->drbd.resources) {
		struct drbd_result result;

		if (drbd_tool_call("drbdadm", "sh-dev", name, DRBD_QUERY_MS, &result) != 0 ||
		    drbd_volumes_find(result.output, device) >= 0)
			return true;
	}
	return false;
}

/* Names below /dev/drbd/ exist only while the resource is up. */
static bool is_known(const char *device)
{
	static const char numbered[] = "/dev/drbd", named[] = "/dev/drbd/";

	return strncmp(device, numbered, strlen(numbered)) == 0 &&
	       (strncmp(device, named, strlen(named)) != 0 || access(device, F_OK) == 0);
}

/* A file system on an unlisted DRBD resource would be mounted even if its replica were outdated. */
static void check_filesystems(const struct driver_context *context, struct driver_report *report)
{
	const struct service_config *service = context->service;

	config_each_resource(resource, service, RESOURCE_FILESYSTEM) {
		const char *device = resource->filesystem.device;

		if (is_known(device) && !is_ours(context, device))
			driver_report(report, FINDING_ERROR,
				      "drbd %s: file system '%s' is on %.128s, which belongs to "
				      "another DRBD resource; list both, as in resource = [ "
				      "\"r0\", \"r1\" ], or correct 'device'",
				      drbd_name(context), resource->name, device);
	}
}

void drbd_validate(struct driver_context *context, struct driver_report *report)
{
	config_each(name, context->resource->drbd.resources)
		check_resource(name, drbd_near_node(context), context->before_change, report);
	check_filesystems(context, report);
}
