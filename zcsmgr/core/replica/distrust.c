/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Distrusts the peer's replica if DRBD may have replicated without a new stamp (stamps.c) from the
 * peer, as with a dead daemon or an unwritable state file. A snapshot from that time has the latest
 * stamp, but not the latest data.
 *
 * This node then stores a floor above the peer's stamp. A peer that returns with a stamp below the
 * floor needs a full resync, unless it is continuous. The peer's next stamp exceeds the floor.
 *
 * The time at which the floor is due is stored too. So a new daemon knows whether DRBD may have
 * replicated for too long without any daemon here. A reboot forgets that time, or every crash would
 * cost a full resync.
 */
#include "distrust.h"

#include "disk.h"
#include "message.h"
#include "replica.h"
#include "stamps.h"
#include "storing.h"
#include "unsafe.h"
#include "update.h"

#include <sys/param.h>

enum {
	UNHEARD_S = 20, /* by which the peer's stored stamp may exceed the last one that we heard */
	/* How long DRBD may replicate without a new stamp: if a daemon has been stopped or the peer
	   cannot store, and after any other fault. The second time is longer than fencing takes, so
	   that a hung daemon or a Corosync partition costs no full resync. */
	LASTING_MS = 30000,
	PASSING_MS = 180000,
};

/* A hung DRBD keeps showing a connection whose end the peer has reported. */
static bool is_connected(const struct service *service)
{
	return service->replica.storage.link == STORAGE_CONNECTED &&
	       !(service->replica.denied && service->stamp.met_ms >= service->replica.connected_ms);
}

/* When the floor is due; 0: never. A DRBD that is not held may connect after this daemon has died.
   After a stall of this node the time begins anew, since its DRBD has probably stalled too. */
static uint64_t floor_due_ms(const struct core *core, const struct service *service, int peer)
{
	const struct storage *storage = &service->replica.storage;
	const struct node_state *state = &core->nodes[peer].daemon.state;
	uint64_t due_ms = service->durable->floor_due_ms;
	uint64_t since_ms = MAX(service->stamp.heard_ms, core->stall.ended_ms);

	if (!storage->known)
		return due_ms;
	if (!stamps_are_in_use(service) ||
	    (storage->link != STORAGE_CONNECTED && !storage->listening))
		return 0;
	if (due_ms == 0 || since_ms == core->now_ms || !is_connected(service))
		return core->now_ms + PASSING_MS;
	if (core->ending.leaving_ms != 0 || state->ending || state->store_failed)
		return MIN(due_ms, MAX(since_ms, service->replica.connected_ms) + LASTING_MS);
	return due_ms;
}

/* A daemon that is leaving disconnects DRBD in a moment, or leaves the floor to its successor. */
static bool is_floor_due(struct core *core, const struct core_durable_service *durable)
{
	return durable->floor_due_ms != 0 && update_is_due(core, durable->floor_due_ms) &&
	       core->stall.ended_ms != core->now_ms && core->ending.leaving_ms == 0 &&
	       durable->stamp_floor <= durable->peer_stamp;
}

static void set_floor(struct core *core, struct service *service)
{
	service->durable->stamp_floor = stamps_next(core, service) + UNHEARD_S;
	storing_begin(core);
}

/* The lost replica may have acknowledged writes of our own generation, which DRBD would overwrite.
   A node that is not continuous starts no full resync by itself (rollback.c). */
void distrust_acquired(struct core *core, struct service *service)
{
	if (!replica_loss_is_accepted(core, service) || !unsafe_hides_writes(service))
		return;
	stamps_end_continuity(service);
	set_floor(core, service);
}

void distrust_advance(struct core *core, struct service *service)
{
	struct core_durable_service *durable = service->durable;
	int peer = disk_peer(core, service);
	uint64_t due_ms;

	if (peer == CORE_NONE || core->settings.protocol < DISTRUST_PROTOCOL)
		return;
	/* An older daemon cannot be told of the floor, and would keep its stamp below it. */
	if (!stamps_speak(core, DISTRUST_PROTOCOL))
		durable->stamp_floor = 0;
	else if (is_floor_due(core, durable))
		set_floor(core, service);
	/* A later time errs on the safe side until it is stored, together with the next stamp. */
	due_ms = floor_due_ms(core, service, peer);
	if (due_ms < durable->floor_due_ms || (due_ms != 0 && durable->floor_due_ms == 0))
		storing_begin(core);
	durable->floor_due_ms = due_ms;
}
