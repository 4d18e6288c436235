/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_SERVICE_H
#define ZCSMGR_CORE_SERVICE_H

#include "model.h"

enum service_event {
	SERVICE_ACQUIRED,
	SERVICE_STEP_DONE,
	SERVICE_STEP_FAILED,
	SERVICE_RESOURCE_FAILED,
	SERVICE_REPAIRABLE_LOST,
	SERVICE_REPAIR_FAILED,
	SERVICE_MORE_WANTED,
	SERVICE_YIELD,
	SERVICE_EVENTS,
};

/* Runs the table's action for the event. `resource` is the one concerned, or CORE_NONE. */
void service_event(struct core *core, struct service *service, enum service_event event,
		   int resource, enum outcome outcome);

/* This node has acquired the service. */
void service_acquired(struct core *core, struct service *service, uint64_t epoch);
/* Another node has acquired the service while it runs on this node. */
void service_superseded(struct core *core, struct service *service);
/* If the service is active, probes whether all of its resources are still up. */
void service_check(struct core *core, struct service *service);
/* The first `height` resources are up, and stay up. */
void service_set_height(struct core *core, struct service *service, unsigned height);
/* The topmost resource that was up has stopped. */
void service_lower(struct core *core, struct service *service);
/* This node holds the service in that epoch. Stores the claim. */
void service_hold(struct core *core, struct service *service, uint64_t epoch);
/* Begins to stop, until only `goal` resources are up. */
void service_stop(struct core *core, struct service *service, unsigned goal, enum after_stop after);
/* The service is stopped: ends this node's claim. */
void service_release(struct core *core, struct service *service);

/* A restart in progress also covers a lower resource that has vanished meanwhile. */
void service_restart_lost(struct service *service);
/* A new daemon has found the service stopped: drops the stored claim. */
void service_found_stopped(struct core *core, struct service *service);
/* A new daemon has found the service partly up: stops all of it, under the stored claim. */
void service_found_partial(struct core *core, struct service *service);

#endif
