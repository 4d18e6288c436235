/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "failover_times.h"

enum {
	REQUEST_MS = 10000, /* from the loss until the power-off has reached the fence device */
	EXPIRY_MARGIN_MS = 1000, /* the two sides do not start counting at the same moment */
	CLOCK_DRIFT_PERCENT = 5, /* between the nodes' clocks */
};

uint64_t failover_delay_ms(const struct config *config, uint32_t token_ms)
{
	uint64_t least_ms = (uint64_t)token_ms + REQUEST_MS + CONFIG_CUT_MS;

	if (config->stall_grace_ms > least_ms)
		least_ms = config->stall_grace_ms;
	return config->fencing_delay_ms > least_ms ? config->fencing_delay_ms : least_ms;
}

/* The winner of that tie-break fences at once, but a stalled node also fails to answer probes.
   Nodes with different gateways cannot probe each other at all. */
bool failover_gateway_breaks_ties(const struct config *config)
{
	return config->gateway[0] != '\0' && !config->gateway_by_node &&
	       config->stall_grace_ms == 0;
}

uint64_t failover_continue_alone_ms(const struct config *config, uint32_t token_ms)
{
	uint64_t least_ms = 2 * failover_delay_ms(config, token_ms);

	if (config->continue_alone_ms == 0)
		return 0;
	return config->continue_alone_ms > least_ms ? config->continue_alone_ms : least_ms;
}

uint64_t failover_expiry_ms(uint32_t lease_ms, uint32_t watchdog_ms)
{
	uint64_t wait_ms = (uint64_t)lease_ms + watchdog_ms;

	return wait_ms + wait_ms * CLOCK_DRIFT_PERCENT / 100 + EXPIRY_MARGIN_MS;
}

uint64_t failover_renewal_ms(uint32_t token_ms, uint32_t device_ms, uint32_t state_interval_ms)
{
	return (uint64_t)token_ms + device_ms + CONFIG_PROMPT_MS + state_interval_ms;
}

uint64_t failover_first_proof_ms(const struct corosync_times *times)
{
	uint64_t notice_ms = (uint64_t)times->token_ms + times->device_ms;

	return times->sync_ms > notice_ms ? times->sync_ms : notice_ms;
}

/*
 * The sum of: the token timeout, to detect the loss; the consensus timeout for a new ring; the time
 * until heartbeats are proof again; and two heartbeat intervals, because the first heartbeat may
 * have been sent just before.
 */
uint64_t failover_lease_after_cut_ms(const struct config *config,
				     const struct corosync_times *times)
{
	return (uint64_t)times->token_ms + times->consensus_ms + failover_first_proof_ms(times) +
	       2 * (uint64_t)config->state_interval_ms;
}

/* Heartbeats prove nothing for a while: see core/fencing/lease.c. */
uint64_t failover_lease_after_hang_ms(const struct config *config,
				      const struct corosync_times *times)
{
	return failover_renewal_ms(times->token_ms, times->device_ms, config->state_interval_ms) +
	       2 * (uint64_t)config->state_interval_ms;
}

static uint32_t shortest_lease_ms(const struct config *config, const struct corosync_times *times)
{
	uint64_t cut_ms = failover_lease_after_cut_ms(config, times);
	uint64_t hang_ms = failover_lease_after_hang_ms(config, times);

	return (uint32_t)((cut_ms > hang_ms ? cut_ms : hang_ms) / 1000 + 1) * 1000;
}

uint32_t failover_lease_ms(const struct config *config, const struct corosync_times *times)
{
	uint32_t shortest_ms = shortest_lease_ms(config, times);

	return config->watchdog_lease_ms > shortest_ms ? config->watchdog_lease_ms : shortest_ms;
}

uint32_t failover_replica_lease_ms(const struct config *config, const struct corosync_times *times)
{
	uint32_t shortest_ms = shortest_lease_ms(config, times);
	bool gains = config->watchdog_lease_ms > shortest_ms + FAILOVER_JUMP_MS;

	return config->watchdog_set && times->device_ms != 0 && gains ? shortest_ms : 0;
}

/* The standby counts from the sending of a heartbeat. So the heartbeat interval in
   failover_renewal_ms() is the margin here. */
uint64_t failover_replica_expiry_ms(uint32_t replica_lease_ms)
{
	return failover_expiry_ms(replica_lease_ms, 0) - EXPIRY_MARGIN_MS + FAILOVER_JUMP_MS;
}
