/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "reach.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "clocks.h"
#include "daemon.h"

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
struct reach_question {
	struct job job;
	struct daemon *daemon;
	int service, resource; /* service CORE_NONE: the result is obsolete */
	bool about_others;     /* probes other hosts, not the VIP */
	struct address_config address;
	struct address_neighbours neighbours;
	int answer;
};

/* ---- on the standbys ------------------------------------------------------------------------ */

/* Silence means nothing while the service is in transition, or an operator is working on it. */
static bool is_served_elsewhere(const struct daemon *daemon, const struct core_status *status,
				unsigned index)
{
	const struct core_service_status *service = &status->services[index];

	if (!status->settled || service->phase != PHASE_ACTIVE || service->maintenance ||
	    service->until != 0 || service->stopped_by_operator ||
	    daemon->carriers[index] != CARRIER_OK)
		return false;
	for (unsigned i = 0; i < status->node_count; i++)
		if (status->nodes[i].nodeid == service->holder)
			return !status->nodes[i].self && status->nodes[i].present &&
			       !status->nodes[i].silent;
	return false;
}

static void send_report(struct daemon *daemon, int service, int resource, bool unreached)
{
	const struct service_config *config = &daemon->config->services[service];

	daemon->reach.of[service][resource].told = unreached;
	comparison_send(daemon,
			json_pack("{s:b, s:s, s:s}", "unreached", unreached, "service",
				  config->name, "resource", config->resources[resource].name));
}

static void take_answer(struct daemon *daemon, int service, int resource, bool answered)
{
	struct reach_address *address = &daemon->reach.of[service][resource];
	uint64_t now_ms = monotonic_ms();

	address->ask_ms = now_ms + (answered ? PROBE_MS : PROBE_SILENT_MS);
	if (answered)
		address->silent_ms = 0;
	else if (address->silent_ms == 0)
		address->silent_ms = now_ms;
	if (answered ? address->told : now_ms >= address->silent_ms + LOST_MS)
		send_report(daemon, service, resource, !answered);
}

/* ---- on the active node --------------------------------------------------------------------- */

void reach_take(struct daemon *daemon, uint32_t sender, const json_t *message)
{
	const char *name = json_string_value(json_object_get(message, "resource"));
	const char *service = json_string_value(json_object_get(message, "service"));
	int index = service ? config_find_service(daemon->config, service) : CORE_NONE;
	bool unreached = json_is_true(json_object_get(message, "unreached"));

	if (json_object_get(message, "gateway"))
		gateway_take(daemon, sender, message);
	for (unsigned i = 0; name && index >= 0; i++) {
		const struct service_config *config = &daemon->config->services[index];
		struct reach_address *address = &daemon->reach.of[index][i];

		if (i >= config->resource_count)
			return;
		if (strcmp(config->resources[i].name, name) != 0)
			continue;
		/* If several nodes cannot reach the VIP, only one is named. */
		if (unreached || address->asker == sender) {
			address->unreached_ms = unreached ? monotonic_ms() + REPORT_VALID_MS : 0;
			address->asker = sender;
			address->ask_ms = 0;
		}
	}
}

bool reach_is_lost(const struct daemon *daemon, int service, int resource, char *text, size_t size)
{
	static const char hint[] = "Check the bridge, VLAN or uplink behind";
	const struct reach_address *address = &daemon->reach.of[service][resource];
	const struct address_config *config =
		&daemon->config->services[service].resources[resource].address;
	const char *asker = situation_node_name(&daemon->settings, address->asker);
	uint64_t now_ms = monotonic_ms();

	if (address->alone_ms == 0)
		return false;
	if (asker && now_ms < address->unreached_ms)
		snprintf(text, size,
			 "clients cannot reach the VIP: %s gets no answer from %s, and %s reaches "
			 "no host on that network. %s %s",
			 asker, config->ip, daemon->node, hint, config->interface);
	else if (address->met && address->neighbours.count == 0 &&
		 now_ms >= address->alone_ms + LOST_MS)
		snprintf(text, size,
			 "the gateway no longer answers %s, so clients beyond it cannot reach the "
			 "VIP. %s %s, and the gateway",
			 daemon->node, hint, config->interface);
	else
		return false;
	return true;
}

