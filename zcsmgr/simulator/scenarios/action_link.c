/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Faults of the links between nodes, to the clients and to the quorum device. */
#include "action.h"

#include <string.h>

static void cut_both(bool cut[SIM_NODES][SIM_NODES], const struct sim *sim, int node, int other)
{
	for (int i = 0; i < (int)sim->cluster.node_count; i++)
		if (i != node && (other == CORE_NONE || i == other))
			cut[node][i] = cut[i][node] = true;
}

bool action_cut(struct sim *sim, const struct sim_action *action)
{
	if (action->node == action->other)
		return false;
	if (action->verb == SIM_ONE_WAY) {
		sim->ring_cut[action->node][action->other] = true;
		sim->repl_cut[action->node][action->other] = true;
	} else {
		cut_both(sim->ring_cut, sim, action->node, action->other);
		if (action->verb == SIM_CUT)
			cut_both(sim->repl_cut, sim, action->node, action->other);
	}
	corosync_links_changed(sim);
	link_changed(sim);
	return true;
}

bool action_heal(struct sim *sim, const struct sim_action *action)
{
	if (action->verb != SIM_REPL_HEAL)
		memset(sim->ring_cut, 0, sizeof(sim->ring_cut));
	if (action->verb != SIM_RING_HEAL)
		memset(sim->repl_cut, 0, sizeof(sim->repl_cut));
	corosync_links_changed(sim);
	link_changed(sim);
	return true;
}

bool action_cut_disks(struct sim *sim, const struct sim_action *action)
{
	(void)action;
	memset(sim->repl_cut, 1, sizeof(sim->repl_cut));
	link_changed(sim);
	return true;
}

bool action_slow_disks(struct sim *sim, const struct sim_action *action)
{
	sim->repl_slow = action->flag;
	for (int i = 0; i < (int)sim->config->service_count; i++)
		volume_changed(sim, i);
	return true;
}

bool action_unplug(struct sim *sim, const struct sim_action *action)
{
	sim->machines[action->node].unplugged = action->verb == SIM_UNPLUG;
	daemon_notify_carrier(sim, action->node, CARRIER_MS);
	lan_changed(sim, action->node);
	return true;
}

bool action_cut_uplink(struct sim *sim, const struct sim_action *action)
{
	sim->machines[action->node].uplink_cut = action->verb == SIM_UPLINK_CUT;
	lan_changed(sim, action->node);
	return true;
}

bool action_split_lan(struct sim *sim, const struct sim_action *action)
{
	if (sim->lan_split && !action->flag)
		sim->lan_joined_ms = sim->now_ms;
	sim->lan_split = action->flag;
	return true;
}

bool action_cut_qdevice(struct sim *sim, const struct sim_action *action)
{
	if (sim->cluster.quorum != SIM_QDEVICE)
		return false;
	if (action->verb == SIM_QDEVICE_CUT)
		sim->qdevice_cut[action->node] = true;
	else
		memset(sim->qdevice_cut, 0, sizeof(sim->qdevice_cut));
	votes_qdevice(sim);
	return true;
}
