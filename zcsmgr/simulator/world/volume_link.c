/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The connection of a replicated disk: each side notices its loss after a while; a new one begins
 * with a handshake that compares the generation identifiers, and a resync may follow.
 */
#include "internal.h"

#include <string.h>

static bool lives(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	return machine->power && !machine->frozen && !machine->paused && !machine->drbd_hung;
}

bool link_reaches(const struct sim *sim, int a, int b)
{
	return lives(sim, a) && lives(sim, b) && !sim->repl_cut[a][b] && !sim->repl_cut[b][a];
}

bool link_works(const struct sim *sim, int service)
{
	const struct volume *volume = &sim->volumes[service];

	return link_reaches(sim, volume->nodes[0], volume->nodes[1]);
}

static void look_later(struct sim *sim, int service, uint64_t delay_ms)
{
	struct event *event = queue_add(sim, delay_ms, EVENT_LINK, 0);

	event->service = service;
	event->number = ++sim->volumes[service].link_id;
}

void link_changed(struct sim *sim)
{
	tie_changed(sim);
	for (int i = 0; i < (int)sim->config->service_count; i++) {
		struct volume *volume = &sim->volumes[i];
		bool connected;

		if (volume->nodes[0] == CORE_NONE)
			continue;
		connected = volume->sides[0].link == STORAGE_CONNECTED ||
			    volume->sides[1].link == STORAGE_CONNECTED;
		look_later(sim, i,
			   connected ? random_between(sim, 500, sim->cluster.drbd_timeout_ms)
				     : random_between(sim, 200, 1500));
	}
}

/* ---- the handshake --------------------------------------------------------------------------- */

enum verdict_of_generations { SAME, FIRST_IS_NEWER, SECOND_IS_NEWER, SPLIT, UNRELATED };

static bool in_history(const struct side *side, uint64_t generation)
{
	return generation != 0 &&
	       (side->history[0] == generation || side->history[1] == generation);
}

static enum verdict_of_generations compare(const struct side *a, const struct side *b)
{
	if (a->current == b->current)
		return SAME;
	if (a->current == 0)
		return SECOND_IS_NEWER;
	if (b->current == 0)
		return FIRST_IS_NEWER;
	if (b->current == a->bitmap)
		return FIRST_IS_NEWER;
	if (a->current == b->bitmap)
		return SECOND_IS_NEWER;
	if (a->bitmap != 0 && a->bitmap == b->bitmap)
		return SPLIT;
	if (in_history(a, b->current))
		return FIRST_IS_NEWER;
	if (in_history(b, a->current))
		return SECOND_IS_NEWER;
	return in_history(a, b->history[0]) || in_history(a, b->history[1]) ? SPLIT : UNRELATED;
}

/* The bitmaps count the changes since a generation that both replicas had. */
static bool bitmaps_suffice(const struct side *a, const struct side *b)
{
	return a->current != 0 && b->current != 0 &&
	       (a->current == b->current || a->current == b->bitmap || a->bitmap == b->current ||
		(a->bitmap != 0 && a->bitmap == b->bitmap));
}

bool link_has_parted(const struct sim *sim, int service)
{
	const struct volume *volume = &sim->volumes[service];

	return volume->nodes[0] != CORE_NONE &&
	       compare(&volume->sides[0], &volume->sides[1]) >= SPLIT;
}

/* DRBD calls its split-brain handler, but says nothing of unrelated data. */
static void stand_alone(struct sim *sim, int service, bool split)
{
	struct volume *volume = &sim->volumes[service];

	story(sim, CORE_NONE, "DRBD detects %s and stays disconnected",
	      split ? "a split brain" : "unrelated data");
	for (int i = 0; i < 2; i++) {
		volume->sides[i].link = STORAGE_STANDALONE;
		volume->sides[i].split = split;
	}
	volume_changed(sim, service);
}

static void push_history(struct side *side, uint64_t generation)
{
	if (generation == 0 || side->history[0] == generation)
		return;
	side->history[1] = side->history[0];
	side->history[0] = generation;
}

static void copy_dirty(struct side *from, struct side *to)
{
	for (unsigned i = 0; i < SIM_WRITES / 64; i++) {
		uint64_t dirty = from->dirty[i] | to->dirty[i];

		to->data[i] = (to->data[i] & ~dirty) | (from->data[i] & dirty);
		from->dirty[i] = to->dirty[i] = 0;
	}
}

