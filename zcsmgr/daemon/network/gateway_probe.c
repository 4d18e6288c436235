/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gateway_probe.h"

#include <stdlib.h>
#include <string.h>

enum {
	IDLE_MS = 1500, /* every second tick */
	PEER_IDLE_MS = 10 * 1000,
	ANSWER_MS = 250, /* a younger request does not count as missed */
	STALL_MS = 1000, /* a longer gap in a round makes the earlier samples stale */
	VIPS = 8,	 /* probed per sample */
	ANSWERS = 512,	 /* read per call */
};

/* ---- targets -------------------------------------------------------------------------------- */

/* ARP without a source address is not used: a peer that boots would take it for a conflict with
   its own address (RFC 5227, 2.1.1). */
static void choose_peer_address(struct gateway_probe *probe)
{
	struct address_ip address = {0};

	if (probe->network && probe->network->ipv4.family != 0 && probe->peer_ipv4.family != 0)
		address = probe->peer_ipv4;
	else if (probe->network && probe->network->link_local.family != 0)
		address = probe->peer_link_local;
	if (address_ip_equal(&address, &probe->peer_address))
		return;
	probe->peer_address = address;
	probe->peer = GATEWAY_UNKNOWN;
	probe->peer_misses = 0;
	probe->peer_due_ms = 0;
	probe->sample.peer_asked = probe->sample.peer_itself = false;
}

void gateway_probe_set_network(struct gateway_probe *probe, struct address_network *network)
{
	free(probe->network);
	probe->network = network;
	if (network->attachment == ATTACHMENT_OK || network->attachment == ATTACHMENT_NO_INTERFACE)
		probe->attached = true;
	choose_peer_address(probe);
}

void gateway_probe_set_peer(struct gateway_probe *probe, struct address_ip ipv4,
			    struct address_ip link_local)
{
	probe->peer_ipv4 = ipv4;
	probe->peer_link_local = link_local;
	choose_peer_address(probe);
}

/* Of two nodes only the peer can answer for a VIP that this node does not have. */
static bool may_be_peers(const struct address_network *network, const struct address_vip *vip)
{
	return !vip->local && strcmp(vip->interface, network->name) == 0;
}

/* ---- answers -------------------------------------------------------------------------------- */

static void take_answer(struct gateway_probe *probe, const struct address_answer *answer)
{
	const struct address_network *network = probe->network;
	struct gateway_sample *sample = &probe->sample;

	if (address_ip_equal(&answer->ip, &network->gateway)) {
		sample->gateway_answered = probe->has_gateway_mac = true;
		memcpy(probe->gateway_mac, answer->mac, ADDRESS_MAC_SIZE);
	} else if (address_ip_equal(&answer->ip, &probe->peer_address)) {
		sample->peer_answered = true;
		if (probe->has_gateway_mac &&
		    memcmp(answer->mac, probe->gateway_mac, ADDRESS_MAC_SIZE) != 0)
			sample->peer_itself = true;
	}
	for (unsigned i = 0; i < network->vip_count; i++)
		if (may_be_peers(network, &network->vips[i]) &&
		    address_ip_equal(&answer->ip, &network->vips[i].ip))
			sample->peer_answered = true;
}

static void collect(struct gateway_probe *probe)
{
	struct address_answer answer;

	for (unsigned i = 0;
	     i < ANSWERS && address_probe_receive(&probe->sockets, probe->network, &answer); i++)
		if (probe->sample.open)
			take_answer(probe, &answer);
}

static void update_gateway_state(struct gateway_probe *probe)
{
	if (probe->sample.gateway_answered) {
		probe->gateway = GATEWAY_ANSWERS;
		probe->gateway_misses = 0;
	} else if (++probe->gateway_misses >= GATEWAY_SAMPLES) {
		probe->gateway = GATEWAY_SILENT;
	}
}

/* If a live peer is silent while the gateway answers, the peer may see the same from its side. */
static void update_peer_state(struct gateway_probe *probe)
{
	const struct gateway_sample *sample = &probe->sample;

	if (sample->peer_itself) {
		probe->peer = GATEWAY_ANSWERS;
		probe->peer_misses = 0;
		probe->peer_due_ms = sample->sent_ms + PEER_IDLE_MS;
	} else if (sample->peer_asked && sample->peer_alive && sample->gateway_answered &&
		   ++probe->peer_misses >= GATEWAY_PEER_MISSES) {
		probe->peer = GATEWAY_SILENT;
	}
}

