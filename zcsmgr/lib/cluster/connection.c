/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "connection.h"

#include <stdio.h>

int connection_fail(struct connection *connection, const char *what, cs_error_t error)
{
	char *text = connection->error;

	switch (error) {
	case CS_ERR_LIBRARY: /* there is no socket */
		snprintf(text, sizeof(connection->error),
			 "Corosync is not running. Run: systemctl start corosync");
		break;
	case CS_ERR_TRY_AGAIN: /* it refuses clients until it has synchronised */
		snprintf(text, sizeof(connection->error), "Corosync is not ready yet");
		break;
	case CS_ERR_ACCESS:
		snprintf(text, sizeof(connection->error), "permission denied. Run zcsmgrd as root");
		break;
	default:
		snprintf(text, sizeof(connection->error), "%s: %s", what, cs_strerror(error));
	}
	return -1;
}

void connection_close(struct connection *connection, bool leave)
{
	struct cpg_name group = {.length = sizeof(CLUSTER_GROUP) - 1, .value = CLUSTER_GROUP};

	if (connection->cpg_open && connection->joined && leave)
		cpg_leave(connection->cpg, &group);
	if (connection->cpg_open)
		cpg_finalize(connection->cpg);
	if (connection->quorum_open)
		quorum_finalize(connection->quorum);
	if (connection->cmap_open)
		cmap_finalize(connection->cmap);
	connection->cpg_open = connection->quorum_open = connection->cmap_open = false;
}
