/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Follows the servers of a starting resource, and the work of any slow operation
 * (start_progress.h), and logs their progress. Those on other nodes are logged too: `zcsmgr move`
 * may run on any node, and a standby learns the usual times before its first failover.
 */
#ifndef ZCSMGR_STARTS_H
#define ZCSMGR_STARTS_H

#include "context.h"

struct starts {
	const struct context *context;
	json_t *list; /* as in start_report.h; NULL: none */
};

/* Takes a line from the driver of the operation `id` on this node. Malformed lines are ignored.
 * Of two operations of a service, the one that has reported last is shown. */
void starts_take_line(struct starts *starts, uint64_t id, uint64_t began_ms, const char *service,
		      const struct resource_config *resource, const char *line);
/* Call when an operation has ended on this node. */
void starts_end(struct starts *starts, uint64_t id, const char *service);
/* Takes the REPORT (node_report.h) of another node; it may be NULL. */
void starts_receive(struct starts *starts, uint32_t sender, const json_t *report);
void starts_close(struct starts *starts);

#endif
