/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * One connection to corosync: a handle for each of the three services that are used, and what was
 * read with them.
 */
#ifndef ZCSMGR_CLUSTER_CONNECTION_H
#define ZCSMGR_CLUSTER_CONNECTION_H

#include <corosync/cmap.h>
#include <corosync/cpg.h>
#include <corosync/quorum.h>

#include "cluster.h"

struct connection {
	cpg_handle_t cpg;
	quorum_handle_t quorum;
	cmap_handle_t cmap;
	int cpg_fd, quorum_fd, cmap_fd;
	bool cpg_open, quorum_open, cmap_open, joined;
	struct cluster_info info;
	char error[128]; /* the error and its fix */
};

/* Callbacks from Corosync. All are called in the main loop, while a handle is dispatched. The
 * arguments are as in cluster.h. */
struct connection_events {
	void (*members)(void *data, const struct cluster_member *members, unsigned member_count,
			const struct cluster_member *left, unsigned left_count,
			const struct cluster_member *joined, unsigned joined_count);
	void (*ring)(void *data, struct cluster_ring ring, const uint32_t *nodeids,
		     unsigned nodeid_count);
	void (*quorum)(void *data, bool quorate, struct cluster_ring ring, const uint32_t *nodeids,
		       unsigned nodeid_count);
	void (*message)(void *data, uint32_t nodeid, uint32_t pid, const void *bytes, size_t size);
	void (*reload)(void *data); /* corosync has read its configuration again */
	void *data;
};

/* Writes the error and its fix to connection->error. Returns -1. */
int connection_fail(struct connection *connection, const char *what, cs_error_t error);

/* Closes the open handles. leave: leaves the group first. May block. */
void connection_close(struct connection *connection, bool leave);

#endif
