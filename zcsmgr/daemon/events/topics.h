/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which events of the log and which problems of the status are about the same thing. A lost peer is
 * "quiet", then "offline", then "fenced": that is one problem, and the event NODE_LOST has already
 * reported it.
 */
#ifndef ZCSMGR_TOPICS_H
#define ZCSMGR_TOPICS_H

enum topic_kind {
	TOPIC_FAULT,
	TOPIC_PROGRESS, /* a step of a move or failover, which the core logs as it goes */
	TOPIC_WAIT,    /* a service waits for a lost node; that may end while the node stays away */
	TOPIC_PEER,    /* a node is unreachable */
	TOPIC_REBOOT,  /* a fault that every planned reboot of a node causes for a while */
	TOPIC_NETWORK, /* a fault that this node may have for a moment after its boot */
};

struct topic {
	const char *name;
	enum topic_kind kind;
};

/* code: of an event or a problem. Most codes are a topic of their own; then the name is that
   pointer. */
struct topic topics_find(const char *code);

#endif
