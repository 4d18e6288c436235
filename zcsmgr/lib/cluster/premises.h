/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The settings of Corosync on which a lease rests: only one partition has quorum, and all nodes use
 * the same times. `zcsmgr check` and the daemon share these rules. A finding has the form of
 * findings.h, with RISK_PROOF.
 */
#ifndef ZCSMGR_CLUSTER_PREMISES_H
#define ZCSMGR_CLUSTER_PREMISES_H

#include <jansson.h>

#include "cluster.h"

/* The name in corosync.conf of the client's algorithm; NULL: it may vote for several partitions. */
const char *premises_safe_algorithm(const struct cluster_qdevice *client);

/* Returns a new array with a finding for each setting that may give this node quorum without a
   majority. info has the running values of needed_votes, last_man_standing and wait_for_all. */
json_t *premises_faults(const struct cluster_info *info, const struct cluster_qdevice *client,
			const char *node);

/* The votes of all nodes and of the quorum device, whatever expected_votes says. */
uint32_t premises_all_votes(const struct cluster_info *info);

/* Returns a new object with the settings that must be equal on all nodes: {NAME: NUMBER}. The
   quorum device's times are the longer of the configured and the loaded ones, as for the lease. */
json_t *premises_settings(const struct cluster_info *info, const struct cluster_qdevice *client);

/* Returns a new finding about the first of those settings in which two nodes differ, or NULL. */
json_t *premises_difference(const char *one, json_t *of_one, const char *other,
			    const json_t *of_other);

#endif
