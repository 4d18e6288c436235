/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether this node belongs to the majority, and in which ring. */
#ifndef ZCSMGR_CLUSTER_QUORUM_ADAPTER_H
#define ZCSMGR_CLUSTER_QUORUM_ADAPTER_H

#include "connection.h"

/* 0, or -1 with connection->error. May block. */
int quorum_adapter_open(struct connection *connection, const struct connection_events *events);
/* False: corosync is gone. */
bool quorum_adapter_dispatch(struct connection *connection);

#endif
