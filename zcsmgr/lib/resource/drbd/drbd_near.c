/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "drbd_near.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "drbd.h"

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

/* drbdadm acts on all connections of a resource, but only drbdadm can connect DRBD 8.4. */
static bool call(struct driver_context *context, const struct drbd_events *events, const char *verb,
		 const char *option)
{
	int near = drbd_events_near_peer(events);
	const char *name = events->resource;
	char id[16];
	const char *const of_all[] = {"drbdadm", verb, option ? option : name, option ? name : NULL,
				      NULL};
	const char *const of_near[] = {"drbdsetup", verb, name, id, option, NULL};
	struct drbd_result result;

	if (!drbd_near_is_identified(context, events))
		return false;
	if (near < 0 && drbd_events_has_third(events)) {
		driver_say(context,
			   "%s has no connection to %s; run `drbdadm adjust %s` to create it", name,
			   events->near_node, name);
		return false;
	}
	snprintf(id, sizeof(id), "%d", near);
	return drbd_tool_run(near >= 0 && count_peers(events) > 1 ? of_near : of_all,
			     drbd_left_ms(context), &result) == 0 ||
	       drbd_explain(context, &result);
}

bool drbd_near_connect(struct driver_context *context, const struct drbd_events *events,
		       bool discard_my_data)
{
	if (!call(context, events, "connect", discard_my_data ? "--discard-my-data" : NULL))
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
	return call(context, events, "disconnect", NULL) ||
	       has_disconnected_itself(context, events->resource);
}

bool drbd_near_disconnect_by_force(struct driver_context *context, const struct drbd_events *events)
{
	return call(context, events, "disconnect", "--force") ||
	       has_disconnected_itself(context, events->resource);
}
