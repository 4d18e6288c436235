/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Resets this machine when the core wants it, or lets the watchdog do that. If the reset fails, the
   daemon keeps what it holds and tries again: the other nodes may rely on the reset alone. */
#ifndef ZCSMGR_SELF_FENCING_H
#define ZCSMGR_SELF_FENCING_H

#include <stdbool.h>

#include "timer.h"

struct daemon;

struct self_fencing {
	struct watchdog *watchdog;
	char failure[336]; /* empty: no reset has failed */
	struct timer again;
};

int self_fencing_open(struct daemon *daemon);
/* Arms, feeds or disarms the watchdog as the core has ordered. */
void self_fencing_watchdog(struct daemon *daemon);
/* Resets this machine within about 1 s. Returns only if that has failed; then it is tried again. */
void self_fencing_reset(struct daemon *daemon);
void self_fencing_close(struct daemon *daemon);

#endif
