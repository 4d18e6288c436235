/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long a server usually takes to come up, according to the event log. */
#ifndef ZCSMGR_USUAL_TIME_H
#define ZCSMGR_USUAL_TIME_H

#include <stdbool.h>

#include "journal.h"

/* Finds the median number of the latest events with the code, service, resource, server and start
 * of `like`. Those about other nodes count only if none is about its node. False: there is none. */
bool usual_time_find(const struct journal *journal, const struct journal_entry *like,
		     json_int_t *usual_ms);

#endif
