/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `needs`: units that run on every node, and that zcsmgr neither starts nor stops. Each node
 * reports the first one that is not active there, and is then not eligible (election.c). A service
 * that already runs there is not stopped for it. It moves if another node is eligible.
 */
#include "needs.h"

#include "election.h"
#include "update.h"
#include "view.h"

#include <string.h>

enum { GRACE_MS = 60000 }; /* outlasts a restart of the unit, or an upgrade of its package */

void needs_take(struct core *core, struct service *service, unsigned unmet)
{
	service->needs.known = true;
	service->needs.unmet = unmet;
	model_announce(core);
}

unsigned needs_unmet(const struct service *service)
{
	if (service->config->needs_count == 0)
		return CORE_NEEDS_MET;
	return service->needs.known ? service->needs.unmet : CORE_NEEDS_UNKNOWN;
}

bool needs_must_move(struct core *core, struct service *service)
{
	unsigned unmet = needs_unmet(service);

	if (unmet == CORE_NEEDS_MET || unmet == CORE_NEEDS_UNKNOWN ||
	    service->local.phase != PHASE_ACTIVE || !view_settled(core) ||
	    election_other(core, service, core->self) == CORE_NONE) {
		service->needs.worse_ms = 0;
		return false;
	}
	if (service->needs.worse_ms == 0)
		service->needs.worse_ms = core->now_ms;
	return update_is_due(core, service->needs.worse_ms + GRACE_MS);
}

void needs_reconfigure(struct service *service, const struct service_config *config)
{
	if (service->config->needs_count != config->needs_count)
		service->needs.known = false;
	for (unsigned i = 0; i < config->needs_count; i++)
		if (strcmp(service->config->needs[i], config->needs[i]) != 0)
			service->needs.known = false;
}
