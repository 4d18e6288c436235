/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Powers off a lost node. fencing_due.c decides whether, fencer.c and fence_race.c decide when, and
 * power.c powers the node on again. The phases are:
 *
 *     IDLE          The node is not to be fenced, or its power status is not known yet.
 *     QUERYING      The agent queries the power status. "Off" is sufficient proof.
 *     WAITING       The node is on, and we wait. A power-off needs a fresh status: a request to a
 *                   silent BMC could be in flight for long, and hit a node that has rejoined.
 *     POWERING_OFF  The agent powers the node off.
 *     CANCELLING    That agent is being cancelled. The BMC may already have the request.
 *     POWERING_ON   The agent powers the node on.
 *
 * Any failure leads back to IDLE, and after a pause to another status query.
 */
#include "fencing.h"

#include "disk.h"
#include "failover_times.h"
#include "fence_agent.h"
#include "fence_race.h"
#include "fencer.h"
#include "fencing_due.h"
#include "intent.h"
#include "lost_lease.h"
#include "message.h"
#include "peer_state.h"
#include "power.h"
#include "send.h"
#include "silence.h"
#include "update.h"
#include "view.h"

enum {
	/* After a crash test the node stays off this long, unless it is fenced earlier. That leaves
	   time for a failover after its lease has expired. */
	CRASH_TEST_MS = 120000,
	BOOT_MS = 120000, /* for a machine that boots more slowly than this one */
	PAUSED_MS = FAILOVER_PAUSED_MS,
	FRESH_MS = 1000,	   /* how long a power status is valid */
	QUERY_SOON_MS = 1000,	   /* between queries while a BMC may be about to act */
	QUERY_INTERVAL_MS = 10000, /* between queries during a delay */
	RETRY_MS = 2000,	   /* after a failure */
	IDLE_RETRY_MS = 60000,
};

/* The peers accept no proof against a node while it is in their view. */
static void send_proof(struct core *core, int index)
{
	struct node *node = &core->nodes[index];

	if (node->proof.unsent && !node->presence.present &&
	    send_evidence(core, index, false, false, model_next_id(core)))
		peer_state_proof_sent(node);
}

static void power_off(struct core *core, int index, uint64_t deadline_ms)
{
	core->nodes[index].fencing.deadline_ms = deadline_ms;
	core->nodes[index].fencing.abandoned = false;
	if (!fence_agent_call(core, index, FENCE_OFF))
		return;
	model_announce(core); /* so that the peer does not power us off meanwhile */
	if (fencing_awaits_outdate(core, index))
		update_record_node(core, REASON_OUTDATE_OVERDUE, index);
	update_record_node(core, REASON_FENCING, index);
}

/* How long a lost node that has power gets to come back. With two_node the standby's delay already
   covers `stall_grace`, and a second wait could reverse the order of the ranks. A standby
   gets that grace only if writes resume by its replica lease anyway. */
static uint64_t grace_ms(const struct core *core, int index)
{
	service_each(core, service)
		if (!core->settings.two_node &&
		    (service->claim.node == index ||
		     (service->claim.node == core->self && lease_is_short(core, index))))
			return model_later(core->config->stall_grace_ms, PAUSED_MS);
	return PAUSED_MS;
}

/* When the node may be powered off, if its agent still answers then. If only a reboot of the node
   can help, or we have not met it, it may have been booting since the end of our own outage. */
static uint64_t may_power_off_ms(const struct core *core, int index, uint64_t due)
{
	const struct node *node = &core->nodes[index];
	uint64_t at_ms =
		model_later(fence_race_start_ms(core, index, due), core->peer_fencing.until_ms);

	if (fencing_may_hit_server(core, index) || fencing_spares(core, index))
		return UINT64_MAX;
	if (node->presence.in_ring)
		return due;
	if (node->race.cut_off_ms != 0 &&
	    (!fencer_has_met(core, index) || !fencing_could_serve(core, index)))
		at_ms = model_later(at_ms, node->race.cut_off_ms + BOOT_MS);
	return model_later(at_ms, node->race.out_ms + grace_ms(core, index));
}

/* The pause after a failure is short while clients wait for the fencing. */
static uint64_t retry_ms(const struct core *core, int index)
{
	service_each(core, service)
		if (model_lists(service, index) && intent_wants_up(service) &&
		    (service->local.phase != PHASE_ACTIVE || disk_is_frozen(service)))
			return RETRY_MS;
	return IDLE_RETRY_MS;
}

