/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "health_listeners.h"

#include <netinet/tcp.h>
#include <stdio.h>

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

static bool read_row(FILE *file, struct health_socket *socket)
{
	char line[256];

	return fgets(line, sizeof(line), file) &&
	       sscanf(line, " %*u: %*[0-9A-F]:%x %*[0-9A-F]:%x %x %*x:%x %*x:%x %*x %*u %*u %lu",
		      &socket->port, &socket->peer, &socket->state, &socket->waiting, &socket->left,
		      &socket->inode) == 6;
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
