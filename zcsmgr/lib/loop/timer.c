/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "timer.h"

#include <qb/qblog.h>
#include <qb/qbutil.h>

#include "clocks.h"

/* A process has one main loop, and only its thread uses timers. */
static struct timer *lazy_timers;

static void end_laziness(struct timer *timer)
{
	struct timer **at = &lazy_timers;

	if (!timer->loop)
		return;
	while (*at != timer)
		at = &(*at)->next_lazy;
	*at = timer->next_lazy;
	timer->loop = NULL;
}

static struct timer *first_lazy_due(uint64_t now_ms)
{
	struct timer *timer = lazy_timers;

	while (timer && timer->due_ms >= now_ms)
		timer = timer->next_lazy;
	return timer;
}

static void on_expiry(void *data)
{
	struct timer *timer = data;
	uint64_t now_ms = monotonic_ms();

	timer->handle = 0;
	end_laziness(timer);
	timer->expired(timer->data); /* which may free this timer, and any other */
	while ((timer = first_lazy_due(now_ms)) != NULL) {
		timer_disarm(timer->loop, timer);
		timer->expired(timer->data);
	}
}

void timer_disarm(qb_loop_t *loop, struct timer *timer)
{
	end_laziness(timer);
	if (timer->handle)
		qb_loop_timer_del(loop, timer->handle);
	timer->handle = 0;
}

void timer_arm(qb_loop_t *loop, enum qb_loop_priority priority, struct timer *timer,
	       uint64_t after_ms, void (*expired)(void *data), void *data)
{
	timer_disarm(loop, timer);
	timer->expired = expired;
	timer->data = data;
	if (qb_loop_timer_add(loop, priority, after_ms * QB_TIME_NS_IN_MSEC, timer, on_expiry,
			      &timer->handle) == 0)
		return;
	timer->handle = 0;
	qb_log(LOG_ERR, "cannot set a timer: out of memory");
}

void timer_arm_lazy(qb_loop_t *loop, enum qb_loop_priority priority, struct timer *timer,
		    uint64_t earliest_ms, uint64_t latest_ms, void (*expired)(void *data),
		    void *data)
{
	timer_arm(loop, priority, timer, latest_ms, expired, data);
	timer->loop = loop;
	timer->due_ms = monotonic_ms() + earliest_ms;
	timer->next_lazy = lazy_timers;
	lazy_timers = timer;
}
