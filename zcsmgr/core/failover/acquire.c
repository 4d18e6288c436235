/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Claims a stopped service. The elected node sends an acquire message once it has quorum and
 * clearance against all other nodes. The claim takes effect when the message is delivered
 * (claim.c).
 */
#include "acquire.h"

#include "clearance.h"
#include "disk.h"
#include "election.h"
#include "foreign_address.h"
#include "intent.h"
#include "lease.h"
#include "lost_lease.h"
#include "replica.h"
#include "send.h"
#include "unsafe.h"
#include "update.h"
#include "view.h"

#include <assert.h>

enum {
	RESEND_MS = 2000,	 /* an acquire that was not delivered by then is sent again */
	AWAIT_FIRST_MS = 3000,	 /* for a preferred node to get ready */
	AWAIT_TARGET_MS = 60000, /* the same for the target, if this node is banned */
};

static void record_clearance(struct core *core, struct service *service, const uint8_t *cleared)
{
	static const enum reason_code reasons[CLEARANCES] = {
		[CLEARANCE_RELEASED] = REASON_CLEARED_RELEASED,
		[CLEARANCE_LEFT] = REASON_CLEARED_LEFT,
		[CLEARANCE_INTERLOCK] = REASON_CLEARED_INTERLOCK,
		[CLEARANCE_FENCED] = REASON_CLEARED_FENCED,
		[CLEARANCE_CONFIRMED] = REASON_CLEARED_CONFIRMED,
		[CLEARANCE_EXPIRED] = REASON_CLEARED_EXPIRED,
		[CLEARANCE_WITNESSED] = REASON_CLEARED_WITNESSED,
	};

	node_each(core, i)
		if (cleared[i] != CLEARANCE_NONE)
			update_record(core, reasons[cleared[i]], service, CORE_NONE, i, 0);
}

/* After an accepted loss this node may come from a backup, with an old epoch. The higher epoch ends
   a node's right to the only usable replica, so ours leaps to the wall time in minutes. */
static uint64_t next_epoch(const struct core *core, const struct service *service)
{
	bool leaps = disk_is_replicated(service) && replica_loss_is_accepted(core, service);

	return model_later(service->durable->epoch + 1, leaps ? core->steps.wall_s / 60 : 0);
}

static void try_to_acquire(struct core *core, struct service *service, const uint8_t *cleared)
{
	assert(service->local.phase == PHASE_STOPPED && service->op.id == 0);
	assert(view_settled(core) && view_quorate(core));
	if (service->acquire.sent_ms != 0 &&
	    !update_is_due(core, service->acquire.sent_ms + RESEND_MS))
		return;
	if (!send_acquire(core, service, next_epoch(core, service), cleared))
		return;
	record_clearance(core, service, cleared);
	service->acquire.sent_ms = core->now_ms;
	service->acquire.sequence = core->state.sequence + 1;
	update_wake(core, core->now_ms + RESEND_MS);
}

/* The holder may be this node: as on its peers, its claim ends when its release is delivered. */
static bool is_held(const struct core *core, const struct service *service)
{
	int holder = service->claim.node;

	return holder != CORE_NONE && view_counts(core, holder) &&
	       (holder == core->self ||
		clearance_against(core, service, holder) != CLEARANCE_INTERLOCK);
}

/* After a cold boot the nodes get ready within moments of each other. A better node is waited for,
   so that the order in `nodes` decides, not chance. */
static bool awaits_first(struct core *core, struct service *service, int winner)
{
	int awaited = winner == core->self ? election_awaited(core, service, winner) : CORE_NONE;
	bool is_patient = service->durable->barred && awaited == intent_target(core, service);

	if (awaited == CORE_NONE)
		return false;
	if (service->acquire.awaits_ms == 0)
		service->acquire.awaits_ms = core->now_ms;
	return !update_is_due(core, service->acquire.awaits_ms +
					    (is_patient ? AWAIT_TARGET_MS : AWAIT_FIRST_MS));
}

static bool is_wanted_here(struct core *core, struct service *service)
{
	enum reason_code why;
	int winner;

	if (core->ending.shutdown || core->ending.detaching || core->self_fence.at_ms != 0 ||
	    !view_settled(core) || intent_is_stopped(service))
		return false;
	if (is_held(core, service)) {
		service->acquire.logged_winner = CORE_NONE; /* log the next election again */
		service->acquire.awaits_ms = 0;
		return false;
	}
	winner = election_winner(core, service, &why);
	if (winner == CORE_NONE || awaits_first(core, service, winner))
		return false;
	if (winner != service->acquire.logged_winner)
		update_record(core, REASON_ELECTED, service, CORE_NONE, winner, 0);
	service->acquire.logged_winner = winner;
	/* The election uses our last report, which may be older than what the peer has just said.
	 */
	return winner == core->self && replica_current(core, service) &&
	       !unsafe_awaits_demotion(core, service);
}

static void await_expiry(struct core *core, struct service *service)
{
	node_each(core, i)
		if (model_lists(service, i))
			lease_await_expiry(core, service, i);
}

bool acquire_may_be_forgotten(const struct core *core, const struct service *service)
{
	return core->store.failed && view_size(core) == 1 &&
	       !replica_loss_is_accepted(core, service);
}

void acquire_consider(struct core *core, struct service *service)
{
	uint8_t cleared[CORE_NODES];

	if (service->op.id != 0)
		return;
	if (service->vip.foreign && is_held(core, service) && service->claim.node != core->self)
		foreign_address_forget(core, service);
	if (service->vip.foreign)
		foreign_address_probe(core, service, clearance_all_released(core, service));
	if (!is_wanted_here(core, service))
		return;
	if (!update_is_due(core, service->failures.start_retry_ms))
		return;
	if (!clearance_all(core, service, cleared)) {
		await_expiry(core, service);
		if (service->op.id == 0)
			foreign_address_probe(core, service, clearance_all_released(core, service));
		return;
	}
	if (view_quorate(core) && lease_allows_start(core) &&
	    (!core->store.failed || acquire_may_be_forgotten(core, service)) && service->op.id == 0)
		try_to_acquire(core, service, cleared);
}

void acquire_forget_attempt(struct service *service)
{
	service->acquire.sent_ms = 0;
}

void acquire_forget_winner(struct service *service)
{
	service->acquire.logged_winner = CORE_NONE;
}
