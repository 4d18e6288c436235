/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for a volume group: whether it can be activated here, and whether anything but zcsmgr
   activates it. */
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lvm.h"
#include "lvm_filter.h"
#include "program.h"

struct examined {
	struct driver_context *context;
	const char *group;
	const char *drbd; /* the DRBD resources below the group; NULL: shared storage */
	struct driver_report *report;
};

/* ---- lvm.conf ------------------------------------------------------------------------------- */

/* Reads a setting as "[...]" or "1". False: it is not set. */
static bool get_setting(const struct examined *group, const char *name, char value[LVM_OUTPUT])
{
	const char *const argv[] = {"lvmconfig", "--type", "full", name, NULL};
	const char *key = strrchr(name, '/') + 1;
	char output[LVM_OUTPUT];
	const char *at;

	if (lvm_run(group->context, argv, output) != 0)
		return false;
	at = strstr(output, key);
	if (!at || at[strlen(key)] != '=')
		return false;
	at += strlen(key) + 1;
	snprintf(value, LVM_OUTPUT, "%.*s", (int)strcspn(at, "\n"), at);
	return true;
}

/* Whether a list names the volume group, one of its volumes, or any tag, which may be the
   group's. */
static bool has_group(const char *list, const char *group)
{
	char name[CONFIG_NAME_SIZE + 4];

	snprintf(name, sizeof(name), "\"%s\"", group);
	if (strstr(list, name) || strstr(list, "\"@"))
		return true;
	snprintf(name, sizeof(name), "\"%s/", group);
	return strstr(list, name) != NULL;
}

/* ---- at boot -------------------------------------------------------------------------------- */

/* When a physical volume appears, udev triggers autoactivation, unless another host owns the volume
   group. exposed: the group has no system ID, so every node activates it. */
static void check_activation(const struct examined *group, bool exposed)
{
	char value[LVM_OUTPUT], flag[32];

	if (get_setting(group, "activation/auto_activation_volume_list", value) &&
	    !has_group(value, group->group))
		return;
	if (lvm_field(group->context, "autoactivation", flag, sizeof(flag))) {
		if (strcmp(flag, "enabled") == 0)
			driver_report(group->report, exposed ? FINDING_ERROR : FINDING_WARNING,
				      "volume group %s is autoactivated when its physical volumes "
				      "appear%s; run `vgchange --setautoactivation n %s` once",
				      group->group, exposed ? ", on every node" : "", group->group);
	} else if (lvm_field(group->context, "vg_name", flag, sizeof(flag))) {
		/* Versions before 2.03.12 have no such flag. */
		driver_report(group->report, exposed ? FINDING_ERROR : FINDING_WARNING,
			      "volume group %s is autoactivated when its physical volumes appear; "
			      "list only this host's own volume groups in "
			      "auto_activation_volume_list in /etc/lvm/lvm.conf",
			      group->group);
	}
}

/* ---- on DRBD -------------------------------------------------------------------------------- */

/* A DRBD volume that the service mounts holds a file system, and is not a physical volume. */
static bool may_be_physical_volume(const struct service_config *service, const char *device)
{
	struct stat volume, mounted;

	if (stat(device, &volume) != 0 || !S_ISBLK(volume.st_mode))
		return false;
	for (unsigned i = 0; i < service->resource_count; i++)
		if (service->resources[i].type == RESOURCE_FILESYSTEM &&
		    stat(service->resources[i].filesystem.device, &mounted) == 0 &&
		    mounted.st_rdev == volume.st_rdev)
			return false;
	return true;
}

static bool is_in_devices_file(const char *device)
{
	FILE *file = fopen("/etc/lvm/devices/system.devices", "re");
	char line[1024];
	bool found = !file; /* without the file all devices are seen */

	while (file && !found && fgets(line, sizeof(line), file))
		found = line[0] != '#' && strstr(line, device);
	if (file)
		fclose(file);
	return found;
}

static void check_visible(const struct examined *group, const char *device)
{
	char value[LVM_OUTPUT];

	if (get_setting(group, "devices/global_filter", value) &&
	    !lvm_filter_accepts(value, device))
		driver_report(group->report, FINDING_ERROR,
			      "global_filter in /etc/lvm/lvm.conf rejects %s, a physical volume of "
			      "%s; accept it with \"a|^%s$|\"",
			      device, group->group, device);
	if (get_setting(group, "devices/use_devicesfile", value) && strcmp(value, "1") == 0 &&
	    !is_in_devices_file(device))
		driver_report(group->report, FINDING_ERROR,
			      "%s is missing from the LVM devices file, "
			      "/etc/lvm/devices/system.devices; run `lvmdevices --adddev %s` on "
			      "the Primary, and copy the new line to the peer",
			      device, device);
}

