/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The entry point: core_step() applies one event, then advances every state machine. */
#include "acquire.h"
#include "adoption.h"
#include "advance.h"
#include "carrier.h"
#include "claim.h"
#include "command.h"
#include "counter_check.h"
#include "ending.h"
#include "expiry.h"
#include "fence_peer.h"
#include "fencing.h"
#include "jump_doubt.h"
#include "lease.h"
#include "message.h"
#include "model.h"
#include "monitoring.h"
#include "needs.h"
#include "outcome.h"
#include "presence.h"
#include "receive.h"
#include "reload.h"
#include "replica.h"
#include "reports.h"
#include "rollback.h"
#include "self_fence.h"
#include "silence.h"
#include "split_brain.h"
#include "state.h"
#include "steps.h"
#include "storing.h"

#include <assert.h>
#include <string.h>

static struct service *service_at(struct core *core, int index)
{
	assert(model_is_service(core, index));
	return &core->services[index];
}

static void apply_event(struct core *core, const struct core_event *event)
{
	switch (event->type) {
	case CORE_TICK:
		break;
	case CORE_CONNECTED:
		presence_connected(core, event->connected.incarnation);
		break;
	case CORE_DISCONNECTED:
		presence_disconnected(core);
		break;
	case CORE_MEMBERS:
		presence_members(core, event);
		break;
	case CORE_RING:
		presence_ring(core, event);
		break;
	case CORE_QUORUM:
		presence_quorum(core, event->quorum.quorate, event->quorum.ring);
		break;
	case CORE_MESSAGE:
		receive_message(core, event->message.nodeid, event->message.pid,
				event->message.bytes, event->message.size);
		break;
	case CORE_OPERATION:
		outcome_take(core, event->operation.id, event->operation.outcome);
		break;
	case CORE_WATCH:
		monitoring_take(core, service_at(core, event->watch.service), event->watch.resource,
				event->watch.verdict);
		break;
	case CORE_STORAGE:
		replica_storage(core, service_at(core, event->storage.service),
				&event->storage.storage);
		break;
	case CORE_CARRIER:
		carrier_take(core, service_at(core, event->carrier.service), event->carrier.ok);
		break;
	case CORE_NEEDS:
		needs_take(core, service_at(core, event->needs.service), event->needs.unmet);
		break;
	case CORE_LDAP:
		needs_take_ldap(core, service_at(core, event->ldap.service), event->ldap.probed,
				event->ldap.reached);
		break;
	case CORE_GATEWAY:
		carrier_gateway(core, event->gateway.reached);
		break;
	case CORE_CLOCK_JUMP:
		jump_doubt_begin(core);
		lease_clock_jumped(core, event->clock_jump.lost_ms);
		expiry_clock_jumped(core);
		break;
	case CORE_FENCE:
		fencing_ended(core, event);
		break;
	case CORE_STORED:
		storing_ended(core, event->stored.sequence, event->stored.ok);
		break;
	case CORE_COMMAND:
		command_accept(core, &event->command);
		break;
	case CORE_WATCHDOG:
		lease_watchdog(core, event->watchdog.timeout_ms, event->watchdog.guard);
		break;
	case CORE_FENCE_PEER:
		fence_peer_called(core, event);
		break;
	case CORE_STAGED:
		reload_staged(core, event->staged.ok, event->staged.config);
		break;
	case CORE_SHUTDOWN:
		ending_begin(core);
		break;
	case CORE_DETACH:
		ending_detach(core);
		break;
	}
}

static void begin(struct core *core)
{
	core->steps.started = true;
	counter_check_forget(core);
	lease_begin(core);
	service_each(core, service)
		adoption_begin(core, service);
}

/*
 * The order matters. Since the last step this daemon may have stalled, and its lease may have
 * expired, so both are checked before the event is applied. Then the services advance, and in the
 * same step everything that depends on them: fence-peer answers, fencing, answers to commands and
 * the watchdog. The daemon's exit and self-fencing depend on all of those. Durable changes are
 * stored last, and one state message reports everything to the peers.
 */
