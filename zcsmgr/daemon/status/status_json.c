/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "status_json.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "clocks.h"
#include "control.h"
#include "explain.h"
#include "facts.h"
#include "failover_times.h"
#include "names.h"
#include "node_report.h"
#include "readiness.h"
#include "redundancy.h"
#include "resource_complaints.h"
#include "saved_report.h"
#include "start_report.h"
#include "users.h"

static void set(json_t *object, const char *key, json_t *value)
{
	json_object_set_new(object, key, value);
}

/* Null: there is none, or it has no name. */
static json_t *node_name(const struct situation *situation, uint32_t nodeid)
{
	const char *name = situation_node_name(situation->settings, nodeid);

	return name ? json_string(name) : json_null();
}

static json_t *number_or_null(unsigned number)
{
	return number ? json_integer(number) : json_null();
}

static json_t *seconds(uint64_t ms)
{
	return json_real((double)(ms / 100) / 10);
}

static void set_since(const struct situation *situation, json_t *object, uint64_t since_ms)
{
	uint64_t for_ms = situation->now_ms > since_ms ? situation->now_ms - since_ms : 0;

	if (!situation->steady)
		set(object, "since_s", seconds(for_ms));
}

/* ---- nodes ---------------------------------------------------------------------------------- */

static json_t *build_node(const struct situation *situation, unsigned index)
{
	const struct core_node_status *node = &situation->status->nodes[index];
	double answered = node_report_answer_time(situation, index);
	json_t *object = json_object();

	set(object, "name", node_name(situation, node->nodeid));
	set(object, "id", json_integer(node->nodeid));
	set(object, "self", json_boolean(node->self));
	set(object, "member", json_boolean(node->member));
	set(object, "present", json_boolean(node->present));
	set(object, "heard", json_boolean(node->heard));
	set(object, "silent", json_boolean(node->silent));
	set(object, "standby", json_boolean(node->standby));
	set(object, "fencing", json_boolean(node->fencing_now));
	set(object, "fenced", json_boolean(node->fenced));
	set(object, "confirmed", json_boolean(node->confirmed));
	set(object, "same_config", json_boolean(node->same_config));
	set(object, "protocol", number_or_null(node->protocol));
	node_report_show(situation, index, object);
	set(object, "watchdog", node->watchdog_ms ? seconds(node->watchdog_ms) : json_null());
	set(object, STATUS_NODE_FENCE_DEVICE, redundancy_fence_device(situation, index));
	if (!situation->steady)
		set(object, "fence_device_time", answered > 0 ? json_real(answered) : json_null());
	set(object, "quorum_device", redundancy_quorum_device(situation, index));
	set(object, "links", redundancy_links(situation, index));
	if (node->since_ms != 0)
		set_since(situation, object, node->since_ms);
	else if (!situation->steady)
		set(object, "since_s", json_null()); /* not known: longer than this daemon */
	return object;
}

static json_t *build_nodes(const struct situation *situation)
{
	json_t *array = json_array();

	for (unsigned i = 0; i < situation->status->node_count; i++)
		json_array_append_new(array, build_node(situation, i));
	return array;
}

/* ---- services ------------------------------------------------------------------------------- */

static json_t *resource_name(const struct service_config *config, int index)
{
	if (index < 0 || (unsigned)index >= config->resource_count)
		return json_null();
	return json_string(config->resources[index].name);
}

/* Another machine that answers for the VIP is shown only while the core lists that as a reason. */
static bool is_stale(const struct fact *fact, const struct core_service_status *service)
{
	for (unsigned i = 0; i < service->why_count; i++)
		if (service->why[i].code == REASON_WHY_FOREIGN)
			return false;
	return fact->foreign;
}

static void add_failures(const struct situation *situation, unsigned index, json_t *resources)
{
	for (unsigned node = 0; node < situation->status->node_count; node++) {
		uint32_t failed = complaints_failed(situation, index, node);
		json_t *resource;
		size_t i;

		json_array_foreach(resources, i, resource) {
			if (failed & 1U << i)
				json_array_append_new(
					json_object_get(resource, "failed_on"),
					node_name(situation,
						  situation->status->nodes[node].nodeid));
		}
	}
}

/* active: the name of the active node, or NULL. */
static void add_vip(json_t *resource, const struct service_config *config,
		    const struct address_config *vip, const char *active)
{
	json_t *by_node;

	set(resource, "address", json_sprintf("%s/%u", vip->ip, vip->prefix_length));
	if (!vip->by_node)
		return;
	by_node = json_object();
	for (unsigned i = 0; i < config->node_count; i++)
		set(by_node, config->nodes[i],
		    json_sprintf("%s/%u", vip->of_node[i].ip, vip->of_node[i].prefix_length));
	if (active && json_object_get(by_node, active))
		json_object_set(resource, "address", json_object_get(by_node, active));
	set(resource, "addresses", by_node);
}

