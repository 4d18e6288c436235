/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "node_report.h"

#include "facts.h"
#include "field.h"
#include "resource_complaints.h"
#include "start_report.h"

/* The releases before this wire protocol report no version, and all had the same one. */
enum { VERSION_PROTOCOL = 6 };
#define VERSION_BEFORE "0.1.0"

json_t *node_report_build(const struct situation *situation)
{
	json_t *failing = json_array(), *answering = json_array();

	for (unsigned i = 0; situation->agents && i < situation->settings->node_count; i++) {
		uint32_t nodeid = situation->settings->nodes[i].nodeid;

		if (situation->agents[i] == REASON_AGENT_FAILS ||
		    situation->agents[i] == REASON_AGENT_MISTAKEN)
			json_array_append_new(failing, json_integer(nodeid));
		else if (situation->agents_answered && situation->agents_answered[i])
			json_array_append_new(answering, json_integer(nodeid));
	}
	return json_pack("{s:o, s:o, s:o, s:s, s:o*}", "cannot_fence", failing, "can_fence",
			 answering, "state_directory",
			 situation_text(situation->facts->state_directory), "version",
			 ZCSMGR_VERSION, "starts", start_report_build(situation));
}

static json_t *report_of(const struct situation *situation, const struct core_status *status,
			 unsigned node)
{
	return status->nodes[node].self ? node_report_build(situation)
					: json_incref(complaints_report(situation, status, node));
}

static bool lists(const struct situation *situation, const struct core_status *status,
		  unsigned node, const char *key, unsigned target)
{
	json_auto_t *report = report_of(situation, status, node);
	const json_t *nodeid;
	size_t i;

	json_array_foreach(json_object_get(report, key), i, nodeid) {
		if (json_integer_value(nodeid) == status->nodes[target].nodeid)
			return true;
	}
	return false;
}

bool node_report_cannot_fence(const struct situation *situation, const struct core_status *status,
			      unsigned node, unsigned target)
{
	return lists(situation, status, node, "cannot_fence", target);
}

bool node_report_can_fence(const struct situation *situation, const struct core_status *status,
			   unsigned node, unsigned target)
{
	return lists(situation, status, node, "can_fence", target);
}

json_t *node_report_state_line(const struct situation *situation, const struct core_status *status,
			       unsigned node)
{
	json_auto_t *report = report_of(situation, status, node);
	const char *trouble = field_text(report, "state_directory");
	const struct reason reason = {.code = REASON_WHY_STATE_DIRECTORY,
				      .service = CORE_NONE,
				      .node = status->nodes[node].nodeid};

	return *trouble ? situation_line(situation, &reason, ": %s", trouble) : NULL;
}

json_t *node_report_version(const struct situation *situation, const struct core_status *status,
			    unsigned node)
{
	const struct core_node_status *peer = &status->nodes[node];
	const char *version = field_text(complaints_report(situation, status, node), "version");

	if (peer->self)
		return json_string(ZCSMGR_VERSION);
	if (peer->present && peer->protocol != 0 && peer->protocol < VERSION_PROTOCOL)
		return json_string(VERSION_BEFORE);
	return *version ? situation_text(version) : json_null();
}
