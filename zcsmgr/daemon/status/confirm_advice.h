/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Makes `why` advise the one form of `zcsmgr confirm-down` that the daemon would accept. */
#ifndef ZCSMGR_CONFIRM_ADVICE_H
#define ZCSMGR_CONFIRM_ADVICE_H

#include "situation.h"

/* As situation_line(), but with --accept-loss and its cost where `confirm-down` needs that. */
json_t *confirm_advice_line(const struct situation *situation, struct reason reason);

/* Whether one of the service's reasons advises to confirm a node down and to accept the loss. */
bool confirm_advice_accepts_loss(const struct core_status *status,
				 const struct core_service_status *service);

#endif
