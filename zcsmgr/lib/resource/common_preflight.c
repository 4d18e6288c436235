/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "common_preflight.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "mount_users.h"

enum { BRIEF_OPEN_MS = 500 }; /* udev, blkid and LVM open every device for a moment */

struct first_error {
	struct driver_report report;
	char text[sizeof(((struct driver_context *)0)->text)];
};

/* A finding with a risk applies on every node, so a move makes it no worse. */
static void keep_first_error(struct driver_report *report, enum finding finding, const char *text)
{
	struct first_error *error = (struct first_error *)report;

	if (finding == FINDING_ERROR && report->risk == RISK_NONE && !error->text[0])
		strncat(error->text, text, sizeof(error->text) - 1);
}

enum outcome preflight_validate(struct driver_context *context,
				void (*validate)(struct driver_context *, struct driver_report *))
{
	struct first_error error = {.report.add = keep_first_error};

	if (!context->resource->optional)
		validate(context, &error.report);
	driver_say(context, "%s", error.text);
	return error.text[0] ? OUTCOME_BUSY : OUTCOME_OK;
}

static bool stays_open(const char *device, struct mount_users *users)
{
	if (mount_users_open(device, users) != 0 || users->count == 0)
		return false;
	sleep_ms(BRIEF_OPEN_MS);
	return mount_users_open(device, users) == 0 && users->count > 0;
}

/* A device without a file system may be open in one of the service's own processes. */
enum outcome preflight_device_users(struct driver_context *context, const char *prefix)
{
	struct mount_users users = {0};
	const struct proc_facts *user = &users.list[0].process.facts;
	char device[PATH_MAX];

	config_each_resource(resource, context->service, RESOURCE_FILESYSTEM)
		if (realpath(resource->filesystem.device, device) &&
		    strncmp(device, prefix, strlen(prefix)) == 0 && stays_open(device, &users))
			return preflight_refuse(
				context,
				"%s (process %d) has %s open, so the stop would fail; "
				"wait until it has finished, or run `kill %d`",
				user->name, user->pid, device, user->pid);
	return OUTCOME_OK;
}
