/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Monitors Zimbra while it is up. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_WATCH_H
#define ZCSMGR_RESOURCE_ZIMBRA_WATCH_H

#include "driver.h"
#include "zimbra_checks.h"

/*
 * Checks Zimbra once. Returns VERDICT_OK, VERDICT_TIMEOUT if servers only timed out,
 * VERDICT_FAILED, or VERDICT_GONE if no process is left, and explains it in context->text. memory:
 * see zimbra_checks_failing().
 */
enum verdict zimbra_watch_check(struct driver_context *context,
				struct zimbra_checks_memory *memory);

/*
 * Runs until the daemon is gone, and reports
 * - the result of a check every check_interval_ms, and also right after one of Zimbra's servers has
 *   exited, so the exit of the last one is reported immediately;
 * - VERDICT_OK, with what is missing in the text, while an administrator's own zmcontrol runs
 *   (zimbra_operator.h), and for monitor_timeout after that;
 * - in the text, what `zmcontrol status` says, which runs every monitor_interval_ms. It is only a
 *   second opinion: it is no failure while the servers answer. If they do not and it hangs, that is
 *   a VERDICT_TIMEOUT. If it cannot determine the services, context->cannot_start is set;
 * - in the text, what a failover would lose (zimbra_guard_watch.h). Data outside the replica also
 *   sets context->cannot_start.
 */
void zimbra_watch(struct driver_context *context);

#endif
