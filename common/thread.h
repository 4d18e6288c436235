/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Thread helpers. */
#ifndef ZCSMGR_THREAD_H
#define ZCSMGR_THREAD_H

#include <pthread.h>
#include <stdint.h>

/* Starts a thread that blocks all signals, since the main loop handles them. 0, or -1 with
   errno. */
int thread_start(pthread_t *thread, void *(*run)(void *), void *data);

/* Makes a condition for thread_wait(). */
void thread_make_condition(pthread_cond_t *condition);

/* Waits until the condition is signalled, but not beyond that time of monotonic_ms(); UINT64_MAX:
   for ever. It may also return earlier. */
void thread_wait(pthread_cond_t *condition, pthread_mutex_t *mutex, uint64_t until_ms);

#endif
