/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "takeover_times.h"

enum {
	BEGIN_MIN_MS = 10000,
	BEGIN_MAX_MS = 30000,
	STATUS_MS = 5000,	 /* from the loss until the power-off begins */
	EXPIRY_MARGIN_MS = 1000, /* the two sides do not begin to count at once, */
	CLOCK_DRIFT_PERCENT = 5, /* and their clocks differ */
};

/* For DRBD to notice that its peer is gone, to ask the agent, and to give the order. A slow cut may
   be due to a slow agent, which then needs about as long for that. */
static uint64_t begin_ms(uint64_t cut_ms)
{
	if (cut_ms < BEGIN_MIN_MS)
		return BEGIN_MIN_MS;
	return cut_ms < BEGIN_MAX_MS ? cut_ms : BEGIN_MAX_MS;
}

/* The agent talks to the board three times: it is asked for the power, looks once more by itself,
   and gives the order. A fourth time is to spare. */
uint64_t takeover_order_ms(uint64_t answer_ms)
{
	return 4 * answer_ms;
}

uint64_t takeover_fencing_delay_ms(const struct config *config, uint32_t token_ms, uint64_t cut_ms)
{
	uint64_t needed_ms = token_ms + begin_ms(cut_ms) + cut_ms;

	return config->fencing_delay_ms > needed_ms ? config->fencing_delay_ms : needed_ms;
}

uint64_t takeover_delay_ms(const struct config *config, uint32_t token_ms)
{
	return takeover_fencing_delay_ms(config, token_ms, CONFIG_CUT_MS);
}

/* The node that goes first may notice the loss later by the token, and asks for the power status
   before it sends the power-off. */
uint64_t takeover_delay_needed_ms(uint32_t token_ms, uint64_t power_off_ms)
{
	return (uint64_t)token_ms + STATUS_MS + power_off_ms;
}

uint64_t takeover_continue_alone_ms(const struct config *config, uint32_t token_ms)
{
	uint64_t least_ms = 2 * takeover_delay_ms(config, token_ms);

	if (config->continue_alone_ms == 0)
		return 0;
	return config->continue_alone_ms > least_ms ? config->continue_alone_ms : least_ms;
}

uint64_t takeover_expiry_ms(uint32_t lease_ms, uint32_t watchdog_ms)
{
	uint64_t wait_ms = (uint64_t)lease_ms + watchdog_ms;

	return wait_ms + wait_ms * CLOCK_DRIFT_PERCENT / 100 + EXPIRY_MARGIN_MS;
}

uint64_t takeover_renewal_ms(uint32_t token_ms, uint32_t device_ms, uint32_t state_interval_ms)
{
	return (uint64_t)token_ms + device_ms + CONFIG_PROMPT_MS + state_interval_ms;
}

/* It may take the token until the loss is seen; the consensus on a new ring; the time in which the
   quorum device must vote; and two intervals of heartbeats, since the first one may have been sent
   just before. */
uint64_t takeover_lease_after_cut_ms(const struct config *config,
				     const struct corosync_times *times)
{
	return (uint64_t)times->token_ms + times->consensus_ms + times->sync_ms +
	       2 * (uint64_t)config->state_interval_ms;
}

/* Heartbeats prove nothing for a while: see core/lease.c. */
uint64_t takeover_lease_after_hang_ms(const struct config *config,
				      const struct corosync_times *times)
{
	return takeover_renewal_ms(times->token_ms, times->device_ms, config->state_interval_ms) +
	       2 * (uint64_t)config->state_interval_ms;
}

uint32_t takeover_lease_ms(const struct config *config, const struct corosync_times *times)
{
	uint64_t cut_ms = takeover_lease_after_cut_ms(config, times);
	uint64_t hang_ms = takeover_lease_after_hang_ms(config, times);
	uint64_t whole_ms = ((cut_ms > hang_ms ? cut_ms : hang_ms) / 1000 + 1) * 1000;

	return config->watchdog_lease_ms > whole_ms ? config->watchdog_lease_ms
						    : (uint32_t)whole_ms;
}

/* Corosync sees the loss after the token, and has a new ring after the consensus. From then on the
   core waits: see last_renewal_ms() in core/lost_lease.c. */
uint64_t takeover_without_agents_ms(const struct config *config, const struct corosync_times *times)
{
	return (uint64_t)times->token_ms + times->consensus_ms +
	       takeover_renewal_ms(times->token_ms, times->device_ms, config->state_interval_ms) +
	       takeover_expiry_ms(takeover_lease_ms(config, times), config->watchdog_timeout_ms);
}
