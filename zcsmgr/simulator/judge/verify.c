/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks the promises (docs/promises.md) against the cluster's true state, not a core's beliefs. */
#include "internal.h"

enum {
	ASK_MS = 3000,	 /* how often a node is asked `why` */
	CALM_MS = 10000, /* a service must be acquired less than SIM_ACQUIRED times in it */
	FLOOD = 200,	 /* events of one node within that time, for every two services */
	DEAF_MS = 5000,	 /* after this time without a message a node knows that corosync hangs */
	THAW_MS = 25000, /* for two connected nodes to resolve suspended I/O */
};

/* One of the service's resources from this one on is in use on the node, whatever its daemon
   thinks. */
static bool runs_from(const struct sim *sim, int node, int service, unsigned first)
{
	const struct service_config *config = &sim->config->services[service];
	const struct machine *machine = &sim->machines[node];

	for (unsigned i = first; i < config->resource_count; i++)
		if (!machine->leftover[service][i] &&
		    (sim_is_up(sim, node, service, (int)i) ||
		     (machine->power && machine->up[service][i] != RES_DOWN)))
			return true;
	return false;
}

bool runs_any(const struct sim *sim, int node, int service)
{
	return runs_from(sim, node, service, 0);
}

/* S1: never two. */
static void verify_never_two(struct sim *sim, int service)
{
	int first = CORE_NONE;

	for (int i = 0; i < (int)sim->cluster.node_count; i++) {
		if (!runs_any(sim, i, service) || sim->machines[i].zombie)
			continue;
		if (first != CORE_NONE)
			broken(sim, "S1", "%s runs on %s and on %s",
			       sim->config->services[service].name, name_of(sim, first),
			       name_of(sim, i));
		first = i;
	}
}

static void note_runs(struct sim *sim, int service)
{
	for (int i = 0; i < (int)sim->cluster.node_count; i++) {
		if (runs_any(sim, i, service)) {
			sim->run_by[service] |= node_bit(i);
		} else if (sim->run_by[service] & node_bit(i)) {
			sim->run_by[service] &= ~node_bit(i);
			sim->machines[i].by_hand[service] = false;
			sim->run_ms[service][i] = sim->now_ms;
		}
	}
}

static void count_moves(struct sim *sim, int service)
{
	int holder = sim_holder(sim, service);

	if (holder == CORE_NONE || holder == sim->last_holder[service])
		return;
	if (sim->last_holder[service] != CORE_NONE)
		sim->numbers.moves++;
	sim->last_holder[service] = holder;
	story(sim, holder, "serves %s", sim->config->services[service].name);
}

/* L2: no ping-pong, also if the service does not get so far that it serves. */
void verify_acquired(struct sim *sim, int service)
{
	uint64_t *acquired_ms = sim->acquired_ms[service];
	unsigned oldest = sim->acquired[service]++ % SIM_ACQUIRED;

	if (acquired_ms[oldest] != 0 && sim->now_ms < acquired_ms[oldest] + CALM_MS)
		broken(sim, "L2", "%s is acquired again and again",
		       sim->config->services[service].name);
	acquired_ms[oldest] = sim->now_ms;
}

/* Powering a fenced node on again needs no reason of its own. */
static bool fences(const struct core_update *update)
{
	for (unsigned i = 0; i < update->fence_count; i++)
		if (update->fences[i].action == FENCE_OFF)
			return true;
	return false;
}

/* S6: a flood of events would hide the reason. */
static void verify_no_flood(struct sim *sim, int node, unsigned records)
{
	struct machine *machine = &sim->machines[node];

	if (sim->now_ms >= machine->records_ms + CALM_MS) {
		machine->records_ms = sim->now_ms;
		machine->records = 0;
	}
	machine->records += records;
	if (machine->records > FLOOD * ((sim->config->service_count + 1) / 2))
		broken(sim, "S6", "%s floods its event log", name_of(sim, node));
}

/* S6: every decision explains itself: a daemon that starts or fences something must log why. */
void verify_explained(struct sim *sim, int node, const struct core_update *update)
{
	unsigned acts = fences(update);

	verify_no_flood(sim, node, update->record_count);

	for (unsigned i = 0; i < update->operation_count; i++)
		acts += update->operations[i].operation == OPERATION_START;
	if (acts > 0 && update->record_count == 0)
		broken(sim, "S6", "%s acts without logging a reason", name_of(sim, node));
}

/* Something of the service, maybe its address, is on a node that does not have it. */
static bool was_left(const struct sim *sim, int service)
{
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		for (unsigned j = 0; j < sim->config->services[service].resource_count; j++)
			if (sim->machines[i].leftover[service][j])
				return true;
	return false;
}

