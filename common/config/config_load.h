/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CONFIG_LOAD_H
#define ZCSMGR_CONFIG_LOAD_H

#include "config.h"

/*
 * Reads and checks the file, and takes the values of that node; those of the first node if it is
 * NULL. Returns the configuration, to be freed with free(), or NULL and an error that names file,
 * line, key and cure, and never a password.
 */
struct config *config_load(const char *path, const char *node, struct config_error *error);

/* The same for a text in memory. Errors call it by the name. */
struct config *config_parse(const char *name, const char *text, size_t size, const char *node,
			    struct config_error *error);

#endif
