/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Passes events to the core, and executes its actions. The parts call this through context.h. */
#ifndef ZCSMGR_STEP_H
#define ZCSMGR_STEP_H

#include "context.h"

/* See context_step(). */
void step_run(struct daemon *daemon, const struct core_event *event,
	      const struct step_cause *cause);
/* See records_note_entry(). */
void step_log(struct daemon *daemon, const struct journal_entry *entry);
/* Logs a decision of the core, and passes it on to the parts that act on it. */
void step_log_decision(struct daemon *daemon, const struct reason *reason);
/* Shows a change that is no event for the core to the other nodes and to `zcsmgr monitor`. */
void step_publish(struct daemon *daemon);
/* Ends the main loop: the core has left the cluster, or there is no core. */
void step_stop(struct daemon *daemon);
/* The state file's callback; data is the daemon. */
void step_stored(void *data, uint64_t sequence, bool ok);

#endif
