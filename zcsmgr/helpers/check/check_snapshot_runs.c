/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Exchanges the results of backups and rehearsals between the nodes, and reports the bad ones. */
#include <string.h>

#include "check_subjects.h"
#include "clocks.h"
#include "field.h"
#include "findings.h"
#include "host.h"
#include "snapshot_runs.h"

json_t *check_snapshot_runs_here(const struct config *config, const char *directory)
{
	json_t *runs = json_object();

	for (unsigned i = 0; i < config->service_count; i++) {
		const char *service = config->services[i].name;
		json_t *records = json_object();

		for (unsigned kind = 0; kind < SNAPSHOT_RUN_KINDS; kind++)
			json_object_set_new(
				records, snapshot_run_kinds[kind],
				snapshot_runs_read(directory, service, snapshot_run_kinds[kind]));
		if (json_object_size(records) > 0)
			json_object_set(runs, service, records);
		json_decref(records);
	}
	return runs;
}

/* Returns a new object with the latest record of each service. */
static json_t *merge_hosts(json_t *hosts, const char *kind)
{
	json_t *latest = json_object(), *host, *records;
	const char *node, *service;

	json_object_foreach(hosts, node, host) {
		json_object_foreach(json_object_get(host, "runs"), service, records)
			json_object_set_new(latest, service,
					    snapshot_runs_merge(json_object_get(latest, service),
								json_object_get(records, kind)));
	}
	return latest;
}

/* Stores the record, and returns a new finding. This node's own record may be newer by now. */
static json_t *adopt(const char *directory, const char *service, const char *kind,
		     const json_t *record)
{
	json_auto_t *latest = snapshot_runs_adopt(directory, service, kind, record);
	char object[2 * CONFIG_NAME_SIZE], text[SNAPSHOT_RUN_TEXT_SIZE];

	snprintf(object, sizeof(object), CHECK_SNAPSHOT_RUN "%s of %.64s", kind, service);
	if (snapshot_runs_problem(latest, service, kind, wall_time(), text))
		return host_finding(NULL, "warning", object, "%s", text);
	return host_finding(NULL, "ok", object, "neither failed nor overdue");
}

json_t *check_snapshot_runs_take(const json_t *published, const char *directory)
{
	const char *service = json_string_value(json_array_get(published, 0));
	const char *kind = json_string_value(json_array_get(published, 1));

	for (unsigned i = 0; service && kind && i < SNAPSHOT_RUN_KINDS; i++)
		if (strcmp(kind, snapshot_run_kinds[i]) == 0)
			return json_pack("[o]", adopt(directory, service, kind,
						      json_array_get(published, 2)));
	return json_array();
}

json_t *check_snapshot_runs_compare(json_t *hosts, const char *directory)
{
	json_t *findings = json_array();

	for (unsigned i = 0; i < SNAPSHOT_RUN_KINDS; i++) {
		const char *kind = snapshot_run_kinds[i], *service;
		json_t *latest = merge_hosts(hosts, kind), *record;

		json_object_foreach(latest, service, record) {
			json_auto_t *finding = adopt(directory, service, kind, record);

			if (!field_is(finding, "finding", "ok"))
				json_array_append(findings, finding);
		}
		json_decref(latest);
	}
	return findings;
}
