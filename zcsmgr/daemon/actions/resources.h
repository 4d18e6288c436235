/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs the core's resource operations and fence agents through the executor. */
#ifndef ZCSMGR_RESOURCES_H
#define ZCSMGR_RESOURCES_H

#include "fence_memory.h"
#include "gateway.h"
#include "peer_macs.h"
#include "starts.h"
#include "watches.h"

/* Operations and fence agents that can run at the same time. */
enum { RESOURCES_ACTIONS = 3 * CONFIG_SERVICES + CORE_NODES };

struct resources {
	const struct context *context;
	struct facts *facts;
	struct fence_memory *fence_memory;
	struct gateway *gateway;
	const struct peer_macs *peer_macs;
	struct watches *watches;
	struct starts *starts;
	/* Operations and fence agents that the core waits for. */
	struct pending_action {
		uint64_t id; /* 0: unused */
		bool fence;
		uint32_t nodeid; /* the fencing target */
		bool held;	 /* waits until its service is orphan_free */
		bool cancelled;
		uint64_t began_ms;
		struct core_operation operation;
		char service[CONFIG_NAME_SIZE], resource[CONFIG_NAME_SIZE];
	} actions[RESOURCES_ACTIONS];
	/* The power status query that runs together with a gateway probe. Only two-node clusters
	 * probe, so there is at most one. */
	struct probed {
		uint64_t id; /* 0: none */
		bool ended;  /* the agent has exited; its outcome waits for the probe */
		uint64_t deadline_ms;
		enum outcome outcome;
		char text[FACTS_TEXT_SIZE];
	} probed;
	bool orphan_free[CONFIG_SERVICES]; /* no child of an earlier daemon is left */
	struct timer retry;
};

/* Call for a new core. Kills what an earlier daemon's children left running, and starts the
 * permanent monitors. */
void resources_begin(struct resources *resources);
void resources_run(struct resources *resources, const struct core_operation *operation);
void resources_cancel(struct resources *resources, uint64_t id);
void resources_fence(struct resources *resources, const struct core_fence *fence);
/* Whether a fence agent is running. */
bool resources_are_fencing(const struct resources *resources);
/* Whether a preflight check is running. */
bool resources_are_in_preflight(const struct resources *resources);
/* Call after a reload. Finds each operation's service and resource again by name, and restarts the
 * monitors. */
void resources_reloaded(struct resources *resources, const struct config *from);
void resources_close(struct resources *resources);

#endif
