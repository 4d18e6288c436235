/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * States that end by themselves: the nodes exchange their states, a new daemon probes its
 * resources, a service starts or stops. Such a node is neither active nor idle, and the advice for
 * either would be wrong: to stop the service, to discard the other replica, or to accept a loss.
 *
 * So a command that would be refused waits for such a state to end. After its deadline, the refusal
 * names that state.
 */
#include "passing.h"

#include "disk.h"
#include "update.h"
#include "view.h"

enum { PASSING_MS = 60000 }; /* a probe has taken 50 s on a slow virtual machine */

static bool is_probing(const struct core *core, const struct service *service, int node)
{
	const struct service_state *report = &service->reported.by[node];

	return model_lists(service, node) && view_heard(core, node) && report->told &&
	       (report->phase == PHASE_UNKNOWN ||
		(disk_is_replicated(service) && !report->storage.known));
}

enum reason_code passing_state(const struct core *core, const struct service *service, int node)
{
	const struct service_state *report = &service->reported.by[node];

	if (!view_settled(core))
		return REASON_REFUSED_UNSETTLED;
	if (is_probing(core, service, node))
		return REASON_REFUSED_PROBING;
	if (!view_counts(core, node) || !report->told || report->phase == PHASE_ACTIVE)
		return REASON_NONE;
	/* The claim comes before a start, and ends after a stop. */
	return report->phase != PHASE_STOPPED || service->claim.node == node
		       ? REASON_REFUSED_IN_TRANSITION
		       : REASON_NONE;
}

int passing_probing_node(const struct core *core, const struct service *service)
{
	node_each(core, i)
		if (is_probing(core, service, i))
			return i;
	return CORE_NONE;
}

bool passing_is_refusal(enum reason_code code)
{
	return code == REASON_REFUSED_UNSETTLED || code == REASON_REFUSED_PROBING ||
	       code == REASON_REFUSED_IN_TRANSITION;
}

bool passing_may_wait(struct core *core, const struct command *waiting)
{
	return !update_is_due(core, waiting->arrived_ms + PASSING_MS);
}
