/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "start_report.h"

#include "field.h"

json_t *start_report_find(const json_t *starts, uint32_t nodeid, const char *service)
{
	json_each(start, starts) {
		if (field_number(start, "node") == nodeid && field_is(start, "service", service))
			return start;
	}
	return NULL;
}

json_t *start_report_build(const struct situation *situation)
{
	json_t *own = NULL;

	json_each(start, situation->starts) {
		if (field_number(start, "node") != situation->settings->nodeid ||
		    json_array_size(own) == START_REPORT_STARTS)
			continue;
		if (!own)
			own = json_array();
		/* A copy, because the report is kept and compared with the next one. */
		json_array_append_new(own, json_deep_copy(start));
	}
	return own;
}

static json_t *seconds_of(const json_t *server, const char *key)
{
	return json_object_get(server, key) ? json_real(field_number(server, key) / 1000)
					    : json_null();
}

json_t *start_report_progress(const struct situation *situation, unsigned service)
{
	uint32_t holder = situation->status->services[service].holder;
	const json_t *start = start_report_find(situation->starts, holder,
						situation->config->services[service].name);
	double since_ms = (double)situation->now_ms - field_number(start, "began_ms");
	const char *note = field_text(start, json_object_get(start, "work") ? "work" : "note");
	json_t *servers;

	if (!start || situation_seen(situation->status, holder) == CORE_NONE)
		return json_null();
	servers = json_array();
	json_each(server, json_object_get(start, "servers")) {
		json_t *shown = json_pack(
			"{s:s, s:s, s:o, s:o}", "name", field_text(server, "name"), "state",
			field_text(server, "state"), "after_s", seconds_of(server, "changed_ms"),
			"usual_s", seconds_of(server, "usual_ms"));

		json_array_append_new(servers, shown);
	}
	return json_pack("{s:s, s:o*, s:s, s:o}", "resource", field_text(start, "resource"),
			 "since_s", situation->steady ? NULL : json_real(since_ms / 1000), "note",
			 note, "servers", servers);
}
