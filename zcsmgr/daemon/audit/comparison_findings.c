/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "comparison_findings.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "field.h"
#include "peer_message.h"
#include "risk.h"
#include "text.h"

/* A line of `zcsmgr status`, and the part of it that comes from a finding. */
enum { PROBLEM_SIZE = 400, SENTENCE_SIZE = 220 };

/* ---- the reports of all nodes ---------------------------------------------------------------- */

bool comparison_is_asked(const struct core_node_status *node)
{
	return node->present && !node->silent;
}

static json_t *unchecked_report(const struct core_status *status,
				const struct core_node_status *node, const char *name)
{
	const char *why = "no answer in time";

	if (node->present && node->protocol != 0 && node->protocol < PEER_PROTOCOL)
		why = "its zcsmgr is too old";
	else if (!comparison_is_asked(node))
		why = "the node is unreachable, or its zcsmgr is not running";
	else if (status->protocol < PEER_PROTOCOL)
		why = "upgrade zcsmgr on every node first";
	return json_pack("{s:s++, s:b}", "problem", name, " was not checked: ", why, "unchecked",
			 true);
}

/* A witness node, which no service names, has a vote in Corosync and needs no daemon. */
static bool is_witness(const struct core_node_status *node, const struct config *config,
		       const char *name)
{
	return node->member && !node->present && !config_serves(config, name);
}

json_t *comparison_reports(const json_t *hosts, const struct config *config,
			   const struct core_settings *settings, const struct core_status *status)
{
	json_t *reports = json_object();

	/* The core's status has the nodes of these settings, in their order. */
	for (unsigned i = 0; i < settings->node_count; i++) {
		const char *name = settings->nodes[i].name;
		json_t *host = json_object_get(hosts, name);

		if (host)
			json_object_set(reports, name, host);
		else if (!is_witness(&status->nodes[i], config, name))
			json_object_set_new(reports, name,
					    unchecked_report(status, &status->nodes[i], name));
	}
	return reports;
}

/* ---- effect on failover --------------------------------------------------------------------- */

static bool begins(const char *text, const char *with)
{
	return strncmp(text, with, strlen(with)) == 0;
}

/* A difference that breaks failover, or an error in a resource or in something else that failover
 * needs. */
static bool affects_failover(const json_t *finding)
{
	static const char *const needed[] = {CHECK_FENCING, CHECK_ADDRESS, CHECK_MANAGER};
	const char *object = field_text(finding, "object");
	bool found = *object != '/' && strchr(object, '/');

	if (field_true(finding, "breaks"))
		return true;
	for (unsigned i = 0; i < sizeof(needed) / sizeof(needed[0]); i++)
		found = found || begins(object, needed[i]);
	return found && json_object_get(finding, "node") && field_is(finding, "finding", "error");
}

/* Names the problem by the finding's first sentence. node: "" if the problem is not one node's. */
static void summarize(const json_t *finding, const char *node, char text[PROBLEM_SIZE])
{
	const char *whole = field_text(finding, "text"), *end = strstr(whole, ". ");
	size_t length = end ? (size_t)(end - whole) : strlen(whole);

	snprintf(text, PROBLEM_SIZE, "%.64s%s%.63s: %.*s. Run `zcsmgr check` for the fix",
		 field_text(finding, "object"), *node ? " on " : "", node,
		 (int)MIN(length, SENTENCE_SIZE), whole);
}

static void describe_obstacle(const json_t *finding, char text[PROBLEM_SIZE])
{
	const char *node = field_text(finding, "node"), *object = field_text(finding, "object");

	if (begins(object, CHECK_ADDRESS))
		summarize(finding, node, text);
	else
		snprintf(text, PROBLEM_SIZE,
			 "failover may fail: %s %s%s%s. Run `zcsmgr check` for details",
			 *node ? "problem with" : "the nodes differ in", object,
			 *node ? " on " : "", node);
}

/* A backup or a rehearsal that has failed refuses no move. */
static json_t *snapshot_run_problem(const json_t *finding)
{
	return json_pack("{s:s, s:s, s:s, s:b}", "code", "SNAPSHOT_RUN_FAILED", "text",
			 field_text(finding, "text"), "object", field_text(finding, "object"),
			 "stops_all_nodes", false);
}

json_t *comparison_problem(const json_t *finding)
{
	enum risk risk = risk_find(field_text(finding, "risk"));
	const char *node = field_text(finding, "node"), *object = field_text(finding, "object");
	bool is_error = field_is(finding, "finding", "error");
	bool has_risk = risk != RISK_NONE && !field_is(finding, "finding", "ok");
	bool is_obstacle = !has_risk && affects_failover(finding);
	char text[PROBLEM_SIZE];
	json_t *problem;

	if (begins(object, CHECK_SNAPSHOT_RUN) || begins(object, CHECK_TIMER))
		return field_is(finding, "finding", "ok") ? NULL : snapshot_run_problem(finding);
	if (field_is(finding, "cause", "no-ldap"))
		return NULL; /* WHY_LDAP follows that within seconds */
	if (field_is(finding, "cause", CHECK_CAUSE_DRBD_SETTING))
		return NULL; /* and WHY_DRBD_SETTING that */
	/* Errors of the quorum device are in the status already: redundancy.h follows it. */
	if (is_obstacle || (!*node && begins(object, CHECK_SAME_FILE)))
		describe_obstacle(finding, text);
	else if (has_risk || (is_error && strcmp(object, "quorum device") != 0))
		summarize(finding, risk == RISK_NONE || risk == RISK_DRIFT ? node : "", text);
	else
		return NULL;
	text_clean(text, sizeof(text), text, strlen(text));
	problem = json_pack("{s:s*, s:s, s:s, s:s, s:s*}", "risk", risk_name(risk), "code",
			    risk == RISK_DURABILITY ? "DURABILITY_IN_DOUBT"
			    : risk == RISK_DELIVERY ? "DELIVERY_FAILS"
						    : "TAKEOVER_IN_DOUBT",
			    "text", text, "object", object, "node",
			    *node && is_obstacle ? node : NULL);
	if (begins(object, CHECK_FENCING))
		json_object_set_new(problem, "fences", json_string(object + strlen(CHECK_FENCING)));
	/* Only what is known to break the service on the standby refuses a move. A planned move
	   loses nothing that was not synced, and may even repair delivery. */
	if (!is_obstacle)
		json_object_set_new(
			problem, "stops_all_nodes",
			json_boolean(is_error && (risk == RISK_START || risk == RISK_LOCAL_DATA)));
	return problem;
}
