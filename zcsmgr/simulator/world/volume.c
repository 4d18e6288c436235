/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * One side of a replicated disk, by the rules of DRBD 8.4, and of DRBD 9 where it differs: the
 * state of the disk after it was attached, when it may become Primary, and when its I/O is
 * suspended.
 */
#include "internal.h"

#include <string.h>

enum { SETTLE_MS = 300, TIE_ANSWERS_MS = 6500 };

int volume_side(const struct sim *sim, int node, int service)
{
	for (int i = 0; i < 2; i++)
		if (sim->volumes[service].nodes[i] == node && node != CORE_NONE)
			return i;
	return CORE_NONE;
}

struct side *side_of(struct sim *sim, int node, int service)
{
	int side = volume_side(sim, node, service);

	return side == CORE_NONE ? NULL : &sim->volumes[service].sides[side];
}

static struct side *other_side(struct sim *sim, int node, int service)
{
	return &sim->volumes[service].sides[volume_side(sim, node, service) == 0 ? 1 : 0];
}

static int node_of(const struct sim *sim, const struct side *side)
{
	array_each(volume, sim->volumes, sim->config->service_count)
		for (int i = 0; i < 2; i++)
			if (side == &volume->sides[i])
				return volume->nodes[i];
	return CORE_NONE;
}

bool volume_has_fencing(const struct sim *sim, int node)
{
	return sim->cluster.drbd_fencing == SIM_DRBD_STONITH && !sim->drbd_settings.dont_care[node];
}

bool volume_is_unsafe(const struct sim *sim, int node)
{
	const struct drbd_settings *settings = &sim->drbd_settings;

	return !volume_has_fencing(sim, node) || settings->no_handler[node] ||
	       settings->protocol_a || settings->two_primaries || settings->discards;
}

/* ---- up and down ----------------------------------------------------------------------------- */

void volume_attach(struct sim *sim, struct side *side)
{
	if (side->fresh) {
		side->fresh = side->consistent = side->outdated = side->peer_outdated = false;
		side->crashed_primary = false;
		side->current = side->bitmap = 0;
		memset(side->history, 0, sizeof(side->history));
		memset(side->data, 0, sizeof(side->data));
	}
	if (side->failed)
		side->disk = STORAGE_DISKLESS;
	else if (!side->consistent)
		side->disk = STORAGE_INCONSISTENT;
	else if (side->outdated)
		side->disk = STORAGE_OUTDATED;
	else if (!volume_has_fencing(sim, node_of(sim, side)) || side->peer_outdated)
		side->disk = STORAGE_UPTODATE;
	else
		side->disk = STORAGE_CONSISTENT;
}

void volume_up(struct sim *sim, int node)
{
	for (int i = 0; i < (int)sim->config->service_count; i++) {
		struct side *side = side_of(sim, node, i);

		if (!side || side->configured)
			continue;
		side->configured = true;
		side->role = STORAGE_SECONDARY;
		side->link = STORAGE_CONNECTING;
		side->held = sim->machines[node].boots > 1; /* setup brings it up at first */
		side->peer_disk = STORAGE_DISK_UNKNOWN;
		side->suspended = 0;
		side->split = side->rotate = side->tied = false;
		side->handler = side->settles = side->tie_handler = 0;
		volume_attach(sim, side);
		volume_changed(sim, i);
	}
	link_changed(sim);
}

void volume_power_lost(struct sim *sim, int node)
{
	for (int i = 0; i < (int)sim->config->service_count; i++) {
		struct side *side = side_of(sim, node, i);

		if (!side)
			continue;
		if (side->role == STORAGE_PRIMARY) {
			side->crashed_primary = true;
			side->dirty[side->hot] = UINT64_MAX;
		}
		side->suspended = 0;
		side->configured = side->split = side->rotate = side->tied = false;
		side->gives_way = side->held = side->has_unsent = false;
		side->role = STORAGE_SECONDARY;
		side->link = STORAGE_LINK_UNKNOWN;
		side->disk = STORAGE_DISK_UNKNOWN;
		side->handler = side->settles = side->tie_handler = 0;
	}
}

void volume_new_generation(struct sim *sim, struct side *side)
{
	side->rotate = false;
	if (side->bitmap != 0 || side->disk != STORAGE_UPTODATE)
		return;
	side->bitmap = side->current;
	side->current = ++sim->generation;
}

