/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Delivers events to the configured alert commands. The event log is the queue: for each command,
 * the timestamp of a file marks the last event delivered. No event is lost when the daemon or the
 * node stops, and nothing runs while there is nothing to deliver.
 *
 * Each command has at most one child at a time, at low priority. Events that arrive meanwhile, or
 * within a few seconds, are batched into one call. A failed command is retried with growing pauses
 * until its events are a day old.
 */
#ifndef ZCSMGR_ALERTS_H
#define ZCSMGR_ALERTS_H

#include "alert_claims.h"
#include "context.h"

struct alerts {
	const struct context *context;
	bool begun;
	struct alerts_progress {
		char command[CONFIG_PATH_SIZE];
		/* Numbers of the first undelivered events. Shared events may wait for another node
		 * (alert_claims.h), and must not delay the others. */
		struct alerts_cursor {
			uint64_t own, shared;
			double time; /* of the event before `own` */
		} next, after_call;  /* after_call: what `next` will be if the call succeeds */
		uint64_t call;	     /* id of the child that runs the command; 0: there is none */
		unsigned failures;   /* in a row */
		uint64_t again_ms;   /* earliest retry; 0: none is pending */
	} of[CONFIG_ALERTS];	     /* in the order of the configuration */
	uint64_t last_call;
	struct alert_claims claims;
	struct timer timer;
	uint64_t timer_ms; /* when it expires */
};

/* Call when the core was created, and after a reload. */
void alerts_begin(struct alerts *alerts);
/* Call after each event is logged. */
void alerts_note(struct alerts *alerts, enum reason_level level);
/* Describes a failing command in text. NULL: none fails. */
const char *alerts_trouble(const struct alerts *alerts, char *text, size_t size);

#endif
