/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Talks with systemd over D-Bus. Both may restart or hang at any time. So a call connects anew and
 * asks again until it is answered, but not beyond its deadline.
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
	unsigned connections; /* made so far; a unit is followed on one of them only */
	bool unreachable;     /* the last call got no answer from systemd */
	bool every_job;	      /* the end of any job counts as a change */
	char error[160];      /* why the last call has failed */
	char job[64];	      /* the job that is awaited, and how it has ended: */
	char result[16];      /* "done", "failed", ...; "": it has not, or nobody heard it */
};

/* Calls a method of the manager, with arguments as for sd_bus_message_append(). NULL: it failed. */
sd_bus_message *systemd_bus_call(struct systemd_bus *bus, const char *method, const char *types,
				 ...);

/* The same with a list of names as the only argument, which NULL ends. */
sd_bus_message *systemd_bus_list(struct systemd_bus *bus, const char *method, char **names);

/* Asks for a property of a unit, or of the manager (NULL). The answer can be read as a value of
   that type; NULL: it failed. */
sd_bus_message *systemd_bus_get(struct systemd_bus *bus, const char *unit, const char *interface,
				const char *property, const char *type);
/* The same for a text; "" if it failed. */
void systemd_bus_get_text(struct systemd_bus *bus, const char *unit, const char *interface,
			  const char *property, char *text, size_t size);

/* Whether the host is being shut down. Then systemd stops all units, and zcsmgr is told to hand
   over. */
bool systemd_bus_is_shutdown(struct systemd_bus *bus);

/* From now on systemd tells when that unit changes. */
void systemd_bus_follow(struct systemd_bus *bus, const char *unit);

/*
 * Waits until a unit that is followed has changed, which *changed then says, or the job has ended,
 * or the connection is lost, but not beyond until_ms. False: the other end of fd (-1: none) is
 * closed.
 */
bool systemd_bus_wait(struct systemd_bus *bus, int fd, uint64_t until_ms, bool *changed);

void systemd_bus_close(struct systemd_bus *bus);

#endif
