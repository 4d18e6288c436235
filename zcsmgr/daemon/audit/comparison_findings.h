/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Evaluates the reports of all nodes: the findings of each host, the nodes that did not answer, and
 * the differences between the hosts.
 *
 *   HOST: {"facts": FACTS of host.h, "findings": [{"finding": "ok" | "warning" | "error",
 *          "object", "text", "risk"}], "clock": SECONDS by which that clock is ahead of ours}
 *      or {"problem": why the checks did not run}
 */
#ifndef ZCSMGR_COMPARISON_FINDINGS_H
#define ZCSMGR_COMPARISON_FINDINGS_H

#include <jansson.h>
#include <stdbool.h>

#include "config.h"
#include "core.h"
#include "host.h"

/* Whether a node is expected to answer. */
bool comparison_is_asked(const struct core_node_status *node);

/* hosts: {"astapor": HOST, ...}. Returns a new array of findings as `zcsmgr check --json` prints
   them; those about several nodes have no "node". */
json_t *comparison_findings(const json_t *hosts, const struct config *config,
			    const struct core_settings *settings, const struct core_status *status);

/* If the finding has a risk or may break a failover, returns a new entry for the "differences" of
   situation.h, with a line for `zcsmgr status`. Otherwise NULL. */
json_t *comparison_problem(const json_t *finding);

#endif
