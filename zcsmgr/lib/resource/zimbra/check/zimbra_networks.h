/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether Zimbra's MTA trusts the VIP of each site. The installer lists only the first site's
   networks, and mailboxd submits its users' mail from the VIP. */
#ifndef ZCSMGR_ZIMBRA_NETWORKS_H
#define ZCSMGR_ZIMBRA_NETWORKS_H

#include "driver.h"

/* networks: Postfix's mynetworks. Reports nothing if the VIP is the same on all nodes. */
void zimbra_networks_validate(const struct service_config *service, const char *networks,
			      struct driver_report *report);

#endif
