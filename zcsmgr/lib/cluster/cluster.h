/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The connection to Corosync: membership of the closed process group (cpg), quorum, and the node
 * list and timers from its configuration (cmap).
 *
 * Every synchronous call to Corosync runs in a worker thread, because it may block for a whole
 * synchronisation (30 s with a quorum device) or forever. The main loop only dispatches. The first
 * error on any handle means that Corosync is gone: all handles are closed, and a reconnect is tried
 * twice a second.
 */
#ifndef ZCSMGR_CLUSTER_H
#define ZCSMGR_CLUSTER_H

#include <qb/qbloop.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

enum {
	CLUSTER_NODES = 32,
	CLUSTER_LINKS = 64, /* from this node to all others */
	CLUSTER_NAME_SIZE = 64,
	CLUSTER_HOST_SIZE = 264,	  /* a DNS name and a port */
	CLUSTER_MESSAGE_SIZE = 64 * 1024, /* far below the 1 MiB where libcpg blocks */
};

#define CLUSTER_GROUP "zcsmgr"

struct cluster_ring {
	uint32_t nodeid;
	uint64_t seq;
};

enum cluster_leave_reason {
	CLUSTER_LEAVE,	  /* cpg_leave */
	CLUSTER_PROCDOWN, /* the process exited, or its Corosync stopped cleanly */
	CLUSTER_NODEDOWN, /* contact lost */
};

struct cluster_member {
	uint32_t nodeid;
	uint32_t pid;
	enum cluster_leave_reason reason; /* set in left[] only */
};

struct cluster_node {
	uint32_t nodeid;
	char name[CLUSTER_NAME_SIZE];	 /* "node-<id>" if corosync.conf names none */
	char address[CLUSTER_NAME_SIZE]; /* ring0_addr */
	uint32_t votes;
	bool absent; /* unreachable: its votes are missing now */
};

/* The current state of the quorum device, as seen by one node. */
enum cluster_device {
	CLUSTER_DEVICE_VOTES,
	CLUSTER_DEVICE_LOST,	/* unreachable, or it votes for another partition */
	CLUSTER_DEVICE_STOPPED, /* corosync-qdevice does not run on the node */
};

/* Read on connect, and after Corosync reloads its configuration. Only `zcsmgr check` fills in
 * `absent`, `device` and `needed_votes`; it also replaces what Corosync reads only at its start. */
struct cluster_info {
	char cluster_name[CLUSTER_NAME_SIZE];
	uint32_t local_nodeid;
	uint32_t local_pid;
	unsigned node_count;
	struct cluster_node nodes[CLUSTER_NODES];
	uint32_t token_ms; /* runtime.config.totem.token */
	uint32_t consensus_ms;
	bool two_node;	      /* in effect */
	bool two_node_set;    /* in corosync.conf */
	uint32_t tie_breaker; /* node id whose half keeps quorum in an even split; 0: none */
	bool wait_for_all;
	bool last_man_standing;
	bool qdevice;
	char qdevice_host[CLUSTER_HOST_SIZE]; /* HOST:PORT as configured; see cluster_qdevice */
	char qdevice_algorithm[CLUSTER_NAME_SIZE], qdevice_tie_breaker[CLUSTER_NAME_SIZE];
	uint32_t qdevice_votes;	  /* 0: the sum of the nodes' votes, minus one */
	uint32_t qdevice_ms;	  /* quorum.device.timeout; 0: there is no qdevice */
	uint32_t qdevice_sync_ms; /* quorum.device.sync_timeout; 0: there is no qdevice */
	enum cluster_device device;
	uint32_t expected_votes;
	uint32_t needed_votes; /* for quorum */
};

