/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_UNSAFE_H
#define ZCSMGR_CORE_UNSAFE_H

#include "model.h"

/* Whether a DRBD setting on either node may have voided the proofs since the replicas were last in
   sync. */
bool unsafe_drbd(const struct core *core, const struct service *service);
/* Whether a lost Primary may have acknowledged writes that neither our replica nor a generation
   shows, as with protocol A or B. */
bool unsafe_hides_writes(const struct service *service);
/* Whether a start must wait until DRBD shows the connected peer as Secondary. */
bool unsafe_awaits_demotion(const struct core *core, const struct service *service);

/* Remembers an unsafe setting, or forgets it once the replicas are in sync with safe ones. */
void unsafe_advance(const struct core *core, struct service *service);

#endif
