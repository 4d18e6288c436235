/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "daemon.h"

#include <errno.h>
#include <grp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "config_guard.h"
#include "node_list.h"
#include "records.h"
#include "step.h"
#include "unfinished_fencing.h"

/* ---- creating the core ---------------------------------------------------------------------- */

static void take_settings(struct daemon *daemon)
{
	const struct cluster_info *info = &daemon->membership.info;
	const struct cluster_node *self = node_list_self(info);
	struct core_settings *settings = &daemon->context.settings;
	struct corosync_times times = quorum_server_times(&daemon->quorum_server);

	if (self) /* a reload in Corosync may rename this node */
		snprintf(daemon->context.node, sizeof(daemon->context.node), "%s", self->name);
	journal_set_node(daemon->context.journal, daemon->context.node);
	*settings = core_settings_of(info->local_nodeid, info->two_node, times);
	settings->has_rtc = clock_jump_has_rtc();
	settings->node_count = info->node_count < CORE_NODES ? info->node_count : CORE_NODES;
	for (unsigned i = 0; i < settings->node_count; i++) {
		settings->nodes[i].nodeid = info->nodes[i].nodeid;
		snprintf(settings->nodes[i].name, sizeof(settings->nodes[i].name), "%s",
			 info->nodes[i].name);
	}
	settings->doubted = quorum_settings_doubted(&daemon->quorum_settings);
}

/* Rereads the configuration, now that this node's name is known. On failure, returns NULL and fills
 * in problem. */
static struct config *read_config(struct daemon *daemon, char *problem, size_t size)
{
	struct config_error error;
	struct config *config;

	if (!node_list_is_usable(&daemon->membership.info, problem, size))
		return NULL;
	config = in_force_load(&daemon->in_force, node_list_self(&daemon->membership.info)->name,
			       &error);
	if (!config)
		snprintf(problem, size, "%s", error.text);
	return config;
}

/* A configuration that non-root users can write is only logged: an upgrade must not leave running
 * services without a daemon. `zcsmgr reload` refuses such a file. */
static void log_exposure(struct daemon *daemon)
{
	char exposed[3 * CONFIG_PATH_SIZE], text[4 * CONFIG_PATH_SIZE + 8];
	enum config_exposure exposure =
		config_guard_file(daemon->context.config, exposed, sizeof(exposed));

	if (exposure == CONFIG_GUARDED)
		return;
	snprintf(text, sizeof(text), "%s: %s", daemon->context.config->path, exposed);
	records_note(&daemon->context, exposure == CONFIG_WRITABLE ? REASON_ERROR : REASON_WARNING,
		     "CONFIG_EXPOSED", NULL, text, NULL);
}

static bool load_config(struct daemon *daemon)
{
	char problem[sizeof(daemon->membership.problem)];
	struct config *config = read_config(daemon, problem, sizeof(problem));

	if (!config) {
		membership_set_problem(&daemon->membership, problem);
		return false;
	}
	free(daemon->context.config);
	daemon->context.config = config;
	log_exposure(daemon);
	return true;
}

static bool open_executor(struct daemon *daemon)
{
	static const struct executor_callbacks callbacks = {
		.verdict = watches_verdict,
		.storage = watches_storage,
		.line = watches_line,
		.repair = watches_repair,
	};

	daemon->context.executor = executor_open(
		daemon->context.loop, daemon->context.node, daemon->context.options.run_directory,
		&daemon->context.options.helpers, &callbacks, &daemon->child_owners);
	return daemon->context.executor != NULL;
}

static bool create_core(struct daemon *daemon)
{
	void *memory;

	if (!load_config(daemon))
		return false;
	take_settings(daemon);
	memory = calloc(1, core_size());
	if (memory)
		daemon->context.core =
			core_init(memory, daemon->context.config, &daemon->context.settings,
				  state_file_loaded(daemon->state_file));
	if (!memory || !open_executor(daemon)) {
		free(memory);
		daemon->context.core = NULL;
		membership_set_problem(&daemon->membership, "out of memory");
		return false;
	}
	resources_begin(&daemon->resources);
	membership_set_problem(&daemon->membership, "");
	clock_jump_recall(&daemon->clock_jump, daemon->context.options.run_directory);
	fence_memory_recall(&daemon->fence_memory);
	unfinished_fencing_recall(&daemon->context);
	alerts_begin(&daemon->alerts);
	return true;
}