void volume_become_primary(struct sim *sim, int node, int service, struct side *side)
{
	side->role = STORAGE_PRIMARY;
	side->outdated = false;
	if (side->link != STORAGE_CONNECTED) {
		side->disk = STORAGE_UPTODATE;
		side->peer_outdated = side->peer_disk != STORAGE_DISK_UNKNOWN;
		volume_new_generation(sim, side);
	}
	sim->changed = true;
	volume_changed(sim, service);
	verify_promoted(sim, node, service);
}

/* ---- losing the other side ------------------------------------------------------------------- */

/*
 * A DRBD 9 Secondary that suddenly loses its Primary first asks its other peers whether they still
 * see one; meanwhile its disk is only Consistent. Without other peers that is over soon. A
 * tie-breaker answers when it has noticed itself that the Primary has gone; if it still sees the
 * Primary, the replica becomes Outdated.
 */
static void look_for_others(struct sim *sim, int node, int service, struct side *side)
{
	struct event *event;

	if (sim->cluster.drbd != SIM_DRBD_9 || side->role != STORAGE_SECONDARY ||
	    side->heard_role != STORAGE_PRIMARY || side->disk != STORAGE_UPTODATE)
		return;
	side->disk = STORAGE_CONSISTENT;
	side->settles = ++sim->next_id;
	event = queue_add(sim, random_between(sim, 1, side->tied ? TIE_ANSWERS_MS : SETTLE_MS),
			  EVENT_SETTLED, node);
	event->service = service;
	event->number = side->settles;
}

static void settle(struct sim *sim, int service, struct side *side)
{
	if (side->settles == 0)
		return;
	side->settles = 0;
	if (side->disk == STORAGE_CONSISTENT) {
		side->outdated = tie_sees_primary(sim, service, side);
		side->disk = side->outdated ? STORAGE_OUTDATED : STORAGE_UPTODATE;
	}
	volume_changed(sim, service);
}

void volume_settled(struct sim *sim, int node, int service, uint64_t id)
{
	struct side *side = side_of(sim, node, service);
	struct event *event;

	if (side->settles != id)
		return;
	if (!machine_is_stalled(&sim->machines[node])) {
		settle(sim, service, side);
		return;
	}
	event = queue_add(sim, SETTLE_MS, EVENT_SETTLED, node);
	event->service = service;
	event->number = id;
}

void volume_lost(struct sim *sim, int service, int index)
{
	struct volume *volume = &sim->volumes[service];
	struct side *side = &volume->sides[index];
	int node = volume->nodes[index];

	side->link = STORAGE_CONNECTING;
	side->peer_disk = STORAGE_DISK_UNKNOWN;
	volume->syncing = false;
	look_for_others(sim, node, service, side);
	if (side->role == STORAGE_PRIMARY && volume_has_fencing(sim, node)) {
		side->suspended |= FOR_PEER;
		story(sim, node, "DRBD loses its peer and suspends I/O");
		volume_call_handler(sim, node, service, side, false);
	} else if (side->role == STORAGE_PRIMARY) {
		side->rotate = true;
		writer_unfrozen(sim, service, node);
	}
	volume_changed(sim, service);
}

/* ---- orders ---------------------------------------------------------------------------------- */

/* drbdadm primary --force: the kernel refuses only if it sees another Primary. */
enum outcome volume_force(struct sim *sim, int node, int service, uint64_t generation)
{
	struct side *side = side_of(sim, node, service);

	if (!side->configured || side->disk < STORAGE_OUTDATED || side->link == STORAGE_CONNECTED ||
	    side->current != generation)
		return OUTCOME_FAILED;
	volume_become_primary(sim, node, service, side);
	return OUTCOME_OK;
}

enum outcome volume_promote(struct sim *sim, int node, int service, bool *waits)
{
	struct side *side = side_of(sim, node, service);
	const struct side *other = other_side(sim, node, service);

