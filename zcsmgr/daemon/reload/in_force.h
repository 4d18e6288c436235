/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The configuration in force, and how zcsmgr.conf differs from it.
 *
 * A daemon can only stop what its configuration describes. So it keeps a copy of the file that is
 * in force in the run directory, which a reboot empties. The next daemon uses that copy if the file
 * has meanwhile changed the stack of a service that may be running, as `zcsmgr reload` would refuse
 * that change. Otherwise it uses the file. A daemon that hands all services over removes the copy.
 */
#ifndef ZCSMGR_IN_FORCE_H
#define ZCSMGR_IN_FORCE_H

#include <sys/stat.h>

#include "membership.h"
#include "state_file.h"

/* A configuration file, as it was at one time. */
struct file_version {
	struct stat facts; /* from before it was read; all zero: it was missing */
	bool valid;
	uint8_t digest[CONFIG_DIGEST_SIZE]; /* if valid */
	char *text;			    /* allocated; NULL: it is not valid, or not kept */
	size_t size;
};

struct in_force {
	const struct context *context;
	const struct membership *membership;
	struct state_file *state_file;
	struct file_version file;   /* zcsmgr.conf, when it was last read; without the text */
	struct file_version staged; /* the source of the staged configuration */
	bool reading;		    /* the worker is reading the file */
};

/* Reads and parses the file. May block, and may be called in any thread. */
void in_force_read(const char *path, struct file_version *version);

/* The configuration that a new daemon uses. node NULL: its name is not known yet; otherwise the
   choice is final, and is saved. On failure, returns NULL and fills in the error. */
struct config *in_force_load(struct in_force *in_force, const char *node,
			     struct config_error *error);

/* The file with the configuration in force: its copy, or else zcsmgr.conf. Does not block. */
void in_force_path(const struct context *context, char path[CONFIG_PATH_SIZE]);

/* A reload has read this version of the file. Takes its text. */
void in_force_staged(struct in_force *in_force, struct file_version *version);
/* The staged configuration is in force now. */
void in_force_switched(struct in_force *in_force);

/* Returns text, which says how the file differs; NULL: it does not, or is being read. */
const char *in_force_difference(struct in_force *in_force, char *text, size_t size);

/* hands_over: the daemon is being stopped, not restarted. */
void in_force_close(struct in_force *in_force, bool hands_over);

#endif
