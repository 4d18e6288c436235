/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Calls systemd over D-Bus. Both may restart or hang at any time, so a call reconnects and retries
 * until it gets a reply or reaches its deadline.
 */
#ifndef ZCSMGR_SYSTEMD_BUS_H
#define ZCSMGR_SYSTEMD_BUS_H

#include <stdbool.h>
#include <stdint.h>
#include <systemd/sd-bus.h>

#include "config.h"

#define SYSTEMD_MANAGER "org.freedesktop.systemd1.Manager"
#define SYSTEMD_UNIT	"org.freedesktop.systemd1.Unit"
#define SYSTEMD_SERVICE "org.freedesktop.systemd1.Service"

struct systemd_bus {
	sd_bus *bus;	      /* NULL: not connected */
	uint64_t deadline_ms; /* of calls */
	unsigned connections; /* count so far; a subscription is valid for one connection only */
	bool unreachable;     /* the last call got no answer from systemd */
	bool not_loaded;      /* the last call has failed because its unit is not loaded */
	bool is_impatient;    /* a bus that is not running is awaited only briefly */
	bool every_job;	      /* the end of any job counts as a change */
	char error[160];      /* why the last call has failed */
	char job[64];	      /* the object path of the awaited job */
	char result[16];      /* of that job: "done", "failed", ...; "": none received yet */
	const char *unit;     /* the end of any job of this unit counts as a change; NULL: none */
	bool unit_job_done;   /* the last of these jobs has succeeded */
};

/* Calls a method of the manager, with arguments as for sd_bus_message_append(). NULL: it failed. */
sd_bus_message *systemd_bus_call(struct systemd_bus *bus, const char *method, const char *types,
				 ...);

/* The same with arguments that write() appends, anew for each attempt. */
sd_bus_message *systemd_bus_compose(struct systemd_bus *bus, const char *method,
				    void (*write)(sd_bus_message *message, const void *data),
				    const void *data);

/* Gets a property of a unit, or of the manager (NULL). The answer can be read as a value of that
   type; NULL: it failed. */
sd_bus_message *systemd_bus_get(struct systemd_bus *bus, const char *unit, const char *interface,
				const char *property, const char *type);
/* The same for a string; "" on failure. */
void systemd_bus_get_text(struct systemd_bus *bus, const char *unit, const char *interface,
			  const char *property, char *text, size_t size);

/* Whether the node is shutting down. systemd then stops all units, and zcsmgr hands over its
   services. */
bool systemd_bus_is_shutdown(struct systemd_bus *bus);

/* Subscribes to the state changes of a unit. */
void systemd_bus_follow(struct systemd_bus *bus, const char *unit);

/*
 * Waits until a subscribed unit changes (which sets *changed), the job ends, the connection is
 * lost, or until_ms is reached. Returns false if the other end of fd (-1: none) is closed.
 */
bool systemd_bus_wait(struct systemd_bus *bus, int fd, uint64_t until_ms, bool *changed);

void systemd_bus_close(struct systemd_bus *bus);

#endif
