/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How this node resolves Zimbra's host name, to which slapd binds. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_NAMES_H
#define ZCSMGR_RESOURCE_ZIMBRA_NAMES_H

#include "driver.h"

enum { ZIMBRA_NAMES_TEXT_SIZE = 256 };

/* How often the resolver returns a VIP of the service for the name; the first such VIP counts. */
unsigned zimbra_names_count(const struct service_config *service, const char *name);
/* Whether this server runs slapd. Only the active node can know. */
bool zimbra_names_has_ldap(const struct zimbra_config *zimbra);
/* Whether Zimbra can start with that count. Writes the finding's text in either case. */
bool zimbra_names_judge(const char *name, unsigned count, bool has_ldap,
			char text[ZIMBRA_NAMES_TEXT_SIZE]);

/* Checks the active node. host_server_name.c checks the standby, which cannot read the name. */
void zimbra_names_validate(const struct driver_context *context, struct driver_report *report);

#endif
