/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the messages of the nodes mean, our own included.
 *
 * A message counts only in the view that it was sent in: corosync may accept it in one view and
 * deliver it in the next, where its sender is alone. A message of ours that was void or lost is
 * sent again: a state with the next heartbeat, any other by the code that waits for it.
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
#include "pledge.h"
#include "reload.h"
#include "replica.h"
#include "service.h"
#include "silence.h"
#include "split_brain.h"
#include "storing.h"
#include "update.h"

#include <string.h>

static void tell_progress(struct core *core, struct service *service, int node,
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

	for (unsigned i = 0; i < message->service_count; i++) {
		const struct message_service *told = &message->services[i];
		struct service *service = model_service(core, told->name);

		if (!service)
			continue;
		changed |= intent_merge(&service->durable->target, &told->target);
		changed |= intent_merge(&service->durable->stopped, &told->stopped);
		if (!intent_merge(&service->durable->maintenance, &told->maintenance))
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
	core->state_due = true; /* the node that gave the order waits until all have heard it */
}

static void hear_unsure(struct core *core, struct service *service, int node)
{
	uint64_t *since_ms = &service->unsure_ms[node];

	if (service->told[node].phase != PHASE_UNKNOWN)
		*since_ms = 0;
	else if (*since_ms < core->nodes[node].since_ms || *since_ms == 0)
		*since_ms = core->now_ms;
}

static void receive_services(struct core *core, int node, const struct message *message)
{
	struct {
		enum core_phase phase;
		bool connected;
	} before[CONFIG_SERVICES] = {0};

	service_each(core, service) {
		before[service->index].phase = service->told[node].phase;
		before[service->index].connected =
			service->told[node].storage.link == STORAGE_CONNECTED;
		service->told[node] = (struct service_state){0};
	}
	for (unsigned i = 0; i < message->service_count; i++) {
		const struct message_service *told = &message->services[i];
		struct service *service = model_service(core, told->name);

		if (!service)
			continue;
		service->told[node] = told->state;
		service->told[node].told = true;
		service->told[node].phase = told->phase;
		service->told[node].epoch = told->epoch;
		claim_learn(core, service, node, told->phase, told->epoch);
		tell_progress(core, service, node, before[service->index].phase, told);
		lease_disk_told(core, service, node, before[service->index].connected);
		hear_unsure(core, service, node);
		last_active_heard(core, service, node);
		if (node != core->self)
			replica_peer_state(core, service, node);
	}
}

static void hear_acknowledgement(struct core *core, int index, const struct message *message)
{
	for (unsigned i = 0; i < message->heard_count; i++) {
		fencer_met(&core->nodes[index], message->heard[i].nodeid);
		if (message->heard[i].nodeid == core->settings.nodeid &&
		    model_reached(core->state_sequence, message->heard[i].sequence))
			core->nodes[index].acknowledged = message->heard[i].sequence;
	}
}

static void receive_state(struct core *core, int index, const struct message *message)
{
	struct node *node = &core->nodes[index];

	if (message->view != core->view) {
		if (index == core->self)
			core->state_due = true;
		return;
	}
	if (index == core->self)
		lease_delivered(core, message->state.sequence);
	if (message->version >= 2) {
		hear_acknowledgement(core, index, message);
		lease_acknowledged(core);
	}
	node->heard = index != core->self ||
		      (int32_t)(message->state.sequence - core->slept_sequence) > 0;
	if (!node->seen)
		fencer_note_met(core, index);
	node->seen = true;
	node->unheard = false;
	node->state = message->state;
	if (message->state.cuts == core->settings.nodeid)
		core->doomed_ms = core->now_ms + CONFIG_CUT_MS;
	merge_intents(core, message);
	receive_services(core, index, message);
	pledge_heard(core);
	if (message->leaving)
		node->goodbye = true;
}

/* Proof that a node is off counts in every view, but only against the daemon that is gone. */
static void receive_evidence(struct core *core, const struct message *message)
{
	int index = model_node(core, message->nodeid);
	struct node *node;

	if (index == CORE_NONE)
		return;
	node = &core->nodes[index];
	if (node->present ||
	    (node->incarnation && message->against && node->incarnation != message->against))
		return;
	if (message->confirmed && !node->confirmed)
		update_record_node(core, REASON_CONFIRMED_DOWN, index);
	if (!message->confirmed && !node->fenced)
		update_record_node(core, REASON_FENCED, index);
	if (message->confirmed) {
		node->confirmed = true;
		node->loss_accepted = node->loss_accepted || message->loss_accepted;
	} else {
		node->fenced = true;
	}
}

static void receive_cleanup(struct core *core, const struct message *message)
{
	service_each(core, service)
		if (message->all || service->name_digest == message->services[0].name)
			failures_forget(core, service);
}

static void receive_discard(struct core *core, const struct message *message)
{
	struct service *service = model_service(core, message->services[0].name);
	int node = model_node(core, message->nodeid);

	if (message->view == core->view && service && node != CORE_NONE)
		split_brain_ordered(core, service, node, &message->seen,
				    message->incarnation + message->id);
}

static void receive_other_version(struct core *core, int index, const struct message *message)
{
	struct node *node = &core->nodes[index];

	if (message->view != core->view)
		return;
	if (!node->seen)
		fencer_note_met(core, index);
	node->heard = node->seen = true;
	node->goodbye = node->goodbye || message->leaving;
	node->state = (struct node_state){0};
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
		reload_ordered(core, message->id);
		break;
	case MESSAGE_COMMIT:
		if (message->view == core->view)
			reload_commit(core, message->digest);
		break;
	case MESSAGE_DISCARD:
		receive_discard(core, message);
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

	if (index == CORE_NONE || !core->nodes[index].present || core->nodes[index].pid != pid)
		return;
	if (!message_decode(&message, bytes, size, core->settings.protocol))
		return;
	node = &core->nodes[index];
	if (index == core->self && message.incarnation != core->incarnation)
		return;
	if (counter_check_is_in(core, &message)) {
		if (!node->leaps)
			update_record_node(core, REASON_NODE_LEAPS, index);
		node->leaps = true;
		return;
	}
	if (node->incarnation != message.incarnation) {
		/* This is another daemon, though it may have the same pid. */
		node->incarnation = message.incarnation;
		node->heard = false;
		node->goodbye = false;
		node->acknowledged = 0;
		fencer_forget(node);
		model_forget_state(core, index);
	}
	silence_heard(core, index);
	if (node->speaks != message.speaks) {
		node->speaks = message.speaks;
		core->state_due = true; /* perhaps in another version */
	}
	if (message.understood)
		receive(core, index, &message);
	else
		receive_other_version(core, index, &message);
}
