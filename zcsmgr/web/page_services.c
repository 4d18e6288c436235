/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "page_services.h"

#include <limits.h>

#include "control.h"
#include "describe.h"
#include "failover_view.h"
#include "field.h"
#include "html.h"
#include "snapshot_runs_view.h"
#include "verdict.h"

enum { OPEN_MOST = 3 }; /* rows of the list that are open at first */

enum output_style page_services_style(const json_t *status, const json_t *service)
{
	char unused[VERDICT_SIZE];

	return verdict_of_service(status, service, unused);
}

void page_services_write_vips(FILE *out, const json_t *service)
{
	const char *before = "VIP ";

	json_each(resource, json_object_get(service, "resources")) {
		if (!*field_text(resource, "address"))
			continue;
		html_write(out, "%s%s", before, field_text(resource, "address"));
		before = ", ";
	}
}

/* ---- the resources -------------------------------------------------------------------------- */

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

		html_write(out, "<li class=\"%s\"><b>%s</b> %s", html_class(style),
			   field_text(resource, "name"), state);
		write_detail(out, status, service, resource);
		fputs("</li>\n", out);
	}
	fputs("</ol>\n", out);
}

static void write_servers(FILE *out, const json_t *progress)
{
	if (!json_is_object(progress))
		return;
	html_write(out, "<h3>Progress of resource %s</h3>\n", field_text(progress, "resource"));
	if (*field_text(progress, "note"))
		html_write(out, "<p>%s</p>\n", field_text(progress, "note"));
	fputs("<ol class=\"cards\">\n", out);
	json_each(server, json_object_get(progress, "servers")) {
		char times[DESCRIBE_SIZE];
		enum output_style style = describe_server(progress, server, times);

		html_write(out, "<li class=\"%s\"><b>%s</b> %s%s</li>\n", html_class(style),
			   field_text(server, "name"), field_text(server, "state"), times);
	}
	fputs("</ol>\n", out);
}

/* ---- the replicas --------------------------------------------------------------------------- */

/* A Primary has every write, whether it is connected or not. */
static bool misses_writes(const json_t *storage)
{
	return !field_is(storage, "link", "Connected") && !field_is(storage, "role", "Primary");
}

static void write_replica(FILE *out, const json_t *status, const json_t *service,
			  const json_t *side)
{
	static const char *const keys[] = {"role", "disk", "link"};
	const char *name = field_text(side, "name");
	const json_t *node = field_find_name(json_object_get(status, "nodes"), name);
	const json_t *storage = json_object_get(side, "storage");
	bool reported = json_is_object(storage);
	bool old = reported && !field_true(node, "present") && !field_true(node, "self");
	const char *before = reported ? "" : "as seen by its peer: ";
	char text[DESCRIBE_SIZE];
	enum output_style style = describe_copy(side, true, text);

	if (style == OUTPUT_GOOD && old)
		style = OUTPUT_PLAIN;
	else if (!reported || (style == OUTPUT_GOOD && misses_writes(storage)))
		style = OUTPUT_WARNING;
	html_write(out, "<li class=\"%s\"><b>%s</b> %s%s<p>", html_class(style), name,
		   reported ? text : "no report", old ? " (last known)" : "");
	for (unsigned i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
		const char *known = describe_storage(service, side, keys[i]);

		if (!*known)
			continue;
		html_write(out, "%s%s", before, known);
		before = ", ";
	}
	fputs("</p>", out);
	if (field_true(storage, "syncing"))
		fprintf(out, "<progress max=\"100\" value=\"%.0f\"></progress>",
			field_number(storage, "percent"));
	fputs("</li>\n", out);
}

static void write_replicas(FILE *out, const json_t *status, const json_t *service)
{
	const json_t *sides = json_object_get(service, "nodes");
	bool any = false;

	json_each(side, sides)
		any = any || json_is_object(json_object_get(side, "storage"));
	if (!any)
		return;
	fputs("<h3>Replicas</h3>\n<ul class=\"cards\">\n", out);
	json_each(side, sides)
		write_replica(out, status, service, side);
	fputs("</ul>\n", out);
}

/* ---- one service ---------------------------------------------------------------------------- */

/* Only for an active service: otherwise there is nothing to stand by for. */
static void write_roles(FILE *out, const json_t *service)
{
	const char *holder = field_text(service, "holder"), *before = "; standby: ";

	if (!field_is(service, "phase", "active"))
		return;
	html_write(out, "<p class=\"plain\">Active node: %s", holder);
	json_each(side, json_object_get(service, "nodes")) {
		const json_t *failover = json_object_get(side, "failover");

		if (field_is(side, "name", holder))
			continue;
		html_write(out, "%s%s%s", before, field_text(side, "name"),
			   failover && !field_true(failover, "ready") ? " (not ready)" : "");
		before = ", ";
	}
	fputs("</p>\n", out);
}

