/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The saved trees (saved_trees.h) of all nodes, for the status. A node's REPORT has its own:
 *
 *   "saved": [{"service", "path", "complete": BOOLEAN}]
 */
#ifndef ZCSMGR_SAVED_REPORT_H
#define ZCSMGR_SAVED_REPORT_H

#include "situation.h"

#define SAVED_REPORT_KEY "saved"

/* This node's part of the REPORT, as a new reference; NULL: it has no saved tree. */
json_t *saved_report_build(const struct situation *situation);

/* A new array of the service's trees on all nodes: [{"node", "path", "complete"}]. */
json_t *saved_report_trees(const struct situation *situation, unsigned service);

/* Appends a notice with the next step for each of those trees. */
void saved_report_explain(const struct situation *situation, unsigned service, json_t *lines);

#endif
