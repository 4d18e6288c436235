/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What timeline_show.c needs of timeline.c. */
#ifndef ZCSMGR_CLI_TIMELINE_INTERNAL_H
#define ZCSMGR_CLI_TIMELINE_INTERNAL_H

#include "timeline.h"

/* What is printed as 0.0 s. Times are whole milliseconds, and this lies between two of them, so
   that floating-point errors decide no comparison. */
static const double rounding_s = 0.0495;

enum cause_kind {
	NO_CAUSE,
	FAILURE,
	SWITCHOVER,
	STOP,
	OTHER, /* does not decide whether it is a failover or a switchover */
};

const json_t *timeline_record_at(const struct timeline *timeline, size_t at);
/* The node that the event is about, or else the one that logged it. */
const char *timeline_subject_of(const json_t *record);
bool timeline_opens_outage(const json_t *record);
bool timeline_closes_outage(const json_t *record);
double timeline_seconds_between(const json_t *earlier, const json_t *later);
/* How many events of the timeline's service have that code. */
size_t timeline_count_own(const struct timeline *timeline, const char *code);
/* The first cause that this node knows. */
enum cause_kind timeline_find_cause(const struct timeline *timeline);
/* The loss of that node (NULL: of any) before the service was acquired; TIMELINE_NONE: none. */
size_t timeline_find_loss(const struct timeline *timeline, const char *node);

#endif
