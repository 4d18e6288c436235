/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports the lease, which is derived from Corosync's timeouts, and the resulting failover time. */
#include <stdio.h>

#include "check_subjects.h"
#include "failover_times.h"
#include "text.h"

static struct corosync_times times_of(const struct cluster_info *info)
{
	return (struct corosync_times){.token_ms = info->token_ms,
				       .consensus_ms = info->consensus_ms,
				       .device_ms = info->qdevice_ms,
				       .sync_ms = info->qdevice_sync_ms};
}

/* Describes the longest time that a healthy node may need to renew its lease, term by term. */
static void explain(const struct config *config, const struct corosync_times *times, char *text,
		    size_t size)
{
	uint64_t cut_ms = failover_lease_after_cut_ms(config, times);
	uint64_t hang_ms = failover_lease_after_hang_ms(config, times);
	bool cut = cut_ms >= hang_ms;
	bool waits_for_vote = cut && failover_first_proof_ms(times) == times->sync_ms;
	char qdevice[96] = "";

	if (cut && !waits_for_vote)
		snprintf(qdevice, sizeof(qdevice), " + token again");
	if (times->device_ms != 0)
		text_append(qdevice, sizeof(qdevice), " + quorum.device.%s %u ms",
			    waits_for_vote ? "sync_timeout" : "timeout",
			    waits_for_vote ? times->sync_ms : times->device_ms);
	if (cut)
		snprintf(text, size,
			 "Corosync may need %llu ms to establish quorum (token %u ms + consensus "
			 "%u ms + 2 x state_interval %u ms%s)",
			 (unsigned long long)cut_ms, times->token_ms, times->consensus_ms,
			 config->state_interval_ms, qdevice);
	else
		snprintf(text, size,
			 "if Corosync stalls, lease renewal may be delayed by up to %llu ms (token "
			 "%u ms%s + %u ms + 3 x state_interval %u ms)",
			 (unsigned long long)hang_ms, times->token_ms, qdevice, CONFIG_PROMPT_MS,
			 config->state_interval_ms);
}

void check_lease(const struct config *config, const struct cluster_info *info, char *text,
		 size_t size)
{
	struct corosync_times times = times_of(info);
	uint32_t lease_ms = failover_lease_ms(config, &times);
	char why[256];

	explain(config, &times, why, sizeof(why));
	snprintf(text, size, "watchdog.lease: %.1f s%s; %s", lease_ms / 1000.0,
		 lease_ms != config->watchdog_lease_ms
			 ? " (raised: the configured value is too short)"
			 : "",
		 why);
}

uint64_t check_lease_renewal_ms(const struct config *config, const struct cluster_info *info)
{
	struct corosync_times times = times_of(info);

	return failover_lease_after_cut_ms(config, &times);
}

uint64_t check_lease_spare_ms(const struct config *config, const struct cluster_info *info)
{
	struct corosync_times times = times_of(info);

	return failover_lease_ms(config, &times) - failover_lease_after_cut_ms(config, &times);
}

uint64_t check_lease_failover_ms(const struct config *config, const struct cluster_info *info)
{
	struct corosync_times times = times_of(info);

	return failover_without_agents_ms(config, &times);
}

uint64_t check_lease_standby_loss_ms(const struct config *config, const struct cluster_info *info,
				     bool has_rtc)
{
	struct corosync_times times = times_of(info);

	return failover_standby_loss_ms(config, &times, has_rtc && info->node_count == 2);
}
