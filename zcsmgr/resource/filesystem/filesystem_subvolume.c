/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for a btrfs subvolume. Only a mount shows whether it exists. So it is mounted read-only
   in a private mount namespace, without log replay. */
#include <errno.h>
#include <libmount.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>

#include "filesystem.h"
#include "filesystem_child.h"

enum { LIMIT_MS = 5000 };

struct attempt {
	char device[CONFIG_PATH_SIZE];
	char subvolume[CONFIG_PATH_SIZE];
	bool in_use; /* the file system is mounted already */
	int error;
};

static void mount_it(void *data)
{
	struct attempt *attempt = data;
	char options[CONFIG_PATH_SIZE + 64];

	snprintf(options, sizeof(options), "%ssubvol=%s",
		 attempt->in_use ? "" : "rescue=nologreplay,", attempt->subvolume);
	if (unshare(CLONE_NEWNS) == 0 && mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0 &&
	    mount(attempt->device, "/", "btrfs", MS_RDONLY, options) != 0)
		attempt->error = errno;
}

/* A DRBD device that nobody uses must not be opened: that could keep its peer from being promoted.
 */
static bool can_be_tried(struct attempt *attempt)
{
	struct stat found;

	if (stat(attempt->device, &found) != 0 || !S_ISBLK(found.st_mode))
		return false;
	attempt->in_use = filesystem_in_use(found.st_rdev, "btrfs");
	return attempt->in_use || strncmp(attempt->device, "/dev/drbd", strlen("/dev/drbd")) != 0;
}

void filesystem_validate_subvolume(const struct filesystem_config *config,
				   struct driver_report *report)
{
	struct attempt attempt = {.error = 0};
	size_t length;
	char *name;

	if (strcmp(config->fstype, "btrfs") != 0 ||
	    mnt_optstr_get_option(config->options, "subvol", &name, &length) != 0 || length == 0)
		return;
	snprintf(attempt.device, sizeof(attempt.device), "%s", config->device);
	snprintf(attempt.subvolume, sizeof(attempt.subvolume), "%.*s", (int)length, name);
	if (can_be_tried(&attempt) &&
	    filesystem_child(&(struct filesystem_child){
		    .work = mount_it,
		    .data = &attempt,
		    .size = sizeof(attempt),
		    .limit_ms = LIMIT_MS,
	    }) &&
	    attempt.error == ENOENT)
		driver_report(report, FINDING_ERROR,
			      "%s has no subvolume '%s'; create it with `btrfs subvolume create`, "
			      "or check 'options'",
			      attempt.device, attempt.subvolume);
}