static json_t *build_resources(const struct situation *situation, unsigned index)
{
	const struct core_service_status *service = &situation->status->services[index];
	json_auto_t *active = node_name(situation, service->holder);
	const struct service_config *config = &situation->config->services[index];
	json_t *array = json_array();

	for (unsigned i = 0; i < config->resource_count; i++) {
		const struct fact *fact = &situation->facts->of[index][i];
		json_t *object = json_object();

		set(object, "name", json_string(config->resources[i].name));
		set(object, "type",
		    json_string(config_resource_type_name(config->resources[i].type)));
		if (config->resources[i].type == RESOURCE_ADDRESS)
			add_vip(object, config, &config->resources[i].address,
				json_string_value(active));
		if (config->resources[i].type == RESOURCE_ZIMBRA)
			set(object, "start", json_string(config->resources[i].zimbra.start));
		set(object, "monitored", json_boolean(config_is_monitored(&config->resources[i])));
		set(object, "state", json_string(facts_state_name(fact->state)));
		set(object, "detail", situation_text(is_stale(fact, service) ? "" : fact->text));
		set(object, "failed_on", json_array());
		json_array_append_new(array, object);
	}
	add_failures(situation, index, array);
	return array;
}

static json_t *build_storage(const struct storage *storage)
{
	json_t *object = json_object();

	set(object, "role", json_string(names_role(storage->role)));
	set(object, "disk", json_string(names_disk(storage->disk)));
	set(object, "link", json_string(names_link(storage->link)));
	set(object, "peer_role", json_string(names_role(storage->peer_role)));
	set(object, "peer_disk", json_string(names_disk(storage->peer_disk)));
	set(object, "syncing", json_boolean(storage->syncing));
	set(object, "percent", json_integer(storage->percent));
	set(object, "suspended", json_boolean(storage->suspended));
	set(object, "split_brain", json_boolean(storage->split_brain));
	return object;
}

/* The last report of an absent node is out of date once that node is proved off. Another node
   acquires the service only after such a proof. */
static bool is_proved_stopped(const struct core_status *status,
			      const struct core_service_status *service, unsigned index)
{
	const struct core_node_status *node = &status->nodes[index];

	if (node->self || node->present || service->phase_of[index] == PHASE_UNKNOWN)
		return false;
	return node->fenced || node->confirmed ||
	       situation_seen(status, service->holder) != CORE_NONE;
}

static json_t *build_service_nodes(const struct situation *situation, unsigned index)
{
	const struct core_status *status = situation->status;
	const struct service_config *config = &situation->config->services[index];
	const struct core_service_status *service = &status->services[index];
	json_t *array = json_array();

	for (unsigned i = 0; i < status->node_count; i++) {
		const char *name =
			situation_node_name(situation->settings, status->nodes[i].nodeid);
		bool stopped = is_proved_stopped(status, service, i);
		json_t *object;

		if (!name || !config_has_node(config, name))
			continue;
		object = json_object();
		set(object, "name", json_string(name));
		set(object, "phase",
		    json_string(
			    situation_phase_name(stopped ? PHASE_STOPPED : service->phase_of[i])));
		set(object, "step",
		    resource_name(config, stopped ? CORE_NONE : service->step_of[i]));
		set(object, "barred", json_boolean(service->barred[i]));
		set(object, "current", json_boolean(service->current[i]));
		if (service->storage_known[i])
			set(object, "storage", build_storage(&service->storage[i]));
		if (status->nodes[i].nodeid != service->holder) {
			set(object, "failover",
			    readiness_of_node(situation, index, i, READINESS_FAILOVER));
			set(object, "switchover",
			    readiness_of_node(situation, index, i, READINESS_SWITCHOVER));
		}
		json_array_append_new(array, object);
	}
	return array;
}

/* Only the active node knows when a phase began. Other nodes use the time at which they heard of
   it. */
static uint64_t phase_since_ms(const struct situation *situation,
			       const struct core_service_status *service, unsigned index)
{
	if (!situation->core)
		return situation->now_ms;
	if (!situation->users || service->holder == 0 ||
	    service->holder == situation->settings->nodeid)
		return service->since_ms;
	return situation->users[index].phase_since.ms;
}

static json_t *build_users(const struct situation *situation, unsigned index)
{
	enum users_state state = users_state_now(situation, index);
	json_t *object = json_pack("{s:s}", "state", users_state_name(state));

	if (!situation->users || !situation->users[index].followed ||
	    situation->users[index].state != state)
		return object;
	set(object, "at_least", json_boolean(situation->users[index].since.at_least));
	set_since(situation, object, situation->users[index].since.ms);
	return object;
}

