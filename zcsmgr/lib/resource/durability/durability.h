/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `check` for the servers of docs/examples.md: whether they sync a write before they acknowledge
 * it, and keep their data on the service's file systems. The servers' own tools are asked, since
 * a setting can come from many places.
 *
 * Unlike Zimbra, these servers need no help with the files that they replace. Dovecot 2.3 syncs its
 * UID list, keywords and subscriptions, and PostgreSQL 15 syncs postgresql.auto.conf. Only indexes
 * and caches are not synced, and those are rebuilt.
 */
#ifndef ZCSMGR_DURABILITY_H
#define ZCSMGR_DURABILITY_H

#include "driver.h"

bool durability_knows_unit(const char *unit);

/* unit is that of the resource, or one of its parts. main_pid: 0 if it has none. */
void durability_validate_unit(const struct driver_context *context, struct driver_report *report,
			      const char *unit, bool is_active, pid_t main_pid);

/* For an OCF resource. Does nothing if its agent is not known. */
void durability_validate_agent(const struct driver_context *context, struct driver_report *report);

#endif
