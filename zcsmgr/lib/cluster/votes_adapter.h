/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The current votes, as counted by votequorum. */
#ifndef ZCSMGR_CLUSTER_VOTES_ADAPTER_H
#define ZCSMGR_CLUSTER_VOTES_ADAPTER_H

#include <corosync/votequorum.h>

#include "cluster.h"

/* The quorum device's state on the node that votequorum has described. */
enum cluster_device votes_adapter_device(const struct votequorum_info *here);

/* Fills in the votes, and the quorum device's state on each member. -1: Corosync does not
   answer. May block. */
int votes_adapter_count(const struct cluster_info *info, struct cluster_redundancy *redundancy,
			struct cluster_quorum *quorum);

#endif
