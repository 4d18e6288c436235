/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Answers DRBD's fence-peer handler.
 *
 * DRBD calls the handler when a Primary loses its connection, and before a promotion without a
 * peer. With `fencing resource-and-stonith`, all I/O is frozen until the handler returns. So no
 * write is acknowledged until it is certain that the peer's replica will not be used without a
 * resync. That is certain in these cases:
 *
 *   - The peer is online, and reports that it has outdated its replica at our request.
 *   - The peer was fenced, exited cleanly, or was confirmed down by the operator.
 *   - With leases: the peer has been out of the majority for its replica lease, or else for a
 *     whole lease and its watchdog timeout. So it no longer trusts its replica. We must still have
 *     the majority after DRBD disconnected.
 *   - With continue_alone_after: the peer's replica has expired (expiry.c).
 *   - In manual mode, for a Primary: the peer's daemon is gone. Its replica is then not used
 *     without the operator's confirmation (replica.c).
 *
 * The last three do not let a Primary begin to write alone once DRBD has reported a split brain.
 * Of a peer that was removed from the service, we can only repeat that it was outdated before.
 *
 * DRBD 9 calls the handler for each lost peer. No service is ever started from a tie-breaker or a
 * third replica (storage.diskless).
 *
 * Without certainty in time, the answer is "unknown" and the disk stays frozen. We resume its I/O
 * as soon as one of the cases holds.
 *
 * While the disk is frozen, the resources above it do not count as failed, the service does not
 * move, and a hung stop does not make the node self-fence.
 */
#include "fence_peer.h"

#include "disk.h"
#include "drbd_op.h"
#include "expiry.h"
#include "fence_agent.h"
#include "last_active.h"
#include "last_replica.h"
#include "lease.h"
#include "lost_lease.h"
#include "maintenance.h"
#include "peer_state.h"
#include "phase.h"
#include "pledge.h"
#include "replica.h"
#include "stamps.h"
#include "update.h"
#include "view.h"

#include <assert.h>

/* Whether our own promotion is in progress. */
static bool is_promoting(const struct service *service)
{
	return service->local.phase == PHASE_STARTING && service->op.id != 0 &&
	       service->op.kind == OPERATION_START && service->op.resource == 0;
}

static bool is_primary(const struct service *service)
{
	return phase_claims(service->local.phase) && !is_promoting(service) &&
	       service->replica.storage.role == STORAGE_PRIMARY;
}

/* When the local DRBD lost its peer, as far as is known. */
static uint64_t disconnected_ms(const struct core *core, const struct service *service)
{
	uint64_t at_ms = service->replica.lost_ms;

	for (unsigned i = 0; i < core->handler_calls.used; i++)
		if (core->handler_calls.slots[i].used &&
		    core->handler_calls.slots[i].service == service &&
		    core->handler_calls.slots[i].asked_ms > at_ms)
			at_ms = core->handler_calls.slots[i].asked_ms;
	return at_ms;
}

uint64_t fence_peer_alone_ms(const struct core *core, const struct service *service)
{
	int other = disk_other_node(core, service, core->self);

	return other == CORE_NONE || core->nodes[other].presence.present || !is_primary(service)
		       ? UINT64_MAX
		       : expiry_of_peer_ms(core, other, disconnected_ms(core, service));
}

/* Whether the peer's last state was sent after DRBD disconnected. Before that, its replica may have
   been resynced. */
static bool has_reported_since(const struct core *core, const struct service *service, int other)
{
	return core->nodes[other].daemon.heard &&
	       (service->replica.lost_ms == 0 ||
		model_reached(core->nodes[other].daemon.acknowledged,
			      service->replica.lost_sequence));
}

static enum core_fence_peer answer_of_present(const struct core *core,
					      const struct service *service, int other)
{
	const struct storage *report = &service->reported.by[other].storage;

	if (!has_reported_since(core, service, other) || !report->known ||
	    report->link == STORAGE_CONNECTED || stamps_are_awaited(core, service, other))
		return FENCE_PEER_UNKNOWN;
	if (report->role == STORAGE_PRIMARY)
		return is_promoting(service) ? FENCE_PEER_PRIMARY : FENCE_PEER_UNKNOWN;
	if (report->disk == STORAGE_OUTDATED)
		return FENCE_PEER_OUTDATED;
	if (report->disk == STORAGE_INCONSISTENT || report->disk == STORAGE_DISKLESS)
		return FENCE_PEER_INCONSISTENT;
	return FENCE_PEER_UNKNOWN;
}

