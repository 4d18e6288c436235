/* SPDX-License-Identifier: GPL-2.0-or-later */
/* DRBD's fence-peer handler: the question to the daemon, and what its answer does to the disk. */
#include "internal.h"

uint64_t volume_ask(struct sim *sim, int node, int service, int peer)
{
	struct notice notice = {.event.type = CORE_FENCE_PEER};
	uint64_t id = ++sim->next_id;
	bool is_heard = daemon_runs(sim, node) && !sim->drbd_settings.no_handler[node];
	struct event *event = queue_add(sim, is_heard ? HANDLER_MS : 100, EVENT_HANDLER, node);

	event->number = id;
	notice.event.fence_peer.id = id;
	notice.event.fence_peer.service = service;
	notice.event.fence_peer.peer = peer;
	if (is_heard)
		daemon_notify_later(sim, node, 5, &notice);
	return id;
}

/* DRBD 8.4 has only one peer, and does not name it. */
void volume_call_handler(struct sim *sim, int node, int service, struct side *side, bool promoting)
{
	int other = sim->volumes[service].nodes[1 - volume_side(sim, node, service)];

	side->handler =
		volume_ask(sim, node, service, sim->cluster.drbd == SIM_DRBD_9 ? other : CORE_NONE);
	side->handler_promoting = promoting;
}

void volume_thaw(struct sim *sim, int service, int index, unsigned bits)
{
	struct volume *volume = &sim->volumes[service];
	struct side *side = &volume->sides[index];

	if (side->suspended == 0)
		return;
	side->suspended &= ~bits;
	if (side->suspended == 0)
		writer_unfrozen(sim, service, volume->nodes[index]);
}

static bool proves(const struct side *side, enum core_fence_peer answer)
{
	switch (answer) {
	case FENCE_PEER_INCONSISTENT:
	case FENCE_PEER_OUTDATED:
	case FENCE_PEER_FENCED:
		return true;
	case FENCE_PEER_DOWN:
		return side->disk == STORAGE_UPTODATE;
	case FENCE_PEER_PRIMARY:
	case FENCE_PEER_UNKNOWN:
		break;
	}
	return false;
}

void volume_answer(struct sim *sim, int node, uint64_t id, enum core_fence_peer answer)
{
	if (tie_answer(sim, node, id, answer))
		return;
	for (int i = 0; i < (int)sim->config->service_count; i++) {
		struct side *side = side_of(sim, node, i);

		if (!side || id == 0 || side->handler != id)
			continue;
		side->handler = 0;
		story(sim, node, "the fence-peer handler returns %d", (int)answer);
		if (side->link == STORAGE_CONNECTED)
			answer = FENCE_PEER_UNKNOWN; /* the peer is back */
		if (answer == FENCE_PEER_PRIMARY) {
			side->disk = STORAGE_OUTDATED;
			side->outdated = true;
		}
		if (proves(side, answer))
			side->peer_disk = answer == FENCE_PEER_INCONSISTENT ? STORAGE_INCONSISTENT
									    : STORAGE_OUTDATED;
		if (side->handler_promoting) {
			if (proves(side, answer))
				volume_become_primary(sim, node, i, side);
			child_promoted(sim, node, i,
				       side->role == STORAGE_PRIMARY ? OUTCOME_OK : OUTCOME_FAILED);
		} else if ((side->suspended & FOR_PEER) && proves(side, answer)) {
			side->peer_outdated = side->rotate = true;
			volume_thaw(sim, i, volume_side(sim, node, i), FOR_PEER);
		}
		volume_changed(sim, i);
		return;
	}
}

void volume_handler_ended(struct sim *sim, int node, uint64_t id)
{
	volume_answer(sim, node, id, FENCE_PEER_UNKNOWN);
}