static void write_readiness(FILE *out, const json_t *service)
{
	const char *holder = field_text(service, "holder");
	char reason[FAILOVER_REASON_SIZE];
	/* A service with one node is not meant to fail over. */
	bool alone = json_array_size(json_object_get(service, "nodes")) == 1;

	if (failover_view_ready(service, "failover", reason))
		html_write(out,
			   "<p class=\"good\">Failover is ready: a standby takes over if %s "
			   "fails.</p>\n",
			   holder);
	else if (field_is(service, "phase", "active"))
		html_write(out, "<p class=\"%s\">Failover would not work if %s failed: %s</p>\n",
			   html_class(alone ? OUTPUT_PLAIN : OUTPUT_WARNING), holder, reason);
}

static void write_snapshot_runs(FILE *out, const json_t *service)
{
	for (unsigned kind = 0; kind < SNAPSHOT_RUN_KINDS; kind++) {
		char text[SNAPSHOT_RUN_TEXT_SIZE];
		enum output_style style =
			snapshot_runs_view_describe(service, snapshot_run_kinds[kind], text);

		if (*text)
			html_write(out, "<p class=\"%s\">Last %s</p>\n", html_class(style), text);
	}
}

static void write_service(FILE *out, const json_t *status, const json_t *service)
{
	char text[DESCRIBE_SIZE], remarks[DESCRIBE_SIZE];
	enum output_style style = describe_service(service, text);

	/* A service is also active while its I/O is frozen or its checks fail. */
	if (style == OUTPUT_GOOD && verdict_find(NULL, service) != VERDICT_OK)
		style = OUTPUT_WARNING;
	describe_remarks(status, service, remarks);
	html_write(out, "<p class=\"%s\">%s%s</p>\n", html_class(style), text, remarks);
	write_roles(out, service);
	write_readiness(out, service);
	write_snapshot_runs(out, service);
	write_stack(out, status, service);
	write_servers(out, json_object_get(service, STATUS_SERVICE_PROGRESS));
	write_replicas(out, status, service);
}

/* ---- several services ----------------------------------------------------------------------- */

/* What is wrong with the service itself. A problem of the cluster degrades all services alike. */
enum trouble { TROUBLE_NONE, TROUBLE_WARNING, TROUBLE_ERROR, TROUBLES };

static enum trouble trouble_of(const json_t *status, const json_t *service)
{
	if (verdict_find(NULL, service) != VERDICT_OK && !field_true(service, "stopped"))
		return TROUBLE_ERROR;
	/* The worst problem comes first. */
	json_each(problem, json_object_get(status, "attention")) {
		if (verdict_is_serious(problem) &&
		    field_is(problem, "service", field_text(service, "name")))
			return field_is(problem, "level", "error") ? TROUBLE_ERROR
								   : TROUBLE_WARNING;
	}
	return TROUBLE_NONE;
}

/* Higher is worse. The style counts most: a service that the operator has stopped is DOWN too. */
static int rank_of(const json_t *status, const json_t *service)
{
	int rank = (int)page_services_style(status, service);

	rank = rank * VERDICTS + (int)verdict_find(status, service);
	return rank * TROUBLES + (int)trouble_of(status, service);
}

/* The highest rank of a service that is below the limit; -1: there is none. */
static int rank_below(const json_t *status, int limit)
{
	int highest = -1;

	json_each(service, json_object_get(status, "services")) {
		int rank = rank_of(status, service);

		if (rank < limit && rank > highest)
			highest = rank;
	}
	return highest;
}

static void write_row(FILE *out, const json_t *status, const json_t *service, bool open)
{
	const char *name = field_text(service, "name");
	char text[DESCRIBE_SIZE];

	describe_service(service, text);
	html_write(out,
		   "<details id=\"service-%s\"%s><summary class=\"%s\"><b>%s</b> <span>%s%s</span> "
		   "<span>%s%s</span> <span>",
		   name, open ? " open" : "", html_class(page_services_style(status, service)),
		   name, verdict_word(verdict_find(status, service)),
		   verdict_caveat(status, service), text,
		   field_true(service, "maintenance") ? ", in maintenance" : "");
	page_services_write_vips(out, service);
	fputs("</span></summary><div>\n", out);
	write_service(out, status, service);
	fputs("</div></details>\n", out);
}

static void write_list(FILE *out, const json_t *status)
{
	unsigned opened = 0;

	fputs("<section id=\"services\"><h2>Services</h2>\n", out);
	for (int rank = rank_below(status, INT_MAX); rank >= 0; rank = rank_below(status, rank)) {
		json_each(service, json_object_get(status, "services")) {
			if (rank_of(status, service) == rank)
				write_row(out, status, service,
					  trouble_of(status, service) == TROUBLE_ERROR &&
						  opened++ < OPEN_MOST);
		}
	}
	fputs("</section>\n", out);
}

void page_services_write(FILE *out, const json_t *status)
{
	const json_t *services = json_object_get(status, "services");
	const json_t *first = json_array_get(services, 0);

	if (json_array_size(services) > 1) {
		write_list(out, status);
	} else if (first) {
		html_write(out, "<section id=\"services\"><h2>%s</h2>\n",
			   field_text(first, "name"));
		write_service(out, status, first);
		fputs("</section>\n", out);
	}
}
