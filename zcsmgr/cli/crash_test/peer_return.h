/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The crash test powers the node on again, which a real failure does not. This finds a failover
 * that has depended on that. */
#ifndef ZCSMGR_CLI_PEER_RETURN_H
#define ZCSMGR_CLI_PEER_RETURN_H

#include <jansson.h>
#include <stdbool.h>

enum { PEER_RETURN_SIZE = 768 };

/* Reads this node's events since the last crash test of that node. service is of the status.
 * True: the service could not start while the node was away, and text has the cause and the fix. */
bool peer_return_was_needed(const json_t *records, const json_t *service, const char *node,
			    char text[PEER_RETURN_SIZE]);

#endif
