/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "node_report.h"

#include "control.h"
#include "facts.h"
#include "field.h"
#include "findings.h"
#include "resource_complaints.h"
#include "saved_report.h"
#include "start_report.h"
#include "text.h"

/* The releases before this wire protocol report no version, and all had the same one. */
enum { VERSION_PROTOCOL = 6 };
#define VERSION_BEFORE "0.1.0"

#define KEY_CANNOT_FENCE    "cannot_fence"
#define KEY_CAN_FENCE	    "can_fence"
#define KEY_ANSWERED	    "answered"
#define KEY_STATE_DIRECTORY "state_directory"
#define KEY_DANGERS	    "dangers"
#define KEY_VOTE_DOUBTED    "vote_doubted"

static json_t *own_version(const struct situation *situation)
{
	(void)situation;
	return json_string(ZCSMGR_VERSION);
}

static json_t *peer_version(const struct core_node_status *peer, const json_t *reported)
{
	if (peer->present && peer->protocol != 0 && peer->protocol < VERSION_PROTOCOL)
		return json_string(VERSION_BEFORE);
	return json_string_length(reported) > 0 ? situation_text(json_string_value(reported))
						: json_null();
}

static json_t *own_server(const struct situation *situation)
{
	return situation_text(situation->quorum_server ? situation->quorum_server : "");
}

static json_t *peer_server(const struct core_node_status *peer, const json_t *reported)
{
	(void)peer;
	return json_is_string(reported) ? situation_text(json_string_value(reported)) : json_null();
}

/* The fields that a node reports, and that every status shows for that node under the same key. */
static const struct {
	const char *key;
	json_t *(*own)(const struct situation *situation);
	/* Validates a peer's value, which is NULL if the peer is absent or too old. */
	json_t *(*of_peer)(const struct core_node_status *peer, const json_t *reported);
} fields[] = {
	{STATUS_NODE_VERSION, own_version, peer_version},
	{STATUS_NODE_QUORUM_SERVER, own_server, peer_server},
};

bool node_report_fencing_failed(const struct situation *situation, unsigned target)
{
	return facts_fence_of(situation->facts, situation->settings->nodes[target].nodeid)
		       ->failed_time >
	       (situation->agents_answered ? situation->agents_answered[target] : 0);
}

/* The value is shared: its owner replaces it, and never changes it. */
static void add_unless_empty(json_t *report, const char *key, const json_t *value)
{
	if (json_array_size(value) + json_object_size(value) > 0)
		json_object_set(report, key, (json_t *)value);
}

json_t *node_report_build(const struct situation *situation)
{
	json_t *failing = json_array(), *answering = json_array(), *times = json_object(), *report;

	for (unsigned i = 0; situation->agents && i < situation->settings->node_count; i++) {
		uint32_t nodeid = situation->settings->nodes[i].nodeid;

		if (situation->agents[i] == REASON_AGENT_FAILS ||
		    situation->agents[i] == REASON_AGENT_MISTAKEN) {
			json_array_append_new(failing, json_integer(nodeid));
		} else if (situation->agents_answered && situation->agents_answered[i] > 0 &&
			   !node_report_fencing_failed(situation, i)) {
			json_array_append_new(answering, json_integer(nodeid));
			json_object_set_new(times, situation->settings->nodes[i].name,
					    json_real(situation->agents_answered[i]));
		}
	}
	report = json_pack("{s:o, s:o, s:o, s:o}", KEY_CANNOT_FENCE, failing, KEY_CAN_FENCE,
			   answering, KEY_ANSWERED, times, KEY_STATE_DIRECTORY,
			   situation_text(situation->facts->state_directory));
	for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++)
		json_object_set_new(report, fields[i].key, fields[i].own(situation));
	json_object_set_new(report, KEY_VOTE_DOUBTED, json_boolean(situation->vote_doubted));
	json_object_set_new(report, START_REPORT_KEY, start_report_build(situation));
	json_object_set_new(report, SAVED_REPORT_KEY, saved_report_build(situation));
	add_unless_empty(report, KEY_DANGERS, situation->dangers);
	add_unless_empty(report, NODE_REPORT_QUORUM_FAULTS, situation->quorum_faults);
	add_unless_empty(report, NODE_REPORT_PREMISES, situation->premises);
	return report;
}

