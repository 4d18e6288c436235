/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Advice on the settings that shorten the downtime, or that a slow fence device needs. */
#ifndef ZCSMGR_CLI_TUNING_H
#define ZCSMGR_CLI_TUNING_H

#include <jansson.h>

#include "host_cluster.h"

struct tuning {
	struct config *config; /* NULL: this user may not read it */
	struct host_cluster cluster;
};

enum { TUNING_SIZE = 384 };

/* Reads the configuration that the status names, and that of corosync. */
void tuning_open(struct tuning *tuning, const json_t *status);
void tuning_close(struct tuning *tuning);

/* The advice for a part (see outage.c) that took so long after that node was lost. Returns text;
   it is empty if there is nothing to gain. */
const char *tuning_advice(const struct tuning *tuning, const char *part, const char *node,
			  double seconds, char text[TUNING_SIZE]);

enum { TUNING_PROBLEM_SIZE = 512 };

/* Checks whether the last crash test powered that node off fast enough for the fencing delay.
   fencing: that object of the status. text gets the problem and its fix; it is empty if there is
   none. */
void tuning_check_power_off(const json_t *records, const char *node, const json_t *fencing,
			    char text[TUNING_PROBLEM_SIZE]);

#endif
