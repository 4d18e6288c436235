/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_ADOPTION_H
#define ZCSMGR_CORE_ADOPTION_H

#include "model.h"

/* The daemon has started, or the service is a new one. */
void adoption_begin(struct core *core, struct service *service);
/* Asks the next resource, or stops the next leftover, if nothing is under way. */
void adoption_advance(struct core *core, struct service *service);
/* That has ended. */
void adoption_ended(struct core *core, struct service *service, int resource, enum outcome outcome);

#endif
