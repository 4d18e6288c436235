/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The users of a service: they write to it, number their writes, and remember which ones the
 * service has acknowledged.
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
	writer->acknowledged_count++;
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

static void hang(struct writer *writer, unsigned number, int node)
{
	writer->hanging = number + 1;
	writer->hanging_at = node;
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
	if (connected && (!link_works(sim, service) || other->link != STORAGE_CONNECTED)) {
		if (side->disk > STORAGE_DISKLESS)
			add(side->data, number);
		hang(&sim->writers[service], number, node);
		return false;
	}
	if (side->disk != STORAGE_UPTODATE && (!connected || other->disk != STORAGE_UPTODATE))
		return false; /* an I/O error */
	if (!connected && side->rotate)
		volume_new_generation(sim, side);
	if (side->disk > STORAGE_DISKLESS)
		add(side->data, number);
	if (connected && other->disk > STORAGE_DISKLESS)
		add(other->data, number);
	return true;
}

static int find_server(const struct sim *sim, int service)
{
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (resource_serves(sim, i, service) && !sim->machines[i].frozen &&
		    !sim->machines[i].paused)
			return i;
	return CORE_NONE;
}

bool sim_is_writable(const struct sim *sim, int service)
{
	int node = find_server(sim, service);
	int index = node == CORE_NONE ? CORE_NONE : volume_side(sim, node, service);
	const struct side *side;

	if (index == CORE_NONE)
		return node != CORE_NONE;
	side = &sim->volumes[service].sides[index];
	return !side->suspended && (side->link != STORAGE_CONNECTED || link_works(sim, service));
}

void writer_count_downtime(struct sim *sim, uint64_t until_ms)
{
	int node;

	if (until_ms == sim->now_ms)
		return;
	node = find_server(sim, 0);
	if (node != CORE_NONE && !sim->machines[node].unplugged && sim_is_writable(sim, 0))
		sim->writers[0].was_served = true;
	else if (sim->writers[0].was_served)
		sim->numbers.down_ms += until_ms - sim->now_ms;
}

void writer_write(struct sim *sim, int service)
{
	struct writer *writer = &sim->writers[service];
	int node = find_server(sim, service);
	struct event *event =
		queue_add(sim, random_between(sim, WRITE_MS / 2, WRITE_MS * 2), EVENT_WRITE, 0);

	event->service = service;
	if (node == CORE_NONE || writer->hanging != 0 || writer->written == SIM_WRITES ||
	    sim->volumes[service].nodes[0] == CORE_NONE)
		return;
	sim->numbers.written++;
	if (write_at(sim, service, node, writer->written))
		acknowledge(sim, service, writer->written);
	writer->written++;
}

void writer_unfrozen(struct sim *sim, int service, int node)
{
	struct writer *writer = &sim->writers[service];
	unsigned number = writer->hanging - 1;

	if (writer->hanging == 0 || writer->hanging_at != node)
		return;
	writer->hanging = 0;
	if (write_at(sim, service, node, number))
		acknowledge(sim, service, number);
}

void writer_lost(struct sim *sim, int service, int node)
{
	if (sim->writers[service].hanging_at == node)
		sim->writers[service].hanging = 0;
}
