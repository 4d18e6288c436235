/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gateway.h"

#include <linux/rtnetlink.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "clocks.h"
#include "failover_times.h"
#include "netlink.h"
#include "records.h"

enum { CLOSE_TIMEOUT_MS = 500 };

struct gateway_lookup {
	struct job job;
	struct gateway *gateway;
	struct address_network *network;
	bool found;
	bool outdated; /* by a reload; the thread does not use this */
};

static bool is_set(const struct context *context)
{
	return context->config->gateway[0] != '\0';
}

static bool probes_peer(const struct context *context)
{
	return failover_gateway_breaks_ties(context->config) && context->settings.two_node &&
	       context->settings.node_count == 2;
}

/* ---- the network ---------------------------------------------------------------------------- */

static void run_lookup(struct job *job)
{
	struct gateway_lookup *lookup = (struct gateway_lookup *)job;

	lookup->found = address_network_find(lookup->network) == 0;
}

static bool same_addresses(const struct address_network *a, const struct address_network *b)
{
	return a && address_ip_equal(&a->ipv4, &b->ipv4) &&
	       address_ip_equal(&a->link_local, &b->link_local);
}

static void lookup_done(struct job *job)
{
	struct gateway_lookup *lookup = (struct gateway_lookup *)job;
	struct gateway *gateway = lookup->gateway;

	gateway->lookup = NULL;
	gateway->looked_up = lookup->found && !lookup->outdated;
	if (gateway->looked_up) {
		if (!same_addresses(gateway->probe.network, lookup->network))
			gateway->announced = false;
		gateway_probe_set_network(&gateway->probe, lookup->network);
	} else {
		free(lookup->network);
	}
	free(lookup);
}

/* Without a subscription anything may have changed. */
static bool has_changed(struct gateway *gateway)
{
	struct pollfd changes = {.fd = gateway->changes, .events = POLLIN};

	if (!gateway->subscribed) {
		gateway->changes = netlink_subscribe(
			NETLINK_ROUTE, RTMGRP_LINK | RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR);
		gateway->subscribed = gateway->changes >= 0;
		return true;
	}
	if (poll(&changes, 1, 0) <= 0)
		return false;
	netlink_drain(gateway->changes);
	return true;
}

/* What fails here is tried again at the next call. */
static void look_up(struct gateway *gateway)
{
	struct gateway_lookup *lookup;

	if (!is_set(gateway->context) || gateway->lookup ||
	    (!has_changed(gateway) && gateway->looked_up))
		return;
	gateway->looked_up = false;
	if (!gateway->worker)
		gateway->worker = worker_open(gateway->context->loop);
	lookup = gateway->worker ? calloc(1, sizeof(*lookup)) : NULL;
	if (!lookup)
		return;
	lookup->job = (struct job){.run = run_lookup, .done = lookup_done};
	lookup->gateway = gateway;
	lookup->network = address_network_new(gateway->context->config);
	if (!lookup->network) {
		free(lookup);
		return;
	}
	gateway->lookup = lookup;
	worker_submit(gateway->worker,
		      &lookup->job); /* the only job, so the queue cannot be full */
}

/* ---- the peer's address --------------------------------------------------------------------- */

static void announce(struct gateway *gateway)
{
	const struct address_network *network = gateway->probe.network;
	char ipv4[ADDRESS_TEXT_SIZE], link_local[ADDRESS_TEXT_SIZE];
	const struct peer_message message = {
		.kind = PEER_ADDRESSES,
		.addresses.gateway = gateway->context->config->gateway,
		.addresses.ipv4 = address_ip_text(&network->ipv4, ipv4),
		.addresses.link_local = address_ip_text(&network->link_local, link_local),
		.addresses.wants_reply = !gateway->peer_announced,
	};

	gateway->announced = peer_message_send(gateway->context->cluster, &message) == 0;
}

static struct address_ip announced_ip(const char *text, int family)
{
	const struct address_ip ip = address_ip_parse(text);

	return ip.family == family ? ip : (struct address_ip){0};
}

void gateway_receive(struct gateway *gateway, uint32_t sender, const struct peer_addresses *peer)
{
	if (!probes_peer(gateway->context) || sender == gateway->context->settings.nodeid ||
	    strcmp(peer->gateway, gateway->context->config->gateway) != 0)
		return;
	gateway_probe_set_peer(&gateway->probe, announced_ip(peer->ipv4, AF_INET),
			       announced_ip(peer->link_local, AF_INET6));
	gateway->peer_announced = true;
	if (peer->wants_reply)
		gateway->announced = false;
}

static void forget_peer(struct gateway *gateway)
{
	gateway_probe_set_peer(&gateway->probe, (struct address_ip){0}, (struct address_ip){0});
	gateway->peer_announced = gateway->announced = false;
}

