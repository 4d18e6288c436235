/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs the `checks` of a systemd or OCF resource once. Only a command check forks. */
#ifndef ZCSMGR_RESOURCE_HEALTH_CHECKS_H
#define ZCSMGR_RESOURCE_HEALTH_CHECKS_H

#include "driver.h"
#include "health_listeners.h"

enum {
	HEALTH_NAME_SIZE = 64,
	HEALTH_TEXT_SIZE = 192,
};

/* From good to bad. The state of a resource is the worst of its checks. */
enum health_state {
	HEALTH_PASSED,
	HEALTH_BUSY, /* the server works, but rejects clients or keeps them waiting */
	HEALTH_NOT_READY,
	HEALTH_TIMED_OUT,
	HEALTH_FAILED,
};

/* What the last run found; all zero at first. */
struct health_memory {
	struct health_sockets silent[CONFIG_HEALTH_CHECKS]; /* of the servers that timed out */
};

/* Names a check for messages: "smtp port 25", "command check-app". */
void health_checks_name(const struct health_check_config *check, char name[HEALTH_NAME_SIZE]);

/* Returns by end_ms. text names the checks that have not passed: "smtp port 25 (refused)". */
enum health_state health_checks_run(const struct driver_context *context,
				    struct health_memory *memory, uint64_t end_ms,
				    char text[HEALTH_TEXT_SIZE]);

#endif
