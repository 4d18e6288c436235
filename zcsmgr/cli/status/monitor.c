/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verb monitor: the whole cluster on a terminal; elsewhere the status, printed whenever it
   changes. */
#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "await.h"
#include "cli.h"
#include "client.h"
#include "control.h"
#include "describe.h"
#include "field.h"
#include "local_facts.h"
#include "output.h"
#include "resync.h"
#include "screen.h"
#include "text.h"
#include "verdict.h"

enum { RECORDS = 1000 /* events that are searched for the duration of past steps */ };

struct view {
	const struct cli_options *options;
	struct screen *screen;
	const json_t *status;
	json_t *records;  /* the event log, read when the last step began */
	char steps[1024]; /* the steps that were running then */
};

/* ---- the cluster and its nodes -------------------------------------------------------------- */

static void add_cluster(const struct view *view)
{
	const json_t *status = view->status;
	bool connected = field_true(status, "connected"), quorate = field_true(status, "quorate");
	char text[DESCRIBE_SIZE];

	snprintf(text, sizeof(text), "Cluster %s, seen from %s: %s", field_known(status, "cluster"),
		 field_known(status, "node"),
		 !connected ? "not connected to Corosync"
		 : quorate  ? "quorate"
			    : "not quorate");
	screen_row(view->screen, "", connected && quorate ? OUTPUT_BOLD : OUTPUT_ERROR, 0, text,
		   "");
}

static void add_nodes(const struct view *view)
{
	json_each(node, json_object_get(view->status, "nodes")) {
		char state[DESCRIBE_SIZE], text[2 * DESCRIBE_SIZE], since[OUTPUT_FOR_SIZE];

		snprintf(text, sizeof(text), "%s: %s", field_text(node, "name"),
			 describe_node(node, state));
		screen_row(view->screen, "", describe_node_style(node), 0, text,
			   output_for(since, field_number(node, "since_s")));
	}
}

/* ---- how long a step has taken, and usually takes -------------------------------------------- */

enum { STEP_TIME_SIZE = 128 };

enum {
	LATEST = 5, /* what counts as usual is the median of so many */
	BAR = 20,   /* columns */
};

static int by_size(const void *a, const void *b)
{
	double left = *(const double *)a, right = *(const double *)b;

	return (left > right) - (left < right);
}

/* Searches the first *left events backwards for this code and resource; NULL: not found. Sets *left
 * to the index of the result, so that the next call continues from there. */
static const json_t *find_back(const json_t *records, size_t *left, const char *service,
			       const char *resource, const char *code)
{
	while (*left > 0) {
		const json_t *record = json_array_get(records, --*left);

		if (field_is(record, "code", code) && field_is(record, "service", service) &&
		    field_is(record, "resource", resource))
			return record;
	}
	return NULL;
}

/* -1: the event log has no such step. */
static double usual_s(const json_t *records, const char *service, const char *resource,
		      const char *code)
{
	size_t left = json_array_size(records), count = 0;
	double taken_s[LATEST];
	const json_t *record;

	while (count < LATEST &&
	       (record = find_back(records, &left, service, resource, code)) != NULL)
		taken_s[count++] = field_number(record, "number") / 1000;
	if (count == 0)
		return -1;
	qsort(taken_s, count, sizeof(*taken_s), by_size);
	return taken_s[count / 2];
}

/* Adds " [####------]": how much is done, 0 to 1. */
static void append_bar(char *text, size_t size, double done)
{
	int filled = (int)((done < 0 ? 0 : done > 1 ? 1 : done) * BAR);

	text_append(text, size, " [%.*s%.*s]", filled, "####################", BAR - filled,
		    "--------------------");
}

/* From the events in the event log: ", for 12 s, usually 1 min 35 s [##--------]", or nothing if
   they do not have the step. */
static void describe_step_time(const json_t *records, const char *service, const char *resource,
			       bool start, double now, char text[STEP_TIME_SIZE])
{
	size_t left = json_array_size(records);
	const json_t *begin =
		find_back(records, &left, service, resource, start ? "STARTING" : "STOPPING");
	double usual = usual_s(records, service, resource, start ? "STARTED" : "STOPPED_STEP");
	double taken = now - field_number(begin, "time");
	char duration[OUTPUT_DURATION_SIZE];

	text[0] = '\0';
	if (!begin)
		return;
	text_append(text, STEP_TIME_SIZE, ", for %s", output_duration(duration, taken));
	if (usual < 0)
		return;
	text_append(text, STEP_TIME_SIZE, ", usually %s", output_duration(duration, usual));
	append_bar(text, STEP_TIME_SIZE, usual > 0 ? taken / usual : 1);
}

