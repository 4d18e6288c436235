/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of a DRBD volume in DRBD's own words, with the peer that the daemon looks at. */
#include "query_drbd.h"

#include <stdio.h>
#include <string.h>
#include <sys/utsname.h>

#include "cleanup.h"
#include "config_load.h"
#include "drbd_near.h"
#include "program.h"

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

static json_t *describe(const struct drbd_events *events, const char *dump, int volume)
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

json_t *query_drbd(const char *resource, int volume, const char *config_path)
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
		state = describe(&events, dump, volume);
	else
		fprintf(stderr,
			"cannot read the state of %s: `drbdsetup events2 --now %s` hangs, or its "
			"output is incomplete or too large. See `dmesg`\n",
			resource, resource);
	return state;
}
