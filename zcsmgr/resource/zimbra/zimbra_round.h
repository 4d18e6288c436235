/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One round of health checks: connects to all of Zimbra's servers in parallel. A server is called a
   part here. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_ROUND_H
#define ZCSMGR_RESOURCE_ZIMBRA_ROUND_H

#include <netinet/in.h>
#include <poll.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/socket.h>
#include <sys/un.h>

#include "config.h"
#include "zimbra_protocol.h"

enum {
	ZIMBRA_PORTS = 2,
	/* One UNIX socket; on each port two loopback addresses and the VIPs. */
	ZIMBRA_ENDPOINTS = 1 + ZIMBRA_PORTS * (2 + CONFIG_RESOURCES),
};

/* An address where a part may answer, and the connection to it. */
struct zimbra_endpoint {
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
	uint8_t answer[ZIMBRA_ANSWER_SIZE];
};

struct zimbra_part {
	enum zimbra_check check;
	struct zimbra_endpoint endpoints[ZIMBRA_ENDPOINTS];
	unsigned count, begun;
	uint64_t next_ms;	/* when to try the next endpoint too */
	uint64_t disconnect_ms; /* when to close the connection if the server does not */
	uint64_t sockets;	/* digest of the listening sockets, if the part logs connections */
	bool client_port_only;	/* it must answer at the clients' port */
	bool answered;		/* or it need not be checked */
	bool serves_clients;
	bool busy;  /* it works, but is overloaded */
	bool wrong; /* it sent an invalid response */
};

struct zimbra_round {
	struct zimbra_part parts[ZIMBRA_CHECKS];
	struct pollfd fds[ZIMBRA_CHECKS * ZIMBRA_ENDPOINTS];
	struct {
		struct zimbra_part *part;
		struct zimbra_endpoint *endpoint;
	} of[ZIMBRA_CHECKS * ZIMBRA_ENDPOINTS];
	nfds_t count;
	uint64_t wake_ms;
};

/* Checks each part until it responds, it has no endpoint left, or the deadline is reached. */
void zimbra_round_run(struct zimbra_round *round, uint64_t deadline_ms);

/* Whether the part only timed out: it has neither refused the connection nor sent a bad
   response. */
bool zimbra_round_timed_out(const struct zimbra_part *part);

/* Closes all connections to the part. */
void zimbra_round_hang_up(struct zimbra_part *part);

#endif
