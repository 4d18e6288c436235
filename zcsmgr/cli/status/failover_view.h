/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads and shows the daemon's answer to "would failover work now?" (ANSWER in control.h). */
#ifndef ZCSMGR_CLI_FAILOVER_VIEW_H
#define ZCSMGR_CLI_FAILOVER_VIEW_H

#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>

enum { FAILOVER_REASON_SIZE = 512 };

/* object: a service of the status, or one of its nodes. question: "failover" or "switchover". If
   the answer is no, text is the first reason. */
bool failover_view_ready(const json_t *object, const char *question,
			 char text[FAILOVER_REASON_SIZE]);

/* The first reason why an active service would not fail over. NULL: it would, or need not. */
const char *failover_view_obstacle(const json_t *service);

/* Prints a line for each such reason, with the services that it concerns. */
void failover_view_print(FILE *out, const json_t *status);

/* Shows on standard error which services go down if that node is powered off by command. False: one
   of its services would not start elsewhere. */
bool failover_view_show_waiting(const json_t *status, const char *node);

#endif
