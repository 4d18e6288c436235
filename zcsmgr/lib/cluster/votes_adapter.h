/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The current votes, as counted by votequorum. */
#ifndef ZCSMGR_CLUSTER_VOTES_ADAPTER_H
#define ZCSMGR_CLUSTER_VOTES_ADAPTER_H

#include "cluster.h"

/* Fills in the unreachable nodes and the device's vote. -1: Corosync does not answer, and info is
 * unchanged. May block. */
int votes_adapter_read(struct cluster_info *info);

/* Fills in the votes, and the quorum device's state on each member. 0 or -1, as above. */
int votes_adapter_count(const struct cluster_info *info, struct cluster_redundancy *redundancy);

#endif
