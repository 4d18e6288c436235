/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How a lost node is switched off. fencing_due.c says whether it must be; power.c switches it on
 * again. If several nodes are left, they take turns (turn.c), and so do two that have lost each
 * other.
 *
 *     IDLE          It is not to be fenced, or nothing is known of its power yet.
 *     LOOKS         Its agent is asked whether it has power. If it has none, that is proof enough.
 *     SPARED        It has power. We wait before the cut, since it may come back by itself: a
 *                   virtual machine may have been paused, or the switch of the cluster's links was
 *                   restarted, to which the management boards (BMC) are often connected, too. And
 *                   perhaps our turn has not come.
 *     LOOKS_AGAIN   The last answer is old. An order to a board that does not answer could be under
 *                   way for long, and hit a node that is back.
 *     CUTS          Its agent cuts the power.
 *     CALLED_OFF    That agent is being ended. The board may have the order.
 *     SWITCHES_ON   Its agent switches it on.
 *
 * Whatever goes wrong leads back to IDLE, and from there to another look after a pause.
 */
#include "fencing.h"

#include "fence_agent.h"
#include "fencing_due.h"
#include "power.h"
#include "send.h"
#include "silence.h"
#include "turn.h"
#include "update.h"
#include "view.h"

enum {
	/* After a crash test the node stays off for that long, unless it is fenced before: that is
	   the time for a takeover when its lease has run out. */
	CRASH_TEST_MS = 120000,
	BOOT_MS = 120000,      /* for a machine that boots more slowly than this one */
	PAUSED_MS = 2000,      /* a machine that was paused is back so soon after it was lost */
	PROMPT_MS = 3000,      /* an agent that answers so soon has not waited for its board */
	BUSY_MS = 5000,	       /* the same on the holder, whose services may keep it busy */
	FRESH_MS = 1000,       /* how long an answer counts */
	ASK_AGAIN_MS = 1000,   /* while a board may be about to act, */
	LOOK_AGAIN_MS = 10000, /* and while a turn is awaited */
};

/* While the others have the node in their view, they take no proof against it. */
static void tell_fenced(struct core *core, int index)
{
	struct node *node = &core->nodes[index];

	if (node->fenced_untold && !node->present)
		node->fenced_untold = !send_evidence(core, index, false, false, ++core->next_id);
}

/* Two nodes are left, and have lost each other. Maintenance does not count here: they may not agree
   on it. */
static bool takes_turns(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	return !node->in_ring && !node->fenced && view_size(core) == 1 &&
	       turn_has_met(core, index) && model_may_serve(core, index);
}

/* An order that was given then, and has not reached its board by this time, would be carried out in
   the turn of the other node. 0: there is no such limit. */
static uint64_t too_late_ms(const struct core *core, int index, uint64_t given_ms)
{
	const struct node *node = &core->nodes[index];

	if (node->in_ring || view_size(core) > 1 ||
	    (node->fence_ordered && !takes_turns(core, index)) ||
	    !fence_agent_is_plain(core, index))
		return 0;
	return turn_ends_ms(core, index, given_ms);
}

static void cut(struct core *core, int index)
{
	struct node *node = &core->nodes[index];

	node->cut_until_ms = node->present ? 0 : too_late_ms(core, index, core->now_ms);
	if (!fence_agent_call(core, index, FENCE_OFF))
		return;
	core->state_due = true; /* it must not cut our power meanwhile */
	update_record_node(core, REASON_FENCING, index);
}

/* If it was lost in maintenance, its service may be well. Once that ends, its corosync or daemon
   gets as long to return as if it had been lost now. */
static uint64_t after_maintenance_ms(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	return node->ignored_ms > node->since_ms
		       ? node->ignored_ms + core->config->corosync_grace_ms
		       : 0;
}

/* When the node's power may be cut, if its agent still answers then. */
static uint64_t may_cut_at_ms(const struct core *core, int index, uint64_t due)
{
	const struct node *node = &core->nodes[index];

	if (fencing_may_hit_server(core, index))
		return UINT64_MAX;
	if (due < node->spared_ms)
		due = node->spared_ms;
	if (due < after_maintenance_ms(core, index))
		due = after_maintenance_ms(core, index);
	if (due < core->now_ms)
		due = core->now_ms;
	return node->in_ring || view_size(core) > 1 ? due : turn_next_ms(core, index, due);
}

