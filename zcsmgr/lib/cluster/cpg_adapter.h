/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The closed process group: who is in it, and ordered messages. */
#ifndef ZCSMGR_CLUSTER_CPG_ADAPTER_H
#define ZCSMGR_CLUSTER_CPG_ADAPTER_H

#include "connection.h"

/* 0, or -1 with connection->error. May block. */
int cpg_adapter_open(struct connection *connection, const struct connection_events *events);
/* False: corosync is gone. */
bool cpg_adapter_dispatch(struct connection *connection);
/* 1: sent; 0: try again later; -1: corosync is gone. */
int cpg_adapter_send(struct connection *connection, const void *bytes, size_t size);

#endif
