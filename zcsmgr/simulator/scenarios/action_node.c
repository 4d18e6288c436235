/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Faults of a node: its power, corosync, daemon, fence agent, watchdog and files. */
#include "action.h"
#include "message.h"

#include <string.h>

static struct machine *machine_of(struct sim *sim, const struct sim_action *action)
{
	return &sim->machines[action->node];
}

/* ---- power ----------------------------------------------------------------------------------- */

bool action_boot(struct sim *sim, const struct sim_action *action)
{
	if (machine_of(sim, action)->power)
		return false;
	machine_of(sim, action)->bmc_dead = machine_of(sim, action)->outlet_off = false;
	machine_boot(sim, action->node);
	return true;
}

bool action_crash(struct sim *sim, const struct sim_action *action)
{
	if (!machine_of(sim, action)->power)
		return false;
	machine_crash(sim, action->node, "loses power");
	return true;
}

bool action_die(struct sim *sim, const struct sim_action *action)
{
	if (machine_of(sim, action)->dead)
		return false;
	machine_die(sim, action->node);
	return true;
}

bool action_outage(struct sim *sim, const struct sim_action *action)
{
	if (machine_of(sim, action)->bmc_dead)
		return false;
	machine_crash(sim, action->node, "loses power together with its BMC");
	machine_of(sim, action)->bmc_dead = true;
	return true;
}

static bool may_end(const struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	return daemon_runs(sim, node) && !machine_is_stalled(machine) && !machine->daemon_frozen &&
	       !machine->restarts && !machine->rebooting && machine->wanted;
}

static void end_daemon(struct sim *sim, int node, enum core_event_type how)
{
	struct machine *machine = &sim->machines[node];
	struct notice notice = {.event.type = how};

	machine->wanted = how == CORE_DETACH;
	machine->restarts = how == CORE_DETACH;
	daemon_notify(sim, node, &notice);
}

bool action_reboot(struct sim *sim, const struct sim_action *action)
{
	struct machine *machine = machine_of(sim, action);

	if (!may_end(sim, action->node))
		return false;
	machine->rebooting = true;
	end_daemon(sim, action->node, CORE_SHUTDOWN);
	return true;
}

bool action_freeze(struct sim *sim, const struct sim_action *action)
{
	if (!machine_of(sim, action)->power || machine_is_stalled(machine_of(sim, action)))
		return false;
	machine_freeze(sim, action->node, action->verb == SIM_PAUSE);
	return true;
}

bool action_suspend(struct sim *sim, const struct sim_action *action)
{
	struct machine *machine = machine_of(sim, action);

	if (!machine->guest || !machine->power || machine_is_stalled(machine))
		return false;
	machine->suspended = true;
	machine_freeze(sim, action->node, true);
	return true;
}

bool action_thaw(struct sim *sim, const struct sim_action *action)
{
	if (!machine_is_stalled(machine_of(sim, action)))
		return false;
	machine_thaw(sim, action->node);
	return true;
}

bool action_drift(struct sim *sim, const struct sim_action *action)
{
	clock_set_drift(sim, action->node, (int64_t)action->number - 1000000);
	machine_watch(sim, action->node);
	return true;
}

/* ---- corosync and the daemon ----------------------------------------------------------------- */

bool action_kill_corosync(struct sim *sim, const struct sim_action *action)
{
	if (!machine_of(sim, action)->corosync)
		return false;
	corosync_kill(sim, action->node);
	return true;
}

bool action_stop_corosync(struct sim *sim, const struct sim_action *action)
{
	if (!machine_of(sim, action)->corosync || machine_is_stalled(machine_of(sim, action)) ||
	    machine_of(sim, action)->corosync_frozen)
		return false;
	corosync_stop(sim, action->node);
	return true;
}

bool action_start_corosync(struct sim *sim, const struct sim_action *action)
{
	if (!machine_of(sim, action)->power || machine_of(sim, action)->corosync)
		return false;
	corosync_start(sim, action->node);
	return true;
}

bool action_freeze_corosync(struct sim *sim, const struct sim_action *action)
{
	bool on = action->verb == SIM_FREEZE_COROSYNC;

	if (!machine_of(sim, action)->corosync || machine_of(sim, action)->corosync_frozen == on)
		return false;
	machine_of(sim, action)->corosync_frozen = on;
	if (action->verb == SIM_RESUME_COROSYNC)
		group_send_held(sim, action->node);
	corosync_links_changed(sim);
	votes_qdevice(sim);
	return true;
}

bool action_kill_daemon(struct sim *sim, const struct sim_action *action)
{
	struct machine *machine = machine_of(sim, action);
	bool joined = machine->connected;

	if (!daemon_runs(sim, action->node))
		return false;
	daemon_end(sim, action->node);
	if (joined)
		group_leave(sim, action->node, CORE_PROCDOWN);
	if (machine->rebooting)
		machine_reset(sim, action->node, "reboots");
	else if (machine->wanted)
		queue_add(sim, RESTART_MS, EVENT_DAEMON, action->node)->number = machine->boots;
	return true;
}

static bool is_in_use(const struct sim *sim, const struct machine *machine)
{
	for (unsigned i = 0; i < sim->config->service_count; i++)
		for (unsigned j = 0; j < sim->config->services[i].resource_count; j++)
			if (machine->up[i][j] != RES_DOWN)
				return true;
	return false;
}

