/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "describe.h"

#include <string.h>

#include "control.h"
#include "failover_view.h"
#include "field.h"
#include "outlook.h"
#include "output.h"
#include "snapshot_runs_view.h"
#include "table.h"
#include "text.h"
#include "verdict.h"
#include "verification_view.h"

enum { DETAILED_MOST = 3 }; /* services with a problem that are shown in full */

/* ---- nodes ---------------------------------------------------------------------------------- */

/* NULL: the node is online. */
static const char *presence(const json_t *node)
{
	bool member = field_true(node, "member");

	if (field_true(node, "fencing"))
		return "fencing in progress";
	if (field_true(node, "fenced"))
		return "fenced (powered off)";
	if (field_true(node, "confirmed"))
		return "confirmed down by the operator";
	if (!field_true(node, "present"))
		return member ? "Corosync member, but zcsmgrd is not running" : "unreachable";
	if (field_true(node, "silent"))
		return field_true(node, "self") ? "Corosync is hung: no messages arrive"
						: "zcsmgrd is not responding";
	return field_true(node, "heard") ? NULL : "joining: no state received yet";
}

const char *describe_node(const json_t *node, char text[DESCRIBE_SIZE])
{
	const char *state = presence(node);
	bool in_standby = field_true(node, "standby");

	snprintf(text, DESCRIBE_SIZE, "%s", state ? state : in_standby ? "" : "online");
	if (in_standby)
		text_join(text, DESCRIBE_SIZE, ", ", "in standby");
	if (field_true(node, "present") && field_true(node, "heard") &&
	    !field_true(node, "same_config"))
		text_append(text, DESCRIBE_SIZE, ", zcsmgr.conf differs");
	return text;
}

enum output_style describe_node_style(const json_t *node)
{
	bool here = field_true(node, "present") && field_true(node, "heard") &&
		    !field_true(node, "silent");

	if (!here)
		return OUTPUT_ERROR;
	return field_true(node, "standby") || !field_true(node, "same_config") ? OUTPUT_WARNING
									       : OUTPUT_GOOD;
}

static void print_nodes(FILE *out, const json_t *status)
{
	struct table table = {0};

	table_row(&table);
	table_cell(&table, 0, OUTPUT_BOLD, "Node");
	table_cell(&table, 1, OUTPUT_BOLD, "For");
	table_cell(&table, 2, OUTPUT_BOLD, "State");
	json_each(node, json_object_get(status, "nodes")) {
		const char *version = field_text(node, STATUS_NODE_VERSION);
		char text[DESCRIBE_SIZE], since[OUTPUT_DURATION_SIZE];

		describe_node(node, text);
		if (*version && !field_is(status, "version", version))
			text_append(text, DESCRIBE_SIZE, ", runs zcsmgr %s", version);
		table_row(&table);
		table_cell(&table, 0, OUTPUT_PLAIN, "%s%s", field_text(node, "name"),
			   field_true(node, "self") ? " (here)" : "");
		table_cell(&table, 2, describe_node_style(node), "%s", text);
		table_cell(&table, 1, OUTPUT_PLAIN, "%s",
			   json_is_null(json_object_get(node, "since_s"))
				   ? "-" /* since before the daemon started */
				   : output_duration(since, field_number(node, "since_s")));
	}
	table_print(&table, out, 0);
}

/* ---- the cluster ---------------------------------------------------------------------------- */

static const char *mode_words(const json_t *status)
{
	return field_is(status, "mode", "third-vote") ? "third vote" : field_known(status, "mode");
}

static void print_cluster(FILE *out, const json_t *status)
{
	const char *name = field_known(status, "cluster"), *contact;
	bool connected = field_true(status, "connected"), quorate = field_true(status, "quorate");
	char text[DESCRIBE_SIZE];

	contact = !connected ? "not connected to Corosync" : quorate ? "quorate" : "not quorate";
	snprintf(text, sizeof(text), ", %s mode, seen from %s", mode_words(status),
		 field_known(status, "node"));
	output_text(out, OUTPUT_BOLD, "Cluster ");
	output_text(out, OUTPUT_BOLD, name);
	fputs(": ", out);
	output_text(out, connected && quorate ? OUTPUT_GOOD : OUTPUT_ERROR, contact);
	output_wrap(out, OUTPUT_PLAIN, text, 10 + output_columns(name) + output_columns(contact),
		    8);
	fputc('\n', out);
}

