/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "confirm_advice.h"

#include <string.h>

#include "field.h"

/* The texts of these reasons end with `zcsmgr confirm-down {node}`. */
static bool advises_confirmation(enum reason_code code)
{
	return code == REASON_WHY_CLEARANCE_CUT_OFF || code == REASON_WHY_CLEARANCE_BLOCKED ||
	       code == REASON_WHY_CLEARANCE_MANUAL || code == REASON_WHY_CLEARANCE_BOOT ||
	       code == REASON_WHY_CLEARANCE_UNARMED || code == REASON_WHY_SUSPENDED_ABSENT;
}

static bool needs_accepted_loss(const struct core_status *status, const struct reason *reason)
{
	for (unsigned i = 0; advises_confirmation(reason->code) && i < status->node_count; i++)
		if (status->nodes[i].nodeid == reason->node)
			return status->nodes[i].needs_accepted_loss;
	return false;
}

bool confirm_advice_accepts_loss(const struct core_status *status,
				 const struct core_service_status *service)
{
	for (unsigned i = 0; i < service->why_count; i++)
		if (needs_accepted_loss(status, &service->why[i]))
			return true;
	return false;
}

/* NULL: all nodes of the service are in contact. */
static const char *lost_node(const struct situation *situation, const struct core_status *status,
			     int service)
{
	for (unsigned i = 0; i < status->node_count; i++) {
		const char *name =
			situation_node_name(situation->settings, status->nodes[i].nodeid);

		if (name && config_has_node(&situation->config->services[service], name) &&
		    situation_seen(status, status->nodes[i].nodeid) == CORE_NONE)
			return name;
	}
	return NULL;
}

/* WHY_NO_QUORUM advises `zcsmgr confirm-down NODE` for all absent nodes at once. */
static void name_exceptions(const struct situation *situation, const struct core_status *status,
			    json_t *line)
{
	for (unsigned i = 0; i < status->node_count; i++) {
		const char *name =
			situation_node_name(situation->settings, status->nodes[i].nodeid);

		if (name && status->nodes[i].needs_accepted_loss)
			json_object_set_new(line, "text",
					    json_sprintf("%s. For %s, that needs --accept-loss",
							 field_text(line, "text"), name));
	}
}

void confirm_advice_correct(const struct situation *situation, const struct core_status *status,
			    const struct reason *reason, json_t *line)
{
	const char *text = field_text(line, "text"),
		   *placeholder = strstr(text, "NODE --accept-loss");
	const char *end = strrchr(text, '`'), *name;

	if (reason->code == REASON_WHY_NO_QUORUM) {
		name_exceptions(situation, status, line);
	} else if (reason->code == REASON_WHY_NO_CURRENT_COPY && placeholder) {
		name = lost_node(situation, status, reason->service);
		json_object_set_new(line, "text",
				    json_sprintf("%.*s%s%s", (int)(placeholder - text), text,
						 name ? name : "NODE",
						 placeholder + strlen("NODE")));
	} else if (end && needs_accepted_loss(status, reason)) {
		name = situation_node_name(situation->settings, reason->node);
		json_object_set_new(
			line, "text",
			json_sprintf("%.*s --accept-loss`. That gives up any writes that only %s "
				     "has; there are none if it died when contact was lost. If you "
				     "can start %s, do that instead",
				     (int)(end - text), text, name, name));
	}
}
