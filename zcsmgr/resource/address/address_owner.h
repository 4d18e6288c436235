/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the node that a MAC address belongs to, so that messages can name the node. */
#ifndef ZCSMGR_ADDRESS_OWNER_H
#define ZCSMGR_ADDRESS_OWNER_H

#include "address_netlink.h"
#include "driver.h"

/* Returns the name of the service's other node that has this MAC address, or NULL. Probes each
   node's address in /etc/hosts, which takes about 100 ms if the node does not answer. */
const char *address_owner(const struct driver_context *context,
			  const struct address_interface *interface,
			  const uint8_t mac[ADDRESS_MAC_SIZE]);

#endif
