/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tells the alert commands of the configuration what is written into the journal. The journal is
 * the queue: for each command, the time of a file says up to where it was told. So nothing is lost
 * when the daemon or the node ends, and nothing runs while there is nothing to tell.
 *
 * Each command has at most one child at a time, at low priority. What comes meanwhile, or within
 * some seconds, is sent in one call. A command that fails is called again, after longer and longer
 * pauses, until its records are a day old.
 */
#ifndef ZCSMGR_ALERTS_H
#define ZCSMGR_ALERTS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "alert_claims.h"
#include "config.h"
#include "reasons.h"
#include "timer.h"

struct daemon;

struct alerts {
	bool begun;
	struct alerts_progress {
		char command[CONFIG_PATH_SIZE];
		/* Numbers of the first records that are still to be delivered. Shared events may
		   wait for another node (alert_claims.h), and must not hold up the others. */
		struct alerts_cursor {
			uint64_t own, shared;
			double time; /* of the record before `own` */
		} next, after_call;  /* after_call: what `next` will be if the call succeeds */
		uint64_t call;	     /* id of the child that runs the command; 0: there is none */
		unsigned failures;   /* in a row */
		uint64_t again_ms;   /* it is not called before; 0: nothing waits */
	} of[CONFIG_ALERTS];	     /* in the order of the configuration */
	uint64_t last_call;
	struct alert_claims claims;
	struct timer timer;
	uint64_t timer_ms; /* when it expires */
};

/* To be called when there is a core, and when another configuration is in force. */
void alerts_begin(struct daemon *daemon);
/* To be called after each record of the journal. */
void alerts_note(struct daemon *daemon, enum reason_level level);
/* Which command fails, as a sentence in text; NULL: none does. */
const char *alerts_trouble(const struct daemon *daemon, char *text, size_t size);

#endif
