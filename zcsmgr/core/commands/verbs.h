/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The operator's commands. The table in command.c has one row for each. */
#ifndef ZCSMGR_CORE_VERBS_H
#define ZCSMGR_CORE_VERBS_H

#include "model.h"

/* Why the command is refused; REASON_NONE: it is not. It first waits if the reason is one of
   passing.h. If the reason is about another service or node than the command names, that one is
   written into *about. */
typedef enum reason_code refusal_fn(struct core *core, struct command *about);
/* Begins the command. False: it waits until a node can run the service, or was refused because none
   can. */
typedef bool begin_fn(struct core *core, struct command *waiting);
/* Answers the command if it has ended. */
typedef void advance_fn(struct core *core, struct command *waiting);

struct verb {
	refusal_fn *refusal; /* NULL: it is never refused at once */
	begin_fn *begin;
	enum verb_intent intent; /* what all nodes store */
	uint32_t value;		 /* its value, unless the command carries one */
	advance_fn *advance;	 /* NULL: begin() answers */
};

/* command_service.c */
refusal_fn start_refusal, restart_refusal, discard_refusal;
begin_fn start_begin, stop_begin, move_begin, maintenance_begin, cleanup_begin, discard_begin;
begin_fn restart_begin, may_discard_begin;
advance_fn start_advance, stop_advance, move_advance, maintenance_advance, cleanup_advance;
advance_fn restart_advance, discard_advance;

/* command_node.c */
refusal_fn standby_refusal, fence_refusal, confirm_down_refusal;
begin_fn standby_begin, online_begin, fence_begin, confirm_down_begin;
advance_fn standby_advance, fence_advance, confirm_down_advance;
/* The index of a service that may lose acknowledged writes if the node never returns; CORE_NONE:
 * there is none. */
int confirm_down_would_lose(const struct core *core, int node);

/* command_reload.c */
refusal_fn reload_refusal;
begin_fn reload_begin;
advance_fn reload_advance;

#endif
