/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * When DRBD's bitmap cannot be trusted, although the stamps (stamps.c) show no rollback:
 *
 *   - The operator has given up the peer's replica. The local one may come from a backup, and the
 *     peer may return without its state file.
 *   - DRBD has replicated writes without a new stamp from the peer, as with an unwritable state
 *     file. A snapshot from that time has the latest stamp, but not the latest data.
 *
 * This node then stores a floor above the peer's stamp. A peer that returns with a stamp below the
 * floor needs a full resync, unless it is continuous. The floor is never withdrawn: the peer's next
 * stamp exceeds it. So a floor that returns with a snapshot of this node accuses nobody.
 */
#include "distrust.h"

#include "disk.h"
#include "maintenance.h"
#include "message.h"
#include "phase.h"
#include "replica.h"
#include "stamps.h"
#include "storing.h"
#include "update.h"
#include "view.h"

enum {
	UNHEARD_S = 20, /* by which the peer's stored stamp may exceed the last one that we heard */
	/* How long DRBD may replicate without a new stamp: if the peer's daemon has been stopped or
	   cannot store, and after any other fault. The second time is longer than fencing takes, so
	   that a hung daemon or a Corosync partition costs no full resync. */
	LASTING_MS = 30000,
	PASSING_MS = 180000,
};

static void set_floor(struct core *core, struct service *service)
{
	service->durable->stamp_floor = stamps_next(core, service) + UNHEARD_S;
	storing_begin(core);
}

/* Our new stamp is later than all that the lost node remembers, so its stamps accuse nobody. A
   daemon of protocol 8 knows no floor, but finds itself behind `peer_stamp`. */
static void consider_given_up(struct core *core, struct service *service)
{
	bool gave_up =
		replica_loss_is_accepted(core, service) && phase_claims(service->local.phase);

	if (gave_up && !service->distrust.gave_up) {
		stamps_raise(core, service);
		service->durable->peer_stamp = service->durable->stamp;
		set_floor(core, service);
	}
	service->distrust.gave_up = gave_up;
}

/* A peer that has said goodbye is not Primary, whatever a hung DRBD keeps reporting. */
static bool replicates_writes(const struct core *core, const struct service *service, int peer)
{
	const struct storage *storage = &service->replica.storage;

	return storage->link == STORAGE_CONNECTED && stamps_are_in_use(service) &&
	       (storage->role == STORAGE_PRIMARY ||
		(storage->peer_role == STORAGE_PRIMARY && !core->nodes[peer].daemon.goodbye));
}

/* After a stall of our own, the peer knows better what has happened meanwhile. */
static bool is_stamp_overdue(struct core *core, struct service *service, int peer)
{
	const struct node_state *state = &core->nodes[peer].daemon.state;
	struct service_distrust *distrust = &service->distrust;

	if (!replicates_writes(core, service, peer) ||
	    distrust->peer_stamp != service->durable->peer_stamp ||
	    distrust->since_ms <= core->stall.ended_ms) {
		distrust->peer_stamp = service->durable->peer_stamp;
		distrust->since_ms = core->now_ms;
	}
	return replicates_writes(core, service, peer) &&
	       update_is_due(core, distrust->since_ms + (state->ending || state->store_failed
								 ? LASTING_MS
								 : PASSING_MS));
}

/* Nobody watches while both daemons are stopped. An online peer disconnects DRBD after our goodbye
   (rollback.c), but not while the service stays here. Returns whether the previous daemon has left
   DRBD replicating. */
static bool remember_exit(struct core *core, struct service *service, int peer)
{
	bool stays = maintenance_is_on(service) && phase_claims(service->local.phase);
	bool is_left = core->ending.shutdown && replicates_writes(core, service, peer) &&
		       (stays || !view_counts(core, peer));
	bool was_left = service->durable->left_replicating;

	if (is_left != was_left)
		storing_begin(core);
	service->durable->left_replicating = is_left;
	return was_left && !core->ending.shutdown;
}

void distrust_advance(struct core *core, struct service *service)
{
	struct core_durable_service *durable = service->durable;
	int peer = disk_peer(core, service);
	bool unwatched;

	if (peer == CORE_NONE || core->settings.protocol < DISTRUST_PROTOCOL)
		return;
	consider_given_up(core, service);
	unwatched = remember_exit(core, service, peer);
	unwatched |= is_stamp_overdue(core, service, peer);
	/* An older daemon cannot be told of the floor, and would keep its stamp below it. */
	if (!stamps_speak(core, DISTRUST_PROTOCOL))
		durable->stamp_floor = 0;
	else if (unwatched && durable->stamp_floor <= durable->peer_stamp)
		set_floor(core, service);
}
