/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks S2 and S3: no stale replica is used, and no acknowledged write is lost or discarded. */
#include "internal.h"

#include <string.h>

/* S2: never stale. */
void verify_promoted(struct sim *sim, int node, int service)
{
	unsigned lacks = sim_lacks(sim, node, service);

	if (lacks > 0)
		broken(sim, "S2", "%s becomes Primary for %s and lacks %u acknowledged writes",
		       name_of(sim, node), sim->config->services[service].name, lacks);
}

bool is_half_connected(const struct volume *volume, int side)
{
	return volume->sides[side].link == STORAGE_CONNECTED &&
	       volume->sides[1 - side].link != STORAGE_CONNECTED;
}

/* S3: nothing acknowledged is lost. */
void verify_serving(struct sim *sim, int node, int service)
{
	unsigned lacks = sim_lacks(sim, node, service);
	int side = volume_side(sim, node, service);

	if (side != CORE_NONE && sim->volumes[service].sides[side].suspended)
		return; /* I/O is suspended: it serves no one */
	if (side != CORE_NONE && sim->machines[node].zombie &&
	    is_half_connected(&sim->volumes[service], side))
		return; /* a start that was under way when the node was paused */
	if (lacks > 0)
		broken(sim, "S3", "%s serves %s without %u acknowledged writes", name_of(sim, node),
		       sim->config->services[service].name, lacks);
}

/* S2: changes are discarded only if the operator was shown these replicas, and only once. */
void verify_discarded(struct sim *sim, int service, int side)
{
	struct volume *volume = &sim->volumes[service];
	struct side *lost = &volume->sides[side], *kept = &volume->sides[1 - side];

	if (lost->role == STORAGE_PRIMARY)
		return; /* the kernel will refuse it */
	if (lost->disk == STORAGE_INCONSISTENT)
		return; /* it was discarded already, and the resync was interrupted */
	if (lost->ordered.lost != lost->current || lost->ordered.kept != kept->current)
		broken(sim, "S2", "%s discards its replica of %s without a request",
		       name_of(sim, volume->nodes[side]), sim->config->services[service].name);
	writer_forgive(sim, service, volume->nodes[1 - side]);
	lost->ordered = kept->ordered = (struct core_generations){0};
}

/* Writes whose loss was accepted count too: a replica that keeps some of them is damaged. */
void verify_resynced(struct sim *sim, int service, int side, unsigned lacked)
{
	const struct volume *volume = &sim->volumes[service];
	unsigned lacks = writer_lacks(sim, service, &volume->sides[side]);

	if (lacks > lacked)
		broken(sim, "S3", "a resync overwrites acknowledged writes of %s on %s",
		       sim->config->services[service].name, name_of(sim, volume->nodes[side]));
	else if (memcmp(volume->sides[0].data, volume->sides[1].data,
			sizeof(volume->sides[0].data)) != 0)
		broken(sim, "S2", "DRBD calls both replicas of %s UpToDate, but they differ",
		       sim->config->services[service].name);
}

static bool is_complete(const struct sim *sim, int service, int index)
{
	const struct side *side = &sim->volumes[service].sides[index];

	return side->consistent && !side->failed && !side->fresh &&
	       writer_lacks(sim, service, side) == 0;
}

static bool is_only_complete(const struct sim *sim, int service, int side)
{
	return is_complete(sim, service, side) && !is_complete(sim, service, 1 - side);
}

void verify_advice(struct sim *sim, int service, int node)
{
	if (is_only_complete(sim, service, volume_side(sim, node, service)))
		broken(sim, "S3", "`why` advises discarding the only complete replica of %s, on %s",
		       sim->config->services[service].name, name_of(sim, node));
}

/* Without the operator's request, the peer's replica must have every acknowledged write. */
void verify_invalidated(struct sim *sim, int service, int side)
{
	struct volume *volume = &sim->volumes[service];

	if (writer_lacks(sim, service, &volume->sides[1 - side]) > 0 ||
	    is_only_complete(sim, service, side))
		verify_discarded(sim, service, side);
}
