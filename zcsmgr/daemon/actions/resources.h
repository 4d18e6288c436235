/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs the core's resource operations and fence agents through the executor. */
#ifndef ZCSMGR_RESOURCES_H
#define ZCSMGR_RESOURCES_H

#include <stdbool.h>
#include <stdint.h>

#include "config.h"
#include "core.h"
#include "facts.h"
#include "operation.h"
#include "timer.h"

/* Operations and fence agents that can run at the same time. */
enum { RESOURCES_FLIGHTS = 2 * CONFIG_SERVICES + CORE_NODES };

struct daemon;

struct resources {
	/* Operations and fence agents that the core waits for. */
	struct flight {
		uint64_t id; /* 0: unused */
		bool fence;
		uint32_t nodeid; /* the fencing target */
		bool held;	 /* it waits until executor_sweep() has succeeded */
		bool cancelled;
		uint64_t began_ms;
		struct core_operation operation;
		char service[CONFIG_NAME_SIZE], resource[CONFIG_NAME_SIZE];
	} flights[RESOURCES_FLIGHTS];
	/* The power status query that runs together with a gateway probe. Only two-node clusters
	 * probe, so there is at most one. */
	struct probed {
		uint64_t id; /* 0: none */
		bool ended;  /* the agent has exited; its outcome waits for the probe */
		uint64_t deadline_ms;
		enum outcome outcome;
		char text[FACTS_TEXT_SIZE];
	} probed;
	bool swept[CONFIG_SERVICES];
	struct timer sweep;
};

/* Call for a new core. Kills what an earlier daemon's children left running, and starts the
 * permanent monitors. Returns 0 or -1. */
int resources_open(struct daemon *daemon);
void resources_run(struct daemon *daemon, const struct core_operation *operation);
void resources_cancel(struct daemon *daemon, uint64_t id);
void resources_fence(struct daemon *daemon, const struct core_fence *fence);
/* Whether a fence agent is running. */
bool resources_are_fencing(const struct resources *resources);
/* Call after a reload. Finds each operation's service and resource again by name, and restarts the
 * monitors. */
void resources_carry(struct daemon *daemon, const struct config *from);
void resources_close(struct daemon *daemon);

#endif
