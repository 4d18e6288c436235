/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "filesystem_users.h"

#include <stdio.h>

#include "text.h"

void filesystem_report_removed(struct driver_context *context, const char *removed,
			       const struct mount_users *users)
{
	const struct mount_users_killed *killed = &users->killed;

	if (removed[0])
		driver_say_more(context, "also removed (restore manually): %s", removed);
	if (users->freed[0])
		driver_say_more(context, "unmounted in the mount namespace of %s", users->freed);
	if (killed->services[0])
		driver_say_more(context, "killed (restart manually): %s", killed->services);
	if (killed->others[0])
		driver_say_more(context, "killed: %s", killed->others);
	if (killed->more > 0)
		driver_say_more(context, "%u more killed", killed->more);
}

void filesystem_describe_users(const struct mount_users *users, const char *others,
			       char text[FILESYSTEM_USERS_SIZE])
{
	mount_users_describe(users, text, FILESYSTEM_USERS_SIZE);
	if (others[0])
		text_join(text, FILESYSTEM_USERS_SIZE, "; ", "%s", others);
	if (!text[0])
		snprintf(
			text, FILESYSTEM_USERS_SIZE,
			"something other than a process, perhaps a file descriptor queued in a "
			"socket (see Recv-Q in `ss -xp`) or an overlay (see `findmnt -t overlay`)");
}
