/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Handles delivered messages, including our own.
 *
 * A message is valid only in the view in which it was sent: Corosync may accept it in one view and
 * deliver it in the next, where its sender is alone. If a message of ours is void or lost, it is
 * sent again: a state with the next heartbeat, any other message by the code that waits for it.
 */
#include "receive.h"

#include "claim.h"
#include "command.h"
#include "counter_check.h"
#include "failures.h"
#include "fencer.h"
#include "intent.h"
#include "last_active.h"
#include "lease.h"
#include "lost_lease.h"
#include "maintenance.h"
#include "message.h"
#include "optional.h"
#include "peer_state.h"
#include "pledge.h"
#include "preflight_check.h"
#include "presence.h"
#include "reload.h"
#include "replica.h"
#include "reports.h"
#include "restart.h"
#include "service.h"
#include "silence.h"
#include "split_brain.h"
#include "stamps.h"
#include "storing.h"
#include "update.h"

static void log_progress(struct core *core, struct service *service, int node,
			 enum core_phase before, const struct message_service *now)
{
	if (node == core->self || before == now->phase || now->phase != PHASE_ACTIVE)
		return;
	update_record(core, now->state.until ? REASON_ACTIVE_UNTIL : REASON_ACTIVE, service,
		      (int)now->state.until - 1, node, 0);
}

static void merge_intents(struct core *core, const struct message *message)
{
	bool changed = false;

	array_each(report, message->services, message->service_count) {
		struct service *service = model_service(core, report->name);

		if (!service)
			continue;
		changed |= intent_merge(&service->durable->target, &report->target);
		changed |= intent_merge(&service->durable->stopped, &report->stopped);
		if (!intent_merge(&service->durable->maintenance, &report->maintenance))
			continue;
		changed = true;
		if (!maintenance_is_on(service))
			service_check(core, service);
	}
	for (unsigned i = 0; i < message->standby_count; i++) {
		uint32_t nodeid = message->standby[i].nodeid;
		struct core_durable_node *ours =
			model_node(core, nodeid) != CORE_NONE ? intent_node(core, nodeid) : NULL;

		if (ours)
			changed |= intent_merge(&ours->standby, &message->standby[i].intent);
	}
	if (!changed)
		return;
	storing_begin(core);
	model_announce(core); /* the requesting node waits until all nodes have the intent */
}

static void hear_unsure(struct core *core, struct service *service, int node)
{
	uint64_t *since_ms = &service->reported.unsure_ms[node];

	if (service->reported.by[node].phase != PHASE_UNKNOWN)
		*since_ms = 0;
	else if (*since_ms < core->nodes[node].presence.since_ms || *since_ms == 0)
		*since_ms = core->now_ms;
}

static void receive_services(struct core *core, int node, const struct message *message)
{
	struct {
		enum core_phase phase;
		bool connected;
	} before[CONFIG_SERVICES] = {0};

	service_each(core, service) {
		before[service->index].phase = service->reported.by[node].phase;
		before[service->index].connected =
			service->reported.by[node].storage.link == STORAGE_CONNECTED;
		service->reported.by[node] = (struct service_state){0};
	}
	array_each(report, message->services, message->service_count) {
		struct service *service = model_service(core, report->name);

		if (!service)
			continue;
		service->reported.by[node] = report->state;
		service->reported.by[node].told = true;
		service->reported.by[node].phase = report->phase;
		service->reported.by[node].epoch = report->epoch;
		/* A daemon's first states have an old version, which has no place for this. */
		if (message->version < STACK_PROTOCOL && service->config->needs_count > 0)
			service->reported.by[node].unmet = CORE_NEEDS_UNKNOWN;
		stamps_heard(core, service, node);
		claim_learn(core, service, node, report->phase, report->epoch);
		log_progress(core, service, node, before[service->index].phase, report);
		lease_disk_reported(core, service, node, before[service->index].connected);
		hear_unsure(core, service, node);
		last_active_heard(core, service, node);
		optional_heard(core, service, node);
		if (node != core->self)
			replica_peer_state(core, service, node);
	}
}

static void hear_acknowledgement(struct core *core, int index, const struct message *message)
{
	for (unsigned i = 0; i < message->heard_count; i++) {
		fencer_met(&core->nodes[index], message->heard[i].nodeid);
		if (message->heard[i].nodeid == core->settings.nodeid &&
		    model_reached(core->state.sequence, message->heard[i].sequence))
			core->nodes[index].daemon.acknowledged = message->heard[i].sequence;
	}
}

static void receive_state(struct core *core, int index, const struct message *message)
{
	struct node *node = &core->nodes[index];

	if (message->view != core->cluster.view) {
		if (index == core->self)
			model_announce(core);
		return;
	}
	if (index == core->self)
		lease_delivered(core, message->state.sequence);
	if (message->version >= 2)
		hear_acknowledgement(core, index, message);
	node->daemon.heard = index != core->self ||
			     (int32_t)(message->state.sequence - core->stall.sequence) > 0;
	fencer_note_met(core, index, message->leaving);
	node->daemon.seen = true;
	node->daemon.unheard = false;
	node->daemon.state = message->state;
	if (message->state.cuts == core->settings.nodeid)
		core->peer_fencing.until_ms = core->now_ms + CONFIG_CUT_MS;
	merge_intents(core, message);
	receive_services(core, index, message);
	if (message->version >= 2)
		lease_acknowledged(core); /* once the sender's epochs are known */
	pledge_heard(core);
	if (message->leaving)
		node->daemon.goodbye = true;
}

