/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds the last outage of a service in the event log, and prints it as a timeline. An outage lasts
 * from the last moment of service until the service is served again, whatever happens in between.
 * The daemon logs both moments (daemon/events/outages.h). In the event log of an older daemon, they
 * are the first cause after the service was last active, and the next ACTIVE.
 */
#ifndef ZCSMGR_CLI_TIMELINE_H
#define ZCSMGR_CLI_TIMELINE_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "output.h"

#define TIMELINE_NONE SIZE_MAX

/* All pointers are into records. */
struct timeline {
	const json_t *records; /* events, oldest first; not owned */
	size_t first, last;    /* indices */
	size_t acquired;       /* of the last ACQUIRED; TIMELINE_NONE: there is none */
	const json_t *outage;  /* the newest OUTAGE* event; NULL in an older daemon's log */
	const json_t *missed;  /* a later ACTIVE of another node; NULL: none */
	const char *service;
	const char *from; /* the node that served before; NULL: unknown */
	const char *node; /* that serves afterwards, or has acquired the service; "": none */
	double lead_s;	  /* from the beginning to the first event; negative if that is its cause */
	bool active;	  /* the outage has ended, with the last event */
};

/* Finds the last timeline of that service, or of any if it is NULL. An open outage comes first.
 * False: there is none. */
bool timeline_find(const json_t *records, const char *service, struct timeline *timeline);

/* Counts from the last heartbeat of that node (NULL: of any), if the timeline has its loss. Events
 * before the heartbeat get negative times. */
void timeline_begin_at_heartbeat(struct timeline *timeline, const char *node);

/* Returns all its events, hidden ones too, for scripts; an empty array if there is none. */
json_t *timeline_records(const json_t *records, const char *service);

/* Whether an event concerns the timeline's service, or the whole cluster. */
bool timeline_has(const struct timeline *timeline, const json_t *record);

/* Seconds from the beginning of the outage; by the monotonic clock, if the events have it. */
double timeline_seconds(const struct timeline *timeline, size_t record);

/* Whether an event is internal to the daemon. Timelines and the progress of commands hide it. */
bool timeline_is_bookkeeping(const json_t *record);
/* Whether an event reports the progress of a resource's start, which goes on. */
bool timeline_is_within_step(const json_t *record);

/* The end of a problem has the problem's level, for the alerts, but is good news. */
enum output_style timeline_style(const json_t *record);

/* Whether the event is shown to people. */
bool timeline_tells(const struct timeline *timeline, size_t record);

enum { TIMELINE_SIZE = 512 };

/* "zimbra: failover to braavos, 2026-11-26 03:09:15 (event log of braavos)". Returns text. */
const char *timeline_heading(const struct timeline *timeline, char text[TIMELINE_SIZE]);
/* "last heartbeat from astapor". NULL: the timeline begins with its first event. */
const char *timeline_opening(const struct timeline *timeline, char text[TIMELINE_SIZE]);
/* How long it took, or that it has not ended. */
enum output_style timeline_sum(const struct timeline *timeline, char text[TIMELINE_SIZE]);

void timeline_print(FILE *out, const struct timeline *timeline);

#endif
