/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reboots this machine for self-fencing, in a way that no disk, service or process can delay.
 *
 * In a container or any other pid namespace, only that namespace is killed, because sysrq would
 * reboot the host.
 */
#ifndef ZCSMGR_SELF_RESET_H
#define ZCSMGR_SELF_RESET_H

#include <stddef.h>
#include <stdint.h>

/*
 * Flushes cached data to all disks, and waits at most patience_ms. A hung sync continues in its own
 * thread.
 *
 * Does nothing in a container. The kernel's cache outlives the container, and the container could
 * not end while that thread waits for any disk of the host.
 */
void self_reset_sync(uint32_t patience_ms);

/* Returns only on failure. text has the error of each method. */
void self_reset(char *text, size_t size);

#endif
