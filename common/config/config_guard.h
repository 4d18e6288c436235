/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks whether non-root users can read the passwords in the configuration, or change it. */
#ifndef ZCSMGR_CONFIG_GUARD_H
#define ZCSMGR_CONFIG_GUARD_H

#include "config.h"

enum config_exposure {
	CONFIG_GUARDED,
	CONFIG_READABLE, /* others can read the passwords in it */
	CONFIG_WRITABLE, /* others can change it, and so which programs root runs */
};

/* Checks the owner and mode that the file had when it was read, and its path. text gets the problem
   and the commands that fix it. */
enum config_exposure config_guard_file(const struct config *config, char *text, size_t size);

/*
 * Returns false if non-root users can replace the file. place is then the file or parent directory
 * that they can write to.
 */
bool config_guard_path(const char *path, char *place, size_t size);

/* The same for a program that is found as execvp() finds it; true if there is none. */
bool config_guard_program(const char *name, char *place, size_t size);

/* Whether the configuration has a password or a key in it. */
bool config_guard_has_secrets(const struct config *config);

#endif
