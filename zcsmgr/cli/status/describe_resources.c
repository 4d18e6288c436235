/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Shows where each resource runs. The status has the resource states of the answering node only.
 * For another active node they follow from its phase and step, because a stack starts in order and
 * stops in reverse.
 */
#include "describe.h"

#include <stdint.h>

#include "field.h"
#include "table.h"
#include "text.h"
#include "verdict.h"

enum state { UNKNOWN, STOPPED, STARTING, STARTED, STOPPING, FAILED };

static const char *const state_words[] = {"unknown", "stopped",	 "starting",
					  "started", "stopping", "failed"};

/* ---- the state of a resource ---------------------------------------------------------------- */

/* The place in the stack of the resource that the service's key names; SIZE_MAX: none. */
static size_t place_of(const json_t *service, const char *key)
{
	const json_t *resource;
	size_t i;

	json_array_foreach(json_object_get(service, "resources"), i, resource) {
		if (field_is(resource, "name", field_text(service, key)))
			return i;
	}
	return SIZE_MAX;
}

static enum state step_state(const json_t *service)
{
	return field_is(service, "phase", "starting")	? STARTING
	       : field_is(service, "phase", "stopping") ? STOPPING
							: UNKNOWN;
}

static enum state local_state(const json_t *resource)
{
	return field_is(resource, "state", "up")       ? STARTED
	       : field_is(resource, "state", "down")   ? STOPPED
	       : field_is(resource, "state", "failed") ? FAILED
						       : UNKNOWN;
}

/* The nodes on which the resource has failed. An older daemon does not report them. */
static const json_t *failed_on(const json_t *service, size_t place)
{
	return json_object_get(json_array_get(json_object_get(service, "resources"), place),
			       "failed_on");
}

static bool has_failed_on_active_node(const json_t *service, size_t place)
{
	return field_lists(json_array_get(json_object_get(service, "resources"), place),
			   "failed_on", field_text(service, "holder"));
}

/* Without contact with the active node, its phase is only the last one known. */
static bool is_out_of_date(const json_t *status, const json_t *service)
{
	const json_t *node =
		field_find_name(json_object_get(status, "nodes"), field_text(service, "holder"));

	if (!field_true(node, "present") || field_true(node, "silent"))
		return true;
	return verdict_find(NULL, service) == VERDICT_UNKNOWN && !*field_text(service, "until");
}

static enum state remote_state(const json_t *status, const json_t *service, size_t place)
{
	size_t step = place_of(service, "step");

	if (is_out_of_date(status, service))
		return UNKNOWN;
	/* In maintenance, the operator may have stopped any resource. */
	if (field_true(service, "maintenance") && verdict_find(NULL, service) != VERDICT_OK)
		return UNKNOWN;
	if (field_is(service, "phase", "active") && has_failed_on_active_node(service, place))
		return FAILED;
	if (field_is(service, "phase", "active"))
		return place <= place_of(service, "until") ? STARTED : UNKNOWN;
	if (step == SIZE_MAX)
		return UNKNOWN;
	return place < step ? STARTED : place == step ? step_state(service) : STOPPED;
}

/* The active node, or the answering node if there is none. */
static const char *node_of(const json_t *status, const json_t *service)
{
	const char *holder = field_text(service, "holder");

	return *holder ? holder : field_known(status, "node");
}

static bool is_remote(const json_t *status, const json_t *service)
{
	return !field_is(status, "node", node_of(status, service));
}

/* The state on node_of(). */
static enum state state_of(const json_t *status, const json_t *service, size_t place)
{
	enum state state =
		local_state(json_array_get(json_object_get(service, "resources"), place));

	if (is_remote(status, service))
		return remote_state(status, service, place);
	if (state != FAILED && place == place_of(service, "step") && step_state(service) != UNKNOWN)
		return step_state(service);
	/* An unreachable node may run what is stopped here. */
	if (state == STOPPED && !*field_text(service, "holder") &&
	    verdict_find(NULL, service) == VERDICT_UNKNOWN)
		return UNKNOWN;
	return state;
}

/* ---- one service: a row for each resource --------------------------------------------------- */

/* Returns whether there are any. */
static bool add_failures(const json_t *service, size_t place, char text[DESCRIBE_SIZE])
{
	bool any = false;

	json_each(node, failed_on(service, place)) {
		if (!json_is_string(node))
			continue;
		text_append(text, DESCRIBE_SIZE, "%s%s", any ? ", " : "; failed on ",
			    json_string_value(node));
		any = true;
	}
	return any;
}

