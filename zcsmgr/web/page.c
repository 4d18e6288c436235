/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "page.h"

#include <string.h>
#include <time.h>
#include <unistd.h>

#include "clocks.h"
#include "describe.h"
#include "failover_view.h"
#include "field.h"
#include "html.h"
#include "output.h"
#include "timeline.h"
#include "verdict.h"

/* style.css has a colour and a shape for each. */
static const char *const classes[] = {
	[OUTPUT_PLAIN] = "plain",     [OUTPUT_BOLD] = "plain",	[OUTPUT_GOOD] = "good",
	[OUTPUT_WARNING] = "warning", [OUTPUT_ERROR] = "error",
};

enum { MOMENT_SIZE = 32 };

/* Formats a time in this node's time zone: "03:12:07", with the date unless that is today. */
static const char *moment(char text[MOMENT_SIZE], double when)
{
	time_t then = (time_t)when, now = time(NULL);
	struct tm local, today;
	bool same_day = localtime_r(&then, &local) && localtime_r(&now, &today) &&
			local.tm_yday == today.tm_yday && local.tm_year == today.tm_year;

	strftime(text, MOMENT_SIZE, same_day ? "%H:%M:%S" : "%Y-%m-%d %H:%M", &local);
	return text;
}

/* ---- the state of each service -------------------------------------------------------------- */

static void write_duration(FILE *out, const json_t *status, const json_t *service)
{
	const json_t *users = json_object_get(service, "users");
	double since_s = field_number(users, "since_s");
	char duration[OUTPUT_DURATION_SIZE], since[MOMENT_SIZE];
	/* The status says how long the service has been available, not how old a problem is. */
	bool only_available = verdict_find(status, service) != verdict_find(NULL, service);

	if (!json_object_get(users, "since_s"))
		return;
	html_write(out, "<p>%sfor %s%s, since %s</p>", only_available ? "available " : "",
		   field_true(users, "at_least") ? "at least " : "",
		   output_duration(duration, since_s),
		   moment(since, field_number(status, "time") - since_s));
}

static void write_vips(FILE *out, const json_t *service)
{
	const json_t *resource;
	size_t i;

	json_array_foreach(json_object_get(service, "resources"), i, resource) {
		if (*field_text(resource, "address"))
			html_write(out, "<p>VIP %s</p>", field_text(resource, "address"));
	}
}

static void write_verdict(FILE *out, const json_t *status, const json_t *service)
{
	char text[VERDICT_SIZE];
	enum output_style style = verdict_of_service(status, service, text);
	bool unprotected = style == OUTPUT_GOOD && failover_view_obstacle(service);

	html_write(out, "<section class=\"verdict %s\"><h2>%s%s</h2>",
		   classes[unprotected ? OUTPUT_WARNING : style], text,
		   unprotected ? " (no automatic failover)" : "");
	write_duration(out, status, service);
	write_vips(out, service);
	fputs("</section>\n", out);
}

static void write_attention(FILE *out, const json_t *status)
{
	const json_t *list = json_object_get(status, "attention"), *problem;
	size_t i;

	if (json_array_size(list) == 0)
		return;
	fputs("<section><h2>Problems</h2>\n<ul class=\"problems\">\n", out);
	json_array_foreach(list, i, problem) {
		const char *level = field_text(problem, "level");

		html_write(out, "<li class=\"%s\"><b>%s</b> %s</li>\n",
			   classes[output_level(level)], level, field_text(problem, "text"));
	}
	fputs("</ul></section>\n", out);
}

/* ---- a service ------------------------------------------------------------------------------ */

/* The driver's message is about the answering node, which may be a standby. There it is noise for a
   resource that is stopped while the active node runs the service. */
static void write_detail(FILE *out, const json_t *status, const json_t *service,
			 const json_t *resource)
{
	const char *detail = field_text(resource, "detail"), *node = field_known(status, "node");

	if (!*detail)
		return;
	if (!*field_text(service, "holder") || field_is(service, "holder", node))
		html_write(out, "<p>%s</p>", detail);
	else if (!field_is(resource, "state", "down") ||
		 verdict_find(NULL, service) > VERDICT_DEGRADED)
		html_write(out, "<p>on %s: %s</p>", node, detail);
}

static void write_stack(FILE *out, const json_t *status, const json_t *service)
{
	const json_t *resource;
	size_t i;

	fputs("<h3>Resources</h3>\n<ol class=\"stack\">\n", out);
	json_array_foreach(json_object_get(service, "resources"), i, resource) {
		char state[DESCRIBE_SIZE];
		enum output_style style = describe_resource_state(status, service, i, state);

		html_write(out, "<li class=\"%s\"><b>%s</b> %s", classes[style],
			   field_text(resource, "name"), state);
		write_detail(out, status, service, resource);
		fputs("</li>\n", out);
	}
	fputs("</ol>\n", out);
}

