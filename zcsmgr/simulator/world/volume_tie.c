/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The tie-breaker of DRBD 9: a third peer without a disk. A Primary that loses it suspends its I/O
 * and calls the fence-peer handler, as for any other peer, although there is no replica that could
 * be stale.
 */
#include "internal.h"

bool tie_exists(const struct sim *sim, int service)
{
	const int *nodes = sim->volumes[service].nodes;

	return sim->cluster.tie_breaker && nodes[0] != CORE_NONE && nodes[0] != SIM_TIE_BREAKER &&
	       nodes[1] != SIM_TIE_BREAKER;
}

bool tie_sees_primary(const struct sim *sim, int service, const struct side *side)
{
	const struct volume *volume = &sim->volumes[service];
	int other = side == &volume->sides[0] ? 1 : 0;

	return tie_exists(sim, service) && volume->sides[other].role == STORAGE_PRIMARY &&
	       link_reaches(sim, volume->nodes[other], SIM_TIE_BREAKER) &&
	       link_reaches(sim, volume->nodes[1 - other], SIM_TIE_BREAKER);
}

void tie_changed(struct sim *sim)
{
	if (!sim->cluster.tie_breaker)
		return;
	sim->tie_id++;
	queue_add(sim, random_between(sim, 200, 3000), EVENT_TIE, 0)->number = sim->tie_id;
}

static void lose(struct sim *sim, int service, int index)
{
	struct volume *volume = &sim->volumes[service];
	struct side *side = &volume->sides[index];
	int node = volume->nodes[index];

	side->tied = false;
	if (side->role != STORAGE_PRIMARY || !volume_has_fencing(sim, node))
		return;
	side->suspended |= FOR_TIE;
	story(sim, node, "DRBD loses its tie-breaker and suspends I/O");
	side->tie_handler = volume_ask(sim, node, service, SIM_TIE_BREAKER);
	volume_changed(sim, service);
}

static void find(struct sim *sim, int service, int index)
{
	struct side *side = &sim->volumes[service].sides[index];

	side->tied = true;
	side->tie_handler = 0;
	volume_thaw(sim, service, index, FOR_TIE);
	volume_changed(sim, service);
}

void tie_check(struct sim *sim, uint64_t id)
{
	if (id != sim->tie_id)
		return;
	for (int i = 0; i < (int)sim->config->service_count; i++) {
		struct volume *volume = &sim->volumes[i];

		for (int j = 0; j < 2 && tie_exists(sim, i); j++) {
			bool reached = link_reaches(sim, volume->nodes[j], SIM_TIE_BREAKER);

			if (!volume->sides[j].configured || reached == volume->sides[j].tied ||
			    machine_is_stalled(&sim->machines[volume->nodes[j]]))
				continue;
			if (reached)
				find(sim, i, j);
			else
				lose(sim, i, j);
		}
	}
}

bool tie_answer(struct sim *sim, int node, uint64_t id, enum core_fence_peer answer)
{
	for (int i = 0; i < (int)sim->config->service_count; i++) {
		int index = volume_side(sim, node, i);
		struct side *side = &sim->volumes[i].sides[index == CORE_NONE ? 0 : index];

		if (index == CORE_NONE || id == 0 || side->tie_handler != id)
			continue;
		side->tie_handler = 0;
		/* Without the daemon, the handler itself sees that this peer has no replica. */
		if (answer == FENCE_PEER_UNKNOWN)
			answer = FENCE_PEER_OUTDATED;
		story(sim, node, "the fence-peer handler returns %d for the tie-breaker",
		      (int)answer);
		if (answer == FENCE_PEER_PRIMARY)
			return true;
		volume_thaw(sim, i, index, FOR_TIE);
		volume_changed(sim, i);
		return true;
	}
	return false;
}
