/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long a takeover waits until a lost node surely serves no more, and of what that is the sum.
 */
#ifndef ZCSMGR_FAILOVER_TIMES_H
#define ZCSMGR_FAILOVER_TIMES_H

#include <stdint.h>

#include "config.h"

/* The fencing delay D: `fencing_delay`, but at least Corosync's token and 20 s. */
uint64_t failover_delay_ms(const struct config *config, uint32_t token_ms);

/* The fencing delay that a fence device needs which takes power_off_ms from the start of its agent
   until the node is proved off. */
uint64_t failover_delay_needed_ms(uint32_t token_ms, uint64_t power_off_ms);

/* `continue_alone_after`, but at least twice the fencing delay; 0: it is not set. */
uint64_t failover_continue_alone_ms(const struct config *config, uint32_t token_ms);

/* A node that the majority has lost has surely been reset after so long: its lease and its watchdog
   have run out, also by a clock that is a little slow. */
uint64_t failover_expiry_ms(uint32_t lease_ms, uint32_t watchdog_ms);

/* Once others have the majority, a node may still renew its lease for so long: its corosync may
   have stood still, and then gone on by what it knew. device_ms: quorum.device.timeout, 0: there is
   no quorum device. */
uint64_t failover_renewal_ms(uint32_t token_ms, uint32_t device_ms, uint32_t state_interval_ms);

/* Times of corosync and its quorum device, which the lease must outlast. */
struct corosync_times {
	uint32_t token_ms, consensus_ms;
	uint32_t device_ms; /* quorum.device.timeout; 0: there is no quorum device */
	uint32_t sync_ms;   /* quorum.device.sync_timeout */
};

/* How long a healthy node may need to renew its lease after a link was cut, */
uint64_t failover_lease_after_cut_ms(const struct config *config,
				     const struct corosync_times *times);
/* and after corosync stood still. */
uint64_t failover_lease_after_hang_ms(const struct config *config,
				      const struct corosync_times *times);
/* How long a holder may do without the majority. */
uint32_t failover_lease_ms(const struct config *config, const struct corosync_times *times);

/* After its loss the services of a node are taken over so late if nothing but a third vote and the
   watchdog prove that it is off. */
uint64_t failover_without_agents_ms(const struct config *config,
				    const struct corosync_times *times);

#endif
