/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * With `gateway` set: reports to the core whether the gateway answers, and with two_node, who
 * answers on the clients' network while a fence agent is asked about the peer.
 *
 * An idle daemon does all this on the core's timer. No descriptor is polled: answers and the
 * kernel's reports wait in their sockets until the next tick.
 *
 * The nodes of a pair announce their addresses on that network to each other (PEER_ADDRESSES).
 */
#ifndef ZCSMGR_GATEWAY_H
#define ZCSMGR_GATEWAY_H

#include "context.h"
#include "gateway_probe.h"

struct gateway {
	const struct context *context;
	struct gateway_probe probe;
	enum gateway_state reported; /* to the core */
	enum gateway_state peer_logged;

	/* The network is looked up in a thread, whenever an interface or address has changed. */
	struct worker *worker;
	struct gateway_lookup *lookup; /* in progress, or NULL */
	bool subscribed;
	int changes; /* netlink socket, if subscribed */
	bool looked_up;

	bool peer_present, peer_alive;
	bool peer_announced;
	bool announced; /* this node's present addresses */

	struct timer round;
	void (*sampled)(void *data); /* NULL: no round is running */
	void *sampled_data;
};

/* To be called about once a second, outside a step of the core. */
void gateway_tick(struct gateway *gateway);
/* To be called after each step. */
void gateway_follow(struct gateway *gateway, const struct core_status *status);
void gateway_receive(struct gateway *gateway, uint32_t sender, const struct peer_addresses *peer);

/* Probes gateway and peer until gateway_end_round(), and calls sampled() whenever the result may
   have changed. False: nothing is probed, for lack of `gateway` or two_node. */
bool gateway_begin_round(struct gateway *gateway, void (*sampled)(void *data), void *data);
/* As gateway_probe_result(). */
bool gateway_result(struct gateway *gateway, enum core_probe *result);
void gateway_end_round(struct gateway *gateway);

/* Call after a reload. */
void gateway_reloaded(struct gateway *gateway, const struct config *from);
void gateway_close(struct gateway *gateway);

#endif