/* `why` must not call a node that serves a foreign machine: the operator would stop it. */
static void verify_alarm(struct sim *sim, int service, const struct core_service_status *status)
{
	const struct machine *asked = &sim->machines[sim->asked_node];

	if (machine_is_stalled(asked) || asked->daemon_frozen)
		return; /* its daemon answers no command */
	if (was_left(sim, service))
		return; /* the warning is right: a node has the address without the service */
	for (unsigned i = 0; i < status->why_count; i++) {
		if (status->why[i].code != REASON_WHY_FOREIGN || sim->foreign[service] || sim->lied)
			continue;
		for (int j = 0; j < (int)sim->cluster.node_count; j++)
			if (resource_serves(sim, j, service))
				broken(sim, "S6",
				       "%s reports %s, which serves %s, as a foreign machine",
				       name_of(sim, sim->asked_node), name_of(sim, j),
				       sim->config->services[service].name);
	}
}

/* The reason has a number if it advises a node. The command needs the daemons of both. */
static void verify_choices(struct sim *sim, int service, const struct core_service_status *status)
{
	for (int i = 0; i < 2; i++) {
		int node = sim->volumes[service].nodes[i];

		if (node == CORE_NONE || !daemon_runs(sim, node) ||
		    machine_has_stalled_part(&sim->machines[node]))
			return;
	}
	for (unsigned i = 0; i < status->why_count; i++)
		if (status->why[i].code == REASON_WHY_ROLLED_BACK_CHOICE &&
		    status->why[i].number != 0)
			verify_advice(sim, service, (int)status->why[i].node - 1);
}

/* S6: `why` has an answer at any time, whatever the state of a service. */
static void verify_why(struct sim *sim)
{
	const struct core_status *status;

	if (sim->now_ms < sim->asked_ms + ASK_MS)
		return;
	sim->asked_ms = sim->now_ms;
	sim->asked_node = (sim->asked_node + 1) % (int)sim->cluster.node_count;
	status = sim_status(sim, sim->asked_node);
	for (int i = 0; status && i < (int)sim->config->service_count; i++) {
		if (status->services[i].why_count == 0)
			broken(sim, "S6", "%s gives no reason for the state of %s",
			       name_of(sim, sim->asked_node), sim->config->services[i].name);
		verify_alarm(sim, i, &status->services[i]);
		if (machine_has_working_daemon(&sim->machines[sim->asked_node]))
			verify_choices(sim, i, &status->services[i]);
	}
}

/* Corosync delivers nothing from the loss of any member until it has a new ring and its votes. */
static bool has_a_ring(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	return corosync_is_intact(sim, node) && machine->quorate_ring.seq == machine->ring.seq;
}

/* Its daemon has all that it needs to decide, and does what it decides. */
static bool is_well(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	for (unsigned i = 0; i < sim->fail_count; i++)
		if (sim->fails[i].node == node && sim->fails[i].times > 0)
			return false;
	for (unsigned i = 0; i < SIM_CHILDREN; i++)
		if (machine->children[i].used && machine->children[i].stuck)
			return false;
	if (machine->zombie) /* its replica is stale, so its I/O must stay suspended */
		return false;
	/* No replica is outdated for a node that is being powered off, or may still be. */
	if (sim->now_ms < machine->off_pending_ms)
		return false;
	for (unsigned i = 0; i < sizeof(sim->agents) / sizeof(sim->agents[0]); i++)
		if (sim->agents[i].used && sim->agents[i].target == node &&
		    sim->agents[i].action == FENCE_OFF)
			return false;
	return machine_has_working_daemon(machine) && machine->quorate && has_a_ring(sim, node) &&
	       !machine->store_fails && !machine->drbd_hung;
}

/* A node that was paused may have been replaced, and a peer with an old state file cannot tell. The
   operator then chooses a replica, as docs/virtual-machines.md says. */
static bool awaits_choice(const struct sim *sim, int node, int peer)
{
	return sim->machines[node].woken_ms != 0 && (sim->old_state & node_bit(peer));
}

/* The users wait for a disk that has lost its peer, though nothing else is wrong. */
static bool waits_in_vain(const struct sim *sim, int service)
{
	const struct volume *volume = &sim->volumes[service];
	int a = volume->nodes[0], b = volume->nodes[1];

	for (int i = 0; i < 2; i++) {
		const struct side *side = &volume->sides[i];

		/* The other side may not have noticed yet that the connection is gone. */
		if ((side->suspended & FOR_PEER) && volume->sides[1 - i].link == STORAGE_CONNECTED)
			continue;
		if (side->suspended && resource_serves(sim, volume->nodes[i], service) &&
		    side->disk == STORAGE_UPTODATE)
			return is_well(sim, a) && is_well(sim, b) && !sim->ring_cut[a][b] &&
			       !sim->ring_cut[b][a] &&
			       !awaits_choice(sim, volume->nodes[i], volume->nodes[1 - i]);
	}
	return false;
}

/* L1: suspended I/O resumes without help. After a change of membership, the nodes first wait for a
   third daemon, which counts as hung only when Corosync would have missed its node. */
static void verify_frozen(struct sim *sim, int service)
{
	uint64_t third_ms = sim->cluster.node_count > 2 ? 3ULL * sim->cluster.token_ms : 0;

	if (sim->volumes[service].nodes[0] == CORE_NONE || !waits_in_vain(sim, service)) {
		sim->frozen_ms[service] = 0;
		return;
	}
	if (sim->frozen_ms[service] == 0)
		sim->frozen_ms[service] = sim->now_ms;
	if (sim->now_ms >= sim->frozen_ms[service] + THAW_MS + third_ms)
		broken(sim, "L1", "DRBD I/O of %s stays suspended although both nodes are healthy",
		       sim->config->services[service].name);
}

