/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A planned command tries first. Before `move`, `standby`, `restart` or `crash-test` interrupts a
 * service, the active node and the target run a preflight check (preflight_check.c). An obstacle on
 * either refuses the command. No check is made with --force, or beside an older daemon.
 */
#include "command_preflight.h"

#include "availability.h"
#include "command_wait.h"
#include "election.h"
#include "intent.h"
#include "maintenance.h"
#include "message.h"
#include "send.h"
#include "update.h"
#include "view.h"

enum { RESEND_MS = 2000 };

static bool is_needed(const struct core *core, const struct command *waiting,
		      const struct service *service)
{
	return !(waiting->passed & 1U << service->index) && !waiting->command.force &&
	       view_protocol(core) >= PREFLIGHT_PROTOCOL && !maintenance_is_on(service) &&
	       !intent_until(service) && availability_is_active(core, service, service->claim.node);
}

/* A crash test gets no flush, which would hide the loss of writes that were not synced. */
static void request(struct core *core, struct command *waiting, struct service *service)
{
	if (!(waiting->asked & 1U << service->index)) {
		waiting->asked |= 1U << service->index;
		waiting->id = model_next_id(core);
		waiting->delivered = false;
	} else if (!update_is_due(core, waiting->resend_ms)) {
		return;
	}
	send_preflight(core, service,
		       waiting->command.verb == CORE_VERB_RESTART ? waiting->command.resource
								  : CORE_NONE,
		       waiting->command.verb != CORE_VERB_CRASH_TEST, waiting->id);
	waiting->resend_ms = core->now_ms + RESEND_MS;
	update_wake(core, waiting->resend_ms);
}

/* The node's answer to our request, or to a later one. */
static enum preflight result_of(const struct command *waiting, const struct service *service,
				int node)
{
	const struct service_state *report = &service->reported.by[node];
	bool is_requested = waiting->asked & 1U << service->index && waiting->delivered;

	return is_requested && report->preflight_request == service->preflight.request
		       ? report->preflight
		       : PREFLIGHT_NONE;
}

bool command_preflight(struct core *core, struct command *waiting, struct service *service,
		       int target)
{
	int active = service->claim.node;
	enum preflight of_active, of_target;
	bool at_work;

	if (!is_needed(core, waiting, service))
		return true;
	of_active = result_of(waiting, service, active);
	of_target = result_of(waiting, service, target);
	at_work = of_active != PREFLIGHT_NONE && of_target != PREFLIGHT_NONE;
	if (of_active == PREFLIGHT_FAILED || of_target == PREFLIGHT_FAILED) {
		command_answer(core, waiting, CORE_REFUSED,
			       update_reason(core, REASON_REFUSED_PREFLIGHT, service, CORE_NONE,
					     of_active == PREFLIGHT_FAILED ? active : target,
					     waiting->command.verb != CORE_VERB_CRASH_TEST));
	} else if (command_has_timed_out(core, waiting, at_work)) {
		command_finish(core, waiting, CORE_UNSUCCESSFUL, REASON_FAILED_DELIVERY, CORE_NONE);
	} else if (of_active == PREFLIGHT_PASSED && of_target == PREFLIGHT_PASSED) {
		waiting->passed |= 1U << service->index;
		return true;
	} else if (!at_work) {
		request(core, waiting, service);
	}
	return false;
}

bool command_preflight_node(struct core *core, struct command *waiting, int node)
{
	service_each(core, service) {
		int target = election_other(core, service, node);

		if (service->claim.node == node && target != CORE_NONE &&
		    !command_preflight(core, waiting, service, target))
			return false;
	}
	return true;
}
