/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_ZIMBRA_MTA_H
#define ZCSMGR_ZIMBRA_MTA_H

#include "config.h"

/* Whether the SMTP ports are Zimbra's, as far as a standby can tell: the roles are on the
   replicated disk. The setting `checks` decides, or else this node's packages. True if that is not
   known. */
bool zimbra_mta_is_expected(const struct zimbra_config *zimbra);

#endif
