/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs a fence agent by its standard interface: the action and all options are name=value lines on
   standard input. Exit code 0 means success; `status` exits with 0 for on and 2 for off. */
#ifndef ZCSMGR_AGENT_H
#define ZCSMGR_AGENT_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

#include "config.h"

enum agent_action {
	AGENT_ON,
	AGENT_OFF,
	AGENT_REBOOT,
	/* Only `off`, after `status` has reported off. fence_xvm and fence_virt also report off for
	 * a machine that they cannot find, but then their `off` fails. */
	AGENT_CONFIRM_OFF,
};

/* Agents of the fence-agents package print whether their `off` has changed anything. */
enum agent_result {
	AGENT_FAILED,
	AGENT_SUCCEEDED, /* and printed neither of the following */
	AGENT_POWERED_OFF,
	AGENT_WAS_OFF,
};

/* Lets another process abort a call. Lives in shared memory, and is zeroed before the call. */
struct agent_stop {
	atomic_bool requested;
	atomic_int group; /* process group of the running agent; 0: none */
};

/* Kills the call's agent with its process group, and keeps the call from starting another. */
void agent_stop(struct agent_stop *stop);

/*
 * Powers the node on; or powers it off and waits until `status` reports off; or reboots it without
 * a status query. Blocks for up to the configured timeout per agent call, so run it in a child.
 * Fails unless success is certain; text then has the agent's output. An agent that is still
 * sending the request at until_ms (monotonic_ms()) is killed; 0: no such limit. stop may be NULL.
 */
enum agent_result agent_fence(const struct fencing_config *fencing, enum agent_action action,
			      uint64_t until_ms, struct agent_stop *stop, char *text,
			      size_t text_size);

/* Runs the agent's `status`. Returns 1 for on, 0 for off, or -1 on failure. text has the result or
 * the error. */
int agent_status(const struct fencing_config *fencing, char *text, size_t text_size);
int agent_stoppable_status(const struct fencing_config *fencing, struct agent_stop *stop,
			   char *text, size_t text_size);

/* Extra time for a child that calls agent_status(). The agent's own timeout then expires first, and
 * gives the better error message. */
enum { AGENT_STATUS_SLACK_MS = 3000 };

#endif
