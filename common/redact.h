/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Removes secrets from text that non-root users may see: event log, status, alerts, reports.
 *
 * Two things are replaced by "***". First, every configured value that is not known to be harmless
 * (harmless.h), and its parts. Second, whatever has the form of a secret: the user and the path of
 * a URL, user:password@host, and the word after a name such as "password" or "token".
 *
 * The text is changed in place and never grows. Without memory, all of it is removed.
 */
#ifndef ZCSMGR_REDACT_H
#define ZCSMGR_REDACT_H

#include <jansson.h>

#include "config.h"

/* Hides only what has the form of a secret. */
void redact_text(char *text);

/* The same, and the values of a resource's or a fence agent's options. */
void redact_resource(const struct resource_config *resource, char *text);
void redact_fencing(const struct fencing_config *fencing, char *text);

/* For other sources of secrets. `secrets` is a json_object() that only these functions use. */
void redact_add_option(json_t *secrets, const char *name, const char *value);
void redact_add_mount_options(json_t *secrets, const char *options);
void redact_secrets(json_t *secrets, char *text);

/* Whether redact_text() would hide a password. The path of a URL does not count. */
bool redact_finds_password(const char *text);

#endif
