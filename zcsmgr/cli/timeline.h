/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the last failover, move or start in a journal, and prints it as a timeline. */
#ifndef ZCSMGR_CLI_TIMELINE_H
#define ZCSMGR_CLI_TIMELINE_H

#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>

#include "output.h"

struct timeline {
	const json_t *records;	      /* oldest first, not owned */
	size_t first, acquired, last; /* indices of records: the first cause, ACQUIRED, the end */
	const char *service;
	const char *node; /* that acquired the service */
	double silence_s; /* the first record is about a node that was last heard so long before */
	bool active;	  /* the last record is ACTIVE */
};

/* The last one of that service, or of any if it is NULL. False: there is none in the journal. */
bool timeline_find(const json_t *records, const char *service, struct timeline *timeline);

/* Its records, for scripts; an empty array if there is none. */
json_t *timeline_records(const json_t *records, const char *service);

/* Whether a record between the first and the last concerns this service. */
bool timeline_has(const struct timeline *timeline, const json_t *record);

/* Seconds from the first sign of the outage; by the clock that no one can set, if the records have
 * it. */
double timeline_seconds(const struct timeline *timeline, size_t record);

/* Whether people are shown the record, too. */
bool timeline_tells(const struct timeline *timeline, size_t record);

enum { TIMELINE_SIZE = 512 };

/* "zimbra goes to braavos, 2026-11-26 03:09:15 (journal of braavos)". Returns text. */
const char *timeline_heading(const struct timeline *timeline, char text[TIMELINE_SIZE]);
/* "astapor is heard for the last time". NULL: the timeline begins with its first record. */
const char *timeline_opening(const struct timeline *timeline, char text[TIMELINE_SIZE]);
/* How long it took, or that it has not ended. */
enum output_style timeline_sum(const struct timeline *timeline, char text[TIMELINE_SIZE]);

void timeline_print(FILE *out, const struct timeline *timeline);

#endif
