/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Collects the facts about this host that must be the same on every node for failover to work: user
 * ids, versions, and files outside the shared disk. Also compares the facts of several nodes.
 *
 * The facts are a JSON object of strings, such as "user.zimbra": "6997:6997". An empty string means
 * that the thing does not exist. A fact that a node's version of this program does not know is not
 * compared for that node.
 */
#ifndef ZCSMGR_HOST_H
#define ZCSMGR_HOST_H

#include <jansson.h>
#include <stdbool.h>

#include "config.h"
#include "findings.h"
#include "risk.h"

/* Returns all facts of this host in a new object. This may take long, or never end if the host's
   disks or name service hang. The facts reveal no file contents. */
json_t *host_facts(const struct config *config, const char *node);

/* Whether a service that the node may run has a Zimbra resource. */
bool host_runs_zimbra(const struct config *config, const char *node);

/*
 * hosts is {"astapor": {"facts": FACTS, "clock": SECONDS}, ...}, with all clocks read at the same
 * time. Returns a new array of {"finding": "warning" | "error", "object", "text"}, with "breaks":
 * true in those that would break a failover.
 */
json_t *host_compare(const json_t *hosts);

#define HOST_NAME_SERVER "name server"

/* Returns a finding for each node, with that object: whether Postfix would find Zimbra's mail store
 * there. */
json_t *host_compare_delivery(const json_t *hosts);

#define HOST_SERVER_NAME "Zimbra's host name"

/* Returns a finding for each standby, with that object: whether the name resolves to the VIP there.
 * Stores the name for this node's next check. */
json_t *host_compare_server_names(const json_t *hosts);
/* Returns that finding for this node and an edited service. NULL: the service has no VIP, or no
   name is stored for it. */
json_t *host_server_name_check(const struct service_config *service, const char *node);

/* Returns {"finding", "object", "text", "node"} with the texts sanitized, since they may come from
   anywhere. node NULL: the finding is about several nodes. */
json_t *host_finding(const char *node, const char *finding, const char *object, const char *format,
		     ...) __attribute__((format(printf, 4, 5)));

/* Returns the finding for a volume group that is active beside the active node. */
json_t *host_active_group(const char *node, const char *group, const char *where);

/* Adds the key "risk" to a finding, unless the risk is RISK_NONE. Returns the finding. */
json_t *host_with_risk(json_t *finding, enum risk risk);

/* Adds the key "cause" to a finding, unless the cause is NULL or "". Returns the finding. */
json_t *host_with_cause(json_t *finding, const char *cause);

/* Resolves a name or an IPv4 or IPv6 address into address; "" if that fails. Returns whether the
   result is a loopback address. */
bool host_resolves_to_loopback(const char *name, char *address, size_t size);

#endif
