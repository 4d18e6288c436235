/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Collects all reasons in one list: those of the core, and the problems of resources, disks, nodes
 * and the daemon. `why` shows the lines of one service; `attention` has all lines of level notice
 * or higher.
 */
#ifndef ZCSMGR_EXPLAIN_H
#define ZCSMGR_EXPLAIN_H

#include <jansson.h>

#include "situation.h"

/* A new array of lines as of situation_line(), some with a "detail". The line that a service is
   not running has the code of its main reason as "cause". status is all zero if there is no core.
 */
json_t *explain(const struct situation *situation);

/* A new array of the service's lines, as REASON of control.h. */
json_t *explain_why(const json_t *lines, const char *service);

/* A new line for one of the situation's differences. It also has the finding's "object". */
json_t *explain_finding(const json_t *finding);

/* A new array of the lines that need attention, worst first. */
json_t *explain_problems(const json_t *lines);

/* The same for the status, as REASON of control.h. */
json_t *explain_attention(const json_t *lines);

#endif