/* Whether the lost node also needs the operator for a failover. It may have another configuration,
   or ours may have changed since the node was lost. */
static bool waits_for_operator(const struct core *core, const struct service *service, int other)
{
	const struct node *node = &core->nodes[other];

	return model_mode(core) == MODE_MANUAL &&
	       (node->daemon.incarnation != 0 ? node->daemon.state.mode == MODE_MANUAL
					      : service->durable->paired_epoch == 0);
}

/* Whether the lost node runs nothing, and uses its replica only after a resync. */
static bool is_out_of_use(const struct core *core, const struct service *service, int other)
{
	/* The peer may have replaced us while our watchdog was paused. Time does not undo that. */
	if (is_primary(service) && service->replica.storage.split_brain &&
	    !last_replica_goes_on(service))
		return false;
	if (is_primary(service))
		return waits_for_operator(core, service, other) ||
		       lease_has_lapsed(core, other, disconnected_ms(core, service)) ||
		       core->now_ms >= fence_peer_alone_ms(core, service);
	return lease_has_expired(core, service, other) || last_active_names_us(core, service);
}

/* After a boot without the peer, the replica is only Consistent. DRBD promotes such a replica on no
   weaker answer than "fenced". */
static enum core_fence_peer down(const struct service *service)
{
	return service->replica.storage.disk == STORAGE_CONSISTENT ? FENCE_PEER_FENCED
								   : FENCE_PEER_DOWN;
}

static enum core_fence_peer answer_about(const struct core *core, const struct service *service,
					 int other)
{
	switch (peer_state_of(core, other)) {
	case PEER_STATE_HERE:
	case PEER_STATE_LEAVING:
		return answer_of_present(core, service, other);
	case PEER_STATE_OFF:
	case PEER_STATE_CONFIRMED:
		return FENCE_PEER_FENCED;
	case PEER_STATE_LEFT:
		return down(service);
	case PEER_STATE_LOST:
	case PEER_STATE_DESERTED:
		return core->cluster.connected && is_out_of_use(core, service, other)
			       ? down(service)
			       : FENCE_PEER_UNKNOWN;
	case PEER_STATE_SILENT:
	case PEER_STATE_GHOST:
		break;
	}
	return FENCE_PEER_UNKNOWN;
}

static enum core_fence_peer answer_for(const struct core *core, const struct service *service)
{
	int other = disk_other_node(core, service, core->self);
	bool promoting = is_promoting(service);

	if (promoting && service->config->node_count == 1 && replica_current(core, service) &&
	    (service->replica.storage.peer_disk == STORAGE_OUTDATED ||
	     last_replica_is_left(core, service)))
		return down(service);
	if (other == CORE_NONE || (!promoting && !is_primary(service)))
		return FENCE_PEER_UNKNOWN;
	/* If this daemon has stalled since the call, it does not know yet what the peers have done
	   meanwhile. */
	if (core->self == CORE_NONE || !core->nodes[core->self].daemon.heard)
		return FENCE_PEER_UNKNOWN;
	/* A watchdog that was paused with this node has not kept the peer from taking over. */
	if (lease_is_in_doubt(core) || core->self_fence.urgent)
		return FENCE_PEER_UNKNOWN;
	if (service->jump.doubted && service->replica.storage.role == STORAGE_PRIMARY)
		return FENCE_PEER_UNKNOWN;
	if ((promoting || stamps_went_back(core, service, core->self)) &&
	    !replica_current(core, service))
		return FENCE_PEER_UNKNOWN;
	/* The local disk has failed. Without the peer's it could not even read, so it waits. */
	if (!promoting && service->replica.storage.disk != STORAGE_UPTODATE)
		return FENCE_PEER_UNKNOWN;
	return answer_about(core, service, other);
}

/* Before this node writes alone, the nodes that rely on its pledge must know. */
static enum core_fence_peer answer_now(struct core *core, struct service *service)
{
	enum core_fence_peer code = answer_for(core, service);

	if (code == FENCE_PEER_UNKNOWN || code == FENCE_PEER_PRIMARY ||
	    pledge_is_over(core, service))
		return code;
	return FENCE_PEER_UNKNOWN;
}

