/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "page.h"

#include <string.h>
#include <time.h>
#include <unistd.h>

#include "clocks.h"
#include "field.h"
#include "html.h"
#include "outlook.h"
#include "page_events.h"
#include "page_nodes.h"
#include "page_problems.h"
#include "page_services.h"
#include "text.h"
#include "verdict.h"

enum { HEADLINE_SIZE = 512 };

/* ---- the banner ----------------------------------------------------------------------------- */

/* NULL: there are several services, or none. */
static const json_t *only_service(const json_t *status)
{
	const json_t *services = json_object_get(status, "services");

	return json_array_size(services) == 1 ? json_array_get(services, 0) : NULL;
}

/* The state of all services, in the words of the last line of `zcsmgr status`. Returns text. */
static const char *headline(const json_t *status, char text[HEADLINE_SIZE])
{
	const json_t *service = only_service(status);
	FILE *line;

	if (service) {
		verdict_of_service(status, service, text);
		text_append(text, HEADLINE_SIZE, "%s", verdict_caveat(status, service));
		return text;
	}
	memset(text, 0, HEADLINE_SIZE);
	line = fmemopen(text, HEADLINE_SIZE - 1, "w");
	if (line) {
		verdict_print(line, status);
		fclose(line);
	}
	text[strcspn(text, "\n")] = '\0';
	return text;
}

static enum output_style worst_style(const json_t *status)
{
	const json_t *services = json_object_get(status, "services");
	enum output_style worst = json_array_size(services) > 0 ? OUTPUT_GOOD : OUTPUT_ERROR;

	json_each(service, services) {
		if (page_services_style(status, service) > worst)
			worst = page_services_style(status, service);
	}
	return worst;
}

static void write_duration(FILE *out, const json_t *status, const json_t *service)
{
	const json_t *users = json_object_get(service, "users");
	double since_s = field_number(users, "since_s");
	char duration[OUTPUT_DURATION_SIZE], since[HTML_MOMENT_SIZE];
	/* The status says how long the service has been available, not how old a problem is. */
	bool only_available = verdict_find(status, service) != verdict_find(NULL, service);

	if (!json_object_get(users, "since_s"))
		return;
	html_write(out, "<p>%sfor %s%s, since %s</p>", only_available ? "available " : "",
		   field_true(users, "at_least") ? "at least " : "",
		   output_duration(duration, since_s),
		   html_moment(since, field_number(status, "time") - since_s));
}

/* old: the status is out of date, so nothing is predicted from it. */
static void write_banner(FILE *out, const json_t *status, bool old)
{
	const struct outlook outlook = outlook_of_cluster(status);
	const json_t *service = only_service(status);
	char text[HEADLINE_SIZE];

	html_write(out, "<section id=\"banner\" class=\"verdict %s\">",
		   html_class(worst_style(status)));
	if (!old && outlook.need != OUTLOOK_NONE)
		html_write(out, "<div class=\"outlook\"><b>%s</b><p>%s</p></div>", outlook.text,
			   field_text(outlook.reason, "text"));
	html_write(out, "<h2>%s</h2>", headline(status, text));
	if (service) {
		write_duration(out, status, service);
		fputs("<p>", out);
		page_services_write_vips(out, service);
		fputs("</p>", out);
	}
	fputs("</section>\n", out);
}

/* ---- the page ------------------------------------------------------------------------------- */

/* A background tab shows only the title. */
static void write_head(FILE *out, const struct snapshot *snapshot)
{
	char text[HEADLINE_SIZE];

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
		   snapshot->silent_since > 0 ? "UNKNOWN: no status from zcsmgrd"
					      : headline(snapshot->status, text));
}

/* The browser may be in another time zone than the node. */
static void write_header(FILE *out, const json_t *status, const char *own_name, const char *host)
{
	time_t now = (time_t)wall_time();
	char when[HTML_MOMENT_SIZE] = "";
	struct tm local;

	if (localtime_r(&now, &local))
		strftime(when, sizeof(when), "%H:%M:%S %Z", &local);
	html_write(out, "<header><h1>%s</h1><p><time>%s</time>, seen from %s",
		   *field_text(status, "cluster") ? field_text(status, "cluster") : "zcsmgr", when,
		   status ? field_text(status, "node") : own_name);
	page_nodes_write_links(out, status, host);
	fputs("</p></header>\n", out);
}

static void write_no_daemon(FILE *out, const struct snapshot *snapshot, const char *own_name)
{
	char since[HTML_MOMENT_SIZE];

	html_write(
		out,
		"<section class=\"verdict error\"><h2>UNKNOWN: no status from zcsmgrd on %s since "
		"%s</h2><p>%s</p><p>The services may still be running. Check on another node: "
		"<code>zcsmgr status</code></p></section>\n",
		own_name, html_moment(since, snapshot->silent_since), snapshot->problem);
}

static void write_status(FILE *out, const struct snapshot *snapshot)
{
	bool old = snapshot->silent_since > 0;
	char last[HTML_MOMENT_SIZE];

	if (old)
		html_write(out, "<section class=\"old\"><h2>Last known status, at %s</h2>\n",
			   html_moment(last, field_number(snapshot->status, "time")));
	write_banner(out, snapshot->status, old);
	page_problems_write(out, snapshot->status);
	page_nodes_write(out, snapshot->status);
	page_services_write(out, snapshot->status);
	page_events_write_recent(out, snapshot->recent);
	page_events_write_timeline(out, snapshot->timeline);
	if (old)
		fputs("</section>\n", out);
}

void page_write(FILE *out, const struct snapshot *snapshot, const char *host)
{
	char own_name[256] = "this node";

	gethostname(own_name, sizeof(own_name) - 1);
	write_head(out, snapshot);
	write_header(out, snapshot->status, own_name, host);
	if (snapshot->silent_since > 0)
		write_no_daemon(out, snapshot, own_name);
	if (snapshot->status)
		write_status(out, snapshot);
	fputs("</main></body></html>\n", out);
}
