/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state of a unit and of its parts: the units with PartOf= or BindsTo= that unit, or one of
 * these, which systemd stops with it. A target has no process of its own, nor has a service such as
 * Debian's nfs-server.service. They stay active when all that they have started is dead, so their
 * parts count, too.
 *
 * A trigger is a socket, timer or path unit that starts one of them.
 */
#ifndef ZCSMGR_SYSTEMD_UNIT_H
#define ZCSMGR_SYSTEMD_UNIT_H

#include "driver.h"
#include "systemd_bus.h"

enum {
	SYSTEMD_PARTS = 32,			 /* further parts are ignored */
	SYSTEMD_UNITS = 2 * (1 + SYSTEMD_PARTS), /* with triggers */
};

struct systemd_unit {
	char name[CONFIG_PATH_SIZE]; /* the real name, even if an alias is configured */
	unsigned connection;	     /* that has the subscription; 0: none */
	char load[16];		     /* "loaded", "not-found", "masked", ... */
	char active[16], sub[24];    /* as `systemctl status` shows them: "active", "running" */
	bool has_job;
	enum {
		SYSTEMD_DOWN,
		SYSTEMD_UP,
		SYSTEMD_STARTING, /* also while systemd waits to restart it */
		SYSTEMD_STOPPING, /* or a job will change it in a moment */
	} state;
};

struct systemd_units {
	unsigned count;			       /* 0: not known */
	unsigned triggers;		       /* how many of them, at the end, are triggers */
	struct systemd_unit of[SYSTEMD_UNITS]; /* first the resource's unit */
};

/* Queries the unit and its parts. Returns -1 if systemd does not reply, with the reason in
   bus->error. *units must be zeroed before the first call. */
int systemd_unit_query(struct systemd_bus *bus, const char *name, struct systemd_units *units);
/* The same, and their triggers. */
int systemd_unit_query_all(struct systemd_bus *bus, const char *name, struct systemd_units *units);
/* A cheaper query, of the units that the last query found. */
int systemd_unit_refresh(struct systemd_bus *bus, struct systemd_units *units);

/*
 * Waits until a unit changes, the bus's job ends, or until_ms is reached. Consumes all pending
 * signals, because systemd sends many for each change and every query costs several calls. Returns
 * false if the other end of fd (-1: none) is closed.
 */
bool systemd_unit_wait(struct systemd_bus *bus, int fd, uint64_t until_ms);

bool systemd_unit_is_among(const struct systemd_units *units, const char *name);

/* Whether processes are in the unit's cgroup. KillMode=process and SendSIGKILL=no leave them there
   when the unit stops. Also true if that is not known. */
bool systemd_unit_has_processes(struct systemd_bus *bus, const struct systemd_unit *unit);

/* Only a service has a Result, and limits of its own. */
bool systemd_unit_is_service(const struct systemd_unit *unit);

/* A part that has failed, of a unit that has no process of its own; else NULL. */
const struct systemd_unit *systemd_unit_failed_part(const struct systemd_units *units);

/* Whether the unit cannot be started at all. If so, text gets the reason and the fix. */
bool systemd_unit_is_unusable(const struct systemd_unit *unit, char *text, size_t size);

/* Sets context->text to systemd's reason why the unit is not up, and the command for details. */
void systemd_unit_explain(struct systemd_bus *bus, const struct systemd_unit *unit,
			  struct driver_context *context);

void systemd_validate(struct driver_context *context, struct driver_report *report);
void systemd_validate_dangers(struct driver_context *context, struct driver_report *report);
enum verdict systemd_monitor(struct driver_context *context);
void systemd_watch(struct driver_context *context);
void systemd_watch_leftover(struct driver_context *context);

#endif
