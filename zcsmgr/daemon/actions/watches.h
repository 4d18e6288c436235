/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Decides which resources are monitored, and passes the monitors' results to the core. */
#ifndef ZCSMGR_WATCHES_H
#define ZCSMGR_WATCHES_H

#include "reach.h"
#include "watches_leftovers.h"
#include "watches_needs.h"

struct watches {
	const struct context *context;
	struct facts *facts;
	const struct reach *reach;
	struct watches_needs *needs;
	struct watches_leftovers *leftovers;
	/* Whether the service's file OPERATION_MAINTENANCE exists. */
	enum { MARK_UNKNOWN, MARK_ABSENT, MARK_PRESENT } maintenance[CONFIG_SERVICES];
};

/* Monitors the service's resources that are up, and those that are always monitored. */
void watches_begin(struct watches *watches, int service);
/* Call after a resource has started, with the driver's message. */
void watches_after_start(struct watches *watches, int service, int resource, const char *text);
/* Call before a resource is stopped. Ends its monitor, unless it is always monitored. */
void watches_before_stop(struct watches *watches, int service, int resource);
/* Ends all monitors. */
void watches_end(struct watches *watches);
/* Call after each step of the core. Tells the monitors which services are in maintenance mode. */
void watches_follow(struct watches *watches, const struct core_status *status);
/* Callbacks of the executor. */
void watches_repair(void *data, int service, const char *text);
void watches_verdict(void *data, int service, int resource, enum verdict verdict, const char *text,
		     unsigned flags);
void watches_storage(void *data, int service, int resource, const struct storage *storage);
void watches_line(void *data, int service, int resource, const char *line);

#endif
