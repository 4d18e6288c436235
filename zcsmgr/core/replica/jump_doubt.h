/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_JUMP_DOUBT_H
#define ZCSMGR_CORE_JUMP_DOUBT_H

#include "model.h"

/* The clock has jumped: sets `jump.doubted` for each replicated service. */
void jump_doubt_begin(struct core *core);
/* Clears it once the peer has answered. Returns true if the answer shows that the peer has replaced
   this node, which must then self-fence. */
bool jump_doubt_advance(struct core *core, struct service *service);

#endif