	*waits = false;
	if (side->role == STORAGE_PRIMARY)
		return OUTCOME_OK;
	if (!side->configured)
		return OUTCOME_FAILED;
	/* DRBD sends a ping first, so it notices a dead connection. */
	if (side->link == STORAGE_CONNECTED &&
	    (other->link != STORAGE_CONNECTED || !link_works(sim, service)))
		volume_lost(sim, service, volume_side(sim, node, service));
	settle(sim, service, side); /* a promotion waits for the other peers' answers */
	if (side->link == STORAGE_CONNECTED) {
		if ((other->role == STORAGE_PRIMARY && !sim->drbd_settings.two_primaries) ||
		    side->disk != STORAGE_UPTODATE)
			return OUTCOME_TIMEOUT; /* the driver tries again */
		volume_become_primary(sim, node, service, side);
		return OUTCOME_OK;
	}
	if (side->disk < STORAGE_CONSISTENT)
		return OUTCOME_FAILED;
	if (volume_has_fencing(sim, node) && side->peer_disk == STORAGE_DISK_UNKNOWN) {
		*waits = true;
		if (side->handler == 0)
			volume_call_handler(sim, node, service, side, true);
		else
			side->handler_promoting = true;
		return OUTCOME_OK;
	}
	volume_become_primary(sim, node, service, side);
	return OUTCOME_OK;
}

enum outcome volume_demote(struct sim *sim, int node, int service)
{
	struct side *side = side_of(sim, node, service);

	if (side->suspended)
		return OUTCOME_TIMEOUT;
	writer_send(sim, service, node);
	if (side->has_unsent)
		volume_new_generation(sim, side);
	side->has_unsent = false;
	side->role = STORAGE_SECONDARY;
	sim->changed = true;
	volume_changed(sim, service);
	return OUTCOME_OK;
}

enum outcome volume_outdate(struct sim *sim, int node, int service)
{
	struct side *side = side_of(sim, node, service);

	if (!side || !side->configured || side->link == STORAGE_CONNECTED ||
	    side->role == STORAGE_PRIMARY)
		return OUTCOME_FAILED;
	if (side->disk == STORAGE_UPTODATE || side->disk == STORAGE_CONSISTENT) {
		side->disk = STORAGE_OUTDATED;
		side->outdated = true;
		volume_changed(sim, service);
	}
	return OUTCOME_OK;
}

enum outcome volume_resume(struct sim *sim, int node, int service)
{
	struct side *side = side_of(sim, node, service);

	if (!side || !side->configured)
		return OUTCOME_FAILED;
	if (!side->suspended)
		return OUTCOME_OK;
	side->rotate = side->link != STORAGE_CONNECTED;
	volume_thaw(sim, service, volume_side(sim, node, service), FOR_PEER | FOR_TIE);
	volume_changed(sim, service);
	return OUTCOME_OK;
}

/* The driver connects with safe split-brain policies, whatever the resource file says. */
static void override_policies(struct sim *sim)
{
	if (!sim->drbd_settings.discards)
		return;
	sim->drbd_settings.discards = false;
	for (int i = 0; i < (int)sim->config->service_count; i++)
		volume_changed(sim, i);
}

/* Connects; the driver repeats this until the replicas are connected. */
static enum outcome await_peer(struct sim *sim, int service, struct side *side)
{
	if (side->link == STORAGE_STANDALONE || side->held) {
		override_policies(sim);
		side->link = STORAGE_CONNECTING;
		side->held = false;
		volume_changed(sim, service);
		link_changed(sim);
	}
	return side->link == STORAGE_CONNECTED ? OUTCOME_OK : OUTCOME_TIMEOUT;
}

enum outcome volume_give_way(struct sim *sim, int node, int service, uint64_t generation)
{
	struct side *side = side_of(sim, node, service);

	if (!side || !side->configured)
		return OUTCOME_FAILED;
	if (side->link == STORAGE_CONNECTED)
		return OUTCOME_OK;
	if (side->role == STORAGE_PRIMARY || side->current != generation)
		return OUTCOME_FAILED;
	side->gives_way = true;
	return await_peer(sim, service, side);
}

enum outcome volume_reconnect(struct sim *sim, int node, int service)
{
	struct side *side = side_of(sim, node, service);

	return side && side->configured ? await_peer(sim, service, side) : OUTCOME_FAILED;
}

enum outcome volume_hold(struct sim *sim, int node, int service, bool held)
{
	struct side *side = side_of(sim, node, service);

