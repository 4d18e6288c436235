/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Redacts configuration files: keeps only values known to be harmless, and drops comments. */
#ifndef ZCSMGR_CONFIG_SHOWN_H
#define ZCSMGR_CONFIG_SHOWN_H

#include <jansson.h>
#include <stddef.h>

/*
 * zcsmgr.conf with "..." for each hidden text and 0 for each hidden number. These values, of all
 * nodes, are added to `secrets` (redact.h). If the file cannot be parsed, returns the error
 * instead, which quotes nothing. To be freed; NULL: no memory.
 */
char *config_shown(const char *path, json_t *secrets);
char *config_shown_text(const char *path, const char *bytes, size_t size, json_t *secrets);

/* Mount options with "..." for each hidden value. */
void config_shown_mount_options(const char *options, char *shown, size_t size);

/* How much of a line of DRBD's or Corosync's configuration may be seen: up to a comment, or to the
   first word that is not known to be harmless. */
size_t config_shown_length(const char *line);

#endif