/* ---- reports from Corosync ------------------------------------------------------------------ */

static void on_node_list(struct daemon *daemon)
{
	take_settings(daemon);
	core_settings(daemon->context.core, &daemon->context.settings);
	agents_retest(&daemon->agents);
	comparison_renew(&daemon->comparison); /* a program may not have loaded the change */
}

static void on_joined(struct daemon *daemon)
{
	comparison_joined(&daemon->comparison);
	peer_macs_joined(&daemon->peer_macs);
}

static void receive_status(struct daemon *daemon, uint32_t sender, const struct peer_status *status)
{
	const struct core_event tick = {.type = CORE_TICK};

	membership_receive_report(&daemon->membership, sender, status->report);
	if (sender == daemon->context.settings.nodeid ||
	    !complaints_take(&daemon->complaints, sender, status))
		return;
	starts_receive(&daemon->starts, sender, status->report);
	step_run(daemon, &tick, NULL); /* the service's availability may have changed */
}

static void dispatch(struct daemon *daemon, uint32_t sender, const struct peer_message *message)
{
	switch (message->kind) {
	case PEER_CHECK_REQUEST:
		dangers_recheck(&daemon->dangers);
		comparison_receive_request(&daemon->comparison, message->check.for_client);
		break;
	case PEER_CHECK_RESULT:
		comparison_receive_result(&daemon->comparison, sender, message->check.host);
		break;
	case PEER_RUN_RESULT:
		comparison_receive_run(&daemon->comparison, message->run);
		break;
	case PEER_RESTART:
		lifecycle_receive_restart(&daemon->lifecycle, sender);
		break;
	case PEER_ALERT_CLAIM:
		alert_claims_receive(&daemon->alerts.claims, sender, &message->alert);
		break;
	case PEER_ALERT_RESULT:
		alert_claims_receive_result(&daemon->alerts.claims, sender, &message->alert);
		break;
	case PEER_ADDRESSES:
		gateway_receive(&daemon->gateway, sender, &message->addresses);
		break;
	case PEER_VIP_REACH:
		reach_receive(&daemon->reach, sender, &message->vip);
		break;
	case PEER_OBSTACLE:
		commands_receive_obstacle(&daemon->commands, sender, &message->obstacle);
		break;
	case PEER_MACS:
		peer_macs_receive(&daemon->peer_macs, sender, message->macs);
		break;
	case PEER_STATUS:
		receive_status(daemon, sender, &message->status);
		break;
	case PEER_UNKNOWN:
		break;
	}
}

/* ---- wiring --------------------------------------------------------------------------------- */

static void wire_callbacks(struct daemon *daemon)
{
	static const struct membership_hooks hooks = {.create_core = create_core,
						      .node_list_changed = on_node_list,
						      .joined = on_joined,
						      .message = dispatch};

	daemon->membership.hooks = &hooks;
	daemon->context.daemon = daemon;
	daemon->context.step = step_run;
	daemon->context.log = step_log;
	daemon->context.publish = step_publish;
	daemon->context.stop = step_stop;
	daemon->child_owners.resources = &daemon->resources;
	daemon->child_owners.watches = &daemon->watches;
	daemon->child_owners.leftovers = &daemon->watches_leftovers;
	daemon->child_owners.needs = &daemon->watches_needs;
	daemon->child_owners.alerts = &daemon->alerts;
	daemon->child_owners.agents = &daemon->agents;
	daemon->child_owners.comparison = &daemon->comparison;
	daemon->child_owners.dangers = &daemon->dangers;
}

