/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_mta.h"

#include <unistd.h>

/* Each of these packages installs one file outside Zimbra's directory. */
#define STORE_SUDOERS "/etc/sudoers.d/02_zimbra-store"
#define MTA_SUDOERS   "/etc/sudoers.d/02_zimbra-mta"

bool zimbra_mta_is_expected(const struct zimbra_config *zimbra)
{
	if (zimbra->checks_set)
		return zimbra->checks[ZIMBRA_CHECK_SMTP];
	return access(STORE_SUDOERS, F_OK) != 0 || access(MTA_SUDOERS, F_OK) == 0;
}
