/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Observes the running corosync-qdevice. It reads its server, algorithm and times only when it
 * starts, so after a reload cmap may show values that it has never loaded.
 */
#ifndef ZCSMGR_CLUSTER_QDEVICE_ADAPTER_H
#define ZCSMGR_CLUSTER_QDEVICE_ADAPTER_H

#include "cluster.h"

/* Updates *client, which is zeroed or has an earlier result. May block for a few seconds, unless
   the earlier connection is still open. */
void qdevice_adapter_read(struct cluster_qdevice *client);

/* Whether the connection that client->server describes is still open. Does not block. */
bool qdevice_adapter_is_connected(const struct cluster_qdevice *client);

#endif