/* Proof that a node is off counts in every view, but only against the daemon that is gone. */
static void receive_evidence(struct core *core, const struct message *message)
{
	int index = model_node(core, message->nodeid);
	struct node *node;

	if (index == CORE_NONE)
		return;
	node = &core->nodes[index];
	if (node->presence.present || (node->daemon.incarnation && message->against &&
				       node->daemon.incarnation != message->against))
		return;
	if (message->confirmed && !node->proof.confirmed)
		update_record_node(core, REASON_CONFIRMED_DOWN, index);
	if (!message->confirmed && !node->proof.fenced)
		update_record_node(core, REASON_FENCED, index);
	if (message->confirmed)
		peer_state_confirmed(node, message->loss_accepted);
	else
		peer_state_fenced(node, false);
}

static void receive_cleanup(struct core *core, const struct message *message)
{
	service_each(core, service) {
		if (!message->all && service->name_digest != message->services[0].name)
			continue;
		failures_forget(core, service);
		optional_forget(core, service);
	}
}

static void receive_discard(struct core *core, const struct message *message)
{
	struct service *service = model_service(core, message->services[0].name);
	int node = model_node(core, message->nodeid);

	if (message->view == core->cluster.view && service && node != CORE_NONE)
		split_brain_requested(core, service, node, &message->seen,
				      message->incarnation + message->id);
}

/* The index of the resource means the same only in the same configuration. */
static void receive_restart(struct core *core, const struct message *message)
{
	struct service *service = model_service(core, message->services[0].name);

	if (message->view == core->cluster.view && service &&
	    message->digest == model_digest(core->config))
		restart_requested(core, service, message->resource,
				  message->incarnation + message->id);
}

static void receive_preflight(struct core *core, const struct message *message)
{
	struct service *service = model_service(core, message->services[0].name);

	if (service)
		preflight_check_requested(core, service, message->resource, message->flush,
					  message->incarnation + message->id);
}

static void receive_other_version(struct core *core, int index, const struct message *message)
{
	struct node *node = &core->nodes[index];

	if (message->view != core->cluster.view)
		return;
	fencer_note_met(core, index, message->leaving);
	node->daemon.heard = node->daemon.seen = true;
	node->daemon.goodbye = node->daemon.goodbye || message->leaving;
	node->daemon.state = (struct node_state){0};
	receive_services(core, index, message);
}

static void receive(struct core *core, int index, const struct message *message)
{
	switch (message->type) {
	case MESSAGE_STATE:
		receive_state(core, index, message);
		break;
	case MESSAGE_ACQUIRE:
		claim_acquire(core, index, message);
		break;
	case MESSAGE_EVIDENCE:
		receive_evidence(core, message);
		break;
	case MESSAGE_CLEANUP:
		receive_cleanup(core, message);
		break;
	case MESSAGE_STAGE:
		reload_requested(core, message->id);
		break;
	case MESSAGE_COMMIT:
		if (message->view == core->cluster.view)
			reload_commit(core, message->digest);
		break;
	case MESSAGE_DISCARD:
		receive_discard(core, message);
		break;
	case MESSAGE_RESTART:
		receive_restart(core, message);
		break;
	case MESSAGE_PREFLIGHT:
		receive_preflight(core, message);
		break;
	}
	if (index == core->self && message->type != MESSAGE_STATE)
		command_delivered(core, message->id);
}

void receive_message(struct core *core, uint32_t nodeid, uint32_t pid, const uint8_t *bytes,
		     size_t size)
{
	int index = model_node(core, nodeid);
	struct message message;
	struct node *node;

	if (index == CORE_NONE || !core->nodes[index].presence.present)
		return;
	if (!message_decode(&message, bytes, size, core->settings.protocol))
		return;
	node = &core->nodes[index];
	if (index == core->self && message.incarnation != core->cluster.incarnation)
		return;
	if (!presence_accept_sender(core, index, pid))
		return;
	if (counter_check_rejects(core, &message)) {
		if (!node->daemon.leaps)
			update_record_node(core, REASON_NODE_LEAPS, index);
		node->daemon.leaps = true;
		return;
	}
	if (node->daemon.incarnation != message.incarnation) {
		/* This is a new daemon, although it may have the same pid. */
		node->daemon.incarnation = message.incarnation;
		node->daemon.heard = false;
		node->daemon.goodbye = false;
		node->daemon.acknowledged = 0;
		fencer_forget(node);
		reports_forget_state(core, index);
	}
	silence_heard(core, index);
	if (node->daemon.speaks != message.speaks) {
		node->daemon.speaks = message.speaks;
		model_announce(core); /* perhaps in another protocol version */
	}
	if (message.understood)
		receive(core, index, &message);
	else
		receive_other_version(core, index, &message);
}
