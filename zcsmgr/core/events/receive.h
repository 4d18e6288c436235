/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_RECEIVE_H
#define ZCSMGR_CORE_RECEIVE_H

#include "model.h"

void receive_message(struct core *core, uint32_t nodeid, uint32_t pid, const uint8_t *bytes,
		     size_t size);

#endif
