/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * L1: whether the operator may have to choose a replica, by docs/virtual-machines.md. There must be
 * a cause for a full resync, and no node that serves and has been running throughout.
 */
#include "internal.h"

enum {
	LASTING_MS = 30000,
	PASSING_MS = 180000,
	/* Those times count from the last stamp, which may be 10 s older than the fault. And the
	   pair is observed only every few seconds. */
	EARLIER_MS = 15000,
};

static bool can_watch(const struct sim *sim, int node, int peer)
{
	const struct machine *machine = &sim->machines[node];

	return daemon_runs(sim, node) && machine->corosync && !machine_has_stalled_part(machine) &&
	       !machine->store_fails && (machine->ring_nodes & node_bit(peer)) &&
	       corosync_reaches(sim, node, peer);
}

/* DRBD shows a connection, or could connect without a daemon here. */
static bool may_replicate(const struct sim *sim, const struct volume *volume, int index)
{
	const struct machine *machine = &sim->machines[volume->nodes[index]];
	const struct side *side = &volume->sides[index];

	return machine->power && side->configured && !side->held &&
	       (side->link == STORAGE_CONNECTED || !machine_has_working_daemon(machine));
}

void verify_watching(struct sim *sim, int service)
{
	const struct volume *volume = &sim->volumes[service];
	struct watch *watch = &sim->watches[service];
	bool is_watched = true, is_exposed = false, was_whole = watch->is_whole;
	uint64_t limit_ms = PASSING_MS;

	for (int i = 0; i < 2; i++) {
		const struct machine *machine = &sim->machines[volume->nodes[i]];

		is_watched = is_watched && can_watch(sim, volume->nodes[i], volume->nodes[1 - i]);
		is_exposed = is_exposed || may_replicate(sim, volume, i);
		if (machine->store_fails || !machine->wanted)
			limit_ms = LASTING_MS;
	}
	if (is_watched || !is_exposed)
		watch->watched_ms = sim->now_ms;
	else if (sim->now_ms + EARLIER_MS >= watch->watched_ms + limit_ms)
		sim->was_unwatched = true;
	watch->is_whole = is_watched && sim_is_in_sync(sim, service);
	if (!watch->is_whole || !was_whole)
		return;
	watch->whole_ms = sim->now_ms;
	for (int i = 0; i < 2; i++)
		watch->lives[i] = sim->machines[volume->nodes[i]].life;
}

/* The node serves, its daemon has run without a pause since the pair was last whole, and its peer
   has not written alone. */
static bool resyncs_its_peer(struct sim *sim, int service, int index)
{
	const struct volume *volume = &sim->volumes[service];
	const struct watch *watch = &sim->watches[service];
	int node = volume->nodes[index];

	return daemon_runs(sim, node) && sim->machines[node].life == watch->lives[index] &&
	       sim->machines[node].woken_ms < watch->whole_ms &&
	       resource_serves(sim, node, service) && !volume->sides[index].suspended &&
	       !sim_status(sim, node)->services[service].maintenance &&
	       volume->sides[1 - index].bitmap == 0;
}

bool verify_may_choose(struct sim *sim, int service)
{
	bool has_cause = sim->was_unwatched || (sim->loss_accepted && sim->old_state != 0);

	return has_cause && !resyncs_its_peer(sim, service, 0) &&
	       !resyncs_its_peer(sim, service, 1);
}
