/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for a volume group: whether it can be activated here, and whether anything but zcsmgr
   activates it. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cleanup.h"
#include "lvm.h"
#include "lvm_filter.h"
#include "program.h"
#include "validate_inputs.h"

/* ---- lvm.conf ------------------------------------------------------------------------------- */

/* Whether a list has the entry; prefix is "@" for a tag. */
static bool has_entry(const char *list, const char *prefix, const char *entry)
{
	char quoted[CONFIG_PATH_SIZE + 8];

	snprintf(quoted, sizeof(quoted), "\"%s%.255s\"", prefix, entry);
	return strstr(list, quoted) != NULL;
}

/* Whether a list names the volume group, one of its volumes, or any tag, which may be the
   group's. */
static bool has_group(const char *list, const char *group)
{
	char name[CONFIG_NAME_SIZE + 4];

	if (has_entry(list, "", group) || strstr(list, "\"@"))
		return true;
	snprintf(name, sizeof(name), "\"%s/", group);
	return strstr(list, name) != NULL;
}

/* Whether a list covers all volumes of the group, by its name or by one of its tags. */
static bool has_whole_group(const struct lvm_group *group, const char *list)
{
	char tags[CONFIG_PATH_SIZE], *rest = tags, *tag;

	if (has_entry(list, "", group->name))
		return true;
	if (!strstr(list, "\"@") || !lvm_field(group, "vg_tags", tags, sizeof(tags)))
		return false;
	while ((tag = strsep(&rest, ",")) != NULL)
		if (has_entry(list, "@", tag))
			return true;
	return false;
}

/* vgchange silently skips the volumes that volume_list excludes. */
static void check_volume_lists(const struct lvm_group *group, struct driver_report *report)
{
	char list[LVM_OUTPUT];

	if (lvm_setting(group->context, "activation/volume_list", list) &&
	    !has_whole_group(group, list)) {
		bool perhaps = has_group(list, group->name);

		driver_report(
			report, perhaps ? FINDING_WARNING : FINDING_ERROR,
			"volume_list in /etc/lvm/lvm.conf does not name %s, so its volumes %s "
			"be activated on this host; add \"%s\" to the list",
			group->name, perhaps ? "may not all" : "cannot", group->name);
	}
	if (lvm_setting(group->context, "activation/read_only_volume_list", list) &&
	    has_whole_group(group, list))
		driver_report(report, FINDING_WARNING,
			      "read_only_volume_list in /etc/lvm/lvm.conf makes the volumes of %s "
			      "read-only on this host; remove the group from the list",
			      group->name);
}

/* ---- at boot -------------------------------------------------------------------------------- */

/* When a physical volume appears, udev triggers autoactivation, unless another host owns the volume
   group. exposed: the group has no system ID, so every node activates it. */
static void check_activation(const struct lvm_group *group, bool exposed,
			     struct driver_report *report)
{
	char value[LVM_OUTPUT], flag[32];

	if (lvm_setting(group->context, "activation/auto_activation_volume_list", value) &&
	    !has_group(value, group->name))
		return;
	if (lvm_field(group, "autoactivation", flag, sizeof(flag))) {
		if (strcmp(flag, "enabled") == 0)
			driver_report(report, exposed ? FINDING_ERROR : FINDING_WARNING,
				      "volume group %s is autoactivated when its physical volumes "
				      "appear%s; run `vgchange --setautoactivation n %s` once",
				      group->name, exposed ? ", on every node" : "", group->name);
	} else if (lvm_field(group, "vg_name", flag, sizeof(flag))) {
		/* Versions before 2.03.12 have no such flag. */
		driver_report(report, exposed ? FINDING_ERROR : FINDING_WARNING,
			      "volume group %s is autoactivated when its physical volumes appear; "
			      "list only this host's own volume groups in "
			      "auto_activation_volume_list in /etc/lvm/lvm.conf",
			      group->name);
	}
}

/* ---- on DRBD -------------------------------------------------------------------------------- */

