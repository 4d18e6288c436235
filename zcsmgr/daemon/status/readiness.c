/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "readiness.h"

#include <stdio.h>
#include <string.h>

#include "explain.h"
#include "field.h"
#include "node_report.h"
#include "redundancy.h"
#include "resource_complaints.h"
#include "risk.h"

enum { ANSWER_REASONS = 4 }; /* the status has an answer for each service on each node */

/* The reasons that are being collected for one service. */
struct inquiry {
	const struct situation *situation;
	const struct core_status *status;
	unsigned index;
	const struct core_service_status *service;
	const struct service_config *config;
	int active; /* index of the active node; CORE_NONE: there is none in contact */
	json_t *reasons;
};

static struct inquiry begin(const struct situation *situation, unsigned index)
{
	const struct core_status *status = situation->status;

	return (struct inquiry){
		.situation = situation,
		.status = status,
		.index = index,
		.service = &status->services[index],
		.config = &situation->config->services[index],
		.active = situation_seen(status, status->services[index].holder),
		.reasons = json_array(),
	};
}

static bool is_clear(const struct inquiry *inquiry)
{
	return json_array_size(inquiry->reasons) == 0;
}

static json_t *conclude(struct inquiry *inquiry)
{
	return json_pack("{s:b, s:o}", "ready", is_clear(inquiry), "reasons", inquiry->reasons);
}

static void discard(struct inquiry *inquiry)
{
	json_decref(inquiry->reasons);
}

/* Takes the reference to the line, which may be NULL. */
static void add_line(struct inquiry *inquiry, json_t *line)
{
	bool wanted = line && json_array_size(inquiry->reasons) < ANSWER_REASONS;

	json_each(known, inquiry->reasons)
		wanted = wanted && !field_is(known, "text", field_text(line, "text"));
	if (wanted)
		json_array_append_new(inquiry->reasons,
				      json_pack("{s:s, s:s}", "code", field_text(line, "code"),
						"text", field_text(line, "text")));
	json_decref(line);
}

static void add_reason(struct inquiry *inquiry, const struct reason *reason)
{
	add_line(inquiry, situation_line(inquiry->situation, reason));
}

/* node: CORE_NONE if the reason is about none. */
static struct reason reason_for(const struct inquiry *inquiry, enum reason_code code, int node)
{
	return situation_reason(code, (int)inquiry->index,
				node == CORE_NONE ? 0 : inquiry->status->nodes[node].nodeid);
}

static void add(struct inquiry *inquiry, enum reason_code code, int node)
{
	const struct reason reason = reason_for(inquiry, code, node);

	add_reason(inquiry, &reason);
}

static const char *name_of(const struct inquiry *inquiry, int node)
{
	const char *name = situation_node_name(inquiry->situation->settings,
					       inquiry->status->nodes[node].nodeid);

	return name ? name : "";
}

static bool is_standby(const struct inquiry *inquiry, int node)
{
	return inquiry->status->nodes[node].nodeid != inquiry->service->holder &&
	       config_has_node(inquiry->config, name_of(inquiry, node));
}

/* ---- findings of the last comparison -------------------------------------------------------- */

/* The objects are those of `zcsmgr check`. "SERVICE/RESOURCE" concerns that service only. */
static bool prevents_start(const struct inquiry *inquiry, const json_t *finding, int node)
{
	const char *object = field_text(finding, "object"), *name = inquiry->config->name;
	bool is_of_service =
		strncmp(object, name, strlen(name)) == 0 && object[strlen(name)] == '/';

	if (json_object_get(finding, "stops_all_nodes"))
		return is_of_service && field_true(finding, "stops_all_nodes");
	if (!*field_text(finding, "node"))
		return true; /* the nodes differ */
	if (!field_is(finding, "node", name_of(inquiry, node)) ||
	    json_object_get(finding, "fences"))
		return false;
	return !strchr(object, '/') || is_of_service;
}

/* A finding about one of several agents names more than the node. Whether the remaining agents are
   enough is in the node's report. */
static bool prevents_fencing(const struct inquiry *inquiry, const json_t *finding, int node)
{
	return field_is(finding, "node", name_of(inquiry, node)) &&
	       field_is(finding, "fences", name_of(inquiry, inquiry->active));
}

static void check_findings(struct inquiry *inquiry, int node,
			   bool (*prevents)(const struct inquiry *, const json_t *, int))
{
	json_each(finding, inquiry->situation->differences) {
		if (prevents(inquiry, finding, node))
			add_line(inquiry, explain_finding(finding));
	}
}

