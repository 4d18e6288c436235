/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * This node's preflight check for a planned command (command_preflight.c). The drivers look for
 * whatever would make the stop or the next start fail, and our state reports the result.
 *
 * The operation runs beside all others, and the service never waits for it. So a check that hangs
 * refuses the command, and has no other effect.
 */
#include "preflight_check.h"

#include "update.h"

#include <sys/param.h>

enum { PREFLIGHT_MS = 20000 }; /* a flush extends this while it makes progress */

/* A request repeats a check that is under way, and then one result answers both commands. */
void preflight_check_requested(struct core *core, struct service *service, int resource, bool flush,
			       uint64_t request)
{
	struct service_preflight *check = &service->preflight;
	bool joins = check->state == PREFLIGHT_UNDER_WAY;
	int lowest = resource < (int)service->config->resource_count ? MAX(resource, 0) : 0;

	if (request == check->request)
		return;
	check->request = request;
	check->lowest = joins ? MIN(lowest, check->lowest) : lowest;
	check->flush = flush || (joins && check->flush);
	check->due = core->self != CORE_NONE && model_lists(service, core->self) && !check->ending;
	check->state = check->due ? PREFLIGHT_UNDER_WAY : PREFLIGHT_FAILED;
	model_announce(core);
}

static void begin(struct core *core, struct service *service)
{
	struct service_preflight *check = &service->preflight;
	/* A reload may have shortened the stack since the request. */
	int lowest = MIN(check->lowest, (int)service->config->resource_count - 1);
	struct core_operation *wanted =
		update_operation(core, service, OPERATION_PREFLIGHT, lowest, PREFLIGHT_MS);

	if (!wanted)
		return;
	check->id = wanted->id;
	check->phase = service->local.phase;
	check->due = false;
	wanted->ignore_peers = true;
	wanted->flush = check->flush && check->phase == PHASE_ACTIVE;
}

/* A flush holds the file system open, so it must not outlast the phase in which it began. */
void preflight_check_advance(struct core *core, struct service *service)
{
	struct service_preflight *check = &service->preflight;

	if (check->id == 0 && check->due)
		begin(core, service);
	else if (check->id != 0 && !check->ending && check->phase != service->local.phase)
		check->ending = update_cancel(core, check->id);
}

void preflight_check_ended(struct core *core, struct service *service, enum outcome outcome)
{
	struct service_preflight *check = &service->preflight;

	check->ending = outcome == OUTCOME_STUCK;
	if (check->ending)
		check->due = false;
	else
		check->id = 0;
	if (check->due || check->state != PREFLIGHT_UNDER_WAY)
		return;
	check->state = outcome == OUTCOME_OK ? PREFLIGHT_PASSED : PREFLIGHT_FAILED;
	model_announce(core);
}

bool preflight_check_is_flushing(const struct service *service)
{
	return service->preflight.state == PREFLIGHT_UNDER_WAY && service->preflight.flush;
}
