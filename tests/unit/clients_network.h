/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A clients' network in namespaces of its own: this node at 10.77.0.1, its peer at 10.77.0.2, and a
   router at 10.77.0.9. */
#ifndef ZCSMGR_TESTS_CLIENTS_NETWORK_H
#define ZCSMGR_TESTS_CLIENTS_NETWORK_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "network_namespace.h"

#define PEER_MAC	"02:00:00:00:00:02"
#define PEER_LINK_LOCAL "fe80::ff:fe00:2"

static pid_t router, peer; /* the router's bridge is also the switch */

/* machine 0: this one. */
static void on(pid_t machine, const char *script)
{
	char command[1024];

	snprintf(command, sizeof(command), "nsenter --net=/proc/%d/ns/net sh -ec '%s'",
		 (int)(machine ? machine : getpid()), script);
	if (system(command) != 0) /* NOLINT(cert-env33-c) */
		fail_msg("%s", command);
}

static pid_t new_machine(void)
{
	pid_t pid = new_network_namespace();

	on(pid, "sysctl -qw net.ipv6.conf.default.accept_dad=0");
	return pid;
}

/* The kernel brings a link up in the background. Its last step is the link-local address. */
#define AWAIT(condition) "for i in $(seq 400); do " condition " && exit; sleep 0.05; done; exit 1"
#define AWAIT_LINK(name) AWAIT("ip -6 addr show dev " name " scope link -tentative | grep -q fe80")

static void plug_in(pid_t machine, const char *port, const char *mac)
{
	char script[512];

	snprintf(script, sizeof(script),
		 "ip link add %s type veth peer name eth0 address %s netns %d; "
		 "ip link set %s master lan up",
		 port, mac, (int)machine, port);
	on(router, script);
	on(machine, "ip link set eth0 up; " AWAIT_LINK("eth0"));
	snprintf(script, sizeof(script), AWAIT("bridge link show dev %s | grep -q forwarding"),
		 port);
	on(router, script);
}

static int network_set_up(void **state)
{
	(void)state;
	assert_int_equal(unshare(CLONE_NEWNET), 0);
	on(0, "ip link set lo up; sysctl -qw net.ipv6.conf.default.accept_dad=0");
	router = new_machine();
	peer = new_machine();
	on(router, "ip link add lan address 02:00:00:00:00:09 type bridge mcast_snooping 0; "
		   "ip link set lan up; ip addr add 10.77.0.9/24 dev lan; "
		   "ip addr add fd77::9/64 dev lan nodad; ip addr add fe80::9/64 dev lan nodad");
	plug_in(getpid(), "port1", "02:00:00:00:00:01");
	plug_in(peer, "port2", PEER_MAC);
	on(0, "ip addr add 10.77.0.1/24 dev eth0");
	on(peer, "ip addr add 10.77.0.2/24 dev eth0");
	return 0;
}

static int network_tear_down(void **state)
{
	(void)state;
	kill(router, SIGKILL);
	kill(peer, SIGKILL);
	return waitpid(router, NULL, 0) == router && waitpid(peer, NULL, 0) == peer ? 0 : -1;
}

#endif