/* ---- a service ------------------------------------------------------------------------------ */

/* "up: drbd, filesystem; unknown: zimbra" */
static void add_resources(const struct view *view, const json_t *service)
{
	static const char *const states[] = {"up", "down", "unknown", "failed"};
	char text[1024] = "";

	for (size_t i = 0; i < sizeof(states) / sizeof(states[0]); i++) {
		const char *before = *text ? "; " : "";
		bool first = true;

		json_each(resource, json_object_get(service, "resources")) {
			if (!field_is(resource, "state", states[i]))
				continue;
			text_append(text, sizeof(text), "%s%s%s%s", first ? before : ", ",
				    first ? states[i] : "", first ? " here: " : "",
				    field_text(resource, "name"));
			first = false;
		}
	}
	screen_row(view->screen, field_text(service, "name"), OUTPUT_PLAIN, 2, text, "");
}

/* The resource that the node is starting or stopping. */
static void add_step(const struct view *view, const json_t *service, const json_t *side)
{
	const char *name = field_text(service, "name"), *step = field_text(side, "step");
	bool start = field_is(side, "phase", "starting");
	char text[DESCRIBE_SIZE], running[STEP_TIME_SIZE] = "";

	if (!*step)
		return;
	snprintf(text, sizeof(text), "%s %s on %s", start ? "starting" : "stopping", step,
		 field_text(side, "name"));
	if (field_is(view->status, "node", field_text(side, "name")))
		describe_step_time(view->records, name, step, start,
				   field_number(view->status, "time"), running);
	screen_row(view->screen, name, OUTPUT_WARNING, 2, text, running);
}

/* On a small terminal, the servers that are up share one row. */
static void add_servers(const struct view *view, const json_t *service, bool detailed)
{
	const json_t *progress = json_object_get(service, STATUS_SERVICE_PROGRESS);
	const char *name = field_text(service, "name");
	char up[2 * DESCRIBE_SIZE] = "";

	if (*field_text(progress, "note"))
		screen_row(view->screen, name, OUTPUT_PLAIN, 4, field_text(progress, "note"), "");
	json_each(server, json_object_get(progress, "servers")) {
		char text[DESCRIBE_SIZE], times[DESCRIBE_SIZE];
		enum output_style style = describe_server(progress, server, times);

		snprintf(text, sizeof(text), "%s: %s", field_text(server, "name"),
			 field_text(server, "state"));
		if (detailed || !field_is(server, "state", "up"))
			screen_row(view->screen, name, style, 4, text, times);
		else
			text_append(up, sizeof(up), "%s%s",
				    *up ? ", " : "up: ", field_text(server, "name"));
	}
	if (*up)
		screen_row(view->screen, name, OUTPUT_GOOD, 4, up, "");
}

static void add_replica(const struct view *view, const json_t *service, const json_t *side)
{
	const json_t *storage = json_object_get(side, "storage");
	char replica[DESCRIBE_SIZE], text[2 * DESCRIBE_SIZE], running[2 * DESCRIBE_SIZE] = "";
	enum output_style style = describe_copy(side, false, replica);

	if (!json_is_object(storage))
		return;
	resync_describe(storage, running);
	if (field_true(storage, "syncing"))
		append_bar(running, sizeof(running), field_number(storage, "percent") / 100);
	snprintf(text, sizeof(text), "replica on %s: %s", field_text(side, "name"), replica);
	screen_row(view->screen, field_text(service, "name"), style, 2, text, running);
}

static void add_service(const struct view *view, const json_t *service, bool detailed)
{
	const json_t *users = json_object_get(service, "users");
	char text[2 * DESCRIBE_SIZE], state[DESCRIBE_SIZE], since[OUTPUT_FOR_SIZE] = "";
	enum output_style style = verdict_of_service(view->status, service, text);

	if (!field_is(users, "state", "served")) {
		describe_service(service, state);
		text_append(text, sizeof(text), " (%s)", state);
	}
	/* The duration is that of the availability, which a problem elsewhere does not change. */
	if (verdict_find(view->status, service) == verdict_find(NULL, service))
		output_for(since, field_number(users, "since_s"));
	screen_row(view->screen, "", style, 0, text, since);
	if (detailed)
		add_resources(view, service);
	json_each(side, json_object_get(service, "nodes"))
		add_step(view, service, side);
	add_servers(view, service, detailed);
	json_each(side, json_object_get(service, "nodes")) {
		if (detailed || field_true(json_object_get(side, "storage"), "syncing"))
			add_replica(view, service, side);
	}
}

