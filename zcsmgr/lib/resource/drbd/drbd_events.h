/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Parses the output of `drbdsetup events2` for one resource. DRBD 8.4 and 9 use the same words;
 * DRBD 9 only has more keys and more peers. This module does no I/O, and every size is bounded:
 * what does not fit or cannot be parsed counts as unknown.
 */
#ifndef ZCSMGR_DRBD_EVENTS_H
#define ZCSMGR_DRBD_EVENTS_H

#include <stdbool.h>
#include <stddef.h>

#include "config.h"
#include "storage.h"

enum {
	DRBD_EVENTS_PEERS = 8,
	DRBD_EVENTS_VOLUMES = 8, /* of one resource */
	DRBD_EVENTS_LINE = 1024, /* a longer line counts as a lost event */
	DRBD_EVENTS_NO_MINOR = -1,
	DRBD_EVENTS_NO_PEER = -1,
	DRBD_EVENTS_UNIDENTIFIED = -2,
};

/* A volume as this node or a peer has it. */
struct drbd_events_device {
	int used;
	unsigned volume;
	enum storage_disk disk;
	int minor; /* local volumes only */
	/* Peer volumes only: */
	int established; /* replicating or resynchronising */
	int syncing;
	int client; /* diskless on purpose (DRBD 9) */
	unsigned percent;
};

struct drbd_events_peer {
	int used;
	int id;			     /* peer-node-id; always 0 with DRBD 8.4 */
	char name[CONFIG_NAME_SIZE]; /* of the connection; empty if it is too long */
	int connected, stand_alone;
	bool is_drbd_9; /* our own module; only its events have "peer-client" */
	enum storage_role role;
	struct drbd_events_device devices[DRBD_EVENTS_VOLUMES];
};

struct drbd_events {
	char resource[CONFIG_NAME_SIZE];
	/* Set after drbd_events_init(), for drbd_events_near_peer(): */
	const char *near_node; /* the service's other node; NULL: there is not exactly one */
	bool by_name_only;     /* a single peer with a disk may be a third replica, too */
	int complete;	       /* the end of the initial dump, "exists -", was seen */
	int configured;	       /* the resource is in the kernel */
	int suspended;
	int overflow; /* there are more peers or volumes than fit, so nothing is known */
	/* suspected: a handshake detected a split brain, which DRBD's policies may still resolve */
	int split_brain_suspected, split_brain;
	enum storage_role role;
	struct drbd_events_device devices[DRBD_EVENTS_VOLUMES];
	struct drbd_events_peer peers[DRBD_EVENTS_PEERS];
	/* used by drbd_events_feed() */
	char line[DRBD_EVENTS_LINE];
	size_t line_length;
	int line_too_long;
};

/* Only events of this resource count. */
void drbd_events_init(struct drbd_events *events, const char *resource);

/* Reads any piece of the stream. Returns false if events were lost: a new stream must be started.
 */
bool drbd_events_feed(struct drbd_events *events, const char *data, size_t size);

/* A value in the output of `drbdsetup events2 --now`. */
struct drbd_events_place {
	const char *object; /* such as "peer-device" */
	int peer;	    /* 0 for an object of this node */
	int volume;	    /* -1 for an object without one */
	const char *key;
};

/* Copies a value as DRBD has printed it; "" if there is none. */
void drbd_events_find(const char *dump, const char *resource, const struct drbd_events_place *place,
		      char *value, size_t size);

/* Replaces the state with the result of a new query, because the stream may have missed events. The
   split-brain flags are kept, since a query does not show them. */
void drbd_events_correct(struct drbd_events *events, const struct drbd_events *current);

/*
 * Summarises the current state, without the generation identifiers. With several volumes, the worst
 * disk state counts. The connection and peer states are those of the near peer, and unknown if it
 * is unidentified. Other peers are only listed in storage->diskless.
 */
void drbd_events_storage(const struct drbd_events *events, struct storage *storage);

/* Whether every volume has access to UpToDate data, locally or on a peer. */
bool drbd_events_reach_data(const struct drbd_events *events);

/* Reads what `drbdsetup get-gi` prints for a volume, "CURRENT:BITMAP:HISTORY:HISTORY:flags...",
   without the bit that says whether the node is Primary. Returns 0, or -1 and leaves storage as it
   was. */
int drbd_events_generations(const char *text, struct storage *storage);

/*
 * For a resource with a third replica. The near peer may have resynced from the third replica. It
 * then has this node's generation, but lacks the writes that the third replica had not received. So
 * a generation that began without the near peer gets an identifier that the near peer cannot have.
 */
void drbd_events_distinguish(struct storage *storage, int near);

/* Copies the generation identifiers and generations_known. */
void drbd_events_copy_generations(struct storage *storage, const struct storage *from);

/*
 * Merges the generation identifiers of one more volume into those of the earlier volumes.
 *
 * Each volume starts its own new generation with its first write after a disconnect. So one replica
 * is as new as another only if all its volumes are. The merged identifiers are digests that compare
 * like those of a single volume: the current ones are equal if they are equal for all volumes, and
 * a bitmap or history identifier equals the current one of a replica that has nothing newer.
 */
void drbd_events_join_generations(struct storage *storage, const struct storage *volume);

/* Iterates over the local volumes by number. Returns the volume after `last`, the first if `last`
   is NULL, or NULL at the end. */
const struct drbd_events_device *drbd_events_next_volume(const struct drbd_events *events,
							 const struct drbd_events_device *last);

/*
 * The node id of the near peer, which is the service's other node: the only peer with a disk or,
 * among several, the one whose connection has that node's name. DRBD_EVENTS_NO_PEER: the kernel has
 * no connection to it. DRBD_EVENTS_UNIDENTIFIED: the connection names do not identify it.
 */
int drbd_events_near_peer(const struct drbd_events *events);

/* Whether a peer other than the near one has a disk. */
bool drbd_events_has_third(const struct drbd_events *events);

/* Whether the peer is a tie-breaker or known to be a third replica. */
bool drbd_events_is_outside(const struct drbd_events *events, const struct drbd_events_peer *peer);

/* How well a connection name matches a node name. 2: equal. 1: equal except for a domain that only
   one of them has. 0: no match. */
int drbd_events_name_fit(const char *connection, const char *node);

/* The minor of a resource that has only one volume, else DRBD_EVENTS_NO_MINOR. */
int drbd_events_only_minor(const struct drbd_events *events);

#endif
