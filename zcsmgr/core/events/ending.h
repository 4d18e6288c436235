/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_ENDING_H
#define ZCSMGR_CORE_ENDING_H

#include "model.h"

/* Begins the daemon's exit. Its services move to other nodes. */
void ending_begin(struct core *core);
/* Begins the daemon's exit. Its services keep running. */
void ending_detach(struct core *core);
void ending_advance(struct core *core);

#endif
