/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A node's power, hangs and pauses, and its watchdog. */
#include "internal.h"

#include <string.h>

enum { FEED_MS = 1000 }; /* as in daemon/actions/watchdog.c */

/* ---- power ----------------------------------------------------------------------------------- */

/* The peer is not there to resync this node's replica, or cannot reach this node. */
static bool would_be_alone(const struct sim *sim, int node)
{
	for (int i = 0; i < (int)sim->config->service_count; i++) {
		int index = volume_side(sim, node, i), other;

		if (index == CORE_NONE)
			continue;
		other = sim->volumes[i].nodes[1 - index];
		if (!sim->machines[other].core || sim->repl_cut[node][other] ||
		    sim->repl_cut[other][node] || sim->ring_cut[node][other] ||
		    sim->ring_cut[other][node])
			return true;
	}
	return false;
}

void machine_boot(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];

	if (machine->power || machine->dead || machine->bmc_dead)
		return;
	if (machine->given_up && would_be_alone(sim, node)) {
		story(sim, node,
		      "stays off: its replica was given up, and there is no peer to resync from");
		return;
	}
	machine->power = true;
	machine->shot = SHOT_NOT;
	machine->met = 0;
	verify_booted(sim, node);
	machine->boots++;
	machine->unnoticed_ms = machine->doubted_ms = machine->wall_lag_ms = 0;
	/* As in the real daemon, some stored facts are valid only within one boot. */
	for (unsigned i = 0; i < CONFIG_SERVICES; i++) {
		machine->durable.services[i].held_epoch = 0;
		machine->durable.services[i].paired_epoch = 0;
		machine->durable.services[i].floor_due_ms = 0;
	}
	for (unsigned i = 0; i < CORE_NODES; i++) {
		machine->durable.nodes[i].met = false;
		machine->durable.nodes[i].lost_ms = 0;
	}
	story(sim, node, "is powered on");
	queue_add(sim, sim->cluster.boot_ms, EVENT_POWERED, node)->number = machine->boots;
}

void machine_powered(struct sim *sim, int node, uint64_t boots)
{
	struct machine *machine = &sim->machines[node];

	if (!machine->power || machine->boots != boots)
		return;
	if (machine->given_up && would_be_alone(sim, node)) {
		machine_crash(sim, node, "is powered off: the peer's replica is unreachable again");
		return;
	}
	machine->booted = true;
	if (!machine->corosync)
		corosync_start(sim, node);
	if (!machine->core)
		queue_add(sim, 500, EVENT_DAEMON, node)->number = boots;
}

/* With two nodes, a node whose replica was given up learns that only from its peer. Until they have
   made contact, the operator must make sure that it does not run alone. */
void machine_keep_given_up_off(struct sim *sim)
{
	if (sim->cluster.node_count != 2)
		return;
	for (int i = 0; i < 2; i++) {
		const struct machine *machine = &sim->machines[i];

		if (machine->given_up && machine->corosync && machine->met == 0 &&
		    !corosync_reaches(sim, i, 1 - i))
			machine_crash(sim, i, "is powered off: it has not contacted its peer");
	}
}

/* A daemon that restarts tells its peer first that it disarms the watchdog. */
static void note_guard(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];
	bool is_guarded =
		machine->watchdog_ms != 0 && machine_is_guarded(sim, node) && !machine->restarts;

	machine->lost_unguarded = false;
	for (int i = 0; i < (int)sim->config->service_count; i++)
		if (runs_any(sim, node, i) && !is_guarded)
			machine->lost_unguarded = true;
}

