/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_FENCE_PEER_H
#define ZCSMGR_CORE_FENCE_PEER_H

#include "model.h"

/* DRBD has called the fence-peer handler. */
void fence_peer_called(struct core *core, const struct core_event *event);
void fence_peer_advance(struct core *core);
/* Whether the local disk waits until the peer's replica is outdated. */
bool fence_peer_asks(const struct core *core, const struct service *service);
/* Whether that peer is online, and has not done so yet. */
bool fence_peer_awaits(const struct core *core, const struct service *service, int peer);
/* A reload is about to renumber the services: answers all waiting calls with "unknown". */
void fence_peer_switch(struct core *core);
/* When the frozen disk resumes by continue_alone_after; UINT64_MAX: it does not. */
uint64_t fence_peer_alone_ms(const struct core *core, const struct service *service);

#endif
