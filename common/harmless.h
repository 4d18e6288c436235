/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides which configured values may be shown to non-root users. No list of secret options can be
 * complete, so a value is hidden unless both its name and its form are known to be harmless.
 */
#ifndef ZCSMGR_HARMLESS_H
#define ZCSMGR_HARMLESS_H

#include <stdbool.h>
#include <stddef.h>

/* An option of a fence agent, an OCF agent or a mount. */
bool harmless_option(const char *name, const char *value);

/* One mount option, with or without a value: "noatime", "vers=4.2". */
bool harmless_mount_option(const char *option, size_t length);

/* Names, addresses and paths, with nothing in them that could carry a password along. */
bool harmless_form(const char *value);

/* A truth value, a number below 100, or a path in one of the system's directories. */
bool harmless_anywhere(const char *value);

/* Whether a name says that its value is a secret: "password", "API_KEY", but not "ping-int". */
bool harmless_never(const char *name);

/* The same, without the options of fence agents that only say where a secret is or how it is used:
   "password_script", "snmp_auth_prot". Their values are hidden, but may be on a command line. */
bool harmless_takes_secret(const char *name);

/* Whether the word is in a list of words that are separated by single spaces. */
bool harmless_listed(const char *list, const char *word, size_t length);

/* Whether one of the words of a name, as "timeout" of "power_timeout", is in such a list. */
bool harmless_has_word(const char *name, const char *list);

#endif
