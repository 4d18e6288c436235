/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Probes who answers on the clients' network: the gateway, the peer, or neither. This file sends
 * the requests and evaluates the answers; gateway.c schedules them. Nothing here waits or reads a
 * clock.
 *
 * A sample is one request to each target, with the answers that arrive before the next sample. A
 * round is a quick series of samples, taken while a fence agent queries the peer's power status.
 *
 * PROBE_GATEWAY_ONLY makes a node fence at once. If both nodes got that result, both would be
 * powered off. The peer's silence therefore counts only at an address where the peer itself has
 * answered before.
 *
 * The daemons announce their own addresses on that interface to each other: the IPv4 address in the
 * gateway's network, or else the link-local IPv6 address. An answer from a VIP that this node does
 * not have also counts as the peer's.
 */
#ifndef ZCSMGR_GATEWAY_PROBE_H
#define ZCSMGR_GATEWAY_PROBE_H

#include "address_probe.h"
#include "core.h"

enum {
	GATEWAY_SAMPLE_MS = 300, /* between the samples of a round */
	GATEWAY_SAMPLES = 3,	 /* needed for a result */
	GATEWAY_PEER_MISSES = 8, /* misses in a row before a live peer counts as silent */
};

enum gateway_state { GATEWAY_UNKNOWN, GATEWAY_ANSWERS, GATEWAY_SILENT };

struct gateway_sample {
	bool open; /* answers are still being collected */
	bool of_round;
	uint64_t sent_ms;
	bool peer_alive; /* its daemon was heard through Corosync at that time */
	bool peer_asked; /* at its own address */
	bool gateway_answered;
	bool peer_answered; /* at any address, maybe through proxy ARP */
	bool peer_itself;   /* at its own address, and not from the gateway's MAC address */
};

/* All zero at first. */
struct gateway_probe {
	struct address_network *network; /* NULL: not looked up yet */
	bool attached;			 /* this node is, or has been, on that network */
	struct address_probe sockets;

	enum gateway_state gateway;
	unsigned gateway_misses;
	bool has_gateway_mac;
	uint8_t gateway_mac[ADDRESS_MAC_SIZE];

	struct address_ip peer_ipv4, peer_link_local; /* as the peer has announced them */
	struct address_ip peer_address;		      /* the one that this node can ask */
	enum gateway_state peer;		      /* at that address, while the peer is alive */
	unsigned peer_misses;
	uint64_t peer_due_ms; /* outside a round the peer is asked less often than the gateway */

	struct gateway_sample sample;
	struct gateway_sample round[GATEWAY_SAMPLES]; /* the last ones, newest first */
	unsigned round_count;
};

/* Takes ownership of the network. */
void gateway_probe_set_network(struct gateway_probe *probe, struct address_network *network);
void gateway_probe_set_peer(struct gateway_probe *probe, struct address_ip ipv4,
			    struct address_ip link_local);

/* Outside a round, about once a second: reads the answers, and sends requests that are due. */
void gateway_probe_tick(struct gateway_probe *probe, uint64_t now_ms, bool peer_alive);

/* Begins a round, and forgets the one before. */
void gateway_probe_begin(struct gateway_probe *probe, uint64_t now_ms);
/* Within a round, every GATEWAY_SAMPLE_MS. */
void gateway_probe_sample(struct gateway_probe *probe, uint64_t now_ms);
/* False, with PROBE_UNKNOWN: the round has no clear and fresh result yet. */
bool gateway_probe_result(struct gateway_probe *probe, uint64_t now_ms, enum core_probe *result);

/* Frees everything; the probe is all zero again. */
void gateway_probe_close(struct gateway_probe *probe);

#endif
