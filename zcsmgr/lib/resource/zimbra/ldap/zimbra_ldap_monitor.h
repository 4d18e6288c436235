/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What zcsmgr does while this node reaches none of Zimbra's remote LDAP servers (zimbra_ldap.h). No
 * restart can help then: mailboxd exits at its start without LDAP.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_LDAP_MONITOR_H
#define ZCSMGR_RESOURCE_ZIMBRA_LDAP_MONITOR_H

#include "driver.h"

/*
 * Probes the remembered servers on every node, without forks; context->resource is not used.
 * Reports a line at first and after each change: "" if a server answers, otherwise the failures.
 * Returns when the daemon is gone, or if no server is remembered.
 */
enum outcome zimbra_ldap_monitor(struct driver_context *context);

/* Whether the monitor's last probe has failed. It does not block. */
bool zimbra_ldap_is_lost(const struct driver_context *context);

/* For a start: returns false at once if LDAP answers, or is local. Otherwise waits until LDAP
   answers or the time is over, and returns true. The start should then be repeated. */
bool zimbra_ldap_has_delayed(struct driver_context *context);

#endif
