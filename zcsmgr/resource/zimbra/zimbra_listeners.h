/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks a server through the kernel's table of TCP sockets, without connecting to it.
 *
 * The database and the proxy write a line to their logs for every connection. So, once they have
 * answered, it is enough that the same sockets still listen, and that no client waits for long to
 * be accepted.
 *
 * A server that does not answer may be busy with other clients: Postfix at its process limit
 * accepts a client only when another one has left. A hung server serves no client.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_LISTENERS_H
#define ZCSMGR_RESOURCE_ZIMBRA_LISTENERS_H

#include <stdbool.h>
#include <stdint.h>

#include "config.h"

/* A TCP socket of this network namespace. */
struct zimbra_socket {
	unsigned port, peer; /* the server's and the client's */
	unsigned state;	     /* TCP_LISTEN, ... */
	unsigned waiting;    /* if it listens: clients that have not been accepted yet */
	unsigned left;	     /* time until its timer ends, in 1/100 s */
	unsigned long inode;
};

/* Calls callback() for every socket that listens and, if connections, for those of clients, too. */
void zimbra_listeners_each(bool connections,
			   void (*callback)(const struct zimbra_socket *socket, void *data),
			   void *data);

/* A set of sockets. */
struct zimbra_socket_set {
	unsigned count;
	uint64_t digest; /* changes when the members change */
};

/* A server's sockets, which show its client activity. */
struct zimbra_sockets {
	unsigned port; /* the last one scanned; 0: none */
	bool waiting;  /* a client has not been accepted yet */
	struct zimbra_socket_set listening;
	struct zimbra_socket_set accepted; /* clients that the server has accepted */
	struct zimbra_socket_set left;	   /* those whose connection the server has closed lately */
};

/* Scans only the sockets that listen on the port. */
struct zimbra_sockets zimbra_listeners_scan(uint16_t port);

/* Adds all sockets of the port. */
void zimbra_listeners_add(uint16_t port, struct zimbra_sockets *sockets);

/* Whether the server has certainly served a client between two scans. */
bool zimbra_listeners_have_served(const struct zimbra_sockets *before,
				  const struct zimbra_sockets *after);

#endif
