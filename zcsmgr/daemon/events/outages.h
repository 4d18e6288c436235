/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Logs each outage of a service, from its last moment of service until it is served again. Every
 * node does so, whichever node was active. `zcsmgr history` builds its timeline on these events:
 *
 *   OUTAGE_POSSIBLE   the active node is out of contact, and may still be serving
 *   OUTAGE            the service is not served
 *   OUTAGE_STOPPED    the same, and the operator has stopped it
 *   OUTAGE_ENDED      it is served again
 *   OUTAGE_WITHDRAWN  follows OUTAGE_POSSIBLE: the same node has been active all the time
 *
 * Each has the milliseconds since the last moment of service as its number, so the newest one is
 * enough for a reader, and for a daemon that starts during the outage.
 *
 * An outage begins: at the last heartbeat of a lost active node; at the first failed check of a
 * failed resource; at a suspension of I/O, or at the peer's last heartbeat if the peer fell silent
 * up to 11 s earlier; at the loss of the carrier; when the active node reports a lost gateway that
 * a standby reaches, if that lasts 5 s; or when a planned command begins to stop the first
 * resource. Its length is "at least" if this daemon started during the outage, and "at most" if it
 * was restarted or disconnected meanwhile, or if the lost node ran without a daemon. A node that is
 * cut off may serve until it is fenced; its peer still counts from the last heartbeat.
 */
#ifndef ZCSMGR_OUTAGES_H
#define ZCSMGR_OUTAGES_H

#include "membership.h"

/* In the order of the list above. */
enum outage_event {
	OUTAGE_POSSIBLE,
	OUTAGE_DOWN,
	OUTAGE_STOPPED,
	OUTAGE_ENDED,
	OUTAGE_WITHDRAWN,
};

/* How the logged length relates to the true one, if this node has not seen all of the outage. */
enum outage_bound { OUTAGE_EXACT, OUTAGE_AT_LEAST, OUTAGE_AT_MOST };

struct outages {
	const struct context *context;
	const struct membership *membership;
	struct outage {
		bool followed;
		bool counting; /* the last moment of service is in the past; it is began_ms */
		bool open;     /* `event` is logged, and no end yet */
		bool unseen;   /* at the last call, this node could not see the service */
		enum outage_event event;
		enum outage_bound bound, logged_bound;
		int64_t began_ms;  /* negative: before this boot */
		int64_t ended_ms;  /* of the previous outage */
		uint64_t position; /* of `event` in the event log */
		uint32_t node;	   /* nodeid of the node that served last; 0: unknown */
	} of[CONFIG_SERVICES];
	uint64_t lost_heard_ms; /* the last message of the node that was lost last; 0: none */
};

/* To be called whenever something has changed. */
void outages_follow(struct outages *outages, const struct situation *situation);
/* Corosync has lost a node, which has been silent for that long. */
void outages_node_lost(struct outages *outages, uint64_t silence_ms);
/* Call after a reload: maps each service to its new index by name. */
void outages_reloaded(struct outages *outages, const struct config *old);

#endif
