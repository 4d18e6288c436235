/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The daemon's part of a comparison: the input of zcsmgr-check, and what its findings mean for the
   status. */
#ifndef ZCSMGR_COMPARISON_FINDINGS_H
#define ZCSMGR_COMPARISON_FINDINGS_H

#include <jansson.h>
#include <stdbool.h>

#include "config.h"
#include "core.h"
#include "findings.h"

/* Whether a node is expected to answer. */
bool comparison_is_asked(const struct core_node_status *node);

/* hosts: the reports that have arrived, by node. Returns the REPORTS of findings.h, in the order of
   Corosync's node list so that the texts are stable. */
json_t *comparison_reports(const json_t *hosts, const struct config *config,
			   const struct core_settings *settings, const struct core_status *status);

/* If the finding is an error, has a risk, may break a failover, or is about a backup or a
   rehearsal, returns a new entry for the "differences" of situation.h, with a line for `zcsmgr
   status`. Otherwise NULL. */
json_t *comparison_problem(const json_t *finding);

#endif
