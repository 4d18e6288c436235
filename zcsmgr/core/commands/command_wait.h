/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_COMMAND_WAIT_H
#define ZCSMGR_CORE_COMMAND_WAIT_H

#include "model.h"

enum { DELIVERY_MS = 10000 }; /* for the delivery of a command's message */

/* Answers a command, and forgets it. */
void command_answer(struct core *core, struct command *waiting, enum core_result result,
		    struct reason reason);
/* The same, with a reason about the command's service. */
void command_finish(struct core *core, struct command *waiting, enum core_result result,
		    enum reason_code code, int node);
/* How long a command waits for the operations of the service; NULL: for no service. */
uint64_t command_timeout_ms(const struct service *service);
/* Whether the command's deadline has passed, or nothing has worked towards its goal for a while. */
bool command_has_timed_out(struct core *core, struct command *waiting, bool at_work);

/* Sets the command's intent. Returns a bit mask of the services for which that is a change. */
uint32_t command_remember(struct core *core, const struct command *waiting);
/* Keeps earlier commands with the opposite intent from being repeated. */
void command_overrule_earlier(struct core *core, const struct command *later);

/* Sends our state, which the other nodes answer with theirs. */
void command_poll_peers(struct core *core, struct command *waiting);
/* The same for a command with an intent, which is stored and sent from this state on. */
void command_publish(struct core *core, struct command *waiting);
/* Whether our last state from the node is newer than the command. */
bool command_is_answered_by(const struct core *core, const struct command *waiting, int node);
/* Whether all nodes of the view know of the request. False: the command waits, or has failed. */
bool command_has_arrived(struct core *core, struct command *waiting);
/* Answers `done`, unless an unreachable node may continue without knowing of the request. */
void command_finish_if_heard(struct core *core, struct command *waiting, enum reason_code done,
			     struct service *service);
/* The advance_fn (verbs.h) of commands that are done once all nodes know of them. */
void heard_advance(struct core *core, struct command *waiting);
/* An unreachable node that may act on the service without knowing of the request; CORE_NONE: there
   is none. service NULL: any service; nodeid 0: any node. */
int command_unheard_by(const struct core *core, const struct service *service, uint32_t nodeid);
/* Whether it will soon be proved that the node does not run the service (NULL: any service). */
bool command_is_proving(struct core *core, const struct service *service, int node);
/* Whether the command's message was delivered. False: the command waits, or has failed. */
bool command_is_delivered(struct core *core, struct command *waiting);

#endif
