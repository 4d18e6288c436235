/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The driver for a volume group that is active on one node at a time, on a DRBD device or on shared
 * storage. Without lvmlockd, the group's system ID decides which host may use it. When the service
 * starts here, no other node can be running it, so the driver sets the system ID to this host's.
 */
#include "lvm.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "clocks.h"
#include "common_preflight.h"
#include "mount_users.h"
#include "netlink.h"
#include "program.h"

enum {
	RETRY_MS = 200,
	PATIENCE_MS = 5000, /* udev briefly opens a volume that was just in use */
	MARGIN_MS = 2000,   /* reserved for reporting the users */
};

static const char *group_of(const struct driver_context *context)
{
	return context->resource->lvm.group;
}

static enum outcome lvm_probe(struct driver_context *context)
{
	context->text[0] = '\0';
	return lvm_volumes(group_of(context), NULL) > 0 ? OUTCOME_UP : OUTCOME_DOWN;
}

static enum verdict lvm_monitor(struct driver_context *context)
{
	context->text[0] = '\0';
	if (lvm_volumes(group_of(context), NULL) > 0)
		return VERDICT_OK;
	driver_say(context, "volume group %s no longer has an active logical volume",
		   group_of(context));
	return VERDICT_GONE;
}

/* ---- start ---------------------------------------------------------------------------------- */

/*
 * The devices file may name DRBD's backing device instead of the DRBD device, and LVM would not
 * notice a duplicate. So a group that is on DRBD is used only there. A group that is not found
 * there is on another device, such as an encrypted one above DRBD.
 */
static void find_group(struct lvm_group *group, struct driver_context *context)
{
	const char *const argv[] = {"vgs", "--foreign", group_of(context), NULL};
	char output[LVM_OUTPUT], not_found[CONFIG_NAME_SIZE + 32];

	lvm_group_init(group, context);
	if (group->devices_file[0])
		lvm_drbd_devices(group, group->devices);
	snprintf(not_found, sizeof(not_found), "Volume group \"%s\" not found", group->name);
	if (group->devices[0] && lvm_scan(group, argv, output) > 0 && strstr(output, not_found))
		group->devices[0] = '\0';
}

/* Activates the volumes with "y", and deactivates them with "n". */
static int activate(const struct lvm_group *group, const char *answer, char output[LVM_OUTPUT])
{
	const char *const argv[] = {"vgchange", "--activate", answer, group->name, NULL};

	return lvm_scan(group, argv, output);
}

static enum outcome fail(struct driver_context *context, const char *what, int code,
			 const char *output)
{
	char message[200];

	lvm_error_message(code, output, message, sizeof(message));
	return driver_fail(context, "cannot %s volume group %s: %s", what, group_of(context),
			   message);
}

/* Returns whether another host owns the volume group. ours is "" if this host has no system ID. */
static bool is_foreign(const struct lvm_group *group, char *owner, char *ours, size_t size)
{
	ours[0] = '\0';
	if (!lvm_field(group, "systemid", owner, size) || !owner[0])
		return false;
	lvm_system_id(group->context, ours, size);
	return strcmp(owner, ours) != 0;
}

static int change_owner(const struct lvm_group *group, const char *owner, const char *ours,
			bool degraded, char output[LVM_OUTPUT])
{
	const char *const argv[] = {"vgchange", "--yes",     "--systemid",
				    ours,	group->name, degraded ? "--majoritypvs" : NULL,
				    NULL};
	struct lvm_group as_owner = *group;

	snprintf(as_owner.owner, sizeof(as_owner.owner), "%s", owner);
	return lvm_scan(&as_owner, argv, output);
}

/* The missing physical volumes may hold the newer data, so the administrator must allow this. */
static enum outcome take_over_degraded(const struct lvm_group *group, const char *owner,
				       const char *ours, unsigned missing, unsigned total)
{
	struct driver_context *context = group->context;
	bool majority = 2 * missing < total;
	bool allowed = majority && context->resource->lvm.majority_pvs;
	char output[LVM_OUTPUT];
	int code = allowed ? change_owner(group, owner, ours, true, output) : 0;

	if (code != 0 && code != LVM_EXIT_USAGE)
		return fail(context, "change the system ID of", code, output);
	driver_say(context, "volume group %s lacks %u of its %u physical volumes", group->name,
		   missing, total);
	if (allowed && code == 0)
		return OUTCOME_OK;
	driver_say_more(context, "taking it over from '%s' needs %s; see `pvs --foreign`", owner,
			allowed	   ? "all of them, or LVM 2.03.20"
			: majority ? "all of them, or majority_pvs = true"
				   : "more than half of them");
	return OUTCOME_FAILED;
}

static enum outcome take_over(const struct lvm_group *group, const char *owner, const char *ours)
{
	char output[LVM_OUTPUT];
	unsigned missing, total;
	int code;

	if (!ours[0])
		return driver_fail(
			group->context,
			"volume group %s is owned by host '%s', and this host has no LVM system "
			"ID; set system_id_source = \"uname\" in /etc/lvm/lvm.conf",
			group->name, owner);
	code = change_owner(group, owner, ours, false, output);
	if (code == 0)
		return OUTCOME_OK;
	missing = code > 0 ? lvm_missing(group, &total) : 0;
	return missing > 0 ? take_over_degraded(group, owner, ours, missing, total)
			   : fail(group->context, "change the system ID of", code, output);
}

