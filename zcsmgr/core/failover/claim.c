/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tracks which node holds a service. All members of a view reach the same result. */
#include "claim.h"

#include "acquire.h"
#include "clearance.h"
#include "distrust.h"
#include "handover.h"
#include "last_active.h"
#include "last_replica.h"
#include "peer_state.h"
#include "phase.h"
#include "replica.h"
#include "service.h"
#include "storing.h"
#include "update.h"

static void raise_epoch(struct core *core, struct service *service, uint64_t epoch)
{
	service->durable->epoch = epoch;
	storing_begin(core);
}

static void see_epoch(struct core *core, struct service *service, uint64_t epoch)
{
	if (epoch > service->view.epoch)
		service->view.epoch = epoch;
	if (epoch > service->durable->epoch)
		raise_epoch(core, service, epoch);
}

static void set_claim(struct core *core, struct service *service, int node, uint64_t epoch,
		      uint64_t view)
{
	struct claim *claim = &service->claim;

	claim->node = node;
	claim->epoch = epoch;
	claim->view = view;
	last_active_claim(core, service, node, epoch);
}

static bool outranks(const struct core *core, const struct claim *claim, int node, uint64_t epoch)
{
	/* Only a claimant that is present can object. */
	if (claim->node == CORE_NONE || claim->node == node ||
	    !core->nodes[claim->node].presence.present)
		return true;
	if (epoch != claim->epoch)
		return epoch > claim->epoch;
	return core->nodes[node].nodeid < core->nodes[claim->node].nodeid;
}

/* Learns from the state of a node whether it holds the service. */
void claim_learn(struct core *core, struct service *service, int node, enum core_phase phase,
		 uint64_t epoch)
{
	struct claim *claim = &service->claim;

	/* While we were away, a node that is now unreachable has acquired the service. */
	if (epoch > service->durable->epoch && service->reported.by[node].last_epoch != epoch)
		peer_state_forget_absent(core);
	see_epoch(core, service, epoch);
	if (phase_claims(phase)) {
		/* The operator has abandoned our replica while we were off. */
		if (node != core->self && !phase_claims(service->local.phase) &&
		    epoch == service->durable->epoch)
			last_replica_end(core, service);
		if (outranks(core, claim, node, epoch))
			set_claim(core, service, node, epoch,
				  claim->node == node ? claim->view : 0);
		if (phase_claims(service->local.phase) && claim->node != core->self)
			service_superseded(core, service);
		return;
	}
	if (claim->node != node || phase != PHASE_STOPPED)
		return;
	/* A state that the node sent before its own acquire was delivered does not end that
	   claim. */
	if (claim->view == core->cluster.view && epoch < claim->epoch)
		return;
	claim->node = CORE_NONE;
	handover_released(core, service, node);
	model_announce(core);
	if (node != core->self)
		update_record(core, REASON_RELEASED, service, CORE_NONE, node, 0);
}

/*
 * The order of delivery decides. The first acquire of a view stands. A later one is void, unless it
 * carries proof against the claimant that is not older than the claim. Only what was reported in
 * this view may count, or the members would decide differently: a daemon that has stalled may
 * remember a higher epoch than the sender, which declared it silent.
 */
void claim_acquire(struct core *core, int node, const struct message *message)
{
	struct service *service = model_service(core, message->services[0].name);
	enum clearance carried = CLEARANCE_NONE;
	struct claim *claim;

	if (!service)
		return;
	claim = &service->claim;
	/* Our acquire came too late for its view, and is sent again at once. One that is void in
	   its own view would be void again, so it waits. */
	if (node == core->self && message->view != core->cluster.view)
		acquire_forget_attempt(service);
	if (message->view != core->cluster.view || message->epoch <= service->view.epoch)
		return;
	for (unsigned i = 0; i < message->cleared_count && claim->node != CORE_NONE; i++)
		if (message->cleared[i].nodeid == core->nodes[claim->node].nodeid)
			carried = message->cleared[i].clearance;
	if (claim->node != CORE_NONE && claim->node != node &&
	    !clearance_supersedes(core, claim, carried))
		return;
	/* Our stored epoch always rises, even if it is already the higher one: our replica may be
	   outdated now. */
	if (node == core->self) {
		acquire_forget_attempt(service);
		distrust_acquired(core, service);
	}
	if (node == core->self)
		replica_acquired(core, service, message->epoch);
	else if (message->epoch <= service->durable->epoch)
		raise_epoch(core, service, service->durable->epoch + 1);
	see_epoch(core, service, message->epoch);
	set_claim(core, service, node, message->epoch, core->cluster.view);
	update_record(core, REASON_ACQUIRED, service, CORE_NONE, node, message->epoch);
	if (node == core->self)
		service_acquired(core, service, message->epoch);
	else if (phase_claims(service->local.phase))
		service_superseded(core, service);
}

void claim_new_view(struct core *core)
{
	service_each(core, service)
		service->view.epoch = 0;
}

void claim_node_left(struct core *core, int node)
{
	service_each(core, service)
		if (service->claim.node == node)
			service->claim.node = CORE_NONE;
}

void claim_renumber(struct service *service, const int *new_index, unsigned count)
{
	int node = service->claim.node;

	service->claim.node = node != CORE_NONE && node < (int)count ? new_index[node] : CORE_NONE;
}
