/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_MEMORY_LOCK_H
#define ZCSMGR_MEMORY_LOCK_H

/*
 * Keeps the main loop in memory. It feeds the watchdog and renews the lease, so it must not wait
 * for a page that a busy mail server has pushed out to a busy disk. Children inherit nothing of
 * this. Returns 0, or an errno value: EPERM without CAP_IPC_LOCK.
 */
int memory_lock(void);

#endif
