/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The code that runs in the executor's children. Each function is the run() of a process_task. */
#ifndef ZCSMGR_EXECUTOR_WORK_H
#define ZCSMGR_EXECUTOR_WORK_H

#include <stdbool.h>
#include <stdint.h>

#include "config.h"
#include "driver.h"
#include "executor.h"

struct executor_work {
	const char *node;
	const struct service_config *service;
	struct executor_order order; /* the first operation; the child may be sent more */
	const char *payload_cgroup;  /* NULL: none */
	/* For fencing: the node to power on or off. */
	const struct config *config;
	char lost[CONFIG_NAME_SIZE]; /* a copy: the child may not have the memory of the name */
	bool on;
	uint64_t until_ms;
	/* For executor_call(); all others are empty then. */
	void (*call)(int fd, void *data);
	void *data;
};

/* data is a struct executor_work. */
void executor_work_operation(int fd, void *data); /* reports one outcome per operation */
void executor_work_watch(int fd, void *data);	  /* reports verdicts and storage */
void executor_work_fence(int fd, void *data);	  /* reports OUTCOME_OK or OUTCOME_FAILED */

/* The context for a driver that runs in a child and reports on fd. */
struct driver_context executor_work_context(const struct executor_work *child, int fd);

#endif
