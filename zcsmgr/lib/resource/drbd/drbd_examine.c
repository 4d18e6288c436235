/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lists the files that would be lost if the local replica were discarded: finds the service's file
   systems on that replica, and has the helper program in zcsmgr/helpers/lost_mail/ read them. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "drbd.h"
#include "drbd_volumes.h"
#include "helper_program.h"
#include "program.h"

enum {
	OUTPUT_SIZE = 256 * DRIVER_LINE, /* for the helper's 200 mails and its totals */
	EXIT_MS = 5000,			 /* for the helper to report and unmount */
	FIXED_ARGUMENTS = 8,
};

/* Finds the backing device of a DRBD device. Returns 1, 0 if the device does not belong to the
   service, or -1 with context->text. */
static int find_backing_device(struct driver_context *context, const char *device, char *disk,
			       size_t size)
{
	config_each(name, context->resource->drbd.resources) {
		struct drbd_result result;
		int place;

		if (drbd_tool_call("drbdadm", "sh-dev", name, DRBD_QUERY_MS, &result) == 0) {
			place = drbd_volumes_find(result.output, device);
			if (place < 0)
				continue;
			if (drbd_tool_call("drbdadm", "sh-ll-dev", name, DRBD_QUERY_MS, &result) ==
				    0 &&
			    drbd_volumes_get(result.output, (unsigned)place, disk, size))
				return 1;
		}
		drbd_tool_explain(&result, name, context->text, sizeof(context->text));
		return -1;
	}
	return 0;
}

/* Only btrfs subvolumes share a device. That file system is mounted once, as a whole. */
static bool is_mounted_earlier(const struct service_config *service, unsigned number)
{
	for (unsigned i = 0; i < number; i++)
		if (service->resources[i].type == RESOURCE_FILESYSTEM &&
		    strcmp(service->resources[i].filesystem.device,
			   service->resources[number].filesystem.device) == 0)
			return true;
	return false;
}

/* Adds three arguments for each file system on the replica. False: see context->text. */
static bool add_filesystems(struct driver_context *context, char disks[][CONFIG_PATH_SIZE],
			    const char **arguments)
{
	const struct service_config *service = context->service;
	unsigned count = 0;

	for (unsigned i = 0; i < service->resource_count; i++) {
		const struct filesystem_config *filesystem = &service->resources[i].filesystem;
		int found;

		if (service->resources[i].type != RESOURCE_FILESYSTEM ||
		    is_mounted_earlier(service, i))
			continue;
		found = find_backing_device(context, filesystem->device, disks[i],
					    sizeof(disks[i]));
		if (found < 0)
			return false;
		if (found > 0) {
			arguments[count++] = disks[i];
			arguments[count++] = filesystem->fstype;
			arguments[count++] = filesystem->directory;
		}
	}
	if (count == 0)
		driver_say(context, "the service has no file system directly on a volume of %s",
			   drbd_name(context));
	return count > 0;
}

static enum outcome run_helper(struct driver_context *context, const char *const *argv)
{
	char output[OUTPUT_SIZE], *rest = output;
	int code = program_read(argv, drbd_left_ms(context), output, sizeof(output));

	for (const char *line; (line = strsep(&rest, "\n")) != NULL;)
		if (line[0] == '{')
			context->tell_line(context, line);
		else if (line[0])
			driver_say(context, "%s", line); /* the last one has the reason */
	if (code == PROGRAM_NOT_FOUND)
		driver_say(context,
			   "%s has no python3; install the package python3 there and repeat the "
			   "command, or discard without the list",
			   context->node);
	else if (code < 0)
		driver_say(context, "the listing %s on %s; see dmesg there, and try again",
			   code == PROGRAM_TIMEOUT ? "timed out" : "was aborted", context->node);
	return code == 0 ? OUTCOME_OK : OUTCOME_FAILED;
}

enum outcome drbd_examine(struct driver_context *context)
{
	char helper[PATH_MAX], root[PATH_MAX], list[PATH_MAX], since[24], deadline[24];
	char disks[CONFIG_RESOURCES][CONFIG_PATH_SIZE];
	const char *argv[FIXED_ARGUMENTS + 3 * CONFIG_RESOURCES + 1] = {
		"python3", "-EsB", helper, drbd_name(context), root, list, since, deadline};

	drbd_begin(context);
	helper_program_path("lost_mail/main.py", R_OK, helper);
	if (access(helper, R_OK) != 0)
		return driver_fail(context, "%s is missing on %s; reinstall the package zcsmgr",
				   helper, context->node);
	if (!add_filesystems(context, disks, argv + FIXED_ARGUMENTS))
		return OUTCOME_FAILED;
	snprintf(root, sizeof(root), "%s/examined", driver_run_directory);
	snprintf(list, sizeof(list), "%s/lost-%s.txt", context->directory, context->service->name);
	snprintf(since, sizeof(since), "%" PRIu64, context->number);
	snprintf(deadline, sizeof(deadline), "%" PRIu64, context->deadline_ms - EXIT_MS);
	return run_helper(context, argv);
}
