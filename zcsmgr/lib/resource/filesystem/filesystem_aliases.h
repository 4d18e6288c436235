/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds a shared mount and its aliases (filesystem_alias.h) in all mount namespaces, and acts on
   them there. */
#ifndef ZCSMGR_FILESYSTEM_ALIASES_H
#define ZCSMGR_FILESYSTEM_ALIASES_H

#include "driver.h"

enum { FILESYSTEM_ALIASES = 1024 }; /* each unit with PrivateTmp= has one */

struct filesystem_alias {
	int id;
	char target[2 * CONFIG_PATH_SIZE];
	char namespace[CONFIG_PATH_SIZE]; /* its nsfs file; "": the daemon's namespace */
	unsigned long flags;		  /* MS_NOSUID and others that a remount must keep */
	bool sealed;			  /* by filesystem_aliases_seal() */
};

struct filesystem_aliases {
	dev_t device;
	bool mounted;	/* list[0] is our mount itself, in the daemon's namespace */
	bool elsewhere; /* some are not on our directory */
	int error;
	unsigned count;
	struct filesystem_alias
		list[FILESYSTEM_ALIASES]; /* those of the daemon's namespace first */
};

/* In memory that is shared with the children that do the work. NULL: no memory. */
struct filesystem_aliases *filesystem_aliases_new(void);
void filesystem_aliases_free(struct filesystem_aliases *aliases);

/* Remembers which files the mount on the directory shows, until filesystem_device_forget(). Then
   its aliases are still found when the mount itself is gone. */
void filesystem_aliases_remember(const struct filesystem_config *config, const char *directory);

/* directory: as in the mount table. Returns 0, or -1 with context->text. */
int filesystem_aliases_find(struct driver_context *context, const char *directory,
			    struct filesystem_aliases *aliases);

/*
 * Remounts list[first] and the following mounts read-only. The kernel refuses that while a file is
 * open for writing through a mount, so success proves that there is no writer, and none can follow.
 * Mounts that no path reaches are skipped. After a failure all mounts are as before.
 */
bool filesystem_aliases_seal(struct filesystem_aliases *aliases, unsigned first);
void filesystem_aliases_unseal(struct filesystem_aliases *aliases);

/* Detaches the mounts of other namespaces, where the kernel allows it. */
void filesystem_aliases_detach(struct filesystem_aliases *aliases);

#endif
