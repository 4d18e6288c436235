/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "visitors.h"

#include <netdb.h>
#include <netinet/in.h>
#include <stdint.h>
#include <string.h>
#include <sys/socket.h>

#include "array_each.h"

enum { MAX_TOTAL = 256, MAX_PER_ADDRESS = 64 /* the address may be a proxy */ };

static struct visitor {
	uint64_t arrival; /* sequence number; 0: the slot is free */
	int fd;		  /* -1: being closed */
	char address[INET6_ADDRSTRLEN];
} visitors[VISITORS_CONNECTIONS];

/* Closes the oldest connection if there are too many from this address, or in total (NULL). */
static void make_room(const char *address, unsigned most)
{
	struct visitor *first = NULL;
	unsigned count = 0;

	array_each(visitor, visitors, VISITORS_CONNECTIONS) {
		if (visitor->arrival == 0 || visitor->fd < 0 ||
		    (address && strcmp(visitor->address, address) != 0))
			continue;
		count++;
		if (!first || visitor->arrival < first->arrival)
			first = visitor;
	}
	if (count <= most)
		return;
	/* The library notices it, and closes the descriptor. */
	shutdown(first->fd, SHUT_RDWR);
	first->fd = -1;
}

static struct visitor *add_visitor(struct MHD_Connection *connection)
{
	static uint64_t arrivals;
	const struct sockaddr *address =
		MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS)
			->client_addr;
	struct visitor *visitor = visitors;

	while (visitor->arrival != 0)
		visitor++;
	visitor->arrival = ++arrivals;
	visitor->fd =
		MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD)->connect_fd;
	getnameinfo(address,
		    address->sa_family == AF_INET ? sizeof(struct sockaddr_in)
						  : sizeof(struct sockaddr_in6),
		    visitor->address, sizeof(visitor->address), NULL, 0, NI_NUMERICHOST);
	make_room(visitor->address, MAX_PER_ADDRESS);
	make_room(NULL, MAX_TOTAL);
	return visitor;
}

void visitors_notice(void *data, struct MHD_Connection *connection, void **visitor,
		     enum MHD_ConnectionNotificationCode what)
{
	(void)data;
	if (what == MHD_CONNECTION_NOTIFY_STARTED)
		*visitor = add_visitor(connection);
	else
		((struct visitor *)*visitor)->arrival = 0;
}
