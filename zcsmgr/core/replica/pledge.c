/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The pledge: how a node knows, after a power failure, that its replica is as new as one that is
 * permanently lost.
 *
 * A replica alone cannot show that, because the peer may have continued without it. But with three
 * daemons, two of which have a replica, the active node pledges not to write alone before another
 * node knows. All nodes store a note of the pledge. If two nodes boot and both find the note, the
 * third has written nothing that they lack.
 *
 *   1. The active node sees that both replicas are equal and all three daemons are online. It
 *      pledges.
 *   2. The two nodes with a replica store that they are bound: they must not simply write alone.
 *   3. Once both have reported that, all three store the note.
 *
 * To write alone, the active node ends its pledge and waits until one of the other two has removed
 * its note. After that, the other two cannot both have the note, and the active node is no longer
 * bound. It waits only if a pledge was given, so a node without zcsmgr, which cannot store a note,
 * delays nobody. If a daemon leaves, the active node ends its pledge while it still can.
 *
 * Only DRBD 9 can keep a pledge. DRBD 8.4 writes alone, and asks nobody, when a frozen Primary
 * meets its rebooted peer.
 *
 * The state file has two slots, and the older one is used if the newer one is damaged. So a fact
 * that other nodes rely on is reported only when it is in both slots.
 *
 * Without fence agents, the lost node must be known to have self-fenced. So the note includes the
 * length of its lease and its watchdog timeout, and the node keeps its watchdog armed until the
 * pledge is over.
 */
#include "pledge.h"

#include "disk.h"
#include "message.h"
#include "phase.h"
#include "storing.h"
#include "unsafe.h"
#include "update.h"
#include "view.h"

#include <string.h>

enum {
	NODES = 3,
	SLOTS = 2, /* of the state file */
	STORE_AGAIN_MS = 10 * 60 * 1000,
};

/* The node without a replica; CORE_NONE: the service has no pledges. */
static int witness(const struct core *core, const struct service *service)
{
	if (core->settings.node_count != NODES || core->self == CORE_NONE ||
	    core->settings.protocol < PLEDGE_PROTOCOL || !disk_is_replicated(service) ||
	    service->config->node_count != 2)
		return CORE_NONE;
	for (int i = 0; i < NODES; i++)
		if (!model_lists(service, i))
			return i;
	return CORE_NONE;
}

/* Whether both slots of the state file have what this node reports. */
static bool is_stored(const struct core *core, const struct service *service)
{
	return core->store.done >= SLOTS && core->store.done >= service->pledge.noted_store;
}

static void note(struct core *core, struct service *service, bool *what, bool value)
{
	if (*what == value)
		return;
	*what = value;
	service->pledge.noted_store = core->store.sequence + SLOTS;
	storing_begin(core);
}

struct pledge pledge_report(const struct core *core, const struct service *service)
{
	return (struct pledge){
		.given = service->pledge.ours,
		.bound = service->durable->bound && is_stored(core, service),
		.noted = service->durable->noted,
		.forgotten = !service->durable->noted && is_stored(core, service),
	};
}

/* ---- the active node ------------------------------------------------------------------------- */

static bool is_here(const struct core *core, int node)
{
	return view_heard(core, node) && core->nodes[node].daemon.speaks >= PLEDGE_PROTOCOL &&
	       !core->nodes[node].daemon.state.store_failed;
}

static void end(struct core *core, struct service *service)
{
	if (!service->pledge.ours)
		return;
	service->pledge.ours = false;
	service->pledge.sequence = core->state.sequence + 1;
}

/* Whether the pledge could not be kept, or no longer proves anything. */
static bool must_end(const struct core *core, const struct service *service, int other,
		     bool witnessed)
{
	if (!phase_claims(service->local.phase) || model_mode(core) == MODE_MANUAL ||
	    !service->replica.storage.stays_frozen || core->nodes[other].daemon.goodbye ||
	    unsafe_drbd(core, service))
		return true;
	if (model_has_leases(core) && core->nodes[core->self].daemon.state.watchdog_ms == 0)
		return true;
	return !disk_is_in_sync(service) || (is_here(core, other) && !witnessed);
}

static void consider(struct core *core, struct service *service)
{
	int other = disk_other_node(core, service, core->self);
	bool witnessed = is_here(core, witness(core, service));

	if (must_end(core, service, other, witnessed))
		end(core, service);
	else if (is_here(core, other) && witnessed && disk_is_in_sync(service))
		service->pledge.ours = true;
}

/* Whether the node runs an older daemon, which stores no notes. */
static bool keeps_none(const struct core *core, int node)
{
	return view_heard(core, node) && core->nodes[node].daemon.speaks < PLEDGE_PROTOCOL;
}

/* Whether the node has removed its note since the pledge ended. It stores no new note until the
   active node, which may be this one, pledges again. */
static bool has_forgotten(const struct core *core, const struct service *service, int node)
{
	const struct service_state *report = &service->reported.by[node];

	if (node == core->self ||
	    (core->nodes[node].presence.present && !core->nodes[node].daemon.heard))
		return false;
	if (!report->pledge.forgotten && !keeps_none(core, node))
		return false;
	if (phase_claims(service->local.phase))
		return !service->pledge.ours &&
		       model_reached(core->nodes[node].daemon.acknowledged,
				     service->stack.claim_sequence) &&
		       model_reached(core->nodes[node].daemon.acknowledged,
				     service->pledge.sequence);
	return view_counts(core, node) && phase_claims(report->phase) && !report->pledge.given;
}

