/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_DISTRUST_H
#define ZCSMGR_CORE_DISTRUST_H

#include "model.h"

/* Sets a floor for the peer's stamp if its replica may have changed unwatched. */
void distrust_advance(struct core *core, struct service *service);

/* This node has acquired the service. After an accepted loss with protocol A or B, the peer's
   replica is held when it returns, and only the operator discards it. */
void distrust_acquired(struct core *core, struct service *service);

#endif