static bool is_in_devices_file(const struct lvm_group *group, const char *device)
{
	auto_fclose FILE *file = fopen(group->devices_file, "re");
	char line[1024];
	bool found = false;

	while (file && !found && fgets(line, sizeof(line), file)) {
		char *rest = line, *word;

		while (line[0] != '#' && !found && (word = strsep(&rest, " =\n")) != NULL)
			found = strcmp(word, device) == 0;
	}
	return found;
}

static void check_filter(const struct lvm_group *group, const char *setting, const char *device,
			 struct driver_report *report)
{
	char value[LVM_OUTPUT];

	if (lvm_setting(group->context, setting, value) && !lvm_filter_accepts(value, device))
		driver_report(report, FINDING_ERROR,
			      "%s in /etc/lvm/lvm.conf rejects %s, a physical volume of "
			      "%s; accept it with \"a|^%s$|\"",
			      strchr(setting, '/') + 1, device, group->name, device);
}

static void check_visible(const struct lvm_group *group, struct driver_report *report)
{
	char devices[LVM_DEVICES_SIZE], *rest = devices, *device;

	lvm_drbd_devices(group, devices);
	while ((device = strsep(&rest, ",")) != NULL && device[0]) {
		if (!group->devices_file[0]) {
			check_filter(group, "devices/global_filter", device, report);
			check_filter(group, "devices/filter", device, report);
		} else if (!is_in_devices_file(group, device)) {
			driver_report(
				report, FINDING_ERROR,
				"%s is missing from the LVM devices file, %s; run `lvmdevices "
				"--adddev %s` on the Primary, and copy the new line to the peer",
				device, group->devices_file, device);
		}
	}
}

/* With "auto", LVM does not search disks that have a WWID, a serial number or another stable ID. */
static void check_search(const struct lvm_group *group, struct driver_report *report)
{
	char value[LVM_OUTPUT];

	if (group->devices_file[0] &&
	    lvm_setting(group->context, "devices/search_for_devnames", value) &&
	    strcmp(value, "\"none\"") != 0)
		driver_report(
			report, strcmp(value, "\"all\"") == 0 ? FINDING_ERROR : FINDING_WARNING,
			"any LVM command on a standby may replace the DRBD device of %s with its "
			"backing device in %s, and then bypass DRBD; set search_for_devnames = "
			"\"none\" in /etc/lvm/lvm.conf",
			group->name, group->devices_file);
}

static void report_backing_device(const struct lvm_group *group, const char *line,
				  struct driver_report *report)
{
	int length = (int)strcspn(line, " ");

	if (group->devices_file[0])
		driver_report(
			report, FINDING_ERROR,
			"LVM finds %s on %.*s, DRBD's backing device, and may bypass DRBD when it "
			"writes; remove that device from %s with `lvmdevices --deldev %.*s` "
			"(global_filter has no effect with a devices file)",
			group->name, length, line, group->devices_file, length, line);
	else
		driver_report(
			report, FINDING_ERROR,
			"LVM also finds %s on %.*s, DRBD's backing device, and may bypass DRBD "
			"when it writes; reject that device in global_filter in /etc/lvm/lvm.conf "
			"with \"r|^%.*s$|\"",
			group->name, length, line, length, line);
}

/* DRBD's backing device has the same content as the DRBD device. On a Secondary, LVM sees only the
   backing device. On the Primary, LVM sees both, and warns. */
static void check_backing_devices(const struct lvm_group *group, struct driver_report *report)
{
	static const char passed_over[] = "WARNING: Not using device ";
	char selection[CONFIG_NAME_SIZE + 16], output[LVM_OUTPUT], *rest = output, *line;
	const char *const argv[] = {"pvs",     "--foreign", "--noheadings", "-o",
				    "pv_name", "--select",  selection,	    NULL};
	bool twice;

	snprintf(selection, sizeof(selection), "vg_name=%s", group->name);
	if (lvm_scan(group, argv, output) != 0) {
		validate_inputs_unreadable();
		return;
	}
	twice = strstr(output, "prefers device /dev/drbd") != NULL;
	while ((line = strsep(&rest, "\n")) != NULL) {
		line += strspn(line, " ");
		if (twice && strncmp(line, passed_over, strlen(passed_over)) == 0)
			line += strlen(passed_over);
		if (line[0] == '/' && !config_is_drbd_device(line))
			report_backing_device(group, line, report);
	}
}

