/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Corosync's configuration: node names, ids, votes and timers. */
#ifndef ZCSMGR_CLUSTER_CMAP_ADAPTER_H
#define ZCSMGR_CLUSTER_CMAP_ADAPTER_H

#include "connection.h"

/* Opens the handle and reads the configuration. events NULL: reloads are not followed. 0, or -1
   with connection->error. May block. */
int cmap_adapter_open(struct connection *connection, const struct connection_events *events);
/* False: corosync is gone. */
bool cmap_adapter_dispatch(struct connection *connection);

/* 0, or -1: there is no node list. Both may block. */
int cmap_adapter_read(cmap_handle_t cmap, struct cluster_info *info);
/* Reads the node at that position of the node list. false: there is none. */
bool cmap_adapter_node(cmap_handle_t cmap, unsigned position, struct cluster_node *node);
/* Fills in the link's address, if the node list has it. */
void cmap_adapter_link_address(cmap_handle_t cmap, struct cluster_link *link);

#endif
