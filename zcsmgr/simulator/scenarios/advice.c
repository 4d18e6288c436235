/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * An operator who does what `zcsmgr why` advises, as its texts and the manual say. The operator
 * confirms nothing untrue, and starts a lost node rather than give it up.
 */
#include "internal.h"

/* A reason, and the node that gave it. */
struct advice {
	int asked, service;
	enum reason_code code;
	int node; /* that the reason names; CORE_NONE: none */
	uint64_t number;
};

static bool act(struct sim *sim, enum sim_verb verb, int node)
{
	struct sim_action action = {.verb = verb, .node = node, .other = CORE_NONE};

	return sim_act(sim, &action);
}

static bool command(struct sim *sim, const struct advice *advice, enum sim_verb verb, int node)
{
	struct sim_action action = {.verb = verb,
				    .node = advice->asked,
				    .other = node,
				    .service = verb == SIM_ONLINE ? CORE_NONE : advice->service,
				    .resource = CORE_NONE};

	return sim_act(sim, &action);
}

static bool reset(struct sim *sim, int node)
{
	return act(sim, SIM_CRASH, node) && act(sim, SIM_BOOT, node);
}

/* Starts the node, or zcsmgr on it. False: both are running, or the node is beyond repair. */
static bool start_node(struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	if (!machine->power)
		return !machine->dead && !machine->bmc_dead && act(sim, SIM_BOOT, node);
	if (machine_is_stalled(machine))
		return reset(sim, node);
	return machine->booted && !machine->core && act(sim, SIM_START_DAEMON, node);
}

static bool start_or_confirm(struct sim *sim, const struct advice *advice, int node)
{
	const struct core_status *status;

	if (node == CORE_NONE)
		return false;
	if (start_node(sim, node))
		return true;
	status = sim_status(sim, advice->asked);
	for (unsigned i = 0; i < status->node_count && !sim->machines[node].power; i++) {
		const struct core_node_status *lost = &status->nodes[i];

		if (lost->nodeid == (uint32_t)node + 1)
			return command(sim, advice,
				       lost->needs_accepted_loss ? SIM_ACCEPT_LOSS
								 : SIM_CONFIRM_DOWN,
				       node);
	}
	return false;
}

static int peer_of(const struct sim *sim, const struct advice *advice)
{
	int side = volume_side(sim, advice->asked, advice->service);

	return side == CORE_NONE ? CORE_NONE : sim->volumes[advice->service].nodes[1 - side];
}

/* The active node's replica can be discarded only after a stop, whose refusal advises ending
   maintenance. `why` then advises the start. */
static bool discard(struct sim *sim, const struct advice *advice, int node)
{
	verify_advice(sim, advice->service, node);
	if (!runs_any(sim, node, advice->service))
		return command(sim, advice, SIM_RECOVER, node);
	if (sim_status(sim, advice->asked)->services[advice->service].maintenance)
		return command(sim, advice, SIM_MAINTENANCE, CORE_NONE); /* off */
	return command(sim, advice, SIM_STOP, CORE_NONE);
}

/* Where zcsmgr names no node, the operator keeps the usable replica that was last written with
   acknowledged data. Of two equal ones, the operator keeps that of the active node. */
static int choose_loser(const struct sim *sim, int service)
{
	const struct volume *volume = &sim->volumes[service];
	unsigned last[2];

	for (int i = 0; i < 2; i++) {
		if (!volume->sides[i].consistent)
			return volume->nodes[i];
		last[i] = writer_last(sim, service, &volume->sides[i]);
	}
	if (last[0] == last[1])
		return volume->nodes[runs_any(sim, volume->nodes[1], service) ? 0 : 1];
	return volume->nodes[last[0] < last[1] ? 0 : 1];
}

/* The steps for two Outdated replicas. The first one is due when disks have been resynced. */
enum { OUTDATED_LOOK, OUTDATED_POWER_OFF, OUTDATED_ACCEPT, OUTDATED_BOOT };
enum { OUTDATED_LOOK_MS = 180000, OUTDATED_STEP_MS = 30000 };

static void queue_outdated(struct sim *sim, int service, unsigned step, uint64_t delay_ms)
{
	struct event *event = queue_add(sim, delay_ms, EVENT_OUTDATED, 0);

	event->service = service;
	event->number = step;
}

static bool begin_to_give_up(struct sim *sim, const struct advice *advice)
{
	verify_advice(sim, advice->service, advice->node);
	if (!act(sim, SIM_STOP_DAEMON, advice->node))
		return false;
	sim->giving_up = true;
	sim->giving_up_node = advice->node;
	queue_outdated(sim, advice->service, OUTDATED_POWER_OFF, OUTDATED_STEP_MS);
	return true;
}