static void lose_power(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];

	note_guard(sim, node);
	daemon_end(sim, node);
	if (machine->corosync)
		corosync_kill(sim, node);
	machine->power = machine->booted = machine->frozen = machine->corosync_frozen = false;
	if (machine->paused)
		clock_go(sim, node);
	machine->boots++;
	machine->watchdog_ms = 0;
	machine->zombie = machine->suspended = machine->was_reported_off = false;
	for (unsigned i = 0; i < CONFIG_SERVICES; i++)
		writer_lost(sim, (int)i, node);
	memset(machine->up, 0, sizeof(machine->up));
	memset(machine->sick, 0, sizeof(machine->sick));
	memset(machine->leftover, 0, sizeof(machine->leftover));
	memset(machine->stop_obstacles, 0, sizeof(machine->stop_obstacles));
	memset(machine->began, 0, sizeof(machine->began));
	memset(machine->by_hand, 0, sizeof(machine->by_hand));
	machine->config_kept = machine->drbd_hung = false;
	memset(machine->children, 0, sizeof(machine->children));
	machine->rebooting = machine->restarts = false;
	volume_power_lost(sim, node);
	corosync_links_changed(sim);
	votes_qdevice(sim);
	link_changed(sim);
	sim->changed = true;
}

void machine_crash(struct sim *sim, int node, const char *why)
{
	if (!sim->machines[node].power)
		return;
	story(sim, node, "%s", why);
	lose_power(sim, node);
}

void machine_die(struct sim *sim, int node)
{
	machine_crash(sim, node, "loses power permanently");
	sim->machines[node].dead = true;
}

void machine_reset(struct sim *sim, int node, const char *why)
{
	machine_crash(sim, node, why);
	machine_boot(sim, node);
}

/* ---- hangs and pauses ------------------------------------------------------------------------ */

void machine_freeze(struct sim *sim, int node, bool clock)
{
	struct machine *machine = &sim->machines[node];

	note_guard(sim, node);
	if (clock)
		clock_stop(sim, node);
	else
		machine->frozen = true;
	machine_watch(sim, node);
	corosync_links_changed(sim);
	votes_qdevice(sim);
	link_changed(sim);
}

void machine_thaw(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];

	if (machine->paused) {
		if (machine->soft_watchdog)
			machine->watchdog_lag_ms += sim->now_ms - machine->clock_at_ms;
		verify_paused(sim, node, sim->now_ms - machine->clock_at_ms);
		clock_go(sim, node);
		machine->last_delivery_ms = sim->now_ms; /* for it no time has passed */
	}
	machine->frozen = machine->suspended = false;
	machine_watch(sim, node);
	corosync_links_changed(sim);
	votes_qdevice(sim);
	link_changed(sim);
	daemon_thaw(sim, node);
}

/* ---- the watchdog ---------------------------------------------------------------------------- */

/* The feeding thread notices a clock jump by itself. */
static uint64_t feed_end_ms(const struct machine *machine)
{
	uint64_t lost_ms = machine->unnoticed_ms > CORE_JUMP_MS ? machine->unnoticed_ms : 0;

	return machine->feed_until_ms > lost_ms ? machine->feed_until_ms - lost_ms : 0;
}

static bool is_fed(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	return machine->core && !machine->frozen && !machine->paused &&
	       (!machine->daemon_frozen || machine->main_loop_only) &&
	       clock_of(sim, node) < feed_end_ms(machine);
}

/* When a watchdog that is never paused fires. It counts from the last feed, which may have been a
   whole interval before the feeding ended. */
static uint64_t due_ms(const struct machine *machine)
{
	uint64_t interval_ms =
		machine->watchdog_ms < 3 * FEED_MS ? machine->watchdog_ms / 3 + 1 : FEED_MS;

	return machine->fed_ms - (machine->fed_ms - machine->fed_from_ms) % interval_ms +
	       machine->watchdog_ms;
}

static bool is_watchdog_paused(const struct machine *machine)
{
	return machine->paused && machine->soft_watchdog;
}

bool machine_is_overdue(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	return machine->soft_watchdog && machine->watchdog_ms != 0 &&
	       sim->now_ms >= due_ms(machine);
}

