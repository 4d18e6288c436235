/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The end of all faults, and how long a cluster may take to recover afterwards. */
#include "internal.h"

#include <string.h>

static void power_on(struct sim *sim, int node, int dead, bool leaves_fenced)
{
	struct machine *machine = &sim->machines[node];

	if (leaves_fenced && machine->shot != SHOT_NOT) {
		if (verify_awaits_power_on(sim, node) && machine->shot_by != dead)
			return;
		excuse(sim, EXCUSE_LEFT_OFF);
	}
	machine_boot(sim, node);
}

/* A disk that was replaced while the link was away may not be attached yet. */
static bool needs_a_disk(const struct side *side)
{
	return side->failed || (side->link == STORAGE_CONNECTED && side->disk == STORAGE_DISKLESS);
}

static void mend(struct sim *sim, int dead, bool leaves_fenced)
{
	if (dead == CORE_NONE)
		story(sim, CORE_NONE, "all faults are repaired");
	else
		story(sim, CORE_NONE, "all faults are repaired, except on %s", name_of(sim, dead));
	memset(sim->ring_cut, 0, sizeof(sim->ring_cut));
	memset(sim->repl_cut, 0, sizeof(sim->repl_cut));
	memset(sim->qdevice_cut, 0, sizeof(sim->qdevice_cut));
	memset(sim->foreign, 0, sizeof(sim->foreign));
	sim->fail_count = 0;
	sim->lan_split = sim->arp_cache = sim->slow_resync = false;
	for (int i = 0; sim->repl_slow && i < (int)sim->config->service_count; i++)
		volume_changed(sim, i);
	sim->repl_slow = false;
	trigger_forget(sim);
	for (int i = 0; i < (int)sim->cluster.node_count; i++) {
		struct machine *machine = &sim->machines[i];

		if (machine->dead || machine->bmc_dead || machine->given_up)
			machine->left_to_operator = true;
		machine->fence_fails = machine->fence_blind = machine->reset_fails =
			machine->store_fails = false;
		machine->fence_locked = machine->drbd_hung = false;
		machine->fence_slow_ms = machine->throttle_ms = 0;
		machine->lose = machine->wild = 0;
		machine->ghosts = 0;
		machine->file = 1;
		machine->unplugged = machine->uplink_cut = false;
		daemon_notify_carrier(sim, i, CARRIER_MS);
		memset(machine->stop_obstacles, 0, sizeof(machine->stop_obstacles));
		memset(machine->start_obstacles, 0, sizeof(machine->start_obstacles));
		memset(machine->lacks_unit, 0, sizeof(machine->lacks_unit));
		memset(machine->lacks_ldap, 0, sizeof(machine->lacks_ldap));
		daemon_notify_needs(sim, i);
		lan_changed(sim, i);
		if (i != dead)
			machine->bmc_dead = machine->outlet_off = false;
		if (machine->corosync_frozen) {
			machine->corosync_frozen = false;
			corosync_links_changed(sim);
		}
		if (machine_is_stalled(machine))
			machine_thaw(sim, i);
		if (machine->daemon_frozen) {
			machine->daemon_frozen = false;
			machine_watch(sim, i);
			daemon_thaw(sim, i);
		}
		child_unstick(sim, i);
		resource_clear(sim, i);
		/* What is just ending is started again. */
		machine->corosync_stops = false;
		if (!machine->wanted)
			machine->restarts = true;
		if (dead == CORE_NONE)
			machine->given_up = false; /* the peer is there to resync its replica */
		machine->dead = false;
		if (i == dead)
			machine_die(sim, i);
		else if (!machine->power)
			power_on(sim, i, dead, leaves_fenced);
		else if (!machine->corosync)
			corosync_start(sim, i);
		if (machine->power && !machine->core && machine->corosync)
			queue_add(sim, 1000, EVENT_DAEMON, i)->number = machine->boots;
	}
	/* Fence agents whose daemon has died take no effect any more. */
	for (unsigned i = 0; i < sizeof(sim->agents) / sizeof(sim->agents[0]); i++)
		if (!daemon_runs(sim, sim->agents[i].by) ||
		    sim->machines[sim->agents[i].by].life != sim->agents[i].life)
			sim->agents[i].boots = UINT64_MAX; /* fence_go_on() then ends it */
	corosync_links_changed(sim);
	votes_qdevice(sim);
	link_changed(sim);
	for (int i = 0; i < (int)sim->config->service_count; i++)
		for (int j = 0; j < 2; j++)
			if (sim->volumes[i].nodes[0] != CORE_NONE &&
			    needs_a_disk(&sim->volumes[i].sides[j]))
				volume_replace(sim, sim->volumes[i].nodes[j], i);
	for (int i = 0; i < (int)sim->config->service_count; i++)
		advice_choose_later(sim, i, 0);
	sim->numbers.faults++;
}

void sim_mend(struct sim *sim, int dead)
{
	mend(sim, dead, false);
}

void sim_repair(struct sim *sim, int dead)
{
	mend(sim, dead, true);
}

/* The wait for clearance, every start and stop, and the time that machines and corosync need. */
uint64_t sim_patience_ms(const struct sim *sim)
{
	const struct config *config = sim->config;
	uint64_t wait_ms = sim->cluster.boot_ms + 60000ull + 20000 + sim->cluster.sync_timeout_ms;

	wait_ms += 2ull * config->fencing_delay_ms + config->corosync_grace_ms + config->silence_ms;
	wait_ms += 2ull * config->stall_grace_ms;
	if (config->watchdog_set)
		wait_ms += 2ull * (config->watchdog_timeout_ms + config->watchdog_lease_ms);
	for (unsigned i = 0; i < config->service_count; i++)
		for (unsigned j = 0; j < config->services[i].resource_count; j++)
			wait_ms += config->services[i].resources[j].start_timeout_ms +
				   config->services[i].resources[j].stop_timeout_ms;
	return wait_ms;
}
