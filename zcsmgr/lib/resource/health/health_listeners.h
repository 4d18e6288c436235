/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks a server through the kernel's table of TCP sockets, without connecting to it.
 *
 * Zimbra's database and proxy write a line to their logs for every connection. So, once they have
 * answered, it is enough that the same sockets still listen, and that no client waits for long to
 * be accepted.
 *
 * A server that does not answer may be busy with other clients: Postfix at its process limit
 * accepts a client only when another one has left. A hung server serves no client.
 */
#ifndef ZCSMGR_RESOURCE_HEALTH_LISTENERS_H
#define ZCSMGR_RESOURCE_HEALTH_LISTENERS_H

#include <netinet/in.h>
#include <stdbool.h>
#include <stdint.h>

#include "config.h"

/* A TCP socket of this network namespace. */
struct health_socket {
	unsigned port, peer; /* the server's and the client's */
	unsigned state;	     /* TCP_LISTEN, ... */
	unsigned waiting;    /* if it listens: clients that have not been accepted yet */
	unsigned left;	     /* time until its timer ends, in 1/100 s */
	unsigned long inode;
	struct in6_addr address; /* the server's; an IPv4 address is mapped */
};

/* Calls callback() for every socket that listens and, if connections, for those of clients, too. */
void health_listeners_each(bool connections,
			   void (*callback)(const struct health_socket *socket, void *data),
			   void *data);

/* A set of sockets. */
struct health_socket_set {
	unsigned count;
	uint64_t digest; /* changes when the members change */
};

/* A server's sockets, which show its client activity. */
struct health_sockets {
	unsigned port; /* the last one scanned; 0: none */
	bool waiting;  /* a client has not been accepted yet */
	struct health_socket_set listening;
	struct health_socket_set accepted; /* clients that the server has accepted */
	struct health_socket_set left;	   /* those whose connection the server has closed lately */
};

/* Scans only the sockets that listen on the port. */
struct health_sockets health_listeners_scan(uint16_t port);

/* Adds all sockets of the port. */
void health_listeners_add(uint16_t port, struct health_sockets *sockets);

/* Whether a server listens on the port, but on none of the service's VIPs. False without a VIP. */
bool health_listeners_miss_vips(const struct service_config *service, uint16_t port);

/* Whether the server has certainly served a client between two scans. */
bool health_listeners_have_served(const struct health_sockets *before,
				  const struct health_sockets *after);

#endif
