/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The parts of `check` for a DRBD resource that have their own files. Each writes the problem and
   its fix, or nothing if the check passes. dump is the output of `drbdadm -v dump`. */
#ifndef ZCSMGR_DRBD_VALIDATE_H
#define ZCSMGR_DRBD_VALIDATE_H

#include <stdbool.h>
#include <stddef.h>

enum { DRBD_PROBLEM_SIZE = 768 };

/* Names the program through which the module calls its handlers: drbdadm by default. */
#define DRBD_USERMODE_HELPER "/sys/module/drbd/parameters/usermode_helper"

/* Checks that zcsmgr is the fence-peer handler and that DRBD can call it. Runs the handler once.
   Returns false if that run gave no result, so that the problem may be only this host's load. */
bool drbd_validate_handler(const char *dump, char problem[DRBD_PROBLEM_SIZE]);

/* Finds the program that the fence-peer handler's command line begins with; "" if there is none. */
void drbd_validate_handler_program(const char *dump, char *program, size_t size);

/* Checks that DRBD's own quorum survives the loss of a replica. */
void drbd_validate_quorum(const char *dump, char problem[DRBD_PROBLEM_SIZE]);

/* How many nodes have a disk; 0 with DRBD 8.4. */
unsigned drbd_validate_replicas(const char *dump);

/* Checks that the resource file has DRBD 9's node ids, and that the metadata agree. So must the
   kernel, unless the file is about to be applied. Returns whether the problem is an error. */
bool drbd_validate_node_ids(const char *name, const char *near_node, bool before_change,
			    const char *dump, char problem[DRBD_PROBLEM_SIZE]);

/* Checks that full-size packets reach the peer. */
void drbd_validate_packets(const char *dump, char problem[DRBD_PROBLEM_SIZE]);

/* Checks that this node has one of the resource's addresses, as DRBD needs to listen. */
void drbd_validate_own_address(const char *dump, char problem[DRBD_PROBLEM_SIZE]);

#endif
