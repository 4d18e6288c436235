/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Evaluates the reports of all nodes: the differences between the hosts, then each host's findings.
 */
#include "check.h"
#include "check_subjects.h"
#include "control.h"
#include "field.h"
#include "host.h"
#include "snapshot_runs.h"

/* Total size of the findings. The rest of the line is for the surrounding JSON. */
enum { ANSWER_SIZE = CONTROL_LIST_SIZE - 16 * 1024 };

/* Findings, as many as fit into one answer. */
struct found {
	json_t *list;
	size_t size;
};

/* Takes the reference to the line. */
static void append(struct found *found, json_t *line)
{
	found->size += json_dumpb(line, NULL, 0, 0) + sizeof(", ");
	if (found->size <= ANSWER_SIZE)
		json_array_append(found->list, line);
	json_decref(line);
}

static void add_host(struct found *found, const char *node, const json_t *host)
{
	static const char *const known[] = {"ok", "warning", "error"};
	const char *problem = field_text(host, "problem");

	/* The status shows an absent node anyway, but not a node whose checks hang or crash. */
	if (*problem)
		append(found,
		       host_with_risk(host_finding(node, "warning", "check", "%s", problem),
				      field_true(host, "unchecked") ? RISK_NONE : RISK_DRIFT));
	json_each(one, json_object_get(host, "findings")) {
		const char *object = field_text(one, "object"), *text = field_text(one, "text");
		enum risk risk = risk_find(field_text(one, "risk"));

		for (unsigned i = 0; i < sizeof(known) / sizeof(known[0]); i++) {
			json_t *copy;

			if (!field_is(one, "finding", known[i]))
				continue;
			copy = host_with_risk(host_finding(node, known[i], object, "%s", text),
					      risk);
			append(found, host_with_cause(copy, field_text(one, "cause")));
		}
	}
}

static void append_all(struct found *found, json_t *findings)
{
	json_each(one, findings)
		append(found, json_incref(one));
	json_decref(findings);
}

json_t *check_reports(json_t *reports)
{
	struct found found = {.list = json_array()};
	json_auto_t *hosts = json_object();
	const char *node;
	json_t *host;

	json_object_foreach(reports, node, host) {
		if (!field_true(host, "unchecked"))
			json_object_set(hosts, node, host);
	}
	append_all(&found, host_compare(hosts));
	append_all(&found, check_premises_compare(hosts));
	if (json_object_size(hosts) > 1 && json_array_size(found.list) == 0)
		append(&found, host_finding(NULL, "ok", "nodes",
					    "no relevant differences between the nodes"));
	append_all(&found, host_compare_server_names(hosts));
	append_all(&found, host_compare_delivery(hosts));
	append_all(&found, check_snapshot_runs_compare(hosts, SNAPSHOT_RUNS_DIRECTORY));
	append_all(&found, check_timers_compare(hosts));
	json_object_foreach(reports, node, host)
		add_host(&found, node, host);
	return found.list;
}
