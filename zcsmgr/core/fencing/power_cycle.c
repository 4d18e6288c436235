/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Power-cycles a lost active node when the local replica is outdated. No failover is possible then,
 * but the lost node can run the service again after a reboot. It may be unreachable only for us,
 * and still serve its clients, so it is left alone while the VIP answers. A healthy active node
 * will have fenced us by then (fencing.c).
 */
#include "power_cycle.h"

#include "disk.h"
#include "fence_agent.h"
#include "fencer.h"
#include "foreign_address.h"
#include "intent.h"
#include "peer_state.h"
#include "replica.h"
#include "update.h"
#include "view.h"

enum { PROBES = 2 }; /* unanswered probes, DETECT_INTERVAL_MS apart */

/* A new daemon knows no claim of a lost node. With two nodes, the active node can only have been
   the peer. */
static int last_active(const struct core *core, const struct service *service)
{
	int peer = disk_other_node(core, service, core->self);

	if (service->claim.node != CORE_NONE || !core->settings.two_node || peer == CORE_NONE)
		return service->claim.node;
	return fencer_has_met(core, peer) && !fencer_saw_leave(core, peer) ? peer : CORE_NONE;
}

/* Whether only the last active node can run the service, and was lost without a clean exit. */
static bool is_wanted(const struct core *core, const struct service *service)
{
	int holder = last_active(core, service);

	if (holder == CORE_NONE || holder == core->self ||
	    peer_state_of(core, holder) != PEER_STATE_LOST)
		return false;
	return model_lists(service, core->self) && !replica_current(core, service) &&
	       intent_wants_up(service) && model_mode(core) == MODE_FENCING &&
	       fence_agent_powers_on(core, holder);
}

void power_cycle_consider(struct core *core, struct service *service)
{
	/* With two_node, a restarted Corosync has no quorum until it sees the peer. */
	if (!is_wanted(core, service) || !view_settled(core) ||
	    !(view_quorate(core) || core->settings.two_node)) {
		service->power_cycle.unanswered = 0;
		return;
	}
	if (service->op.id == 0)
		foreign_address_probe(core, service, false);
}

void power_cycle_probed(struct core *core, struct service *service, bool answered)
{
	if (answered || !is_wanted(core, service))
		service->power_cycle.unanswered = 0;
	else if (service->power_cycle.unanswered < PROBES &&
		 ++service->power_cycle.unanswered == PROBES)
		update_record(core, REASON_REVIVING, service, CORE_NONE, last_active(core, service),
			      0);
}

bool power_cycle_is_due(const struct core *core, int node)
{
	service_each(core, service)
		if (service->power_cycle.unanswered == PROBES && last_active(core, service) == node)
			return true;
	return false;
}
