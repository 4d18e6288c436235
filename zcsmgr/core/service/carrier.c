/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Moves a service away from a node without a network link. A lost carrier is not a resource
 * failure, because the kernel keeps the VIP, but a node with a carrier could serve the clients. So
 * the nodes report their carriers, and a service moves when another node has had one, and the
 * active node none, for `carrier_grace`. If no node has a carrier, as when a switch restarts,
 * nothing is done. A node that cannot reach `gateway` while another node can is treated as having
 * no carrier.
 */
#include "carrier.h"

#include "election.h"
#include "update.h"
#include "view.h"

void carrier_take(struct core *core, struct service *service, bool ok)
{
	enum carrier carrier = ok ? CARRIER_OK : CARRIER_LOST;

	if (service->carrier.state == carrier)
		return;
	if (carrier == CARRIER_LOST || service->carrier.state == CARRIER_LOST)
		update_record(core, ok ? REASON_CARRIER_OK : REASON_CARRIER_LOST, service,
			      CORE_NONE, core->self, 0);
	service->carrier.state = carrier;
	model_announce(core);
}

void carrier_gateway(struct core *core, bool reached)
{
	if (reached == (core->gateway.state == CARRIER_LOST))
		update_record_node(core, reached ? REASON_GATEWAY_OK : REASON_GATEWAY_LOST,
				   core->self);
	core->gateway.state = reached ? CARRIER_OK : CARRIER_LOST;
	model_announce(core);
}

bool carrier_is_lost(const struct core *core)
{
	bool lost = false;

	service_each(core, service) {
		if (service->carrier.state == CARRIER_OK)
			return false;
		lost = lost || service->carrier.state == CARRIER_LOST;
	}
	return lost;
}

static bool is_better_elsewhere(const struct core *core, const struct service *service)
{
	int other;

	if (service->local.phase != PHASE_ACTIVE || !view_settled(core) ||
	    (service->carrier.state != CARRIER_LOST &&
	     !election_lacks_gateway(core, service, core->self)))
		return false;
	other = election_other(core, service, core->self);
	return other != CORE_NONE && service->reported.by[other].carrier == CARRIER_OK;
}

bool carrier_must_move(struct core *core, struct service *service)
{
	return update_has_lasted(core, is_better_elsewhere(core, service),
				 &service->carrier.worse_ms, service->config->carrier_grace_ms);
}

void carrier_forget_gateway(struct core *core)
{
	core->gateway.state = CARRIER_UNKNOWN;
}