static json_t *report_of(const struct situation *situation, unsigned node)
{
	return situation->status->nodes[node].self
		       ? node_report_build(situation)
		       : json_incref(complaints_report(situation, node));
}

static bool lists(const struct situation *situation, unsigned node, const char *key,
		  unsigned target)
{
	json_auto_t *report = report_of(situation, node);

	json_each(nodeid, json_object_get(report, key)) {
		if (json_integer_value(nodeid) == situation->status->nodes[target].nodeid)
			return true;
	}
	return false;
}

bool node_report_cannot_fence(const struct situation *situation, unsigned node, unsigned target)
{
	return lists(situation, node, KEY_CANNOT_FENCE, target);
}

bool node_report_can_fence(const struct situation *situation, unsigned node, unsigned target)
{
	return lists(situation, node, KEY_CAN_FENCE, target);
}

double node_report_answer_time(const struct situation *situation, unsigned target)
{
	double newest = 0;

	for (unsigned i = 0; i < situation->status->node_count; i++) {
		json_auto_t *report = i != target ? report_of(situation, i) : NULL;
		double time = field_number(json_object_get(report, KEY_ANSWERED),
					   situation->settings->nodes[target].name);

		newest = time > newest ? time : newest;
	}
	return newest;
}

json_t *node_report_state_line(const struct situation *situation, unsigned node)
{
	json_auto_t *report = report_of(situation, node);
	const char *trouble = field_text(report, KEY_STATE_DIRECTORY);
	const struct reason reason = situation_reason(REASON_WHY_STATE_DIRECTORY, CORE_NONE,
						      situation->status->nodes[node].nodeid);

	return *trouble ? situation_statement(situation, &reason, ": %s", trouble) : NULL;
}

json_t *node_report_vote_line(const struct situation *situation, int service)
{
	const struct reason reason = {.code = REASON_WHY_QUORUM_SERVERS, .service = service};
	char servers[512] = "";
	bool doubted = false;

	for (unsigned i = 0; i < situation->status->node_count; i++) {
		json_auto_t *report = report_of(situation, i);
		const char *server = field_text(report, STATUS_NODE_QUORUM_SERVER);
		const char *name = situation->settings->nodes[i].name;

		doubted = doubted || field_true(report, KEY_VOTE_DOUBTED);
		if (*server)
			text_append(servers, sizeof(servers), ". %s uses %s", name, server);
		else if (report && !json_object_get(report, STATUS_NODE_QUORUM_SERVER))
			text_append(servers, sizeof(servers),
				    ". Upgrade zcsmgr on %s, which does not report its server",
				    name);
	}
	if (!doubted)
		return NULL;
	return situation_advise(situation_statement(situation, &reason, "%s", servers),
				QUORUM_SERVER_FIX);
}

void node_report_add_dangers(const struct situation *situation, unsigned node, json_t *findings)
{
	const json_t *report = complaints_report(situation, node);
	bool self = situation->status->nodes[node].self;
	const json_t *faults = self ? situation->quorum_faults
				    : json_object_get(report, NODE_REPORT_QUORUM_FAULTS);
	const json_t *dangers = self ? situation->dangers : json_object_get(report, KEY_DANGERS);

	json_each(one, faults)
		json_array_append(findings, one);
	json_each(one, dangers)
		json_array_append(findings, one);
}

void node_report_show(const struct situation *situation, unsigned node, json_t *object)
{
	const struct core_node_status *peer = &situation->status->nodes[node];
	const json_t *report = complaints_report(situation, node);

	for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++) {
		const json_t *reported = json_object_get(report, fields[i].key);

		json_object_set_new(object, fields[i].key,
				    peer->self ? fields[i].own(situation)
					       : fields[i].of_peer(peer, reported));
	}
}
