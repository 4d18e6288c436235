/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_ACQUIRE_H
#define ZCSMGR_CORE_ACQUIRE_H

#include "model.h"

/* Claims a stopped service, if this node is elected and has clearance. */
void acquire_consider(struct core *core, struct service *service);
/* A claim that cannot be stored is forgotten if this node is reset. That is harmless if no other
   node has learned of it. After an accepted loss it is not: only the claim tells the lost node that
   its replica was given up. */
bool acquire_may_be_forgotten(const struct core *core, const struct service *service);
/* Our last acquire was delivered, or never will be. The next one need not wait. */
void acquire_forget_attempt(struct service *service);
/* The next election is logged, whichever node wins. */
void acquire_forget_winner(struct service *service);

#endif
