/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shared by the files that collect facts, one kind each. */
#ifndef ZCSMGR_HOST_INTERNAL_H
#define ZCSMGR_HOST_INTERNAL_H

#include <stddef.h>

#include "host.h"
#include "host_digest.h"

enum {
	HOST_COMMAND_MS = 10 * 1000,
	HOST_KEY_SIZE = 128,
	HOST_VALUE_SIZE = 128,
	HOST_FACTS = 400, /* Zimbra has about a hundred packages */
};

/* A node that sends these facts has listed all its packages, or all its users. */
#define HOST_FIRST_PACKAGE "package.zimbra-core"
#define HOST_ALL_USERS	   "all.users"
#define HOST_ACTIVE_GROUP  "volumes"

/*
 * "lmtp.NAME" comes from the active node, and says how Postfix looks up the mail store's name.
 * "dns.NAME" is the answer of a node's name server: one of these words, or a foreign address.
 */
#define HOST_LMTP	      "lmtp"
#define HOST_LMTP_DNS_ONLY    "dns"
#define HOST_LMTP_DNS_FIRST   "dns, native"
#define HOST_DNS	      "dns"
#define HOST_DNS_LOCAL	      "local"
#define HOST_DNS_UNKNOWN_NAME "unknown"
#define HOST_DNS_SILENT	      "silent"
#define HOST_ALL_DNS	      "all.dns"

struct host {
	const struct config *config;
	const char *node;
	struct host_key key;
	json_t *facts;
};

/* Adds the fact "KIND.NAME": value. Truncates long texts, and drops facts beyond HOST_FACTS. */
void host_add(struct host *host, const char *kind, const char *name, const char *value);

/* Returns the first resource of that type in a service that this node may run, or NULL. */
const struct resource_config *host_find(const struct host *host, enum resource_type type);

/* Runs a program and returns its output, or "" if it fails. */
void host_run(const char *const *argv, char *output, size_t size);

/* Zimbra's host name as the active node last reported it; "" if it is unknown. */
void host_server_name_recall(const char *service, char name[HOST_VALUE_SIZE]);
/* On the active node: adds the facts about the server's own slapd, and its remote LDAP servers. */
void host_server_name_add_ldap(struct host *host, const struct service_config *service,
			       const struct resource_config *zimbra);
/* Adds how this node resolves a name that may be Zimbra's. */
void host_server_name_resolve(struct host *host, const struct service_config *service,
			      const char *name);

void host_names(struct host *host);
void host_delivery(struct host *host);
void host_users(struct host *host);
void host_files(struct host *host);
void host_versions(struct host *host);
void host_drbd(struct host *host);

#endif
