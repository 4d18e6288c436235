/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "describe.h"

#include <string.h>

#include "failover_view.h"
#include "field.h"
#include "output.h"
#include "table.h"
#include "text.h"

/* ---- nodes ---------------------------------------------------------------------------------- */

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
	if (!field_true(node, "heard"))
		return "joining: no state received yet";
	return field_true(node, "standby") ? "in standby" : "online";
}

const char *describe_node(const json_t *node, char text[DESCRIBE_SIZE])
{
	const char *state = presence(node);

	snprintf(text, DESCRIBE_SIZE, "%s", state);
	if (field_true(node, "standby") && strcmp(state, "in standby") != 0)
		text_append(text, DESCRIBE_SIZE, ", in standby");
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
	const json_t *node;
	size_t i;

	table_row(&table);
	table_cell(&table, 0, OUTPUT_BOLD, "Node");
	table_cell(&table, 1, OUTPUT_BOLD, "For");
	table_cell(&table, 2, OUTPUT_BOLD, "State");
	json_array_foreach(json_object_get(status, "nodes"), i, node) {
		const char *version = field_text(node, "version");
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

/* ---- the verdict ---------------------------------------------------------------------------- */

static const char *users_state(const json_t *service)
{
	return field_text(json_object_get(service, "users"), "state");
}

/* A daemon of an older version does not tell the state of the users. */
static bool is_served(const json_t *service)
{
	const char *state = users_state(service);

	return !*state || strcmp(state, "served") == 0;
}

static bool is_serious(const json_t *attention)
{
	return field_is(attention, "level", "warning") || field_is(attention, "level", "error");
}

bool describe_needs_attention(const json_t *status)
{
	const json_t *service, *attention;
	size_t i;

	json_array_foreach(json_object_get(status, "services"), i, service) {
		if (!is_served(service))
			return true;
	}
	json_array_foreach(json_object_get(status, "attention"), i, attention) {
		if (is_serious(attention))
			return true;
	}
	return false;
}

enum output_style describe_users(const json_t *service, char text[DESCRIBE_SIZE])
{
	const char *name = field_text(service, "name"), *holder = field_text(service, "holder");
	const char *state = users_state(service);

	if (strcmp(state, "served") == 0) {
		snprintf(text, DESCRIBE_SIZE, "%s is served by %s", name, holder);
		return OUTPUT_GOOD;
	}
	if (strcmp(state, "in doubt") == 0) {
		snprintf(text, DESCRIBE_SIZE, "%s runs on %s, but not all is right with it", name,
			 holder);
		return OUTPUT_WARNING;
	}
	if (strcmp(state, "not served") == 0)
		snprintf(text, DESCRIBE_SIZE, "%s is not served", name);
	else
		snprintf(text, DESCRIBE_SIZE, "it is not known here whether %s is served", name);
	return field_true(service, "stopped") ? OUTPUT_WARNING : OUTPUT_ERROR;
}

/* What an administrator wants to know first: do the users have their service, and since when? */
static void print_users(FILE *out, const json_t *service)
{
	const json_t *users = json_object_get(service, "users");
	char text[DESCRIBE_SIZE], since[OUTPUT_FOR_SIZE];
	enum output_style style = describe_users(service, text);

	output_for(since, field_number(users, "since_s"));
	text_append(text, sizeof(text), "%s%s", since,
		    *since && field_true(users, "at_least") ? " at least" : "");
	output_wrap(out, style, text, 0, 4);
}

static void print_all_users(FILE *out, const json_t *status, bool served)
{
	const json_t *service;
	size_t i;

	json_array_foreach(json_object_get(status, "services"), i, service) {
		if (*users_state(service) && is_served(service) == served)
			print_users(out, service);
	}
}

/* The eye is where the output ends, and what comes first may have left the screen. So the worst
   problem comes last, and then whether the users are served; those who are not at the very end. */
static void print_verdict(FILE *out, const json_t *status)
{
	const json_t *list = json_object_get(status, "attention");
	struct table table = {0};
	unsigned unprotected;

	for (size_t i = json_array_size(list); i-- > 0;) {
		const json_t *attention = json_array_get(list, i);
		const char *level = field_text(attention, "level");
		enum output_style style = output_level(level);

		table_row(&table);
		table_cell(&table, 0, style, "%s", level);
		table_cell(&table, 1, style, "%s", field_text(attention, "text"));
	}
	table_print(&table, out, 0);
	unprotected = failover_view_print(out, status);
	print_all_users(out, status, true);
	print_all_users(out, status, false);
	if (json_array_size(list) > 0 || unprotected > 0 || describe_needs_attention(status))
		return;
	output_text(out, OUTPUT_GOOD, "All is as it should be.");
	fputc('\n', out);
}

/* ---- a service ------------------------------------------------------------------------------ */

/* "active on astapor", "starting on braavos, resource filesystem", "probing" */
void describe_phase(const json_t *object, const char *node, char text[DESCRIBE_SIZE])
{
	const char *phase = field_known(object, "phase");
	const char *step = field_text(object, "step");

	snprintf(text, DESCRIBE_SIZE, "%s%s%s", strcmp(phase, "unknown") == 0 ? "probing" : phase,
		 *node ? " on " : "", node);
	if (*step)
		text_append(text, DESCRIBE_SIZE, ", resource %s", step);
}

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
	/* The phase of a service that has a holder is unknown only while the holder is absent. */
	if (field_is(service, "phase", "unknown") && *holder)
		snprintf(text, DESCRIBE_SIZE, "last active on %s", holder);
	return OUTPUT_WARNING;
}

void describe_remarks(const json_t *service, char text[DESCRIBE_SIZE])
{
	const char *target = field_text(service, "target");
	double failures = field_number(service, "failures");
	char since[OUTPUT_FOR_SIZE];

	snprintf(text, DESCRIBE_SIZE, "%s", output_for(since, field_number(service, "since_s")));
	if (*target && !field_is(service, "holder", target))
		text_append(text, DESCRIBE_SIZE, ", moving to %s", target);
	if (field_true(service, "maintenance"))
		text_append(text, DESCRIBE_SIZE, ", in maintenance");
	if (failures > 0)
		text_append(text, DESCRIBE_SIZE, ", %.0f failure%s on this node", failures,
			    failures > 1 ? "s" : "");
}

static void print_heading(FILE *out, const json_t *service)
{
	const char *name = field_text(service, "name");
	char text[DESCRIBE_SIZE];
	enum output_style style = describe_service(service, text);
	size_t at = output_columns(name) + 2 + output_columns(text);

	output_text(out, OUTPUT_BOLD, name);
	fputs(": ", out);
	output_text(out, style, text);
	describe_remarks(service, text);
	output_wrap(out, OUTPUT_PLAIN, text, at, 4);
}

static void print_reasons(FILE *out, const json_t *service)
{
	const json_t *why;
	size_t i;

	json_array_foreach(json_object_get(service, "why"), i, why) {
		const char *detail = field_text(why, "detail");

		output_say(out, output_level(field_text(why, "level")), 2, "%s",
			   field_text(why, "text"));
		if (*detail) {
			fputs("    ", out);
			output_wrap(out, OUTPUT_PLAIN, detail, 4, 4);
		}
	}
}

void describe_why(FILE *out, const json_t *service)
{
	print_heading(out, service);
	print_reasons(out, service);
}

enum output_style describe_resource_style(const json_t *resource)
{
	const char *state = field_text(resource, "state");

	return strcmp(state, "up") == 0	      ? OUTPUT_GOOD
	       : strcmp(state, "failed") == 0 ? OUTPUT_ERROR
	       : strcmp(state, "down") == 0   ? OUTPUT_PLAIN
					      : OUTPUT_WARNING;
}

static void print_resources(FILE *out, const json_t *service, const char *node)
{
	struct table table = {0};
	const json_t *resource;
	size_t i;

	table_row(&table);
	table_cell(&table, 0, OUTPUT_BOLD, "Resource");
	table_cell(&table, 1, OUTPUT_BOLD, "Type");
	table_cell(&table, 2, OUTPUT_BOLD, "On %s", node);
	table_cell(&table, 3, OUTPUT_PLAIN, "%s", "");
	json_array_foreach(json_object_get(service, "resources"), i, resource) {
		table_row(&table);
		table_cell(&table, 0, OUTPUT_PLAIN, "%s", field_text(resource, "name"));
		table_cell(&table, 1, OUTPUT_PLAIN, "%s", field_text(resource, "type"));
		table_cell(&table, 2, describe_resource_style(resource), "%s",
			   field_known(resource, "state"));
		table_cell(&table, 3, OUTPUT_PLAIN, "%s", field_text(resource, "detail"));
	}
	table_print(&table, out, 2);
}

/* ---- all ------------------------------------------------------------------------------------ */

static bool is_in_trouble(const json_t *status, const json_t *service)
{
	const json_t *attention;
	size_t i;

	json_array_foreach(json_object_get(status, "attention"), i, attention) {
		if (is_serious(attention) &&
		    field_is(attention, "service", field_text(service, "name")))
			return true;
	}
	return !*users_state(service) || (!is_served(service) && !field_true(service, "stopped"));
}

static void print_details(FILE *out, const json_t *status, const json_t *service)
{
	fputc('\n', out);
	print_resources(out, service, field_known(status, "node"));
	describe_sides(out, status, service);
	fputc('\n', out);
}

void describe_status(FILE *out, const json_t *status, const char *chosen)
{
	const json_t *service;
	size_t i;

	if (!chosen) {
		print_cluster(out, status);
		print_nodes(out, status);
		fputc('\n', out);
	}
	json_array_foreach(json_object_get(status, "services"), i, service) {
		if (chosen)
			describe_why(out, service);
		else if (is_in_trouble(status, service))
			print_heading(out, service);
		else
			continue;
		print_details(out, status, service);
	}
	print_verdict(out, status);
}
