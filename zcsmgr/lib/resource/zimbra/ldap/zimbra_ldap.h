/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The remote LDAP servers of a Zimbra that runs no slapd. They are the URLs in ldap_url, replicas
 * and masters alike, and mailboxd needs one of them. Only the active node can read that key, so
 * each node remembers the list: from its own starts, and from each comparison of the nodes.
 *
 * A list of URLs is separated by spaces, as in localconfig.xml. It is empty if no remote server is
 * needed.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_LDAP_H
#define ZCSMGR_RESOURCE_ZIMBRA_LDAP_H

#include "driver.h"

#define ZIMBRA_LDAP_SEPARATORS " \t\r\n"

enum { ZIMBRA_LDAP_URLS_SIZE = 1024, ZIMBRA_LDAP_TEXT_SIZE = 140 };

/* Where the lists are remembered; tests change it. */
extern const char *zimbra_ldap_directory;

/* Reads the list from Zimbra's configuration. */
void zimbra_ldap_read(const struct driver_context *context, char urls[ZIMBRA_LDAP_URLS_SIZE]);

void zimbra_ldap_remember(const char *service, const char *urls);
void zimbra_ldap_recall(const char *service, char urls[ZIMBRA_LDAP_URLS_SIZE]);

/* Returns how many servers answer, and names the others: "ldap://ldap.got.com:389 (refused)". It
   takes HEALTH_TIMEOUT_MS if a server is silent, and longer if the name server is. */
unsigned zimbra_ldap_probe(const char *urls, char failing[ZIMBRA_LDAP_TEXT_SIZE]);

/* Reports whether this node reaches the servers. is_mounted: Zimbra's files are readable here. */
void zimbra_ldap_validate(const struct driver_context *context, bool is_mounted,
			  struct driver_report *report);

#endif
