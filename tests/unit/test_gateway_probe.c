/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who answers on the clients' network: on a real link, in namespaces of its own, with a simulated
   clock. */
#include <arpa/inet.h>
#include <string.h>

#include "clients_network.h"
#include "config_load.h"
#include "gateway_probe.h"

static struct gateway_probe probe;
static uint64_t now_ms;

static int set_up(void **state)
{
	cpu_set_t one;

	CPU_ZERO(&one);
	CPU_SET((size_t)sched_getcpu(), &one);
	assert_int_equal(sched_setaffinity(0, sizeof(one), &one), 0); /* see await_answers() */
	now_ms = 100000;
	return network_set_up(state);
}

static int tear_down(void **state)
{
	gateway_probe_close(&probe);
	return network_tear_down(state);
}

static enum address_attachment look_up(const char *gateway, const char *vip)
{
	struct address_network *network;
	struct config_error error;
	struct config *config;
	char text[512];

	snprintf(text, sizeof(text),
		 "gateway = \"%s\"; services = ( { name = \"mail\"; nodes = [ \"a\", \"b\" ]; "
		 "stack = ( { type = \"address\"; ip = \"%s\"; "
		 "interface = { a = \"ens3\"; b = \"eth0\"; }; } ); } );",
		 gateway, vip);
	config = config_parse("test.conf", text, strlen(text), "b", &error);
	if (!config)
		fail_msg("%s", error.text);
	network = address_network_new(config);
	free(config);
	assert_int_equal(address_network_find(network), 0);
	gateway_probe_set_network(&probe, network);
	return probe.network->attachment;
}

/* Frames of veth and loopback devices pass one queue for each processor, in order. So a datagram
   that has passed it as often as a request and its answer do is behind that answer. */
static void await_answers(void)
{
	struct sockaddr_in self = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
	socklen_t size = sizeof(self);
	int fd = socket(AF_INET, SOCK_DGRAM, 0);
	char byte = 0;

	assert_int_equal(bind(fd, (struct sockaddr *)&self, size), 0);
	assert_int_equal(getsockname(fd, (struct sockaddr *)&self, &size), 0);
	for (unsigned hop = 0; hop < 8; hop++) {
		assert_int_equal(sendto(fd, &byte, 1, 0, (struct sockaddr *)&self, size), 1);
		assert_int_equal(recv(fd, &byte, 1, 0), 1);
	}
	close(fd);
}

static void idle(unsigned seconds, bool peer_alive)
{
	for (unsigned i = 0; i < seconds; i++) {
		gateway_probe_tick(&probe, now_ms += 1000, peer_alive);
		await_answers();
	}
}

/* The peer announces its addresses, and both nodes run for a while. */
static void meet(const char *ipv4)
{
	gateway_probe_set_peer(&probe, address_ip_parse(ipv4), address_ip_parse(PEER_LINK_LOCAL));
	idle(4, true);
}

static void begin_as_usual(void)
{
	assert_int_equal(look_up("10.77.0.9", "10.77.0.100/24"), ATTACHMENT_OK);
	meet("10.77.0.2");
}

enum { UNDECIDED = -1 };

static int result(void)
{
	enum core_probe found;

	return gateway_probe_result(&probe, now_ms, &found) ? (int)found : UNDECIDED;
}

static int after_samples(unsigned count)
{
	for (unsigned i = 0; i < count; i++) {
		gateway_probe_sample(&probe, now_ms += GATEWAY_SAMPLE_MS);
		await_answers();
	}
	return result();
}

static void begin_round(void)
{
	gateway_probe_begin(&probe, now_ms += 100);
	await_answers();
}

static int one_round(void)
{
	begin_round();
	return after_samples(GATEWAY_SAMPLES);
}

static void peer_dies(void)
{
	on(router, "ip link set port2 down");
}

/* ---- the gateway ---------------------------------------------------------------------------- */

static void the_gateway_is_lost_after_three_misses_and_back_after_one_answer(void **state)
{
	(void)state;
	look_up("10.77.0.9", "10.77.0.100/24");
	idle(2, false);
	assert_int_equal(probe.gateway, GATEWAY_ANSWERS);
	on(router, "ip addr del 10.77.0.9/24 dev lan");
	idle(3, false);
	assert_int_equal(probe.gateway_misses, 2);
	assert_int_equal(probe.gateway, GATEWAY_ANSWERS);
	idle(1, false);
	assert_int_equal(probe.gateway, GATEWAY_SILENT);
	on(router, "ip addr add 10.77.0.9/24 dev lan");
	idle(2, false);
	assert_int_equal(probe.gateway, GATEWAY_ANSWERS);
}

