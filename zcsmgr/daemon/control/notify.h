/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reports the daemon's state to the service manager, using systemd's notification protocol:
 * datagrams to $NOTIFY_SOCKET. If that is not set, nothing is sent. sd_notify() is not used, since
 * it blocks when pid 1 no longer reads, and the mail service must outlive a pid 1 that hangs.
 */
#ifndef ZCSMGR_NOTIFY_H
#define ZCSMGR_NOTIFY_H

#include <stdint.h>

void notify_open(void);

/* Sends what sd_notify(3) describes, such as "READY=1". */
void notify(const char *message);
/* A line for `systemctl status`; only sent if it has changed. */
void notify_status(const char *text);

/* How often "WATCHDOG=1" must be sent; 0: not at all. */
uint32_t notify_watchdog_ms(void);

void notify_close(void);

#endif