/* The corosync-qdevice that runs on this node, with the settings that it has loaded. */
struct cluster_qdevice {
	pid_t pid;		      /* 0: it does not answer, and the rest is empty */
	char host[CLUSTER_HOST_SIZE]; /* HOST:PORT */
	char cluster_name[CLUSTER_NAME_SIZE];
	char algorithm[CLUSTER_NAME_SIZE], tie_breaker[CLUSTER_NAME_SIZE]; /* in its own words */
	uint32_t timeout_ms, sync_timeout_ms;
	/* What identifies the server that it is connected to: address, port, and the cluster's
	   name, because a server votes for each name separately. "": it is not connected. */
	char server[CLUSTER_HOST_SIZE];
	int fd; /* of that connection, in its process */
	unsigned long inode;
};

/* A Corosync link from this node to another one. */
struct cluster_link {
	uint32_t nodeid;
	unsigned number;
	bool up;
	char address[CLUSTER_NAME_SIZE]; /* of that node; only if the link is down */
};

/* The votes and links, which can be lost without any change of membership or quorum. */
struct cluster_redundancy {
	bool known; /* false: not measured, and the rest is 0 */
	uint32_t votes, expected_votes, needed_votes;
	unsigned device_count; /* one for each member, if there is a quorum device */
	struct {
		uint32_t nodeid;
		enum cluster_device state;
	} devices[CLUSTER_NODES];
	unsigned link_count; /* without the nodes that no link reaches; 0 unless knet is used */
	struct cluster_link links[CLUSTER_LINKS];
};

/* How votequorum counts on this node now. That can differ from corosync.conf, and change without a
   reload. */
struct cluster_quorum {
	uint32_t votes, needed_votes; /* both 0: not measured */
	bool two_node, last_man_standing, wait_for_all;
};

/* All are called in the main loop. */
struct cluster_callbacks {
	/* Handles are ready and the group is joined; members, ring and quorum follow. */
	void (*connected)(void *data, const struct cluster_info *info);
	void (*disconnected)(void *data, const char *why);
	/* The group changed (cpg confchg), exactly as delivered. */
	void (*members)(void *data, const struct cluster_member *members, unsigned member_count,
			const struct cluster_member *left, unsigned left_count,
			const struct cluster_member *joined, unsigned joined_count);
	/* The ring changed (cpg totem confchg); nodeids are those of corosync, not of the group. */
	void (*ring)(void *data, struct cluster_ring ring, const uint32_t *nodeids,
		     unsigned nodeid_count);
	/* needs_device: the nodes of this ring have no majority without the quorum device. */
	void (*quorum)(void *data, bool quorate, bool needs_device, struct cluster_ring ring);
	void (*message)(void *data, uint32_t nodeid, uint32_t pid, const void *bytes, size_t size);
	/* Corosync reloaded its configuration, and a value changed. */
	void (*reloaded)(void *data, const struct cluster_info *info);
	/* A vote or a link was lost or restored. After `disconnected`, nothing is known. */
	void (*redundancy)(void *data, const struct cluster_redundancy *redundancy);
	/* Votequorum counts differently. Called after each connect, too. */
	void (*counting)(void *data, const struct cluster_quorum *quorum);
	/* corosync-qdevice has started, ended, connected or disconnected. */
	void (*qdevice)(void *data, const struct cluster_qdevice *client);
};

struct cluster;

/* NULL and errno if there is no memory or no thread. callbacks must outlive the cluster. */
struct cluster *cluster_open(qb_loop_t *loop, const struct cluster_callbacks *callbacks,
			     void *data);

/*
 * Queues a message; it is sent when corosync's flow control allows. 0, or -1 with errno: ENOTCONN,
 * ENOBUFS (256 messages wait already), EMSGSIZE. A message that was accepted may still not be
 * delivered, if the connection is lost.
 */
int cluster_send(struct cluster *cluster, const void *bytes, size_t size);

bool cluster_connected(const struct cluster *cluster);

/* Leaves the group cleanly (cpg_leave) and frees everything, within a second. A hung call is
 * abandoned until the process exits. */
void cluster_close(struct cluster *cluster);

#endif
