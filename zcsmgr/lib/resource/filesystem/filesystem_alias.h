/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides from mount tables which mounts are aliases of one of our shared mounts. An alias is
 * derived from our mount and leads to the same files: a second mount on its directory, a bind mount
 * of all or part of it, or a mount that another mount namespace has inherited.
 *
 * The kernel does not record where a mount came from, and unrelated mounts can show the same files:
 * the source of a bind mount, or another mount of the same export. So a mount that shows our files
 * is an alias unless its age, its mount point or its peer group proves it unrelated.
 */
#ifndef ZCSMGR_FILESYSTEM_ALIAS_H
#define ZCSMGR_FILESYSTEM_ALIAS_H

#include <stdbool.h>

#include "config.h"
#include "filesystem_device.h"

struct libmnt_fs;
struct libmnt_table;

struct filesystem_reference {
	const struct filesystem_config *config;
	const char *directory; /* as the mount table has it */
	struct filesystem_identity identity;
	struct libmnt_table *table; /* of the daemon's mount namespace */
	struct libmnt_fs *ours;	    /* in that table; NULL: it is no longer mounted there */
};

/* fs is a mount in table. older: that is the table of a namespace that existed before our mount. */
bool filesystem_is_alias(const struct filesystem_reference *reference, struct libmnt_table *table,
			 struct libmnt_fs *fs, bool older);

/* Whether a mount on the resource's directory is of its 'device'. */
bool filesystem_has_source(const struct filesystem_config *config, struct libmnt_fs *fs);

/* Whether both name the same directory of a server: "nas:/backup/" and "192.0.2.7:/backup". The
   server is not compared, since it has several names. */
bool filesystem_is_same_export(const char *one, const char *other);

#endif
