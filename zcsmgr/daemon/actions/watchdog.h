/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The watchdog reboots this machine unless it is fed. A thread feeds it, because the driver may be
 * slow. The thread stops feeding at a deadline that the main loop keeps extending, so a hung main
 * loop makes the node self-fence.
 */
#ifndef ZCSMGR_WATCHDOG_H
#define ZCSMGR_WATCHDOG_H

#include <qb/qbloop.h>
#include <stdint.h>

#include "clock_jump.h"

struct watchdog;

/* Called in the main loop after a change. timeout_ms: the effective timeout; 0: not armed. guard:
 * from the request in effect. problem: why arming failed, or empty. */
typedef void watchdog_changed_fn(void *data, uint32_t timeout_ms, uint32_t guard,
				 const char *problem);

/* Opens no device and starts no thread yet. NULL with errno. */
struct watchdog *watchdog_open(qb_loop_t *loop, watchdog_changed_fn *on_change, void *data);

/* Arms the device if necessary, and feeds it until until_ms (see monotonic_ms()), less any jump
 * since `clocks` were read. If the daemon dies, the watchdog still fires, unless guard is 0: then
 * it is disarmed. */
void watchdog_feed(struct watchdog *watchdog, const char *device, uint32_t timeout_ms,
		   uint64_t until_ms, const struct clock_jump *clocks, uint32_t guard);

/* Closes the device cleanly, so that it does not fire. */
void watchdog_disarm(struct watchdog *watchdog);

/* Applies the last request and frees the watchdog. With a non-zero guard, the device stays armed
 * and is no longer fed. */
void watchdog_close(struct watchdog *watchdog);

#endif