/* The volumes of a resource have these names while it is up. */
static void check_drbd_visible(const struct examined *group, const char *resource)
{
	char pattern[CONFIG_NAME_SIZE + 32], device[PATH_MAX];
	glob_t names;

	/* DRBD 8.4 has no folder there for a single volume. */
	snprintf(pattern, sizeof(pattern), "/dev/drbd/by-res/%.63s{,/*}", resource);
	if (glob(pattern, GLOB_BRACE, NULL, &names) != 0)
		return;
	for (size_t i = 0; i < names.gl_pathc; i++)
		if (realpath(names.gl_pathv[i], device) &&
		    may_be_physical_volume(group->context->service, device))
			check_visible(group, device);
	globfree(&names);
}

static void report_backing_device(const struct examined *group, const char *line)
{
	int length = (int)strcspn(line, " ");

	driver_report(group->report, FINDING_ERROR,
		      "LVM also finds %s on %.*s, DRBD's backing device, and may bypass DRBD when "
		      "it writes; reject that device in global_filter in /etc/lvm/lvm.conf with "
		      "\"r|^%.*s$|\"",
		      group->group, length, line, length, line);
}

/* DRBD's backing device has the same content as the DRBD device. On a Secondary, LVM sees only the
   backing device. On the Primary, LVM sees both, and warns. */
static void check_backing_devices(const struct examined *group)
{
	static const char passed_over[] = "WARNING: Not using device ";
	char selection[CONFIG_NAME_SIZE + 16], output[LVM_OUTPUT], *rest = output, *line;
	const char *const argv[] = {"pvs",     "--foreign", "--noheadings", "-o",
				    "pv_name", "--select",  selection,	    NULL};
	bool twice;

	snprintf(selection, sizeof(selection), "vg_name=%s", group->group);
	if (lvm_run(group->context, argv, output) != 0)
		return;
	twice = strstr(output, "prefers device /dev/drbd") != NULL;
	while ((line = strsep(&rest, "\n")) != NULL) {
		line += strspn(line, " ");
		if (twice && strncmp(line, passed_over, strlen(passed_over)) == 0)
			line += strlen(passed_over);
		if (line[0] == '/' && strncmp(line, "/dev/drbd", strlen("/dev/drbd")) != 0)
			report_backing_device(group, line);
	}
}

/* ---- on shared storage ---------------------------------------------------------------------- */

/* Returns whether every node may use the group. */
static bool check_owner(const struct examined *group)
{
	char owner[CONFIG_PATH_SIZE], ours[CONFIG_PATH_SIZE];

	if (!lvm_field(group->context, "systemid", owner, sizeof(owner))) {
		driver_report(group->report, FINDING_ERROR,
			      "volume group %s not found on this host; check that the storage is "
			      "connected, and that `pvs` lists it",
			      group->group);
		return false;
	}
	lvm_system_id(group->context, ours, sizeof(ours));
	if (!ours[0])
		driver_report(
			group->report, FINDING_ERROR,
			"this host has no LVM system ID, so LVM cannot keep other hosts out of the "
			"volume group; set system_id_source = \"uname\" in /etc/lvm/lvm.conf");
	else if (!owner[0])
		driver_report(group->report, FINDING_ERROR,
			      "volume group %s has no system ID, so any node may change it; run "
			      "`vgchange --systemid %s %s` on the active node",
			      group->group, ours, group->group);
	return !owner[0];
}

/* ---- all ------------------------------------------------------------------------------------ */

static const char *find_drbd(const struct service_config *service)
{
	return service->resources[0].type == RESOURCE_DRBD ? service->resources[0].drbd.resources
							   : NULL;
}

void lvm_validate(struct driver_context *context, struct driver_report *report)
{
	static const char *const version[] = {"lvm", "version", NULL};
	const struct examined group = {.context = context,
				       .group = context->resource->lvm.group,
				       .drbd = find_drbd(context->service),
				       .report = report};
	char output[LVM_OUTPUT], lock[32];

	if (lvm_run(context, version, output) == PROGRAM_NOT_FOUND) {
		driver_report(report, FINDING_ERROR,
			      "the LVM tools are not installed; install lvm2");
		return;
	}
	if (group.drbd) {
		config_each(name, group.drbd)
			check_drbd_visible(&group, name);
		check_backing_devices(&group);
	}
	check_activation(&group, !group.drbd && check_owner(&group));
	if (lvm_field(context, "lock_type", lock, sizeof(lock)) && lock[0] &&
	    strcmp(lock, "none") != 0)
		driver_report(report, FINDING_ERROR,
			      "volume group %s has lock type %s, which zcsmgr does not support; "
			      "run `vgchange --locktype none %s`",
			      group.group, lock, group.group);
	driver_report(report, FINDING_OK, "volume group %s checked", group.group);
}
