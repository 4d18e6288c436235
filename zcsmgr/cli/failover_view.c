/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "failover_view.h"

#include "field.h"
#include "output.h"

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

unsigned failover_view_print(FILE *out, const json_t *status)
{
	const json_t *service;
	unsigned count = 0;
	size_t i;

	json_array_foreach(json_object_get(status, "services"), i, service) {
		const json_t *reason = first_reason(service, "failover");

		/* A service with one node is not meant to fail over. */
		if (!reason || !field_is(service, "phase", "active") ||
		    field_is(reason, "code", "WHY_ONLY_NODE"))
			continue;
		output_say(out, OUTPUT_WARNING, 0, "%s would not fail over: %s",
			   field_text(service, "name"), field_text(reason, "text"));
		count++;
	}
	return count;
}

bool failover_view_show_waiting(const json_t *status, const char *node)
{
	const json_t *service;
	bool all = true;
	size_t i;

	json_array_foreach(json_object_get(status, "services"), i, service) {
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
