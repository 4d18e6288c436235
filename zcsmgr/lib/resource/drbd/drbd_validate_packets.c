/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks the addresses of the replication link, and that full-size packets reach the peer. If the
 * nodes have a larger MTU than the switch between them, the switch silently drops large packets.
 * The small packets of the handshake get through, so DRBD keeps reconnecting.
 *
 * The peer's kernel or firewall answers a datagram to a closed port with an ICMP error. If a small
 * datagram gets no answer either, the test is inconclusive.
 */
#include <errno.h>
#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "drbd_validate.h"

enum {
	WAIT_MS = 1000, /* a kernel may answer only once a second */
	TRIES = 3,
	SMALL = 64,
	LARGEST = 64 * 1024,
	ADDRESS_SIZE = 80,
};

/* Opens a UDP socket to the address, with fragmentation disabled. mtu receives the path MTU as far
   as this host knows it. */
static int open_socket(const char *address, const char *port, int *mtu)
{
	const struct addrinfo hints = {.ai_socktype = SOCK_DGRAM,
				       .ai_flags = AI_NUMERICHOST | AI_NUMERICSERV};
	const int whole = IP_PMTUDISC_DO; /* the same number as IPV6_PMTUDISC_DO */
	socklen_t size = sizeof(*mtu);
	struct addrinfo *to;
	int fd, level;
	bool six;

	if (getaddrinfo(address, port, &hints, &to) != 0)
		return -1;
	six = to->ai_family == AF_INET6;
	level = six ? IPPROTO_IPV6 : IPPROTO_IP;
	fd = socket(to->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	if (fd >= 0 && (setsockopt(fd, level, six ? IPV6_MTU_DISCOVER : IP_MTU_DISCOVER, &whole,
				   sizeof(whole)) != 0 ||
			connect(fd, to->ai_addr, to->ai_addrlen) != 0 ||
			getsockopt(fd, level, six ? IPV6_MTU : IP_MTU, mtu, &size) != 0)) {
		close(fd);
		fd = -1;
	}
	freeaddrinfo(to);
	return fd;
}

/* Any answer counts, even a router's "packet too big", because TCP then sends smaller packets. */
static bool is_answered(int fd, int size)
{
	static const char zeros[LARGEST];
	struct pollfd answer = {.fd = fd, .events = POLLIN};

	return send(fd, zeros, (size_t)size, 0) < 0 || poll(&answer, 1, WAIT_MS) != 0;
}

static bool is_lost(int fd, int size)
{
	char unused[SMALL];

	for (int i = 0; i < TRIES; i++) {
		recv(fd, unused, sizeof(unused), MSG_DONTWAIT); /* the last answer */
		if (is_answered(fd, size))
			return false;
	}
	return true;
}

static void try_address(const char *address, const char *port, char problem[DRBD_PROBLEM_SIZE])
{
	int mtu, fd = open_socket(address, port, &mtu), headers = strchr(address, ':') ? 48 : 28;

	if (fd < 0)
		return;
	if (mtu < LARGEST && is_answered(fd, SMALL) && is_lost(fd, mtu - headers) &&
	    !is_lost(fd, SMALL))
		snprintf(problem, DRBD_PROBLEM_SIZE,
			 "packets of %d bytes (the local MTU) do not reach %s, but small packets "
			 "do, so DRBD will keep reconnecting; raise the MTU of the switch ports to "
			 "match, or set both nodes to 1500 (`ip link set DEVICE mtu 1500`)",
			 mtu, address);
	close(fd);
}

/* DRBD 9 repeats an address in the dump for each connection. */
static bool is_first(const char *dump, const char *at, const char *address, const char *port)
{
	char text[ADDRESS_SIZE + 16];

	snprintf(text, sizeof(text), strchr(address, ':') ? "[%s]:%s" : " %s:%s", address, port);
	return strstr(dump, text) >= at;
}

static bool read_address(const char *at, char address[ADDRESS_SIZE], char port[8])
{
	return sscanf(at, " address ipv4 %79[0-9.]:%7[0-9]", address, port) == 2 ||
	       sscanf(at, " address ipv6 [%79[^]]]:%7[0-9]", address, port) == 2;
}

static bool is_foreign(const char *address)
{
	const struct addrinfo hints = {.ai_socktype = SOCK_DGRAM, .ai_flags = AI_NUMERICHOST};
	struct addrinfo *own;
	bool foreign;
	int fd;

	if (getaddrinfo(address, NULL, &hints, &own) != 0)
		return false;
	fd = socket(own->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	foreign = fd >= 0 && bind(fd, own->ai_addr, own->ai_addrlen) != 0 && errno == EADDRNOTAVAIL;
	if (fd >= 0)
		close(fd);
	freeaddrinfo(own);
	return foreign;
}

void drbd_validate_own_address(const char *dump, char problem[DRBD_PROBLEM_SIZE])
{
	char address[ADDRESS_SIZE] = "", port[8];

	for (const char *at = dump; (at = strstr(at, " address ")) != NULL; at++)
		if (read_address(at, address, port) && !is_foreign(address))
			return;
	if (*address)
		snprintf(problem, DRBD_PROBLEM_SIZE,
			 "this node has none of the addresses in the resource file, so DRBD would "
			 "not connect after a reboot. Correct `address`, or the node's network");
}

void drbd_validate_packets(const char *dump, char problem[DRBD_PROBLEM_SIZE])
{
	for (const char *at = dump; !*problem && (at = strstr(at, " address ")) != NULL; at++) {
		char address[ADDRESS_SIZE], port[8];

		if (read_address(at, address, port) && is_first(dump, at, address, port))
			try_address(address, port, problem);
	}
}
