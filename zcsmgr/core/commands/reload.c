/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The two-phase reload of the configuration. On request, every node reads its file and reports the
 * digest. Then one message commits the new configuration on all nodes, at its delivery.
 */
#include "reload.h"

#include "adoption.h"
#include "carrier.h"
#include "clearance.h"
#include "fence_peer.h"
#include "needs.h"
#include "phase.h"
#include "replica.h"
#include "reports.h"
#include "storing.h"
#include "update.h"
#include "view.h"

#include <string.h>

void reload_requested(struct core *core, uint64_t id)
{
	core->reload.staged = NULL;
	core->reload.result = STAGE_NONE;
	core->reload.service = CORE_NONE;
	core->reload.request = id;
	core->update->stage = true;
}

static bool same_stack(const struct service_config *a, const struct service_config *b)
{
	if (a->resource_count != b->resource_count)
		return false;
	for (unsigned i = 0; i < a->resource_count; i++)
		if (!config_same_resource(&a->resources[i], &b->resources[i]))
			return false;
	return true;
}

int reload_dropped_node(const struct core *core, const struct service *service,
			const struct config *config)
{
	int other = config_find_service(config, service->config->name);

	node_each(core, i) {
		if (other == CORE_NONE || !model_lists(service, i) ||
		    model_place(&config->services[other], core->settings.nodes[i].name) !=
			    CORE_NONE)
			continue;
		if (i == core->self ? !phase_is_idle(service)
				    : clearance_against(core, service, i) == CLEARANCE_NONE)
			return i;
	}
	return CORE_NONE;
}

/* A service that may be running, and would change, disappear or lose its node; or CORE_NONE. */
static int in_the_way(const struct core *core, const struct config *config)
{
	service_each(core, service) {
		int other = config_find_service(config, service->config->name);

		if (reload_dropped_node(core, service, config) != CORE_NONE)
			return service->index;
		if (phase_is_idle(service))
			continue;
		if (other == CORE_NONE || !same_stack(service->config, &config->services[other]))
			return service->index;
	}
	return CORE_NONE;
}

void reload_staged(struct core *core, bool ok, const struct config *config)
{
	model_announce(core);
	core->reload.staged = ok ? config : NULL;
	core->reload.result = STAGE_BAD;
	if (!ok)
		return;
	core->reload.service = in_the_way(core, config);
	core->reload.result = core->reload.service == CORE_NONE ? STAGE_READY : STAGE_RUNNING;
	if (core->reload.result == STAGE_READY)
		update_record_node(core, REASON_CONFIG_STAGED, core->self);
}

/* Services are matched by name, and keep their state. */
static void remap_services(struct core *core, const struct config *config)
{
	static const struct service fresh = {.op.resource = CORE_NONE,
					     .monitor.lost = CORE_NONE,
					     .claim = {.node = CORE_NONE},
					     .acquire.logged_winner = CORE_NONE};
	unsigned count = config->service_count;
	struct service old[CONFIG_SERVICES];
	int origin[CONFIG_SERVICES];

	memcpy(old, core->services, core->config->service_count * sizeof(old[0]));
	for (unsigned i = 0; i < count; i++) {
		origin[i] = config_find_service(core->config, config->services[i].name);
		core->services[i] = origin[i] == CORE_NONE ? fresh : old[origin[i]];
		if (origin[i] != CORE_NONE)
			needs_reconfigure(&core->services[i], &config->services[i]);
	}
	core->config = config;
	model_index(core);
	service_each(core, service) {
		/* The nodes have reported their states under the old configuration. */
		reports_forget_service(service);
		if (origin[service->index] == CORE_NONE)
			adoption_begin(core, service);
	}
}

void reload_durable(struct core *core)
{
	struct core_durable old = core->durable;

	memset(core->durable.services, 0, sizeof(core->durable.services));
	core->durable.service_count = core->config->service_count;
	for (unsigned i = 0; i < core->config->service_count; i++) {
		struct core_durable_service *durable = &core->durable.services[i];

		for (unsigned j = 0; j < old.service_count; j++)
			if (strcmp(old.services[j].name, core->config->services[i].name) == 0)
				*durable = old.services[j];
		memcpy(durable->name, core->config->services[i].name, sizeof(durable->name));
	}
}

/* The peers rely on the lease and the watchdog that a node has reported, so no node may be
   unreachable when these change. */
static bool same_lease(const struct core *core, const struct config *config)
{
	return core->config->watchdog_set == config->watchdog_set &&
	       core->config->watchdog_timeout_ms == config->watchdog_timeout_ms &&
	       core->index.lease_ms == model_lease_ms(core, config);
}

int reload_absent(const struct core *core, const struct config *config)
{
	if (same_lease(core, config))
		return CORE_NONE;
	node_each(core, i)
		if (!view_counts(core, i))
			return i;
	return CORE_NONE;
}

static bool everybody_has(const struct core *core, uint64_t digest)
{
	node_each(core, i)
		if (view_counts(core, i) && (core->nodes[i].daemon.state.stage != STAGE_READY ||
					     core->nodes[i].daemon.state.staged != digest))
			return false;
	return true;
}

void reload_commit(struct core *core, uint64_t digest)
{
	enum core_mode before;

	if (!core->reload.staged || core->reload.result != STAGE_READY ||
	    model_digest(core->reload.staged) != digest || !everybody_has(core, digest) ||
	    reload_absent(core, core->reload.staged) != CORE_NONE ||
	    in_the_way(core, core->reload.staged) != CORE_NONE)
		return;
	before = model_mode(core);
	if (strcmp(core->config->gateway, core->reload.staged->gateway) != 0)
		carrier_forget_gateway(core);
	fence_peer_switch(core);
	remap_services(core, core->reload.staged);
	core->reload.staged = NULL;
	core->reload.result = STAGE_NONE;
	reload_durable(core);
	if (model_mode(core) != before)
		replica_forget(core);
	storing_begin(core);
	reports_await_all(core);
	core->update->switched = true;
	model_announce(core);
	update_record_node(core, REASON_CONFIG_SWITCHED, core->self);
}

void reload_init(struct core *core)
{
	core->reload.service = CORE_NONE;
}
