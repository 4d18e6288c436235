/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_FOREIGN_ADDRESS_H
#define ZCSMGR_CORE_FOREIGN_ADDRESS_H

#include "model.h"

/* Asks who answers for the service's address, but not all the time. */
void foreign_address_look(struct core *core, struct service *service);
/* That is known now. */
void foreign_address_looked(struct core *core, struct service *service, bool answered);
/* The address could not be taken, since another machine has it. */
void foreign_address_met(struct core *core, struct service *service);
/* Another node holds the service, so it is that one which answers. */
void foreign_address_forget(struct core *core, struct service *service);

#endif
