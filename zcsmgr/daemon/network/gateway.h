/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * With `gateway` set: reports to the core whether the gateway answers, and with two_node, who
 * answers on the clients' network while a fence agent is asked about the peer.
 *
 * An idle daemon does all this on the core's timer. No descriptor is polled: answers and the
 * kernel's reports wait in their sockets until the next tick.
 *
 * The nodes of a pair announce their addresses on that network to each other, in a message of
 * reach.h. It names no service, so daemons that do not know it ignore it:
 *
 *   {"unreached": false, "gateway": IP, "ipv4": IP | "", "link_local": IP | "", "reply": BOOL}
 *
 * "reply": the sender lacks the receiver's announcement.
 */
#ifndef ZCSMGR_GATEWAY_H
#define ZCSMGR_GATEWAY_H

#include <jansson.h>

#include "gateway_probe.h"
#include "timer.h"

struct daemon;

struct gateway {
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
	void (*sampled)(struct daemon *daemon); /* NULL: no round is running */
};

/* To be called about once a second, outside a step of the core. */
void gateway_tick(struct daemon *daemon);
/* To be called after each step. */
void gateway_follow(struct daemon *daemon, const struct core_status *status);
void gateway_take(struct daemon *daemon, uint32_t sender, const json_t *message);

/* Probes gateway and peer until gateway_end_round(), and calls sampled() whenever the result may
   have changed. False: nothing is probed, for lack of `gateway` or two_node. */
bool gateway_begin_round(struct daemon *daemon, void (*sampled)(struct daemon *daemon));
/* As gateway_probe_result(). */
bool gateway_result(struct daemon *daemon, enum core_probe *result);
void gateway_end_round(struct daemon *daemon);

/* Call after a reload. */
void gateway_begin_again(struct daemon *daemon, const struct config *from);
void gateway_close(struct daemon *daemon);

#endif