/* If the operator has confirmed the witness node down, nobody can wait for it. */
static bool nobody_relies_on_it(const struct core *core, const struct service *service)
{
	if (core->nodes[witness(core, service)].proof.confirmed)
		return true;
	for (int i = 0; i < NODES; i++)
		if (has_forgotten(core, service, i))
			return true;
	return false;
}

/* A note that cannot be removed would block the active node. So the state file is rewritten
   regularly: a disk that is no longer writable is found early, and the pledge ends. */
static void try_to_store(struct core *core)
{
	if (update_is_due(core, core->store.began_ms + STORE_AGAIN_MS))
		storing_begin(core);
}

void pledge_advance(struct core *core, struct service *service)
{
	struct core_durable_service *durable = service->durable;
	struct pledge report;

	if (core->self == CORE_NONE)
		return;
	if (witness(core, service) == CORE_NONE) {
		/* Earlier notes no longer mean anything. */
		note(core, service, &durable->bound, false);
		note(core, service, &durable->noted, false);
		return;
	}
	if (model_lists(service, core->self)) {
		consider(core, service);
		if (durable->bound && nobody_relies_on_it(core, service))
			note(core, service, &durable->bound, false);
	}
	if (core->store.sequence < SLOTS || core->store.sequence < service->pledge.noted_store)
		storing_begin(core);
	if (durable->noted)
		try_to_store(core);
	report = pledge_report(core, service);
	if (memcmp(&report, &service->pledge.reported, sizeof(report)) != 0)
		model_announce(core);
	service->pledge.reported = report;
}

bool pledge_is_over(struct core *core, struct service *service)
{
	if (witness(core, service) == CORE_NONE || !service->durable->bound)
		return true;
	end(core, service);
	return nobody_relies_on_it(core, service);
}

int pledge_awaits(const struct core *core, const struct service *service)
{
	int node = witness(core, service);

	return node != CORE_NONE && service->durable->bound &&
			       service->replica.storage.link != STORAGE_CONNECTED &&
			       phase_claims(service->local.phase) && !service->pledge.ours &&
			       !nobody_relies_on_it(core, service)
		       ? node
		       : CORE_NONE;
}

/* ---- the notes ------------------------------------------------------------------------------- */

static bool are_bound(const struct core *core, const struct service *service)
{
	for (int i = 0; i < NODES; i++) {
		bool bound = i == core->self ? pledge_report(core, service).bound
					     : service->reported.by[i].pledge.bound;

		if (model_lists(service, i) && !(is_here(core, i) && bound))
			return false;
	}
	return true;
}

/* A new configuration may lengthen the lease. An active node that is about to self-fence reports a
   shorter lease than it has. */
static void note_lease(struct core *core, struct service *service, const struct node_state *report)
{
	struct core_durable_service *durable = service->durable;

	if (durable->noted && report->lease_ms <= durable->noted_lease_ms &&
	    report->watchdog_ms <= durable->noted_watchdog_ms)
		return;
	durable->noted_lease_ms = report->lease_ms;
	durable->noted_watchdog_ms = report->watchdog_ms;
	storing_begin(core);
}

static void follow(struct core *core, struct service *service, int holder)
{
	bool given = service->reported.by[holder].pledge.given;

	if (given != service->pledge.given) {
		service->pledge.given = given;
		model_announce(core); /* the active node may be waiting for this */
	}
	if (!given) {
		note(core, service, &service->durable->noted, false);
	} else if (are_bound(core, service)) {
		note_lease(core, service, &core->nodes[holder].daemon.state);
		note(core, service, &service->durable->noted, true);
	} else if (model_lists(service, core->self)) {
		note(core, service, &service->durable->bound, true);
	}
}

void pledge_heard(struct core *core)
{
	service_each(core, service)
		for (int j = 0; j < NODES && witness(core, service) != CORE_NONE; j++) {
			const struct service_state *report = &service->reported.by[j];

			if (view_heard(core, j) && phase_claims(report->phase))
				follow(core, service, j);
		}
}

/* What the notes proved stays true after the pledge has ended, until the next acquire. */
void pledge_acquired(struct core *core, struct service *service, uint64_t epoch)
{
	if (pledge_is_kept(core, service))
		service->pledge.equal_epoch = epoch;
}

bool pledge_is_kept(const struct core *core, const struct service *service)
{
	int node = witness(core, service), other;

	if (node == CORE_NONE || node == core->self)
		return false;
	if (service->durable->epoch != 0 && service->pledge.equal_epoch == service->durable->epoch)
		return true;
	if (!service->durable->noted)
		return false;
	other = disk_other_node(core, service, core->self);
	return !core->nodes[other].presence.present && !core->nodes[other].presence.in_ring &&
	       core->cluster.quorate && view_settled(core) && is_here(core, node) &&
	       service->reported.by[node].pledge.noted;
}

/* If the lost node was not the active node, it runs nothing: it would have had to end the
   pledge. */
bool pledge_lease(const struct core *core, const struct service *service, uint32_t *lease_ms,
		  uint32_t *watchdog_ms)
{
	*lease_ms = service->durable->noted_lease_ms;
	*watchdog_ms = service->durable->noted_watchdog_ms;
	return pledge_is_kept(core, service) && *watchdog_ms != 0;
}

void pledge_forget_equal(struct service *service)
{
	service->pledge.equal_epoch = 0;
}