/* ---- calls of the handler -------------------------------------------------------------------- */

static bool is_of_diskless(const struct handler_call *call)
{
	const struct storage *storage = &call->service->replica.storage;

	return storage->known && call->peer >= 0 && call->peer < 32 &&
	       (storage->diskless >> call->peer & 1) != 0;
}

static bool has_call(const struct core *core, const struct service *service)
{
	for (unsigned i = 0; i < core->handler_calls.used; i++)
		if (core->handler_calls.slots[i].used &&
		    core->handler_calls.slots[i].service == service &&
		    !is_of_diskless(&core->handler_calls.slots[i]))
			return true;
	return false;
}

/* A frozen disk that is connected to the other replica waits for a diskless peer. */
static bool is_frozen(const struct service *service)
{
	return disk_is_frozen(service) && is_primary(service) &&
	       (service->replica.storage.link != STORAGE_CONNECTED ||
		service->replica.storage.diskless == 0);
}

bool fence_peer_asks(const struct core *core, const struct service *service)
{
	/* A call stays open when DRBD reconnects by itself, but nothing waits for its answer. */
	bool calls = has_call(core, service) && service->replica.storage.link != STORAGE_CONNECTED;

	/* Without an up-to-date replica here, do not ask the peer to outdate its own. */
	return (calls || is_frozen(service)) && replica_current(core, service) &&
	       !service->jump.doubted;
}

bool fence_peer_awaits(const struct core *core, const struct service *service, int peer)
{
	const struct storage *storage = &service->replica.storage;

	/* Of two Primaries or two diverged replicas, either may be the good one. */
	return disk_other_node(core, service, core->self) == peer && view_counts(core, peer) &&
	       fence_peer_asks(core, service) && storage->link != STORAGE_CONNECTED &&
	       !storage->split_brain &&
	       service->reported.by[peer].storage.role != STORAGE_PRIMARY &&
	       answer_of_present(core, service, peer) == FENCE_PEER_UNKNOWN;
}

static bool answer(struct core *core, uint64_t id, enum core_fence_peer code)
{
	if (core->update->answer_count == CORE_ANSWERS) {
		core->update->again = true;
		return false;
	}
	core->update->answers[core->update->answer_count++] =
		(struct core_fence_peer_answer){.id = id, .answer = code};
	return true;
}

/* Calls about a diskless peer are not logged. */
static void log_call(struct core *core, const struct handler_call *call, enum reason_code reason,
		     uint64_t number)
{
	if (!is_of_diskless(call))
		update_record(core, reason, call->service, 0, core->self, number);
}

void fence_peer_called(struct core *core, const struct core_event *event)
{
	struct handler_call call = {.used = true,
				    .id = event->fence_peer.id,
				    .service = &core->services[event->fence_peer.service],
				    .peer = event->fence_peer.peer,
				    .asked_ms = core->now_ms,
				    .deadline_ms = event->fence_peer.deadline_ms};

	assert(model_is_service(core, event->fence_peer.service));
	log_call(core, &call, REASON_FENCE_PEER_ASKED, 0);
	for (unsigned i = 0; i < HANDLER_CALLS; i++) {
		if (core->handler_calls.slots[i].used)
			continue;
		if (i == core->handler_calls.used)
			core->handler_calls.used++;
		core->handler_calls.slots[i] = call;
		model_announce(core);
		return;
	}
	answer(core, call.id, FENCE_PEER_UNKNOWN);
}

/* Time alone may change the answer, once a lease or continue_alone_after has run out. */
static void await_lease(struct core *core, struct service *service)
{
	int other = disk_other_node(core, service, core->self);

	if (core->now_ms < fence_peer_alone_ms(core, service))
		update_wake(core, fence_peer_alone_ms(core, service));
	if (other == CORE_NONE || !model_has_leases(core))
		return;
	if (is_primary(service))
		lease_await_lapse(core, other, disconnected_ms(core, service));
	else
		lease_await_expiry(core, service, other);
}

static void write_alone(struct core *core, struct service *service)
{
	if (!last_replica_goes_on(service) && core->now_ms >= fence_peer_alone_ms(core, service))
		update_record(core, REASON_CONTINUING_ALONE, service, CORE_NONE,
			      disk_other_node(core, service, core->self), 0);
	last_replica_begin(core, service);
}