/* The node is to be fenced from then on. */
static void approach(struct core *core, int index, uint64_t due)
{
	struct node *node = &core->nodes[index];
	uint64_t wait_ms = turn_wait_ms(core, index);

	due += wait_ms;
	if (due < node->fence_next_ms)
		due = node->fence_next_ms;
	if (node->fencing == FENCING_SPARED)
		due = may_cut_at_ms(core, index, due);
	if (due != UINT64_MAX && (wait_ms == 0 || node->fence_failures != 0))
		node->told_fencing_ms = due;
	if (node->fencing == FENCING_SPARED && due > node->answered_ms + LOOK_AGAIN_MS)
		due = node->answered_ms + LOOK_AGAIN_MS; /* perhaps it has lost its power since */
	if (core->now_ms < due)
		update_wake(core, due);
	else if (node->fencing == FENCING_SPARED && core->now_ms < node->answered_ms + FRESH_MS &&
		 !core->ending)
		cut(core, index);
	else
		fence_agent_call(core, index, FENCE_ASK);
}

/* Two nodes may have lost each other just now. Corosync tells that soon, and first that the daemon
   is gone. Once the other one has heard of the order, it does not cut our power any more. */
static uint64_t surely_here_ms(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	if (!node->present)
		return node->in_ring ? node->since_ms + ASK_AGAIN_MS : 0;
	if (view_size(core) != 2 || model_reached(node->acknowledged, node->order_sequence))
		return 0;
	return node->order_ms + core->config->state_interval_ms + model_new_ring_ms(core);
}

/* This node has lost that one together with the majority, which takes no turns and may be cutting
   our power. It goes first. 0: it is not so. */
static uint64_t majority_has_fenced_ms(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	if (core->quorate || core->settings.node_count <= 2 || node->in_ring || node->fenced ||
	    !turn_has_met(core, index) || !model_may_serve(core, core->self))
		return 0;
	return node->out_ms + fence_agent_ms(core, core->self);
}

/* When an operator's order can be carried out. The other node may be cutting our power just now, or
   be well while corosync hangs here. After a hang, corosync tells late what it has missed. */
static uint64_t order_due_ms(const struct core *core, int index)
{
	uint64_t due_ms = core->now_ms;
	uint64_t noticed_ms = core->held_up_ms + model_new_ring_ms(core);

	if (due_ms < turn_untold_until_ms(core, index))
		due_ms = turn_untold_until_ms(core, index);
	if (!view_matched(core) || view_size(core) == 0 || silence_is_ours(core))
		due_ms += ASK_AGAIN_MS;
	if (core->held_up_ms != 0 && due_ms < noticed_ms)
		due_ms = noticed_ms;
	if (takes_turns(core, index))
		return turn_next_ms(core, index, due_ms);
	if (due_ms < turn_doomed_until_ms(core))
		due_ms = turn_doomed_until_ms(core);
	if (due_ms < majority_has_fenced_ms(core, index))
		due_ms = majority_has_fenced_ms(core, index);
	return due_ms < surely_here_ms(core, index) ? surely_here_ms(core, index) : due_ms;
}

/* The agent knows its limit only if the node was lost before it began. If the board has the order,
   it will act, and the agent is asked until then. */
static void end_in_time(struct core *core, int index)
{
	const struct node *node = &core->nodes[index];
	uint64_t end_ms = too_late_ms(core, index, node->fence_began_ms);

	if (node->fence_incarnation == 0 && end_ms != 0 && update_is_due(core, end_ms))
		fence_agent_cancel(core, index);
}

static void go_on(struct core *core, int index)
{
	struct node *node = &core->nodes[index];
	uint64_t due;

	node->told_fencing_ms = 0;
	if (node->fence_ordered && update_is_due(core, order_due_ms(core, index))) {
		cut(core, index);
		return;
	}
	due = fencing_due_ms(core, index);
	power_take_over(core, index, due != 0 && !core->ending);
	if (due != 0) {
		approach(core, index, due);
		return;
	}
	node->fencing = FENCING_IDLE;
	power_advance(core, index);
}

