/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which node fences a lost one first.
 *
 * If several nodes are left, all decide alike, by what each has told. First come those that can
 * fence: they have met the lost node, are not about to end, and no fence agent has just failed
 * there. Among equals the lower nodeid comes first. The first one fences at once. Each next one
 * waits for as long as an agent may take, so that two do not work on one node without need. So
 * there is always a node whose turn comes, whatever holds up the others.
 *
 * Two nodes that have lost each other must not switch each other off. A board cuts the power some
 * seconds after it was told to, even if the sender is off by then. So the two take turns, by a
 * timetable that both count from the moment in which they lost each other. A node begins to cut
 * the power only in its own turn, and early enough for it to be gone before the next turn begins.
 * So it does not matter when a board can be reached. Later turns are longer: by then the clocks of
 * the nodes may differ more.
 *
 * The first turn is for the node that holds the services, the second one for the node that knows
 * the other one to hold them. Just after a service was released or acquired, only one of them may
 * know that. So a node that is sure of neither has the third turn or the fourth one. Then they
 * begin anew. Later turns last for minutes. So from the second round on, an operator's order may
 * use every turn that cannot be the other node's.
 *
 * A node that was about to end its daemon or to be reset fences nobody, so the other one takes the
 * first turn if it has heard that. The next daemon there is not sure whether it has.
 *
 * Some nodes wait for longer, so that the other one can go first:
 *   the holder, if one of its services has just failed: its own cables may be out;
 *   the one that is not the holder, if no board could be reached at first;
 *   one that has noticed the loss late, and does not know when the timetable began.
 */
#include "turn.h"

#include "disk.h"
#include "failures.h"
#include "fence_agent.h"
#include "intent.h"
#include "maintenance.h"
#include "message.h"
#include "phase.h"
#include "sole.h"
#include "storing.h"
#include "takeover_times.h"
#include "view.h"

#include <string.h>

enum {
	TURN_MAX_MS = 5 * 60 * 1000, /* so much longer than the first turn the later ones are */
	SLOW_MS = 2000,		     /* an agent that answers before is as it always is */
	ROUND = 4,		     /* turns */
	NOT_KNOWN = 1 << 20,
};

bool turn_concerns(const struct core *core, int index)
{
	service_each(core, service)
		if (model_lists(service, index) && !maintenance_is_on(service))
			return true;
	return false;
}

void turn_forget(struct node *node)
{
	memset(node->met, 0, sizeof(node->met));
}

void turn_met(struct node *node, uint32_t nodeid)
{
	unsigned i = 0;

	while (i < CORE_NODES && node->met[i] != 0 && node->met[i] != nodeid)
		i++;
	if (i < CORE_NODES)
		node->met[i] = nodeid;
}

void turn_note_met(struct core *core, int index)
{
	struct core_durable_node *node = intent_node(core, core->nodes[index].nodeid);

	if (!node || node->met || index == core->self)
		return;
	node->met = true;
	storing_begin(core);
}

bool turn_has_met(const struct core *core, int index)
{
	const struct core_durable_node *node = model_remembered(core, index);

	return core->nodes[index].seen || (node && node->met);
}

static bool has_met(const struct node *node, uint32_t nodeid)
{
	for (unsigned i = 0; i < CORE_NODES; i++)
		if (node->met[i] == nodeid)
			return true;
	return false;
}

static bool can_fence(const struct core *core, int member, int lost)
{
	const struct node *node = &core->nodes[member];

	return has_met(node, core->nodes[lost].nodeid) && !node->state.ending &&
	       !node->state.fence_failed;
}

uint64_t turn_wait_ms(const struct core *core, int lost)
{
	bool ours = can_fence(core, core->self, lost);
	uint64_t before = 0;

	node_each(core, i) {
		bool theirs = can_fence(core, i, lost);

		if (i == core->self || !view_counts(core, i))
			continue;
		before += theirs != ours ? theirs : core->nodes[i].nodeid < core->settings.nodeid;
	}
	return before * fence_agent_ms(core, lost);
}

