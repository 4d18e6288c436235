/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The life cycle of an operator's command. A command is either refused with a reason, or begins. It
 * is answered `done` when the requested state is reached. If nothing in progress can lead there,
 * the command soon fails and reports what is missing. The operator's intent remains stored.
 */
#include "command.h"

#include "command_wait.h"
#include "intent.h"
#include "passing.h"
#include "update.h"
#include "verbs.h"
#include "view.h"

#include <assert.h>

/* clang-format off */
static const struct verb verbs[] = {
	/*                          refusal               begin               intent and its value   advance */
	[CORE_VERB_START]        = {start_refusal,        start_begin,        INTENT_STOPPED, 0,     start_advance},
	[CORE_VERB_STOP]         = {start_refusal,        stop_begin,         INTENT_STOPPED, 1,     stop_advance},
	[CORE_VERB_MOVE]         = {NULL,                 move_begin,         INTENT_TARGET, 0,      move_advance},
	[CORE_VERB_STANDBY]      = {standby_refusal,      standby_begin,      INTENT_STANDBY, 1,     standby_advance},
	[CORE_VERB_ONLINE]       = {standby_refusal,      online_begin,       INTENT_STANDBY, 0,     heard_advance},
	[CORE_VERB_MAINTENANCE]  = {NULL,                 maintenance_begin,  INTENT_MAINTENANCE, 0, maintenance_advance},
	[CORE_VERB_CLEANUP]      = {NULL,                 cleanup_begin,      INTENT_NONE, 0,        cleanup_advance},
	[CORE_VERB_CONFIRM_DOWN] = {confirm_down_refusal, confirm_down_begin, INTENT_NONE, 0,        confirm_down_advance},
	[CORE_VERB_FENCE]        = {fence_refusal,        fence_begin,        INTENT_NONE, 0,        fence_advance},
	[CORE_VERB_CRASH_TEST]   = {fence_refusal,        fence_begin,        INTENT_NONE, 0,        fence_advance},
	[CORE_VERB_RELOAD]       = {reload_refusal,       reload_begin,       INTENT_NONE, 0,        reload_advance},
	[CORE_VERB_DISCARD]      = {discard_refusal,      discard_begin,      INTENT_NONE, 0,        discard_advance},
	[CORE_VERB_MAY_DISCARD]  = {discard_refusal,      may_discard_begin,  INTENT_NONE, 0,        NULL},
	[CORE_VERB_RESTART]      = {restart_refusal,      restart_begin,      INTENT_NONE, 0,        restart_advance},
};
/* clang-format on */
_Static_assert(sizeof(verbs) / sizeof(verbs[0]) == CORE_VERBS, "each verb has its row");

/* `start --until`, `standby --force` and `maintenance` carry their own value. */
static uint32_t wanted_value(const struct core_command *command)
{
	if (command->until != 0)
		return command->until + 1;
	if (command->verb == CORE_VERB_STANDBY && command->force)
		return STANDBY_FORCED;
	return command->on || verbs[command->verb].value;
}

static void refuse(struct core *core, const struct command *about, enum reason_code code, int node)
{
	update_answer(core, about->command.request, CORE_REFUSED,
		      update_reason(core, code, about->service, CORE_NONE, node, 0));
}

/* Whether its verb admits the command now. If not, it waits for a passing state, or was refused. */
static bool is_admitted(struct core *core, struct command *waiting)
{
	const struct verb *verb = &verbs[waiting->command.verb];
	struct command about = *waiting; /* what a refusal is about */
	enum reason_code refusal = verb->refusal ? verb->refusal(core, &about) : REASON_NONE;

	if (refusal == REASON_NONE)
		return true;
	if (passing_is_refusal(refusal) && !core->cluster.connected)
		refusal = REASON_REFUSED_DISCONNECTED;
	if (passing_is_refusal(refusal) && passing_may_wait(core, waiting)) {
		waiting->idle_ms = 0;
		waiting->deadline_ms = UINT64_MAX; /* passing_may_wait() has its own */
		return false;
	}
	waiting->used = false;
	refuse(core, &about, refusal, model_node(core, about.command.nodeid));
	return false;
}

static bool begin(struct core *core, struct command *waiting)
{
	if (!core->cluster.connected) { /* since the command arrived */
		command_finish(core, waiting, CORE_REFUSED, REASON_REFUSED_DISCONNECTED, CORE_NONE);
		return false;
	}
	/* The wait so far has had its own limits. */
	waiting->deadline_ms = core->now_ms + command_timeout_ms(waiting->service);
	if (!verbs[waiting->command.verb].begin(core, waiting))
		return false;
	/* The services have already advanced in this step, unless the command has just arrived. */
	core->update->again = core->update->again || waiting->passed != 0;
	waiting->has_begun = true;
	if (waiting->sets != INTENT_NONE)
		command_publish(core, waiting);
	return true;
}

void command_accept(struct core *core, const struct core_command *command)
{
	const struct verb *verb = &verbs[command->verb];
	struct service *service =
		command->service == CORE_NONE ? NULL : &core->services[command->service];
	struct command waiting = {
		.used = true,
		.command = *command,
		.sets = verb->intent,
		.wanted = wanted_value(command),
		.service = service,
		.arrived_ms = core->now_ms,
		.unsure = !view_settled(core),
	};
	bool is_admitted_now;

	assert(command->verb < CORE_VERBS);
	assert(command->service == CORE_NONE || model_is_service(core, command->service));
	if (core->ending.shutdown || core->ending.detaching) {
		refuse(core, &waiting, REASON_REFUSED_SHUTDOWN, core->self);
		return;
	}
	if (core->cluster.view == 0 || core->self == CORE_NONE) {
		refuse(core, &waiting, REASON_REFUSED_DISCONNECTED, CORE_NONE);
		return;
	}
	is_admitted_now = is_admitted(core, &waiting);
	if (!waiting.used)
		return;
	for (unsigned i = 0; i < COMMANDS; i++)
		if (!core->commands.slots[i].used) {
			core->commands.slots[i] = waiting;
			command_overrule_earlier(core, &core->commands.slots[i]);
			if (is_admitted_now)
				begin(core, &core->commands.slots[i]);
			return;
		}
	refuse(core, &waiting, REASON_REFUSED_BUSY, CORE_NONE);
}

void command_advance(struct core *core)
{
	for (unsigned i = 0; i < COMMANDS; i++) {
		struct command *waiting = &core->commands.slots[i];

		if (!waiting->used)
			continue;
		if (core->update->reply_count == CORE_REPLIES) {
			core->update->again = true;
			return;
		}
		if (waiting->has_begun || (is_admitted(core, waiting) && begin(core, waiting)))
			verbs[waiting->command.verb].advance(core, waiting);
		if (waiting->used)
			update_wake(core, waiting->deadline_ms);
	}
}

void command_delivered(struct core *core, uint64_t id)
{
	for (unsigned i = 0; i < COMMANDS; i++)
		if (core->commands.slots[i].used && core->commands.slots[i].id == id && id != 0)
			core->commands.slots[i].delivered = true;
}
