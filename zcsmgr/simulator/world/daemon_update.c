/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Carries out the decisions of a node's core, and keeps its answers to commands. */
#include "internal.h"

#include <stdlib.h>

enum {
	REBOOT_MS = 3000, /* to stop what runs after the daemon and Corosync have ended */
	STORE_MS = 5,
	STAGE_MS = 20,
};

static uint64_t request_bit(uint64_t request)
{
	return 1ull << request % 64;
}

static void keep_answer(struct sim *sim, int node, const struct core_reply *reply)
{
	for (unsigned i = 0; i < sim->cluster.node_count; i++)
		sim->machines[node].fence_requests[i] &= ~request_bit(reply->request);
	if (reply->request != sim->request)
		return;
	sim->answered = true;
	sim->in_preflight = false;
	if (sim->coverage)
		sim->coverage->answers[reply->reason.code]++;
	sim->answer = *reply;
	if (reply->result == CORE_DONE)
		verify_done(sim, node, &sim->asked);
	story(sim, CORE_NONE, "command result: %s",
	      reply->result == CORE_DONE      ? "done"
	      : reply->result == CORE_REFUSED ? "refused"
					      : "failed");
}

static void store(struct sim *sim, int node, uint64_t sequence)
{
	struct machine *machine = &sim->machines[node];
	struct event *event = queue_add(sim, STORE_MS, EVENT_STORED, node);

	event->durable = malloc(sizeof(*event->durable));
	if (!event->durable)
		abort();
	*event->durable = *core_durable(machine->core);
	event->number = sequence;
	event->service = (int)(machine->life & 0x7fffffff);
}

static bool holds_any(const struct core_durable *durable)
{
	for (unsigned i = 0; i < durable->service_count; i++)
		if (durable->services[i].held_epoch != 0)
			return true;
	return false;
}

/* systemd stops Corosync as soon as the daemon has ended, while the peer may still be starting. */
static void go_down(struct sim *sim, int node)
{
	const struct machine *machine = &sim->machines[node];

	if (machine->corosync && !machine->corosync_frozen)
		corosync_stop(sim, node);
	queue_add(sim, REBOOT_MS, EVENT_REBOOT, node)->number = machine->boots;
}

static void ended_by_itself(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];

	if (!machine->wanted && !holds_any(core_durable(machine->core)))
		machine->config_kept = false;
	group_leave(sim, node, CORE_LEAVE);
	daemon_end(sim, node);
	if (machine->rebooting)
		go_down(sim, node);
	else if (machine->restarts)
		queue_add(sim, RESTART_MS, EVENT_DAEMON, node)->number = machine->boots;
}

/* Remembers unfinished fencing, as the real daemon does through its event log. */
static void remember_fencing(struct machine *machine, const struct reason *record)
{
	uint32_t bit = record->node == 0 ? 0 : 1u << (record->node - 1);

	if (core_leaves_off(record->code, machine->left_off & bit))
		machine->left_off |= bit;
	else
		machine->left_off &= ~bit;
}

static bool begins_planned_command(enum reason_code code)
{
	return code == REASON_OPERATOR_MOVE || code == REASON_STANDBY ||
	       code == REASON_OPERATOR_RESTART || code == REASON_OPERATOR_RESTART_ALONE ||
	       code == REASON_OPERATOR_CRASH_TEST;
}

void daemon_apply_update(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];
	const struct core_update *update = &sim->update;
	uint64_t life = machine->life;

	verify_explained(sim, node, update);
	for (unsigned i = 0; i < update->record_count; i++) {
		machine->saw[update->records[i].code]++;
		if (sim->coverage)
			sim->coverage->reasons[update->records[i].code]++;
		story_reason(sim, node, &update->records[i]);
		trigger_logged(sim, node, update->records[i].code);
		remember_fencing(machine, &update->records[i]);
		if (begins_planned_command(update->records[i].code))
			sim->in_preflight = false;
		if (update->records[i].code == REASON_NODE_JOINED && update->records[i].node != 0)
			machine->met |= node_bit((int)update->records[i].node - 1);
		if (update->records[i].code == REASON_ACQUIRED) {
			verify_claimed(sim, node, &update->records[i]);
			if (update->records[i].node == (uint32_t)node + 1)
				verify_acquired(sim, update->records[i].service);
		}
		if (update->records[i].code == REASON_RELEASED)
			verify_released(sim, node, update->records[i].service);
		if (update->records[i].code == REASON_RESET_STOP)
			verify_reset(sim, node);
		if (update->records[i].code == REASON_INTERNAL)
			broken(sim, "core", "%s: internal error: unexpected event",
			       name_of(sim, node));
	}
	for (unsigned i = 0; sim->coverage && i < update->cell_count; i++)
		sim->coverage->cells[update->cells[i].phase][update->cells[i].event]++;
	for (unsigned i = 0; i < update->reply_count; i++)
		keep_answer(sim, node, &update->replies[i]);
	if (update->reset)
		verify_reset(sim, node);
	if (update->reset && !machine->reset_fails) {
		machine_reset(sim, node, "self-fences");
		return;
	}
	for (unsigned i = 0; i < update->message_count; i++)
		group_send(sim, node, update->messages[i].bytes, update->messages[i].size);
	if (update->switched)
		machine->config = machine->staged;
	for (unsigned i = 0; i < update->cancel_count; i++) {
		child_cancel(sim, node, update->cancels[i]);
		fence_cancel(sim, node, update->cancels[i]);
	}
	for (unsigned i = 0; i < update->operation_count; i++)
		child_run(sim, node, &update->operations[i]);
	for (unsigned i = 0; i < update->fence_count; i++)
		fence_call(sim, node, &update->fences[i]);
	for (unsigned i = 0; i < update->answer_count; i++)
		volume_answer(sim, node, update->answers[i].id, update->answers[i].answer);
	if (update->store != 0)
		store(sim, node, update->store);
	if (update->stage)
		queue_add(sim, STAGE_MS, EVENT_STAGED, node)->number = life;
	machine_set_watchdog(sim, node, update->watchdog.order, update->watchdog.until_ms,
			     update->watchdog.guard);
	if (update->left && machine->core && machine->life == life)
		ended_by_itself(sim, node);
}

void daemon_obey(struct sim *sim, const struct core_command *command, int node)
{
	struct notice notice = {.event = {.type = CORE_COMMAND, .command = *command}};

	sim->answered = false;
	sim->in_preflight = command->verb == CORE_VERB_MOVE || command->verb == CORE_VERB_STANDBY ||
			    command->verb == CORE_VERB_RESTART ||
			    command->verb == CORE_VERB_CRASH_TEST;
	notice.event.command.request = ++sim->request;
	sim->asked = *command;
	sim->ordered_ms = sim->now_ms;
	if (command->nodeid != 0)
		sim->ordered_boots = sim->machines[command->nodeid - 1].boots;
	if (command->verb == CORE_VERB_FENCE || command->verb == CORE_VERB_CRASH_TEST)
		sim->machines[node].fence_requests[command->nodeid - 1] |=
			request_bit(sim->request);
	daemon_notify(sim, node, &notice);
}