uint64_t fencing_wait_ms(const struct core *core, int index)
{
	uint64_t due = fencing_due_ms(core, index), at_ms = may_power_off_ms(core, index, due);

	if (due == 0 || at_ms == UINT64_MAX || fence_race_is_cut_off(core, index))
		return 0;
	at_ms = model_later(at_ms, core->nodes[index].retry.next_ms + retry_ms(core, index));
	return model_later(at_ms, core->now_ms) - core->now_ms;
}

/* The last status query begins early enough for its answer to be fresh when the wait ends. */
static uint64_t next_query_ms(const struct node *node, uint64_t at_ms)
{
	uint64_t again_ms = node->fencing.answered_ms + QUERY_INTERVAL_MS;

	if (at_ms >= node->fencing.answered_ms + FRESH_MS)
		at_ms -= node->fencing.answered_ms - node->agent.began_ms;
	return at_ms < again_ms ? at_ms : again_ms;
}

/* The node must be fenced from `due` on. The first status query does not wait for DRBD to notice
   the loss, so that both peers probe the clients' network before either fences. A node that was
   lost in maintenance may still run its service well. When maintenance ends, its Corosync or daemon
   gets as long to return as if it had been lost then. */
static void approach(struct core *core, int index, uint64_t due)
{
	struct node *node = &core->nodes[index];
	bool waiting = node->agent.phase == FENCING_WAITING;
	uint64_t wait_ms = view_counts(core, index) ? 0 : fencer_wait_ms(core, index);
	bool first = !node->presence.in_ring && node->fencing.answered_ms < node->race.out_ms;
	uint64_t next_ms =
		node->retry.next_ms + (node->retry.failures != 0 ? retry_ms(core, index) : 0);
	uint64_t at_ms = model_later((first ? node->race.out_ms : due) + wait_ms, next_ms),
		 deadline_ms;

	if (node->fencing.ignored_ms > node->presence.since_ms)
		due = model_later(due, node->fencing.ignored_ms + core->config->corosync_grace_ms);
	deadline_ms = fence_race_deadline_ms(core, index, due);
	if (deadline_ms != 0 && core->now_ms >= deadline_ms) {
		fence_race_restart(core, index);
		deadline_ms = 0;
	}
	if (waiting)
		at_ms = model_later(at_ms, may_power_off_ms(core, index, due));
	if (at_ms != UINT64_MAX && (wait_ms == 0 || node->retry.failures != 0))
		node->fencing.planned_ms = at_ms;
	if (!update_is_due(core, waiting ? next_query_ms(node, at_ms) : at_ms))
		return;
	if (waiting && core->now_ms < node->fencing.answered_ms + FRESH_MS &&
	    core->now_ms >= at_ms && !core->ending.shutdown)
		power_off(core, index, deadline_ms);
	else
		fence_agent_call(core, index, FENCE_ASK);
}

/* The two nodes may have lost each other just now. Corosync soon reports that, beginning with the
   loss of the daemon. Once the peer has acknowledged the request, it no longer powers us off. */
static uint64_t surely_here_ms(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	if (!node->presence.present)
		return node->presence.in_ring ? node->presence.since_ms + QUERY_SOON_MS : 0;
	if (view_size(core) != 2 ||
	    model_reached(node->daemon.acknowledged, node->fencing.request_sequence))
		return 0;
	return node->fencing.request_ms + core->config->state_interval_ms + model_new_ring_ms(core);
}

/* When the operator's request can be carried out. The peer may be powering us off just now, or be
   healthy while our Corosync hangs. After a hang, Corosync is late to report what it has missed. A
   peer whose protocol cannot report a power-off may have requested one just before it rejoined. */
static uint64_t request_due_ms(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];
	uint64_t due_ms = model_later(core->now_ms, core->peer_fencing.until_ms);

	if (node->daemon.speaks != 0 &&
	    (node->daemon.speaks < CUT_PROTOCOL || core->settings.protocol < CUT_PROTOCOL))
		due_ms = model_later(due_ms,
				     model_later(node->presence.since_ms, core->stall.ended_ms) +
					     CONFIG_CUT_MS);
	if (!view_matched(core) || view_size(core) == 0 || silence_is_ours(core))
		due_ms += QUERY_SOON_MS;
	if (core->stall.ended_ms != 0)
		due_ms = model_later(due_ms, core->stall.ended_ms + model_new_ring_ms(core));
	if (!node->presence.in_ring && !node->proof.fenced && fencer_has_met(core, index) &&
	    (view_size(core) == 1 || !core->cluster.quorate))
		due_ms = model_later(
			due_ms, fence_race_start_ms(core, index, fencing_lost_ms(core, index)));
	return model_later(due_ms, surely_here_ms(core, index));
}