static json_t *build_service(const struct situation *situation, const json_t *reasons,
			     unsigned index)
{
	const struct service_config *config = &situation->config->services[index];
	const struct core_service_status *service = &situation->status->services[index];
	json_t *object = json_object();

	set(object, "name", json_string(config->name));
	set(object, "phase", json_string(situation_phase_name(service->phase)));
	set(object, "holder", node_name(situation, service->holder));
	set(object, "epoch", json_integer((json_int_t)service->epoch));
	set(object, "step", resource_name(config, situation->core ? service->step : CORE_NONE));
	set_since(situation, object, phase_since_ms(situation, service, index));
	if (situation->users && situation->users[index].phase_since.at_least)
		set(object, "at_least", json_true());
	set(object, STATUS_SERVICE_PROGRESS, start_report_progress(situation, index));
	set(object, "target", node_name(situation, service->target));
	set(object, "stopped", json_boolean(service->stopped_by_operator));
	set(object, "until", resource_name(config, (int)service->until - 1));
	set(object, "maintenance", json_boolean(service->maintenance));
	set(object, "failures", json_integer(service->failures));
	set(object, "users", build_users(situation, index));
	set(object, "failover", readiness_of_service(situation, index, READINESS_FAILOVER));
	set(object, "switchover", readiness_of_service(situation, index, READINESS_SWITCHOVER));
	set(object, "resources", build_resources(situation, index));
	set(object, "nodes", build_service_nodes(situation, index));
	set(object, "saved", saved_report_trees(situation, index));
	set(object, "why", explain_why(reasons, config->name));
	return object;
}

static json_t *build_services(const struct situation *situation, const json_t *reasons)
{
	json_t *array = json_array();

	for (unsigned i = 0; i < situation->config->service_count; i++)
		json_array_append_new(array, build_service(situation, reasons, i));
	return array;
}

/* ---- the whole ------------------------------------------------------------------------------ */

static json_t *build_config(const struct config *config)
{
	char digest[2 * CONFIG_DIGEST_SIZE + 1] = "";

	for (unsigned i = 0; i < CONFIG_DIGEST_SIZE; i++)
		snprintf(digest + (size_t)2 * i, 3, "%02x", config->shown_digest[i]);
	return json_pack("{s:s, s:s}", "path", config->path, "digest", digest);
}

static json_t *build_fencing(const struct situation *situation)
{
	const struct core_settings *settings = situation->settings;

	if (!situation->core)
		return json_null();
	return json_pack("{s:b, s:I, s:I}", "two_node", settings->two_node, "token_ms",
			 (json_int_t)settings->token_ms, "delay_ms",
			 (json_int_t)failover_delay_ms(situation->config, settings->token_ms));
}

static json_t *build(const struct situation *situation)
{
	const struct core_status *status = situation->status;
	json_auto_t *reasons = explain(situation);
	json_t *object = json_object();
	static const char *const modes[] = {"manual", "fencing", "third-vote"};
	char ring[32];

	snprintf(ring, sizeof(ring), "%" PRIu32 ".%" PRIx64, status->ring.nodeid, status->ring.seq);
	set(object, "version", json_string(ZCSMGR_VERSION));
	set(object, "node", json_string(situation->node));
	set(object, "cluster", json_string(situation->cluster));
	if (!situation->steady)
		set(object, "time", json_real(wall_time()));
	set(object, "connected", json_boolean(status->connected));
	set(object, "quorate", json_boolean(status->quorate));
	set(object, "votes", redundancy_votes(situation));
	set(object, "settled", json_boolean(status->settled));
	set(object, "ring", json_string(ring));
	set(object, "mode", json_string(modes[status->mode]));
	set(object, "protocol", number_or_null(status->protocol));
	if (!situation->steady)
		set(object, "lease_left_s",
		    status->leased ? seconds(status->lease_left_ms) : json_null());
	set(object, "fencing", build_fencing(situation));
	set(object, "config", build_config(situation->config));
	set(object, "nodes", build_nodes(situation));
	set(object, "services", build_services(situation, reasons));
	set(object, "attention", explain_attention(reasons));
	return object;
}

json_t *status_json_build(const struct situation *situation)
{
	/* It takes about 20 kB, too much for the stack of a deep call. */
	struct core_status *status = calloc(1, sizeof(*status));
	struct situation with_status = *situation;
	json_t *object = NULL;

	if (status && situation->core)
		core_status(situation->core, situation->now_ms, status);
	with_status.status = status;
	if (status)
		object = build(&with_status);
	free(status);
	return object;
}
