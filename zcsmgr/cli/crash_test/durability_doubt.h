/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether a power-off could lose acknowledged writes, by a fresh comparison of the nodes. */
#ifndef ZCSMGR_CLI_DURABILITY_DOUBT_H
#define ZCSMGR_CLI_DURABILITY_DOUBT_H

#include <jansson.h>
#include <stdbool.h>

enum { DURABILITY_DOUBT_SIZE = 800 };

/* comparison: the daemon's answer to `compare`. True: text has the doubt about the services that
 * run on that node, and the fix. */
bool durability_doubt(const json_t *comparison, const json_t *status, const char *node,
		      char text[DURABILITY_DOUBT_SIZE]);

#endif
