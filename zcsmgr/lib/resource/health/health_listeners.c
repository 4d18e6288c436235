/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "health_listeners.h"

#include <netinet/tcp.h>
#include <stdio.h>
#include <string.h>

/* The kernel keeps a closed connection for 60 s. If more than this is left (in 1/100 s), the
   connection was closed less than 20 s ago. */
enum { LATELY = 40 * 100 };

/* Mixes the bits, so that different sockets do not have the same sum. */
static uint64_t digest_of(uint64_t number)
{
	number *= 0x9e3779b97f4a7c15ull;
	return number ^ number >> 32;
}

/* ---- the kernel's table --------------------------------------------------------------------- */

static struct in6_addr mapped(const void *ipv4)
{
	struct in6_addr address = {.s6_addr = {[10] = 0xff, 0xff}};

	memcpy(&address.s6_addr[12], ipv4, sizeof(struct in_addr));
	return address;
}

/* The kernel prints an address as one or four words in the host's byte order. */
static struct in6_addr read_address(const char *digits)
{
	struct in6_addr address = {0};
	uint32_t *words = address.s6_addr32;

	if (sscanf(digits, "%8x%8x%8x%8x", &words[0], &words[1], &words[2], &words[3]) == 1)
		return mapped(words);
	return address;
}

static bool read_row(FILE *file, struct health_socket *socket)
{
	char line[256], digits[33];

	if (!fgets(line, sizeof(line), file) ||
	    sscanf(line, " %*u: %32[0-9A-F]:%x %*[0-9A-F]:%x %x %*x:%x %*x:%x %*x %*u %*u %lu",
		   digits, &socket->port, &socket->peer, &socket->state, &socket->waiting,
		   &socket->left, &socket->inode) != 7)
		return false;
	socket->address = read_address(digits);
	return true;
}

void health_listeners_each(bool connections,
			   void (*callback)(const struct health_socket *socket, void *data),
			   void *data)
{
	static const char *const tables[] = {"/proc/net/tcp", "/proc/net/tcp6"};
	struct health_socket socket;
	char names[256]; /* of the columns */

	for (unsigned i = 0; i < sizeof(tables) / sizeof(tables[0]); i++) {
		FILE *file = fopen(tables[i], "re");

		if (file && fgets(names, sizeof(names), file))
			/* The kernel lists listening sockets first. */
			while (read_row(file, &socket) &&
			       (connections || socket.state == TCP_LISTEN))
				callback(&socket, data);
		if (file)
			fclose(file);
	}
}

/* ---- listen addresses ----------------------------------------------------------------------- */

struct coverage {
	const struct address_config *vip;
	uint16_t port;
	bool listens, on_vip;
};

/* The table does not show IPV6_V6ONLY, so "::" is taken to cover IPv4 too. */
static void note_listener(const struct health_socket *socket, void *data)
{
	struct coverage *coverage = data;
	struct in6_addr vip = mapped(coverage->vip->bytes), any = mapped(&(struct in_addr){0});

	if (socket->port != coverage->port)
		return;
	if (coverage->vip->family == AF_INET6) {
		memcpy(&vip, coverage->vip->bytes, sizeof(vip));
		any = in6addr_any;
	}
	coverage->listens = true;
	coverage->on_vip = coverage->on_vip || IN6_IS_ADDR_UNSPECIFIED(&socket->address) ||
			   IN6_ARE_ADDR_EQUAL(&socket->address, &any) ||
			   IN6_ARE_ADDR_EQUAL(&socket->address, &vip);
}

bool health_listeners_miss_vips(const struct service_config *service, uint16_t port)
{
	struct coverage coverage = {.port = port};

	for (unsigned i = 0; i < service->resource_count && !coverage.on_vip; i++) {
		coverage.vip = &service->resources[i].address;
		if (service->resources[i].type == RESOURCE_ADDRESS)
			health_listeners_each(false, note_listener, &coverage);
	}
	return coverage.listens && !coverage.on_vip;
}

/* ---- the sockets of a server ---------------------------------------------------------------- */

static void add(struct health_socket_set *set, uint64_t member)
{
	set->count++;
	set->digest += digest_of(member);
}

/* A connection has an inode as soon as the server has accepted it, and until it has closed it. */
static void count_socket(const struct health_socket *socket, void *data)
{
	struct health_sockets *sockets = data;

	if (socket->port != sockets->port)
		return;
	switch (socket->state) {
	case TCP_LISTEN:
		add(&sockets->listening, socket->inode);
		sockets->waiting = sockets->waiting || socket->waiting > 0;
		break;
	case TCP_FIN_WAIT2:
	case TCP_TIME_WAIT:
		if (socket->left > LATELY)
			add(&sockets->left, socket->peer);
		break;
	default:
		if (socket->inode != 0)
			add(&sockets->accepted, socket->inode);
	}
}

struct health_sockets health_listeners_scan(uint16_t port)
{
	struct health_sockets sockets = {.port = port};

	health_listeners_each(false, count_socket, &sockets);
	return sockets;
}

void health_listeners_add(uint16_t port, struct health_sockets *sockets)
{
	sockets->port = port;
	health_listeners_each(true, count_socket, sockets);
}

/* Sockets also leave a set without any action by the server. But if the set has changed and is not
   smaller, a socket has joined it. */
static bool has_newcomers(const struct health_socket_set *before,
			  const struct health_socket_set *after)
{
	return after->digest != before->digest && after->count >= before->count;
}

/*
 * A server may hang after it has accepted a client. So a newly accepted client counts only while
 * other clients are waiting: the queue may then explain the timeout.
 */
bool health_listeners_have_served(const struct health_sockets *before,
				  const struct health_sockets *after)
{
	return before->port != 0 &&
	       (has_newcomers(&before->left, &after->left) ||
		(after->waiting && has_newcomers(&before->accepted, &after->accepted)));
}
