/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A one-shot timer of the main loop. It can be re-armed while it runs. */
#ifndef ZCSMGR_TIMER_H
#define ZCSMGR_TIMER_H

#include <qb/qbloop.h>
#include <stdint.h>

struct timer {
	qb_loop_timer_handle handle; /* 0: not armed */
	void (*expired)(void *data);
	void *data;
	/* Valid while it is lazy. */
	qb_loop_t *loop; /* NULL: it is not lazy */
	uint64_t due_ms; /* from then on it expires with any other timer */
	struct timer *next_lazy;
};

/* *timer must not move while it is armed. */
void timer_arm(qb_loop_t *loop, enum qb_loop_priority priority, struct timer *timer,
	       uint64_t after_ms, void (*expired)(void *data), void *data);
/* For work that is not worth a wake-up of its own: the timer expires together with the first other
   timer that expires after earliest_ms, and after latest_ms if there is none. */
void timer_arm_lazy(qb_loop_t *loop, enum qb_loop_priority priority, struct timer *timer,
		    uint64_t earliest_ms, uint64_t latest_ms, void (*expired)(void *data),
		    void *data);
void timer_disarm(qb_loop_t *loop, struct timer *timer);

#endif
