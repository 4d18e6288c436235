/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Judges whether a file system is running out of space, so that people are told before it is full,
   and once for each level. */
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
 * Returns the present level. before is the level of the last look: the level improves only when
 * there is clearly more space, so that it does not change to and fro. text becomes a sentence about
 * it, or "" if there is enough space; it is the same as long as the level is.
 */
enum filesystem_space filesystem_space(const char *directory, const struct statvfs *now,
				       enum filesystem_space before, char *text, size_t size);

/* Low space is only reported: neither a restart nor the other node, which has the same data, would
   help. */
void filesystem_tell_space(struct driver_context *context, const struct statvfs *now,
			   enum filesystem_space *space);

#endif
