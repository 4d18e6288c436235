/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the settings of the running Corosync. `zcsmgr simulate` simulates the same cluster, and
 * `zcsmgr crash-test` bases its tuning advice on them. */
#ifndef ZCSMGR_CLI_HOST_CLUSTER_H
#define ZCSMGR_CLI_HOST_CLUSTER_H

#include "config.h"

enum { HOST_CLUSTER_NODES = 8 }; /* the largest cluster that can be simulated */

struct host_cluster {
	unsigned line_count; /* 0: corosync does not run here, or has other nodes */
	char lines[256];     /* of a scenario file */
	unsigned token_ms;   /* `token` in corosync.conf; 0: it sets none */
	char unlike[128];    /* settings of corosync that the simulator does not know; or empty */
};

void host_cluster_read(struct host_cluster *cluster, const struct config *config);

#endif
