/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gateway.h"

#include <linux/rtnetlink.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "clocks.h"
#include "comparison_findings.h"
#include "daemon.h"
#include "failover_times.h"
#include "field.h"
#include "json_message.h"
#include "netlink.h"

enum { CLOSE_TIMEOUT_MS = 500 };

struct gateway_lookup {
	struct job job;
	struct daemon *daemon;
	struct address_network *network;
	bool found;
	bool outdated; /* by a reload; the thread does not use this */
};

static bool is_set(const struct daemon *daemon)
{
	return daemon->config->gateway[0] != '\0';
}

static bool probes_peer(const struct daemon *daemon)
{
	return failover_gateway_breaks_ties(daemon->config) && daemon->settings.two_node &&
	       daemon->settings.node_count == 2;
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
	struct gateway *gateway = &lookup->daemon->gateway;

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
static void look_up(struct daemon *daemon)
{
	struct gateway *gateway = &daemon->gateway;
	struct gateway_lookup *lookup;

	if (!is_set(daemon) || gateway->lookup || (!has_changed(gateway) && gateway->looked_up))
		return;
	gateway->looked_up = false;
	if (!gateway->worker)
		gateway->worker = worker_open(daemon->loop);
	lookup = gateway->worker ? calloc(1, sizeof(*lookup)) : NULL;
	if (!lookup)
		return;
	lookup->job = (struct job){.run = run_lookup, .done = lookup_done};
	lookup->daemon = daemon;
	lookup->network = address_network_new(daemon->config);
	if (!lookup->network) {
		free(lookup);
		return;
	}
	gateway->lookup = lookup;
	worker_submit(gateway->worker,
		      &lookup->job); /* the only job, so the queue cannot be full */
}

/* ---- the peer's address --------------------------------------------------------------------- */

static void announce(struct daemon *daemon)
{
	struct gateway *gateway = &daemon->gateway;
	const struct address_network *network = gateway->probe.network;
	char ipv4[ADDRESS_TEXT_SIZE], link_local[ADDRESS_TEXT_SIZE];
	json_t *message =
		json_pack("{s:b, s:s, s:s, s:s, s:b}", "unreached", false, "gateway",
			  daemon->config->gateway, "ipv4", address_ip_text(&network->ipv4, ipv4),
			  "link_local", address_ip_text(&network->link_local, link_local), "reply",
			  !gateway->peer_announced);

	gateway->announced = message && json_message_send(daemon->cluster, COMPARISON_MARK, message,
							  CLUSTER_MESSAGE_SIZE) == 0;
	json_decref(message);
}

static struct address_ip announced_ip(const json_t *message, const char *key, int family)
{
	const struct address_ip ip = address_ip_parse(field_text(message, key));

	return ip.family == family ? ip : (struct address_ip){0};
}

void gateway_take(struct daemon *daemon, uint32_t sender, const json_t *message)
{
	struct gateway *gateway = &daemon->gateway;

	if (!probes_peer(daemon) || sender == daemon->settings.nodeid ||
	    !field_is(message, "gateway", daemon->config->gateway))
		return;
	gateway_probe_set_peer(&gateway->probe, announced_ip(message, "ipv4", AF_INET),
			       announced_ip(message, "link_local", AF_INET6));
	gateway->peer_announced = true;
	if (field_true(message, "reply"))
		gateway->announced = false;
}

static void forget_peer(struct gateway *gateway)
{
	gateway_probe_set_peer(&gateway->probe, (struct address_ip){0}, (struct address_ip){0});
	gateway->peer_announced = gateway->announced = false;
}

void gateway_follow(struct daemon *daemon, const struct core_status *status)
{
	struct gateway *gateway = &daemon->gateway;
	const struct core_node_status *peer;

	if (!probes_peer(daemon)) {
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
	    peer->heard && status->protocol >= COMPARISON_PROTOCOL)
		announce(daemon);
}

/* ---- results -------------------------------------------------------------------------------- */

static void log_peer(struct daemon *daemon)
{
	const struct core_settings *settings = &daemon->settings;
	struct gateway *gateway = &daemon->gateway;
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
		records_note(daemon, REASON_INFO, "PEER_PROBE_OK", NULL, text, NULL);
		return;
	}
	snprintf(text, sizeof(text),
		 "%s is in the cluster but does not answer probes at %s on %s, so `gateway` cannot "
		 "speed up fencing. Check its link, and check the switch for port isolation or "
		 "proxy ARP",
		 peer, ip, probe->network->name);
	records_note(daemon, REASON_WARNING, "PEER_PROBE_FAILED", NULL, text, NULL);
}

static void report(struct daemon *daemon)
{
	struct gateway *gateway = &daemon->gateway;
	struct core_event event = {.type = CORE_GATEWAY};

	log_peer(daemon);
	if (gateway->probe.gateway == gateway->reported)
		return;
	gateway->reported = gateway->probe.gateway;
	event.gateway.reached = gateway->reported == GATEWAY_ANSWERS;
	daemon_step(daemon, &event, NULL);
}

void gateway_tick(struct daemon *daemon)
{
	struct gateway *gateway = &daemon->gateway;

	if (!is_set(daemon) || gateway->sampled)
		return;
	look_up(daemon);
	gateway_probe_tick(&gateway->probe, monotonic_ms(), gateway->peer_alive);
	report(daemon);
}

/* ---- rounds --------------------------------------------------------------------------------- */

/* The core learns that the gateway is back before it gets a result that rests on that. */
static void on_sample(void *data)
{
	struct daemon *daemon = data;
	struct gateway *gateway = &daemon->gateway;

	timer_arm(daemon->loop, QB_LOOP_HIGH, &gateway->round, GATEWAY_SAMPLE_MS, on_sample,
		  daemon);
	look_up(daemon);
	gateway_probe_sample(&gateway->probe, monotonic_ms());
	report(daemon);
	if (gateway->sampled)
		gateway->sampled(daemon);
}

bool gateway_begin_round(struct daemon *daemon, void (*sampled)(struct daemon *daemon))
{
	struct gateway *gateway = &daemon->gateway;

	if (!probes_peer(daemon))
		return false;
	gateway->sampled = sampled;
	look_up(daemon);
	gateway_probe_begin(&gateway->probe, monotonic_ms());
	timer_arm(daemon->loop, QB_LOOP_HIGH, &gateway->round, GATEWAY_SAMPLE_MS, on_sample,
		  daemon);
	return true;
}

bool gateway_result(struct daemon *daemon, enum core_probe *result)
{
	*result = PROBE_UNKNOWN;
	return !probes_peer(daemon) ||
	       gateway_probe_result(&daemon->gateway.probe, monotonic_ms(), result);
}

void gateway_end_round(struct daemon *daemon)
{
	timer_disarm(daemon->loop, &daemon->gateway.round);
	daemon->gateway.sampled = NULL;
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

void gateway_begin_again(struct daemon *daemon, const struct config *from)
{
	struct gateway *gateway = &daemon->gateway;

	if (strcmp(from->gateway, daemon->config->gateway) != 0)
		forget_network(gateway);
	gateway->reported = GATEWAY_UNKNOWN;
	gateway->looked_up = false; /* the VIPs may have changed */
	if (gateway->lookup)
		gateway->lookup->outdated = true;
}

void gateway_close(struct daemon *daemon)
{
	gateway_end_round(daemon);
	worker_close(daemon->gateway.worker, CLOSE_TIMEOUT_MS);
	forget_network(&daemon->gateway);
}
