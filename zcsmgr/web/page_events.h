/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The event log on the status page. */
#ifndef ZCSMGR_WEB_PAGE_EVENTS_H
#define ZCSMGR_WEB_PAGE_EVENTS_H

#include <jansson.h>
#include <stdio.h>

/* Returns a new array of the latest events that are of interest to people, newest first. */
json_t *page_events_choose(const json_t *records);

/* Lists the result of page_events_choose(). */
void page_events_write_recent(FILE *out, const json_t *recent);

/* Shows the open or the last outage as a timeline, if there is one. */
void page_events_write_timeline(FILE *out, const json_t *records);

#endif
