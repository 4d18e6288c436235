/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The debug log: the core's input, its actions and its reasons, at debug priority in the daemon's
 * log. Nothing goes into the event log. While it is off, each hook returns at once.
 *
 * Lines contain names, numbers and the texts of `zcsmgr why`. Options of resources and fence agents
 * must stay out: see SECURITY.md.
 *
 * Timers, messages, good monitor results and successful writes of the state file are logged only if
 * they lead to a decision or an action. All `why` lines of a service are logged when one of them
 * changes; a countdown is not a change.
 */
#ifndef ZCSMGR_DEBUG_LOG_H
#define ZCSMGR_DEBUG_LOG_H

#include "overview.h"
#include "self_fencing.h"

struct debug_log {
	const struct context *context;
	const struct overview *overview;
	const struct self_fencing *self_fencing;
	const struct core_update *update;
	const struct step_cause *cause;
	bool on;
	/* Digests of what was last logged for each service, to log only changes. */
	uint64_t why[CONFIG_SERVICES];
	uint64_t replica[CONFIG_SERVICES];
};

/* Switching it on also logs the current reasons of every service. */
void debug_log_switch(struct debug_log *debug, bool on);
/* Call after core_step(): a routine event, such as a heartbeat, is logged only if it has led to an
   action or a decision. */
void debug_log_event(struct debug_log *debug, const struct core_event *event);
/* Logs the core's update. Call after a switch of the configuration, which its indices refer to. */
void debug_log_update(const struct debug_log *debug);
/* Logs the lines of `zcsmgr why` for each service whose reasons have changed. */
void debug_log_why(struct debug_log *debug);

#endif
