/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A clock jump may reveal a pause, and a hypervisor may have reported this node off meanwhile. The
 * peer may then have written alone, and have failed since. So until the peer has answered, this
 * node neither writes alone (fence_peer.c) nor remembers the replicas as equal (replica.c). A peer
 * that has gone back in time may have forgotten the answer. And if we only distrust the peer, our
 * floor may have come back with a snapshot of this node. That floor applies only once our DRBD has
 * noticed the end of its old connection.
 */
#include "jump_doubt.h"

#include "disk.h"
#include "last_replica.h"
#include "phase.h"
#include "replica.h"
#include "stamps.h"
#include "storing.h"
#include "update.h"
#include "view.h"

void jump_doubt_begin(struct core *core)
{
	update_record_node(core, REASON_CLOCK_JUMPED, core->self);
	replica_forget(core);
	storing_begin(core);
	model_announce(core);
	service_each(core, service)
		service->jump = (struct service_jump){.doubted = true,
						      .at_ms = core->now_ms,
						      .sequence = core->state.sequence + 1};
}

bool core_doubts_jump(const struct core *core)
{
	service_each(core, service)
		if (service->jump.doubted)
			return true;
	return false;
}

bool jump_doubt_advance(struct core *core, struct service *service)
{
	struct service_jump *jump = &service->jump;
	int peer = jump->doubted ? disk_other_node(core, service, core->self) : CORE_NONE;

	if (peer == CORE_NONE || last_replica_goes_on(service) ||
	    core->nodes[peer].proof.loss_accepted ||
	    (disk_is_in_sync(service) && core->now_ms >= jump->at_ms + DISK_NOTICE_MS)) {
		jump->doubted = false;
	} else if (view_heard(core, peer) && !disk_may_be_held(service) &&
		   !service->replica.denied && !stamps_are_suspect(core, service, peer) &&
		   model_reached(core->nodes[peer].daemon.acknowledged, jump->sequence)) {
		jump->doubted = phase_claims(service->local.phase) &&
				service->durable->epoch != service->stack.epoch;
		return jump->doubted;
	}
	return false;
}
