/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How a command waits for completion, and which nodes know of the request. Every state message
 * carries the request and acknowledges the states that its sender has received, so we know which
 * nodes have it. An unreachable node does not, and acts on its old information. That matters only
 * if the node may be running the service, or may take it over.
 */
#include "command_wait.h"

#include "clearance.h"
#include "disk.h"
#include "fence_agent.h"
#include "intent.h"
#include "lost_lease.h"
#include "peer_state.h"
#include "service.h"
#include "storing.h"
#include "update.h"
#include "view.h"

#include <assert.h>

enum {
	COMMAND_SLACK_MS = 30000, /* added to the timeouts of the operations */
	NO_PROGRESS_MS = 10000,	  /* how long a command waits without progress */
};

void command_answer(struct core *core, struct command *waiting, enum core_result result,
		    struct reason reason)
{
	assert(waiting->used);
	waiting->used = false;
	update_answer(core, waiting->command.request, result, reason);
}

void command_finish(struct core *core, struct command *waiting, enum core_result result,
		    enum reason_code code, int node)
{
	command_answer(core, waiting, result,
		       update_reason(core, code, waiting->service, CORE_NONE, node, 0));
}

uint64_t command_timeout_ms(const struct service *service)
{
	const struct resource_config *resources;
	uint64_t sum_ms = COMMAND_SLACK_MS;

	if (!service)
		return sum_ms;
	resources = service->config->resources;
	for (unsigned i = 0; i < service->config->resource_count; i++)
		sum_ms += (uint64_t)resources[i].stop_timeout_ms +
			  (resources[i].type == RESOURCE_FILESYSTEM
				   ? resources[i].start_timeout_ms
				   : config_longest_start_ms(&resources[i]));
	return sum_ms;
}

/* Whether the first attempt of a mount or an unmount is in progress. */
static bool is_mounting(const struct core *core, const struct service *service)
{
	int holder = service->claim.node;
	const struct service_state *report;

	if (holder == CORE_NONE || !view_counts(core, holder))
		return false;
	report = &service->reported.by[holder];
	return (report->phase == PHASE_STARTING || report->phase == PHASE_STOPPING) &&
	       !report->stop_failed && !report->stuck && report->step != CORE_NONE &&
	       service->config->resources[report->step].type == RESOURCE_FILESYSTEM;
}

/* Such an operation may go on for long while it progresses, and has a limit of its own. Its time is
   not added in advance, or a command that fails would wait an hour longer. */
static void skip_mount_time(struct core *core, struct command *waiting)
{
	bool skips = false;

	service_each(core, service)
		skips = skips || ((!waiting->service || waiting->service == service) &&
				  is_mounting(core, service));
	if (skips && waiting->counted_ms != 0)
		waiting->deadline_ms += core->now_ms - waiting->counted_ms;
	waiting->counted_ms = core->now_ms;
}

/* A command without progress does not fail at once: a daemon may restart, or a link return. */
bool command_has_timed_out(struct core *core, struct command *waiting, bool at_work)
{
	skip_mount_time(core, waiting);
	if (at_work)
		waiting->idle_ms = 0;
	else if (waiting->idle_ms == 0)
		waiting->idle_ms = core->now_ms;
	if (core->now_ms >= waiting->deadline_ms)
		return true;
	if (at_work)
		return false;
	return update_is_due(core, waiting->idle_ms + NO_PROGRESS_MS);
}

/* ---- intents -------------------------------------------------------------------------------- */

/* The intent that the command sets for the service, or for its node; NULL: there is none. */
static struct core_intent *intent_of(struct core *core, const struct command *waiting,
				     struct service *service)
{
	bool meant = !waiting->service || waiting->service == service;

	switch (waiting->sets) {
	case INTENT_STOPPED:
		return meant ? &service->durable->stopped : NULL;
	case INTENT_MAINTENANCE:
		return meant ? &service->durable->maintenance : NULL;
	case INTENT_STANDBY:
		return intent_standby(core, waiting->command.nodeid);
	case INTENT_TARGET:
	case INTENT_NONE:
		break;
	}
	return NULL;
}

/* A request that the peers may not know yet is repeated once they are reachable, unless the
   operator has requested the opposite since. A command that still waits to begin ends then. */
void command_overrule_earlier(struct core *core, const struct command *later)
{
	for (unsigned i = 0; i < COMMANDS; i++) {
		struct command *earlier = &core->commands.slots[i];

		if (!earlier->used || earlier == later || earlier->wanted == later->wanted)
			continue;
		service_each(core, service) {
			const struct core_intent *intent = intent_of(core, earlier, service);

			if (!intent || intent != intent_of(core, later, service))
				continue;
			earlier->unsure = false;
			if (earlier->used && !earlier->has_begun)
				command_finish(core, earlier, CORE_UNSUCCESSFUL,
					       REASON_FAILED_OVERRULED, CORE_NONE);
		}
	}
}

