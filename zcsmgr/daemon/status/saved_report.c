/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "saved_report.h"

#include <stdio.h>
#include <string.h>

#include "facts.h"
#include "field.h"
#include "resource_complaints.h"
#include "saved_trees.h"
#include "text.h"

enum { QUOTED_SIZE = 4 * SAVED_LINE_SIZE + 2 };

static void add_lines(json_t *report, const char *service, const json_t *lines)
{
	json_each(line, lines) {
		const char *text = json_string_value(line);

		if (json_array_size(report) < SAVED_TREES)
			json_array_append_new(
				report, json_pack("{s:s, s:s, s:b}", "service", service, "path",
						  text + 1, "complete", text[0] == SAVED_COMPLETE));
	}
}

json_t *saved_report_build(const struct situation *situation)
{
	json_auto_t *report = situation->facts->saved ? json_array() : NULL;

	for (unsigned i = 0; report && i < situation->config->service_count; i++) {
		const char *service = situation->config->services[i].name, *resource;
		json_t *places = json_object_get(situation->facts->saved, service), *lines;

		json_object_foreach(places, resource, lines)
			add_lines(report, service, lines);
	}
	return json_array_size(report) > 0 ? json_incref(report) : NULL;
}

/* A new array of the service's trees on that node, by its index in the status. */
static json_t *trees_on(const struct situation *situation, unsigned service, unsigned node)
{
	const struct core_node_status *status = &situation->status->nodes[node];
	json_auto_t *report =
		status->self ? saved_report_build(situation)
			     : json_incref(json_object_get(complaints_report(situation, node),
							   SAVED_REPORT_KEY));
	json_t *trees = json_array();

	json_each(tree, report) {
		const char *path = field_text(tree, "path");

		if (field_is(tree, "service", situation->config->services[service].name) &&
		    strlen(path) < SAVED_LINE_SIZE && json_array_size(trees) < SAVED_TREES)
			json_array_append_new(
				trees,
				json_pack("{s:s?, s:o, s:b}", "node",
					  situation_node_name(situation->settings, status->nodeid),
					  "path", situation_text(path), "complete",
					  field_true(tree, "complete")));
	}
	return trees;
}

json_t *saved_report_trees(const struct situation *situation, unsigned service)
{
	json_t *all = json_array();

	for (unsigned i = 0; i < situation->status->node_count; i++) {
		json_auto_t *trees = trees_on(situation, service, i);

		json_array_extend(all, trees);
	}
	return all;
}

/* The operator pastes the path into `rm -r`, and --save-to takes any directory. */
static void quote_for_shell(char quoted[QUOTED_SIZE], const char *path)
{
	static const char plain[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/._-";
	const char *quote = path[strspn(path, plain)] ? "'" : "";

	snprintf(quoted, QUOTED_SIZE, "%s", quote);
	for (; *path; path++)
		text_append(quoted, QUOTED_SIZE, "%c%s", *path, *path == '\'' ? "\\''" : "");
	text_append(quoted, QUOTED_SIZE, "%s", quote);
}

static json_t *explain_tree(const struct situation *situation, struct reason reason,
			    const json_t *tree)
{
	const char *path = field_text(tree, "path"), *node = field_text(tree, "node");
	char quoted[QUOTED_SIZE], advice[QUOTED_SIZE + 512];

	quote_for_shell(quoted, path);
	if (field_true(tree, "complete")) {
		snprintf(advice, sizeof(advice),
			 "To deliver their mail, run `zcsmgr recover-mail %s`. When you no longer "
			 "need them, run `rm -r %s` on %s",
			 situation->config->services[reason.service].name, quoted, node);
	} else {
		reason.code = REASON_WHY_SAVED_INCOMPLETE;
		snprintf(advice, sizeof(advice),
			 "Unless it is still running, repeat `zcsmgr recover-split-brain`. If "
			 "there is nothing left to discard, run `rm -r %s` on %s",
			 quoted, node);
	}
	return situation_advise(situation_statement(situation, &reason, " in %s", path), advice);
}

void saved_report_explain(const struct situation *situation, unsigned service, json_t *lines)
{
	for (unsigned i = 0; i < situation->status->node_count; i++) {
		const struct reason reason = situation_reason(REASON_WHY_SAVED, (int)service,
							      situation->status->nodes[i].nodeid);
		json_auto_t *trees = trees_on(situation, service, i);

		json_each(tree, trees)
			json_array_append_new(lines, explain_tree(situation, reason, tree));
	}
}
