/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether an address is reached, and whether a node reaches others: on a real link, in namespaces
   of its own. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <arpa/inet.h>
#include <cmocka.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "address_reach.h"
#include "network_namespace.h"

static pid_t peer; /* has the other end of the link */

__attribute__((format(printf, 1, 2))) static void run(const char *format, ...)
{
	char command[512];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(command, sizeof(command), format, arguments);
	va_end(arguments);
	if (system(command) != 0) /* NOLINT(cert-env33-c) */
		fail_msg("%s", command);
}

/* On the machines at the other end. */
static void there(const char *command)
{
	run("nsenter --target %d --net -- sh -c '%s'", (int)peer, command);
}

static int set_up(void **state)
{
	(void)state;
	assert_int_equal(unshare(CLONE_NEWNET), 0);
	peer = new_network_namespace();
	run("ip link add eth0 type veth peer name eth0 netns %d", (int)peer);
	there("sysctl -qw net.ipv6.conf.eth0.accept_dad=0; ip link set eth0 up; "
	      "ip addr add 10.77.0.9/24 dev eth0; ip addr add fd77::9/64 dev eth0 nodad");
	run("sysctl -qw net.ipv6.conf.eth0.accept_dad=0; ip link set eth0 up; "
	    "ip addr add 10.77.0.2/24 dev eth0; ip addr add fd77::2/64 dev eth0 nodad");
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	kill(peer, SIGKILL);
	return waitpid(peer, NULL, 0) == peer ? 0 : -1;
}

static struct address_config address(const char *ip)
{
	struct address_config config = {.interface = "eth0", .prefix_length = 24};

	config.family = strchr(ip, ':') ? AF_INET6 : AF_INET;
	snprintf(config.ip, sizeof(config.ip), "%s", ip);
	assert_int_equal(inet_pton(config.family, ip, config.bytes), 1);
	return config;
}

static int answers(const char *ip)
{
	const struct address_config config = address(ip);

	return address_reach_answers(&config);
}

static int others(struct address_neighbours *neighbours)
{
	const struct address_config config = address("10.77.0.100");

	return address_reach_others(&config, neighbours);
}

/* Still with a carrier, as behind a lost VLAN. */
static void nobody_is_there(void)
{
	there("ip addr flush dev eth0; sysctl -qw net.ipv6.conf.eth0.disable_ipv6=1");
}

static void an_address_answers_or_not(void **state)
{
	(void)state;
	assert_int_equal(answers("10.77.0.100"), 0);
	assert_int_equal(answers("fd77::100"), 0);
	there("ip addr add 10.77.0.100/24 dev eth0; ip addr add fd77::100/64 dev eth0 nodad");
	assert_int_equal(answers("10.77.0.100"), 1);
	assert_int_equal(answers("fd77::100"), 1);
	/* Such a host replies only to requests that have a sender address. */
	there("sysctl -qw net.ipv4.conf.eth0.arp_ignore=2");
	assert_int_equal(answers("10.77.0.100"), 1);
	there("ip link set eth0 down");
	assert_int_equal(answers("10.77.0.100"), -1);
}

static void any_gateway_proves_that_the_link_works(void **state)
{
	struct address_neighbours neighbours = {.count = 0};

	(void)state;
	run("ip route add default nexthop via 10.77.0.8 nexthop via 10.77.0.9");
	assert_int_equal(others(&neighbours), 1);
	assert_int_equal(neighbours.count, 0); /* they were not needed */
	run("ip route replace default via 10.77.0.8");
	assert_int_equal(others(&neighbours), 0);
	run("ip -4 route replace default via inet6 fd77::9");
	assert_int_equal(others(&neighbours), 1);
	nobody_is_there();
	assert_int_equal(others(&neighbours), 0);
}

/* A virtual switch may know only the node's own address, and throw away what comes from others. */
static void the_holder_asks_from_the_services_address(void **state)
{
	struct address_neighbours neighbours = {.count = 0};

	(void)state;
	run("ip route add default via 10.77.0.9");
	there("sysctl -qw net.ipv4.conf.eth0.arp_ignore=2; ip addr flush dev eth0; "
	      "ip addr add 10.77.0.9/28 dev eth0");
	assert_int_equal(others(&neighbours), 1);
	run("ip addr add 10.77.0.100/32 dev eth0");
	assert_int_equal(others(&neighbours), 0);
}

static void without_a_gateway_those_who_were_there_prove_it(void **state)
{
	struct address_neighbours neighbours = {.count = 0};

	(void)state;
	assert_int_equal(others(&neighbours), -1);
	assert_int_equal(neighbours.count, 1);
	assert_int_equal(others(&neighbours), 1);
	/* The cable now leads to another host. */
	there("ip link set eth0 down; ip link set eth0 address 02:00:00:00:00:01; "
	      "ip link set eth0 up; sleep 0.2");
	assert_int_equal(others(&neighbours), 0);
	assert_int_equal(others(&neighbours), 0);
}

static void who_knows_nobody_says_so(void **state)
{
	struct address_neighbours neighbours = {.count = 0};

	(void)state;
	nobody_is_there();
	assert_int_equal(others(&neighbours), -1);
	assert_int_equal(others(&neighbours), -1);
}

#define STORY(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		STORY(an_address_answers_or_not),
		STORY(any_gateway_proves_that_the_link_works),
		STORY(the_holder_asks_from_the_services_address),
		STORY(without_a_gateway_those_who_were_there_prove_it),
		STORY(who_knows_nobody_says_so),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
