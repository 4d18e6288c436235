/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A service on one node: what happens in each phase on each event that can come in it.
 * A new daemon looks first what runs here (adoption.c), and begins with one of these phases.
 * docs/service.md is made from this file by docs/make-service.
 *
 * Events
 *   ACQUIRED         our acquire was delivered and stands
 *   STEP_DONE        the operation under way succeeded
 *   STEP_FAILED      it did not, or was killed at its deadline
 *   RESOURCE_FAILED  a resource that was up has failed
 *   MENDABLE_LOST    one has failed that can be brought back without touching what is above it
 *   MEND_FAILED      it could not be brought back
 *   MORE_WANTED      the operator, to whom the upper part of the stack was left, gives it back
 *   YIELD            the service must or had better leave this node, or another one has claimed it
 *
 * Actions, and the phases that they can lead to
 *   begin       STARTING                 store the claim, then start the first resource
 *   next        ACTIVE, STOPPING         start the next resource; after the last one it is active
 *   go_on       STARTING                 start what is above; what runs there already is taken over
 *   mend        -                        start the resource again, what is above it stays up
 *   mended      -                        ask the others whether they are still up
 *   recover     STOPPING                 restart it here, or give it up, as the restart policy says
 *   give_up     STOPPING                 end the operation under way, stop everything, release
 *   lower       STARTING, STOPPED        stop the next one below; at the goal restart or release
 *   insist      ACTIVE                   stop it again; in the end reset the node, or stay here
 *   deepen      -                        this stop goes all the way down and releases
 */
#ifndef ZCSMGR_CORE_SERVICE_TABLE_H
#define ZCSMGR_CORE_SERVICE_TABLE_H

/* clang-format off */
#define SERVICE_TABLE \
	/*   phase     event            action */ \
	CELL(STOPPED,  ACQUIRED,        begin) \
	CELL(STARTING, STEP_DONE,       next) \
	CELL(STARTING, STEP_FAILED,     recover) \
	CELL(STARTING, YIELD,           give_up) \
	CELL(ACTIVE,   STEP_DONE,       mended) \
	CELL(ACTIVE,   RESOURCE_FAILED, recover) \
	CELL(ACTIVE,   MENDABLE_LOST,   mend) \
	CELL(ACTIVE,   MEND_FAILED,     recover) \
	CELL(ACTIVE,   MORE_WANTED,     go_on) \
	CELL(ACTIVE,   YIELD,           give_up) \
	CELL(STOPPING, STEP_DONE,       lower) \
	CELL(STOPPING, STEP_FAILED,     insist) \
	CELL(STOPPING, YIELD,           deepen)
/* clang-format on */

#endif
