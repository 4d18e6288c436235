/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The data for `zcsmgr status`. */
#include "election.h"
#include "failures.h"
#include "fence_agent.h"
#include "fencing_due.h"
#include "intent.h"
#include "last_replica.h"
#include "maintenance.h"
#include "model.h"
#include "phase.h"
#include "restart.h"
#include "silence.h"
#include "state.h"
#include "verbs.h"
#include "view.h"
#include "why.h"

#include <string.h>

/* Whether the local Corosync hangs. After a ring change, a heartbeat needs some time to return.
   After the loss of a node, none returns until Corosync has formed a new ring, and a quorum device
   has voted. */
static bool corosync_hangs(const struct core *core)
{
	uint64_t since_ms = core->lease.echo_ms > core->cluster.ring_ms ? core->lease.echo_ms
									: core->cluster.ring_ms;

	return core->cluster.ring_known && silence_is_ours(core) &&
	       core->now_ms > since_ms + silence_ms(core) + 3 * (uint64_t)core->settings.device_ms;
}

/* Whether the node is a member for Corosync, but its heartbeat is overdue. */
static bool is_quiet(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	return index != core->self && node->presence.present && !node->silence.silent &&
	       core->now_ms >
		       node->silence.heard_ms + core->config->state_interval_ms + CONFIG_PROMPT_MS;
}

static void node_status(const struct core *core, int index, struct core_node_status *status)
{
	const struct node *node = &core->nodes[index];
	int reference = core->config->service_count ? election_reference(core, &core->services[0])
						    : CORE_NONE;
	uint64_t digest =
		index == core->self ? model_digest(core->config) : node->daemon.state.digest;

	status->nodeid = node->nodeid;
	status->self = index == core->self;
	status->member = node->presence.in_ring;
	status->present = node->presence.present;
	status->heard = node->daemon.heard;
	status->silent = index == core->self ? corosync_hangs(core) : node->silence.silent;
	status->quiet = is_quiet(core, index);
	status->standby = intent_is_standby(core, index);
	status->fencing_now = fence_agent_is_powering_off(core, index);
	status->fencing_failed = fencing_has_failed(node);
	status->needs_accepted_loss =
		!node->presence.present && confirm_down_would_lose(core, index) != CORE_NONE;
	status->fenced = node->proof.fenced;
	status->confirmed = node->proof.confirmed;
	status->same_config = !node->daemon.heard || reference == CORE_NONE ||
			      digest == core->nodes[reference].daemon.state.digest;
	status->mismatch =
		status->same_config ? REASON_NONE : view_mismatch(core, index, core->config);
	status->protocol = node->daemon.speaks;
	status->watchdog_ms = state_watchdog_ms(core, index);
	status->since_ms = node->presence.since_ms;
}

static void service_status(const struct core *core, const struct service *service,
			   struct core_service_status *status)
{
	const struct service_state self = state_of_service(core, service);
	int holder = phase_claims(service->local.phase) ? core->self : service->claim.node;
	int shown = holder == CORE_NONE ? core->self : holder;

	node_each(core, i) {
		const struct service_state *report = state_of_node(core, service, i, &self);

		status->phase_of[i] = report->phase;
		status->step_of[i] = report->told ? report->step : CORE_NONE;
		status->barred[i] = report->barred;
		status->current[i] =
			report->current && (i == core->self || !last_replica_goes_on(service));
		status->storage_known[i] = report->told && report->storage.known &&
					   (i == core->self || core->nodes[i].presence.present);
		status->storage[i] = report->storage;
	}
	status->holder = holder == CORE_NONE ? 0 : core->nodes[holder].nodeid;
	status->phase = shown == CORE_NONE ? service->local.phase : status->phase_of[shown];
	if (holder != CORE_NONE && holder != core->self && !core->nodes[holder].presence.present)
		status->phase = PHASE_UNKNOWN;
	status->step = shown == CORE_NONE ? service->op.resource : status->step_of[shown];
	status->epoch = service->durable->epoch;
	status->since_ms = service->local.since_ms;
	status->target = service->durable->target.value;
	status->stopped_by_operator = intent_is_stopped(service);
	status->until = intent_until(service);
	status->partly_up =
		shown != CORE_NONE && state_of_node(core, service, shown, &self)->until != 0;
	status->maintenance = maintenance_is_on(service);
	status->failures = failures_count(core, service);
	status->optional_failed = service->local.phase == PHASE_ACTIVE
					  ? service->optional.failed & ~restart_optional(service)
					  : 0;
	why_of_service(core, status, service, holder, &self);
}

void core_status(struct core *core, uint64_t now_ms, struct core_status *status)
{
	core->now_ms = now_ms;
	memset(status, 0, offsetof(struct core_status, services[core->config->service_count]));
	status->connected = core->cluster.connected;
	status->settled = view_settled(core);
	status->quorate = core->cluster.quorum_known && core->cluster.quorate;
	status->ring = core->cluster.ring;
	status->mode = model_mode(core);
	status->protocol = view_protocol(core);
	status->leased = model_has_leases(core) && core->lease.proved;
	status->lease_left_ms =
		status->leased && core->lease.until_ms > now_ms ? core->lease.until_ms - now_ms : 0;
	status->node_count = core->settings.node_count;
	node_each(core, i)
		node_status(core, i, &status->nodes[i]);
	status->service_count = core->config->service_count;
	service_each(core, service)
		service_status(core, service, &status->services[service->index]);
}