static void advance_node(struct core *core, int index)
{
	struct node *node = &core->nodes[index];

	if (!turn_concerns(core, index))
		node->ignored_ms = core->now_ms;
	tell_fenced(core, index);
	if (node->fence_id == 0)
		go_on(core, index);
	else if (node->fencing == FENCING_CUTS)
		end_in_time(core, index);
}

void fencing_advance(struct core *core)
{
	node_each(core, i)
		advance_node(core, i);
}

void fencing_forget(struct core *core, int index)
{
	struct node *node = &core->nodes[index];

	if (node->fencing == FENCING_SPARED)
		node->fencing = FENCING_IDLE;
	else if (node->fencing == FENCING_LOOKS_AGAIN)
		node->fencing = FENCING_LOOKS;
	node->power_on_due = false;
	node->fence_ordered = node->crash_test = false;
	node->fence_failures = 0;
	node->fence_next_ms = 0;
	fence_agent_cancel(core, index);
}

uint64_t fencing_order(struct core *core, int index, bool crash_test)
{
	core->nodes[index].fence_ordered = true;
	core->nodes[index].order_ms = core->now_ms;
	core->nodes[index].order_sequence = core->state_sequence + 1;
	core->state_due = true;
	core->nodes[index].crash_test = crash_test;
	core->nodes[index].fence_failures = 0;
	core->nodes[index].fence_next_ms = 0;
	return order_due_ms(core, index);
}

void fencing_withdraw(struct core *core, int index)
{
	core->nodes[index].fence_ordered = false;
}

bool fencing_is_busy(struct core *core)
{
	node_each(core, i)
		if (core->nodes[i].fence_id != 0 || core->nodes[i].power_on_due ||
		    power_cut_is_open(core, i))
			return true;
	return false;
}

static void failed(struct core *core, int index)
{
	struct node *node = &core->nodes[index];

	fence_agent_back_off(core, node);
	node->crash_test = false;
	core->state_due = core->state_due || view_size(core) > 1; /* it is their turn */
	update_record(core, REASON_FENCE_FAILED, NULL, CORE_NONE, index,
		      node->present ? 0 : node->fence_next_ms - core->now_ms);
}

/* It has no power, and nothing of the daemon that was there when the agent began is left. If that
   was our doing, the time that it took decides how long turns are. */
static void note_off(struct core *core, int index)
{
	struct node *node = &core->nodes[index];

	/* An order that failed long ago has not cut it. */
	if (node->had_power && node->cut_ordered_ms != 0 &&
	    core->now_ms < node->cut_ordered_ms + fence_agent_ms(core, index))
		turn_measured(core, index, core->now_ms - node->cut_ordered_ms);

	/* One that was off before this daemon began is left to whoever has switched it off. */
	node->power_on_due = fence_agent_switches_on(core, index) &&
			     (node->cut_ordered_ms != 0 || node->seen || node->left_off);
	node->left_off = node->fence_ordered = false;
	node->off_ms = core->now_ms;
	node->cut_ordered_ms = 0;
	node->fence_failures = 0;
	node->fence_next_ms = 0;
	node->stays_off_ms = node->crash_test ? core->now_ms + CRASH_TEST_MS : 0;
	if (node->crash_test) {
		node->crash_test = false;
		update_record_node(core, REASON_POWER_CUT, index);
		return;
	}
	node->fenced = true;
	update_record_node(core, REASON_FENCED, index);
	node->fenced_untold = true;
	tell_fenced(core, index);
}

/* After a power failure of everything the other machine may boot more slowly than this one. */
static uint64_t has_booted_ms(const struct core *core, int index)
{
	return turn_has_met(core, index) ? 0 : core->nodes[core->self].since_ms + BOOT_MS;
}

