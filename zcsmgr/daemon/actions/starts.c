/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "starts.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "clocks.h"
#include "field.h"
#include "records.h"
#include "start_progress.h"
#include "start_report.h"
#include "text.h"

enum { TEXT_SIZE = 768 };

static uint64_t get_number(const json_t *object, const char *key)
{
	return (uint64_t)json_integer_value(json_object_get(object, key));
}

static void set_number(json_t *object, const char *key, uint64_t number)
{
	json_object_set_new(object, key, json_integer((json_int_t)number));
}

/* ---- how long a server usually takes -------------------------------------------------------- */

enum { LATEST = 5 };

struct samples {
	json_int_t ms[LATEST]; /* a ring */
	size_t count;
};

static int by_size(const void *a, const void *b)
{
	json_int_t left = *(const json_int_t *)a, right = *(const json_int_t *)b;

	return (left > right) - (left < right);
}

static bool find_median(struct samples *samples, json_int_t *median_ms)
{
	size_t count = MIN(samples->count, LATEST);

	qsort(samples->ms, count, sizeof(*samples->ms), by_size);
	*median_ms = samples->ms[count / 2];
	return count > 0;
}

static bool is_like(const json_t *record, const struct journal_entry *like)
{
	return field_is(record, "code", like->code) && field_is(record, "service", like->service) &&
	       field_is(record, "resource", like->resource) &&
	       field_is(record, "server", like->server) && field_is(record, "start", like->start);
}

/* Finds the median number of the latest events with the code, service, resource, server and start
 * of `like`. Those about other nodes count only if none is about its node. False: there is none. */
static bool find_usual_time(const struct journal *journal, const struct journal_entry *like,
			    json_int_t *usual_ms)
{
	struct samples own = {0}, others = {0};
	uint64_t number = 0;
	const char *line;

	while ((line = journal_next(journal, &number)) != NULL) {
		/* This runs during a failover, so most lines are not parsed. */
		json_auto_t *record = strstr(line, like->server) ? json_loads(line, 0, NULL) : NULL;
		struct samples *samples = field_is(record, "about", like->about) ? &own : &others;

		if (is_like(record, like))
			samples->ms[samples->count++ % LATEST] =
				json_integer_value(json_object_get(record, "number"));
	}
	return find_median(&own, usual_ms) || find_median(&others, usual_ms);
}

/* ---- events --------------------------------------------------------------------------------- */

/* server NULL: the event is about the whole start. */
static struct journal_entry entry_of(const struct context *context, const json_t *start,
				     const json_t *server)
{
	const char *node =
		situation_node_name(&context->settings, (uint32_t)get_number(start, "node"));

	return (struct journal_entry){
		.level = REASON_INFO,
		.code = server ? "SERVER_UP" : "START_NOTE",
		.service = field_text(start, "service"),
		.resource = field_text(start, "resource"),
		.about = node ? node : "unknown",
		.server = field_text(server, "name"),
		.start = field_text(start, "start"),
		.number = get_number(server ? server : start, "changed_ms"),
	};
}

/* key: "note" or "work". */
static void log_note(const struct context *context, const json_t *start, const char *key)
{
	struct journal_entry entry = entry_of(context, start, NULL);
	char text[TEXT_SIZE] = "";

	text_append(text, sizeof(text), "%s: %son %s: %s", entry.service,
		    strcmp(key, "note") == 0 ? "starting " : "", entry.about,
		    field_text(start, key));
	entry.text = text;
	records_note_entry(context, &entry);
}

static void log_server(const struct context *context, const json_t *start, const json_t *server)
{
	struct journal_entry entry = entry_of(context, start, server);
	bool failed = field_is(server, "state", "failed"), again = get_number(server, "ups") > 1;
	char text[TEXT_SIZE] = "";

	if (!failed && !field_is(server, "state", "up"))
		return;
	text_append(text, sizeof(text), "%s: %s %s on %s after %.1f s", entry.service, entry.server,
		    failed  ? "failed to start"
		    : again ? "is up again"
			    : "is up",
		    entry.about, (double)entry.number / 1000);
	if (failed || again)
		entry.code = failed ? "SERVER_FAILED" : "SERVER_UP_AGAIN";
	else if (json_object_get(server, "usual_ms"))
		text_append(text, sizeof(text), ", usually %.1f s",
			    field_number(server, "usual_ms") / 1000);
	/* One alert is enough. */
	if (failed && get_number(start, "node") == context->settings.nodeid)
		entry.level = REASON_WARNING;
	entry.text = text;
	records_note_entry(context, &entry);
}

/* ---- the array ------------------------------------------------------------------------------ */

static void keep(struct starts *starts, json_t *start)
{
	if (!starts->list)
		starts->list = json_array();
	json_array_append(starts->list, start);
}

/* service NULL: all starts of the node. */
static void forget(struct starts *starts, uint32_t nodeid, const char *service)
{
	for (size_t i = json_array_size(starts->list); i-- > 0;) {
		const json_t *start = json_array_get(starts->list, i);

		if (get_number(start, "node") == nodeid &&
		    (!service || field_is(start, "service", service)))
			json_array_remove(starts->list, i);
	}
	if (json_array_size(starts->list) == 0)
		starts_close(starts);
}

void starts_close(struct starts *starts)
{
	json_decref(starts->list);
	starts->list = NULL;
}

/* ---- on this node --------------------------------------------------------------------------- */

