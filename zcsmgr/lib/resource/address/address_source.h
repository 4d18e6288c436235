/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Makes the VIP the source of outgoing connections, so that mail leaves from the address that SPF
   and PTR records name, whichever node sends it. */
#ifndef ZCSMGR_ADDRESS_SOURCE_H
#define ZCSMGR_ADDRESS_SOURCE_H

#include <stdbool.h>
#include <stddef.h>

#include "config.h"

/* Adds, changes or removes the routes, according to the `source` option and the present gateways.
   Returns 0, or a negative error number. */
int address_source_follow(const struct address_config *config, int index);

/* Whether the default route uses only that interface. If not, or if the routes cannot be read, why
   gets the reason. */
bool address_source_possible(int index, char *why, size_t size);

#endif