/* To cut its power, as last measured. */
static uint32_t cut_took_ms(const struct core *core, int index)
{
	const struct core_durable_node *node = model_remembered(core, index);

	return node && node->cut.value != 0 ? node->cut.value : CONFIG_CUT_MS / 5 * 4;
}

/* With a quarter more, as the next time it may take longer. */
static uint64_t cut_takes_ms(const struct core *core, int index)
{
	uint32_t took_ms = cut_took_ms(core, index);

	return took_ms + took_ms / 4;
}

/* All nodes remember the last measurement, so that two that lose each other count alike. A much
   shorter one counts only when it comes twice: once, the node may just have lost its power by
   itself. */
void turn_measured(struct core *core, int index, uint64_t time_ms)
{
	struct core_durable_node *node = intent_node(core, core->nodes[index].nodeid);
	uint32_t value = (uint32_t)(time_ms < TURN_MAX_MS ? time_ms : TURN_MAX_MS);
	uint32_t known = cut_took_ms(core, index), before = core->nodes[index].short_cut_ms;
	bool is_short = value < known / 2;

	core->nodes[index].short_cut_ms = is_short ? value : 0;
	if (node && (value > known || (is_short && before != 0)))
		intent_set(core, &node->cut, value > before ? value : before);
}

/* The agent may need longer now than when that was measured. */
static uint64_t needed_ms(const struct core *core, int lost)
{
	uint64_t answer_ms = core->nodes[lost].answer_ms;

	if (answer_ms < SLOW_MS)
		answer_ms = 0;
	return cut_takes_ms(core, lost) + core->settings.token_ms +
	       (answer_ms < TURN_MAX_MS ? answer_ms : TURN_MAX_MS);
}

/* When a turn ends that began then. */
static uint64_t end_ms(const struct core *core, int lost, uint64_t begins_ms)
{
	uint64_t ours_ms = cut_takes_ms(core, core->self), theirs_ms = cut_takes_ms(core, lost);
	uint64_t longer_ms = (begins_ms - core->nodes[lost].out_ms) / 4;

	return begins_ms + (longer_ms < TURN_MAX_MS ? longer_ms : TURN_MAX_MS) +
	       takeover_fencing_delay_ms(core->config, core->settings.token_ms,
					 ours_ms > theirs_ms ? ours_ms : theirs_ms);
}

/* The turn of a node that is not sure who holds the services. */
static unsigned unsure_turn(uint32_t nodeid, uint32_t other)
{
	return nodeid < other ? 2 : 3;
}

/* Who holds a service, as far as this node is sure: this one, the other one, or CORE_NONE. */
typedef int holder_fn(const struct core *core, const struct service *service, int other);

/* The first turn, or the second one, and so on; see above. */
static unsigned turn_by(const struct core *core, int other, holder_fn *holder_of)
{
	/* If they hold equally many, the lower nodeid goes first. */
	unsigned ours = core->settings.nodeid < core->nodes[other].nodeid;
	unsigned theirs = !ours, services = 0;

	service_each(core, service) {
		int holder;

		if (!model_lists(service, other))
			continue;
		holder = holder_of(core, service, other);
		services++;
		ours += holder == core->self ? 2 : 0;
		theirs += holder == other ? 2 : 0;
	}
	if (ours > services)
		return 0;
	if (theirs > services)
		return 1;
	return unsure_turn(core->settings.nodeid, core->nodes[other].nodeid);
}

/* A service counts for its holder once the other node knows of that. */
static int known_holder(const struct core *core, const struct service *service, int other)
{
	if (service->claim.node == core->self &&
	    !model_reached(core->nodes[other].acknowledged, service->start_sequence))
		return CORE_NONE;
	return service->claim.node;
}

/* No daemon was here at the loss. What the last one has released, the other node may have acquired
   since. */
static int remembered_holder(const struct core *core, const struct service *service, int other)
{
	if (phase_claims(service->phase) || disk_may_be_held(service) ||
	    sole_is_left(core, service))
		return core->self;
	return service->durable->last_epoch == service->durable->epoch ? CORE_NONE : other;
}

/* If it is not known when the node was lost, the first round passes. */
static unsigned first_turn(const struct core *core, int lost)
{
	if (core->nodes[lost].fencing_turn != NOT_KNOWN)
		return core->nodes[lost].fencing_turn;
	return ROUND + turn_by(core, lost, remembered_holder);
}

