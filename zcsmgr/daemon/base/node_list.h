/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks that Corosync's node list matches the configuration. */
#ifndef ZCSMGR_NODE_LIST_H
#define ZCSMGR_NODE_LIST_H

#include <stdbool.h>
#include <stddef.h>

#include "cluster.h"
#include "config.h"

/* This node in the list; NULL: it is not there. */
const struct cluster_node *node_list_self(const struct cluster_info *info);

/* Whether this node is in the list, and the list is not too long. If not, problem has the error and
 * its fix. */
bool node_list_is_usable(const struct cluster_info *info, char *problem, size_t size);

/* The same, and whether the configuration names only nodes of the list. */
bool node_list_fits(const struct cluster_info *info, const struct config *config, char *problem,
		    size_t size);

#endif
