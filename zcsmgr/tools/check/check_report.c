/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "check_report.h"

#include <stdarg.h>
#include <string.h>
#include <unistd.h>

#include "field.h"
#include "host.h"

void check_report_take(struct check *check, json_t *finding)
{
	const char *node = field_text(finding, "node"), *level = field_text(finding, "finding");
	bool other = *node && strcmp(node, check->node) != 0;

	if (!check->json)
		fprintf(check->out, "%-7s  %s%s%s: %s\n",
			strcmp(level, "error") == 0	? "ERROR"
			: strcmp(level, "warning") == 0 ? "WARNING"
							: "OK",
			other ? node : "", other ? ": " : "", field_text(finding, "object"),
			field_text(finding, "text"));
	fflush(check->out); /* the next check may take its time */
	json_array_append_new(check->findings, finding);
}

void check_report_risk(struct check *check, enum finding finding, enum risk risk,
		       const char *object, const char *text)
{
	static const char *const names[] = {"ok", "warning", "error"};
	const char *node = check->node[0] ? check->node : NULL;

	check_report_take(
		check,
		host_with_risk(host_finding(node, names[finding], object, "%s", text), risk));
}

void check_report_add(struct check *check, enum finding finding, const char *object,
		      const char *format, ...)
{
	char text[2048];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(text, sizeof(text), format, arguments);
	va_end(arguments);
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
	const json_t *finding;
	unsigned found = 0;
	size_t i;

	json_array_foreach(check->findings, i, finding)
		found += field_is(finding, "finding", level);
	return found;
}

int check_report_end(struct check *check)
{
	unsigned warnings = count(check, "warning"), errors = count(check, "error");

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
