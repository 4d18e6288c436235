/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The client network, as seen by the daemon's probes for the gateway and for a lost peer. */
#include "failover_times.h"
#include "internal.h"

enum {
	ANSWERED_MS = 2000, /* until the daemon's next probe */
	MISSED_MS = 6000,   /* until several probes in a row have had no answer */
};

static bool has_gateway(const struct machine *machine)
{
	return machine->config->gateway[0] != '\0';
}

bool lan_reaches_gateway(const struct sim *sim, int node)
{
	return !sim->machines[node].unplugged && !sim->machines[node].uplink_cut;
}

void lan_changed(struct sim *sim, int node)
{
	bool reached = lan_reaches_gateway(sim, node);

	if (has_gateway(&sim->machines[node]))
		queue_add(sim, reached ? ANSWERED_MS : MISSED_MS, EVENT_GATEWAY, node)->number =
			reached;
}

void lan_report(struct sim *sim, int node, bool reached)
{
	struct notice notice = {.event = {.type = CORE_GATEWAY, .gateway.reached = reached}};

	if (reached == lan_reaches_gateway(sim, node))
		daemon_notify(sim, node, &notice);
}

enum core_probe lan_probe(const struct sim *sim, int node, int peer)
{
	const struct machine *ours = &sim->machines[node], *theirs = &sim->machines[peer];

	if (!failover_gateway_breaks_ties(ours->config))
		return PROBE_UNKNOWN;
	if (!ours->unplugged && !sim->lan_split && !theirs->unplugged && theirs->booted &&
	    !machine_is_stalled(theirs))
		return PROBE_PEER;
	return lan_reaches_gateway(sim, node) ? PROBE_GATEWAY_ONLY : PROBE_NOBODY;
}