void core_step(struct core *core, const struct core_event *event, struct core_update *update)
{
	assert(core->update == NULL); /* no step within a step */
	assert(event->type <= CORE_DETACH);
	assert(event->type != CORE_STAGED || !event->staged.ok || event->staged.config);
	update->message_count = update->operation_count = update->cancel_count = 0;
	update->fence_count = update->reply_count = update->record_count = 0;
	update->records_dropped = 0;
	update->store = 0;
	update->answer_count = update->cell_count = 0;
	update->watchdog.order = CORE_WATCHDOG_LEAVE;
	update->reset = false;
	update->stage = update->switched = update->left = update->again = false;
	update->deadline_ms = UINT64_MAX;
	core->update = update;
	core->now_ms = event->now_ms;
	core->steps.wall_s = event->wall_s;
	if (!core->steps.started)
		begin(core);
	silence_check_self(core, event->type == CORE_CLOCK_JUMP ? event->clock_jump.lost_ms : 0);
	lease_check(core);
	expiry_check(core);
	apply_event(core, event);
	if (!core->ending.done) {
		presence_listed(core);
		silence_check(core);
		expiry_advance(core);
		service_each(core, service)
			advance_service(core, service);
		reload_prepare(core);
		fence_peer_advance(core);
		split_brain_advance(core);
		rollback_advance(core);
		fencing_advance(core);
		command_advance(core);
		lease_advance(core);
		ending_advance(core);
		self_fence_advance(core);
	}
	storing_advance(core); /* also stores the last changes before an exit */
	state_send(core);
	core->update = NULL;
}

/* ---- construction ---------------------------------------------------------------------------- */

struct core_settings core_settings_of(uint32_t nodeid, bool two_node, struct corosync_times times)
{
	return (struct core_settings){.nodeid = nodeid,
				      .two_node = two_node,
				      .token_ms = times.token_ms,
				      .consensus_ms = times.consensus_ms,
				      .device_ms = times.device_ms,
				      .sync_ms = times.sync_ms};
}

/* Nodes are matched by nodeid, and keep their state and their reports. */
void core_settings(struct core *core, const struct core_settings *settings)
{
	struct node nodes[CORE_NODES];
	int new_index[CORE_NODES];
	unsigned count = core->settings.node_count;

	assert(core->update == NULL && settings->node_count <= CORE_NODES);
	memcpy(nodes, core->nodes, sizeof(nodes));
	memset(core->nodes, 0, sizeof(core->nodes));
	core->settings = *settings;
	if (settings->protocol == 0)
		core->settings.protocol = MESSAGE_VERSION;
	node_each(core, i)
		core->nodes[i].nodeid = settings->nodes[i].nodeid;
	for (unsigned i = 0; i < count; i++) {
		new_index[i] = model_node(core, nodes[i].nodeid);
		if (new_index[i] != CORE_NONE)
			core->nodes[new_index[i]] = nodes[i];
	}
	for (unsigned i = 0; i < core->services_used; i++) {
		reports_renumber(&core->services[i], new_index, count);
		claim_renumber(&core->services[i], new_index, count);
		acquire_forget_winner(&core->services[i]);
	}
	core->self = model_node(core, settings->nodeid);
	presence_relist(core);
	model_index(core);
}

size_t core_size(void)
{
	return sizeof(struct core);
}

struct core *core_init(void *memory, const struct config *config,
		       const struct core_settings *settings, const struct core_durable *durable)
{
	struct core *core = memory;

	core->config = config;
	core->durable = *durable;
	reload_durable(core);
	reload_init(core);
	expiry_init(core);
	core->services_used = config->service_count;
	service_each(core, service)
		steps_init(service);
	core_settings(core, settings);
	return core;
}

const struct core_durable *core_durable(const struct core *core)
{
	return &core->durable;
}
