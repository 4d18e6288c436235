/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The health checks: whether Zimbra's servers respond. `zmcontrol status` is no help: it takes
 * minutes when something is wrong, and is often wrong itself.
 *
 * Zimbra may listen on all addresses or only on the VIP, and behind its proxy some servers use
 * other ports. So each server is tried on each of its usual ports, at the loopback addresses and at
 * the VIPs that this node currently has; one valid response is enough. A VIP on another node is
 * never checked, because the response would say nothing about this node.
 *
 * There are two exceptions. A server that has answered at the port that clients use must go on
 * answering there: the mail store's own ports are of no use to clients if the proxy is dead. And
 * the database is checked only at its UNIX socket and the loopback addresses, because it blocks
 * other addresses after a few connections like ours.
 *
 * Without the setting `checks`, only the servers of this host's roles are checked. While no role is
 * known, all are.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_CHECKS_H
#define ZCSMGR_RESOURCE_ZIMBRA_CHECKS_H

#include <stdbool.h>
#include <stdint.h>

#include "driver.h"
#include "health_listeners.h"
#include "health_round.h"

enum {
	ZIMBRA_CHECKS_TEXT_SIZE = 192,
};

/* What the last check found. All zero: nothing, so every server is checked. */
struct zimbra_checks_memory {
	uint64_t answered[ZIMBRA_CHECKS]; /* digest of the listening sockets at that time */
	struct health_sockets silent[ZIMBRA_CHECKS]; /* of the servers that timed out */
	uint64_t lmtp_busy_ms; /* since when LMTP has been busy; 0: it is not */
	bool had_vip;	       /* a VIP has been on this host */
	uint32_t servers;      /* the enabled ones (zimbra_servers.h); 0: not known */
};

/*
 * Updates memory->servers. zmcontrol truncates its list of services whenever it runs, and on a full
 * disk the list stays empty; then the known roles are kept. Periodic checks do not read the list
 * again, because that may hang while disk I/O is suspended.
 */
void zimbra_checks_read_roles(const struct driver_context *context,
			      struct zimbra_checks_memory *memory);

/*
 * Checks all configured servers. Returns how many fail, and names them in text: "smtp (refused),
 * imap (timeout)". *late: all failures are timeouts, as on a busy host. If none fails, text names
 * the servers that reject clients or keep them waiting: "smtp (busy)".
 *
 * memory is for periodic checks. Servers that log every connection are then contacted only after a
 * change. A server that times out, but has served other clients since the last check, counts as
 * busy, not as failed. A busy LMTP is named only after start_timeout. NULL: every server is
 * contacted and must respond.
 */
unsigned zimbra_checks_failing(const struct driver_context *context,
			       struct zimbra_checks_memory *memory,
			       char text[ZIMBRA_CHECKS_TEXT_SIZE], bool *late);

/* Whether every checked server still listens, however it responds; so none of them has died.
   memory: as above. */
bool zimbra_checks_all_listen(const struct driver_context *context,
			      struct zimbra_checks_memory *memory);

/* A port for clients (25, 143 or 443) of a checked server that does not listen on a VIP; 0: none.
   Only Zimbra itself needs the other servers, which may be local. memory: as above, but not NULL.
 */
uint16_t zimbra_checks_local_port(const struct driver_context *context,
				  const struct zimbra_checks_memory *memory);

#endif