/* ---- could the standby start the service? --------------------------------------------------- */

/* The core names whatever makes a node ineligible among the reasons of the service. */
static void check_core(struct inquiry *inquiry, int node)
{
	array_each(why, inquiry->service->why, inquiry->service->why_count) {
		if (why->code == REASON_WHY_FAILURES || why->code == REASON_WHY_DISK ||
		    why->code == REASON_WHY_NO_CURRENT_COPY)
			continue; /* the first is no obstacle; for the others see check_replica() */
		if (why->code == REASON_WHY_SPLIT_BRAIN || why->code == REASON_WHY_UNRELATED_DATA ||
		    why->node == inquiry->status->nodes[node].nodeid)
			add_reason(inquiry, why);
	}
}

static bool is_unlinked(const struct inquiry *inquiry, int node)
{
	return node != CORE_NONE && inquiry->service->storage_known[node] &&
	       inquiry->service->storage[node].link != STORAGE_CONNECTED;
}

static void check_replica(struct inquiry *inquiry, int node)
{
	const struct storage *storage = &inquiry->service->storage[node];
	bool known = inquiry->service->storage_known[node];
	struct reason resync = reason_for(inquiry, REASON_WHY_RESYNC, node);

	resync.number = storage->percent;
	if (known && storage->disk != STORAGE_UPTODATE && storage->syncing)
		add_reason(inquiry, &resync);
	else if (!inquiry->service->current[node] || (known && storage->disk != STORAGE_UPTODATE))
		add(inquiry, REASON_WHY_NOT_CURRENT, node);
	else if (is_unlinked(inquiry, node) || is_unlinked(inquiry, inquiry->active))
		add(inquiry, REASON_WHY_UNLINKED, node);
}

/* A monitor on the active node may know that the service could not start anywhere. */
static void check_monitors(struct inquiry *inquiry)
{
	json_auto_t *complaints = complaints_of(inquiry->situation, (unsigned)inquiry->active);

	json_each(line, complaints) {
		if (field_is(line, "service", inquiry->config->name) &&
		    field_true(line, "cannot_start"))
			add_line(inquiry, json_incref(line));
	}
}

/* If the DNS update fails on the active node, the name would probably not follow the service. */
static void check_dns_update(struct inquiry *inquiry)
{
	struct reason reason = reason_for(inquiry, REASON_WHY_OPTIONAL_FAILED, inquiry->active);

	reason.resource = complaints_failed_dns_update(inquiry->situation, inquiry->index,
						       (unsigned)inquiry->active);
	if (reason.resource != CORE_NONE)
		add_reason(inquiry, &reason);
}

/* Obstacles on the host that the core does not know about. */
static void check_host(struct inquiry *inquiry, int node)
{
	json_auto_t *complaints = complaints_of(inquiry->situation, (unsigned)node);

	add_line(inquiry, node_report_state_line(inquiry->situation, (unsigned)node));
	check_findings(inquiry, node, prevents_start);
	check_monitors(inquiry);
	check_dns_update(inquiry);
	json_each(line, complaints) {
		if (field_is(line, "service", inquiry->config->name) &&
		    field_is(line, "code", names_reason_code(REASON_WHY_LEFTOVER)))
			add_line(inquiry, json_incref(line));
	}
}

static bool is_in_contact(const struct core_node_status *node)
{
	return !node->silent && !node->quiet && (node->self || (node->present && node->heard));
}

static void check_start(struct inquiry *inquiry, int node)
{
	if (!is_in_contact(&inquiry->status->nodes[node])) {
		add(inquiry, REASON_WHY_MISSING, node);
		return;
	}
	check_core(inquiry, node);
	check_replica(inquiry, node);
	check_host(inquiry, node);
}

/* ---- could the standby go on without the active node? --------------------------------------- */

/* A node that no service names only has a vote: Corosync is enough there. */
static void check_quorum(struct inquiry *inquiry, int node)
{
	const struct core_status *status = inquiry->status;

	for (int i = 0; i < (int)status->node_count; i++) {
		bool serves = config_serves(inquiry->situation->config, name_of(inquiry, i));

		if (serves && !is_in_contact(&status->nodes[i]))
			add(inquiry, REASON_WHY_MISSING, i);
		else if (!serves && !status->nodes[i].member)
			add(inquiry, REASON_WHY_VOTE_MISSING, i);
	}
	add_line(inquiry, redundancy_device_line(inquiry->situation, (unsigned)node, CORE_NONE));
	add_line(inquiry, node_report_vote_line(inquiry->situation, CORE_NONE));
}

