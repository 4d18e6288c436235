/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "reach.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "address_netlink.h"
#include "clocks.h"

enum {
	PROBE_MS = 15 * 1000,
	PROBE_SILENT_MS = 5 * 1000, /* shorter, so that a recovery is noticed soon */
	NEIGHBOURS_MS = 10 * 60 * 1000,
	FIRST_PAUSE_MS = 1000, /* after a boot the network may not be ready yet */
	/* A switch that relearns its topology forwards nothing for up to 50 s. */
	LOST_MS = 60 * 1000,
	REPORT_VALID_MS = 30 * 1000, /* how long a report stays valid */
	CLOSE_TIMEOUT_MS = 500,
};

/* Network queries to the kernel may block, so a probe runs in a thread. The thread uses none of the
 * daemon's state. */
struct reach_probe {
	struct job job;
	struct reach *reach;
	int service, resource; /* service CORE_NONE: the result is obsolete */
	bool about_others;     /* probes other hosts, not the VIP */
	struct address_config address;
	struct address_neighbours neighbours;
	int answer;
	char macs[PEER_MACS_SIZE];
};

/* ---- on the standbys ------------------------------------------------------------------------ */

/* Silence means nothing while the service is in transition, or an operator is working on it. */
static bool is_served_elsewhere(const struct reach *reach, const struct core_status *status,
				unsigned index)
{
	const struct core_service_status *service = &status->services[index];
	int active = situation_seen(status, service->holder);

	if (!status->settled || service->phase != PHASE_ACTIVE || service->maintenance ||
	    service->until != 0 || service->stopped_by_operator ||
	    reach->carriers->of[index] != CARRIER_OK)
		return false;
	return active != CORE_NONE && !status->nodes[active].self &&
	       status->nodes[active].present && !status->nodes[active].silent;
}

static void send_report(struct reach *reach, int service, int resource, bool unreached)
{
	const struct service_config *config = &reach->context->config->services[service];
	const struct peer_vip vip = {config->name, config->resources[resource].name, unreached};

	reach->of[service][resource].reported = unreached;
	context_send(reach->context, (struct peer_message){PEER_VIP_REACH, .vip = vip});
}

static void take_answer(struct reach *reach, int service, int resource, bool answered)
{
	struct reach_address *address = &reach->of[service][resource];
	uint64_t now_ms = monotonic_ms();

	address->probe_ms = now_ms + (answered ? PROBE_MS : PROBE_SILENT_MS);
	if (answered)
		address->silent_ms = 0;
	else if (address->silent_ms == 0)
		address->silent_ms = now_ms;
	if (answered ? address->reported : now_ms >= address->silent_ms + LOST_MS)
		send_report(reach, service, resource, !answered);
}

/* ---- on the active node --------------------------------------------------------------------- */

void reach_receive(struct reach *reach, uint32_t sender, const struct peer_vip *vip)
{
	int service = config_find_service(reach->context->config, vip->service);
	int resource = context_find_resource(reach->context, service, vip->resource);
	struct reach_address *address;

	if (resource == CORE_NONE)
		return;
	address = &reach->of[service][resource];
	/* If several nodes cannot reach the VIP, only one is named. */
	if (vip->unreachable || address->reporter == sender) {
		address->unreached_ms = vip->unreachable ? monotonic_ms() + REPORT_VALID_MS : 0;
		address->reporter = sender;
		address->probe_ms = 0;
	}
}

bool reach_is_lost(const struct reach *reach, int service, int resource, char *text, size_t size)
{
	static const char hint[] = "Check the bridge, VLAN or uplink behind";
	const struct reach_address *address = &reach->of[service][resource];
	const struct address_config *config =
		&reach->context->config->services[service].resources[resource].address;
	const char *reporter = situation_node_name(&reach->context->settings, address->reporter);
	uint64_t now_ms = monotonic_ms();

	if (address->alone_ms == 0)
		return false;
	if (reporter && now_ms < address->unreached_ms)
		snprintf(text, size,
			 "clients cannot reach the VIP: %s gets no answer from %s, and %s reaches "
			 "no host on that network. %s %s",
			 reporter, config->ip, reach->context->node, hint, config->interface);
	else if (address->met && address->neighbours.count == 0 &&
		 now_ms >= address->alone_ms + LOST_MS)
		snprintf(text, size,
			 "the gateway no longer answers %s, so clients beyond it cannot reach the "
			 "VIP. %s %s, and the gateway",
			 reach->context->node, hint, config->interface);
	else
		return false;
	return true;
}