/* The other one was already cutting our power when we came back. */
uint64_t turn_doomed_until_ms(const struct core *core)
{
	return core->doomed_ms == 0 ? 0 : core->doomed_ms + cut_takes_ms(core, core->self);
}

/* It may have missed us until it came, or while we stood still. */
uint64_t turn_untold_until_ms(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];
	uint64_t back_ms = node->since_ms > core->held_up_ms ? node->since_ms : core->held_up_ms;

	if (node->speaks == 0 ||
	    (node->speaks >= CUT_PROTOCOL && core->settings.protocol >= CUT_PROTOCOL))
		return 0;
	return back_ms + cut_takes_ms(core, core->self);
}

/* If we are sure to hold the services, the other node knows that. Otherwise it may be unsure.
   If we are unsure, or no daemon was here at the loss, we cannot tell what it knows. */
static bool may_be_theirs(const struct core *core, int lost, unsigned turn)
{
	unsigned ours = first_turn(core, lost) % ROUND;
	unsigned unsure = unsure_turn(core->settings.nodeid, core->nodes[lost].nodeid);

	if (ours == unsure || core->nodes[lost].fencing_turn == NOT_KNOWN)
		return turn % ROUND != unsure;
	if (ours == 0)
		return turn % ROUND == 1;
	return turn % ROUND == 0 ||
	       turn % ROUND == unsure_turn(core->nodes[lost].nodeid, core->settings.nodeid);
}

static bool may_use(const struct core *core, int lost, unsigned turn)
{
	unsigned first = first_turn(core, lost);

	if (turn < first)
		return false;
	return (turn - first) % ROUND == 0 || (core->nodes[lost].fence_ordered && turn >= ROUND &&
					       !may_be_theirs(core, lost, turn));
}

uint64_t turn_next_ms(const struct core *core, int lost, uint64_t from_ms)
{
	const struct node *node = &core->nodes[lost];
	uint64_t begins_ms = node->out_ms;
	bool yields = node->lets_pass;

	if (from_ms < turn_doomed_until_ms(core))
		from_ms = turn_doomed_until_ms(core);
	if (from_ms < node->no_turn_ms)
		from_ms = node->no_turn_ms;
	for (unsigned turn = 0;; turn++) {
		uint64_t at_ms = from_ms > begins_ms ? from_ms : begins_ms;

		yields = yields && (turn % ROUND != 0 || begins_ms < node->spared_ms);
		begins_ms = end_ms(core, lost, begins_ms);
		if (may_use(core, lost, turn) && !yields &&
		    at_ms + needed_ms(core, lost) <= begins_ms)
			return at_ms;
	}
}

/* Of the time in which we may begin, half is left to the agent, or more if it is a slow one. */
static uint64_t sparing_ms(const struct core *core, int lost, uint64_t time_ms)
{
	uint64_t order_ms = takeover_order_ms(fence_agent_usual_ms(core, lost));

	if (order_ms < time_ms / 2)
		return time_ms / 2;
	return order_ms < time_ms ? time_ms - order_ms : 0;
}

uint64_t turn_before_theirs_ms(const struct core *core, int lost, uint64_t from_ms)
{
	uint64_t ours_ms = core->nodes[lost].out_ms, theirs_ms = end_ms(core, lost, ours_ms);

	if (core->nodes[lost].fencing_turn != 0 || view_size(core) > 1)
		return from_ms;
	while (end_ms(core, lost, theirs_ms) + core->settings.token_ms <= from_ms)
		for (unsigned turn = 0; turn < ROUND; turn++) {
			ours_ms = theirs_ms;
			theirs_ms = end_ms(core, lost, ours_ms);
		}
	if (ours_ms + needed_ms(core, lost) < theirs_ms)
		ours_ms += sparing_ms(core, lost, theirs_ms - needed_ms(core, lost) - ours_ms);
	return from_ms < ours_ms ? from_ms : ours_ms;
}

