/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_ldap_monitor.h"

#include "start_progress.h"
#include "zimbra_ldap.h"
#include "zimbra_timing.h"

#include <poll.h>
#include <stdio.h>
#include <unistd.h>

enum { RETRY_MS = 1000 };

/* The mark outlives the daemon, so that the next one adopts a Zimbra that waits for LDAP. The path
   is valid until the next call. */
static const char *lost_mark(const struct driver_context *context)
{
	static char path[CONFIG_PATH_SIZE + CONFIG_NAME_SIZE + 32];

	snprintf(path, sizeof(path), "%s/%s.no-ldap", driver_run_directory, context->service->name);
	return path;
}

bool zimbra_ldap_is_lost(const struct driver_context *context)
{
	return access(lost_mark(context), F_OK) == 0;
}

/* A loss is reported after two failed probes, because a busy server may miss one. */
enum outcome zimbra_ldap_monitor(struct driver_context *context)
{
	enum { LOST = 2 };
	const struct resource_config *resource =
		config_next_resource(context->service, RESOURCE_ZIMBRA, NULL);
	struct pollfd daemon = {.fd = context->fd, .events = POLLRDHUP};
	char urls[ZIMBRA_LDAP_URLS_SIZE], failing[ZIMBRA_LDAP_TEXT_SIZE];
	int failures = 0, reported = -1;

	do {
		zimbra_ldap_recall(context->service->name, urls);
		if (*urls && zimbra_ldap_probe(urls, failing) == 0) {
			failures += failures < LOST;
			driver_mark(lost_mark(context));
		} else {
			failures = 0;
			unlink(lost_mark(context));
		}
		if (*urls && failures != reported && (failures == 0 || failures == LOST)) {
			context->tell_line(context, failures ? failing : "");
			reported = failures;
		}
	} while (*urls && poll(&daemon, 1, (int)resource->zimbra.check_interval_ms) <= 0);
	return OUTCOME_OK;
}

/* The list is read each time, so that an administrator can correct ldap_url during the wait. */
static bool is_missing(struct driver_context *context, char failing[ZIMBRA_LDAP_TEXT_SIZE])
{
	char urls[ZIMBRA_LDAP_URLS_SIZE];

	zimbra_ldap_read(context, urls);
	zimbra_ldap_remember(context->service->name, urls);
	if (!*urls)
		return false;
	driver_progress(context); /* a failed start may have left no time for the probe */
	if (zimbra_ldap_probe(urls, failing) == 0)
		return true;
	unlink(lost_mark(context)); /* the monitor would notice only at its next probe */
	return false;
}

bool zimbra_ldap_has_delayed(struct driver_context *context)
{
	char failing[ZIMBRA_LDAP_TEXT_SIZE], line[DRIVER_LINE];

	if (!is_missing(context, failing))
		return false;
	do {
		driver_say(context, "no LDAP server answered: %s", failing);
		snprintf(line, sizeof(line), START_PROGRESS_WORK "waiting for an LDAP server: %s",
			 failing);
		if (context->tell_line)
			context->tell_line(context, line);
		sleep_ms(RETRY_MS);
	} while (zimbra_left_ms(context) > context->timeout_ms / 2 && is_missing(context, failing));
	return true;
}
