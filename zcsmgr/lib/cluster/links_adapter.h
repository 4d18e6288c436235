/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of knet's links, from Corosync's statistics. */
#ifndef ZCSMGR_CLUSTER_LINKS_ADAPTER_H
#define ZCSMGR_CLUSTER_LINKS_ADAPTER_H

#include "cluster.h"

/* On a busy host, and while a node joins or leaves, a link or a vote may be missing for a moment.
   So a loss counts only if it is seen again after this time. */
enum { LINKS_CONFIRM_MS = 2000 };

/* Fills in the links from info->local_nodeid. -1: Corosync does not answer. May block. */
int links_adapter_read(const struct cluster_info *info, struct cluster_redundancy *redundancy);

bool links_adapter_all_up(const struct cluster_redundancy *redundancy);

#endif