/* Only for an active service: otherwise there is nothing to stand by for. */
static void write_roles(FILE *out, const json_t *service)
{
	const char *holder = field_text(service, "holder"), *before = "; standby: ";
	const json_t *side;
	size_t i;

	if (!field_is(service, "phase", "active"))
		return;
	html_write(out, "<p class=\"plain\">Active node: %s", holder);
	json_array_foreach(json_object_get(service, "nodes"), i, side) {
		const json_t *failover = json_object_get(side, "failover");

		if (field_is(side, "name", holder))
			continue;
		html_write(out, "%s%s%s", before, field_text(side, "name"),
			   failover && !field_true(failover, "ready") ? " (not ready)" : "");
		before = ", ";
	}
	fputs("</p>\n", out);
}

static void write_service(FILE *out, const json_t *status, const json_t *service)
{
	char text[DESCRIBE_SIZE], remarks[DESCRIBE_SIZE], reason[FAILOVER_REASON_SIZE];
	enum output_style style = describe_service(service, text);

	describe_remarks(service, remarks);
	html_write(out, "<section><h2>%s</h2>\n<p class=\"%s\">%s%s</p>\n",
		   field_text(service, "name"), classes[style], text, remarks);
	write_roles(out, service);
	if (failover_view_ready(service, "failover", reason))
		html_write(out,
			   "<p class=\"good\">Failover is ready: a standby takes over if %s "
			   "fails.</p>\n",
			   field_text(service, "holder"));
	else if (field_is(service, "phase", "active"))
		html_write(out,
			   "<p class=\"warning\">Failover would not work if %s failed: "
			   "%s</p>\n",
			   field_text(service, "holder"), reason);
	write_stack(out, status, service);
	fputs("</section>\n", out);
}

/* ---- the nodes ------------------------------------------------------------------------------ */

static void write_replica(FILE *out, const json_t *side)
{
	const json_t *storage = json_object_get(side, "storage");
	char text[DESCRIBE_SIZE], percent[16];
	enum output_style style = describe_copy(side, text);

	html_write(out, "<p class=\"%s\">replica: %s</p>", classes[style], text);
	if (!field_true(storage, "syncing"))
		return;
	snprintf(percent, sizeof(percent), "%.0f", field_number(storage, "percent"));
	html_write(out, "<progress max=\"100\" value=\"%s\"></progress>", percent);
}

/* The state of a service on one node, and of its replica there. */
static void write_side(FILE *out, const json_t *node, const json_t *service, const json_t *side)
{
	static const char *const keys[] = {"role", "disk", "link"};
	bool here = field_true(node, "present") || field_true(node, "self");
	char phase[DESCRIBE_SIZE];

	describe_phase(side, "", phase);
	html_write(out, "<p>%s%s: %s", field_text(service, "name"), here ? "" : ", last known",
		   phase);
	for (unsigned i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
		const char *known = describe_storage(service, side, keys[i]);

		html_write(out, "%s%s", *known ? ", " : "", known);
	}
	fputs("</p>", out);
	if (json_is_object(json_object_get(side, "storage")))
		write_replica(out, side);
}

static void write_node(FILE *out, const json_t *status, const json_t *node)
{
	const char *name = field_text(node, "name");
	char text[DESCRIBE_SIZE], since[OUTPUT_FOR_SIZE];
	const json_t *service;
	size_t i;

	html_write(out, "<li class=\"%s\"><b>%s</b> %s%s", classes[describe_node_style(node)], name,
		   describe_node(node, text), output_for(since, field_number(node, "since_s")));
	json_array_foreach(json_object_get(status, "services"), i, service) {
		const json_t *side = field_find_name(json_object_get(service, "nodes"), name);

		if (side)
			write_side(out, node, service, side);
	}
	fputs("</li>\n", out);
}

static void write_nodes(FILE *out, const json_t *status)
{
	const json_t *node;
	size_t i;

	fputs("<section><h2>Nodes</h2>\n<ul class=\"cards\">\n", out);
	json_array_foreach(json_object_get(status, "nodes"), i, node)
		write_node(out, status, node);
	fputs("</ul></section>\n", out);
}

/* ---- the last failover ---------------------------------------------------------------------- */

/* An event marks the end of a step, so its bar begins at the previous event. */
static void write_event(FILE *out, const struct timeline *timeline, size_t at, double from_s)
{
	const json_t *record = json_array_get(timeline->records, at);
	double to_s = timeline_seconds(timeline, at);
	double all_s = timeline_seconds(timeline, timeline->last),
	       unit = all_s > 0 ? 1000 / all_s : 0;
	char text[2048], seconds[32], left[32], width[32];

	snprintf(seconds, sizeof(seconds), "%.1f s", to_s);
	snprintf(left, sizeof(left), "%.1f", from_s * unit);
	snprintf(width, sizeof(width), "%.1f", (to_s - from_s) * unit + 5);
	html_write(out,
		   "<li class=\"%s\"><time>%s</time> <span>%s</span><svg viewBox=\"0 0 1005 1\" "
		   "preserveAspectRatio=\"none\" aria-hidden=\"true\"><rect x=\"%s\" width=\"%s\" "
		   "height=\"1\"/></svg></li>\n",
		   classes[output_level(field_text(record, "level"))], seconds,
		   field_sentence(record, text, sizeof(text)), left, width);
}