/* DRBD 8.4 makes an Outdated disk UpToDate when it connects. DRBD 9 does so only beside a better
   disk, and the target of a resync inherits the state of its source: see sanitize_state() and
   drbd_resync_finished(). */
static bool stays_outdated(const struct sim *sim, const struct side *source,
			   const struct side *target)
{
	return sim->cluster.drbd == SIM_DRBD_9 && source->outdated &&
	       (target->outdated || !target->consistent);
}

static void renewed(struct sim *sim, int service, int source)
{
	struct volume *volume = &sim->volumes[service];
	struct side *from = &volume->sides[source], *to = &volume->sides[1 - source];
	unsigned lacked = writer_lacks(sim, service, to);
	bool outdated = stays_outdated(sim, from, to);

	copy_dirty(from, to);
	sim->numbers.full_resyncs += to->needs_all;
	to->needs_all = false;
	verify_resynced(sim, service, 1 - source, lacked);
	push_history(from, from->bitmap);
	memcpy(to->history, from->history, sizeof(to->history));
	to->current = from->current;
	from->bitmap = to->bitmap = 0;
	to->consistent = true;
	for (int i = 0; i < 2; i++) {
		volume->sides[i].outdated = outdated;
		volume->sides[i].peer_outdated = volume->sides[i].crashed_primary = false;
		volume->sides[i].disk = volume->sides[i].peer_disk =
			outdated ? STORAGE_OUTDATED : STORAGE_UPTODATE;
		volume->sides[i].discard = false;
		sim->machines[volume->nodes[i]].given_up = false;
	}
}

static void end_sync_later(struct sim *sim, int service, uint64_t delay_ms)
{
	struct event *event = queue_add(sim, delay_ms, EVENT_SYNCED, 0);

	event->service = service;
	event->number = sim->volumes[service].sync_id;
}

/* A few blocks are copied before the daemons have reported to each other that the disks are
   connected. */
static uint64_t sync_time(struct sim *sim)
{
	return random_between(sim, 0, 1) ? random_between(sim, 0, 100)
					 : random_between(sim, 500, 8000);
}

static void start_sync(struct sim *sim, int service, int source)
{
	struct volume *volume = &sim->volumes[service];
	struct side *from = &volume->sides[source], *target = &volume->sides[1 - source];

	if (!bitmaps_suffice(from, target)) {
		memset(target->dirty, 0xff, sizeof(target->dirty));
		target->needs_all = true;
	}
	target->consistent = target->outdated = false;
	from->outdated = stays_outdated(sim, from, target);
	from->disk = target->peer_disk = from->outdated ? STORAGE_OUTDATED : STORAGE_UPTODATE;
	target->disk = from->peer_disk = STORAGE_INCONSISTENT;
	target->exposed = from->current;
	volume->syncing = true;
	volume->source = source;
	volume->sync_id++;
	end_sync_later(sim, service, sync_time(sim));
}

static void connect_sides(struct sim *sim, int service)
{
	struct volume *volume = &sim->volumes[service];

	for (int i = 0; i < 2; i++) {
		volume->sides[i].link = STORAGE_CONNECTED;
		volume->sides[i].peer_disk = volume->sides[1 - i].disk;
		volume->sides[i].rotate = volume->sides[i].split = false;
		volume->sides[i].gives_way = volume->sides[i].has_unsent = false;
	}
}

static void unfreeze(struct sim *sim, int service)
{
	for (int i = 0; i < 2; i++)
		volume_thaw(sim, service, i, FOR_PEER);
}

static bool can_be_source(const struct side *side)
{
	return side->disk > STORAGE_INCONSISTENT;
}

void link_renew(struct sim *sim, int service, int target)
{
	if (sim->volumes[service].sides[1 - target].disk == STORAGE_UPTODATE)
		start_sync(sim, service, 1 - target);
}

/* A Primary without a disk connects only to a copy of the data that it worked with. */
static bool suits(const struct side *side, const struct side *other)
{
	uint64_t had = side->current ? side->current : side->exposed;

	return side->disk != STORAGE_DISKLESS || side->role != STORAGE_PRIMARY ||
	       had == other->current || had == other->bitmap;
}

