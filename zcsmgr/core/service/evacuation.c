/* SPDX-License-Identifier: GPL-2.0-or-later */
/* All reasons why a service must or should leave this node, in order of priority. */
#include "evacuation.h"

#include "carrier.h"
#include "disk.h"
#include "election.h"
#include "intent.h"
#include "maintenance.h"
#include "needs.h"
#include "phase.h"
#include "rollback.h"
#include "self_fence.h"
#include "service.h"
#include "stamps.h"
#include "update.h"
#include "view.h"

enum { STORE_GRACE_MS = 20000 }; /* for several retries of the write */

/* Whether the local disk has failed, so that the service runs on the peer's replica. */
static bool is_on_the_other_disk(const struct core *core, const struct service *service)
{
	const struct storage *storage = &service->replica.storage;

	return service->local.phase == PHASE_ACTIVE && storage->known &&
	       storage->disk != STORAGE_UPTODATE && storage->link == STORAGE_CONNECTED &&
	       disk_is_replicated(service) && view_settled(core) &&
	       election_other(core, service, core->self) != CORE_NONE;
}

/* Without its system disk, Corosync exits at the next membership change, so a reboot of the standby
   would take the only current replica down. The grace begins when a peer is better off, because
   shared storage fails and returns below both nodes at nearly the same time. */
static bool has_lost_system_disk(struct core *core, struct service *service)
{
	bool is_worse = core->store.failed && service->local.phase == PHASE_ACTIVE &&
			view_settled(core) &&
			election_other(core, service, core->self) != CORE_NONE;

	return update_has_lasted(core, is_worse, &service->evacuation.worse_ms, STORE_GRACE_MS);
}

static enum reason_code reason_to_leave(const struct core *core, const struct service *service,
					bool lacks_carrier, enum reason_code lacks_need,
					bool lacks_system_disk)
{
	int target = intent_target(core, service);

	if (maintenance_is_on(service))
		return REASON_NONE;
	if (disk_is_frozen(service))
		return REASON_NONE; /* a stop would hang */
	if (core->ending.shutdown)
		return REASON_SHUTDOWN;
	if (core->self_fence.at_ms != 0)
		return election_other(core, service, core->self) != CORE_NONE ? REASON_RESET_STOP
									      : REASON_NONE;
	if (intent_is_stopped(service))
		return REASON_OPERATOR_STOP;
	if (core->self != CORE_NONE && intent_is_standby(core, core->self))
		return REASON_STANDBY;
	if (is_on_the_other_disk(core, service))
		return REASON_DISK_FAILED;
	if (lacks_carrier)
		return REASON_CARRIER_MOVE;
	if (lacks_need != REASON_NONE)
		return lacks_need;
	if (lacks_system_disk)
		return REASON_STORE_MOVE;
	if (target != CORE_NONE && target != core->self && view_settled(core) &&
	    election_eligible(core, service, target))
		return REASON_MOVING;
	if (election_failback(core, service) != CORE_NONE)
		return REASON_MOVING;
	return REASON_NONE;
}

void evacuation_consider(struct core *core, struct service *service)
{
	enum reason_code reason;
	bool going = service->local.phase == PHASE_STOPPING && service->stop.after == AFTER_RELEASE;
	bool lacks_carrier = carrier_must_move(core, service);
	enum reason_code lacks_need = needs_must_move(core, service);
	bool lacks_system_disk = has_lost_system_disk(core, service);

	if (rollback_must_self_fence(core, service)) /* a stop would hang on the frozen disk */
		self_fence_at_once(core, REASON_RESET_ROLLED_BACK, service, core->self);
	if (!phase_claims(service->local.phase) || going || service->op.cancelled)
		return;
	/* The promotion of a replica that has gone back would wait in vain. */
	if (service->stack.superseded ||
	    (service->stack.up == 0 && stamps_went_back(core, service, core->self))) {
		service_event(core, service, SERVICE_YIELD, CORE_NONE, OUTCOME_OK);
		return;
	}
	reason = reason_to_leave(core, service, lacks_carrier, lacks_need, lacks_system_disk);
	if (reason == REASON_NONE)
		return;
	if (reason == REASON_DISK_FAILED || reason == REASON_CARRIER_MOVE ||
	    reason == REASON_STORE_MOVE || reason == REASON_LDAP_MOVE)
		update_record(core, reason, service, CORE_NONE, core->self, 0);
	if (reason == REASON_NEEDS_MOVE)
		update_record(core, reason, service, CORE_NONE, core->self, needs_unmet(service));
	if (reason == REASON_MOVING) {
		int target = intent_target(core, service);

		update_record(core, reason, service, CORE_NONE,
			      target != CORE_NONE ? target : election_failback(core, service), 0);
	}
	service_event(core, service, SERVICE_YIELD, CORE_NONE, OUTCOME_OK);
}