/* Field by field: assigning a whole part would touch its unused pages, which then take memory. */
static void wire_lower_floors(struct daemon *daemon, const struct context *context)
{
	daemon->quorum_server.context = context;
	daemon->quorum_server.info = &daemon->membership.info;
	daemon->quorum_settings.context = context;
	daemon->quorum_settings.info = &daemon->membership.info;
	daemon->quorum_settings.client = &daemon->quorum_server.client;
	daemon->membership.quorum_settings = &daemon->quorum_settings;
	daemon->membership.context = context;
	daemon->membership.quorum_server = &daemon->quorum_server;
	daemon->in_force.context = context;
	daemon->in_force.membership = &daemon->membership;
	daemon->staging.context = context;
	daemon->staging.membership = &daemon->membership;
	daemon->staging.in_force = &daemon->in_force;
	daemon->gateway.context = context;
	daemon->carriers.context = context;
	peer_macs_open(&daemon->peer_macs, context);
	daemon->reach.context = context;
	daemon->reach.peer_macs = &daemon->peer_macs;
	daemon->reach.carriers = &daemon->carriers;
	daemon->self_fencing.context = context;
	daemon->watches_needs.context = context;
	daemon->watches_leftovers.context = context;
	daemon->watches_leftovers.facts = &daemon->facts;
	daemon->watches.context = context;
	daemon->watches.facts = &daemon->facts;
	daemon->watches.reach = &daemon->reach;
	daemon->watches.needs = &daemon->watches_needs;
	daemon->watches.leftovers = &daemon->watches_leftovers;
	daemon->starts.context = context;
	daemon->fence_memory.context = context;
	daemon->resources.context = context;
	daemon->resources.fence_memory = &daemon->fence_memory;
	daemon->resources.facts = &daemon->facts;
	daemon->resources.gateway = &daemon->gateway;
	daemon->resources.peer_macs = &daemon->peer_macs;
	daemon->resources.watches = &daemon->watches;
	daemon->resources.starts = &daemon->starts;
}

static void wire_upper_floors(struct daemon *daemon, const struct context *context)
{
	daemon->outages.context = context;
	daemon->outages.membership = &daemon->membership;
	daemon->alerts.claims.context = context;
	daemon->alerts.context = context;
	daemon->saved_scan.context = context;
	daemon->saved_scan.facts = &daemon->facts;
	daemon->agents.context = context;
	daemon->agents.membership = &daemon->membership;
	daemon->agents.memory = &daemon->fence_memory;
	daemon->agents.resources = &daemon->resources;
	daemon->comparison.context = context;
	daemon->comparison.agents = &daemon->agents;
	dangers_open(&daemon->dangers, context, &daemon->comparison);
	daemon->overview.context = context;
	daemon->overview.facts = &daemon->facts;
	daemon->overview.in_force = &daemon->in_force;
	daemon->overview.users = daemon->users;
	daemon->overview.complaints = &daemon->complaints;
	daemon->overview.starts = &daemon->starts;
	daemon->overview.membership = &daemon->membership;
	daemon->overview.comparison = &daemon->comparison;
	daemon->overview.dangers = &daemon->dangers;
	daemon->overview.agents = &daemon->agents;
	daemon->overview.alerts = &daemon->alerts;
	daemon->overview.self_fencing = &daemon->self_fencing;
	daemon->problems.context = context;
	daemon->problems.overview = &daemon->overview;
	daemon->problems.update = &daemon->update;
	daemon->debug_log.context = context;
	daemon->debug_log.overview = &daemon->overview;
	daemon->debug_log.self_fencing = &daemon->self_fencing;
	daemon->debug_log.update = &daemon->update;
	daemon->debug_log.cause = &daemon->cause;
	daemon->commands.context = context;
	daemon->commands.overview = &daemon->overview;
	daemon->commands.membership = &daemon->membership;
	daemon->commands.comparison = &daemon->comparison;
	daemon->lifecycle.context = context;
	daemon->lifecycle.overview = &daemon->overview;
	daemon->lifecycle.update = &daemon->update;
	daemon->lifecycle.problems = &daemon->problems;
	daemon->lifecycle.debug_log = &daemon->debug_log;
	daemon->lifecycle.commands = &daemon->commands;
}

/* ---- startup and shutdown ------------------------------------------------------------------- */

static bool failed(char *text, size_t size, const char *what)
{
	snprintf(text, size, "%s: %s", what, strerror(errno));
	return false;
}

static bool read_files(struct daemon *daemon, char *text, size_t size)
{
	struct config_error error = {""};
	uint8_t boot[BOOT_SIZE];

	if (boot_identify(daemon->context.options.run_directory, boot, text, size) != 0)
		return false;
	daemon->state_file =
		state_file_open(daemon->context.options.state_directory, boot, text, size);
	if (!daemon->state_file)
		return false;
	quorum_server_recall(&daemon->quorum_server);
	daemon->in_force.state_file = daemon->overview.state_file = daemon->state_file;
	daemon->context.config = in_force_load(&daemon->in_force, NULL, &error);
	if (daemon->context.config)
		return true;
	state_file_remove_if_new(daemon->state_file);
	snprintf(text, size, "%s", error.text);
	errno = EBADMSG;
	return false;
}

