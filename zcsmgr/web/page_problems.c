/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "page_problems.h"

#include "failover_view.h"
#include "field.h"
#include "html.h"
#include "reasons.h"
#include "verdict.h"

enum { NAMED_MOST = 3 }; /* services before the text; the names of more follow it */

/* groups: an array of {"level", "text", "services"}. service "": the text stands alone. */
static void add(json_t *groups, const char *level, const char *service, const char *text)
{
	json_t *group;
	size_t i;

	json_array_foreach(groups, i, group) {
		json_t *services = json_object_get(group, "services");

		if (*service && services && field_is(group, "level", level) &&
		    field_is(group, "text", text)) {
			json_array_append_new(services, json_string(service));
			return;
		}
	}
	group = json_pack("{s:s, s:s}", "level", level, "text", text);
	if (*service)
		json_object_set_new(group, "services", json_pack("[s]", service));
	json_array_append_new(groups, group);
}

static void add_attention(json_t *groups, const json_t *status, bool serious)
{
	json_each(problem, json_object_get(status, "attention")) {
		const char *text = field_text(problem, "text"),
			   *service = field_text(problem, "service");
		const char *bare = names_without_service(text, service);

		if (verdict_is_serious(problem) == serious)
			add(groups, field_text(problem, "level"), bare == text ? "" : service,
			    bare);
	}
}

static void add_obstacles(json_t *groups, const json_t *services)
{
	json_each(service, services) {
		const char *obstacle = failover_view_obstacle(service),
			   *name = field_text(service, "name");
		json_auto_t *text = obstacle ? json_sprintf("not ready for failover: %s",
							    names_without_service(obstacle, name))
					     : NULL;

		if (text)
			add(groups, "warning", name, json_string_value(text));
	}
}

static void write_names(FILE *out, const json_t *names)
{
	const json_t *name;
	size_t i;

	json_array_foreach(names, i, name)
		html_write(out, "%s%s", i > 0 ? ", " : "", json_string_value(name));
}

static void write_group(FILE *out, const json_t *group, size_t all)
{
	const json_t *services = json_object_get(group, "services");
	const char *level = field_text(group, "level");
	size_t count = json_array_size(services);

	html_write(out, "<li class=\"%s\"><b>%s</b> ", html_class(output_level(level)), level);
	if (count > NAMED_MOST)
		fprintf(out, "%s%zu services", count == all ? "all " : "", count);
	else
		write_names(out, services);
	html_write(out, "%s%s", count > 0 ? ": " : "", field_text(group, "text"));
	if (count > NAMED_MOST && count != all) {
		fputs("<br><small>", out);
		write_names(out, services);
		fputs("</small>", out);
	}
	fputs("</li>\n", out);
}

void page_problems_write(FILE *out, const json_t *status)
{
	const json_t *services = json_object_get(status, "services");
	json_auto_t *groups = json_array();

	add_attention(groups, status, true);
	/* The section of a single service is always open, and shows its obstacle. */
	if (json_array_size(services) > 1)
		add_obstacles(groups, services);
	add_attention(groups, status, false);
	if (json_array_size(groups) == 0)
		return;
	fputs("<section id=\"problems\"><h2>Problems</h2>\n<ul class=\"problems\">\n", out);
	json_each(group, groups)
		write_group(out, group, json_array_size(services));
	fputs("</ul></section>\n", out);
}
