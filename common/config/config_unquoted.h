/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Explains values that other formats accept and libconfig does not: 30s, yes, ext4, 'eth0'. */
#ifndef ZCSMGR_CONFIG_UNQUOTED_H
#define ZCSMGR_CONFIG_UNQUOTED_H

#include "config_settings.h"

/*
 * Checks the value that begins at `at`, in a line that ends with '\n'. row is its setting, or NULL
 * for an unknown key or an agent's option. Returns 0, or -1 with an error that does not repeat the
 * value, which may be a password.
 */
int config_unquoted_check(struct reader *reader, const struct setting *row, const char *at);

#endif