/* ---- problems ------------------------------------------------------------------------------- */

/* An older daemon does not report the availability; then only its problems count. */
static bool is_served(const json_t *service)
{
	const char *state = field_text(json_object_get(service, "users"), "state");

	return !*state || strcmp(state, "served") == 0;
}

bool describe_needs_attention(const json_t *status)
{
	json_each(service, json_object_get(status, "services")) {
		if (!is_served(service))
			return true;
	}
	json_each(problem, json_object_get(status, "attention")) {
		if (verdict_is_serious(problem))
			return true;
	}
	return false;
}

/* The worst problem comes last, because the top of the output may have left the screen. */
static void print_problems(FILE *out, const json_t *status)
{
	const json_t *list = json_object_get(status, "attention"), *problem;
	size_t width = 0, i;

	json_array_foreach(list, i, problem) {
		if (output_columns(field_text(problem, "level")) + 2 > width)
			width = output_columns(field_text(problem, "level")) + 2;
	}
	for (i = json_array_size(list); i-- > 0;) {
		const char *level = field_text(json_array_get(list, i), "level");

		output_text(out, output_level(level), level);
		fprintf(out, "%*s", (int)(width - output_columns(level)), "");
		output_wrap(out, output_level(level), field_text(json_array_get(list, i), "text"),
			    width, width);
	}
}

/* ---- a service ------------------------------------------------------------------------------ */

/* "active on astapor", "starting on braavos, resource filesystem", "probing" */
enum output_style describe_service(const json_t *service, char text[DESCRIBE_SIZE])
{
	const char *holder = field_text(service, "holder"), *until = field_text(service, "until");
	bool stopped = field_true(service, "stopped");

	describe_phase(service, holder, text);
	if (field_is(service, "phase", "active")) {
		if (*until)
			snprintf(text, DESCRIBE_SIZE, "started up to %s on %s", until, holder);
		return *until ? OUTPUT_WARNING : OUTPUT_GOOD;
	}
	if (field_is(service, "phase", "stopped")) {
		snprintf(text, DESCRIBE_SIZE, "%s",
			 stopped ? "stopped by the operator" : "not running");
		return stopped ? OUTPUT_WARNING : OUTPUT_ERROR;
	}
	/* The phase of a service with an active node is unknown only while that node is
	 * unreachable. */
	if (field_is(service, "phase", "unknown") && *holder)
		snprintf(text, DESCRIBE_SIZE, "last active on %s", holder);
	return OUTPUT_WARNING;
}

void describe_remarks(const json_t *status, const json_t *service, char text[DESCRIBE_SIZE])
{
	const char *target = field_text(service, "target");
	double failures = field_number(service, "failures");
	char since[OUTPUT_FOR_SIZE];

	output_for(since, field_number(service, "since_s"));
	snprintf(text, DESCRIBE_SIZE, "%s%s", since,
		 *since && field_true(service, "at_least") ? " or longer" : "");
	if (*target && !field_is(service, "holder", target))
		text_append(text, DESCRIBE_SIZE, ", moving to %s", target);
	if (field_true(service, "maintenance"))
		text_append(text, DESCRIBE_SIZE, ", in maintenance");
	if (failures > 0)
		text_append(text, DESCRIBE_SIZE, ", %.0f failure%s on %s", failures,
			    failures > 1 ? "s" : "", field_known(status, "node"));
}

static void print_heading(FILE *out, const json_t *status, const json_t *service)
{
	const char *name = field_text(service, "name");
	char text[DESCRIBE_SIZE];
	enum output_style style = describe_service(service, text);
	size_t at = output_columns(name) + 2 + output_columns(text);

	output_text(out, OUTPUT_BOLD, name);
	fputs(": ", out);
	output_text(out, style, text);
	describe_remarks(status, service, text);
	output_wrap(out, OUTPUT_PLAIN, text, at, 4);
}

