/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "confirm_advice.h"

#include "names.h"
#include "text.h"

/* These reasons advise `zcsmgr confirm-down`, with --accept-loss unless their number is 0. */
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

json_t *confirm_advice_line(const struct situation *situation, struct reason reason)
{
	const struct core_status *status = situation->status;
	const char *name = situation_node_name(situation->settings, reason.node);
	char caveat[NAMES_TEXT_SIZE] = "";

	/* WHY_NO_QUORUM advises the command for all absent nodes at once. */
	for (unsigned i = 0; reason.code == REASON_WHY_NO_QUORUM && i < status->node_count; i++)
		if (status->nodes[i].needs_accepted_loss)
			text_join(caveat, sizeof(caveat), ". ", "For %s, that needs --accept-loss",
				  situation->settings->nodes[i].name);
	if (needs_accepted_loss(status, &reason)) {
		reason.number = 1;
		text_append(caveat, sizeof(caveat),
			    "That gives up any writes that only %s has; there are none if it died "
			    "when contact was lost. If you can start %s, do that instead",
			    name, name);
	}
	return situation_advise(situation_line(situation, &reason), caveat);
}
