/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The messages between daemons that the core never sees. Each is a four-letter mark and JSON, and
 * goes to the whole process group, including its sender. A daemon ignores unknown keys and kinds.
 * Only peer_message.c knows the encoding.
 *
 * Any message may be lost. PEER_STATUS and PEER_MACS are sent again after a change or a join, and
 * PEER_VIP_REACH is repeated. The loss of another one costs only a detail, such as a repeated
 * alert.
 */
#ifndef ZCSMGR_PEER_MESSAGE_H
#define ZCSMGR_PEER_MESSAGE_H

#include <jansson.h>

#include "cluster.h"

enum {
	PEER_PROTOCOL = 4,    /* older wire protocols have none of these messages */
	PEER_COMPLAINTS = 16, /* in one PEER_STATUS */
};

/* A message has the first kind whose keys it contains, so the order is part of the format. */
enum peer_kind {
	PEER_CHECK_REQUEST, /* every node is to check its host */
	PEER_RESTART,	    /* the sender is about to exit, and leaves its services running */
	PEER_ALERT_RESULT,  /* an alert command has ended */
	PEER_ALERT_CLAIM,   /* the sender passes events to an alert command */
	PEER_ADDRESSES, /* where the sender answers probes; fencing with `gateway` relies on it */
	PEER_VIP_REACH, /* whether a standby reaches a VIP */
	PEER_CHECK_RESULT,
	PEER_RUN_RESULT, /* a backup or a rehearsal has ended */
	PEER_OBSTACLE,	 /* why the sender's preflight check has failed */
	PEER_MACS,	 /* the sender's MAC addresses */
	PEER_STATUS,
	PEER_UNKNOWN,
};

/* Pointers are borrowed. A missing or mistyped field is decoded as false, 0 or "". A JSON field may
 * be NULL, or of any type. */
struct peer_message {
	enum peer_kind kind;
	union {
		struct peer_check {
			bool for_client; /* request: from `zcsmgr check`, not from a timer */
			json_t *host;	 /* result: see comparison.h */
		} check;
		const char *run;  /* PUBLISHED of snapshot_runs.h */
		const char *macs; /* see peer_macs.h */
		struct peer_alert {
			uint64_t call;
			json_t *keys;	/* claim: an integer for each event */
			bool retry;	/* claim: the command has failed before, so do not wait */
			bool delivered; /* result */
		} alert;
		struct peer_addresses {
			const char *gateway, *ipv4, *link_local; /* "": none */
			bool wants_reply; /* the sender lacks the receiver's addresses */
		} addresses;
		struct peer_vip {
			const char *service, *resource;
			bool unreachable;
		} vip;
		struct peer_obstacle {
			const char *service, *text;
		} obstacle;
		struct peer_status {
			json_t *complaints; /* an array of situation_line() and "cannot_start" */
			json_t *report;	    /* see node_report.h */
		} status;
	};
	json_t *storage; /* owns all that a decoded message points to */
};

/* Returns the size. 0: the message is too large, or there is no memory. */
size_t peer_message_encode(const struct peer_message *message, char bytes[CLUSTER_MESSAGE_SIZE]);
/* False: the bytes have none of the marks, and are for the core. Otherwise the caller releases
 * message->storage. */
bool peer_message_decode(const void *bytes, size_t size, struct peer_message *message);
/* Returns 0, or -1: the message cannot be encoded, or Corosync does not accept it now. */
int peer_message_send(struct cluster *cluster, const struct peer_message *message);

#endif
