/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs the core's operations and fence agents by means of the executor. */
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
		uint32_t nodeid; /* of the node whose fence agent it is */
		bool held;	 /* it waits until executor_sweep() has succeeded */
		struct core_operation operation;
		char service[CONFIG_NAME_SIZE], resource[CONFIG_NAME_SIZE];
	} flights[RESOURCES_FLIGHTS];
	/* The status request beside which the clients' network is probed. That is done only with
	   two nodes, so there is one at most. */
	struct probed {
		uint64_t id; /* 0: none */
		bool ended;  /* the agent has; its outcome waits for the probe's result */
		uint64_t deadline_ms;
		enum outcome outcome;
		char text[FACTS_TEXT_SIZE];
	} probed;
	bool swept[CONFIG_SERVICES];
	struct timer sweep;
};

/* To be called for a new core: kills what an earlier daemon's children left running, and starts
   the watches that always run. 0, or -1. */
int resources_open(struct daemon *daemon);
void resources_run(struct daemon *daemon, const struct core_operation *operation);
void resources_cancel(struct daemon *daemon, uint64_t id);
void resources_fence(struct daemon *daemon, const struct core_fence *fence);
/* Whether a fence agent is at work. */
bool resources_are_fencing(const struct resources *resources);
/* Another configuration is in force: finds each operation's service and resource again by its name,
   and starts their watches. */
void resources_carry(struct daemon *daemon, const struct config *from);
void resources_close(struct daemon *daemon);

#endif
