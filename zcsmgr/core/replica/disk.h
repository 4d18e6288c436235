/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_DISK_H
#define ZCSMGR_CORE_DISK_H

#include "model.h"

/* The first resource of the service is a DRBD disk. */
bool disk_is_replicated(const struct service *service);
/* The other one of the two nodes that have a copy; CORE_NONE: they are not two. */
int disk_other_node(const struct core *core, const struct service *service, int node);
/* The node that has the other copy: its disk tells of that node. CORE_NONE: it is not here. */
int disk_partner(const struct core *core, const struct service *service, int node);
/* The disk of its partner is connected to that node; and shows it as Primary. */
bool disk_reaches(const struct core *core, const struct service *service, int node);
bool disk_shows_primary(const struct core *core, const struct service *service, int node);
/* It is connected to the other copy, and both are up to date, as the other node does not deny. */
bool disk_is_in_sync(const struct service *service);
/* All I/O waits until it is known what became of the other copy. */
bool disk_is_frozen(const struct service *service);
/* The first look has not ended, and the claim that an earlier daemon has stored may stand for a
   service that runs. */
bool disk_may_be_held(const struct service *service);

#endif