static void advance_node(struct core *core, int index)
{
	struct node *node = &core->nodes[index];
	uint64_t due;

	node->fencing.planned_ms = 0;
	if (node->fencing.requested && update_is_due(core, request_due_ms(core, index))) {
		power_off(core, index, 0);
		return;
	}
	due = fencing_due_ms(core, index);
	power_take_over(core, index, due != 0 && !core->ending.shutdown);
	if (due != 0) {
		approach(core, index, due);
		return;
	}
	node->agent.phase = FENCING_IDLE;
	power_advance(core, index);
}

/* A promotion calls the fence-peer handler again and again, and its pauses do not end the wait. */
static void note_awaited(struct core *core, int index)
{
	struct node_fencing *fencing = &core->nodes[index].fencing;
	bool promotes = false;

	service_each(core, service)
		promotes |= service->local.phase == PHASE_STARTING && service->stack.up == 0;
	if (fencing_awaits_outdate(core, index))
		fencing->awaited_ms = fencing->awaited_ms ? fencing->awaited_ms : core->now_ms;
	else if (!promotes)
		fencing->awaited_ms = 0;
}

void fencing_advance(struct core *core)
{
	node_each(core, i) {
		if (!fencer_concerns(core, i))
			core->nodes[i].fencing.ignored_ms = core->now_ms;
		note_awaited(core, i);
		if (!core->nodes[i].presence.in_ring)
			fence_race_advance(core, i);
		send_proof(core, i);
		if (core->nodes[i].agent.id == 0)
			advance_node(core, i);
	}
}

void fencing_forget(struct core *core, int index)
{
	struct node *node = &core->nodes[index];

	if (node->agent.phase == FENCING_WAITING)
		node->agent.phase = FENCING_IDLE;
	power_forget(node);
	node->fencing.requested = node->fencing.crash_test = node->fencing.abandoned = false;
	node->retry.failures = 0;
	node->retry.next_ms = 0;
	fence_agent_cancel(core, index);
	fence_agent_cancel_query(core, index);
}

uint64_t fencing_request(struct core *core, int index, bool crash_test)
{
	core->nodes[index].fencing.requested = true;
	core->nodes[index].fencing.request_ms = core->now_ms;
	core->nodes[index].fencing.request_sequence = core->state.sequence + 1;
	model_announce(core);
	core->nodes[index].fencing.crash_test = crash_test;
	/* Keeps the fact that the fence device has failed, which rule 4 in fence_race.c needs.
	   Restarts the count, so that failed() logs the failure of the operator's attempt. */
	core->nodes[index].retry.failures = core->nodes[index].retry.failures != 0;
	return request_due_ms(core, index);
}

void fencing_withdraw(struct core *core, int index)
{
	core->nodes[index].fencing.requested = false;
}

bool fencing_is_busy(struct core *core)
{
	node_each(core, i)
		if (core->nodes[i].agent.id != 0 || core->nodes[i].power.on_due ||
		    power_off_is_pending(core, i))
			return true;
	return false;
}

/* Logs the first consecutive failure, the second, the fourth, and so on. */
static void failed(struct core *core, int index)
{
	struct node *node = &core->nodes[index];
	unsigned before = node->retry.failures++;

	node->retry.next_ms = core->now_ms;
	node->fencing.crash_test = false;
	if (view_size(core) > 1)
		model_announce(core); /* lets another node go first */
	if ((before & node->retry.failures) == 0)
		update_record(core, REASON_FENCE_FAILED, NULL, CORE_NONE, index,
			      fencing_wait_ms(core, index));
}

