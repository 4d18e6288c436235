/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state machine of a service on one node: the action for each phase and event.
 * A new daemon first probes the resources (adoption.c), and then enters one of these phases.
 * A section of docs/dev/design.md is made from this file by docs/make-service.
 *
 * Events
 *   ACQUIRED         our acquire message was delivered, and the claim is valid
 *   STEP_DONE        the operation in progress succeeded
 *   STEP_FAILED      the operation failed, or was killed at its deadline
 *   RESOURCE_FAILED  a resource that was up has failed
 *   REPAIRABLE_LOST  a resource has failed that can be repaired without stopping those above it
 *   REPAIR_FAILED    the repair in place failed
 *   MORE_WANTED      the operator hands the upper part of the stack back, or a reload adds to it
 *   YIELD            the service must or should leave this node, or another node has claimed it
 *
 * Actions, and the phases that they can lead to
 *   begin         STARTING           store the claim, then start the first resource
 *   next          ACTIVE, STOPPING   start the next resource; after the last, become active
 *   start_higher  STARTING           start the higher resources, adopting those that run
 *   repair        -                  start the resource again; those above it stay up
 *   repaired      -                  probe the other resources
 *   recover       STOPPING, ACTIVE   restart here or release by policy; skip an optional resource
 *   give_up       STOPPING           cancel the operation in progress, stop everything, release
 *   stop_next     STARTING, STOPPED  stop the next resource; at the goal, restart or release
 *   retry_stop    ACTIVE             retry the stop; finally self-fence, or stay on this node
 *   stop_all      -                  extend the stop to the whole stack, then release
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
	CELL(ACTIVE,   STEP_DONE,       repaired) \
	CELL(ACTIVE,   RESOURCE_FAILED, recover) \
	CELL(ACTIVE,   REPAIRABLE_LOST, repair) \
	CELL(ACTIVE,   REPAIR_FAILED,   recover) \
	CELL(ACTIVE,   MORE_WANTED,     start_higher) \
	CELL(ACTIVE,   YIELD,           give_up) \
	CELL(STOPPING, STEP_DONE,       stop_next) \
	CELL(STOPPING, STEP_FAILED,     retry_stop) \
	CELL(STOPPING, YIELD,           stop_all)
/* clang-format on */

#endif
