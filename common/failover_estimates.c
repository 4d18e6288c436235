/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The times that `zcsmgr check` and `crash-test` predict. No decision depends on them. */
#include "failover_times.h"

enum { STATUS_MS = 5000 }; /* from the loss until the power-off begins */

/* The node that goes first may notice the loss later by the token, and asks for the power status
   before it sends the power-off. */
uint64_t failover_delay_needed_ms(uint32_t token_ms, uint64_t power_off_ms)
{
	return (uint64_t)token_ms + STATUS_MS + power_off_ms;
}

/* Corosync sees the loss after the token, and has a new ring after the consensus. From then on the
   core waits: see last_renewal_ms() in core/fencing/lost_lease.c. */
uint64_t failover_without_agents_ms(const struct config *config, const struct corosync_times *times)
{
	return (uint64_t)times->token_ms + times->consensus_ms +
	       failover_renewal_ms(times->token_ms, times->device_ms, config->state_interval_ms) +
	       failover_expiry_ms(failover_lease_ms(config, times), config->watchdog_timeout_ms);
}

/* See lapses_ms() in core/fencing/lost_lease.c. */
uint64_t failover_standby_loss_ms(const struct config *config, const struct corosync_times *times,
				  bool has_replica_lease)
{
	uint32_t short_ms = has_replica_lease ? failover_replica_lease_ms(config, times) : 0;
	uint32_t long_ms = failover_lease_ms(config, times);

	if (config->watchdog_timeout_ms > long_ms)
		long_ms = config->watchdog_timeout_ms;
	return (uint64_t)times->token_ms + times->consensus_ms +
	       failover_renewal_ms(times->token_ms, times->device_ms, config->state_interval_ms) +
	       (short_ms != 0 ? failover_replica_expiry_ms(short_ms)
			      : failover_expiry_ms(long_ms, 0));
}