void verify(struct sim *sim)
{
	verify_why(sim);
	verify_cut_off(sim);
	verify_proofs(sim);
	for (int i = 0; i < (int)sim->cluster.node_count; i++) {
		verify_replaced(sim, i);
		verify_power_on(sim, i);
	}
	for (int i = 0; i < (int)sim->config->service_count; i++)
		verify_frozen(sim, i);
	if (!sim->changed)
		return;
	sim->changed = false;
	for (int i = 0; i < (int)sim->config->service_count; i++) {
		verify_never_two(sim, i);
		note_runs(sim, i);
		count_moves(sim, i);
	}
}

bool starts_any(const struct sim *sim, int node, int service)
{
	const struct machine *machine = &sim->machines[node];

	for (unsigned i = 0; i < SIM_CHILDREN; i++)
		if (machine->power && machine->children[i].used &&
		    machine->children[i].operation.service == service &&
		    machine->children[i].operation.operation == OPERATION_START &&
		    !machine->children[i].cancelled)
			return true;
	return false;
}

/* The disk is Primary but not in use, and connected: DRBD refuses a second Primary by itself. */
static bool is_only_primary(const struct sim *sim, int node, int service)
{
	const struct volume *volume = &sim->volumes[service];

	if (volume_side(sim, node, service) == CORE_NONE || runs_from(sim, node, service, 1))
		return false;
	return volume->sides[0].link == STORAGE_CONNECTED &&
	       volume->sides[1].link == STORAGE_CONNECTED;
}

/* DRBD notices the lost connection before the disk becomes Primary. */
static bool is_promoted_in_vain(const struct sim *sim, int node, int service)
{
	const struct volume *volume = &sim->volumes[service];
	int side = volume_side(sim, node, service);

	return side != CORE_NONE && volume->sides[side].role == STORAGE_SECONDARY &&
	       is_half_connected(volume, side);
}

/*
 * S4: release before acquire. Another node may still be promoting its disk: DRBD allows only one
 * Primary, and the core checks the right to start once more after a promotion.
 */
void verify_start(struct sim *sim, int node, int service)
{
	verify_replacing(sim, node, service);
	for (int i = 0; i < (int)sim->cluster.node_count; i++) {
		bool has_disk = sim->volumes[service].nodes[0] != CORE_NONE;

		if (i == node || sim->machines[i].zombie ||
		    !(runs_any(sim, i, service) || (starts_any(sim, i, service) && !has_disk)))
			continue;
		if (is_promoted_in_vain(sim, node, service) || is_only_primary(sim, i, service))
			excuse(sim, EXCUSE_REFUSED_PROMOTION);
		else
			broken(sim, "S4", "%s starts %s while %s still runs some of its resources",
			       name_of(sim, node), sim->config->services[service].name,
			       name_of(sim, i));
	}
	/* S1: other nodes rely on the watchdog of a node that starts something. */
	if (has_leases(sim) && sim->machines[node].watchdog_ms != 0 &&
	    !machine_is_guarded(sim, node))
		broken(sim, "S1",
		       "%s starts %s, but its watchdog would be disarmed if its daemon died",
		       name_of(sim, node), sim->config->services[service].name);
}

void verify_released(struct sim *sim, int node, int service)
{
	sim->machines[node].began[service] = false;
}

/* S5: a node self-fences only if it runs a service, or has claimed one and not released it. A
   killed start may have left something, and a lease may end in a pause before the first start. A
   daemon's decision is final, so it is judged when it is made. */
void verify_reset(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];
	bool has_woken =
		machine->woken_ms != 0 &&
		sim->now_ms < machine->woken_ms + sim->config->watchdog_timeout_ms + DEAF_MS;
	bool unreleased = false;

	if (machine->self_fencing_life == machine->life)
		return;
	machine->self_fencing_life = machine->life;
	for (int i = 0; i < (int)sim->config->service_count; i++) {
		if (runs_any(sim, node, i))
			return;
		unreleased = unreleased || machine->began[i] ||
			     (has_woken && machine->durable.services[i].held_epoch != 0);
	}
	if (unreleased)
		excuse(sim, EXCUSE_UNFINISHED_RELEASE);
	else
		broken(sim, "S5", "%s self-fences although it runs nothing", name_of(sim, node));
}

/* S5: a node whose own corosync is hung knows nothing of the others, so it powers off no node that
   serves. The operator may. */
void verify_fence(struct sim *sim, int node, int target)
{
	if (sim->machines[node].fence_requests[target] != 0 ||
	    machine_is_stalled(&sim->machines[target]) ||
	    sim->now_ms < sim->machines[node].last_delivery_ms + DEAF_MS)
		return;
	for (int i = 0; i < (int)sim->config->service_count; i++)
		if (resource_serves(sim, target, i))
			broken(sim, "S5",
			       "%s receives no messages, but powers off %s, which serves %s",
			       name_of(sim, node), name_of(sim, target),
			       sim->config->services[i].name);
}