/* The node is off, and the daemon that ran there when the agent began is gone. */
static void note_off(struct core *core, int index)
{
	struct node *node = &core->nodes[index];

	power_found_off(core, index);
	node->fencing.requested = false;
	node->fencing.off_ms = core->now_ms;
	node->agent.off_sent_ms = 0;
	node->retry.failures = 0;
	node->retry.next_ms = 0;
	node->fencing.stays_off_ms = node->fencing.crash_test ? core->now_ms + CRASH_TEST_MS : 0;
	if (node->fencing.crash_test) {
		node->fencing.crash_test = false;
		update_record_node(core, REASON_POWER_CUT, index);
		return;
	}
	peer_state_fenced(node, true);
	update_record_node(core, REASON_FENCED, index);
	send_proof(core, index);
}

static void query_ended(struct core *core, int index, bool ok, bool off)
{
	struct node *node = &core->nodes[index];
	bool seems_alive = node->presence.in_ring || fencing_disk_lives(core, index);
	bool awaited = fence_agent_awaits_off(core, index), had_failed = node->retry.failures != 0;

	node->fencing.answered_ms = core->now_ms;
	if (node->presence.present && !node->silence.silent &&
	    (node->agent.incarnation == 0 || !fencing_awaits_outdate(core, index)))
		return; /* it is back */
	/* An agent that reports a live node as off is querying another machine. But just after the
	   loss or our power-off, DRBD and Corosync may not have missed the node yet. */
	if (!ok ||
	    (off && seems_alive && !awaited &&
	     (node->presence.in_ring || node->agent.began_ms >= fencing_lost_ms(core, index)))) {
		failed(core, index);
		return;
	}
	node->retry.failures = 0;
	if (off && !seems_alive)
		note_off(core, index);
	else if (off || (awaited &&
			 (node->presence.in_ring || node->agent.off_sent_ms >= node->race.out_ms)))
		node->retry.next_ms = core->now_ms + (awaited ? QUERY_SOON_MS : 0);
	else
		node->agent.phase = FENCING_WAITING;
	/* Only now is it known how long the outage delays the power-off. */
	if (had_failed && !off && fencing_wait_ms(core, index) != 0)
		update_record(core, REASON_FENCE_DELAYED, NULL, CORE_NONE, index,
			      fencing_wait_ms(core, index));
}

static void power_off_ended(struct core *core, int index, bool cancelled, bool ok)
{
	struct node *node = &core->nodes[index];

	/* The node is back, with another daemon than when the agent began. If its BMC has the
	   request, the node will be lost again in a moment. */
	if (node->presence.present && !node->silence.silent &&
	    (node->agent.incarnation == 0 || node->agent.incarnation != node->daemon.incarnation)) {
		power_off_may_follow(core, index);
		update_record_node(core, REASON_FENCED_LATE, index);
		return;
	}
	if (!ok)
		fence_race_restart(core, index);
	if (ok)
		note_off(core, index);
	else if (cancelled)
		power_off_may_follow(core, index);
	else
		failed(core, index);
}

void fencing_ended(struct core *core, const struct core_event *event)
{
	int index = model_node(core, event->fence.nodeid);
	enum fencing_phase phase;
	struct node *node;

	if (index == CORE_NONE || core->nodes[index].agent.id != event->fence.id ||
	    event->fence.id == 0)
		return;
	node = &core->nodes[index];
	phase = node->agent.phase;
	node->agent.id = 0;
	node->agent.phase = FENCING_IDLE;
	if (phase == FENCING_POWERING_OFF && node->fencing.deadline_ms != 0 &&
	    core->now_ms >= node->fencing.deadline_ms) {
		phase = FENCING_CANCELLING; /* the agent has given up at its deadline */
		node->fencing.abandoned = !event->fence.ok;
		if (node->fencing.abandoned)
			update_record(core, REASON_FENCE_ABANDONED, NULL, CORE_NONE, index,
				      core->now_ms - node->agent.began_ms);
	}
	if (phase == FENCING_POWERING_OFF)
		node->fencing.requested = false; /* the request is carried out */
	switch (phase) {
	case FENCING_IDLE:
	case FENCING_WAITING:
		break; /* no agent was running */
	case FENCING_QUERYING:
		fence_race_queried(core, index, event->fence.ok, event->fence.probe,
				   retry_ms(core, index));
		query_ended(core, index, event->fence.ok, event->fence.off);
		break;
	case FENCING_POWERING_OFF:
	case FENCING_CANCELLING:
		power_off_ended(core, index, phase == FENCING_CANCELLING, event->fence.ok);
		break;
	case FENCING_POWERING_ON:
		power_ended(core, index, event->fence.ok);
		break;
	}
}
