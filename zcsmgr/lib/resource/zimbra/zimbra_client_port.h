/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Remembers which servers have answered at the ports that clients use (143 and 443). Without a
 * proxy the mail store listens there itself. With a proxy, the proxy does, and the store has ports
 * of its own, which no client uses. The two setups can be distinguished only while Zimbra is
 * healthy. The marker files are in the run directory, so it survives a restart of the daemon.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_CLIENT_PORT_H
#define ZCSMGR_RESOURCE_ZIMBRA_CLIENT_PORT_H

#include <stdbool.h>

#include "driver.h"

bool zimbra_client_port_was_served(const struct driver_context *context, enum zimbra_check check);

void zimbra_client_port_remember(const struct driver_context *context, enum zimbra_check check);

void zimbra_client_port_forget(const struct driver_context *context, enum zimbra_check check);

/* Forgets all of them when Zimbra stops, because it may come back with other settings. */
void zimbra_client_port_forget_all(const struct driver_context *context);

#endif