static bool is_doubted(const struct inquiry *inquiry, int node)
{
	return node >= 0 && (inquiry->situation->settings->doubted >> node & 1) != 0;
}

/* With a third vote, an armed watchdog proves the active node off even if no fence agent works.
   That needs safe settings in Corosync. */
static void check_proof(struct inquiry *inquiry, int node)
{
	const struct situation *situation = inquiry->situation;
	struct reason cannot = reason_for(inquiry, REASON_WHY_CANNOT_FENCE, inquiry->active);
	bool is_armed = !situation->settings->two_node &&
			inquiry->status->nodes[inquiry->active].watchdog_ms != 0;
	bool doubted = is_doubted(inquiry, node) || is_doubted(inquiry, inquiry->active);

	cannot.other = inquiry->status->nodes[node].nodeid;
	array_each(why, inquiry->service->why, inquiry->service->why_count) {
		if (why->code == REASON_WHY_UNSAFE_DRBD)
			add_reason(inquiry, why);
	}
	if (inquiry->status->mode == MODE_MANUAL)
		add(inquiry, REASON_WHY_NO_FENCING, CORE_NONE);
	else if (is_armed && !doubted)
		return;
	else if (!config_find_fencing(situation->config, name_of(inquiry, inquiry->active)))
		add(inquiry, is_armed ? REASON_WHY_QUORUM_UNSAFE : REASON_WHY_UNARMED,
		    is_armed ? CORE_NONE : inquiry->active);
	else if (node_report_cannot_fence(situation, (unsigned)node, (unsigned)inquiry->active))
		add_reason(inquiry, &cannot);
	else
		check_findings(inquiry, node, prevents_fencing);
}

/* ---- the answers ---------------------------------------------------------------------------- */

/* Obstacles that apply to every standby. */
static void check_service(struct inquiry *inquiry)
{
	const struct core_service_status *service = inquiry->service;
	struct reason until = reason_for(inquiry, REASON_WHY_UNTIL, inquiry->active);

	until.resource = (int)service->until - 1;
	if (!inquiry->status->connected)
		add(inquiry, REASON_WHY_NO_COROSYNC, CORE_NONE);
	else if (service->maintenance)
		add(inquiry, REASON_WHY_MAINTENANCE, CORE_NONE);
	else if (inquiry->active == CORE_NONE || service->phase != PHASE_ACTIVE)
		add(inquiry, REASON_WHY_NOT_ACTIVE, CORE_NONE);
	else if (service->until != 0)
		add_reason(inquiry, &until);
}

static void check_node(struct inquiry *inquiry, int node, enum readiness_kind kind)
{
	check_start(inquiry, node);
	if (!inquiry->status->quorate)
		add(inquiry, REASON_WHY_NO_QUORUM, CORE_NONE);
	else if (!inquiry->status->settled)
		add(inquiry, REASON_WHY_UNSETTLED, CORE_NONE);
	if (kind == READINESS_FAILOVER) {
		check_proof(inquiry, node);
		check_quorum(inquiry, node);
	}
}

json_t *readiness_of_node(const struct situation *situation, unsigned service, unsigned node,
			  enum readiness_kind kind)
{
	struct inquiry inquiry = begin(situation, service);

	check_service(&inquiry);
	if (is_clear(&inquiry))
		check_node(&inquiry, (int)node, kind);
	return conclude(&inquiry);
}

json_t *readiness_of_service(const struct situation *situation, unsigned service,
			     enum readiness_kind kind)
{
	struct inquiry all = begin(situation, service);

	check_service(&all);
	if (!is_clear(&all))
		return conclude(&all);
	for (unsigned i = 0; i < situation->status->node_count; i++) {
		json_auto_t *answer = is_standby(&all, (int)i)
					      ? readiness_of_node(situation, service, i, kind)
					      : NULL;

		if (field_true(answer, "ready")) {
			json_array_clear(all.reasons);
			return conclude(&all);
		}
		json_each(reason, json_object_get(answer, "reasons"))
			add_line(&all, json_incref(reason));
	}
	if (is_clear(&all))
		add(&all, REASON_WHY_ONLY_NODE, CORE_NONE);
	return conclude(&all);
}