/* ---- probing -------------------------------------------------------------------------------- */

static void run_question(struct job *job)
{
	struct reach_question *question = (struct reach_question *)job;

	question->answer = question->about_others
				   ? address_reach_others(&question->address, &question->neighbours)
				   : address_reach_answers(&question->address);
}

static void take_neighbours(struct daemon *daemon, const struct reach_question *question)
{
	struct reach_address *address = &daemon->reach.of[question->service][question->resource];
	unsigned asked = question->neighbours.count;
	uint64_t now_ms = monotonic_ms();
	/* Without a gateway, the neighbours were probed. If these are only the other nodes, their
	 * own links may be down. */
	bool alone = question->answer == 0 && (asked == 0 || asked >= daemon->settings.node_count);

	address->neighbours = question->neighbours;
	address->met = address->met || question->answer == 1;
	address->pause_ms = MIN(2 * address->pause_ms + FIRST_PAUSE_MS, PROBE_MS);
	address->look_ms = now_ms + (question->answer < 0 ? 2 * address->pause_ms : NEIGHBOURS_MS);
	address->ask_ms = now_ms + (alone ? PROBE_SILENT_MS : address->pause_ms);
	if (!alone)
		address->alone_ms = 0;
	else if (address->alone_ms == 0)
		address->alone_ms = now_ms;
}

static void question_done(struct job *job)
{
	struct reach_question *question = (struct reach_question *)job;
	struct daemon *daemon = question->daemon;
	bool counts = !daemon->left && question->service != CORE_NONE;

	daemon->reach.question = NULL;
	if (counts && question->about_others)
		take_neighbours(daemon, question);
	else if (counts)
		take_answer(daemon, question->service, question->resource, question->answer != 0);
	free(question);
}

static void start_probe(struct daemon *daemon, int service, int resource, bool about_others)
{
	struct reach *reach = &daemon->reach;
	struct reach_question *question = calloc(1, sizeof(*question));

	if (!reach->worker)
		reach->worker = worker_open(daemon->loop);
	if (!question || !reach->worker) {
		free(question);
		return;
	}
	question->job = (struct job){.run = run_question, .done = question_done};
	question->daemon = daemon;
	question->service = service;
	question->resource = resource;
	question->about_others = about_others;
	question->address = daemon->config->services[service].resources[resource].address;
	question->neighbours = reach->of[service][resource].neighbours;
	reach->question = question;
	worker_submit(reach->worker,
		      &question->job); /* the only job, so the queue cannot be full */
}

static void follow_vip(struct daemon *daemon, int service, int resource, bool elsewhere)
{
	struct reach_address *address = &daemon->reach.of[service][resource];
	uint64_t now_ms = monotonic_ms();

	if (!elsewhere)
		address->silent_ms = 0;
	if (!elsewhere && address->told)
		send_report(daemon, service, resource, false);
	if (!daemon->reach.question && now_ms >= address->ask_ms)
		start_probe(daemon, service, resource, !elsewhere || now_ms >= address->look_ms);
}

void reach_follow(struct daemon *daemon, const struct core_status *status)
{
	for (unsigned i = 0; i < status->service_count; i++) {
		const struct service_config *config = &daemon->config->services[i];

		for (unsigned j = 0; j < config->resource_count; j++)
			if (config->resources[j].type == RESOURCE_ADDRESS)
				follow_vip(daemon, (int)i, (int)j,
					   is_served_elsewhere(daemon, status, i) &&
						   !config->resources[j].address.by_node);
	}
}

/* ---- reload and shutdown -------------------------------------------------------------------- */

void reach_begin_again(struct daemon *daemon, const struct config *from)
{
	struct reach *reach = &daemon->reach;

	for (unsigned i = 0; i < from->service_count; i++) /* indices have changed */
		memset(reach->of[i], 0, from->services[i].resource_count * sizeof(reach->of[i][0]));
	if (reach->question)
		reach->question->service = CORE_NONE;
}

void reach_close(struct daemon *daemon)
{
	worker_close(daemon->reach.worker, CLOSE_TIMEOUT_MS);
}
