/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "overview.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "clocks.h"
#include "config_guard.h"

enum { HANGING_MS = 10000 };

/* A standby may not write its state for months, so a failed write comes too late. access() reports
   a read-only file system without any I/O: the open state file keeps its path in the cache. */
static void check_state_directory(struct overview *overview, uint64_t now_ms)
{
	uint64_t since_ms = state_file_busy_since_ms(overview->state_file);
	char *text = overview->facts->state_directory, path[CONFIG_PATH_SIZE + 8];
	const size_t size = sizeof(overview->facts->state_directory);

	snprintf(path, sizeof(path), "%s/state", overview->context->options.state_directory);
	if (since_ms != 0 && now_ms > since_ms + HANGING_MS)
		snprintf(text, size, "a write to the state file is hung");
	else if (access(path, W_OK) != 0 && errno != ENOENT)
		snprintf(text, size, "%.150s: %s", path, strerror(errno));
	else
		text[0] = '\0';
}

/* The record is described in admin/verbs/copy_config/transaction.py. As in in_force.c, the lookup
   is repeated every second, and so needs no I/O. */
static double find_unfinished_change(const struct context *context)
{
	char path[CONFIG_PATH_SIZE + 16];
	struct stat record;

	snprintf(path, sizeof(path), "%s/change.json", context->options.state_directory);
	return stat(path, &record) == 0 ? (double)record.st_mtime : 0;
}

/* Reports a configuration that non-root users could write when it was read. It is used anyway,
 * because an upgrade must not leave running services without a daemon. */
static const char *describe_exposure(const struct context *context, char *text, size_t size)
{
	char exposed[3 * CONFIG_PATH_SIZE];

	if (config_guard_file(context->config, exposed, sizeof(exposed)) != CONFIG_WRITABLE)
		return NULL;
	snprintf(text, size, "%s: %s, then run `zcsmgr reload`", context->config->path, exposed);
	return text;
}

void overview_situation(const struct overview *overview, struct situation *situation)
{
	*situation = (struct situation){
		.core = overview->context->core,
		.config = overview->context->config,
		.settings = &overview->context->settings,
		.facts = overview->facts,
		.users = overview->users,
		.complaints = overview->complaints,
		.starts = overview->starts->list,
		.node = overview->context->node,
		.cluster = overview->membership->info.cluster_name,
		.now_ms = monotonic_ms(),
	};
	if (overview->membership->problem[0])
		situation->problem = overview->membership->problem;
	situation->differences = overview->comparison->shown;
	situation->dangers = overview->dangers->findings;
	situation->agents = overview->agents->troubles;
	situation->agents_answered = overview->agents->answered;
	situation->redundancy = &overview->membership->redundancy;
	situation->quorum_server = overview->membership->quorum_server->client.server;
	situation->premises = overview->membership->quorum_settings->settings;
	situation->quorum_faults = overview->membership->quorum_settings->faults;
	situation->quorum_differences = overview->membership->quorum_settings->differences;
	situation->vote_doubted = quorum_server_is_doubted(overview->membership->quorum_server);
}

void overview_with_status(const struct overview *overview, struct situation *situation,
			  struct core_status *status)
{
	overview_situation(overview, situation);
	core_status(situation->core, situation->now_ms, status);
	situation->status = status;
}

void overview_with_troubles(struct overview *overview, struct situation *situation,
			    struct troubles *troubles)
{
	overview_situation(overview, situation);
	check_state_directory(overview, situation->now_ms);
	situation->troubles[TROUBLE_JOURNAL] = journal_trouble(overview->context->journal);
	if (overview->self_fencing->failure[0])
		situation->troubles[TROUBLE_RESET] = overview->self_fencing->failure;
	situation->troubles[TROUBLE_EXPOSED] =
		describe_exposure(overview->context, troubles->exposed, sizeof(troubles->exposed));
	situation->edited =
		in_force_difference(overview->in_force, troubles->edited, sizeof(troubles->edited));
	situation->unfinished_since = find_unfinished_change(overview->context);
	situation->edited_invalid = !overview->in_force->file.valid;
	situation->troubles[TROUBLE_ALERT] =
		alerts_trouble(overview->alerts, troubles->alert, sizeof(troubles->alert));
}
