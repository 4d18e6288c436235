/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sets the phase of a service on this node, and says what each phase implies. */
#include "phase.h"

bool phase_claims(enum core_phase phase)
{
	return phase == PHASE_STARTING || phase == PHASE_ACTIVE || phase == PHASE_STOPPING;
}

bool phase_is_idle(const struct service *service)
{
	/* A child that only probes the VIP changes nothing, even if it hangs. */
	return service->local.phase == PHASE_STOPPED &&
	       (service->op.id == 0 || service->op.kind == OPERATION_DETECT);
}

bool phase_is_at_work(const struct service *service)
{
	return service->stack.up > 0 ||
	       (service->op.id != 0 && service->op.kind != OPERATION_DETECT);
}

bool phase_is_untouched(const struct core *core, const struct service *service)
{
	return service->claim.node == core->self && !phase_is_at_work(service);
}

/* Our messages are delivered in order. So the delivery of a later state proves that the acquire was
   delivered before it, or never will be. */
bool phase_is_acquiring(const struct core *core, const struct service *service)
{
	return service->acquire.sent_ms != 0 && core->self != CORE_NONE &&
	       !model_reached(core->nodes[core->self].daemon.state.sequence,
			      service->acquire.sequence);
}

void phase_set(struct core *core, struct service *service, enum core_phase phase)
{
	if (phase_claims(phase) != phase_claims(service->local.phase))
		model_changed(core);
	service->local.phase = phase;
	service->local.since_ms = core->now_ms;
	model_announce(core);
}

void phase_init(const struct core *core, struct service *service)
{
	service->local.phase = PHASE_UNKNOWN;
	service->local.since_ms = core->now_ms;
}
