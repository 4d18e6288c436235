/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CONFIG_SYNTAX_H
#define ZCSMGR_CONFIG_SYNTAX_H

#include "config_reader.h"

/*
 * Parses a file with libconfig, whatever its line endings or byte order mark. Returns 0, or -1 with
 * an error that says more than "syntax error". It never quotes the file: a password may be anywhere
 * if a quote is missing. config_destroy() frees parsed in both cases.
 */
int config_syntax_parse(struct reader *reader, const char *bytes, size_t size, config_t *parsed);

#endif
