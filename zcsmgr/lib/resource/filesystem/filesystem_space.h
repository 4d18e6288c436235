/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Detects that a file system is running out of space, so that a warning comes before it is full,
   once for each level. */
#ifndef ZCSMGR_RESOURCE_FILESYSTEM_SPACE_H
#define ZCSMGR_RESOURCE_FILESYSTEM_SPACE_H

#include <stddef.h>
#include <sys/statvfs.h>

#include "driver.h"

enum filesystem_space {
	SPACE_ENOUGH,
	SPACE_LOW,
	SPACE_VERY_LOW,
	SPACE_NONE,
};

/*
 * Returns the current level. before is the previous level: the level improves only when there is
 * clearly more space, so that it does not flap. text receives a message, or "" if there is enough
 * space. The message changes only with the level.
 */
enum filesystem_space filesystem_space(const char *directory, const struct statvfs *now,
				       enum filesystem_space before, char *text, size_t size);

/* Low space is reported, but is not a failure. Neither a restart nor a failover would help, since
   the peer has the same data. */
void filesystem_report_space(struct driver_context *context, const struct statvfs *now,
			     enum filesystem_space *space);

#endif
