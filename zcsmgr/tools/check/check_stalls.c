/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which stalls and network outages the active node rides out without a restart of its services. */
#include <stdio.h>
#include <sys/param.h>

#include "check_subjects.h"
#include "failover_times.h"

#define OBJECT "stall_grace"

enum { FEED_MARGIN_MS = 2000 }; /* the last feed before the stall, and the first after it */

/* Whether the watchdog and the lease outlast `stall_grace`. */
static void check_grace(struct check *check)
{
	const struct config *config = check->config;
	const bool two_node = check->corosync.two_node;
	const double grace_s = config->stall_grace_ms / 1000.0;
	uint64_t timeout_ms = (uint64_t)config->stall_grace_ms + FEED_MARGIN_MS;
	uint64_t lease_ms =
		config->stall_grace_ms + check_lease_renewal_ms(config, &check->corosync);

	if (config->stall_grace_ms == 0)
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

static uint64_t less(uint64_t ms, uint64_t margin_ms)
{
	return ms > margin_ms ? ms - margin_ms : 0;
}

/* Until the peer requests the power-off. */
static uint64_t unfenced_ms(const struct check *check)
{
	const struct config *config = check->config;
	const uint32_t token_ms = check->corosync.token_ms;

	if (check->corosync.two_node && !failover_gateway_breaks_ties(config))
		return failover_delay_ms(config, token_ms);
	return MAX(config->stall_grace_ms, (uint64_t)token_ms + FAILOVER_PAUSED_MS);
}

static void report_limits(struct check *check)
{
	const struct config *config = check->config;
	const struct cluster_info *corosync = &check->corosync;
	const bool has_lease = config->watchdog_set && !corosync->two_node;
	const uint64_t spare_ms = check_lease_spare_ms(config, corosync);
	uint64_t stall_ms = UINT64_MAX;
	char outage[64] = "";

	if (check_core_mode(config, corosync->two_node) == MODE_FENCING)
		stall_ms = unfenced_ms(check);
	if (config->watchdog_set)
		stall_ms = MIN(stall_ms, less(config->watchdog_timeout_ms, FEED_MARGIN_MS));
	if (has_lease) {
		/* After a stall the quorum device votes at once; after an outage it may be late. */
		stall_ms = MIN(stall_ms, spare_ms + corosync->qdevice_sync_ms);
		snprintf(outage, sizeof(outage), ", and at least %u s without any network",
			 (unsigned)(MAX(spare_ms, corosync->token_ms) / 1000));
	}
	if (stall_ms != UINT64_MAX)
		check_report_add(check, FINDING_OK, "stalls",
				 "the active node rides out a stall of %u s%s",
				 (unsigned)(stall_ms / 1000), outage);
}

/* The watchdog would decide before Corosync does, so a longer token would have no effect. */
static void check_token(struct check *check)
{
	const struct config *config = check->config;
	uint64_t needed_ms = (uint64_t)check->corosync.token_ms + FEED_MARGIN_MS;

	if (config->watchdog_set && config->watchdog_timeout_ms < check->corosync.token_ms)
		check_report_add(check, FINDING_WARNING, "stalls",
				 "the watchdog reboots a stalled node before Corosync's token of "
				 "%u ms has expired. Set the watchdog's timeout to %u or more",
				 check->corosync.token_ms, check_seconds(needed_ms));
}

void check_stalls(struct check *check)
{
	if (check->corosync.node_count == 0)
		return;
	check_grace(check);
	check_token(check);
	report_limits(check);
}
