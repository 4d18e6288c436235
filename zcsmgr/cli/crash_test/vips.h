/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The VIPs of a service in the status. With sites that share no network, each node has its own. */
#ifndef ZCSMGR_CLI_VIPS_H
#define ZCSMGR_CLI_VIPS_H

#include <jansson.h>
#include <netinet/in.h>

#include "config.h"

struct vips {
	unsigned count;
	char of[CONFIG_RESOURCES][INET6_ADDRSTRLEN]; /* without prefix length */
};

/* All VIPs that the service has while it runs on that node. NULL: on the active node. */
struct vips vips_on_node(const json_t *service, const char *node);

/* The service's first VIP, as each node has it: the active node's first, and none twice. */
struct vips vips_of_sites(const json_t *service);

bool vips_have(const struct vips *vips, const char *ip);

#endif