/* The daemon feeds the watchdog until the time that the core has set; then it counts down. */
void machine_watch(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];
	uint64_t wait_ms, fires_ms;

	if (machine->watchdog_ms == 0)
		return;
	if (is_fed(sim, node)) {
		wait_ms = clock_wait(sim, node, feed_end_ms(machine));
		if (machine->fed_ms < sim->now_ms)
			machine->fed_from_ms = sim->now_ms;
		machine->fed_ms = sim->now_ms + wait_ms;
		machine->watchdog_lag_ms = 0;
	} else if (machine->fed_ms > sim->now_ms) {
		machine->fed_ms = sim->now_ms;
	}
	if (is_watchdog_paused(machine))
		return;
	fires_ms = due_ms(machine) + machine->watchdog_lag_ms;
	if (machine->watchdog_at_ms > sim->now_ms && machine->watchdog_at_ms <= fires_ms)
		return; /* an earlier event will look at it again */
	machine->watchdog_at_ms = fires_ms;
	queue_add(sim, fires_ms - sim->now_ms, EVENT_WATCHDOG, node);
}

void machine_watchdog(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];

	if (!machine->power || machine->watchdog_ms == 0 || is_watchdog_paused(machine))
		return;
	if (sim->now_ms < due_ms(machine) + machine->watchdog_lag_ms) {
		machine_watch(sim, node);
		return;
	}
	/* Without a daemon it may fire only if a start may have begun. But nothing can feed or
	   close it while the whole machine is stalled. */
	if (!machine->core && !machine_is_stalled(machine) &&
	    machine->fed_ms >= machine->guard_ms + 1000)
		verify_reset(sim, node);
	machine_reset(sim, node, "is rebooted by its watchdog");
}

/* The thread that feeds the watchdog follows a new request with a short delay. */
bool machine_is_guarded(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	return sim->now_ms >= machine->guard_ms ? machine->guard : machine->guard_was;
}

static void notify_watchdog(struct sim *sim, int node)
{
	struct notice notice = {.event.type = CORE_WATCHDOG};

	notice.event.watchdog.timeout_ms = sim->machines[node].watchdog_ms;
	notice.event.watchdog.guard = sim->machines[node].guard;
	daemon_notify_later(sim, node,
			    sim->machines[node].guard_ms > sim->now_ms
				    ? sim->machines[node].guard_ms - sim->now_ms
				    : 0,
			    &notice);
}

void machine_set_watchdog(struct sim *sim, int node, enum core_watchdog order, uint64_t until_ms,
			  uint32_t guard)
{
	struct machine *machine = &sim->machines[node];
	uint32_t timeout_ms = machine->config->watchdog_timeout_ms;
	bool opens, changes = machine->guard != guard;

	/* A reload may have removed the watchdog from the configuration. */
	if (!machine->config->watchdog_set)
		order = CORE_WATCHDOG_DISARM;
	if (!machine->power || order == CORE_WATCHDOG_LEAVE)
		return;
	if (order == CORE_WATCHDOG_DISARM) {
		/* One that an earlier daemon has left armed must be opened first. */
		if (machine->watchdog_ms == 0 || machine->watchdog_life != machine->life)
			return;
		machine->watchdog_ms = 0;
		machine->guard = machine->guard_was = 0;
		notify_watchdog(sim, node);
		return;
	}
	opens = machine->watchdog_ms != timeout_ms || machine->watchdog_life != machine->life;
	if (!opens && !changes && machine->feed_until_ms == until_ms)
		return;
	machine->feed_until_ms = until_ms;
	if (changes)
		machine->guard_was = machine_is_guarded(sim, node);
	machine->guard = guard;
	if (changes) { /* requests are applied one at a time */
		uint64_t obeyed_ms = sim->now_ms + random_between(sim, 0, 20);

		if (obeyed_ms > machine->guard_ms)
			machine->guard_ms = obeyed_ms;
	}
	if (opens) {
		machine->watchdog_life = machine->life;
		machine->fed_from_ms = machine->fed_ms = sim->now_ms;
		machine->watchdog_lag_ms = 0;
		machine->watchdog_ms = timeout_ms;
	}
	if (opens || changes)
		notify_watchdog(sim, node);
	machine_watch(sim, node);
}
