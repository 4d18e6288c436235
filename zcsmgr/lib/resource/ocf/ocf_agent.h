/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds an OCF resource agent and runs it, by the OCF resource agent API 1.1. */
#ifndef ZCSMGR_RESOURCE_OCF_AGENT_H
#define ZCSMGR_RESOURCE_OCF_AGENT_H

#include <stdbool.h>

#include "driver.h"

enum { OCF_MESSAGE_SIZE = 200, OCF_PATH_SIZE = CONFIG_PATH_SIZE + 2 * CONFIG_NAME_SIZE + 16 };

/* The exit codes of agents; 190 and 191 are Pacemaker's. */
enum ocf_code {
	OCF_SUCCESS = 0,
	OCF_FAILED = 1,
	OCF_WRONG_OPTIONS = 2,
	OCF_UNKNOWN_ACTION = 3,
	OCF_NOT_ALLOWED = 4,
	OCF_NOT_INSTALLED = 5,
	OCF_NOT_CONFIGURED = 6,
	OCF_NOT_RUNNING = 7,
	OCF_PROMOTED = 8,
	OCF_FAILED_PROMOTED = 9,
	OCF_DEGRADED = 190,
	OCF_DEGRADED_PROMOTED = 191,
};

struct ocf_call {
	const char *action;
	uint32_t timeout_ms;
	uint32_t interval_ms; /* monitor: 0 for a probe, when the resource may be down */
	bool lasting;	      /* processes that the agent leaves are the resource, and stay */
	const char *cgroup;   /* the cgroup for these processes, or NULL */
};

/* The root directory of agents: $OCF_ROOT, or /usr/lib/ocf. */
const char *ocf_agent_root(void);

/* Writes the agent's path. If there is no such agent, returns false, and why suggests similar
   names. */
bool ocf_agent_find(const struct ocf_config *ocf, char path[OCF_PATH_SIZE], char *why, size_t size);

/*
 * Runs the agent. Returns its exit code, or a code of program.h. Also writes a message with the
 * meaning of the code and the agent's reason: "monitor: not running (7): no such process". On a
 * timeout, the agent and all its children are killed.
 */
int ocf_agent_run(const struct driver_context *context, const struct ocf_call *call,
		  char message[OCF_MESSAGE_SIZE]);

/* Reads the agent's metadata, and discards its stderr. Returns the same as ocf_agent_run(). */
int ocf_agent_metadata(const struct driver_context *context, char *xml, size_t size);

/* Whether this exit code of `monitor` means that the resource is running. */
bool ocf_agent_is_up(int code);

/* For `check`: validates the configuration with the agent's metadata and its validate-all
   action. */
void ocf_validate(struct driver_context *context, struct driver_report *report);

#endif
