/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether the watchdog and the lease let the active node ride out a stall of `stall_grace`. */
#include "check_subjects.h"

#define OBJECT "stall_grace"

enum { FEED_MARGIN_MS = 2000 }; /* the last feed before the stall, and the first after it */

void check_stall_grace(struct check *check)
{
	const struct config *config = check->config;
	const bool two_node = check->corosync.two_node;
	const double grace_s = config->stall_grace_ms / 1000.0;
	uint64_t timeout_ms = (uint64_t)config->stall_grace_ms + FEED_MARGIN_MS;
	uint64_t lease_ms =
		config->stall_grace_ms + check_lease_renewal_ms(config, &check->corosync);

	if (config->stall_grace_ms == 0 || check->corosync.node_count == 0)
		return;
	if (check_core_mode(config, two_node) != MODE_FENCING)
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "has no effect: it applies only with a fence agent for every "
				 "node. Remove the setting");
	else if (config->watchdog_set && config->watchdog_timeout_ms < timeout_ms)
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "the watchdog reboots a stalled node before the %g s are over. "
				 "Set the watchdog's timeout to %u or more",
				 grace_s, check_seconds(timeout_ms));
	else if (config->watchdog_set && !two_node && config->watchdog_lease_ms < lease_ms)
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "after a stall of %g s, the active node self-fences before it has "
				 "renewed its lease. Set the watchdog's lease to %u or more",
				 grace_s, check_seconds(lease_ms));
	else
		check_report_add(check, FINDING_OK, OBJECT,
				 "a lost active node that has power gets %g s to come back",
				 grace_s);
}
