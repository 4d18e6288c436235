/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of a replicated disk (DRBD resource), as the local kernel reports it. */
#ifndef ZCSMGR_STORAGE_H
#define ZCSMGR_STORAGE_H

#include <stdbool.h>
#include <stdint.h>

enum storage_role {
	STORAGE_ROLE_UNKNOWN,
	STORAGE_SECONDARY,
	STORAGE_PRIMARY,
};

/* From worst to best, as in the kernel: core and drivers compare them by < and >. */
enum storage_disk {
	STORAGE_DISK_UNKNOWN, /* DUnknown: of the peer, or if nothing is known */
	STORAGE_DISKLESS,     /* also Failed, Detaching, Attaching, Negotiating */
	STORAGE_INCONSISTENT,
	STORAGE_OUTDATED,
	STORAGE_CONSISTENT,
	STORAGE_UPTODATE,
};

enum storage_link {
	STORAGE_LINK_UNKNOWN,
	STORAGE_STANDALONE, /* the kernel gave up: split brain, or an operator's disconnect */
	STORAGE_CONNECTING, /* any state on the way to a connection */
	STORAGE_CONNECTED,  /* replicating or resynchronising */
};

struct storage {
	bool known;	  /* the rest is valid: it comes from an event stream that works */
	bool configured;  /* the resource is up in the kernel */
	bool suspended;	  /* the kernel has frozen I/O until its peer or the handler answers */
	bool syncing;	  /* a resync is running, in either direction */
	bool split_brain; /* the last handshake ended in split brain; cleared when connected */
	enum storage_role role;
	enum storage_role peer_role;
	enum storage_disk disk;
	enum storage_disk peer_disk;
	enum storage_link link;
	uint8_t percent; /* of a running resync */
	/* Peers that never run a service: diskless tie-breakers and third replicas. One bit per
	 * DRBD node id. No other field describes them. Not sent to other nodes. */
	uint32_t diskless;
	/* Frozen I/O resumes without the peer only by the handler's answer, as in DRBD 9. DRBD 8.4
	 * also resumes it when it meets a peer that has rebooted. Not sent to other nodes. */
	bool stays_frozen;
	/* Why the link is STORAGE_CONNECTING; with several resources, both may be true. Not sent to
	 * other nodes. */
	bool listening; /* DRBD connects as soon as it reaches the peer */
	bool held;	/* DRBD is StandAlone until the core lets it connect */
	/* Writes wait for the peer, though DRBD is connected. Not sent to other nodes. */
	bool peer_slow;
	/* A setting is in force that voids the core's proofs, such as protocol A or another
	 * fence-peer handler. The driver's drbd_settings.c has the list. */
	bool unsafe;
	/* That setting is protocol A or B. Not sent: both nodes must use the same protocol. */
	bool asynchronous;
	bool generations_known;
	/* Generation identifiers, the primary-indicator bit masked off. */
	uint64_t current;
	uint64_t bitmap;
	uint64_t history[2];
};

static inline bool storage_equal(const struct storage *a, const struct storage *b)
{
	return a->known == b->known && a->configured == b->configured &&
	       a->suspended == b->suspended && a->syncing == b->syncing &&
	       a->split_brain == b->split_brain && a->role == b->role &&
	       a->peer_role == b->peer_role && a->disk == b->disk && a->peer_disk == b->peer_disk &&
	       a->link == b->link && a->percent == b->percent && a->diskless == b->diskless &&
	       a->stays_frozen == b->stays_frozen && a->listening == b->listening &&
	       a->held == b->held && a->peer_slow == b->peer_slow && a->unsafe == b->unsafe &&
	       a->asynchronous == b->asynchronous && a->generations_known == b->generations_known &&
	       a->current == b->current && a->bitmap == b->bitmap &&
	       a->history[0] == b->history[0] && a->history[1] == b->history[1];
}

#endif