	if (!side || !side->configured)
		return OUTCOME_FAILED;
	if (side->held && !held)
		override_policies(sim);
	side->held = held && side->link == STORAGE_CONNECTING;
	volume_changed(sim, service);
	/* A peer that has yet to notice the disconnection does so at its own time. */
	if (!held && other_side(sim, node, service)->link != STORAGE_CONNECTED)
		link_changed(sim);
	return OUTCOME_OK;
}

/* drbdadm disconnect --force: to each side, it looks like the loss of the peer. */
enum outcome volume_disconnect(struct sim *sim, int node, int service)
{
	const struct side *side = side_of(sim, node, service);
	int index = volume_side(sim, node, service);

	if (side && side->link == STORAGE_CONNECTED) {
		volume_lost(sim, service, index);
		if (link_works(sim, service) &&
		    other_side(sim, node, service)->link == STORAGE_CONNECTED)
			volume_lost(sim, service, 1 - index);
	}
	return volume_hold(sim, node, service, true);
}

/* The replica gets new metadata. */
enum outcome volume_invalidate(struct sim *sim, int node, int service, uint64_t generation)
{
	struct side *side = side_of(sim, node, service);
	int index = volume_side(sim, node, service);

	if (!side || !side->configured || side->failed || side->role == STORAGE_PRIMARY ||
	    (generation != 0 && side->current != generation))
		return OUTCOME_FAILED;
	verify_invalidated(sim, service, index);
	volume_lost(sim, service, index);
	side->fresh = side->held = true;
	side->split = false;
	side->settles = 0;
	volume_attach(sim, side);
	link_changed(sim);
	return OUTCOME_OK;
}

void volume_give_way_no_more(struct sim *sim, int node, int service)
{
	struct side *side = side_of(sim, node, service);

	if (side)
		side->gives_way = false;
}

/* ---- faults ---------------------------------------------------------------------------------- */

void volume_fail(struct sim *sim, int node, int service)
{
	struct side *side = side_of(sim, node, service);
	struct side *other = other_side(sim, node, service);

	side->failed = true;
	sim->volumes[service].syncing = false;
	if (!side->configured)
		return;
	side->disk = STORAGE_DISKLESS;
	/* From now on only the other side has new writes. */
	if (side->link == STORAGE_CONNECTED && link_works(sim, service)) {
		other->peer_disk = STORAGE_DISKLESS;
		volume_new_generation(sim, other);
	}
	volume_changed(sim, service);
	/* A Primary without a disk uses the peer's disk; without a usable one it fails. */
	if (side->role == STORAGE_PRIMARY &&
	    (side->link != STORAGE_CONNECTED || other->disk != STORAGE_UPTODATE))
		resource_fell_sick(sim, node, service, 0, VERDICT_FAILED);
}

void volume_replace(struct sim *sim, int node, int service)
{
	const struct side *sides = sim->volumes[service].sides;
	struct side *side = side_of(sim, node, service);

	sim->disk_replaced = true;
	side->failed = false;
	side->fresh = true;
	/* A Primary that is not connected has no peer from which to resync a new disk. */
	if (!side->configured || (side->role == STORAGE_PRIMARY &&
				  (side->link != STORAGE_CONNECTED || !link_works(sim, service))))
		return;
	volume_attach(sim, side);
	/* Even a Primary can be resynchronised: it reads from its peer meanwhile. */
	if (sides[0].link == STORAGE_CONNECTED && sides[1].link == STORAGE_CONNECTED)
		link_renew(sim, service, volume_side(sim, node, service));
	volume_changed(sim, service);
	link_changed(sim);
}

void volume_discard(struct sim *sim, int node, int service)
{
	struct volume *volume = &sim->volumes[service];
	struct side *side = side_of(sim, node, service);

	side->discard = true;
	if (side->held) { /* the daemons would disconnect it again, unless it gets new metadata */
		side->fresh = true;
		volume_attach(sim, side);
	}
	for (int i = 0; i < 2; i++) {
		volume->sides[i].split = false;
		if (volume->sides[i].link == STORAGE_STANDALONE)
			volume->sides[i].link = STORAGE_CONNECTING;
	}
	writer_forgive(sim, service, volume->nodes[1 - volume_side(sim, node, service)]);
	volume_changed(sim, service);
	link_changed(sim);
}
