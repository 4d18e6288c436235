/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Monitors a unit that should be down, on a standby. Sleeps until systemd sends a signal. */
#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "clocks.h"
#include "systemd_unit.h"

enum {
	ANSWER_MS = 2000,
	RETRY_MS = 30 * 1000,		/* if systemd does not answer */
	SLEEP_MS = 24 * 60 * 60 * 1000, /* the bus needs some deadline */
};

/* A job that waits for an inactive unit does not make it run. */
static const struct systemd_unit *find_running(const struct systemd_units *units)
{
	for (unsigned i = 0; i < units->count; i++) {
		const struct systemd_unit *unit = &units->of[i];

		if (unit->state == SYSTEMD_UP || unit->state == SYSTEMD_STARTING ||
		    strcmp(unit->active, "deactivating") == 0)
			return unit;
	}
	return NULL;
}

static int report_leftover(struct driver_context *context, const struct systemd_units *units)
{
	const struct systemd_unit *unit = find_running(units);
	char line[DRIVER_LINE] = "";

	if (unit)
		snprintf(line, sizeof(line),
			 "%.200s was started outside of zcsmgr: `systemctl stop '%.200s'`",
			 unit->name, unit->name);
	return context->tell_line(context, line);
}

void systemd_watch_leftover(struct driver_context *context)
{
	/* systemd knows a part of the unit only while that part is loaded. So the parts that are
	   followed may not be all, and any job may have started another. */
	struct systemd_bus bus = {.every_job = true};
	struct systemd_units units = {0};
	bool goes_on = true;

	while (goes_on) {
		bus.deadline_ms = monotonic_ms() + ANSWER_MS;
		if (systemd_unit_query(&bus, context->resource->systemd.unit, &units) != 0)
			goes_on = poll(&(struct pollfd){.fd = context->fd}, 1, RETRY_MS) <= 0;
		else
			goes_on = report_leftover(context, &units) == 0 &&
				  systemd_unit_wait(&bus, context->fd, monotonic_ms() + SLEEP_MS);
	}
	systemd_bus_close(&bus);
}
