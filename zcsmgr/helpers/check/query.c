/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "query.h"

#include <stdlib.h>
#include <string.h>
#include <sysexits.h>

#include "agent_input.h"
#include "agent_kind.h"
#include "check_subjects.h"
#include "config_guard.h"
#include "config_load.h"
#include "drbd_tuning.h"
#include "field.h"
#include "harmless.h"
#include "query_change.h"
#include "query_drbd.h"
#include "round_trip.h"
#include "topology.h"

static json_t *describe_agent(const char *agent, char **names)
{
	json_t *options = json_object();

	for (; *names; names++)
		json_object_set_new(options, *names,
				    json_pack("{s:s?, s:b}", "withheld",
					      agent_input_withheld(*names), "secret",
					      harmless_takes_secret(*names)));
	return json_pack("{s:s?, s:o}", "flaw", agent_kind_flaw(agent), "options", options);
}

static struct config *read_config(struct config_error *error)
{
	static char text[CONFIG_FILE_SIZE + 1];
	size_t size = fread(text, 1, sizeof(text), stdin);

	if (size <= CONFIG_FILE_SIZE)
		return config_parse("zcsmgr.conf", text, size, NULL, error);
	snprintf(error->text, sizeof(error->text), "zcsmgr.conf is larger than the limit of %d KiB",
		 CONFIG_FILE_SIZE / 1024);
	return NULL;
}

static void add_texts(json_t *texts, const json_t *findings, const char *level)
{
	json_each(finding, findings)
		if (field_is(finding, "finding", level))
			json_array_append(texts, json_object_get(finding, "text"));
}

/* By node, what needs no agent to find out. */
static json_t *describe_guests(struct config *config)
{
	json_t *guests = json_object();

	for (unsigned i = 0; config && i < config->fencing_count; i++) {
		const char *node = config->fencing[i].node;
		const struct topology topology = topology_of(config, node);
		struct check check = {.config = config, .out = stdout, .json = true};
		json_t *risks;

		if (topology.hypervisors == 0 || !check_is_first_agent(config, i))
			continue;
		check.findings = json_array();
		check_topology(&check, node);
		risks = json_array();
		add_texts(risks, check.findings, "error");
		add_texts(risks, check.findings, "warning");
		json_decref(check.findings);
		json_object_set_new(
			guests, node,
			json_pack("{s:o, s:b}", "risks", risks, "needs_host",
				  topology_depends_on(&topology, topology.hypervisors)));
	}
	return guests;
}

static json_t *check_config(const char *node)
{
	struct config_error error;
	struct check check = {
		.config = read_config(&error),
		.out = stdout,
		.json = true,
		.all_nodes_run = true,
		.findings = json_array(),
	};
	bool has_secrets = check.config && config_guard_has_secrets(check.config);
	json_t *errors = json_array(), *guests = describe_guests(check.config);

	if (!check.config)
		check_report_add(&check, FINDING_ERROR, "zcsmgr.conf", "%s", error.text);
	if (check.config && node)
		check_node_agents(&check, node);
	add_texts(errors, check.findings, "error");
	json_decref(check.findings);
	free(check.config);
	return json_pack("{s:o, s:b, s:o}", "errors", errors, "has_secrets", has_secrets, "guests",
			 guests);
}

static json_t *describe_round_trip(double ms)
{
	const struct round_trip_times times = round_trip_advised(ms);
	char cost[ROUND_TRIP_TEXT_SIZE];

	round_trip_describe(ms, cost);
	return json_pack("{s:b, s:{s:i, s:i, s:i}, s:s, s:s, s:s, s:s}", "is_wan",
			 ms >= ROUND_TRIP_WAN_MS, "times", "token_ms", (int)times.token_ms,
			 "drbd_tenths", (int)times.drbd_tenths, "drbd_interval_s",
			 (int)times.drbd_interval_s, "cost", cost, "privacy", round_trip_privacy,
			 "third_site", round_trip_third_site, "no_third_vote",
			 round_trip_no_third_vote);
}

static json_t *describe_tuning(const char *mbit, const char *kind, const char *timeout_tenths)
{
	const struct drbd_tuning tuning =
		drbd_tuning_advised((unsigned)strtoul(mbit, NULL, 10), strcmp(kind, "wan") == 0,
				    (unsigned)strtoul(timeout_tenths, NULL, 10));
	json_t *sections = json_pack("{s:[], s:[]}", "net", "disk");

	array_each(option, tuning.options, tuning.count)
		json_array_append_new(
			json_object_get(sections, option->section),
			json_sprintf("%s %u%s;", option->name, option->value, option->unit));
	return sections;
}

int query_run(int count, char **arguments)
{
	json_auto_t *answer = NULL;

	if (count >= 2 && strcmp(arguments[0], "fence-agent") == 0) {
		answer = describe_agent(arguments[1], &arguments[2]);
	} else if ((count == 1 || count == 2) && strcmp(arguments[0], "config") == 0) {
		answer = check_config(arguments[1]);
	} else if (count == 4 && strcmp(arguments[0], "drbd") == 0) {
		answer =
			query_drbd(arguments[1], (int)strtol(arguments[2], NULL, 10), arguments[3]);
	} else if (count == 2 && strcmp(arguments[0], "round-trip") == 0) {
		answer = describe_round_trip(strtod(arguments[1], NULL));
	} else if (count == 4 && strcmp(arguments[0], "drbd-tuning") == 0) {
		answer = describe_tuning(arguments[1], arguments[2], arguments[3]);
	} else if (count == 3 && strcmp(arguments[0], "stacks") == 0) {
		answer = query_change_stacks(arguments[1], arguments[2]);
	} else if (count >= 3 && strcmp(arguments[0], "parts") == 0) {
		answer = query_change_parts(arguments[1], arguments[2], &arguments[3]);
	} else if (count == 2 && strcmp(arguments[0], "quorum-client") == 0) {
		answer = query_change_quorum_client(arguments[1]);
	} else {
		fputs("unknown query; install the same version of zcsmgr on all nodes\n", stderr);
		return EX_USAGE;
	}
	if (answer)
		field_print(stdout, answer, false);
	return answer ? EX_OK : EX_UNAVAILABLE;
}