/* ---- on shared storage ---------------------------------------------------------------------- */

/* Returns whether every node may use the group. */
static bool check_owner(const struct lvm_group *group, struct driver_report *report)
{
	char owner[CONFIG_PATH_SIZE], ours[CONFIG_PATH_SIZE];

	if (!lvm_field(group, "systemid", owner, sizeof(owner))) {
		driver_report(report, FINDING_ERROR,
			      "volume group %s not found on this host; check that the storage is "
			      "connected, and that `pvs` lists it",
			      group->name);
		return false;
	}
	lvm_system_id(group->context, ours, sizeof(ours));
	if (!ours[0])
		driver_report(
			report, FINDING_ERROR,
			"this host has no LVM system ID, so LVM cannot keep other hosts out of the "
			"volume group; set system_id_source = \"uname\" in /etc/lvm/lvm.conf");
	else if (!owner[0])
		driver_report(report, FINDING_ERROR,
			      "volume group %s has no system ID, so any node may change it; run "
			      "`vgchange --systemid %s %s` on the active node",
			      group->name, ours, group->name);
	return !owner[0];
}

/* LVM changes the system ID only if it finds more than half of the physical volumes. */
static void check_missing(const struct lvm_group *group, struct driver_report *report)
{
	unsigned total = 0, missing = lvm_missing(group, &total);
	bool majority = 2 * missing < total && group->context->resource->lvm.majority_pvs;

	if (missing > 0)
		driver_report(
			report, majority ? FINDING_WARNING : FINDING_ERROR,
			"volume group %s lacks %u of its %u physical volumes on this host, so %s; "
			"see `pvs --foreign`, and check the storage, LVM's filters and its "
			"devices file",
			group->name, missing, total,
			majority ? "a failover works only for RAID volumes, with LVM 2.03.20 or "
				   "later"
				 : "it cannot fail over to this host");
}

/* ---- all ------------------------------------------------------------------------------------ */

void lvm_validate(struct driver_context *context, struct driver_report *report)
{
	static const char *const version[] = {"lvm", "version", NULL};
	struct lvm_group group;
	char output[LVM_OUTPUT], lock[32];

	if (lvm_run(context, version, output) == PROGRAM_NOT_FOUND) {
		driver_report(report, FINDING_ERROR,
			      "the LVM tools are not installed; install lvm2");
		return;
	}
	lvm_group_init(&group, context);
	if (group.drbd) {
		check_visible(&group, report);
		check_search(&group, report);
		check_backing_devices(&group, report);
	} else {
		check_missing(&group, report);
	}
	check_volume_lists(&group, report);
	check_activation(&group, !group.drbd && check_owner(&group, report), report);
	if (lvm_field(&group, "lock_type", lock, sizeof(lock)) && lock[0] &&
	    strcmp(lock, "none") != 0)
		driver_report(report, FINDING_ERROR,
			      "volume group %s has lock type %s, which zcsmgr does not support; "
			      "make it a local volume group, as lvmlockd(8) describes",
			      group.name, lock);
	driver_report(report, FINDING_OK, "volume group %s checked", group.name);
}

/* LVM saves a copy of a group's metadata on the node that has changed it. */
void lvm_validate_dangers(struct driver_context *context, struct driver_report *report)
{
	const char *directory = getenv("LVM_SYSTEM_DIR") ?: "/etc/lvm";
	struct lvm_group group;
	char name[CONFIG_NAME_SIZE];

	lvm_group_init(&group, context);
	validate_inputs_add("%s/*.conf", directory);
	validate_inputs_add("%s/devices/*.devices", directory);
	validate_inputs_add("%s/backup/%s", directory, group.name);
	if (group.drbd) {
		check_search(&group, report);
		check_backing_devices(&group, report);
	} else if (lvm_field(&group, "vg_name", name, sizeof(name))) {
		check_activation(&group, check_owner(&group, report), report);
	} else {
		validate_inputs_unreadable();
	}
}
