/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CONFIG_LOAD_H
#define ZCSMGR_CONFIG_LOAD_H

#include "config.h"

/*
 * Reads and validates the file, with the per-node values of node (NULL: of the first node). Returns
 * the configuration, to be freed with free(). On failure returns NULL, and error names the file,
 * line, key and fix, but never a password.
 */
struct config *config_load(const char *path, const char *node, struct config_error *error);

/* The same for a text in memory. Errors use name as the file name. */
struct config *config_parse(const char *name, const char *text, size_t size, const char *node,
			    struct config_error *error);

#endif
