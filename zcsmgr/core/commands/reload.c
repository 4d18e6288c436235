/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The two-phase reload of the configuration. On request, every node reads its file and reports the
 * digest. Then one message commits the new configuration on all nodes, at its delivery.
 *
 * The top of a running stack may change. Added resources start after the commit. Removed ones must
 * be down before it, so the active node reports the digest at first without a result. It stops
 * them once all nodes have read the same file, and only then reports that it is ready. If no commit
 * follows, it starts them again.
 */
#include "reload.h"

#include "adoption.h"
#include "carrier.h"
#include "clearance.h"
#include "fence_peer.h"
#include "maintenance.h"
#include "needs.h"
#include "phase.h"
#include "replica.h"
#include "reports.h"
#include "shrink.h"
#include "storing.h"
#include "update.h"
#include "view.h"

#include <string.h>

static void end_removal(struct core *core)
{
	core->reload.removal = REMOVAL_NONE;
	service_each(core, service)
		shrink_end(service);
}

void reload_requested(struct core *core, uint64_t id)
{
	end_removal(core);
	core->reload.staged = NULL;
	core->reload.result = STAGE_NONE;
	core->reload.service = CORE_NONE;
	core->reload.request = id;
	core->update->stage = true;
}

/* Whether the whole stack is up and wanted, and nothing else is about to change that. */
static bool is_steady(const struct service *service)
{
	return service->local.phase == PHASE_ACTIVE && !service->stack.left_above &&
	       service->durable->stopped.value == 0 && !maintenance_is_on(service) &&
	       !service->shrink.failed;
}

/* Whether a service that may be running can take that stack. */
static bool may_take(const struct service *service, const struct service_config *new)
{
	return config_stacks_fit(service->config, new) &&
	       (new->resource_count == service->config->resource_count || is_steady(service));
}

int reload_dropped_node(const struct core *core, const struct service *service,
			const struct config *config)
{
	int other = config_find_service(config, service->config->name);

	node_each(core, i) {
		if (other == CORE_NONE || !model_lists(service, i) ||
		    config_has_node(&config->services[other], core->settings.nodes[i].name))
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
		if (other == CORE_NONE || !may_take(service, &config->services[other]))
			return service->index;
	}
	return CORE_NONE;
}

/* How many resources the staged configuration leaves of a running stack; 0: it removes none. */
static unsigned staged_height(const struct core *core, const struct service *service)
{
	int other = config_find_service(core->reload.staged, service->config->name);
	unsigned count =
		other == CORE_NONE ? 0 : core->reload.staged->services[other].resource_count;

	return !phase_is_idle(service) && count < service->config->resource_count ? count : 0;
}

/* A service in which a removed resource is up, or in use by an operation; or CORE_NONE. */
static int still_too_high(const struct core *core)
{
	service_each(core, service) {
		unsigned height = staged_height(core, service);

		if (height != 0 &&
		    (service->stack.up > height || service->op.resource >= (int)height))
			return service->index;
	}
	return CORE_NONE;
}

static void begin_removal_step(struct core *core, enum removal step, uint64_t for_ms)
{
	core->reload.removal = step;
	core->reload.removal_until_ms = core->now_ms + for_ms;
	update_wake(core, core->reload.removal_until_ms);
}

static void report_ready(struct core *core)
{
	core->reload.result = STAGE_READY;
	model_announce(core);
	update_record_node(core, REASON_CONFIG_STAGED, core->self);
}