void gateway_follow(struct gateway *gateway, const struct core_status *status)
{
	const struct core_node_status *peer;

	if (!probes_peer(gateway->context)) {
		forget_peer(gateway);
		return;
	}
	peer = &status->nodes[status->nodes[0].self ? 1 : 0];
	/* The daemon that joins may be of an older release, or have no `gateway`. Such a node
	   fences without asking the gateway, so its silence must not count. */
	if (peer->present && !gateway->peer_present)
		forget_peer(gateway);
	gateway->peer_present = peer->present;
	gateway->peer_alive = peer->present && !peer->quiet && !peer->silent;
	if (!gateway->announced && gateway->probe.network && status->connected && peer->present &&
	    peer->heard && status->protocol >= PEER_PROTOCOL)
		announce(gateway);
}

/* ---- results -------------------------------------------------------------------------------- */

static void log_peer(struct gateway *gateway)
{
	const struct core_settings *settings = &gateway->context->settings;
	const struct gateway_probe *probe = &gateway->probe;
	const char *peer = settings->nodes[settings->nodes[0].nodeid == settings->nodeid].name;
	char ip[ADDRESS_TEXT_SIZE], text[400];

	if (probe->peer == GATEWAY_UNKNOWN || probe->peer == gateway->peer_logged)
		return;
	gateway->peer_logged = probe->peer;
	address_ip_text(&probe->peer_address, ip);
	if (probe->peer == GATEWAY_ANSWERS) {
		snprintf(text, sizeof(text), "%s answers probes at %s on the gateway's network",
			 peer, ip);
		records_note(gateway->context, REASON_INFO, "PEER_PROBE_OK", NULL, text, NULL);
		return;
	}
	snprintf(text, sizeof(text),
		 "%s is in the cluster but does not answer probes at %s on %s, so `gateway` cannot "
		 "speed up fencing. Check its link, and check the switch for port isolation or "
		 "proxy ARP",
		 peer, ip, probe->network->name);
	records_note(gateway->context, REASON_WARNING, "PEER_PROBE_FAILED", NULL, text, NULL);
}

static void report(struct gateway *gateway)
{
	struct core_event event = {.type = CORE_GATEWAY};

	log_peer(gateway);
	if (gateway->probe.gateway == gateway->reported)
		return;
	gateway->reported = gateway->probe.gateway;
	event.gateway.reached = gateway->reported == GATEWAY_ANSWERS;
	context_step(gateway->context, &event, NULL);
}

void gateway_tick(struct gateway *gateway)
{
	if (!is_set(gateway->context) || gateway->sampled)
		return;
	look_up(gateway);
	gateway_probe_tick(&gateway->probe, monotonic_ms(), gateway->peer_alive);
	report(gateway);
}

/* ---- rounds --------------------------------------------------------------------------------- */

/* The core learns that the gateway is back before it gets a result that rests on that. */
static void on_sample(void *data)
{
	struct gateway *gateway = data;

	timer_arm(gateway->context->loop, QB_LOOP_HIGH, &gateway->round, GATEWAY_SAMPLE_MS,
		  on_sample, gateway);
	look_up(gateway);
	gateway_probe_sample(&gateway->probe, monotonic_ms());
	report(gateway);
	if (gateway->sampled)
		gateway->sampled(gateway->sampled_data);
}

bool gateway_begin_round(struct gateway *gateway, void (*sampled)(void *data), void *data)
{
	if (!probes_peer(gateway->context))
		return false;
	gateway->sampled = sampled;
	gateway->sampled_data = data;
	look_up(gateway);
	gateway_probe_begin(&gateway->probe, monotonic_ms());
	timer_arm(gateway->context->loop, QB_LOOP_HIGH, &gateway->round, GATEWAY_SAMPLE_MS,
		  on_sample, gateway);
	return true;
}

bool gateway_result(struct gateway *gateway, enum core_probe *result)
{
	*result = PROBE_UNKNOWN;
	return !probes_peer(gateway->context) ||
	       gateway_probe_result(&gateway->probe, monotonic_ms(), result);
}

void gateway_end_round(struct gateway *gateway)
{
	timer_disarm(gateway->context->loop, &gateway->round);
	gateway->sampled = NULL;
}

/* ---- reload and shutdown -------------------------------------------------------------------- */

static void forget_network(struct gateway *gateway)
{
	gateway_probe_close(&gateway->probe);
	forget_peer(gateway);
	gateway->peer_logged = GATEWAY_UNKNOWN;
	if (gateway->subscribed)
		close(gateway->changes);
	gateway->subscribed = false;
}

void gateway_reloaded(struct gateway *gateway, const struct config *from)
{
	if (strcmp(from->gateway, gateway->context->config->gateway) != 0)
		forget_network(gateway);
	gateway->reported = GATEWAY_UNKNOWN;
	gateway->looked_up = false; /* the VIPs may have changed */
	if (gateway->lookup)
		gateway->lookup->outdated = true;
}

void gateway_close(struct gateway *gateway)
{
	gateway_end_round(gateway);
	worker_close(gateway->worker, CLOSE_TIMEOUT_MS);
	forget_network(gateway);
}
