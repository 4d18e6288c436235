/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "check_report.h"

#include <string.h>
#include <unistd.h>

#include "field.h"
#include "host.h"
#include "text.h"

/* also_on: further nodes with the same finding, or "". */
static void print_finding(const struct check *check, const json_t *finding, const char *also_on)
{
	const char *node = field_text(finding, "node"), *level = field_text(finding, "finding");
	bool other = *node && strcmp(node, check->node) != 0;

	fprintf(check->out, "%-7s  %s%s%s: %s",
		strcmp(level, "error") == 0	? "ERROR"
		: strcmp(level, "warning") == 0 ? "WARNING"
						: "OK",
		other ? node : "", other ? ": " : "", field_text(finding, "object"),
		field_text(finding, "text"));
	if (*also_on)
		fprintf(check->out, " (also on %s)", also_on);
	fputc('\n', check->out);
}

void check_report_take(struct check *check, json_t *finding)
{
	if (!check->json && !check->brief)
		print_finding(check, finding, "");
	fflush(check->out); /* the next check may take its time */
	json_array_append_new(check->findings, finding);
}

void check_report_cause(struct check *check, enum finding finding, enum risk risk,
			const char *cause, const char *object, const char *text)
{
	static const char *const names[] = {"ok", "warning", "error"};
	const char *node = check->node[0] ? check->node : NULL;
	json_t *made = host_finding(node, names[finding], object, "%s", text);

	check_report_take(check, host_with_cause(host_with_risk(made, risk), cause));
}

void check_report_risk(struct check *check, enum finding finding, enum risk risk,
		       const char *object, const char *text)
{
	check_report_cause(check, finding, risk, NULL, object, text);
}

void check_report_add(struct check *check, enum finding finding, const char *object,
		      const char *format, ...)
{
	char text[2048];

	text_format_arguments(text, sizeof(text), format);
	check_report_risk(check, finding, RISK_NONE, object, text);
}

void check_report_waiting(const struct check *check, const char *object, uint64_t left_ms)
{
	if (!check->json && isatty(STDERR_FILENO))
		fprintf(stderr, "...      %s: no answer yet; waiting up to %u s\n", object,
			(unsigned)(left_ms / 1000));
}

static unsigned count(const struct check *check, const char *level)
{
	unsigned found = 0;

	json_each(finding, check->findings)
		found += field_is(finding, "finding", level);
	return found;
}

/* Whether a passed check is shown: which failures are survived, that the other nodes were not
   checked, that DRBD can be faster, or that a running service would be adopted. */
static bool is_conclusion(const struct check *check, const json_t *finding)
{
	return field_is(finding, "object", "mode") || field_is(finding, "object", "power loss") ||
	       field_is(finding, "object", "stalls") || field_is(finding, "object", "nodes") ||
	       field_is(finding, "object", CHECK_TUNING) ||
	       config_find_service(check->config, field_text(finding, "object")) >= 0;
}

static bool is_same(const json_t *one, const json_t *other)
{
	return field_is(one, "finding", field_text(other, "finding")) &&
	       field_is(one, "object", field_text(other, "object")) &&
	       field_is(one, "text", field_text(other, "text"));
}

/* Prints the finding at that index, unless it repeats an earlier one. Returns whether it did. A
   problem also names the other nodes that have it. */
static bool print_once(const struct check *check, size_t index)
{
	const json_t *finding = json_array_get(check->findings, index), *other;
	const char *last = field_text(finding, "node");
	char others[CONFIG_NODES * (CONFIG_NAME_SIZE + 2)] = "";
	size_t i;

	json_array_foreach(check->findings, i, other) {
		if (!is_same(finding, other))
			continue;
		if (i < index)
			return false;
		if (*field_text(other, "node") && !field_is(other, "node", last)) {
			last = field_text(other, "node");
			text_join(others, sizeof(others), ", ", "%s", last);
		}
	}
	print_finding(check, finding, field_is(finding, "finding", "ok") ? "" : others);
	return true;
}

/* Prints the findings of one level for the brief form. Returns the number of lines. */
static unsigned print_level(const struct check *check, const char *level)
{
	const json_t *finding;
	unsigned printed = 0;
	size_t i;

	json_array_foreach(check->findings, i, finding) {
		if (field_is(finding, "finding", level) &&
		    (!field_is(finding, "finding", "ok") || is_conclusion(check, finding)))
			printed += print_once(check, i);
	}
	return printed;
}

int check_report_end(struct check *check)
{
	unsigned warnings = count(check, "warning"), errors = count(check, "error");

	if (check->brief) {
		errors = print_level(check, "error");
		warnings = print_level(check, "warning");
		print_level(check, "ok");
	}
	if (check->json) {
		json_dumpf(check->findings, check->out, JSON_INDENT(2));
		fputc('\n', check->out);
	} else if (errors + warnings == 0) {
		fprintf(check->out,
			"All checks passed. For the state of the services, run `zcsmgr status`.\n");
	} else {
		fprintf(check->out, "%u error%s, %u warning%s.\n", errors, errors == 1 ? "" : "s",
			warnings, warnings == 1 ? "" : "s");
	}
	fflush(check->out);
	if (errors > 0)
		return CHECK_ERRORS;
	return warnings > 0 ? CHECK_WARNINGS : CHECK_OK;
}