/* ---- problems ------------------------------------------------------------------------------- */

/* The worst comes last, as by `zcsmgr status`. */
static void add_problems(const struct view *view)
{
	const json_t *list = json_object_get(view->status, "attention");

	for (size_t i = json_array_size(list); i-- > 0;) {
		const json_t *attention = json_array_get(list, i);
		const char *level = field_text(attention, "level");
		char text[2048];

		snprintf(text, sizeof(text), "%s: %s", level, field_text(attention, "text"));
		screen_row(view->screen, "", output_level(level), 0, text, "");
	}
}

static void add_time(const struct view *view)
{
	time_t when = (time_t)field_number(view->status, "time");
	char text[32] = "";
	struct tm local;

	if (localtime_r(&when, &local))
		strftime(text, sizeof(text), "%H:%M:%S", &local);
	screen_row(view->screen, "", OUTPUT_PLAIN, 0, "", text);
}

/* ---- the screen ----------------------------------------------------------------------------- */

static void draw(const struct view *view, bool detailed)
{
	screen_begin(view->screen);
	add_cluster(view);
	add_nodes(view);
	screen_gap(view->screen);
	json_each(service, json_object_get(view->status, "services"))
		add_service(view, service, detailed);
	screen_gap(view->screen);
	add_problems(view);
	add_time(view);
}

/* The event log is read only when another step has begun. */
static void look_up_steps(struct view *view)
{
	char steps[sizeof(view->steps)] = "";

	json_each(service, json_object_get(view->status, "services"))
		text_append(steps, sizeof(steps), "%s %s\n", field_text(service, "phase"),
			    field_text(service, "step"));
	if (strcmp(steps, view->steps) != 0) {
		enum cli_exit failure;

		json_decref(view->records);
		view->records = await_events(view->options, RECORDS, &failure);
		memcpy(view->steps, steps, sizeof(steps));
	}
}

/* Shows all services, or that one, every second until the daemon does not answer. */
static enum cli_exit run_screen(const struct cli_options *options, struct screen *screen,
				const char *service)
{
	const struct timespec pause = {.tv_sec = 1};
	struct view view = {.options = options, .screen = screen};
	enum cli_exit result = CLI_DONE;

	for (;;) {
		json_auto_t *status = client_query(options, "status", service, &result);

		if (!status)
			break;
		output_open(options->color); /* the terminal may have another size by now */
		view.status = status;
		look_up_steps(&view);
		draw(&view, true);
		if (!screen_fits(screen))
			draw(&view, false);
		screen_show(screen);
		if (!output_written()) {
			result = CLI_FAILED;
			break;
		}
		nanosleep(&pause, NULL);
	}
	json_decref(view.records);
	return result;
}

/* ---- without a terminal --------------------------------------------------------------------- */

static void show_update(const struct cli_options *options, const json_t *status,
			const char *service)
{
	if (options->json) {
		field_print(stdout, status, false);
		return;
	}
	describe_status(stdout, status, service);
	fputc('\n', stdout);
}

static enum cli_exit follow(const struct cli_options *options, struct client *client,
			    const char *service)
{
	enum cli_exit result = CLI_FAILED;

	for (;;) {
		json_auto_t *line = client_receive(client, &result);
		json_t *status = json_object_get(line, "status");

		if (!status)
			return line ? client_conclude(options, line) : result;
		client_keep(status, service);
		local_facts_add(status);
		show_update(options, status, service);
		if (!output_written())
			return CLI_FAILED;
		client_restart_timeout(client);
	}
}

static enum cli_exit print_updates(const struct cli_options *options, const char *service)
{
	enum cli_exit result = CLI_FAILED;
	struct client *client = client_open(options, client_request("monitor", service, NULL),
					    CLIENT_UPDATE_MS, &result);

	if (!client)
		return result;
	result = follow(options, client, service);
	client_close(client);
	return result;
}

/* ---- the verb ------------------------------------------------------------------------------- */

enum cli_exit monitor_verb(const struct cli_options *options, char **arguments)
{
	struct screen *screen = options->json ? NULL : screen_open();
	enum cli_exit result;

	if (screen) {
		result = run_screen(options, screen, arguments[1]);
		screen_close(screen);
	} else {
		result = print_updates(options, arguments[1]);
	}
	/* The last status must not stay on the screen as if it were current. */
	if (!options->json && (result == CLI_NO_DAEMON || result == CLI_TIMEOUT))
		verdict_print_no_status(stdout, arguments[1]);
	return result;
}