static bool follow(struct sim *sim, const struct advice *advice)
{
	switch (advice->code) {
	case REASON_WHY_ROLLED_BACK_CHOICE:
		return advice->number != 0 && discard(sim, advice, advice->node);
	case REASON_WHY_SPLIT_BRAIN:
	case REASON_WHY_UNRELATED_DATA:
	case REASON_WHY_REPLICAS_DISAGREE:
		return discard(sim, advice, choose_loser(sim, advice->service));
	case REASON_WHY_CLEARANCE_CUT_OFF:
	case REASON_WHY_CLEARANCE_BLOCKED:
	case REASON_WHY_CLEARANCE_MANUAL:
	case REASON_WHY_CLEARANCE_BOOT:
	case REASON_WHY_CLEARANCE_QUORUM:
	case REASON_WHY_CLEARANCE_UNARMED:
	case REASON_WHY_SUSPENDED_ABSENT:
	case REASON_WHY_SUSPENDED_JUMP:
		return start_or_confirm(sim, advice, advice->node);
	case REASON_WHY_NO_QUORUM:
	case REASON_WHY_NO_CURRENT_COPY:
		return start_or_confirm(sim, advice, peer_of(sim, advice));
	case REASON_WHY_BOTH_OUTDATED:
		return begin_to_give_up(sim, advice);
	case REASON_WHY_DISK_HELD:
		return start_node(sim, advice->node);
	case REASON_WHY_SUSPENDED_HUNG: /* the node stays off: its disk may hang after a reset, too
					 */
		return act(sim, SIM_DIE, advice->node);
	case REASON_WHY_FENCE_ABANDONED:
	case REASON_WHY_STUCK:
		return reset(sim, advice->node);
	case REASON_WHY_NO_COROSYNC:
		return act(sim, SIM_START_COROSYNC, advice->asked);
	case REASON_WHY_STORE:
		return act(sim, SIM_STORE_FAILS, advice->node); /* off */
	case REASON_WHY_MAINTENANCE:
		return command(sim, advice, SIM_MAINTENANCE, CORE_NONE); /* off */
	case REASON_WHY_STOPPED:
		return command(sim, advice, SIM_START, CORE_NONE);
	case REASON_WHY_STANDBY:
		return command(sim, advice, SIM_ONLINE, advice->node);
	case REASON_WHY_BARRED:
		return command(sim, advice, SIM_CLEANUP, CORE_NONE);
	default:
		return false;
	}
}

static bool ask(struct sim *sim, int node, int service)
{
	struct core_service_status status; /* a copy, since every action asks again */

	if (!daemon_runs(sim, node) || machine_is_stalled(&sim->machines[node]) ||
	    sim->machines[node].daemon_frozen)
		return false;
	status = sim_status(sim, node)->services[service];
	for (unsigned i = 0; i < status.why_count; i++) {
		struct advice advice = {.asked = node,
					.service = service,
					.code = status.why[i].code,
					.node = (int)status.why[i].node - 1,
					.number = status.why[i].number};

		if (follow(sim, &advice))
			return true;
	}
	return false;
}

static bool gives(struct sim *sim, int node, int service, enum reason_code code)
{
	const struct core_status *status = sim_status(sim, node);

	for (unsigned i = 0; status && i < status->services[service].why_count; i++)
		if (status->services[service].why[i].code == code)
			return true;
	return false;
}

enum { CHOICE_MS = 60000, CHOICE_STEPS = 6 }; /* for a boot, and to stop, discard and start */

void advice_choose_later(struct sim *sim, int service, unsigned step)
{
	struct event *event = queue_add(sim, CHOICE_MS, EVENT_CHOICE, 0);

	event->service = service;
	event->number = step;
}

/* Follows the advice only if `why` asks for a choice between the replicas, and then to its end. */
void advice_choose(struct sim *sim, int service, unsigned step)
{
	int node = sim->volumes[service].nodes[0];

	if (node == CORE_NONE || step == CHOICE_STEPS)
		return;
	if ((gives(sim, node, service, REASON_WHY_ROLLED_BACK_CHOICE) &&
	     verify_may_choose(sim, service)) ||
	    (sim->numbers.operator_needed && gives(sim, node, service, REASON_WHY_STOPPED)))
		sim_follow_advice(sim, service);
	advice_choose_later(sim, service, step + 1);
}

static bool take_step(struct sim *sim, int service)
{
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (ask(sim, i, service))
			return true;
	/* `zcsmgr status` advises this for a node that is offline, or has no daemon. */
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (start_node(sim, i))
			return true;
	return false;
}

void sim_look_for_outdated(struct sim *sim)
{
	for (int i = 0; sim->disk_replaced && i < (int)sim->config->service_count; i++)
		queue_outdated(sim, i, OUTDATED_LOOK, sim->cluster.boot_ms + OUTDATED_LOOK_MS);
}

void advice_outdated(struct sim *sim, int service, unsigned step)
{
	struct advice advice = {.asked = CORE_NONE, .service = CORE_NONE};
	int node = sim->volumes[service].nodes[0];

	switch (step) {
	case OUTDATED_LOOK:
		if (node != CORE_NONE && gives(sim, node, service, REASON_WHY_BOTH_OUTDATED) &&
		    excuse(sim, EXCUSE_NO_COMPLETE_REPLICA))
			sim_follow_advice(sim, service);
		return;
	case OUTDATED_POWER_OFF:
		act(sim, SIM_CRASH, sim->giving_up_node);
		break;
	case OUTDATED_ACCEPT:
		command(sim, &advice, SIM_ACCEPT_LOSS, sim->giving_up_node);
		break;
	default:
		start_node(sim, sim->giving_up_node);
		sim->giving_up = false;
		return;
	}
	queue_outdated(sim, service, step + 1, OUTDATED_STEP_MS);
}

void sim_follow_advice(struct sim *sim, int service)
{
	if (sim->giving_up)
		return;
	story(sim, CORE_NONE, "the operator runs `zcsmgr why`");
	sim_explain(sim, service);
	sim->numbers.operator_needed = 1;
	if (take_step(sim, service))
		sim->numbers.advised_commands++;
}