/* The groups are looked up before the loop runs, since the host's name service may be slow. */
static gid_t group_id(const char *name)
{
	const struct group *group = getgrnam(name);

	return group ? group->gr_gid : (gid_t)PEER_NO_GROUP;
}

static bool open_console(struct daemon *daemon, char *text, size_t size)
{
	char path[CONFIG_PATH_SIZE];
	struct server_options options = {
		.path = path,
		.act_group = group_id("zcsadm"),
		.read_group = group_id("zcsview"),
	};

	snprintf(path, sizeof(path), "%s/zcsmgr.sock", daemon->context.options.run_directory);
	daemon->context.console =
		console_open(daemon->context.loop, &options, &commands_backend, &daemon->commands);
	return daemon->context.console || failed(text, size, path);
}

static bool open_parts(struct daemon *daemon, char *text, size_t size)
{
	daemon->context.loop = qb_loop_create();
	if (!daemon->context.loop)
		return failed(text, size, "cannot create the main loop");
	daemon->context.journal =
		journal_open(daemon->context.loop, daemon->context.options.state_directory);
	if (!daemon->context.journal)
		return failed(text, size, "cannot open the event log");
	if (state_file_start(daemon->state_file, daemon->context.loop, step_stored, daemon) != 0)
		return failed(text, size, "cannot start the state file thread");
	daemon->context.worker = worker_open(daemon->context.loop);
	if (!daemon->context.worker)
		return failed(text, size, "cannot start the worker thread");
	if (!open_console(daemon, text, size))
		return false;
	if (self_fencing_open(&daemon->self_fencing) != 0)
		return failed(text, size, "cannot set up the watchdog");
	if (lifecycle_open(&daemon->lifecycle) != 0)
		return failed(text, size, "cannot install the signal handlers");
	daemon->context.cluster =
		cluster_open(daemon->context.loop, &membership_callbacks, &daemon->membership);
	return daemon->context.cluster || failed(text, size, "cannot start the Corosync thread");
}

struct daemon *daemon_open(const struct daemon_options *options, char *text, size_t text_size)
{
	struct daemon *daemon = calloc(1, sizeof(*daemon));
	int error;

	if (!daemon) {
		failed(text, text_size, "cannot allocate memory");
		return NULL;
	}
	daemon->context.options = *options;
	wire_callbacks(daemon);
	wire_lower_floors(daemon, &daemon->context);
	wire_upper_floors(daemon, &daemon->context);
	if (options->debug)
		debug_log_switch(&daemon->debug_log, true);
	if (read_files(daemon, text, text_size) && open_parts(daemon, text, text_size))
		return daemon;
	error = errno;
	daemon_close(daemon);
	errno = error;
	return NULL;
}

void daemon_run(struct daemon *daemon)
{
	if (!daemon->context.left)
		qb_loop_run(daemon->context.loop);
}

/* Closes all parts in reverse order; those that were not opened are NULL. */
void daemon_close(struct daemon *daemon)
{
	daemon->context.left = true;
	membership_close(&daemon->membership);
	quorum_server_forget_reports(&daemon->quorum_server);
	quorum_settings_close(&daemon->quorum_settings);
	in_force_close(&daemon->in_force, daemon->lifecycle.hands_over);
	lifecycle_close(&daemon->lifecycle);
	problems_close(&daemon->problems);
	self_fencing_close(&daemon->self_fencing);
	console_close(daemon->context.console);
	resources_close(&daemon->resources);
	if (daemon->context.executor)
		executor_close(daemon->context.executor);
	starts_close(&daemon->starts);
	saved_scan_close(&daemon->saved_scan);
	complaints_close(&daemon->complaints);
	facts_close(&daemon->facts);
	comparison_close(&daemon->comparison);
	reach_close(&daemon->reach);
	gateway_close(&daemon->gateway);
	timer_disarm(daemon->context.loop, &daemon->alerts.timer);
	timer_disarm(daemon->context.loop, &daemon->alarm);
	if (!worker_close(daemon->context.worker, 1000))
		return; /* hung disk: the rest is freed when the process exits */
	dangers_close(&daemon->dangers);
	state_file_close(daemon->state_file);
	journal_close(daemon->context.journal);
	free(daemon->context.core);
	free(staging_take(&daemon->staging));
	free(daemon->context.config);
	if (daemon->context.loop)
		qb_loop_destroy(daemon->context.loop);
	free(daemon);
}
