/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Where a health check connects to. Each function appends to the endpoints of a zeroed part. */
#ifndef ZCSMGR_RESOURCE_HEALTH_ENDPOINTS_H
#define ZCSMGR_RESOURCE_HEALTH_ENDPOINTS_H

#include <ifaddrs.h>

#include "health_round.h"

/* Adds nothing if the path is too long for a UNIX socket. */
void health_endpoints_add_socket(struct health_part *part, const char *path);

void health_endpoints_add_loopback(struct health_part *part, uint16_t port);

/* Adds an address in text form. The connection fails unless this node has that address. */
void health_endpoints_add_ip(struct health_part *part, const char *ip, uint16_t port);

/* Adds the addresses of another host, as the resolver returns them; that may block. */
void health_endpoints_add_host(struct health_part *part, const char *host, const char *port);

/* Adds the VIPs of the service that are among this node's own addresses. A response from a VIP on
   another node would say nothing about this one. */
void health_endpoints_add_vips(struct health_part *part, const struct service_config *service,
			       const struct ifaddrs *own, uint16_t port);

/* Whether both are the same address. address may be NULL. */
bool health_endpoints_is_address(const struct address_config *config,
				 const struct sockaddr *address);

#endif
