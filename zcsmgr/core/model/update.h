/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_UPDATE_H
#define ZCSMGR_CORE_UPDATE_H

#include "model.h"

/* The next step comes at that time at the latest. */
void update_wake(struct core *core, uint64_t at_ms);
/* That time has come; if not, the next step comes then. */
bool update_is_due(struct core *core, uint64_t at_ms);
/* A record for the journal. Where a resource or node does not matter: CORE_NONE, a service: NULL.
 */
void update_record(struct core *core, enum reason_code code, const struct service *service,
		   int resource, int node, uint64_t number);
/* One about a node, or about none: CORE_NONE. */
void update_record_node(struct core *core, enum reason_code code, int node);
struct reason update_reason(const struct core *core, enum reason_code code,
			    const struct service *service, int resource, int node, uint64_t number);
void update_answer(struct core *core, uint64_t request, enum core_result result,
		   struct reason reason);
/* Room for a message of CORE_MESSAGE_SIZE bytes; NULL: there is none, another step follows at
   once. When it is written, call update_message_done(). */
uint8_t *update_message(struct core *core);
void update_message_done(struct core *core, size_t size);

#endif
