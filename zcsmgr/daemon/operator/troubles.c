/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "troubles.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "config_guard.h"
#include "daemon.h"

enum { HANGING_MS = 10000 };

/* A standby may not write its state for months, so a failed write comes too late. access() reports
   a read-only file system without any I/O: the open state file keeps its path in the cache. */
static void check_state_directory(struct daemon *daemon, uint64_t now_ms)
{
	uint64_t since_ms = state_file_busy_since_ms(daemon->state_file);
	char *text = daemon->facts.state_directory, path[CONFIG_PATH_SIZE + 8];
	const size_t size = sizeof(daemon->facts.state_directory);

	snprintf(path, sizeof(path), "%s/state", daemon->options.state_directory);
	if (since_ms != 0 && now_ms > since_ms + HANGING_MS)
		snprintf(text, size, "a write to the state file is hung");
	else if (access(path, W_OK) != 0 && errno != ENOENT)
		snprintf(text, size, "%.150s: %s", path, strerror(errno));
	else
		text[0] = '\0';
}

/* Reports a configuration that non-root users could write when it was read. It is used anyway,
 * because an upgrade must not leave running services without a daemon. */
static const char *describe_exposure(const struct daemon *daemon, char *text, size_t size)
{
	char exposed[3 * CONFIG_PATH_SIZE];

	if (config_guard_file(daemon->config, exposed, sizeof(exposed)) != CONFIG_WRITABLE)
		return NULL;
	snprintf(text, size, "%s: %s, then run `zcsmgr reload`", daemon->config->path, exposed);
	return text;
}

void troubles_situation(struct daemon *daemon, struct situation *situation,
			struct troubles *troubles)
{
	daemon_situation(daemon, situation);
	check_state_directory(daemon, situation->now_ms);
	situation->troubles[TROUBLE_JOURNAL] = journal_trouble(daemon->journal);
	if (daemon->self_fencing.failure[0])
		situation->troubles[TROUBLE_RESET] = daemon->self_fencing.failure;
	situation->troubles[TROUBLE_EXPOSED] =
		describe_exposure(daemon, troubles->exposed, sizeof(troubles->exposed));
	situation->edited = in_force_difference(daemon, troubles->edited, sizeof(troubles->edited));
	situation->troubles[TROUBLE_ALERT] =
		alerts_trouble(daemon, troubles->alert, sizeof(troubles->alert));
}
