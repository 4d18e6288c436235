/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_ELECTION_H
#define ZCSMGR_CORE_ELECTION_H

#include "model.h"

/* The node that should run the service now, and why; CORE_NONE: no node can. */
int election_winner(const struct core *core, const struct service *service, enum reason_code *why);
/* The best node other than `but`; CORE_NONE: there is none. */
int election_other(const struct core *core, const struct service *service, int but);
/* A node that is better than the winner, but not ready yet; CORE_NONE: there is none. */
int election_awaited(const struct core *core, const struct service *service, int winner);
/* The preferred node, if the service should fail back to it from this node; else CORE_NONE. */
int election_failback(const struct core *core, const struct service *service);

bool election_eligible(const struct core *core, const struct service *service, int node);
/* Why the node is not eligible; REASON_NONE: it is. */
enum reason_code election_obstacle(const struct core *core, const struct service *service,
				   int node);
/* The node whose configuration is the reference; CORE_NONE: no node has sent its state. */
int election_reference(const struct core *core, const struct service *service);
/* The service has a VIP, and the node does not reach the gateway while another candidate does. */
bool election_lacks_gateway(const struct core *core, const struct service *service, int node);

#endif