/* Also empties the sockets, so that no old answer is taken for that of the next request. */
static void close_sample(struct gateway_probe *probe, uint64_t now_ms)
{
	struct gateway_sample *sample = &probe->sample;

	collect(probe);
	if (sample->open && now_ms >= sample->sent_ms + ANSWER_MS) {
		update_gateway_state(probe);
		update_peer_state(probe);
		if (sample->of_round) {
			memmove(probe->round + 1, probe->round,
				sizeof(probe->round) - sizeof(*sample));
			probe->round[0] = *sample;
			probe->round_count += probe->round_count < GATEWAY_SAMPLES;
		}
	}
	sample->open = false;
}

/* ---- requests ------------------------------------------------------------------------------- */

static bool send_request(struct gateway_probe *probe, const struct address_ip *ip)
{
	return ip->family != 0 && address_probe_send(&probe->sockets, probe->network, ip) == 0;
}

/* A request to the gateway that cannot be sent counts as unanswered. */
static void open_sample(struct gateway_probe *probe, uint64_t now_ms, bool with_peer)
{
	probe->sample = (struct gateway_sample){.open = true, .sent_ms = now_ms};
	send_request(probe, &probe->network->gateway);
	probe->sample.peer_asked = with_peer && send_request(probe, &probe->peer_address);
}

void gateway_probe_tick(struct gateway_probe *probe, uint64_t now_ms, bool peer_alive)
{
	if (!probe->attached || now_ms < probe->sample.sent_ms + ANSWER_MS)
		return;
	close_sample(probe, now_ms);
	if (probe->gateway_misses == 0 && now_ms < probe->sample.sent_ms + IDLE_MS)
		return;
	open_sample(probe, now_ms, peer_alive && now_ms >= probe->peer_due_ms);
	probe->sample.peer_alive = peer_alive;
}

/* ---- rounds --------------------------------------------------------------------------------- */

static bool has_stalled(const struct gateway_probe *probe, uint64_t now_ms)
{
	return now_ms > probe->sample.sent_ms + STALL_MS;
}

void gateway_probe_sample(struct gateway_probe *probe, uint64_t now_ms)
{
	const struct address_network *network = probe->network;

	if (!probe->attached)
		return;
	close_sample(probe, now_ms);
	if (has_stalled(probe, now_ms))
		probe->round_count = 0;
	open_sample(probe, now_ms, true);
	probe->sample.of_round = true;
	for (unsigned i = 0, asked = 0; i < network->vip_count && asked < VIPS; i++)
		if (may_be_peers(network, &network->vips[i]))
			asked += send_request(probe, &network->vips[i].ip);
}

void gateway_probe_begin(struct gateway_probe *probe, uint64_t now_ms)
{
	gateway_probe_sample(probe, now_ms);
	probe->round_count = 0;
}

bool gateway_probe_result(struct gateway_probe *probe, uint64_t now_ms, enum core_probe *result)
{
	unsigned gateway_answers = 0, peer_answers, peer_requests = 0;

	*result = PROBE_UNKNOWN;
	if (!probe->attached)
		return probe->network != NULL;
	if (!probe->sample.of_round || has_stalled(probe, now_ms))
		return false;
	collect(probe);
	peer_answers = probe->sample.peer_answered;
	for (unsigned i = 0; i < probe->round_count; i++) {
		gateway_answers += probe->round[i].gateway_answered;
		peer_answers += probe->round[i].peer_answered;
		peer_requests += probe->round[i].peer_asked;
	}
	if (peer_answers > 0)
		*result = PROBE_PEER;
	else if (probe->round_count < GATEWAY_SAMPLES || gateway_answers == 1)
		return false; /* with one answer, the network may just be coming back */
	else if (gateway_answers == 0)
		*result = PROBE_NOBODY;
	else if (probe->peer == GATEWAY_ANSWERS && peer_requests == GATEWAY_SAMPLES)
		*result = PROBE_GATEWAY_ONLY;
	return true;
}

void gateway_probe_close(struct gateway_probe *probe)
{
	address_probe_close(&probe->sockets);
	free(probe->network);
	memset(probe, 0, sizeof(*probe));
}
