/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The users of a service: they write to it, number their writes, and remember which ones the
 * service has acknowledged. A write that hangs on one node does not keep them from another.
 */
#include "internal.h"

static void add(uint64_t *set, unsigned number)
{
	set[number / 64] |= 1ull << number % 64;
}

static void acknowledge(struct sim *sim, int service, unsigned number)
{
	struct writer *writer = &sim->writers[service];

	add(writer->acknowledged, number);
	sim->numbers.acknowledged++;
}

unsigned writer_lacks(const struct sim *sim, int service, const struct side *side)
{
	const struct writer *writer = &sim->writers[service];
	unsigned lacks = 0;

	for (unsigned i = 0; i <= writer->written / 64 && i < SIM_WRITES / 64; i++) {
		uint64_t missing = writer->acknowledged[i] & ~side->data[i] & ~writer->forgiven[i];

		for (; missing; missing &= missing - 1)
			lacks++;
	}
	return lacks;
}

unsigned writer_last(const struct sim *sim, int service, const struct side *side)
{
	for (unsigned i = SIM_WRITES / 64; i > 0; i--) {
		uint64_t has = sim->writers[service].acknowledged[i - 1] & side->data[i - 1];

		if (has != 0)
			return i * 64 - (unsigned)__builtin_clzll(has);
	}
	return 0;
}

/* The operator accepts the loss of all acknowledged writes that this node's replica lacks. */
void writer_forgive(struct sim *sim, int service, int node)
{
	struct writer *writer = &sim->writers[service];
	int side = volume_side(sim, node, service);

	if (side == CORE_NONE)
		return;
	for (unsigned i = 0; i < SIM_WRITES / 64; i++)
		writer->forgiven[i] |=
			writer->acknowledged[i] & ~sim->volumes[service].sides[side].data[i];
}

void writer_forgive_destroyed(struct sim *sim, int service)
{
	struct writer *writer = &sim->writers[service];
	const struct side *sides = sim->volumes[service].sides;

	for (unsigned i = 0; i < SIM_WRITES / 64; i++)
		writer->forgiven[i] |=
			writer->acknowledged[i] & ~sides[0].data[i] & ~sides[1].data[i];
}

/* A replica that has a disk stores the write, and marks it unless its peer stores it too. */
static void store(struct side *side, unsigned number, bool on_both)
{
	if (side->disk <= STORAGE_DISKLESS)
		return;
	add(side->data, number);
	if (!on_both)
		add(side->dirty, number);
	side->hot = number / 64;
}

static void hang(struct writer *writer, unsigned number, int node)
{
	writer->hanging[node] = number + 1;
}

/* With protocol A, writes reach the peer only at the next write, or at the demotion. */
void writer_send(struct sim *sim, int service, int node)
{
	struct volume *volume = &sim->volumes[service];
	int index = volume_side(sim, node, service);
	struct side *side = &volume->sides[index], *other = &volume->sides[1 - index];

	if (!side->has_unsent || side->link != STORAGE_CONNECTED ||
	    other->link != STORAGE_CONNECTED || !link_works(sim, service))
		return;
	for (unsigned i = 0; i < SIM_WRITES / 64 && other->disk > STORAGE_DISKLESS; i++)
		other->data[i] |= side->data[i] & side->dirty[i];
	side->has_unsent = false;
}

/* Writes to the node's disk. True: the service may acknowledge the write. */
static bool write_at(struct sim *sim, int service, int node, unsigned number)
{
	struct volume *volume = &sim->volumes[service];
	int index = volume_side(sim, node, service);
	struct side *side = &volume->sides[index], *other = &volume->sides[1 - index];
	bool connected = side->link == STORAGE_CONNECTED;

	if (side->suspended) {
		hang(&sim->writers[service], number, node);
		return false;
	}
	writer_send(sim, service, node);
	if (connected && sim->drbd_settings.protocol_a && side->disk == STORAGE_UPTODATE) {
		store(side, number, false);
		side->has_unsent = true;
		return true;
	}
	if (connected && (!link_works(sim, service) || other->link != STORAGE_CONNECTED)) {
		store(side, number, false);
		hang(&sim->writers[service], number, node);
		return false;
	}
	if (side->disk != STORAGE_UPTODATE && (!connected || other->disk != STORAGE_UPTODATE))
		return false; /* an I/O error */
	if (!connected && side->rotate)
		volume_new_generation(sim, side);
	store(side, number, connected && other->disk > STORAGE_DISKLESS);
	if (connected)
		store(other, number, side->disk > STORAGE_DISKLESS);
	return true;
}

static bool serves(const struct sim *sim, int node, int service)
{
	return !machine_is_stalled(&sim->machines[node]) && resource_serves(sim, node, service);
}

static bool is_writable_at(const struct sim *sim, int node, int service)
{
	int index = volume_side(sim, node, service);
	const struct side *side;

	if (!serves(sim, node, service))
		return false;
	if (index == CORE_NONE)
		return true;
	side = &sim->volumes[service].sides[index];
	return !side->suspended && (side->link != STORAGE_CONNECTED || link_works(sim, service));
}

bool sim_is_writable(const struct sim *sim, int service)
{
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (is_writable_at(sim, i, service))
			return true;
	return false;
}

void writer_count_downtime(struct sim *sim, uint64_t until_ms)
{
	if (until_ms == sim->now_ms)
		return;
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (!sim->machines[i].unplugged && is_writable_at(sim, i, 0)) {
			sim->writers[0].was_served = true;
			return;
		}
	if (sim->writers[0].was_served)
		sim->numbers.down_ms += until_ms - sim->now_ms;
}

void writer_write(struct sim *sim, int service)
{
	struct writer *writer = &sim->writers[service];
	const int *nodes = sim->volumes[service].nodes;
	struct event *event =
		queue_add(sim, random_between(sim, WRITE_MS / 2, WRITE_MS * 2), EVENT_WRITE, 0);

	event->service = service;
	if (nodes[0] != CORE_NONE)
		verify_watching(sim, service);
	for (int i = 0; i < 2 && nodes[0] != CORE_NONE && writer->written < SIM_WRITES; i++) {
		if (!serves(sim, nodes[i], service) || writer->hanging[nodes[i]] != 0)
			continue;
		sim->numbers.written++;
		if (write_at(sim, service, nodes[i], writer->written)) {
			if (sim->machines[nodes[i]].zombie)
				verify_serving(sim, nodes[i], service);
			acknowledge(sim, service, writer->written);
		}
		writer->written++;
	}
}

void writer_unfrozen(struct sim *sim, int service, int node)
{
	unsigned hanging = sim->writers[service].hanging[node];

	if (resource_serves(sim, node, service))
		verify_serving(sim, node, service);
	sim->writers[service].hanging[node] = 0;
	if (hanging != 0 && write_at(sim, service, node, hanging - 1))
		acknowledge(sim, service, hanging - 1);
}

void writer_lost(struct sim *sim, int service, int node)
{
	sim->writers[service].hanging[node] = 0;
}