/* NULL: there are too many. */
static json_t *add_server(const struct context *context, json_t *start, const char *name)
{
	json_auto_t *server = json_pack("{s:s}", "name", name);
	const struct journal_entry like = entry_of(context, start, server);
	json_t *servers = json_object_get(start, "servers");
	json_int_t usual_ms;

	if (json_array_size(servers) == START_PROGRESS_SERVERS ||
	    json_array_append(servers, server) != 0)
		return NULL;
	if (find_usual_time(context->journal, &like, &usual_ms))
		set_number(server, "usual_ms", (uint64_t)usual_ms);
	return field_find_name(servers, name);
}

/* Reads "NAME STATE". SERVER_STATES: it is malformed. */
static enum server_state parse_server(const char *words, char name[START_PROGRESS_NAME_SIZE])
{
	size_t length = strcspn(words, " ");
	enum server_state state = SERVER_WAITING;

	if (length == 0 || length >= START_PROGRESS_NAME_SIZE || words[length] != ' ')
		return SERVER_STATES;
	text_clean(name, START_PROGRESS_NAME_SIZE, words, length);
	while (state < SERVER_STATES &&
	       strcmp(words + length + 1, start_progress_state_name(state)) != 0)
		state++;
	return state;
}

static void take_server(const struct context *context, json_t *start, const char *words)
{
	char name[START_PROGRESS_NAME_SIZE];
	enum server_state state = parse_server(words, name);
	json_t *server;

	if (state == SERVER_STATES)
		return;
	server = field_find_name(json_object_get(start, "servers"), name);
	if (!server)
		server = add_server(context, start, name);
	if (!server || field_is(server, "state", start_progress_state_name(state)))
		return;
	json_object_set_new(server, "state", json_string(start_progress_state_name(state)));
	set_number(server, "changed_ms", get_number(start, "changed_ms"));
	set_number(server, "ups", get_number(server, "ups") + (state == SERVER_UP));
	log_server(context, start, server);
}

static void take_work(const struct context *context, json_t *start, const char *text)
{
	bool is_first = !json_object_get(start, "work");

	json_object_set_new(start, "work", situation_text(text));
	if (is_first)
		log_note(context, start, "work");
}

void starts_take_line(struct starts *starts, uint64_t id, uint64_t began_ms, const char *service,
		      const struct resource_config *resource, const char *line)
{
	uint32_t self = starts->context->settings.nodeid;
	json_auto_t *start = json_incref(start_report_find(starts->list, self, service));

	if (!start || get_number(start, "id") != id) {
		forget(starts, self, service);
		json_decref(start);
		start = json_pack("{s:s, s:s, s:s, s:[]}", "service", service, "resource",
				  resource->name, "start",
				  resource->type == RESOURCE_ZIMBRA ? resource->zimbra.start : "",
				  "servers");
		set_number(start, "node", self);
		set_number(start, "id", id);
		set_number(start, "began_ms", began_ms);
		keep(starts, start);
	}
	set_number(start, "changed_ms", monotonic_ms() - began_ms);
	if (strncmp(line, START_PROGRESS_SERVER, strlen(START_PROGRESS_SERVER)) == 0) {
		take_server(starts->context, start, line + strlen(START_PROGRESS_SERVER));
	} else if (strncmp(line, START_PROGRESS_NOTE, strlen(START_PROGRESS_NOTE)) == 0) {
		json_object_set_new(start, "note",
				    situation_text(line + strlen(START_PROGRESS_NOTE)));
		log_note(starts->context, start, "note");
	} else if (strncmp(line, START_PROGRESS_WORK, strlen(START_PROGRESS_WORK)) == 0) {
		take_work(starts->context, start, line + strlen(START_PROGRESS_WORK));
	}
	starts->context->publish(starts->context->daemon);
}

void starts_end(struct starts *starts, uint64_t id, const char *service)
{
	uint32_t self = starts->context->settings.nodeid;

	if (get_number(start_report_find(starts->list, self, service), "id") == id)
		forget(starts, self, service);
}

/* ---- on other nodes ------------------------------------------------------------------------- */

/* old NULL: the start is new to this node. */
static void log_changes(const struct context *context, const json_t *old, const json_t *start)
{
	const json_t *servers = json_object_get(start, "servers");

	if (strcmp(field_text(old, "note"), field_text(start, "note")) != 0)
		log_note(context, start, "note");
	if (!json_object_get(old, "work") && json_object_get(start, "work"))
		log_note(context, start, "work");
	for (size_t i = 0; i < json_array_size(servers); i++)
		if (!json_equal(json_array_get(servers, i),
				json_array_get(json_object_get(old, "servers"), i)))
			log_server(context, start, json_array_get(servers, i));
}

void starts_receive(struct starts *starts, uint32_t sender, const json_t *report)
{
	const json_t *reported = json_object_get(report, START_REPORT_KEY);
	json_auto_t *before = json_copy(starts->list);

	forget(starts, sender, NULL);
	for (size_t i = 0; i < json_array_size(reported) && i < START_REPORT_STARTS; i++) {
		json_auto_t *start = json_copy(json_array_get(reported, i));
		const char *service = field_text(start, "service");
		const json_t *old = start_report_find(before, sender, service);
		uint64_t began_ms = monotonic_ms() - get_number(start, "changed_ms");

		if (config_find_service(starts->context->config, service) < 0 ||
		    json_array_size(json_object_get(start, "servers")) > START_PROGRESS_SERVERS)
			continue;
		if (get_number(old, "id") != get_number(start, "id"))
			old = NULL;
		/* A report that is sent for another reason repeats the time of the last change. */
		if (old && get_number(old, "changed_ms") == get_number(start, "changed_ms"))
			began_ms = get_number(old, "began_ms");
		set_number(start, "node", sender);
		set_number(start, "began_ms", began_ms);
		keep(starts, start);
		log_changes(starts->context, old, start);
	}
}
