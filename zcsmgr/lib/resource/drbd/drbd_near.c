/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "drbd_near.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "drbd.h"
#include "drbd_settings.h"

enum { WORDS = DRBD_POLICIES + 3 }; /* with the verb, --discard-my-data and NULL */

const char *drbd_near_node(const struct driver_context *context)
{
	const struct service_config *service = context->service;

	if (!service || service->node_count != 2 || !config_has_node(service, context->node))
		return NULL;
	return service->nodes[strcmp(service->nodes[0], context->node) == 0];
}

/* The path includes the peer's name, so that a change of the service's nodes voids the marker. */
static void path_of_mark(const struct drbd_events *events, char *path, size_t size)
{
	snprintf(path, size, "%s/%.63s.near-%.63s", driver_run_directory, events->resource,
		 events->near_node);
}

void drbd_near_expect(const struct driver_context *context, struct drbd_events *events)
{
	char path[DRBD_PATH_SIZE + CONFIG_NAME_SIZE];

	events->near_node = drbd_near_node(context);
	if (!events->near_node)
		return;
	path_of_mark(events, path, sizeof(path));
	events->by_name_only = access(path, F_OK) == 0;
}

void drbd_near_remember(struct drbd_events *events)
{
	char path[DRBD_PATH_SIZE + CONFIG_NAME_SIZE];

	if (events->by_name_only || !drbd_events_has_third(events) ||
	    drbd_events_near_peer(events) < 0)
		return;
	events->by_name_only = true;
	path_of_mark(events, path, sizeof(path));
	driver_mark(path);
}

bool drbd_near_is_identified(struct driver_context *context, const struct drbd_events *events)
{
	if (drbd_events_near_peer(events) != DRBD_EVENTS_UNIDENTIFIED)
		return true;
	driver_say(context,
		   "cannot promote %s: a third replica is not supported, and zcsmgr cannot "
		   "identify which DRBD peer is %s; remove the third replica (see `zcsmgr check`)",
		   events->resource,
		   events->near_node ? events->near_node : "the service's other node");
	return false;
}

static unsigned count_peers(const struct drbd_events *events)
{
	unsigned count = 0;

	for (int i = 0; i < DRBD_EVENTS_PEERS; i++)
		count += events->peers[i].used != 0;
	return count;
}

/* drbdadm acts on all connections of a resource, but only drbdadm can connect DRBD 8.4. For
   net-options it would also apply the resource file. words: the verb, its options, and NULL. */
static bool call(struct driver_context *context, const struct drbd_events *events,
		 const char *const *words)
{
	int near = drbd_events_near_peer(events);
	const char *name = events->resource, *verb = *words++;
	bool is_of_all = near < 0 || (count_peers(events) == 1 && strcmp(verb, "net-options") != 0);
	const char *argv[WORDS + 3] = {is_of_all ? "drbdadm" : "drbdsetup", verb};
	unsigned count = 2;
	struct drbd_result result;
	char id[16];

	if (!drbd_near_is_identified(context, events))
		return false;
	if (near < 0 && drbd_events_has_third(events)) {
		driver_say(context,
			   "%s has no connection to %s; run `drbdadm adjust %s` to create it", name,
			   events->near_node, name);
		return false;
	}
	snprintf(id, sizeof(id), "%d", near);
	if (!is_of_all) {
		argv[count++] = name;
		argv[count++] = id;
	}
	while (*words)
		argv[count++] = *words++;
	if (is_of_all)
		argv[count] = name;
	return drbd_tool_run(argv, drbd_left_ms(context), &result) == 0 ||
	       drbd_explain(context, &result);
}

/* Replaces each split-brain policy that would discard writes. DRBD 8.4 takes its net options from
   the file with each connect. DRBD 9 has had them since its peer was created. */
bool drbd_near_connect(struct driver_context *context, const struct drbd_events *events,
		       bool discard_my_data)
{
	const char *connect[WORDS] = {"connect"}, *change[WORDS] = {"net-options"};
	struct drbd_result result;
	bool is_drbd_9 = drbd_tool_version(drbd_left_ms(context), &result) >= 9;
	unsigned count = 1;

	if (is_drbd_9)
		drbd_tool_call("drbdsetup", "show", events->resource, drbd_left_ms(context),
			       &result);
	else
		drbd_tool_dump(events->resource, drbd_left_ms(context), &result);
	if (result.code != 0)
		return drbd_explain(context, &result);
	if (!is_drbd_9)
		count += drbd_settings_safe_policies(result.output, connect + 1);
	else if (drbd_settings_safe_policies(result.output, change + 1) > 0 &&
		 !call(context, events, change))
		return false;
	if (discard_my_data)
		connect[count] = "--discard-my-data";
	if (!call(context, events, connect))
		return false;
	drbd_unmark(events->resource, DRBD_HELD);
	return true;
}

enum storage_link drbd_near_query_link(const struct driver_context *context, const char *resource,
				       uint32_t timeout_ms)
{
	struct drbd_events events;
	struct drbd_result result;
	struct storage storage;

	if (drbd_tool_look(resource, timeout_ms, &events, &result) != 0)
		return STORAGE_LINK_UNKNOWN;
	drbd_near_expect(context, &events);
	drbd_events_storage(&events, &storage);
	return storage.link;
}

/* DRBD goes StandAlone by itself when a handshake fails, as in a split brain. That can happen at
   any time after the caller's query, and DRBD 8.4 then refuses the disconnect. Returns whether that
   is the case, and if so, drops the refusal from context->text. */
static bool has_disconnected_itself(struct driver_context *context, const char *resource)
{
	uint32_t timeout_ms = MIN(drbd_left_ms(context), DRBD_QUERY_MS);

	if (drbd_near_query_link(context, resource, timeout_ms) != STORAGE_STANDALONE)
		return false;
	context->text[0] = '\0';
	return true;
}

bool drbd_near_disconnect(struct driver_context *context, const struct drbd_events *events)
{
	return call(context, events, (const char *const[]){"disconnect", NULL}) ||
	       has_disconnected_itself(context, events->resource);
}

bool drbd_near_disconnect_by_force(struct driver_context *context, const struct drbd_events *events)
{
	return call(context, events, (const char *const[]){"disconnect", "--force", NULL}) ||
	       has_disconnected_itself(context, events->resource);
}