/* ---- commands ------------------------------------------------------------------------------- */

/* The first standby in the service's order that could start it; 0: there is none. */
static uint32_t first_ready(const struct inquiry *of)
{
	for (unsigned rank = 0; rank < of->config->node_count; rank++)
		for (int i = 0; i < (int)of->status->node_count; i++) {
			struct inquiry one;
			bool ready;

			if (!is_standby(of, i) ||
			    strcmp(name_of(of, i), of->config->nodes[rank]) != 0)
				continue;
			one = begin(of->situation, of->index);
			check_start(&one, i);
			ready = is_clear(&one);
			discard(&one);
			if (ready)
				return of->status->nodes[i].nodeid;
		}
	return 0;
}

static void describe_refusal(const struct inquiry *inquiry, const char *verb, char *text,
			     size_t size)
{
	const json_t *first = json_array_get(inquiry->reasons, 0);

	snprintf(text, size, "%s: %s on %s: %s. Fix that%s, or add --force to try anyway",
		 inquiry->config->name, verb, name_of(inquiry, inquiry->active),
		 names_without_service(field_text(first, "text"), inquiry->config->name),
		 field_is(first, "code", "TAKEOVER_IN_DOUBT") ? " and run `zcsmgr check` again"
							      : "");
}

/* *target: the destination, or 0 for any node. Returns true, with the reason in text, if a problem
   on a host blocks the move. */
static bool is_blocked(const struct situation *situation, unsigned service, uint32_t *target,
		       char *text, size_t size)
{
	const struct core_status *status = situation->status;
	__attribute__((cleanup(discard))) struct inquiry inquiry = begin(situation, service);

	if (inquiry.active == CORE_NONE || inquiry.service->stopped_by_operator ||
	    inquiry.service->maintenance)
		return false; /* nothing would be stopped */
	for (int i = 0; i < (int)status->node_count; i++)
		if (is_standby(&inquiry, i) && is_in_contact(&status->nodes[i]) &&
		    (*target == 0 || *target == status->nodes[i].nodeid))
			check_host(&inquiry, i);
	if (is_clear(&inquiry))
		return false;
	if (*target == 0) {
		*target = first_ready(&inquiry);
		if (*target != 0)
			return false;
	}
	describe_refusal(&inquiry, "stays", text, size);
	return true;
}

/* Findings about the active node alone do not count: a restart is often their fix. */
static bool prevents_every_start(const struct inquiry *inquiry, const json_t *finding, int node)
{
	return field_true(finding, "stops_all_nodes") &&
	       field_is(finding, "risk", risk_name(RISK_START)) &&
	       prevents_start(inquiry, finding, node);
}

/* Returns true, with the reason in text, if the service would not start again. */
static bool is_restart_blocked(const struct situation *situation,
			       const struct core_command *command, char *text, size_t size)
{
	__attribute__((cleanup(discard))) struct inquiry inquiry =
		begin(situation, (unsigned)command->service);

	if (inquiry.active == CORE_NONE || (command->resource != CORE_NONE &&
					    inquiry.config->resources[command->resource].optional))
		return false;
	check_findings(&inquiry, inquiry.active, prevents_every_start);
	check_monitors(&inquiry);
	if (is_clear(&inquiry))
		return false;
	describe_refusal(&inquiry, "keeps running", text, size);
	return true;
}

enum reason_code readiness_refusal(const struct situation *situation, struct core_command *command,
				   char *text, size_t size)
{
	enum reason_code code =
		command->nodeid ? REASON_REFUSED_NOT_ELIGIBLE : REASON_REFUSED_NO_OTHER;

	if (command->force)
		return REASON_NONE;
	if (command->verb == CORE_VERB_MOVE &&
	    is_blocked(situation, (unsigned)command->service, &command->nodeid, text, size))
		return code;
	if (command->verb == CORE_VERB_RESTART &&
	    is_restart_blocked(situation, command, text, size))
		return REASON_REFUSED_LAST;
	for (unsigned i = 0;
	     command->verb == CORE_VERB_STANDBY && i < situation->status->service_count; i++) {
		uint32_t anywhere = 0;

		if (situation->status->services[i].holder == command->nodeid &&
		    is_blocked(situation, i, &anywhere, text, size))
			return REASON_REFUSED_LAST;
	}
	return REASON_NONE;
}
