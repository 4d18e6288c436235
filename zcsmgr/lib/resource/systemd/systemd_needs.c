/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "systemd_needs.h"

#include <stdio.h>

#include "clocks.h"
#include "systemd_unit.h"

enum {
	ANSWER_MS = 20 * 1000,		/* a daemon-reload takes seconds on a busy host */
	SLEEP_MS = 24 * 60 * 60 * 1000, /* the bus needs some deadline */
};

static const char *first_missing(const struct service_config *service,
				 const struct systemd_units *units)
{
	for (unsigned i = 0; i < service->needs_count; i++)
		if (units->of[i].state != SYSTEMD_UP)
			return service->needs[i];
	return "";
}

void systemd_watch_needs(struct driver_context *context)
{
	const struct service_config *service = context->service;
	/* The first signal of a unit that was not loaded is not a change. */
	struct systemd_bus bus = {.every_job = true};
	struct systemd_units units = {.count = service->needs_count};
	const char *reported = NULL, *missing;

	for (unsigned i = 0; i < service->needs_count; i++)
		snprintf(units.of[i].name, sizeof(units.of[i].name), "%s", service->needs[i]);
	do {
		bus.deadline_ms = monotonic_ms() + ANSWER_MS;
		if (systemd_unit_refresh(&bus, &units) != 0)
			break;
		missing = first_missing(service, &units);
		if (missing != reported && context->tell_line(context, missing) != 0)
			break;
		reported = missing;
	} while (systemd_unit_wait(&bus, context->fd, monotonic_ms() + SLEEP_MS));
	systemd_bus_close(&bus);
}
