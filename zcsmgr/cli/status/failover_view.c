/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "failover_view.h"

#include "config.h"
#include "field.h"
#include "output.h"
#include "reasons.h"
#include "resync.h"
#include "text.h"

enum { NAMED_MOST = 3 }; /* services in one line */
enum { LINE_SIZE = 2048 };

static const json_t *first_reason(const json_t *object, const char *question)
{
	return json_array_get(json_object_get(json_object_get(object, question), "reasons"), 0);
}

bool failover_view_ready(const json_t *object, const char *question,
			 char text[FAILOVER_REASON_SIZE])
{
	const json_t *answer = json_object_get(object, question);

	snprintf(text, FAILOVER_REASON_SIZE, "%s",
		 answer ? field_text(first_reason(object, question), "text")
			: "the running zcsmgrd is too old to report whether failover would work; "
			  "run "
			  "`systemctl restart zcsmgr` (services keep running)");
	return field_true(answer, "ready");
}

const char *failover_view_obstacle(const json_t *service)
{
	const json_t *reason = first_reason(service, "failover");

	/* A service with one node is not meant to fail over. */
	if (!reason || !field_is(service, "phase", "active") ||
	    field_is(reason, "code", "WHY_ONLY_NODE"))
		return NULL;
	return field_text(reason, "text");
}

/* The service's line without its name, so that services with the same obstacle share a line. */
static bool describe_obstacle(const json_t *status, const json_t *service, char text[LINE_SIZE])
{
	const char *obstacle = failover_view_obstacle(service);
	char end[RESYNC_SIZE];

	if (!obstacle)
		return false;
	snprintf(text, LINE_SIZE, "not ready for failover");
	if (resync_is_only_obstacle(service) && resync_describe_end(status, service, end))
		text_append(text, LINE_SIZE, " until about %s", end);
	text_append(text, LINE_SIZE, ": %s",
		    names_without_service(obstacle, field_text(service, "name")));
	return true;
}

void failover_view_print(FILE *out, const json_t *status)
{
	json_auto_t *groups = json_object(); /* obstacle -> names of the services */
	const char *obstacle;
	const json_t *service;
	json_t *names;
	size_t i;

	json_array_foreach(json_object_get(status, "services"), i, service) {
		char line[LINE_SIZE];

		if (!describe_obstacle(status, service, line))
			continue;
		if (!json_object_get(groups, line))
			json_object_set_new(groups, line, json_array());
		json_array_append_new(json_object_get(groups, line),
				      json_string(field_text(service, "name")));
	}
	json_object_foreach(groups, obstacle, names) {
		char subject[NAMED_MOST * (CONFIG_NAME_SIZE + 2) + 32] = "";

		for (i = 0; i < json_array_size(names) && i < NAMED_MOST; i++)
			text_join(subject, sizeof(subject), ", ", "%s",
				  json_string_value(json_array_get(names, i)));
		if (json_array_size(names) > NAMED_MOST)
			text_append(subject, sizeof(subject), " and %zu more",
				    json_array_size(names) - NAMED_MOST);
		output_say(out, OUTPUT_WARNING, 0, "%s: %s", subject, obstacle);
	}
}

bool failover_view_show_waiting(const json_t *status, const char *node)
{
	bool all = true;

	json_each(service, json_object_get(status, "services")) {
		char reason[FAILOVER_REASON_SIZE];
		const char *name = field_text(service, "name");

		if (!field_is(service, "holder", node))
			continue;
		if (failover_view_ready(service, "switchover", reason)) {
			output_say(stderr, OUTPUT_PLAIN, 2,
				   "%s: will be down until it has failed over.", name);
			continue;
		}
		output_say(stderr, OUTPUT_ERROR, 2,
			   "%s: will be down until %s is back, because no node can take over: %s.",
			   name, node, reason);
		all = false;
	}
	return all;
}
