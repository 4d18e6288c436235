/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_probe.h"

#include <stdio.h>
#include <unistd.h>

#include "zimbra_checks.h"
#include "zimbra_ldap_monitor.h"
#include "zimbra_operator.h"
#include "zimbra_process.h"

/* Valid until the next call. */
static const char *unfinished_mark(const struct driver_context *context)
{
	static char path[CONFIG_PATH_SIZE + CONFIG_NAME_SIZE + 32];

	snprintf(path, sizeof(path), "%s/%s.unfinished", driver_run_directory,
		 context->service->name);
	return path;
}

void zimbra_mark_unfinished(const struct driver_context *context, bool unfinished)
{
	if (unfinished)
		driver_mark(unfinished_mark(context));
	else
		unlink(unfinished_mark(context));
}

enum outcome zimbra_probe(struct driver_context *context)
{
	char failing[ZIMBRA_CHECKS_TEXT_SIZE];
	unsigned count = zimbra_process_find(context)->count;
	char command[ZIMBRA_OPERATOR_SIZE];
	bool late;

	if (count == 0) {
		driver_say(context, "no Zimbra process is running");
		zimbra_mark_unfinished(context, false);
		return OUTCOME_DOWN;
	}
	if (access(unfinished_mark(context), F_OK) == 0) {
		driver_say(context, "%u processes, left by an interrupted start or stop", count);
		return OUTCOME_PARTIAL;
	}
	if (zimbra_checks_failing(context, NULL, failing, &late) == 0) {
		driver_say(context, "%u processes, health checks passed", count);
		return OUTCOME_UP;
	}
	driver_say(context, "%u processes, health check failed: %s", count, failing);
	if (zimbra_ldap_is_lost(context) && zimbra_checks_all_listen(context, NULL))
		return OUTCOME_UP;
	/* A server that only times out is running, and one that an administrator is restarting will
	   come back. The monitor checks both, with a longer timeout. */
	if (late || !zimbra_operator_at_work(context, command))
		return late ? OUTCOME_UP : OUTCOME_PARTIAL;
	driver_say_more(context, "an administrator is running %s", command);
	return OUTCOME_UP;
}
