/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks whether clients can reach the VIPs. An interface may have a carrier while a bridge, uplink
 * or VLAN behind it is broken.
 *
 * The standbys therefore probe each VIP periodically, as a client would. After a minute without an
 * answer they report to the active node. The active node probes its gateway, or other hosts on the
 * clients' network. If it reaches nobody either, the fault is on its side. It also detects a lost
 * gateway by itself. The result becomes a warning about the VIP in the status of all nodes. It
 * triggers no action. A standby cannot probe the VIP of another site, so there only the lost
 * gateway is detected.
 */
#ifndef ZCSMGR_REACH_H
#define ZCSMGR_REACH_H

#include "address_reach.h"
#include "carriers.h"
#include "peer_macs.h"

struct reach {
	const struct context *context;
	const struct carriers *carriers;
	struct peer_macs *peer_macs; /* gets this node's MAC addresses after each probe */
	struct worker *worker;	     /* NULL until the first probe */
	struct reach_probe *probe;   /* in progress, or NULL */
	struct reach_address {
		uint64_t probe_ms; /* time of the next probe */
		/* Probes of the VIP while it runs on another node. */
		uint64_t silent_ms; /* unanswered since; 0: it answers */
		bool reported;	    /* reported as unreachable */
		/* Probes of the gateway or other hosts. */
		uint64_t hosts_ms; /* time of the next one while the service is elsewhere */
		uint32_t pause_ms; /* between two of them; short at first */
		uint64_t alone_ms; /* no host reachable since; 0: one is */
		bool met;	   /* a host has answered at least once */
		struct address_neighbours neighbours;
		/* Reports from other nodes about this node's VIP. */
		uint64_t unreached_ms; /* counts as unreachable until this time */
		uint32_t reporter;
	} of[CONFIG_SERVICES][CONFIG_RESOURCES];
};

/* Call after any change, and at least once a second. */
void reach_follow(struct reach *reach, const struct core_status *status);
void reach_receive(struct reach *reach, uint32_t sender, const struct peer_vip *vip);
/* Whether clients cannot reach this VIP on this node. If so, text has the evidence and what to
 * check. */
bool reach_is_lost(const struct reach *reach, int service, int resource, char *text, size_t size);
/* Call after a reload. */
void reach_reloaded(struct reach *reach, const struct config *from);
void reach_close(struct reach *reach);

#endif
