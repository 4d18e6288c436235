/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tests whether the ports of a service's health checks can be reached through its VIP. The daemon
 * checks them from the active node itself, where no firewall is in the way.
 *
 * A port of a health check must accept connections, unless the check names another address.
 * Zimbra's 7025 and 389 may refuse them, but must not be filtered. Without `checks`, the ports must
 * behave alike on both nodes, and one must answer.
 */
#ifndef ZCSMGR_CLI_PORTS_H
#define ZCSMGR_CLI_PORTS_H

#include <jansson.h>
#include <netinet/in.h>

#include "config.h"

enum { PORTS_MOST = 16, PORTS_PROBLEM_SIZE = 512 };

struct ports {
	const json_t *service; /* of the status */
	unsigned count;
	struct port {
		enum health_type type;
		unsigned number;
		unsigned fallback;  /* used if the first refuses connections; 0: none */
		bool may_be_hidden; /* also if a firewall hides the first: the proxy is elsewhere */
		const char *ip;	    /* empty: any VIP */
		bool may_be_closed; /* the server may be absent, or listen only on loopback */
		bool is_closed;	    /* and so it was before the test */
	} of[PORTS_MOST];
};

/* Lists the ports. config is NULL if this user may not read it. Both must outlive ports. */
void ports_list(struct ports *ports, const json_t *service, const struct service_config *config);

/* Call while the service runs on that node. False: problem names the ports and the fix. */
bool ports_check_before(struct ports *ports, const char *node, char problem[PORTS_PROBLEM_SIZE]);
/* The same after a move or failover; it keeps trying until the deadline. */
bool ports_check_after(const struct ports *ports, const char *node, uint64_t deadline_ms,
		       char problem[PORTS_PROBLEM_SIZE]);

/* Whether the service accepts mail, as far as its checks show. */
bool ports_have_smtp(const struct ports *ports);
/* Whether it takes mail only at Zimbra's LMTP port. Call after ports_check_before(). */
bool ports_have_only_lmtp(const struct ports *ports);

#endif
