/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Makes `why` advise the one form of `zcsmgr confirm-down` that the daemon would accept. */
#ifndef ZCSMGR_CONFIRM_ADVICE_H
#define ZCSMGR_CONFIRM_ADVICE_H

#include "situation.h"

/* Changes the text of the line for this reason, if it advises `confirm-down`. */
void confirm_advice_correct(const struct situation *situation, const struct core_status *status,
			    const struct reason *reason, json_t *line);

/* Whether one of the service's reasons advises to confirm a node down and to accept the loss. */
bool confirm_advice_accepts_loss(const struct core_status *status,
				 const struct core_service_status *service);

#endif
