/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the last failover, move or start in the event log, and prints it as a timeline. */
#ifndef ZCSMGR_CLI_TIMELINE_H
#define ZCSMGR_CLI_TIMELINE_H

#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>

#include "output.h"

struct timeline {
	const json_t *records;	      /* events, oldest first; not owned */
	size_t first, acquired, last; /* indices of the first sign, of ACQUIRED, and of the end */
	const char *service;
	const char *node; /* that acquired the service */
	/* If silence_s > 0, the lost node's last heartbeat came that long before the first event.
	 */
	double silence_s;
	const char *silent_node;
	bool active; /* the last event is ACTIVE */
};

/* Finds the last timeline of that service, or of any if it is NULL. False: there is none. */
bool timeline_find(const json_t *records, const char *service, struct timeline *timeline);

/* Counts from the last heartbeat of that node (NULL: of any), if the timeline has its loss. Events
 * before the heartbeat get negative times. */
void timeline_begin_at_heartbeat(struct timeline *timeline, const char *node);

/* Returns all its events, hidden ones too, for scripts; an empty array if there is none. */
json_t *timeline_records(const json_t *records, const char *service);

/* Whether an event concerns the timeline's service, or the whole cluster. */
bool timeline_has(const struct timeline *timeline, const json_t *record);

/* Seconds from the first sign of the outage; by the monotonic clock, if the events have it. */
double timeline_seconds(const struct timeline *timeline, size_t record);

/* Whether an event is internal to the daemon. Timelines and the progress of commands hide it. */
bool timeline_is_bookkeeping(const json_t *record);
/* Whether an event reports the progress of a resource's start, which goes on. */
bool timeline_is_within_step(const json_t *record);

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
