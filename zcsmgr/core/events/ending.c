/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The exit of the daemon. On shutdown it hands its services over and announces a clean exit
 * ("goodbye"). On detach, for a restart or an upgrade, it leaves the services running.
 */
#include "ending.h"

#include "fencing.h"
#include "last_replica.h"
#include "lease.h"
#include "maintenance.h"
#include "phase.h"
#include "rollback.h"
#include "storing.h"
#include "update.h"

enum {
	GOODBYE_MS = 2000,	 /* for the goodbye to be delivered */
	DETACH_MS = 3000,	 /* for all to learn that the watchdog is disarmed */
	PROBE_AT_END_MS = 10000, /* how long an exiting daemon waits for probes */
	DEMOTED_MS = 2000,	 /* for DRBD to report a demoted disk as Secondary */
	STAMP_STORED_MS = 2000,	 /* for the stamp of the shutdown to be stored */
	HOLD_MS = 5000,		 /* for DRBD to be disconnected and held */
	/* After our disconnect: for the peer to leave, and for DRBD to call the fence-peer handler.
	 */
	DISCONNECT_MS = HOLD_MS + 1000,
};

static void leave(struct core *core)
{
	core->ending.done = true;
	core->update->left = true;
	lease_end(core);
}

void ending_begin(struct core *core)
{
	if (core->ending.shutdown)
		return;
	core->ending.shutdown = true;
	core->ending.since_ms = core->now_ms;
	model_announce(core);
	update_record_node(core, REASON_SHUTDOWN, core->self);
}

void ending_detach(struct core *core)
{
	if (core->ending.detaching)
		return;
	core->ending.detaching = true;
	core->ending.since_ms = core->now_ms;
	model_announce(core);
	update_record_node(core, REASON_DETACH, core->self);
}

/* The next daemon relies on the state file, which may still have a claim that has just ended. */
static void advance_detach(struct core *core)
{
	bool stored = core->store.failed || !storing_is_busy(core);

	if ((stored && lease_may_disarm(core)) ||
	    update_is_due(core, core->ending.since_ms + DETACH_MS))
		leave(core);
}

/* The peers may rely on our goodbye only if every service is certainly stopped on this node. */
static bool holds_nothing(const struct core *core)
{
	service_each(core, service)
		if (!phase_is_idle(service))
			return false;
	return true;
}

static bool is_busy(const struct core *core, const struct service *service)
{
	if (service->local.phase == PHASE_UNKNOWN)
		return core->now_ms < core->ending.since_ms + PROBE_AT_END_MS;
	return phase_claims(service->local.phase) && !maintenance_is_on(service);
}

/* The peers compare their replicas with the disk state in our goodbye. */
static bool is_demoting(struct core *core, struct service *service)
{
	return service->local.phase == PHASE_STOPPED && service->replica.storage.known &&
	       service->replica.storage.role == STORAGE_PRIMARY &&
	       !update_is_due(core, service->local.since_ms + DEMOTED_MS);
}

/* The peer recognises a snapshot of this node by the stamp in our goodbye. */
static bool is_storing_stamp(struct core *core, const struct service *service)
{
	return service->stamp.store != 0 && !core->store.failed &&
	       !update_is_due(core, core->ending.since_ms + STAMP_STORED_MS);
}

/* The next daemon could not answer the handler, since it has not heard the peer's goodbye. */
static bool is_disconnecting(struct core *core)
{
	service_each(core, service)
		if (service->drbd_op.kind == OPERATION_DISCONNECT &&
		    phase_claims(service->local.phase) && !last_replica_goes_on(service) &&
		    !update_is_due(core, service->drbd_op.began_ms + DISCONNECT_MS))
			return true;
	return false;
}

/* The next daemon reads from the state file whether we have left DRBD replicating. */
static bool is_holding_drbd(struct core *core)
{
	bool is_busy = storing_is_busy(core) && !core->store.failed;

	service_each(core, service)
		is_busy = is_busy || rollback_awaits_hold(core, service);
	return is_busy && !update_is_due(core, core->ending.leaving_ms + HOLD_MS);
}

static void hand_over(struct core *core)
{
	service_each(core, service) {
		if (is_demoting(core, service) || is_storing_stamp(core, service))
			return;
		if (is_busy(core, service)) {
			if (core->now_ms < core->ending.since_ms + PROBE_AT_END_MS)
				update_wake(core, core->ending.since_ms + PROBE_AT_END_MS);
			return;
		}
	}
	/* No goodbye is possible if a service stays in maintenance, or its phase is unknown. */
	if (core->cluster.connected && core->self != CORE_NONE && holds_nothing(core)) {
		if (core->ending.goodbye_ms == 0) {
			core->ending.goodbye_ms = core->now_ms;
			model_announce(core);
		}
		if (!core->nodes[core->self].daemon.goodbye &&
		    !update_is_due(core, core->ending.goodbye_ms + GOODBYE_MS))
			return;
	}
	if (core->ending.leaving_ms == 0) {
		core->ending.leaving_ms = core->now_ms;
		core->update->again = true; /* rollback.c has yet to see that */
	} else if (!is_holding_drbd(core)) {
		leave(core);
	}
}

void ending_advance(struct core *core)
{
	if (core->ending.done || (!core->ending.shutdown && !core->ending.detaching) ||
	    fencing_is_busy(core) || is_disconnecting(core))
		return;
	if (core->ending.shutdown)
		hand_over(core);
	if (core->ending.detaching && !core->ending.done)
		advance_detach(core);
}
