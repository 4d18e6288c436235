/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks whether the servers of the suite answer. `zmcontrol status` is no help: it takes minutes
 * when something is wrong, and is often wrong itself.
 *
 * The suite may listen on all addresses or only on the service's, and behind its proxy some servers
 * use other ports. So each server is tried on each of its usual ports, at the loopback addresses
 * and at those addresses of the service that this host has at the moment; one proper answer is
 * enough. An address that another host has is never asked, because its answer would say nothing
 * about this host.
 *
 * There are two exceptions. A server that has answered at the port that clients use must go on
 * answering there: the mail store's own ports are of no use to clients if the proxy is dead. And
 * the database is asked only at its UNIX socket and the loopback addresses, because it blocks other
 * addresses after a few connections like ours.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_CHECKS_H
#define ZCSMGR_RESOURCE_ZIMBRA_CHECKS_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/socket.h>

#include "driver.h"
#include "zimbra_listeners.h"

enum {
	/* For all servers together, since they are asked at the same time. A healthy server answers
	   within milliseconds, an overloaded one may take a second. */
	ZIMBRA_CHECKS_TIMEOUT_MS = 4000,
	ZIMBRA_CHECKS_TEXT_SIZE = 192,
};

/* What the last check found. All zero: nothing, so every server is asked. */
struct zimbra_checks_memory {
	uint64_t answered[ZIMBRA_CHECKS]; /* digest of the listening sockets at that time */
	struct zimbra_sockets silent[ZIMBRA_CHECKS]; /* of the servers that were silent */
};

/*
 * Checks all configured servers. Returns how many do not answer, and names them in text: "smtp
 * (refused), imap (silent)". *late: all of these are only silent, as on a busy host. If all answer,
 * text names those that send clients away or keep them waiting: "smtp (busy)".
 *
 * memory is for a caller that checks again and again. Servers that log every connection are then
 * asked only when something has changed, and one that is silent, but has served others since the
 * last check, counts as busy and not as failing. NULL: every server is asked and must answer.
 */
unsigned zimbra_checks_failing(const struct driver_context *context,
			       struct zimbra_checks_memory *memory,
			       char text[ZIMBRA_CHECKS_TEXT_SIZE], bool *late);

/* Whether both are the same address. address may be NULL. */
bool zimbra_checks_is_address(const struct address_config *config, const struct sockaddr *address);

#endif
