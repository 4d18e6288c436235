/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_SPLIT_BRAIN_H
#define ZCSMGR_CORE_SPLIT_BRAIN_H

#include "model.h"

/* The copy here and that of another node have parted. */
bool split_brain_is_known(const struct core *core, const struct service *service);
/* Why the copy of that node may not be discarded, and *about which node; REASON_NONE: it may.
   `seen` is what the operator saw of the copies; it may be NULL. */
enum reason_code split_brain_obstacle(const struct core *core, const struct service *service,
				      int node, const struct core_generations *seen, int *about);
/* An order to discard one of the copies stands, and has not ended. */
bool split_brain_is_under_way(const struct core *core, const struct service *service);
/* How far that order is; DISCARD_NONE: it does not stand. */
enum discard split_brain_progress(const struct service *service, int node, uint64_t order);

/* An order was delivered. */
void split_brain_ordered(struct core *core, struct service *service, int node,
			 const struct core_generations *seen, uint64_t order);
void split_brain_advance(struct core *core);
/* The operation that discards the copy here has ended. */
void split_brain_discard_ended(struct core *core, struct service *service, bool ok);

#endif