static void print_reason(FILE *out, const json_t *reason)
{
	const char *detail = field_text(reason, "detail");

	output_say(out, output_level(field_text(reason, "level")), 2, "%s",
		   field_text(reason, "text"));
	if (*detail) {
		fputs("    ", out);
		output_wrap(out, OUTPUT_PLAIN, detail, 4, 4);
	}
}

/* except: a reason that is already printed, or NULL. */
static void print_reasons(FILE *out, const json_t *service, const json_t *except)
{
	json_each(reason, json_object_get(service, "why")) {
		if (reason != except)
			print_reason(out, reason);
	}
}

static bool has_reason(const json_t *service, const char *text)
{
	json_each(reason, json_object_get(service, "why")) {
		if (field_is(reason, "text", text))
			return true;
	}
	return false;
}

void describe_why(FILE *out, const json_t *status, const json_t *service)
{
	const struct outlook outlook = outlook_of_service(status, service);

	if (outlook.need != OUTLOOK_NONE) {
		output_text(out, OUTPUT_BOLD, outlook.text); /* not wrapped, for `head -1` */
		fputc('\n', out);
	}
	verdict_print_service(out, status, service);
	if (outlook.reason)
		print_reason(out, outlook.reason);
	print_reasons(out, service, outlook.reason);
	if (verdict_find(status, service) > VERDICT_DEGRADED && outlook.need != OUTLOOK_UNCERTAIN)
		return;
	/* Problems of the whole cluster degrade a service, but are not among its reasons. */
	json_each(problem, json_object_get(status, "attention")) {
		if (verdict_is_serious(problem) && !*field_text(problem, "service") &&
		    problem != outlook.reason && !has_reason(service, field_text(problem, "text")))
			print_reason(out, problem);
	}
	if (verdict_find(status, service) == VERDICT_OK && failover_view_obstacle(service))
		output_say(out, OUTPUT_WARNING, 2, "%s", failover_view_obstacle(service));
}

/* ---- the whole status ----------------------------------------------------------------------- */

/* Problems of the whole cluster do not count here: the service's tables would not explain them. */
static bool is_in_trouble(const json_t *status, const json_t *service)
{
	json_each(problem, json_object_get(status, "attention")) {
		if (verdict_is_serious(problem) &&
		    field_is(problem, "service", field_text(service, "name")))
			return true;
	}
	return verdict_find(NULL, service) != VERDICT_OK && !field_true(service, "stopped");
}

static void print_service(FILE *out, const json_t *status, const json_t *service, bool reasons)
{
	print_heading(out, status, service);
	if (reasons)
		print_reasons(out, service, NULL);
	fputc('\n', out);
	describe_resources(out, status, service);
	describe_servers(out, service);
	describe_sides(out, status, service);
	fputc('\n', out);
}

/* A row for each service, then the worst few in full. */
static void print_several(FILE *out, const json_t *status)
{
	unsigned count = 0;

	describe_overview(out, status);
	fputc('\n', out);
	for (enum verdict verdict = VERDICTS; verdict-- > 0;) {
		json_each(service, json_object_get(status, "services")) {
			if (verdict_find(status, service) == verdict &&
			    is_in_trouble(status, service) && count++ < DETAILED_MOST)
				print_service(out, status, service, false);
		}
	}
	if (count > DETAILED_MOST)
		fprintf(out, "%u more with problems; for details, run `zcsmgr status SERVICE`\n\n",
			count - DETAILED_MOST);
}

void describe_status(FILE *out, const json_t *status, const char *chosen)
{
	const json_t *services = json_object_get(status, "services");

	if (!chosen) {
		print_cluster(out, status);
		print_nodes(out, status);
		fputc('\n', out);
		describe_redundancy(out, status);
	}
	if (json_array_size(services) == 1)
		print_service(out, status, json_array_get(services, 0), chosen != NULL);
	else if (json_array_size(services) > 1)
		print_several(out, status);
	verification_view_print(out, status);
	snapshot_runs_view_print(out, status);
	print_problems(out, status);
	failover_view_print(out, status);
	verdict_print(out, status);
}
