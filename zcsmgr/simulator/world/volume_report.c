/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the kernel of a node shows of its disks, and when the daemon hears of it. */
#include "internal.h"

#include <string.h>

enum { VERDICT_LATE_MS = 1500 };

/* DRBD peers agree on every change first: each knows the other's state before its daemon does. */
static void hear_peers(struct sim *sim, int service)
{
	struct side *sides = sim->volumes[service].sides;

	if (sides[0].link != STORAGE_CONNECTED || sides[1].link != STORAGE_CONNECTED ||
	    !link_works(sim, service))
		return;
	for (int i = 0; i < 2; i++) {
		sides[i].heard_role = sides[1 - i].role;
		sides[i].heard_disk = sides[1 - i].disk;
	}
}

void volume_changed(struct sim *sim, int service)
{
	struct notice notice = {.event.type = CORE_STORAGE};

	hear_peers(sim, service);
	for (int i = 0; i < 2; i++) {
		int node = sim->volumes[service].nodes[i];

		if (node == CORE_NONE || sim->storage_due[node] || !daemon_runs(sim, node))
			continue;
		sim->storage_due[node] = true;
		daemon_notify_later(sim, node, random_next(sim) % 4, &notice);
	}
}

/* Fills in what the kernel of that node shows. */
static void fill(const struct sim *sim, int service, int index, struct storage *storage)
{
	const struct volume *volume = &sim->volumes[service];
	const struct side *side = &volume->sides[index];

	memset(storage, 0, sizeof(*storage));
	storage->known = true;
	storage->configured = side->configured;
	storage->suspended = side->suspended != 0;
	if (tie_exists(sim, service))
		storage->diskless = 1U << SIM_TIE_BREAKER;
	storage->stays_frozen = sim->cluster.drbd == SIM_DRBD_9;
	storage->unsafe = volume_is_unsafe(sim, volume->nodes[index]);
	storage->asynchronous = sim->drbd_settings.protocol_a;
	storage->split_brain = side->split;
	storage->role = side->role;
	storage->disk = side->disk;
	storage->link = side->link;
	storage->held = side->held;
	storage->listening = side->link == STORAGE_CONNECTING && !side->held;
	storage->generations_known = !side->failed;
	storage->current = side->current;
	storage->bitmap = side->bitmap;
	storage->history[0] = side->history[0];
	storage->history[1] = side->history[1];
	if (side->link != STORAGE_CONNECTED) {
		storage->peer_disk = side->peer_disk;
		if (side->peer_disk == STORAGE_DISK_UNKNOWN && side->peer_outdated)
			storage->peer_disk = STORAGE_OUTDATED; /* so say the metadata */
		return;
	}
	storage->peer_role = side->heard_role;
	storage->peer_disk = side->heard_disk;
	storage->syncing = volume->syncing;
	storage->peer_slow = sim->repl_slow && side->role == STORAGE_PRIMARY;
}

/*
 * The daemon's monitor of a disk reports promotions and demotions. It reads the generations first,
 * so on a busy host its report may come late: that of a demotion even after the next promotion has
 * begun. The delay is derived from the time, so that it uses up no random number and changes
 * nothing else.
 */
static void notify_verdict(struct sim *sim, int node, int service, enum storage_role role)
{
	uint64_t *at_ms = &sim->machines[node].verdict_ms[service];
	uint64_t due_ms = sim->now_ms + 1 + sim->now_ms % VERDICT_LATE_MS;
	struct notice notice = {.event.type = CORE_WATCH};

	*at_ms = due_ms > *at_ms ? due_ms : *at_ms + 1;
	notice.event.watch.service = service;
	notice.event.watch.verdict = role == STORAGE_PRIMARY ? VERDICT_OK : VERDICT_GONE;
	daemon_notify_later(sim, node, *at_ms - sim->now_ms, &notice);
}

void volume_notify(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];

	sim->storage_due[node] = false;
	for (int i = 0; i < (int)sim->config->service_count && daemon_runs(sim, node); i++) {
		int index = volume_side(sim, node, i);
		struct core_event event = {.type = CORE_STORAGE};

		if (index == CORE_NONE)
			continue;
		event.storage.service = i;
		hear_peers(sim, i);
		fill(sim, i, index, &event.storage.storage);
		if (storage_equal(&event.storage.storage, &machine->told[i]))
			continue;
		if (event.storage.storage.role != machine->told[i].role)
			notify_verdict(sim, node, i, event.storage.storage.role);
		machine->told[i] = event.storage.storage;
		daemon_core_step(sim, node, &event);
	}
}
