/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "failed_start.h"

#include "resource_complaints.h"

bool failed_start_is_current(const struct core_status *status,
			     const struct core_service_status *service)
{
	int holder = situation_seen(status, service->holder);

	if (service->until != 0 || service->maintenance)
		return false;
	if (holder == CORE_NONE)
		return service->holder == 0;
	return service->phase != PHASE_ACTIVE && service->barred[holder];
}

/* The highest file system or VIP below the lowest failed resource, so that no server above them
   takes requests. CORE_NONE: no file system is below it, or no required resource has failed. */
static int last_to_start(const struct service_config *config, uint32_t failed)
{
	int last = CORE_NONE;

	for (unsigned i = 0; i < config->resource_count; i++) {
		enum resource_type type = config->resources[i].type;

		if (failed & 1U << i && !config->resources[i].optional)
			return last;
		if (type == RESOURCE_FILESYSTEM || (type == RESOURCE_ADDRESS && last != CORE_NONE))
			last = (int)i;
	}
	return CORE_NONE;
}

json_t *failed_start_advice(const struct situation *situation, unsigned index)
{
	const struct core_status *status = situation->status;
	const struct core_service_status *service = &status->services[index];
	struct reason reason = situation_reason(REASON_WHY_INSPECT, (int)index, 0);

	if (!failed_start_is_current(status, service))
		return NULL;
	for (unsigned i = 0; i < status->node_count; i++) {
		const struct core_node_status *node = &status->nodes[i];
		int last;

		if (!service->barred[i] || !service->current[i] || node->standby)
			continue;
		last = last_to_start(&situation->config->services[index],
				     complaints_failed(situation, index, i));
		if (last != CORE_NONE && (reason.resource == CORE_NONE || node->self)) {
			reason.resource = last;
			reason.node = node->nodeid;
		}
	}
	return reason.resource == CORE_NONE ? NULL : situation_line(situation, &reason);
}
