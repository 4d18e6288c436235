/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "verdict.h"

#include "failover_view.h"
#include "field.h"
#include "text.h"

enum { LINE_SIZE = 512 };

bool verdict_is_serious(const json_t *problem)
{
	return field_is(problem, "level", "warning") || field_is(problem, "level", "error");
}

static bool has_problem(const json_t *status, const json_t *service)
{
	json_each(problem, json_object_get(status, "attention")) {
		if (verdict_is_serious(problem) &&
		    (!*field_text(problem, "service") ||
		     field_is(problem, "service", field_text(service, "name"))))
			return true;
	}
	return false;
}

/* An availability that is missing, or that this version does not know, is never OK. */
enum verdict verdict_find(const json_t *status, const json_t *service)
{
	const json_t *users = json_object_get(service, "users");

	if (field_is(users, "state", "served"))
		return has_problem(status, service) ? VERDICT_DEGRADED : VERDICT_OK;
	if (field_is(users, "state", "in doubt"))
		return VERDICT_DEGRADED;
	return field_is(users, "state", "not served") ? VERDICT_DOWN : VERDICT_UNKNOWN;
}

const char *verdict_word(enum verdict verdict)
{
	static const char *const words[VERDICTS] = {"OK", "DEGRADED", "UNKNOWN", "DOWN"};

	return words[verdict];
}

static enum output_style style_of(enum verdict verdict, const json_t *service)
{
	if (verdict == VERDICT_OK)
		return OUTPUT_GOOD;
	return verdict == VERDICT_DEGRADED || field_true(service, "stopped") ? OUTPUT_WARNING
									     : OUTPUT_ERROR;
}

/* An older daemon does not report it. */
bool verdict_is_unmonitored(const json_t *resource)
{
	return json_is_false(json_object_get(resource, "monitored"));
}

static bool has_unmonitored(const json_t *service)
{
	json_each(resource, json_object_get(service, "resources")) {
		if (verdict_is_unmonitored(resource))
			return true;
	}
	return false;
}

const char *verdict_caveat(const json_t *status, const json_t *service)
{
	bool unmonitored = has_unmonitored(service);

	if (verdict_find(status, service) != VERDICT_OK)
		return "";
	if (failover_view_obstacle(service))
		return unmonitored ? " (not fully monitored) (no automatic failover)"
				   : " (no automatic failover)";
	return unmonitored ? " (not fully monitored)" : "";
}

enum output_style verdict_of_service(const json_t *status, const json_t *service,
				     char text[VERDICT_SIZE])
{
	enum verdict verdict = verdict_find(status, service);

	snprintf(text, VERDICT_SIZE, "%s: %s", field_text(service, "name"), verdict_word(verdict));
	if (verdict <= VERDICT_DEGRADED)
		text_append(text, VERDICT_SIZE, " on %s", field_known(service, "holder"));
	return *verdict_caveat(status, service) ? OUTPUT_WARNING : style_of(verdict, service);
}

/* ---- the line of one service ---------------------------------------------------------------- */

static void print_line(FILE *out, enum output_style style, const char *line)
{
	output_text(out, style, line);
	fputc('\n', out);
}

static void add_duration(char line[LINE_SIZE], const json_t *users, const char *before,
			 const char *after)
{
	double seconds = field_number(users, "since_s");
	char duration[OUTPUT_DURATION_SIZE];

	if (seconds >= 1)
		text_append(line, LINE_SIZE, "%sfor %s%s%s", before,
			    field_true(users, "at_least") ? "at least " : "",
			    output_duration(duration, seconds), after);
}

/* For a service that is DOWN or UNKNOWN. */
static void add_cause(char line[LINE_SIZE], enum verdict verdict, const json_t *service)
{
	const char *holder = field_text(service, "holder"), *until = field_text(service, "until");
	bool active = field_is(service, "phase", "active");

	if (!*holder)
		text_append(line, LINE_SIZE, "%s",
			    field_true(service, "stopped") ? " (stopped by the operator)" : "");
	else if (active && *until)
		text_append(line, LINE_SIZE, " (started up to %s on %s)", until, holder);
	else if (verdict == VERDICT_UNKNOWN)
		text_append(line, LINE_SIZE, " (last active on %s)", holder);
	else /* an active service is down only while DRBD has suspended its I/O */
		text_append(line, LINE_SIZE, " (%s on %s)",
			    active ? "I/O frozen" : field_known(service, "phase"), holder);
}

void verdict_print_service(FILE *out, const json_t *status, const json_t *service)
{
	const json_t *users = json_object_get(service, "users");
	enum verdict verdict = verdict_find(status, service);
	char line[LINE_SIZE];
	enum output_style style = verdict_of_service(status, service, line);

	/* The status says how long the service has been available, not how old a problem is. */
	if (verdict == VERDICT_DEGRADED && field_is(users, "state", "served"))
		add_duration(line, users, " (available ", ")");
	else
		add_duration(line, users, " ", "");
	if (verdict > VERDICT_DEGRADED)
		add_cause(line, verdict, service);
	text_append(line, sizeof(line), "%s", verdict_caveat(status, service));
	print_line(out, style, line);
}

/* ---- the last line -------------------------------------------------------------------------- */

static void print_summary(FILE *out, const json_t *status)
{
	unsigned count[VERDICTS] = {0}, unprotected = 0, unmonitored = 0;
	enum output_style style = OUTPUT_GOOD;
	char line[LINE_SIZE], parts[LINE_SIZE / 2] = "";
	enum verdict worst = VERDICT_OK;
	const char *worst_name = "";

	json_each(service, json_object_get(status, "services")) {
		enum verdict verdict = verdict_find(status, service);

		count[verdict]++;
		unprotected += failover_view_obstacle(service) != NULL;
		unmonitored += has_unmonitored(service);
		if (style_of(verdict, service) > style)
			style = style_of(verdict, service);
		if (verdict > worst) {
			worst = verdict;
			worst_name = field_text(service, "name");
		}
	}
	for (enum verdict verdict = VERDICTS; verdict-- > 0;) {
		if (verdict == worst && count[verdict] == 1)
			text_join(parts, sizeof(parts), ", ", "%s %s", worst_name,
				  verdict_word(verdict));
		else if (count[verdict] > 0)
			text_join(parts, sizeof(parts), ", ", "%u %s", count[verdict],
				  verdict_word(verdict));
	}
	if (worst == VERDICT_OK && unmonitored > 0) {
		text_append(parts, sizeof(parts), "; %u not fully monitored", unmonitored);
		style = OUTPUT_WARNING;
	}
	if (worst == VERDICT_OK && unprotected > 0) {
		text_append(parts, sizeof(parts), "; no automatic failover for %u", unprotected);
		style = OUTPUT_WARNING;
	}
	snprintf(line, sizeof(line), "services: %s (%s)", verdict_word(worst), parts);
	print_line(out, style, line);
}

void verdict_print(FILE *out, const json_t *status)
{
	const json_t *services = json_object_get(status, "services");

	if (json_array_size(services) == 0)
		print_line(out, OUTPUT_ERROR, "services: UNKNOWN (the status lists no service)");
	else if (json_array_size(services) == 1)
		verdict_print_service(out, status, json_array_get(services, 0));
	else
		print_summary(out, status);
}

void verdict_print_no_status(FILE *out, const char *service)
{
	char line[LINE_SIZE];

	snprintf(line, sizeof(line), "%.128s: UNKNOWN (no status from zcsmgrd)",
		 service ? service : "services");
	print_line(out, OUTPUT_ERROR, line);
}