static void the_interface_follows_from_the_vip_or_from_an_address(void **state)
{
	(void)state;
	assert_int_equal(look_up("10.99.0.9", "10.77.0.100/24"), ATTACHMENT_NONE);
	assert_int_equal(look_up("10.77.0.1", "10.77.0.100/24"), ATTACHMENT_OWN_ADDRESS);
	idle(5, true);
	assert_int_equal(probe.gateway, GATEWAY_UNKNOWN);
	assert_int_equal(one_round(), PROBE_UNKNOWN);
	on(0,
	   "ip addr flush dev eth0 scope global; ip addr add 10.77.0.1/24 dev eth0 label eth0:1");
	assert_int_equal(look_up("10.77.0.9", "192.0.2.100/32"), ATTACHMENT_OK);
	assert_string_equal(probe.network->name, "eth0");
	on(0, "ip link set eth0 arp off");
	assert_int_equal(look_up("10.77.0.9", "10.77.0.100/24"), ATTACHMENT_NOT_ETHERNET);
}

static void an_interface_that_is_created_anew_is_used_again(void **state)
{
	(void)state;
	begin_as_usual();
	on(0, "ip link del eth0");
	assert_int_equal(look_up("10.77.0.9", "10.77.0.100/24"), ATTACHMENT_NO_INTERFACE);
	assert_int_equal(one_round(), PROBE_NOBODY);
	plug_in(getpid(), "port1", "02:00:00:00:00:11");
	look_up("10.77.0.9", "10.77.0.100/24");
	assert_int_equal(one_round(), PROBE_PEER);
	assert_int_equal(probe.gateway, GATEWAY_ANSWERS);
}

/* As with a bond or a VLAN, the frames arrive on another device than the one that is named. */
static void the_interface_may_be_stacked_on_another(void **state)
{
	(void)state;
	on(0, "ip link set eth0 down; ip addr flush dev eth0; ip link set eth0 name lower up; "
	      "ip link add eth0 link lower type macvlan; ip link set eth0 up; "
	      "ip addr add 10.77.0.1/24 dev eth0; " AWAIT_LINK("eth0"));
	on(router, AWAIT("bridge link show dev port1 | grep -q forwarding"));
	begin_as_usual();
	assert_int_equal(one_round(), PROBE_PEER);
	peer_dies();
	assert_int_equal(one_round(), PROBE_GATEWAY_ONLY);
}

/* ---- the peer ------------------------------------------------------------------------------- */

static void a_round_finds_the_peer_the_gateway_or_nobody(void **state)
{
	(void)state;
	begin_as_usual();
	begin_round();
	assert_int_equal(result(), PROBE_PEER);
	peer_dies();
	begin_round();
	assert_int_equal(after_samples(2), UNDECIDED);
	assert_int_equal(after_samples(1), PROBE_GATEWAY_ONLY);
	idle(60, false); /* the fence device may be out of reach for long */
	assert_int_equal(one_round(), PROBE_GATEWAY_ONLY);
	on(router, "ip link set port1 down");
	assert_int_equal(one_round(), PROBE_NOBODY);
}

static void the_peer_counts_without_the_gateway(void **state)
{
	(void)state;
	begin_as_usual();
	on(router, "ip addr flush dev lan");
	assert_int_equal(one_round(), PROBE_PEER);
}

static void silence_counts_only_where_the_peer_has_answered(void **state)
{
	(void)state;
	look_up("10.77.0.9", "10.77.0.100/24");
	idle(4, true);
	assert_int_equal(one_round(), PROBE_UNKNOWN); /* no address was announced */
	meet("10.77.0.2");
	meet("10.77.0.3");
	assert_int_equal(one_round(), PROBE_UNKNOWN);
}

