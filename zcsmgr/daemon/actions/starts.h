/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Follows the servers of a starting resource (start_progress.h), and logs their progress. Starts on
 * other nodes are logged too: `zcsmgr move` may run on any node, and a standby learns the usual
 * times before its first failover.
 */
#ifndef ZCSMGR_STARTS_H
#define ZCSMGR_STARTS_H

#include <jansson.h>
#include <stdint.h>

struct daemon;
struct flight;
struct resource_config;

/* Takes a line from the driver of a start on this node. Malformed lines are ignored. */
void starts_take_line(struct daemon *daemon, const struct flight *flight,
		      const struct resource_config *resource, const char *line);
/* Call when the start of one of the service's resources has ended on this node. */
void starts_end(struct daemon *daemon, const char *service);
/* Takes the REPORT (node_report.h) of another node; it may be NULL. */
void starts_take_report(struct daemon *daemon, uint32_t sender, const json_t *report);
void starts_close(struct daemon *daemon);

#endif
