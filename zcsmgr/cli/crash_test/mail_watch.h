/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Records when a protocol is not served. A child probes, while the command waits for the daemon. */
#ifndef ZCSMGR_CLI_MAIL_WATCH_H
#define ZCSMGR_CLI_MAIL_WATCH_H

#include <stdint.h>
#include <sys/types.h>

#include "mail_probe.h"

enum { MAIL_WATCH_GAPS = 32 }; /* further ones prolong the last */

/* Shared with the child. Read it only after mail_watch_wait(). */
struct mail_watch {
	pid_t child; /* -1: it has exited */
	_Atomic bool ending;
	uint64_t deadline_ms; /* valid once it is ending */
	bool down; /* the last gap has not ended; its to_ms is the time of the last probe */
	unsigned count;
	struct mail_gap {
		uint64_t from_ms, to_ms;
	} gaps[MAIL_WATCH_GAPS];
};

/* NULL: there is no memory or no process. */
struct mail_watch *mail_watch_open(struct mail_probe *probe, enum mail_protocol protocol);
/* Lets the child exit at the next answer, or at the deadline. watch may be NULL, also below. */
void mail_watch_end(struct mail_watch *watch, uint64_t deadline_ms);
/* Waits for that. False: there is no valid measurement. */
bool mail_watch_wait(struct mail_watch *watch);
void mail_watch_close(struct mail_watch *watch);

#endif