/* Otherwise the loss of the cluster links would power off both nodes. */
static void a_living_peer_that_has_stopped_answering_is_not_taken_for_dead(void **state)
{
	(void)state;
	begin_as_usual();
	on(router, "bridge link set dev port1 isolated on; bridge link set dev port2 isolated on");
	idle(30, true);
	assert_int_equal(probe.peer, GATEWAY_SILENT);
	assert_int_equal(one_round(), PROBE_UNKNOWN);
}

static void an_answer_by_proxy_is_not_the_peers_own(void **state)
{
	(void)state;
	peer_dies();
	on(router, "ip addr add 10.77.0.2/32 dev lan");
	begin_as_usual();
	assert_int_equal(one_round(), PROBE_PEER);
	on(router, "ip addr del 10.77.0.2/32 dev lan");
	assert_int_equal(one_round(), PROBE_UNKNOWN);
}

static void a_vip_answers_for_the_peer(void **state)
{
	(void)state;
	begin_as_usual();
	on(peer, "ip addr del 10.77.0.2/24 dev eth0; ip addr add 10.77.0.100/24 dev eth0");
	assert_int_equal(one_round(), PROBE_PEER);
}

static void nodes_with_only_a_vip_use_link_local_addresses(void **state)
{
	(void)state;
	on(0, "ip addr del 10.77.0.1/24 dev eth0; ip addr add 10.77.0.100/24 dev eth0");
	on(peer, "ip addr del 10.77.0.2/24 dev eth0");
	look_up("10.77.0.9", "10.77.0.100/24");
	assert_int_equal(probe.network->ipv4.family, 0); /* the VIP is never the source */
	meet("");
	assert_int_equal(one_round(), PROBE_PEER);
	peer_dies();
	assert_int_equal(one_round(), PROBE_GATEWAY_ONLY);
}

static void the_gateway_may_have_an_ipv6_address(void **state)
{
	(void)state;
	assert_int_equal(look_up("fd77::9", "fd77::100/64"), ATTACHMENT_OK);
	meet("");
	assert_int_equal(one_round(), PROBE_PEER);
	peer_dies();
	assert_int_equal(one_round(), PROBE_GATEWAY_ONLY);
	assert_int_equal(look_up("fe80::9", "10.77.0.100/24"), ATTACHMENT_OK);
	assert_int_equal(one_round(), PROBE_GATEWAY_ONLY);
	look_up("fe80::8", "fd77::100/64");
	assert_int_equal(one_round(), PROBE_NOBODY);
}

/* ---- freshness ------------------------------------------------------------------------------ */

static void samples_from_before_a_stall_do_not_count(void **state)
{
	(void)state;
	begin_as_usual();
	peer_dies();
	assert_int_equal(one_round(), PROBE_GATEWAY_ONLY);
	now_ms += 3000;
	assert_int_equal(result(), UNDECIDED);
	assert_int_equal(after_samples(3), UNDECIDED);
	assert_int_equal(after_samples(1), PROBE_GATEWAY_ONLY);
}

static void a_single_answer_of_the_gateway_decides_nothing(void **state)
{
	(void)state;
	begin_as_usual();
	peer_dies();
	on(router, "ip addr del 10.77.0.9/24 dev lan");
	assert_int_equal(one_round(), PROBE_NOBODY);
	on(router, "ip addr add 10.77.0.9/24 dev lan");
	assert_int_equal(after_samples(2), UNDECIDED);
	assert_int_equal(after_samples(1), PROBE_GATEWAY_ONLY);
}

#define STORY(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		STORY(the_gateway_is_lost_after_three_misses_and_back_after_one_answer),
		STORY(the_interface_follows_from_the_vip_or_from_an_address),
		STORY(an_interface_that_is_created_anew_is_used_again),
		STORY(the_interface_may_be_stacked_on_another),
		STORY(a_round_finds_the_peer_the_gateway_or_nobody),
		STORY(the_peer_counts_without_the_gateway),
		STORY(silence_counts_only_where_the_peer_has_answered),
		STORY(a_living_peer_that_has_stopped_answering_is_not_taken_for_dead),
		STORY(an_answer_by_proxy_is_not_the_peers_own),
		STORY(a_vip_answers_for_the_peer),
		STORY(nodes_with_only_a_vip_use_link_local_addresses),
		STORY(the_gateway_may_have_an_ipv6_address),
		STORY(samples_from_before_a_stall_do_not_count),
		STORY(a_single_answer_of_the_gateway_decides_nothing),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
