/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long a step of a service has taken until now, and how long it usually takes. */
#ifndef ZCSMGR_CLI_STEP_TIME_H
#define ZCSMGR_CLI_STEP_TIME_H

#include <jansson.h>
#include <stdbool.h>

enum { STEP_TIME_SIZE = 128 };

/* From the events in the event log: ", for 12 s, usually 1 min 35 s [##--------]", or nothing if
   they do not have the step. */
void step_time_describe(const json_t *records, const char *service, const char *resource,
			bool start, double now, char text[STEP_TIME_SIZE]);

/* Adds " [####------]": how much is done, 0 to 1. */
void step_time_bar(char *text, size_t size, double done);

#endif
