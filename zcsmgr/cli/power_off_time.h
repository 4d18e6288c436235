/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether a fence device has powered a node off fast enough for the fencing delay. */
#ifndef ZCSMGR_CLI_POWER_OFF_TIME_H
#define ZCSMGR_CLI_POWER_OFF_TIME_H

#include <jansson.h>

enum { POWER_OFF_TIME_SIZE = 512 };

/* Checks the last crash test of that node in the events. fencing: that object of the status. text
   gets the problem and its fix; it is empty if there is none. */
void power_off_time_judge(const json_t *records, const char *node, const json_t *fencing,
			  char text[POWER_OFF_TIME_SIZE]);

#endif