/* A bit mask of the services whose intent differs from the command's. `set` changes them. */
static uint32_t differing_intents(struct core *core, const struct command *waiting, bool set)
{
	const struct core_command *command = &waiting->command;
	uint32_t services = 0;

	service_each(core, service) {
		struct core_intent *intent = intent_of(core, waiting, service);

		if (!intent || intent->value == waiting->wanted)
			continue;
		services |= 1u << service->index;
		if (set)
			intent_set(core, intent, waiting->wanted);
		if (set && command->verb == CORE_VERB_MAINTENANCE && !command->on)
			service_check(core, service);
	}
	return services;
}

uint32_t command_remember(struct core *core, const struct command *waiting)
{
	return differing_intents(core, waiting, true);
}

/* ---- which nodes know of the request --------------------------------------------------------- */

void command_poll_peers(struct core *core, struct command *command)
{
	command->sequence = core->state.sequence + 1;
	model_announce(core);
}

void command_publish(struct core *core, struct command *command)
{
	command_poll_peers(core, command);
	command->stored = core->store.sequence + 1;
	storing_begin(core);
}

bool command_is_answered_by(const struct core *core, const struct command *command, int node)
{
	return node == core->self ||
	       model_reached(core->nodes[node].daemon.acknowledged, command->sequence);
}

static bool heard_here(const struct core *core, const struct command *command)
{
	if (!view_settled(core) || core->store.done < command->stored ||
	    !model_reached(core->nodes[core->self].daemon.state.sequence, command->sequence))
		return false;
	node_each(core, i)
		if (view_counts(core, i) && !command_is_answered_by(core, command, i))
			return false;
	return true;
}

/* The node's daemon was killed or hangs. Its Secondary disk lets another node take the service, but
   proves nothing about the resources above it. A start that it had begun may even promote the disk,
   and DRBD still shows that when its Corosync is gone, too. */
static bool may_have_leftovers(const struct core *core, const struct service *service, int node)
{
	enum peer_state state = peer_state_of(core, node);

	if (state == PEER_STATE_LOST)
		return disk_shows_primary(core, service, node);
	return model_lists(service, node) &&
	       (state == PEER_STATE_SILENT || state == PEER_STATE_DESERTED);
}

int command_unheard_by(const struct core *core, const struct service *service, uint32_t nodeid)
{
	service_each(core, other)
		node_each(core, i)
			if ((!service || service == other) &&
			    (nodeid == 0 || core->nodes[i].nodeid == nodeid) &&
			    (clearance_may_act(core, other, i) ||
			     may_have_leftovers(core, other, i)))
				return i;
	return CORE_NONE;
}

static bool expiry_will_clear(const struct core *core, const struct service *service, int node)
{
	service_each(core, other)
		if ((!service || service == other) && clearance_may_act(core, other, node) &&
		    !clearance_by_expiry(core, other))
			return false;
	return lease_expires_ms(core, NULL, node) != UINT64_MAX;
}

bool command_is_proving(struct core *core, const struct service *service, int index)
{
	const struct node *node = &core->nodes[index];

	lease_await_expiry(core, NULL, index);
	if (fence_agent_is_powering_off(core, index))
		return true;
	return (node->fencing.planned_ms != 0 && node->retry.failures == 0) ||
	       expiry_will_clear(core, service, index);
}

bool command_has_arrived(struct core *core, struct command *waiting)
{
	/* An intent that the peers had stored is older than this request, even if its sequence
	   number is higher. */
	if (waiting->unsure && view_settled(core)) {
		waiting->unsure = false;
		if (command_remember(core, waiting)) {
			waiting->already = false;
			command_publish(core, waiting);
		}
	}
	if (!waiting->unsure && differing_intents(core, waiting, false)) {
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_OVERRULED,
			       CORE_NONE);
		return false;
	}
	if (heard_here(core, waiting))
		return true;
	if (command_has_timed_out(core, waiting, false))
		command_finish(core, waiting, CORE_UNSUCCESSFUL,
			       core->store.failed ? REASON_FAILED_STORE : REASON_FAILED_DELIVERY,
			       core->self);
	return false;
}

void command_finish_if_heard(struct core *core, struct command *waiting, enum reason_code done,
			     struct service *service)
{
	int node = command_unheard_by(core, waiting->service, waiting->command.nodeid);

	if (node == CORE_NONE) {
		waiting->service = service;
		command_finish(core, waiting, CORE_DONE, done,
			       model_node(core, waiting->command.nodeid));
	} else if (command_has_timed_out(core, waiting,
					 command_is_proving(core, waiting->service, node))) {
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_UNHEARD, node);
	}
}

void heard_advance(struct core *core, struct command *waiting)
{
	if (command_has_arrived(core, waiting))
		command_finish_if_heard(core, waiting,
					waiting->already ? REASON_DONE_ALREADY : REASON_DONE,
					waiting->service);
}

bool command_is_delivered(struct core *core, struct command *waiting)
{
	if (!waiting->delivered && core->now_ms >= waiting->deadline_ms)
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_DELIVERY, CORE_NONE);
	return waiting->delivered;
}
