/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Replicated disks: DRBD 8.4 and 9. */
#ifndef ZCSMGR_SIMULATOR_VOLUME_H
#define ZCSMGR_SIMULATOR_VOLUME_H

#include "simulator.h"

enum {
	SIM_WRITES = 8192,  /* of the users of a service, in one run; then they stop */
	HANDLER_MS = 20000, /* how long the fence-peer handler waits for the daemon */
};

enum {
	FOR_PEER = 1,
	FOR_TIE = 2
}; /* why I/O is suspended: the peer, or the tie-breaker, was lost */

/* The unsafe settings that are in force, for all disks. DRBD keeps the net options equal on both
   nodes. */
struct drbd_settings {
	bool dont_care[SIM_NODES];  /* fencing dont-care: no handler, I/O is never suspended */
	bool no_handler[SIM_NODES]; /* drbdadm has no fence-peer handler to call */
	bool protocol_a;	    /* a write is acknowledged before the peer has it */
	bool two_primaries;
	bool discards; /* after-sb-1pri discard-secondary */
};

/* One side of a replicated disk. What follows "on disk" survives a power cut. */
struct side {
	bool configured; /* the resource is up in the kernel */
	enum storage_role role;
	enum storage_disk disk, peer_disk; /* peer_disk: as far as this side knows */
	enum storage_link link;
	/* The peer's state as it was last received, while this side believes to be connected. */
	enum storage_role heard_role;
	enum storage_disk heard_disk;
	unsigned suspended; /* bits FOR_*; I/O is suspended until none is left */
	bool split;
	bool held;	      /* the driver keeps it StandAlone, and reports it as connecting */
	bool tied;	      /* this side is connected to the tie-breaker */
	uint64_t tie_handler; /* id of the handler that asks about the tie-breaker; 0: none */
	uint64_t settles; /* id of the wait for other peers' answers (look_for_others()); 0: none */
	uint64_t handler; /* id of the handler that asks about the peer; 0: none */
	bool handler_promoting; /* a promotion waits for that handler */
	bool discard;		/* by hand: its changes are discarded in the next handshake */
	bool gives_way;		/* the same at the daemon's request; ends when connected */
	struct core_generations
		ordered;  /* the replicas shown to the operator; lost 0: no request */
	bool rotate;	  /* the next write begins a new data generation */
	uint64_t exposed; /* the generation that a resync brings */
	bool has_unsent;  /* protocol A: it has acknowledged writes that the peer lacks */
	/* on disk: */
	bool failed; /* the backing disk is broken */
	bool fresh;  /* the backing disk was replaced by an empty one */
	bool consistent, outdated, peer_outdated, crashed_primary;
	uint64_t current, bitmap, history[2];
	uint64_t data[SIM_WRITES / 64]; /* the writes that this replica has, as bits */
	/* DRBD's bitmap: the writes whose blocks may differ on the peer. A resync copies only
	   these, unless the generations call for a full one. */
	uint64_t dirty[SIM_WRITES / 64];
	bool needs_all; /* a full resync has begun */
	unsigned hot;	/* the activity log: the extent of 64 writes that was written last */
};

struct volume {
	int nodes[2]; /* CORE_NONE: the service has no replicated disk */
	struct side sides[2];
	bool syncing;
	int source; /* the side that a resync copies from: 0 or 1 */
	uint64_t sync_id, link_id;
};

/* ---- volume.c, volume_handler.c, volume_report.c, volume_link.c
 * -------------------------------------- */

int volume_side(const struct sim *sim, int node,
		int service); /* 0 or 1; CORE_NONE: that node has no replica */
/* Whether DRBD on that node suspends I/O and calls the fence-peer handler when it loses a peer. */
bool volume_has_fencing(const struct sim *sim, int node);
bool volume_is_unsafe(const struct sim *sim, int node);
void volume_up(struct sim *sim, int node); /* drbdadm up all */
void volume_power_lost(struct sim *sim, int node);
enum outcome volume_force(struct sim *sim, int node, int service, uint64_t generation);
enum outcome volume_promote(struct sim *sim, int node, int service, bool *waits);
enum outcome volume_demote(struct sim *sim, int node, int service);
enum outcome volume_outdate(struct sim *sim, int node, int service);
enum outcome volume_resume(struct sim *sim, int node, int service);
/* Both return OUTCOME_TIMEOUT until the replicas are connected. */
enum outcome volume_give_way(struct sim *sim, int node, int service, uint64_t generation);
enum outcome volume_reconnect(struct sim *sim, int node, int service);
enum outcome volume_hold(struct sim *sim, int node, int service, bool held);
enum outcome volume_disconnect(struct sim *sim, int node, int service);
enum outcome volume_invalidate(struct sim *sim, int node, int service, uint64_t generation);
void volume_give_way_no_more(struct sim *sim, int node, int service);
void volume_answer(struct sim *sim, int node, uint64_t id, enum core_fence_peer answer);
void volume_settled(struct sim *sim, int node, int service, uint64_t id);
void volume_handler_ended(struct sim *sim, int node, uint64_t id);
void volume_fail(struct sim *sim, int node, int service);
void volume_replace(struct sim *sim, int node, int service);
void volume_discard(struct sim *sim, int node, int service);
void volume_changed(struct sim *sim, int service); /* both daemons will hear of it */
void volume_notify(struct sim *sim, int node);	   /* reports the changes to the daemon */
void volume_attach(struct sim *sim, struct side *side);
void volume_lost(struct sim *sim, int service, int side);
void volume_new_generation(struct sim *sim, struct side *side);
/* Calls the fence-peer handler for a peer (DRBD's node id). Returns the id of the call. */
uint64_t volume_ask(struct sim *sim, int node, int service, int peer);
void volume_thaw(struct sim *sim, int service, int side, unsigned bits);
void link_changed(struct sim *sim); /* DRBD will check all connections soon */
void link_check(struct sim *sim, int service, uint64_t id);
void link_connect_by_hand(struct sim *sim, int service); /* `drbdadm connect` on both nodes */
void link_renew(struct sim *sim, int service, int target);
void link_synced(struct sim *sim, int service, uint64_t id);
bool link_works(const struct sim *sim, int service);
/* Each replica has writes that the other lacks, whether DRBD has found that out or not. */
bool link_has_parted(const struct sim *sim, int service);
bool link_reaches(const struct sim *sim, int a, int b);

struct side *side_of(struct sim *sim, int node, int service); /* NULL: that node has no replica */
void volume_become_primary(struct sim *sim, int node, int service, struct side *side);
void volume_call_handler(struct sim *sim, int node, int service, struct side *side, bool promoting);

/* ---- volume_tie.c ------------------------------------------------------------------------------
 */

bool tie_exists(const struct sim *sim, int service);
/* The other side is Primary, and the tie-breaker reaches both. */
bool tie_sees_primary(const struct sim *sim, int service, const struct side *side);
void tie_changed(struct sim *sim); /* DRBD will check its connections soon */
void tie_check(struct sim *sim, uint64_t id);
bool tie_answer(struct sim *sim, int node, uint64_t id, enum core_fence_peer answer);

#endif
