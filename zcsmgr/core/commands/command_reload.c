/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `zcsmgr reload`: activates a new configuration on all nodes, or on none. */
#include "verbs.h"

#include "command_wait.h"
#include "passing.h"
#include "reload.h"
#include "send.h"
#include "update.h"
#include "view.h"

enum reason_code reload_refusal(struct core *core, struct command *about)
{
	for (unsigned i = 0; i < COMMANDS; i++)
		if (core->commands.slots[i].used &&
		    core->commands.slots[i].command.verb == about->command.verb)
			return REASON_REFUSED_BUSY;
	return REASON_NONE;
}

bool reload_begin(struct core *core, struct command *waiting)
{
	waiting->has_waited = false;
	/* Other nodes number their requests, too, and may still report the answer to an older
	   one. */
	waiting->intent = core->cluster.incarnation + model_next_id(core);
	waiting->deadline_ms = core->now_ms;
	if (send_stage(core, waiting->intent))
		waiting->deadline_ms += RELOAD_MS;
	return true;
}

/* The node's result of reading the file for this command; STAGE_NONE: not reported yet. */
static enum stage_result stage_of(const struct core *core, const struct command *waiting, int node)
{
	const struct node_state *state = &core->nodes[node].daemon.state;

	return state->stage_id == waiting->intent ? state->stage : STAGE_NONE;
}

/* Why the node has rejected its file. */
static enum reason_code rejection(const struct core *core, int node)
{
	enum reason_code mismatch = view_mismatch(core, node, core->reload.staged);

	if (mismatch == REASON_WHY_OUTGROWN_STACK)
		return REASON_REFUSED_RELOAD_OLDER;
	return mismatch == REASON_WHY_OUTGROWN ? REASON_REFUSED_PROTOCOL
					       : REASON_REFUSED_RELOAD_BAD;
}

/* Sets *node to the first node that blocks the reload (CORE_NONE: none does), and *why to the
   reason. False: some nodes have not reported yet. */
static bool stage_verdict(const struct core *core, const struct command *waiting, int *node,
			  enum reason_code *why)
{
	bool all_reported = true;

	*why = REASON_REFUSED_RELOAD_MEMBERS;
	/* Our own file is needed to explain why another node may refuse it. */
	if (stage_of(core, waiting, core->self) == STAGE_NONE &&
	    core->now_ms < waiting->deadline_ms)
		return false;
	for (*node = 0; *node < (int)core->settings.node_count; ++*node) {
		enum stage_result stage = stage_of(core, waiting, *node);

		if (!view_counts(core, *node))
			continue;
		if (stage == STAGE_BAD || stage == STAGE_RUNNING) {
			*why = stage == STAGE_RUNNING ? REASON_REFUSED_RELOAD_RUNNING
						      : rejection(core, *node);
			return true;
		}
		if (stage == STAGE_NONE && core->now_ms >= waiting->deadline_ms)
			return true;
		all_reported = all_reported && stage != STAGE_NONE;
	}
	for (*node = 0; all_reported && *node < (int)core->settings.node_count; ++*node)
		if (view_counts(core, *node) && core->nodes[*node].daemon.state.staged !=
							core->nodes[core->self].daemon.state.staged)
			return true;
	*node = all_reported && core->reload.staged ? reload_absent(core, core->reload.staged)
						    : CORE_NONE;
	return all_reported;
}

/* Waits until the resources that were added to the running stack are up, or one has failed. */
static void await_added(struct core *core, struct command *waiting, struct service *service)
{
	int holder = service->claim.node;
	const struct service_state report =
		holder == CORE_NONE ? (struct service_state){0} : service->reported.by[holder];

	if (!(waiting->held & 1U << service->index))
		waiting->deadline_ms += command_timeout_ms(service);
	waiting->held |= 1U << service->index;
	if (report.phase == PHASE_ACTIVE && report.step != CORE_NONE && !report.stuck)
		command_answer(core, waiting, CORE_UNSUCCESSFUL,
			       update_reason(core, REASON_FAILED_RELOAD_START, service, report.step,
					     holder, 0));
	else if (command_has_timed_out(core, waiting, report.phase == PHASE_STARTING))
		command_answer(
			core, waiting, CORE_UNSUCCESSFUL,
			update_reason(core, REASON_FAILED_START, service, CORE_NONE, CORE_NONE, 0));
}

/* The new configuration is in force when every node reports its digest. */
static void finish_reload(struct core *core, struct command *waiting)
{
	int missing = command_unheard_by(core, NULL, 0);

	node_each(core, i)
		if (view_counts(core, i) && (!core->nodes[i].daemon.heard ||
					     core->nodes[i].daemon.state.digest != waiting->digest))
			missing = i;
	if (missing != CORE_NONE) {
		if (command_has_timed_out(core, waiting, false))
			command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_RELOAD,
				       missing);
		return;
	}
	service_each(core, service) {
		if (service->durable->trial_from != 0) {
			await_added(core, waiting, service);
			return;
		}
	}
	command_finish(core, waiting, CORE_DONE, REASON_DONE, CORE_NONE);
}

/* The node reports a service that blocks the reload. If the new file drops a node of that service,
   the refusal names the dropped node. After a passing state, the nodes are asked again. */
static void refuse_running(struct core *core, struct command *waiting, int node)
{
	struct service *service = &core->services[core->nodes[node].daemon.state.stage_service];
	int dropped = core->reload.staged ? reload_dropped_node(core, service, core->reload.staged)
					  : CORE_NONE;
	enum reason_code why =
		dropped == CORE_NONE ? REASON_REFUSED_RELOAD_RUNNING : REASON_REFUSED_RELOAD_NODE;
	enum reason_code passing;

	node = dropped == CORE_NONE ? node : dropped;
	passing = passing_state(core, service, node);
	waiting->has_waited = waiting->has_waited || passing != REASON_NONE;
	if (!waiting->has_waited || !passing_may_wait(core, waiting)) {
		waiting->service = service;
		command_finish(core, waiting, CORE_REFUSED, passing != REASON_NONE ? passing : why,
			       node);
	} else if (passing != REASON_NONE) {
		waiting->deadline_ms = core->now_ms + RELOAD_MS;
	} else {
		reload_begin(core, waiting);
	}
}

/* All nodes must have read the same file. Then one message activates it. */
void reload_advance(struct core *core, struct command *waiting)
{
	enum reason_code why;
	int node;

	if (waiting->delivered) {
		finish_reload(core, waiting);
		return;
	}
	if (waiting->id == 0 && reload_is_being_prepared(core, waiting->intent))
		waiting->deadline_ms = core->now_ms + RELOAD_MS; /* that node has a deadline */
	if (!stage_verdict(core, waiting, &node, &why))
		return;
	if (node != CORE_NONE) {
		if (why == REASON_REFUSED_RELOAD_RUNNING)
			refuse_running(core, waiting, node);
		else
			command_finish(core, waiting, CORE_REFUSED, why, node);
		return;
	}
	if (waiting->id == 0) {
		uint64_t id = model_next_id(core);

		waiting->deadline_ms = core->now_ms + RELOAD_MS;
		waiting->digest = core->reload.staged ? model_digest(core->reload.staged) : 0;
		if (send_commit(core, waiting->digest, id))
			waiting->id = id;
	} else if (core->now_ms >= waiting->deadline_ms) {
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_DELIVERY, CORE_NONE);
	}
}
