/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs a fence agent by its standard interface: the action and all options are name=value lines on
   standard input. Exit code 0 means success; `status` exits with 0 for on and 2 for off. */
#ifndef ZCSMGR_AGENT_H
#define ZCSMGR_AGENT_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "config.h"

enum agent_action {
	AGENT_ON,
	AGENT_OFF,
	AGENT_REBOOT,
	/* `off` alone, after `status` has said off. fence_xvm and fence_virt also say that of a
	   machine that they cannot find, but then their `off` fails. */
	AGENT_CONFIRM_OFF,
};

/* Lets another process end a call. It lies in shared memory, and is zeroed before the call. */
struct agent_stop {
	atomic_bool requested;
	atomic_int group; /* process group of the running agent; 0: none */
};

/* Kills the call's agent with its process group, and keeps the call from starting another. */
void agent_stop(struct agent_stop *stop);

/*
 * Switches the node on, or off and then waits until the agent's `status` says off, or reboots it
 * and asks for no status. Blocks for up to the configured timeout per call, so run it in a child
 * process. Returns whether it is certain; if not, text says what the agent said.
 * An agent that is still giving the order at until_ms of monotonic_ms() is killed; 0: no such
 * limit. stop may be NULL.
 */
bool agent_fence(const struct fencing_config *fencing, enum agent_action action, uint64_t until_ms,
		 struct agent_stop *stop, char *text, size_t text_size);

/* Runs the agent's `status`. Returns 1 for on, 0 for off, or -1 if there is no answer; text says
   it, or why there is none. */
int agent_status(const struct fencing_config *fencing, char *text, size_t text_size);
int agent_stoppable_status(const struct fencing_config *fencing, struct agent_stop *stop,
			   char *text, size_t text_size);

/* A child that calls agent_status() gets so much longer than the agent: the agent's own deadline
   comes first, and tells better what went wrong. */
enum { AGENT_STATUS_SLACK_MS = 3000 };

#endif
