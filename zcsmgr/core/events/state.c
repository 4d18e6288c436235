/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Builds and sends this node's state message, which is also its heartbeat. */
#include "state.h"

#include "expiry.h"
#include "failures.h"
#include "fence_agent.h"
#include "fence_peer.h"
#include "last_active.h"
#include "lease.h"
#include "message.h"
#include "needs.h"
#include "optional.h"
#include "phase.h"
#include "pledge.h"
#include "replica.h"
#include "send.h"
#include "split_brain.h"
#include "stamps.h"
#include "update.h"

#include <sys/param.h>

struct service_state state_of_service(const struct core *core, const struct service *service)
{
	struct service_state state = {.told = true};

	state.phase = service->local.phase;
	/* A child that cannot be killed may still do anything, so this is not "stopped". */
	if (service->local.phase == PHASE_STOPPED && !phase_is_idle(service))
		state.phase = PHASE_UNKNOWN;
	state.step = service->op.resource;
	if (service->local.phase == PHASE_STOPPING && service->op.resource == CORE_NONE &&
	    service->stack.up > 0)
		state.step = (int)service->stack.up - 1;
	state.trial = service->durable->trial_from != 0;
	if (state.trial && service->local.phase == PHASE_ACTIVE && !service->child.stuck)
		state.step = optional_failed_trial(service);
	state.epoch =
		phase_claims(service->local.phase) ? service->stack.epoch : service->durable->epoch;
	state.last_epoch = service->stack.last_epoch;
	state.failures = failures_count(core, service);
	state.barred = service->durable->barred;
	state.retrying = service->failures.start_retry_ms > core->now_ms;
	state.current = replica_current(core, service);
	state.foreign = service->vip.foreign;
	state.stop_failed = service->local.phase == PHASE_STOPPING && service->stop.failed;
	state.stuck = service->child.stuck;
	state.asks = fence_peer_asks(core, service);
	state.storage = service->replica.storage;
	state.storage.split_brain = split_brain_is_known(core, service);
	if (stamps_replica_is_empty(service)) /* DRBD's report of that may still be under way */
		state.storage.disk = MIN(state.storage.disk, STORAGE_INCONSISTENT);
	state.discard = service->discard.state;
	state.discard_order = service->discard.request;
	state.restart = service->restart.state;
	state.restart_request = service->restart.request;
	state.preflight = service->preflight.state;
	state.preflight_request = service->preflight.request;
	state.carrier = service->carrier.state;
	state.unmet = needs_unmet(service);
	state.ldap = service->needs.ldap;
	if (service->local.phase == PHASE_ACTIVE && service->stack.left_above)
		state.until = service->stack.up;
	state.last_holder = last_active_report(service);
	state.pledge = pledge_report(core, service);
	state.stamps = stamps_report(service);
	return state;
}

static void fill_node(const struct core *core, struct node_state *state)
{
	state->sequence = core->state.sequence;
	state->digest = model_digest(core->config);
	state->staged = core->reload.staged ? model_digest(core->reload.staged) : 0;
	state->stage = core->reload.result;
	state->stage_service = core->reload.service;
	state->stage_id = core->reload.request;
	/* No service may move to a node that is about to self-fence, either. */
	state->ending = core->ending.shutdown || core->self_fence.at_ms != 0;
	state->store_failed = core->store.failed;
	node_each(core, i) {
		state->fence_failed = state->fence_failed || core->nodes[i].retry.failures != 0;
		if (fence_agent_awaits_off(core, i) ||
		    (core->nodes[i].fencing.requested && state->cuts == 0))
			state->cuts = core->nodes[i].nodeid;
	}
	state->gateway = core->gateway.state;
	state->alone_after_ms = continue_alone_after_ms(core);
	state->replica_lease_ms = core->index.replica_lease_ms;
	state->mode = (uint8_t)model_mode(core);
	state->watchdog_ms = lease_report_watchdog_ms(core);
	state->lease_ms = !model_has_leases(core)	    ? 0
			  : core->self_fence.notice_ms != 0 ? LEASE_GIVEN_UP_MS
							    : lease_report_ms(core);
}

static void fill_state(const struct core *core, struct message *message)
{
	send_begin(core, message, MESSAGE_STATE);
	fill_node(core, &message->state);
	message->leaving = core->ending.goodbye_ms != 0;
	message->service_count = core->config->service_count;
	service_each(core, service) {
		struct message_service *report = &message->services[service->index];

		report->name = service->name_digest;
		report->state = state_of_service(core, service);
		report->phase = report->state.phase;
		report->epoch = report->state.epoch;
		report->target = service->durable->target;
		report->stopped = service->durable->stopped;
		report->maintenance = service->durable->maintenance;
	}
	for (unsigned i = 0; i < CORE_NODES; i++) {
		if (core->durable.nodes[i].nodeid == 0)
			continue;
		message->standby[message->standby_count].nodeid = core->durable.nodes[i].nodeid;
		message->standby[message->standby_count++].intent = core->durable.nodes[i].standby;
	}
	node_each(core, i) {
		if (i == core->self || !core->nodes[i].daemon.heard)
			continue;
		message->heard[message->heard_count].nodeid = core->nodes[i].nodeid;
		message->heard[message->heard_count++].sequence =
			core->nodes[i].daemon.state.sequence;
	}
}

void state_send(struct core *core)
{
	uint64_t interval_ms = core->config->state_interval_ms;
	struct message message;

	if (core->cluster.view == 0)
		return;
	if (!core->outbox.state_due && core->outbox.state_sent_ms != 0 &&
	    !update_is_due(core, core->outbox.state_sent_ms + interval_ms))
		return;
	core->state.sequence++;
	fill_state(core, &message);
	if (!send_finish(core, &message))
		return;
	lease_sent(core, core->state.sequence);
	lease_watchdog_reported(core);
	model_announced(core);
	update_wake(core, core->now_ms + interval_ms);
}

const struct service_state *state_of_node(const struct core *core, const struct service *service,
					  int node, const struct service_state *self)
{
	return node == core->self ? self : &service->reported.by[node];
}

uint32_t state_watchdog_ms(const struct core *core, int node)
{
	return node == core->self ? core->watchdog.timeout_ms
				  : core->nodes[node].daemon.state.watchdog_ms;
}