/* ---- probing -------------------------------------------------------------------------------- */

static void run_probe(struct job *job)
{
	struct reach_probe *probe = (struct reach_probe *)job;

	probe->answer = probe->about_others
				? address_reach_others(&probe->address, &probe->neighbours)
				: address_reach_answers(&probe->address);
	address_netlink_list_macs(probe->macs, sizeof(probe->macs));
}

static void take_neighbours(struct reach *reach, const struct reach_probe *probe)
{
	struct reach_address *address = &reach->of[probe->service][probe->resource];
	unsigned asked = probe->neighbours.count;
	uint64_t now_ms = monotonic_ms();
	/* Without a gateway, the neighbours were probed. If these are only the other nodes, their
	 * own links may be down. */
	bool alone =
		probe->answer == 0 && (asked == 0 || asked >= reach->context->settings.node_count);

	address->neighbours = probe->neighbours;
	address->met = address->met || probe->answer == 1;
	address->pause_ms = MIN(2 * address->pause_ms + FIRST_PAUSE_MS, PROBE_MS);
	address->hosts_ms = now_ms + (probe->answer < 0 ? 2 * address->pause_ms : NEIGHBOURS_MS);
	address->probe_ms = now_ms + (alone ? PROBE_SILENT_MS : address->pause_ms);
	if (!alone)
		address->alone_ms = 0;
	else if (address->alone_ms == 0)
		address->alone_ms = now_ms;
}

static void probe_done(struct job *job)
{
	struct reach_probe *probe = (struct reach_probe *)job;
	struct reach *reach = probe->reach;
	bool counts = !reach->context->left && probe->service != CORE_NONE;

	reach->probe = NULL;
	peer_macs_set_own(reach->peer_macs, probe->macs);
	if (counts && probe->about_others)
		take_neighbours(reach, probe);
	else if (counts)
		take_answer(reach, probe->service, probe->resource, probe->answer != 0);
	free(probe);
}

static void start_probe(struct reach *reach, int service, int resource, bool about_others)
{
	struct reach_probe *probe = calloc(1, sizeof(*probe));

	if (!reach->worker)
		reach->worker = worker_open(reach->context->loop);
	if (!probe || !reach->worker) {
		free(probe);
		return;
	}
	probe->job = (struct job){.run = run_probe, .done = probe_done};
	probe->reach = reach;
	probe->service = service;
	probe->resource = resource;
	probe->about_others = about_others;
	probe->address = reach->context->config->services[service].resources[resource].address;
	probe->neighbours = reach->of[service][resource].neighbours;
	reach->probe = probe;
	worker_submit(reach->worker, &probe->job); /* the only job, so the queue cannot be full */
}

static void follow_vip(struct reach *reach, int service, int resource, bool elsewhere)
{
	struct reach_address *address = &reach->of[service][resource];
	uint64_t now_ms = monotonic_ms();

	if (!elsewhere)
		address->silent_ms = 0;
	if (!elsewhere && address->reported)
		send_report(reach, service, resource, false);
	if (!reach->probe && now_ms >= address->probe_ms)
		start_probe(reach, service, resource, !elsewhere || now_ms >= address->hosts_ms);
}

void reach_follow(struct reach *reach, const struct core_status *status)
{
	for (unsigned i = 0; i < status->service_count; i++) {
		const struct service_config *config = &reach->context->config->services[i];

		for (unsigned j = 0; j < config->resource_count; j++)
			if (config->resources[j].type == RESOURCE_ADDRESS)
				follow_vip(reach, (int)i, (int)j,
					   is_served_elsewhere(reach, status, i) &&
						   !config->resources[j].address.by_node);
	}
}

/* ---- reload and shutdown -------------------------------------------------------------------- */

void reach_reloaded(struct reach *reach, const struct config *from)
{
	for (unsigned i = 0; i < from->service_count; i++) /* indices have changed */
		memset(reach->of[i], 0, from->services[i].resource_count * sizeof(reach->of[i][0]));
	if (reach->probe)
		reach->probe->service = CORE_NONE;
}

void reach_close(struct reach *reach)
{
	worker_close(reach->worker, CLOSE_TIMEOUT_MS);
}
