/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The wire format: explicit bytes in network order, with a version. Every message begins with a
 * header that is the same in all protocol versions. So a daemon of any version is at least known to
 * be present, and to hold a service or not.
 *
 *   magic "ZCSM", version u8, type u8, highest version of the sender u8, flags u8,
 *   incarnation u64, view u64,
 *   service count u8, then for each: digest of its name u64, phase u8, epoch u64
 *
 * The rest depends on the version. A message is written in the highest version that all members of
 * the view support, and at least in version 3. Version 4 appends to a state the carriers, how much
 * of a stack is up, and the last active node; it also implies the messages of the daemon's
 * comparison.h. Version 5 adds the node that is being powered off, and pledges. Version 6 adds the
 * gateway, continue_alone_after and `needs`, and drops the measured power-off times of version 5.
 * Version 7 adds the operator's restart, and version 8 the replica lease and the stamps. Version 9
 * adds the floor of the peer's stamp, and whether a node is continuous. Version 10 adds the
 * preflight check, and whether a node reaches Zimbra's LDAP. The flag for unsafe DRBD settings
 * needs no version: daemons that do not know it send 0 there, and ignore it.
 *
 * Versions 3 and 4 reject a message about more than 8 services, but ignore trailing bytes. So in
 * every version, further services are appended at the end of a state, each with all the fields of
 * version 5 at least.
 *
 * Versions 3 to 5 reject a message that names a resource beyond the 8th, and would then take its
 * sender for hung. So in these versions no such resource is named.
 */
#ifndef ZCSMGR_CORE_MESSAGE_H
#define ZCSMGR_CORE_MESSAGE_H

#include "model.h"

enum {
	MESSAGE_VERSION = 10,
	OLDEST_PROTOCOL = 3,  /* the oldest that a rolling upgrade supports */
	CARRIER_PROTOCOL = 4, /* the first that reports carriers */
	UNTIL_PROTOCOL = 4,   /* the first that supports `start --until` */
	FENCE_PROTOCOL = 4,   /* the first that reports failed fence agents */
	CUT_PROTOCOL = 5,     /* the first that reports a power-off in progress */
	PLEDGE_PROTOCOL = 5,  /* the first with pledges */
	MANY_PROTOCOL = 5,    /* the first with more than FEW_SERVICES */
	RACE_PROTOCOL = 6,    /* the first that follows fence_race.c and expiry.c */
	STACK_PROTOCOL = 6,   /* the first with more than FEW_RESOURCES, `optional` and `needs` */
	RESTART_PROTOCOL = 7, /* the first that supports `restart` */
	STAMP_PROTOCOL = 8,   /* the first that detects rollbacks */
	REPLICA_LEASE_PROTOCOL = 8,
	DISTRUST_PROTOCOL = 9, /* the first that follows distrust.c */
	PREFLIGHT_PROTOCOL = 10,
	FEW_SERVICES = 8,
	FEW_RESOURCES = 8,
};

enum message_type {
	MESSAGE_STATE = 1,
	MESSAGE_ACQUIRE,
	MESSAGE_EVIDENCE, /* a node was fenced, or confirmed down by the operator */
	MESSAGE_CLEANUP,
	MESSAGE_STAGE,	   /* read the new configuration */
	MESSAGE_COMMIT,	   /* activate it now, if all nodes have read it */
	MESSAGE_DISCARD,   /* discard a replica of services[0] after a split brain */
	MESSAGE_RESTART,   /* restart resources of services[0] on its active node */
	MESSAGE_PREFLIGHT, /* run the preflight check of services[0] on its nodes */
};

struct message_service {
	uint64_t name; /* digest of the name */
	enum core_phase phase;
	uint64_t epoch;
	/* In states only: */
	struct service_state state;
	struct core_intent target, stopped, maintenance;
};

struct message {
	uint8_t version;
	uint8_t speaks; /* the sender's highest version */
	enum message_type type;
	bool leaving;
	uint64_t incarnation;
	uint64_t view;
	bool understood; /* we support this version, so the body was decoded too */

	struct node_state state; /* MESSAGE_STATE; services are below */
	unsigned standby_count;
	struct {
		uint32_t nodeid;
		struct core_intent intent;
	} standby[CORE_NODES];
	/* Acknowledgements: each member's last state that the sender has received in this view. */
	unsigned heard_count;
	struct {
		uint32_t nodeid;
		uint32_t sequence;
	} heard[CORE_NODES];

	uint64_t id;	/* all types but states: lets the sender recognise it */
	uint64_t epoch; /* MESSAGE_ACQUIRE; its service is services[0] */
	unsigned cleared_count;
	struct {
		uint32_t nodeid;
		enum clearance clearance;
	} cleared[CORE_NODES];
	uint32_t nodeid;	       /* MESSAGE_EVIDENCE, MESSAGE_DISCARD */
	uint64_t against;	       /* incarnation of that node's daemon */
	bool confirmed, loss_accepted; /* not confirmed: fenced */
	uint64_t digest;	       /* MESSAGE_COMMIT, MESSAGE_RESTART */
	int resource;		       /* MESSAGE_RESTART, MESSAGE_PREFLIGHT; CORE_NONE: all */
	bool flush;		       /* MESSAGE_PREFLIGHT */
	bool all;		       /* MESSAGE_CLEANUP: for all services */
	struct core_generations seen;  /* MESSAGE_DISCARD */

	unsigned service_count;
	struct message_service services[CONFIG_SERVICES]; /* only service_count are initialised */
};

/* Writes at most CORE_MESSAGE_SIZE bytes, and returns their number. Every message fits. */
size_t message_encode(struct message *message, uint8_t *bytes);
/* False: the bytes are not a complete message. Skips the body of a version above `speaks`. */
bool message_decode(struct message *message, const uint8_t *bytes, size_t size, unsigned speaks);

#endif
