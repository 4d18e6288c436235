/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_SEND_H
#define ZCSMGR_CORE_SEND_H

#include "message.h"

/* Each returns false if this update is full; another step follows at once. The id lets the caller
   recognise the delivery of the message. */
bool send_acquire(struct core *core, struct service *service, uint64_t epoch,
		  const uint8_t *cleared);
bool send_evidence(struct core *core, int node, bool confirmed, bool loss, uint64_t id);
bool send_cleanup(struct core *core, struct service *service, uint64_t id);
bool send_stage(struct core *core, uint64_t id);
bool send_commit(struct core *core, uint64_t digest, uint64_t id);
bool send_discard(struct core *core, struct service *service, int node,
		  const struct core_generations *seen, uint64_t id);

/* For any message: send_begin() fills the header, send_finish() encodes and sends it. */
void send_begin(const struct core *core, struct message *message, enum message_type type);
bool send_finish(struct core *core, struct message *message);
bool send_restart(struct core *core, struct service *service, int resource, uint64_t id);
bool send_preflight(struct core *core, struct service *service, int resource, bool flush,
		    uint64_t id);

#endif