/* A side without a disk has nothing to compare, so the other side's disk counts as current. */
static void connect_diskless(struct sim *sim, int service)
{
	struct volume *volume = &sim->volumes[service];

	array_each(side, volume->sides, 2) {
		if (side->disk == STORAGE_CONSISTENT || side->disk == STORAGE_OUTDATED) {
			side->disk = STORAGE_UPTODATE;
			side->outdated = false;
		}
	}
	connect_sides(sim, service);
	unfreeze(sim, service);
	volume_changed(sim, service);
	for (int i = 0; i < 2; i++) {
		struct side *side = &volume->sides[i];

		if (side->disk != STORAGE_DISKLESS || side->failed)
			continue;
		/* The disk was replaced meanwhile: now it can be resynchronised. */
		volume_attach(sim, side);
		link_renew(sim, service, i);
	}
}

/* DRBD 8.4 disconnects the Primary that the other side does not suit. */
static void give_up(struct sim *sim, int service)
{
	struct volume *volume = &sim->volumes[service];

	for (int i = 0; i < 2; i++)
		if (volume->sides[i].role == STORAGE_PRIMARY)
			volume->sides[i].link = STORAGE_STANDALONE;
	volume_changed(sim, service);
}

/* DRBD 8.4 resends frozen writes only to a peer that has not rebooted. */
static bool cannot_resend(const struct sim *sim, const struct side *side, const struct side *other)
{
	return sim->cluster.drbd == SIM_DRBD_8 && side->suspended &&
	       side->disk == STORAGE_UPTODATE && side->bitmap == 0 &&
	       other->disk == STORAGE_CONSISTENT;
}

/*
 * So the frozen Primary aborts the handshake, begins a new data generation and resumes I/O alone,
 * without an answer from the handler (receive_state() in drbd_receiver.c). The peer may have
 * completed its half of the handshake, and is then UpToDate. The next handshake starts a resync.
 */
static void thaw_alone(struct sim *sim, int service, int index)
{
	struct volume *volume = &sim->volumes[service];
	struct side *other = &volume->sides[1 - index];

	story(sim, volume->nodes[index], "DRBD rejects its rebooted peer, and resumes I/O alone");
	volume_new_generation(sim, &volume->sides[index]);
	volume_thaw(sim, service, index, FOR_PEER);
	if (random_one_in(sim, 2)) {
		other->link = STORAGE_CONNECTED;
		other->heard_role = STORAGE_PRIMARY;
		other->disk = other->peer_disk = other->heard_disk = STORAGE_UPTODATE;
	}
	volume_changed(sim, service);
	look_later(sim, service,
		   other->link == STORAGE_CONNECTED ? random_between(sim, 1, 20)
						    : random_between(sim, 200, 3000));
}

static bool gives_way(const struct side *side)
{
	return side->discard || side->gives_way;
}

/* Of equal generations, the replica of a crashed Primary is the source. DRBD 9 prefers a peer
   with a better disk: see disk_states_to_strategy(). */
static int source_after_crash(const struct sim *sim, const struct side *a, const struct side *b)
{
	if (sim->cluster.drbd == SIM_DRBD_9 && a->consistent && b->consistent &&
	    a->outdated != b->outdated)
		return a->outdated ? 1 : 0;
	return a->crashed_primary ? 0 : 1;
}

