/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One round of health checks: connects to all servers of a resource in parallel. A server is called
   a part here. */
#ifndef ZCSMGR_RESOURCE_HEALTH_ROUND_H
#define ZCSMGR_RESOURCE_HEALTH_ROUND_H

#include <netinet/in.h>
#include <poll.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/socket.h>
#include <sys/un.h>

#include "config.h"
#include "health_protocol.h"

enum {
	/* For all parts together, since they are checked in parallel. A healthy server answers
	   within milliseconds, an overloaded one may take a second. */
	HEALTH_TIMEOUT_MS = 4000,
	HEALTH_PARTS = 6,
	HEALTH_PORTS = 2,
	/* One UNIX socket; on each port two loopback addresses and the VIPs. */
	HEALTH_ENDPOINTS = 1 + HEALTH_PORTS * (2 + CONFIG_RESOURCES),
};

/* An address where a part may answer, and the connection to it. */
struct health_endpoint {
	union {
		struct sockaddr any;
		struct sockaddr_in v4;
		struct sockaddr_in6 v6;
		struct sockaddr_un local;
	} address;
	socklen_t length;
	int fd;	  /* -1: not connected yet, or closed */
	bool own; /* a VIP, which another node may take over */
	bool for_clients;
	bool connected;
	bool closing; /* it responded correctly, and the logout was sent */
	size_t size;
	uint8_t answer[HEALTH_ANSWER_SIZE];
};

struct health_part {
	enum health_type type;
	struct health_message request; /* if set, replaces that of the type */
	const char *expected; /* HEALTH_TCP: how the response begins; NULL: none is needed */
	unsigned index;	      /* for the caller */
	struct health_endpoint endpoints[HEALTH_ENDPOINTS];
	unsigned count, begun;
	uint64_t next_ms;	/* when to try the next endpoint too */
	uint64_t disconnect_ms; /* when to close the connection if the server does not */
	uint64_t sockets;	/* digest of the listening sockets, if the part logs connections */
	bool client_port_only;	/* it must answer at the clients' port */
	bool answered;		/* or it need not be checked */
	bool serves_clients;
	bool busy;	 /* it works, but is overloaded */
	bool wrong;	 /* it sent an invalid response */
	bool not_ready;	 /* the response was HEALTH_ANSWER_NOT_READY; wrong is set, too */
	bool queue_full; /* its UNIX socket has no room for another waiting client */
	char rejection[HEALTH_ANSWER_SIZE]; /* the server's message, if it sent the check away */
};

struct health_round {
	struct health_part parts[HEALTH_PARTS];
	struct pollfd fds[HEALTH_PARTS * HEALTH_ENDPOINTS];
	struct {
		struct health_part *part;
		struct health_endpoint *endpoint;
	} of[HEALTH_PARTS * HEALTH_ENDPOINTS];
	nfds_t count;
	uint64_t wake_ms;
};

/* Checks each part until it responds, it has no endpoint left, or the deadline is reached. */
void health_round_run(struct health_round *round, uint64_t deadline_ms);

/* Whether the part only timed out: it has neither refused the connection nor sent a bad
   response. */
bool health_round_timed_out(const struct health_part *part);

/* Why the part has not answered, in a word or two ("refused", "timeout"), or in the server's words.
 */
const char *health_round_failure(const struct health_part *part);

/* Closes all connections to the part. */
void health_round_hang_up(struct health_part *part);

#endif