/* The agent took much longer than it usually does. */
static bool has_waited_for_board(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];
	uint32_t prompt_ms = node->fencing_turn == 0 ? BUSY_MS : PROMPT_MS;

	return fence_agent_is_plain(core, index) && node->answer_ms > prompt_ms &&
	       node->answer_ms > 2 * fence_agent_usual_ms(core, index);
}

/* An agent that did not answer before may be back together with the node's own links. */
static void note_answer(struct core *core, int index)
{
	struct node *node = &core->nodes[index];
	bool was_out = node->fence_failures != 0 || has_waited_for_board(core, index);

	node->fence_failures = 0;
	/* An order from before this loss has had no effect yet. Our turn does not wait for it. */
	if (turn_awaits_cut(core, index) &&
	    (node->in_ring || node->cut_ordered_ms >= node->out_ms)) {
		node->fence_next_ms = core->now_ms + ASK_AGAIN_MS;
		return;
	}
	node->fencing = FENCING_SPARED;
	node->lets_pass = was_out && node->fencing_turn > 0;
	node->spared_ms = node->in_ring ? 0
			  : was_out	? core->now_ms + model_new_ring_ms(core)
					: node->out_ms + PAUSED_MS;
	if (node->spared_ms < has_booted_ms(core, index))
		node->spared_ms = has_booted_ms(core, index);
}

static void looked(struct core *core, int index, bool again, bool ok, bool off)
{
	struct node *node = &core->nodes[index];
	bool seems_alive = node->in_ring || fencing_disk_lives(core, index);

	node->answered_ms = core->now_ms;
	node->answer_ms = (uint32_t)(core->now_ms - node->fence_began_ms);
	if (node->present && !node->silent)
		return; /* it is back */
	/* An agent that calls a living node off asks about another machine. But just after our cut,
	   DRBD and corosync may not have missed the node yet. */
	if (ok && off && seems_alive && turn_awaits_cut(core, index))
		node->fence_next_ms = core->now_ms + ASK_AGAIN_MS;
	else if (!ok || (off && seems_alive))
		failed(core, index);
	else if (off)
		note_off(core, index);
	else if (again)
		node->fencing = FENCING_SPARED;
	else
		note_answer(core, index);
}

static void cut_ended(struct core *core, int index, bool called_off, bool ok)
{
	struct node *node = &core->nodes[index];

	/* It is back, and its daemon is another one than when the agent began. If its board has the
	   order, it will be lost in a moment. */
	if (node->present && !node->silent &&
	    (node->fence_incarnation == 0 || node->fence_incarnation != node->incarnation)) {
		power_may_be_cut(core, index);
		update_record_node(core, REASON_FENCED_LATE, index);
		return;
	}
	if (ok)
		note_off(core, index);
	else if (called_off)
		power_may_be_cut(core, index);
	else
		failed(core, index);
}

void fencing_ended(struct core *core, const struct core_event *event)
{
	int index = model_node(core, event->fence.nodeid);
	enum fencing_phase phase;
	struct node *node;

	if (index == CORE_NONE || core->nodes[index].fence_id != event->fence.id ||
	    event->fence.id == 0)
		return;
	node = &core->nodes[index];
	phase = node->fencing;
	node->fence_id = 0;
	node->fencing = FENCING_IDLE;
	if (phase == FENCING_CUTS && node->cut_until_ms != 0 && core->now_ms >= node->cut_until_ms)
		phase = FENCING_CALLED_OFF; /* it has given up by itself */
	if (phase == FENCING_CUTS)
		node->fence_ordered = false; /* it is carried out now */
	switch (phase) {
	case FENCING_IDLE:
	case FENCING_SPARED:
		break; /* no agent was at work */
	case FENCING_LOOKS:
	case FENCING_LOOKS_AGAIN:
		looked(core, index, phase == FENCING_LOOKS_AGAIN, event->fence.ok,
		       event->fence.off);
		break;
	case FENCING_CUTS:
	case FENCING_CALLED_OFF:
		cut_ended(core, index, phase == FENCING_CALLED_OFF, event->fence.ok);
		break;
	case FENCING_SWITCHES_ON:
		power_ended(core, index, event->fence.ok);
		break;
	}
}
