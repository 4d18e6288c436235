/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the cluster needs to survive the next failure: votes, Corosync links and fence devices.
 * Their loss changes nothing at once, so it would go unnoticed. The core uses none of this.
 *
 * Nodes are given by their index in the status. What was not measured is JSON's null.
 */
#ifndef ZCSMGR_REDUNDANCY_H
#define ZCSMGR_REDUNDANCY_H

#include "situation.h"

/* Appends a line as of situation_line() for each missing link and each vote of the quorum device
   that is missing or does not count. If this node lacks that vote and quorum, the line is also a
   reason of each service. */
void redundancy_explain(const struct situation *situation, json_t *lines);
/* A new line for a reason that costs a vote. If no vote is left to spare, and an active node
   depends on its lease, the line also warns that the active node may self-fence. */
json_t *redundancy_vote_line(const struct situation *situation, const struct reason *reason);
/* A new line; NULL: the quorum device is not known to withhold its vote from the node. service: its
 * index, or CORE_NONE. */
json_t *redundancy_device_line(const struct situation *situation, unsigned node, int service);

/* New values for the keys of the status that have these names; see docs/json.md. */
json_t *redundancy_votes(const struct situation *situation);
json_t *redundancy_quorum_device(const struct situation *situation, unsigned node);
json_t *redundancy_links(const struct situation *situation, unsigned node);
json_t *redundancy_fence_device(const struct situation *situation, unsigned node);

#endif
