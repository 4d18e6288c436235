/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long a failover waits until a lost node has certainly stopped its services, and the parts of
 * that time. */
#ifndef ZCSMGR_FAILOVER_TIMES_H
#define ZCSMGR_FAILOVER_TIMES_H

#include <stdbool.h>
#include <stdint.h>

#include "config.h"

/* Without `stall_grace`, a lost node that has power gets this long to come back. */
enum { FAILOVER_PAUSED_MS = 2000 };
/* A shorter pause of a machine's clock may go unnoticed. */
enum { FAILOVER_JUMP_MS = 3000 };

/* The fencing delay D: the longest of `fencing_delay`, `stall_grace`, and the token plus 20 s. */
uint64_t failover_delay_ms(const struct config *config, uint32_t token_ms);

/* Whether two nodes without a third vote probe the gateway to decide which one fences. */
bool failover_gateway_breaks_ties(const struct config *config);

/* The fencing delay needed by a fence device that takes power_off_ms from the start of its agent
 * until the node is proved off. */
uint64_t failover_delay_needed_ms(uint32_t token_ms, uint64_t power_off_ms);

/* `continue_alone_after`, but at least twice the fencing delay; 0: it is not set. */
uint64_t failover_continue_alone_ms(const struct config *config, uint32_t token_ms);

/* Time after which a node that has lost the majority has certainly self-fenced: its lease and its
 * watchdog have expired, even on a slightly slow clock. */
uint64_t failover_expiry_ms(uint32_t lease_ms, uint32_t watchdog_ms);

/*
 * How long a node may still renew its lease after the others have gained the majority: its Corosync
 * may have stalled, and then resumed with a stale view. device_ms: quorum.device.timeout, or 0
 * without a quorum device.
 */
uint64_t failover_renewal_ms(uint32_t token_ms, uint32_t device_ms, uint32_t state_interval_ms);

/* Times of corosync and its quorum device, which the lease must outlast. */
struct corosync_times {
	uint32_t token_ms, consensus_ms;
	uint32_t device_ms; /* quorum.device.timeout; 0: there is no quorum device */
	uint32_t sync_ms;   /* quorum.device.sync_timeout */
};

/* From a new ring until heartbeats prove the majority. The quorum device must vote. And a heartbeat
 * that was in flight arrives late, which looks like a stall of Corosync. */
uint64_t failover_first_proof_ms(const struct corosync_times *times);
/* How long a healthy node may need to renew its lease after a link failure. */
uint64_t failover_lease_after_cut_ms(const struct config *config,
				     const struct corosync_times *times);
/* The same after Corosync has stalled. */
uint64_t failover_lease_after_hang_ms(const struct config *config,
				      const struct corosync_times *times);
/* How long an active node may run without the majority. */
uint32_t failover_lease_ms(const struct config *config, const struct corosync_times *times);
/* How long the standby's replica stays current without the majority: the shortest lease that
 * Corosync's times allow. 0: there is no quorum device, or the lease is hardly longer anyway. */
uint32_t failover_replica_lease_ms(const struct config *config, const struct corosync_times *times);
/* Time after which a replica with that lease has certainly expired, even after a short pause. */
uint64_t failover_replica_expiry_ms(uint32_t replica_lease_ms);

/* Time from the loss of a standby that cannot be fenced until writes resume, with a third vote and
 * a watchdog. has_replica_lease: the cluster has two nodes, and the standby has an RTC. */
uint64_t failover_standby_loss_ms(const struct config *config, const struct corosync_times *times,
				  bool has_replica_lease);

/* Time from the loss of a node to the failover, if only the third vote and the watchdog prove that
 * the node is off. */
uint64_t failover_without_agents_ms(const struct config *config,
				    const struct corosync_times *times);

#endif