static void end_call(struct core *core, struct handler_call *call, enum core_fence_peer code)
{
	if (!answer(core, call->id, code))
		return;
	call->used = false;
	while (core->handler_calls.used > 0 &&
	       !core->handler_calls.slots[core->handler_calls.used - 1].used)
		core->handler_calls.used--;
	if (code != FENCE_PEER_UNKNOWN && code != FENCE_PEER_PRIMARY && !is_of_diskless(call) &&
	    call->service->replica.storage.link != STORAGE_CONNECTED)
		write_alone(core, call->service);
	if (code != FENCE_PEER_UNKNOWN)
		drbd_op_postpone(core, call->service);
	model_announce(core);
	log_call(core, call, REASON_FENCE_PEER_ANSWERED, code);
}

static void advance_call(struct core *core, struct handler_call *call)
{
	enum core_fence_peer code =
		is_of_diskless(call) ? FENCE_PEER_OUTDATED : answer_now(core, call->service);

	if (code == FENCE_PEER_UNKNOWN && !update_is_due(core, call->deadline_ms)) {
		await_lease(core, call->service);
		return;
	}
	end_call(core, call, code);
}

void fence_peer_switch(struct core *core)
{
	for (unsigned i = 0; i < core->handler_calls.used; i++)
		if (core->handler_calls.slots[i].used)
			end_call(core, &core->handler_calls.slots[i], FENCE_PEER_UNKNOWN);
}

/* ---- DRBD operations ------------------------------------------------------------------------- */

/* Whether nothing on this node needs the replica, or soon will. In maintenance the probes may never
   come to a result, if the operator has left the service half started. But this daemon starts
   nothing then. */
static bool is_unused(const struct core *core, const struct service *service)
{
	return !phase_is_acquiring(core, service) &&
	       (phase_is_idle(service) ||
		(service->local.phase == PHASE_UNKNOWN && maintenance_is_on(service)));
}

/* A request from before the last connection of DRBD has ended, even if the peer's daemon has had
   no time to report that. */
static bool is_asked_by(const struct core *core, const struct service *service, int other)
{
	return view_heard(core, other) && service->reported.by[other].asks &&
	       core->nodes[other].silence.heard_ms >= service->replica.connected_ms;
}

/* Whether the peer waits until the local replica is outdated. A peer that may be about to lose its
   power, or may have been rolled back, must not get the only usable replica. After our goodbye, our
   exit gives the peer its answer. */
static bool is_to_outdate(const struct core *core, const struct service *service)
{
	int other;

	if (!service->replica.storage.known || service->replica.storage.link == STORAGE_CONNECTED ||
	    service->replica.storage.role != STORAGE_SECONDARY ||
	    (service->replica.storage.disk != STORAGE_UPTODATE &&
	     service->replica.storage.disk != STORAGE_CONSISTENT) ||
	    !is_unused(core, service) || core->ending.goodbye_ms != 0)
		return false;
	other = disk_other_node(core, service, core->self);
	return other != CORE_NONE && is_asked_by(core, service, other) &&
	       !fence_agent_any_awaits_off(core, other) &&
	       !stamps_are_suspect(core, service, other);
}

static void advance_disk(struct core *core, struct service *service)
{
	if (service->drbd_op.id != 0)
		return;
	if (is_to_outdate(core, service)) {
		drbd_op_begin(core, service, OPERATION_OUTDATE, REASON_OUTDATING,
			      disk_other_node(core, service, core->self));
		return;
	}
	if (!disk_is_frozen(service) || has_call(core, service) || !is_primary(service))
		return;
	await_lease(core, service);
	if (answer_now(core, service) == FENCE_PEER_UNKNOWN)
		return;
	if (service->replica.storage.link != STORAGE_CONNECTED)
		write_alone(core, service);
	drbd_op_begin(core, service, OPERATION_RESUME, REASON_RESUMING, CORE_NONE);
}

void fence_peer_advance(struct core *core)
{
	for (unsigned i = 0; i < core->handler_calls.used; i++)
		if (core->handler_calls.slots[i].used)
			advance_call(core, &core->handler_calls.slots[i]);
	service_each(core, service)
		advance_disk(core, service);
}