static enum outcome lvm_start(struct driver_context *context)
{
	char output[LVM_OUTPUT], owner[CONFIG_PATH_SIZE], ours[CONFIG_PATH_SIZE];
	struct lvm_group group;
	int code;

	context->text[0] = '\0';
	find_group(&group, context);
	code = activate(&group, "y", output);
	if (code != 0 && code != PROGRAM_NOT_FOUND && code != PROGRAM_TIMEOUT &&
	    is_foreign(&group, owner, ours, sizeof(owner))) {
		if (take_over(&group, owner, ours) != OUTCOME_OK)
			return OUTCOME_FAILED;
		code = activate(&group, "y", output);
	}
	if (code != 0)
		return fail(context, "activate", code, output);
	if (lvm_volumes(group_of(context), NULL) > 0)
		return OUTCOME_OK;
	return driver_fail(
		context,
		"no logical volume in %s was activated; list them with `lvs %s`, and check "
		"whether volume_list in lvm.conf excludes them",
		group_of(context), group_of(context));
}

/* ---- stop ----------------------------------------------------------------------------------- */

/* Without its physical volumes LVM no longer finds the volume group, but device-mapper still has
   the logical volumes. Removes them, the top of a stack first. */
static void remove_volumes(const struct driver_context *context)
{
	struct lvm_volumes volumes;
	unsigned before = UINT32_MAX;

	while (lvm_volumes(group_of(context), &volumes) > 0 && volumes.count < before) {
		before = volumes.count;
		for (unsigned i = 0; i < volumes.count && i < LVM_VOLUMES; i++) {
			const char *const argv[] = {"dmsetup", "remove", volumes.list[i].name,
						    NULL};
			char output[LVM_OUTPUT];

			if (!volumes.list[i].below)
				lvm_run(context, argv, output);
		}
	}
}

static void report_users(struct driver_context *context)
{
	struct lvm_volumes volumes;

	lvm_volumes(group_of(context), &volumes);
	for (unsigned i = 0; i < volumes.count && i < LVM_VOLUMES; i++) {
		struct mount_users users = {0};

		mount_users_open(volumes.list[i].device, &users);
		if (users.count > 0)
			driver_say_more(context, "%s is held open by %s (%d)", volumes.list[i].name,
					users.list[0].process.facts.name,
					users.list[0].process.facts.pid);
	}
}

static enum outcome lvm_stop(struct driver_context *context)
{
	uint64_t end_ms = MIN(monotonic_ms() + PATIENCE_MS, context->deadline_ms - MARGIN_MS);
	char output[LVM_OUTPUT];
	struct lvm_group group;
	int code;

	context->text[0] = '\0';
	if (lvm_volumes(group_of(context), NULL) == 0)
		return OUTCOME_OK;
	find_group(&group, context);
	for (;;) {
		code = activate(&group, "n", output);
		if (code != 0)
			remove_volumes(context);
		if (lvm_volumes(group_of(context), NULL) == 0)
			return OUTCOME_OK;
		if (monotonic_ms() >= end_ms) {
			fail(context, "deactivate", code, output);
			report_users(context);
			return OUTCOME_BUSY;
		}
		sleep_ms(RETRY_MS);
	}
}

static enum outcome lvm_preflight(struct driver_context *context)
{
	return context->is_active ? preflight_device_users(context, "/dev/dm-")
				  : preflight_validate(context, lvm_validate);
}

/* ---- the monitor ---------------------------------------------------------------------------- */

enum { KERNEL_EVENTS = 1 /* the netlink group that udev also listens to */ };

static void loop(struct driver_context *context, int events)
{
	struct pollfd fds[2] = {
		{.fd = events, .events = POLLIN},
		{.fd = context->fd}, /* only to notice that the daemon is gone */
	};
	enum verdict reported = VERDICT_TIMEOUT;
	uint64_t report_ms = 0;

	while (!fds[1].revents) {
		enum verdict verdict = lvm_monitor(context);
		uint64_t now_ms = monotonic_ms();

		if (verdict != reported || now_ms >= report_ms) {
			if (context->tell_verdict(context, verdict) != 0)
				return;
			reported = verdict;
			report_ms = now_ms + config_sign_of_life_ms(context->resource);
		}
		poll(fds, 2, (int)(report_ms - now_ms));
		if (fds[0].revents)
			netlink_drain(events);
	}
}

/* The kernel sends a uevent for each block device that is added or removed. */
static void lvm_watch(struct driver_context *context)
{
	int events = netlink_subscribe(NETLINK_KOBJECT_UEVENT, KERNEL_EVENTS);

	if (events >= 0) {
		loop(context, events);
		close(events);
		return;
	}
	driver_say(context, "cannot monitor block devices: %s", strerror(errno));
	context->tell_verdict(context, VERDICT_TIMEOUT);
}

const struct resource_driver lvm_driver = {
	.probe = lvm_probe,
	.start = lvm_start,
	.stop = lvm_stop,
	.preflight = lvm_preflight,
	.monitor = lvm_monitor,
	.watch = lvm_watch,
	.find_leftover = lvm_probe,
};