enum output_style describe_resource_state(const json_t *status, const json_t *service, size_t place,
					  char text[DESCRIBE_SIZE])
{
	enum state here = local_state(json_array_get(json_object_get(service, "resources"), place));
	enum state state = state_of(status, service, place);
	enum output_style style = state == FAILED    ? OUTPUT_ERROR
				  : state == STARTED ? OUTPUT_GOOD
				  : state == STOPPED ? OUTPUT_PLAIN
						     : OUTPUT_WARNING;

	snprintf(text, DESCRIBE_SIZE, "%s", state_words[state]);
	if (state != UNKNOWN && state != STOPPED)
		text_append(text, DESCRIBE_SIZE, " on %s", node_of(status, service));
	if (state == STOPPED && add_failures(service, place, text))
		style = OUTPUT_ERROR;
	if (state == STARTED &&
	    verdict_is_unmonitored(json_array_get(json_object_get(service, "resources"), place))) {
		text_append(text, DESCRIBE_SIZE, ", not monitored");
		style = OUTPUT_WARNING;
	}
	/* The standby does not know which resource has a warning. */
	if (is_remote(status, service) && style == OUTPUT_GOOD &&
	    verdict_find(NULL, service) != VERDICT_OK)
		style = OUTPUT_PLAIN;
	if (is_remote(status, service) && (here == STARTED || here == FAILED)) {
		text_append(text, DESCRIBE_SIZE, "; %s on %s", state_words[here],
			    field_known(status, "node"));
		style = OUTPUT_WARNING;
	}
	return style;
}

/* The driver's message is about this node. It is noise for a resource that is stopped here while
   another node has the service, unless it says why the resource failed here. */
static void add_detail(struct table *table, const json_t *status, const json_t *service,
		       const json_t *resource)
{
	const char *detail = field_text(resource, "detail"), *vip = field_text(resource, "address");
	bool remote = is_remote(status, service);
	char text[TABLE_CELL_SIZE] = "";

	if (*vip)
		snprintf(text, sizeof(text), "VIP %s", vip);
	if (*detail && !remote)
		text_join(text, sizeof(text), "; ", "%s", detail);
	else if (*detail && (local_state(resource) != STOPPED ||
			     field_lists(resource, "failed_on", field_known(status, "node"))))
		text_join(text, sizeof(text), "; ", "on %s: %s", field_known(status, "node"),
			  detail);
	table_cell(table, 3, OUTPUT_PLAIN, "%s", text);
}

void describe_resources(FILE *out, const json_t *status, const json_t *service)
{
	struct table table = {0};
	const json_t *resource;
	size_t i;

	table_row(&table);
	table_cell(&table, 0, OUTPUT_BOLD, "Resource");
	table_cell(&table, 1, OUTPUT_BOLD, "Type");
	table_cell(&table, 2, OUTPUT_BOLD, "State");
	json_array_foreach(json_object_get(service, "resources"), i, resource) {
		char state[DESCRIBE_SIZE];
		enum output_style style = describe_resource_state(status, service, i, state);

		table_row(&table);
		table_cell(&table, 0, OUTPUT_PLAIN, "%s", field_text(resource, "name"));
		table_cell(&table, 1, OUTPUT_PLAIN, "%s", field_text(resource, "type"));
		table_cell(&table, 2, style, "%s", state);
		add_detail(&table, status, service, resource);
	}
	table_print(&table, out, 2);
}

/* ---- several services: a row for each ------------------------------------------------------- */

static void add_service(struct table *table, const json_t *status, const json_t *service)
{
	char vips[TABLE_CELL_SIZE] = "", started[TABLE_CELL_SIZE] = "", unused[VERDICT_SIZE];
	const char *holder = field_text(service, "holder");
	const json_t *resource;
	size_t i;

	json_array_foreach(json_object_get(service, "resources"), i, resource) {
		if (*field_text(resource, "address"))
			text_join(vips, sizeof(vips), ", ", "%s", field_text(resource, "address"));
		if (*holder && state_of(status, service, i) == STARTED)
			text_join(started, sizeof(started), ", ", "%s%s",
				  field_text(resource, "name"),
				  verdict_is_unmonitored(resource) ? " (not monitored)" : "");
	}
	table_row(table);
	table_cell(table, 0, OUTPUT_PLAIN, "%s", field_text(service, "name"));
	table_cell(table, 1, verdict_of_service(status, service, unused), "%s",
		   verdict_word(verdict_find(status, service)));
	table_cell(table, 2, OUTPUT_PLAIN, "%s", *holder ? holder : "-");
	table_cell(table, 3, OUTPUT_PLAIN, "%s", *vips ? vips : "-");
	table_cell(table, 4, OUTPUT_PLAIN, "%s", *started ? started : "-");
}

void describe_overview(FILE *out, const json_t *status)
{
	static const char *const titles[] = {"Service", "State", "Node", "VIP",
					     "Started resources"};
	struct table table = {0};

	table_row(&table);
	for (unsigned column = 0; column < sizeof(titles) / sizeof(titles[0]); column++)
		table_cell(&table, column, OUTPUT_BOLD, "%s", titles[column]);
	json_each(service, json_object_get(status, "services"))
		add_service(&table, status, service);
	table_print(&table, out, 0);
}
