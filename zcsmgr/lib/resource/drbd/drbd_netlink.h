/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Notices that a DRBD resource's options have changed in the kernel. DRBD sends no event for that,
 * and its tools would cost a process for each look. So this asks the module over netlink, and only
 * computes digests of the answers. What the options mean is left to `drbdsetup show`.
 */
#ifndef ZCSMGR_DRBD_NETLINK_H
#define ZCSMGR_DRBD_NETLINK_H

#include <stdbool.h>
#include <stdint.h>

enum { DRBD_NETLINK_SECTIONS = 3 }; /* the options of the resource, its disks and its connections */

/* Returns the id of DRBD's netlink family, or 0 if the module is not loaded. In that case the
   kernel runs modprobe, so do not poll this. */
uint16_t drbd_netlink_family(void);

/* Computes a digest for each section; 0 if the kernel has no such options now. Returns false if the
   kernel does not answer. */
bool drbd_netlink_digests(uint16_t family, const char *resource,
			  uint64_t digests[DRBD_NETLINK_SECTIONS]);

#endif