bool turn_awaits_cut(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	return fence_agent_cuts(core, index) ||
	       (node->cut_ordered_ms != 0 &&
		core->now_ms < node->cut_ordered_ms + 2 * cut_takes_ms(core, index));
}

uint64_t turn_ends_ms(const struct core *core, int lost, uint64_t begun_ms)
{
	uint64_t at_ms = core->nodes[lost].out_ms;

	do
		at_ms = end_ms(core, lost, at_ms);
	while (at_ms <= begun_ms);
	return at_ms - cut_takes_ms(core, lost) - core->settings.token_ms;
}

/* A service that we hold has failed here, or its clients cannot reach it. */
static bool is_in_trouble(const struct core *core)
{
	service_each(core, service) {
		if (service->claim.node == core->self &&
		    (service->mending || service->carrier == CARRIER_LOST ||
		     (service->phase != PHASE_ACTIVE && failures_count(core, service) > 0)))
			return true;
	}
	return false;
}

/* What was on its way when a node was lost may be delivered only together with the new ring. */
static bool came_with_the_ring(const struct core *core)
{
	return core->now_ms < core->held_up_ms + core->settings.token_ms / 4 &&
	       core->held_up_for_ms < model_new_ring_ms(core) + core->settings.token_ms / 4;
}

/* Corosync or this daemon stood still: the other node has noticed the loss much earlier. */
static bool is_late(const struct core *core)
{
	uint64_t notice_ms =
		core->config->state_interval_ms + model_new_ring_ms(core) + CONFIG_PROMPT_MS;

	return core->now_ms > core->echo_ms + notice_ms ||
	       (core->held_up_ms != 0 && core->now_ms < core->held_up_ms + notice_ms &&
		!came_with_the_ring(core));
}

/* The node that is lost now may have been fencing those that were lost a moment ago. */
static void suspect_left_off(struct core *core)
{
	node_each(core, i) {
		struct node *node = &core->nodes[i];

		if (!node->present && !node->goodbye && node->seen && turn_concerns(core, i) &&
		    node->since_ms < core->now_ms &&
		    core->now_ms < node->since_ms + fence_agent_ms(core, i))
			node->left_off = true;
	}
}

void turn_remember(struct core *core, int index)
{
	const struct node *node = &core->nodes[index];
	struct core_durable_node *durable = intent_node(core, node->nodeid);
	uint64_t lost_ms = node->in_ring ? 0 : node->out_ms;

	if (!durable || index == core->self || durable->lost_ms == lost_ms)
		return;
	durable->lost_ms = lost_ms;
	durable->lost_ring = core->ring.seq;
	durable->turn = node->fencing_turn;
	storing_begin(core);
}

/* An earlier daemon here has met the node, and lost it. In another ring than then, the node may
   have been back in between, and counts from another loss. So a whole round passes first. But if it
   was not, only the old timetable is safe. */
bool turn_missing(struct core *core, int index)
{
	const struct core_durable_node *durable = model_remembered(core, index);
	struct node *node = &core->nodes[index];
	uint64_t round_ms = core->now_ms;

	node->out_ms = core->now_ms;
	node->fencing_turn = NOT_KNOWN;
	if (!durable || durable->lost_ms == 0)
		return false;
	for (unsigned i = 0; i < ROUND; i++)
		round_ms = end_ms(core, index, round_ms);
	node->out_ms = durable->lost_ms;
	node->fencing_turn = durable->turn;
	if (durable->lost_ring == core->ring.seq)
		return true;
	node->no_turn_ms = round_ms;
	return false;
}

void turn_lost(struct core *core, int index)
{
	struct node *node = &core->nodes[index];

	if (core->self == CORE_NONE || index == core->self)
		return;
	if (!node->goodbye)
		suspect_left_off(core);
	node->no_turn_ms = 0;
	if (core->ending || core->reset_ms != 0)
		node->fencing_turn = unsure_turn(core->settings.nodeid, node->nodeid);
	else
		node->fencing_turn = node->state.ending ? 0 : turn_by(core, index, known_holder);
	if (node->fencing_turn == 0 && is_in_trouble(core))
		node->fencing_turn += ROUND;
	if (is_late(core))
		node->fencing_turn += ROUND;
}
