/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What corosync tells, passed on to the core.
 *
 * There is no core before corosync has told which node this is, and its node list fits the
 * configuration. Until then the newest facts are kept here, and given to the core when it is made:
 * leaving the group and joining again would only disturb the other nodes.
 */
#ifndef ZCSMGR_MEMBERSHIP_H
#define ZCSMGR_MEMBERSHIP_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster.h"
#include "core.h"
#include "timer.h"

enum { MEMBERSHIP_GROUP = 64 }; /* members of the group: there may be more than nodes */

struct daemon;

struct membership {
	struct cluster_info info;
	/* What corosync told last of each, for a core that is made later; a tick if it told
	   nothing. */
	struct core_event group, ring, quorum;
	struct core_member in_group[MEMBERSHIP_GROUP];
	uint32_t in_ring[MEMBERSHIP_GROUP];
	char problem[1024]; /* why there is no core, or what is wrong with the node list */
	uint64_t heard_ms[CORE_NODES]; /* the last message of each node of the list; 0: none yet */
	struct timer retry;
};

extern const struct cluster_callbacks membership_callbacks;

/* Whether corosync has contact with that node. */
bool membership_has(const struct membership *membership, uint32_t nodeid);
/* How long ago the last message of that node came; 0: none has. */
uint64_t membership_silence_ms(const struct daemon *daemon, uint32_t nodeid);
void membership_close(struct daemon *daemon);

#endif