/* An older version does not keep what this one has pledged to other nodes. So an administrator goes
   back to one only on a node that runs nothing. */
static bool change_version(struct sim *sim, const struct sim_action *action)
{
	struct machine *machine = machine_of(sim, action);
	unsigned now = machine->protocol == 0 ? MESSAGE_VERSION : machine->protocol;

	if (action->number == 0)
		return true;
	if (action->number < now && is_in_use(sim, machine))
		return false;
	machine->protocol = (unsigned)action->number;
	return true;
}

bool action_detach(struct sim *sim, const struct sim_action *action)
{
	if (!may_end(sim, action->node) || !change_version(sim, action))
		return false;
	end_daemon(sim, action->node, CORE_DETACH);
	return true;
}

bool action_stop_daemon(struct sim *sim, const struct sim_action *action)
{
	if (!may_end(sim, action->node))
		return false;
	end_daemon(sim, action->node, CORE_SHUTDOWN);
	return true;
}

bool action_start_daemon(struct sim *sim, const struct sim_action *action)
{
	if (!machine_of(sim, action)->power || machine_is_stalled(machine_of(sim, action)) ||
	    machine_of(sim, action)->core || !change_version(sim, action))
		return false;
	daemon_start(sim, action->node);
	return true;
}

bool action_freeze_daemon(struct sim *sim, const struct sim_action *action)
{
	bool on = action->verb != SIM_THAW_DAEMON;

	if (!daemon_runs(sim, action->node) || machine_of(sim, action)->daemon_frozen == on)
		return false;
	machine_of(sim, action)->daemon_frozen = on;
	machine_of(sim, action)->main_loop_only = action->verb == SIM_HANG_DAEMON;
	machine_watch(sim, action->node);
	if (!on)
		daemon_thaw(sim, action->node);
	return true;
}

bool action_lose(struct sim *sim, const struct sim_action *action)
{
	machine_of(sim, action)->lose += (unsigned)action->number;
	return true;
}

bool action_wild(struct sim *sim, const struct sim_action *action)
{
	machine_of(sim, action)->wild += (unsigned)action->number;
	return true;
}

bool action_throttle(struct sim *sim, const struct sim_action *action)
{
	machine_of(sim, action)->throttle_ms = action->number;
	return true;
}

bool action_ghost(struct sim *sim, const struct sim_action *action)
{
	if (action->node == action->other)
		return false;
	machine_of(sim, action)->ghosts |= 1u << action->other;
	return true;
}

/* ---- agents, watchdogs, files ---------------------------------------------------------------- */

bool action_fence_fails(struct sim *sim, const struct sim_action *action)
{
	machine_of(sim, action)->fence_fails = action->flag;
	return true;
}

bool action_fence_blind(struct sim *sim, const struct sim_action *action)
{
	machine_of(sim, action)->fence_blind = action->flag;
	return true;
}

bool action_fence_locked(struct sim *sim, const struct sim_action *action)
{
	machine_of(sim, action)->fence_locked = action->flag;
	return true;
}

bool action_agent_slow(struct sim *sim, const struct sim_action *action)
{
	machine_of(sim, action)->session_ms = action->number;
	return true;
}

bool action_fence_slow(struct sim *sim, const struct sim_action *action)
{
	machine_of(sim, action)->fence_slow_ms = action->number;
	return true;
}

bool action_board(struct sim *sim, const struct sim_action *action)
{
	machine_of(sim, action)->bmc_delay_ms = action->number;
	return true;
}

bool action_no_rtc(struct sim *sim, const struct sim_action *action)
{
	machine_of(sim, action)->no_rtc = true;
	return true;
}

bool action_soft_watchdog(struct sim *sim, const struct sim_action *action)
{
	if (machine_of(sim, action)->paused)
		return false;
	machine_of(sim, action)->soft_watchdog = true;
	return true;
}

bool action_guest(struct sim *sim, const struct sim_action *action)
{
	if (!action_soft_watchdog(sim, action))
		return false;
	machine_of(sim, action)->guest = true;
	return true;
}

bool action_reset_fails(struct sim *sim, const struct sim_action *action)
{
	machine_of(sim, action)->reset_fails = action->flag;
	return true;
}

bool action_store_fails(struct sim *sim, const struct sim_action *action)
{
	machine_of(sim, action)->store_fails = action->flag;
	machine_of(sim, action)->store_hangs = action->verb == SIM_STORE_HANGS;
	return true;
}

/* Only while the node is off: no program could know that its state file has changed under it. */
bool action_change_store(struct sim *sim, const struct sim_action *action)
{
	struct machine *machine = machine_of(sim, action);

	if (machine->core || machine->power)
		return false;
	verify_state_lost(sim, action->node);
	sim->was_unwatched |= action->verb == SIM_STORE_LOST;
	sim->old_state |= action->verb == SIM_STORE_LOST ? node_bit(action->node) : 0;
	if (action->verb == SIM_STORE_STALE) {
		machine->durable = machine->old_durable;
	} else if (action->verb == SIM_STORE_WILD) {
		wild_store(&machine->durable);
	} else {
		memset(&machine->durable, 0, sizeof(machine->durable));
		machine->given_up = false; /* the manual now allows starting it alone */
	}
	return true;
}

bool action_config(struct sim *sim, const struct sim_action *action)
{
	if (action->number >= sizeof(sim->files) / sizeof(sim->files[0]))
		return false;
	machine_of(sim, action)->file = (unsigned)action->number;
	return true;
}
