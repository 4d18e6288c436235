/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_NEEDS_H
#define ZCSMGR_CORE_NEEDS_H

#include "model.h"

/* For `unmet`, see CORE_NEEDS_MET. */
void needs_take(struct core *core, struct service *service, unsigned unmet);
unsigned needs_unmet(const struct service *service);
void needs_take_ldap(struct core *core, struct service *service, bool probed, bool reached);
/* Why the service moves, if it has lacked a unit or LDAP for long enough; otherwise REASON_NONE.
 * Call it in every step. */
enum reason_code needs_must_move(struct core *core, struct service *service);
/* Call before a reload gives the service that configuration. */
void needs_reconfigure(struct service *service, const struct service_config *config);

#endif