void reload_staged(struct core *core, bool ok, const struct config *config)
{
	end_removal(core);
	model_announce(core);
	core->reload.staged = ok ? config : NULL;
	core->reload.result = STAGE_BAD;
	if (!ok)
		return;
	core->reload.service = in_the_way(core, config);
	if (core->reload.service != CORE_NONE) {
		core->reload.result = STAGE_RUNNING;
	} else if (still_too_high(core) == CORE_NONE) {
		report_ready(core);
	} else {
		core->reload.result = STAGE_NONE;
		begin_removal_step(core, REMOVAL_WAITING, RELOAD_MS);
	}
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

/* Runs before the switch. Only what is added to a running stack is put on trial (optional.c). */
static void begin_trials(struct core *core)
{
	service_each(core, service) {
		if (service->claim.node == CORE_NONE)
			service->durable->trial_from = 0;
		else if (service->durable->trial_from == 0)
			service->durable->trial_from = (uint8_t)service->config->resource_count;
	}
}

/* Whether the stack has resources from that index on, and a reload may have added them all. */
static bool may_be_added(const struct service_config *service, unsigned from)
{
	for (unsigned i = from; i < service->resource_count; i++)
		if (!config_may_come_and_go(&service->resources[i]))
			return false;
	return from < service->resource_count;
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
		if (!may_be_added(&core->config->services[i], durable->trial_from))
			durable->trial_from = 0;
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

/* ---- removing running resources -------------------------------------------------------------- */

static bool is_preparing(const struct node_state *state, uint64_t request)
{
	return state->stage_id == request && state->stage == STAGE_NONE && state->staged != 0;
}

bool reload_is_being_prepared(const struct core *core, uint64_t request)
{
	node_each(core, i)
		if (view_counts(core, i) && is_preparing(&core->nodes[i].daemon.state, request))
			return true;
	return false;
}

static void begin_stopping(struct core *core)
{
	uint64_t for_ms = RELOAD_MS;

	service_each(core, service) {
		unsigned height = staged_height(core, service);

		shrink_begin(service, height);
		for (unsigned i = height; height != 0 && i < service->stack.up; i++)
			for_ms += config_longest_stop_ms(&service->config->resources[i]);
	}
	begin_removal_step(core, REMOVAL_STOPPING, for_ms);
	core->update->again = true;
}

/* Nothing is stopped for a reload that another node makes fail. This node then does not object, so
   that the refusal names the real cause. */
static void await_others(struct core *core)
{
	bool all_read = true, doomed = reload_absent(core, core->reload.staged) != CORE_NONE;

	node_each(core, i) {
		const struct node_state *state = &core->nodes[i].daemon.state;

		if (!view_counts(core, i))
			continue;
		if (state->stage_id != core->reload.request ||
		    (state->stage == STAGE_NONE && state->staged == 0))
			all_read = false;
		else if (state->stage == STAGE_RUNNING ||
			 state->staged != model_digest(core->reload.staged))
			doomed = true;
	}
	if (doomed) {
		end_removal(core);
		report_ready(core);
	} else if (all_read) {
		begin_stopping(core);
	}
}

void reload_prepare(struct core *core)
{
	int blocker;

	if (core->reload.removal == REMOVAL_NONE)
		return;
	if (core->reload.removal == REMOVAL_DONE &&
	    reload_is_being_prepared(core, core->reload.request))
		begin_removal_step(core, REMOVAL_DONE, RELOAD_MS);
	blocker = in_the_way(core, core->reload.staged);
	if (blocker != CORE_NONE || update_is_due(core, core->reload.removal_until_ms)) {
		core->reload.service = blocker != CORE_NONE ? blocker : still_too_high(core);
		core->reload.result = core->reload.service == CORE_NONE ? STAGE_BAD : STAGE_RUNNING;
		end_removal(core);
		model_announce(core);
		core->update->again = true;
	} else if (core->reload.removal == REMOVAL_WAITING) {
		await_others(core);
	} else if (core->reload.removal == REMOVAL_STOPPING && still_too_high(core) == CORE_NONE) {
		begin_removal_step(core, REMOVAL_DONE, RELOAD_MS);
		report_ready(core);
	}
}

/* ---- the commit ------------------------------------------------------------------------------ */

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
	    in_the_way(core, core->reload.staged) != CORE_NONE || still_too_high(core) != CORE_NONE)
		return;
	end_removal(core);
	before = model_mode(core);
	if (strcmp(core->config->gateway, core->reload.staged->gateway) != 0)
		carrier_forget_gateway(core);
	fence_peer_switch(core);
	begin_trials(core);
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
