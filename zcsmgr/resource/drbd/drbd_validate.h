/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Parts of `check` for a DRBD resource, each with a file of its own. They write what is wrong and
   its cure; nothing if all is well. dump: that of `drbdadm -v dump`. */
#ifndef ZCSMGR_DRBD_VALIDATE_H
#define ZCSMGR_DRBD_VALIDATE_H

#include <stddef.h>

enum { DRBD_PROBLEM_SIZE = 768 };

/* Whether the kernel can ask this cluster what became of a lost peer. Runs the handler once. */
void drbd_validate_handler(const char *dump, char problem[DRBD_PROBLEM_SIZE]);

/* Whether DRBD's own quorum outlasts the loss of a copy. */
void drbd_validate_quorum(const char *dump, char problem[DRBD_PROBLEM_SIZE]);

/* How many nodes have a disk; 0 with DRBD 8.4. */
unsigned drbd_validate_replicas(const char *dump);

/* Whether packets of full size reach the other copy. */
void drbd_validate_packets(const char *dump, char problem[DRBD_PROBLEM_SIZE]);

#endif