static void shake_hands(struct sim *sim, int service)
{
	struct volume *volume = &sim->volumes[service];
	struct side *a = &volume->sides[0], *b = &volume->sides[1];
	enum verdict_of_generations newer = compare(a, b);
	bool both_primary = a->role == STORAGE_PRIMARY && b->role == STORAGE_PRIMARY;
	int source = CORE_NONE;

	if (a->disk == STORAGE_DISKLESS || b->disk == STORAGE_DISKLESS) {
		if (!both_primary && suits(a, b) && suits(b, a))
			connect_diskless(sim, service);
		else if (sim->cluster.drbd == SIM_DRBD_9)
			look_later(sim, service, random_between(sim, 1000, 5000));
		else
			give_up(sim, service);
		return;
	}
	/* The operator who discards by hand knows how to deal with unrelated data, too. */
	if ((newer == SPLIT && gives_way(a) != gives_way(b)) ||
	    (newer == UNRELATED && a->discard != b->discard)) {
		if (!both_primary && !a->discard && !b->discard)
			verify_discarded(sim, service, a->gives_way ? 0 : 1);
		newer = gives_way(a) ? SECOND_IS_NEWER : FIRST_IS_NEWER;
	}
	if (newer == SPLIT && sim->drbd_settings.discards && a->role != b->role) {
		verify_discarded(sim, service, a->role == STORAGE_PRIMARY ? 1 : 0);
		newer = a->role == STORAGE_PRIMARY ? FIRST_IS_NEWER : SECOND_IS_NEWER;
	}
	if (newer == FIRST_IS_NEWER)
		source = 0;
	else if (newer == SECOND_IS_NEWER)
		source = 1;
	else if (newer == SAME && (a->crashed_primary || b->crashed_primary))
		source = source_after_crash(sim, a, b);
	if (newer >= SPLIT || both_primary ||
	    (source != CORE_NONE && volume->sides[1 - source].role == STORAGE_PRIMARY &&
	     volume->sides[1 - source].disk >= STORAGE_CONSISTENT)) {
		stand_alone(sim, service, newer != UNRELATED);
		return;
	}
	if (source == CORE_NONE && (cannot_resend(sim, a, b) || cannot_resend(sim, b, a))) {
		thaw_alone(sim, service, a->suspended ? 0 : 1);
		return;
	}
	connect_sides(sim, service);
	if (source != CORE_NONE && can_be_source(&volume->sides[source]))
		start_sync(sim, service, source);
	else if (source == CORE_NONE && a->consistent && b->consistent)
		renewed(sim, service, b->role == STORAGE_PRIMARY ? 1 : 0);
	unfreeze(sim, service);
	volume_changed(sim, service);
}

/* ---- looking --------------------------------------------------------------------------------- */

/* The two sides notice a loss at different times. One that waits for the other to confirm a write
   has DRBD's `timeout`; an idle one only asks now and then. */
static int first_to_notice(struct sim *sim, int service)
{
	for (int i = 0; i < 2; i++)
		if (sim->writers[service].hanging[sim->volumes[service].nodes[i]] != 0)
			return i;
	return (int)(random_next(sim) % 2);
}

void link_check(struct sim *sim, int service, uint64_t id)
{
	struct volume *volume = &sim->volumes[service];
	struct side *a = &volume->sides[0], *b = &volume->sides[1];
	bool connected = a->link == STORAGE_CONNECTED && b->link == STORAGE_CONNECTED;

	if (id != volume->link_id)
		return;
	if (connected && link_works(sim, service)) {
		/* The link may have been away too briefly for DRBD to notice. */
		for (int i = 0; i < 2; i++)
			writer_unfrozen(sim, service, volume->nodes[i]);
		return;
	}
	if (a->link == STORAGE_CONNECTED || b->link == STORAGE_CONNECTED) {
		int first = first_to_notice(sim, service);

		for (int i = 0; i < 2; i++) {
			int side = i == 0 ? first : 1 - first;

			if (volume->sides[side].link != STORAGE_CONNECTED ||
			    !lives(sim, volume->nodes[side]))
				continue;
			volume_lost(sim, service, side);
			break;
		}
		look_later(sim, service, random_between(sim, 200, 3000));
		return;
	}
	if (a->configured && b->configured && a->link == STORAGE_CONNECTING &&
	    b->link == STORAGE_CONNECTING && !a->held && !b->held && link_works(sim, service))
		shake_hands(sim, service);
}

void link_connect_by_hand(struct sim *sim, int service)
{
	struct volume *volume = &sim->volumes[service];

	if (volume->sides[0].disk != STORAGE_UPTODATE || volume->sides[1].disk != STORAGE_UPTODATE)
		return;
	volume->sides[0].held = volume->sides[1].held = false;
	link_check(sim, service, volume->link_id);
}

void link_synced(struct sim *sim, int service, uint64_t id)
{
	struct volume *volume = &sim->volumes[service];

	if (!volume->syncing || id != volume->sync_id ||
	    volume->sides[0].link != STORAGE_CONNECTED ||
	    volume->sides[1].link != STORAGE_CONNECTED)
		return;
	if (sim->slow_resync || !link_works(sim, service)) {
		/* It goes on if the link is back before the connection counts as lost. */
		end_sync_later(sim, service, 500);
		return;
	}
	volume->syncing = false;
	renewed(sim, service, volume->source);
	volume_changed(sim, service);
}
