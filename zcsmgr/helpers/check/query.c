/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "query.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>
#include <sysexits.h>

#include "agent_input.h"
#include "agent_kind.h"
#include "check_subjects.h"
#include "cleanup.h"
#include "config_guard.h"
#include "config_load.h"
#include "drbd_near.h"
#include "drbd_tuning.h"
#include "field.h"
#include "harmless.h"
#include "program.h"
#include "query_change.h"
#include "round_trip.h"
#include "topology.h"

/* ---- the state of a DRBD volume -------------------------------------------------------------- */

/* The state of a DRBD volume in DRBD's own words, with the peer that the daemon looks at. */

enum { QUERY_MS = 60 * 1000, DUMP_SIZE = 64 * 1024, VALUE_SIZE = 32 };

static bool uses(const struct service_config *service, const char *resource)
{
	config_each_resource(each, service, RESOURCE_DRBD)
		config_each(name, each->drbd.resources)
			if (strcmp(name, resource) == 0)
				return true;
	return false;
}

/* Corosync may not be running, so this node is found by its host name, as DRBD does it. */
static void expect_near_peer(const struct config *config, struct drbd_events *events)
{
	struct utsname host;

	uname(&host);
	array_each(service, config->services, config->service_count) {
		for (unsigned j = 0; uses(service, events->resource) && j < service->node_count;
		     j++)
			if (drbd_events_name_fit(host.nodename, service->nodes[j]))
				drbd_near_expect(
					&(struct driver_context){.service = service,
								 .node = service->nodes[j]},
					events);
	}
}

/* drbdsetup fails without the module, and some versions fail for a resource that is down. Neither
   lists the resource. */
static bool read_dump(struct drbd_events *events, char dump[DUMP_SIZE])
{
	const char *const argv[] = {"drbdsetup",    "events2",	      "--now",
				    "--statistics", events->resource, NULL};
	int code = program_read(argv, QUERY_MS, dump, DUMP_SIZE);

	if (code == PROGRAM_NOT_FOUND)
		return true;
	return code >= 0 && drbd_events_feed(events, dump, strlen(dump)) && !events->overflow &&
	       (events->complete || !events->configured);
}

static json_t *describe_volume(const struct drbd_events *events, const char *dump, int volume)
{
	int near = drbd_events_near_peer(events);
	const struct {
		const char *name;
		struct drbd_events_place place;
	} fields[] = {
		{"role", {"resource", 0, -1, "role"}},
		{"disk", {"device", 0, volume, "disk"}},
		{"size_kib", {"device", 0, volume, "size"}},
		{"connection", {"connection", near, -1, "connection"}},
		{"replication", {"peer-device", near, volume, "replication"}},
		{"peer_disk", {"peer-device", near, volume, "peer-disk"}},
		{"out_of_sync_kib", {"peer-device", near, volume, "out-of-sync"}},
	};
	json_t *state = json_pack("{s:b}", "ambiguous", near == DRBD_EVENTS_UNIDENTIFIED);
	char value[VALUE_SIZE];

	for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++) {
		drbd_events_find(dump, events->resource, &fields[i].place, value, sizeof(value));
		json_object_set_new(state, fields[i].name, json_string(value));
	}
	return state;
}

/* The query `drbd` of query.h. Returns NULL after a message on stderr if the state is unknown. */
static json_t *query_drbd(const char *resource, int volume, const char *config_path)
{
	static char dump[DUMP_SIZE];
	struct config_error error;
	auto_free struct config *config = config_load(config_path, NULL, &error);
	struct drbd_events events;
	json_t *state = NULL;

	drbd_events_init(&events, resource);
	if (config)
		expect_near_peer(config, &events);
	if (read_dump(&events, dump))
		state = describe_volume(&events, dump, volume);
	else
		fprintf(stderr,
			"cannot read the state of %s: `drbdsetup events2 --now %s` hangs, or its "
			"output is incomplete or too large. See `dmesg`\n",
			resource, resource);
	return state;
}

/* ---- the other queries ----------------------------------------------------------------------- */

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
