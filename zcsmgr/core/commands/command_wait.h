/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_COMMAND_WAIT_H
#define ZCSMGR_CORE_COMMAND_WAIT_H

#include "model.h"

enum { DELIVERY_MS = 10000 }; /* for a command's message */

/* Answers a command, and forgets it. */
void command_finish(struct core *core, struct command *waiting, enum core_result result,
		    enum reason_code code, int node);
/* How long the operations of the service may take; NULL: of none. */
uint64_t command_patience_ms(const struct service *service);
/* Its time is up, or nothing has gone on for some time that could bring its end. */
bool command_is_in_vain(struct core *core, struct command *waiting, bool at_work);

/* Sets what the command wants to be remembered. Gives the services for which that changes
   something, as bits. */
uint32_t command_remember(struct core *core, const struct command *waiting);
/* Earlier orders to the contrary are not repeated. */
void command_overrule_earlier(struct core *core, const struct command *later);

/* Sends our state, which the other nodes answer with theirs. */
void command_ask(struct core *core, struct command *waiting);
/* The same, for a command with an order: that is stored, and told from this state on. */
void command_tell(struct core *core, struct command *waiting);
/* What we know of that node is newer than the command. */
bool command_is_answered_by(const struct core *core, const struct command *waiting, int node);
/* All nodes in contact know the order. False: it waits for that, or has failed. */
bool command_has_arrived(struct core *core, struct command *waiting);
/* Done, unless a node out of contact may go on as if nothing had been ordered. */
void command_finish_if_heard(struct core *core, struct command *waiting, enum reason_code done,
			     struct service *service);
/* A node out of contact that may act on the service without knowing it; CORE_NONE: there is none.
   service NULL: on any service; nodeid 0: any node. */
int command_unheard_by(const struct core *core, const struct service *service, uint32_t nodeid);
/* That node will soon be proved not to run the service; NULL: any. */
bool command_is_proving(struct core *core, const struct service *service, int node);
/* The command's message was delivered. False: it waits for that, or has failed. */
bool command_is_delivered(struct core *core, struct command *waiting);

#endif