static void write_timeline(FILE *out, const json_t *records)
{
	struct timeline timeline;
	char text[TIMELINE_SIZE];
	enum output_style style;
	double previous_s = 0;

	if (!timeline_find(records, NULL, &timeline))
		return;
	html_write(out,
		   "<section><h2>Last failover, move or start</h2>\n<p>%s</p>\n"
		   "<ol class=\"timeline\">\n",
		   timeline_heading(&timeline, text));
	if (timeline_opening(&timeline, text))
		html_write(out, "<li><time>0.0 s</time> <span>%s</span></li>\n", text);
	for (size_t i = timeline.first; i <= timeline.last; i++) {
		if (!timeline_tells(&timeline, i))
			continue;
		write_event(out, &timeline, i, previous_s);
		previous_s = timeline_seconds(&timeline, i);
	}
	style = timeline_sum(&timeline, text);
	html_write(out, "</ol>\n<p class=\"%s\">%s</p></section>\n", classes[style], text);
}

/* ---- the page ------------------------------------------------------------------------------- */

/* The page title: the state of the worst service. A background tab shows only the title. */
static const char *headline(const struct snapshot *snapshot, char text[VERDICT_SIZE])
{
	enum output_style worst = OUTPUT_PLAIN;
	const json_t *service;
	size_t i;

	snprintf(text, VERDICT_SIZE, "%s",
		 snapshot->silent_since > 0 ? "UNKNOWN: no status from zcsmgrd" : "No services");
	if (snapshot->silent_since > 0)
		return text;
	json_array_foreach(json_object_get(snapshot->status, "services"), i, service) {
		char other[VERDICT_SIZE];
		enum output_style style = verdict_of_service(snapshot->status, service, other);

		if (style <= worst)
			continue;
		worst = style;
		memcpy(text, other, VERDICT_SIZE);
	}
	return text;
}

static void write_head(FILE *out, const struct snapshot *snapshot)
{
	char text[VERDICT_SIZE];

	html_write(out,
		   "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">\n"
		   "<title>%s</title>\n"
		   "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
		   "<link rel=\"stylesheet\" href=\"style.css\">\n"
		   "<script src=\"renew.js\" defer></script>\n"
		   "<noscript><meta http-equiv=\"refresh\" content=\"5\"></noscript>\n"
		   "</head><body>\n"
		   "<p id=\"lost\" class=\"verdict error\" hidden>This page is out of date: "
		   "zcsmgr-web has not responded since <time></time>.</p>\n<main>\n",
		   headline(snapshot, text));
}

static void write_no_daemon(FILE *out, const struct snapshot *snapshot, const char *host)
{
	char since[MOMENT_SIZE], last[MOMENT_SIZE];

	html_write(
		out,
		"<section class=\"verdict error\"><h2>UNKNOWN: no status from zcsmgrd on %s since "
		"%s</h2><p>%s</p><p>The services may still be running. Check on another node: "
		"<code>zcsmgr status</code></p></section>\n",
		host, moment(since, snapshot->silent_since), snapshot->problem);
	if (snapshot->status)
		html_write(out, "<section class=\"old\"><h2>Last known status, at %s</h2>\n",
			   moment(last, field_number(snapshot->status, "time")));
}

void page_write(FILE *out, const struct snapshot *snapshot)
{
	const json_t *status = snapshot->status, *service;
	char now[MOMENT_SIZE], host[256] = "this node";
	size_t i;

	gethostname(host, sizeof(host) - 1);
	write_head(out, snapshot);
	html_write(out, "<header><h1>%s</h1><p>%s, seen from %s</p></header>\n",
		   status ? field_text(status, "cluster") : "zcsmgr", moment(now, wall_time()),
		   status ? field_text(status, "node") : host);
	if (snapshot->silent_since > 0)
		write_no_daemon(out, snapshot, host);
	json_array_foreach(json_object_get(status, "services"), i, service)
		write_verdict(out, status, service);
	if (status) {
		write_attention(out, status);
		json_array_foreach(json_object_get(status, "services"), i, service)
			write_service(out, status, service);
		write_nodes(out, status);
	}
	if (status && snapshot->silent_since > 0)
		fputs("</section>\n", out);
	write_timeline(out, snapshot->timeline);
	fputs("</main></body></html>\n", out);
}
