/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_ENDING_H
#define ZCSMGR_CORE_ENDING_H

#include "model.h"

/* The daemon is told to end, and its services shall move. */
void ending_begin(struct core *core);
/* The daemon is told to end, and its services shall run on. */
void ending_detach(struct core *core);
void ending_advance(struct core *core);

#endif
