/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "daemon.h"

#include <assert.h>
#include <errno.h>
#include <grp.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "clocks.h"
#include "unshared.h"

enum {
	ROUNDS = 64, /* steps in a row that the core may request with `again` */
	AGAIN_MS = 1,
};

/* ---- time ----------------------------------------------------------------------------------- */

static void on_alarm(void *data)
{
	struct daemon *daemon = data;
	struct core_event event = {.type = CORE_TICK};

	carriers_look(daemon);
	gateway_tick(daemon);
	daemon_step(daemon, &event, NULL);
}

static void set_alarm(struct daemon *daemon)
{
	uint64_t deadline_ms = daemon->update.again ? 0 : daemon->update.deadline_ms;

	if (deadline_ms == UINT64_MAX)
		timer_disarm(daemon->loop, &daemon->alarm);
	else
		timer_arm(daemon->loop, QB_LOOP_HIGH, &daemon->alarm,
			  MAX(timer_until(deadline_ms), AGAIN_MS), on_alarm, daemon);
}

/* ---- updates -------------------------------------------------------------------------------- */

/* Unsent messages are dropped: the core repeats its state, and relies only on delivered
 * messages. */
static void send_messages(struct daemon *daemon)
{
	const struct core_update *update = &daemon->update;

	for (unsigned i = 0; i < update->message_count; i++)
		if (cluster_send(daemon->cluster, update->messages[i].bytes,
				 update->messages[i].size) != 0 &&
		    errno != ENOTCONN)
			qb_log(LOG_WARNING, "cannot send a message to the cluster: %s",
			       strerror(errno));
}

static void store(struct daemon *daemon)
{
	struct core_event event = {.type = CORE_STORED};

	if (daemon->update.store == 0 ||
	    state_file_write(daemon->state_file, core_durable(daemon->core),
			     daemon->update.store) == 0)
		return;
	qb_log(LOG_ERR, "cannot write the state file: %s", strerror(errno));
	event.stored.sequence = daemon->update.store;
	daemon_step(daemon, &event, NULL);
}

/* Events go out before replies, because the reply is the last line that the operator gets. */
static void publish_update(struct daemon *daemon)
{
	const struct core_update *update = &daemon->update;

	for (unsigned i = 0; i < update->record_count; i++)
		records_add(daemon, &update->records[i]);
	if (update->records_dropped > 0)
		qb_log(LOG_WARNING, "too many events at once: %u were not written to the event log",
		       update->records_dropped);
	for (unsigned i = 0; i < update->reply_count; i++)
		records_reply(daemon, &update->replies[i]);
	for (unsigned i = 0; i < update->answer_count; i++)
		console_answer(daemon->console, update->answers[i].id, "answer",
			       json_integer(update->answers[i].answer));
}

/* Activates the staged configuration. Service indexes may change. */
static void switch_config(struct daemon *daemon)
{
	struct config *old = daemon->config;

	watches_end(daemon);
	executor_configuration_ends(daemon->executor);
	daemon->config = daemon->staged;
	daemon->staged = NULL;
	in_force_switched(daemon);
	facts_carry(&daemon->facts, old, daemon->config);
	users_carry(daemon->users, old, daemon->config);
	outages_carry(daemon, old);
	carriers_begin_again(daemon);
	reach_begin_again(daemon, old);
	gateway_begin_again(daemon, old);
	resources_carry(daemon, old);
	agents_ask_again(daemon);
	alerts_begin(daemon);
	free(old);
}

static void apply_update(struct daemon *daemon)
{
	const struct core_update *update = &daemon->update;

	if (update->switched)
		switch_config(daemon);
	debug_log_update(daemon);
	send_messages(daemon);
	for (unsigned i = 0; i < update->cancel_count; i++)
		resources_cancel(daemon, update->cancels[i]);
	for (unsigned i = 0; i < update->operation_count; i++)
		resources_run(daemon, &update->operations[i]);
	if (update->fence_count > 0)
		agents_ask_again(daemon); /* retest afterwards: an outlet may be left off */
	for (unsigned i = 0; i < update->fence_count; i++)
		resources_fence(daemon, &update->fences[i]);
	self_fencing_watchdog(daemon);
	store(daemon);
	if (update->stage)
		staging_begin(daemon);
	publish_update(daemon);
	if (update->reset)
		self_fencing_reset(daemon);
	if (update->left)
		daemon_stop(daemon);
}

/* ---- events --------------------------------------------------------------------------------- */

static void step_core(struct daemon *daemon, const struct core_event *event)
{
	struct core_event tick = {.type = CORE_TICK};
	struct core_event now = *event;

	now.now_ms = monotonic_ms();
	core_step(daemon->core, &now, &daemon->update);
	debug_log_event(daemon, &now);
	apply_update(daemon);
	for (unsigned i = 0; daemon->update.again && i < ROUNDS && !daemon->left; i++) {
		tick.now_ms = monotonic_ms();
		core_step(daemon->core, &tick, &daemon->update);
		debug_log_event(daemon, &tick);
		apply_update(daemon);
	}
}

/* The core must learn of a pause before it handles any other event. */
static void step(struct daemon *daemon, const struct core_event *event)
{
	struct core_event jump = {.type = CORE_CLOCK_JUMP};

	jump.clock_jump.lost_ms = clock_jump_lost_ms(&daemon->clock_jump);
	if (jump.clock_jump.lost_ms != 0)
		step_core(daemon, &jump);
	if (!daemon->left)
		step_core(daemon, event);
}

static void post(struct daemon *daemon, const struct core_event *event,
		 const struct occasion *occasion)
{
	struct posted *posted = &daemon->posted[daemon->posted_count];

	/* These events point to memory that may be gone when the step ends. */
	assert(event->type != CORE_MEMBERS && event->type != CORE_RING &&
	       event->type != CORE_MESSAGE);
	if (daemon->posted_count == DAEMON_POSTED) {
		qb_log(LOG_CRIT, "internal event queue is full: dropped an event of type %d",
		       event->type);
		return;
	}
	posted->event = *event;
	posted->occasion = *occasion;
	daemon->posted_count++;
}

static bool take_posted(struct daemon *daemon, struct posted *posted)
{
	if (daemon->posted_count == 0)
		return false;
	*posted = daemon->posted[0];
	daemon->posted_count--;
	memmove(daemon->posted, daemon->posted + 1, daemon->posted_count * sizeof(*posted));
	return true;
}

void daemon_situation(const struct daemon *daemon, struct situation *situation)
{
	*situation = (struct situation){
		.core = daemon->core,
		.config = daemon->config,
		.settings = &daemon->settings,
		.facts = &daemon->facts,
		.users = daemon->users,
		.complaints = &daemon->complaints,
		.starts = daemon->starts,
		.node = daemon->node,
		.cluster = daemon->membership.info.cluster_name,
		.now_ms = monotonic_ms(),
	};
	if (daemon->membership.problem[0])
		situation->problem = daemon->membership.problem;
	situation->differences = daemon->comparison.troubles;
	situation->agents = daemon->agents.troubles;
	situation->agents_answered = daemon->agents.answered;
	situation->redundancy = &daemon->membership.redundancy;
}

static void update_observers(struct daemon *daemon)
{
	struct core_status status;
	struct situation situation;

	daemon_situation(daemon, &situation);
	core_status(daemon->core, situation.now_ms, &status);
	users_follow(daemon->users, &situation, &status);
	outages_follow(daemon, &situation, &status);
	complaints_tell(&daemon->complaints, daemon->cluster, &situation, &status);
	agents_follow(daemon, &status);
	reach_follow(daemon, &status);
	gateway_follow(daemon, &status);
}

void daemon_publish(struct daemon *daemon)
{
	if (daemon->left || daemon->stepping)
		return;
	update_observers(daemon);
	console_changed(daemon->console);
}

void daemon_step(struct daemon *daemon, const struct core_event *event,
		 const struct occasion *occasion)
{
	static const struct occasion nothing = {.service = CORE_NONE, .resource = CORE_NONE};
	struct posted posted;

	if (!daemon->core || daemon->left)
		return;
	if (!occasion)
		occasion = &nothing;
	if (daemon->stepping) {
		post(daemon, event, occasion);
		return;
	}
	daemon->stepping = true;
	daemon->occasion = *occasion;
	step(daemon, event);
	while (!daemon->left && take_posted(daemon, &posted)) {
		daemon->occasion = posted.occasion;
		step(daemon, &posted.event);
	}
	daemon->stepping = false;
	if (daemon->left)
		return;
	set_alarm(daemon);
	update_observers(daemon);
	debug_log_why(daemon);
	lifecycle_tell(daemon);
	console_changed(daemon->console);
}

void daemon_set_occasion(struct occasion *occasion, int service, int resource, const char *text)
{
	*occasion = (struct occasion){.service = service, .resource = resource};
	snprintf(occasion->text, sizeof(occasion->text), "%s", text);
}

/* ---- startup and shutdown ------------------------------------------------------------------- */

static void on_stored(void *data, uint64_t sequence, bool ok)
{
	struct daemon *daemon = data;
	struct core_event event = {.type = CORE_STORED};

	event.stored.sequence = sequence;
	event.stored.ok = ok;
	if (!daemon->left) {
		daemon_step(daemon, &event, NULL);
		return;
	}
	/* The last state change may have been waiting for this write. */
	event.now_ms = monotonic_ms();
	core_step(daemon->core, &event, &daemon->update);
	store(daemon);
}

static bool failed(char *text, size_t size, const char *what)
{
	snprintf(text, size, "%s: %s", what, strerror(errno));
	return false;
}

static bool read_files(struct daemon *daemon, char *text, size_t size)
{
	struct config_error error = {""};
	uint8_t boot[BOOT_SIZE];

	if (boot_identify(daemon->options.run_directory, boot, text, size) != 0)
		return false;
	daemon->state_file = state_file_open(daemon->options.state_directory, boot, text, size);
	if (!daemon->state_file)
		return false;
	daemon->config = in_force_load(daemon, NULL, &error);
	if (daemon->config)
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

	snprintf(path, sizeof(path), "%s/zcsmgr.sock", daemon->options.run_directory);
	daemon->console = console_open(daemon->loop, &options, &commands_backend, daemon);
	return daemon->console || failed(text, size, path);
}

static bool open_parts(struct daemon *daemon, char *text, size_t size)
{
	daemon->loop = qb_loop_create();
	if (!daemon->loop)
		return failed(text, size, "cannot create the main loop");
	daemon->journal = journal_open(daemon->loop, daemon->options.state_directory);
	if (!daemon->journal)
		return failed(text, size, "cannot open the event log");
	if (state_file_start(daemon->state_file, daemon->loop, on_stored, daemon) != 0)
		return failed(text, size, "cannot start the state file thread");
	daemon->worker = worker_open(daemon->loop);
	if (!daemon->worker)
		return failed(text, size, "cannot start the worker thread");
	if (!open_console(daemon, text, size))
		return false;
	if (self_fencing_open(daemon) != 0)
		return failed(text, size, "cannot set up the watchdog");
	if (lifecycle_open(daemon) != 0)
		return failed(text, size, "cannot install the signal handlers");
	daemon->cluster = cluster_open(daemon->loop, &membership_callbacks, daemon);
	return daemon->cluster || failed(text, size, "cannot start the Corosync thread");
}

struct daemon *daemon_open(const struct daemon_options *options, char *text, size_t text_size)
{
	struct daemon *daemon = unshared_new(sizeof(*daemon));
	int error;

	if (!daemon) {
		failed(text, text_size, "cannot allocate memory");
		return NULL;
	}
	daemon->options = *options;
	if (options->debug)
		debug_log_switch(daemon, true);
	if (read_files(daemon, text, text_size) && open_parts(daemon, text, text_size))
		return daemon;
	error = errno;
	daemon_close(daemon);
	errno = error;
	return NULL;
}

void daemon_run(struct daemon *daemon)
{
	if (!daemon->left)
		qb_loop_run(daemon->loop);
}

void daemon_stop(struct daemon *daemon)
{
	daemon->left = true;
	qb_loop_stop(daemon->loop);
}

/* Closes all parts in reverse order; those that were not opened are NULL. */
void daemon_close(struct daemon *daemon)
{
	daemon->left = true;
	membership_close(daemon);
	in_force_close(daemon);
	lifecycle_close(daemon);
	problems_close(daemon);
	self_fencing_close(daemon);
	console_close(daemon->console);
	resources_close(daemon);
	starts_close(daemon);
	losses_close(daemon);
	complaints_close(&daemon->complaints);
	comparison_close(daemon);
	reach_close(daemon);
	gateway_close(daemon);
	timer_disarm(daemon->loop, &daemon->alerts.timer);
	timer_disarm(daemon->loop, &daemon->alarm);
	if (!worker_close(daemon->worker, 1000))
		return; /* hung disk: the rest is freed when the process exits */
	state_file_close(daemon->state_file);
	journal_close(daemon->journal);
	unshared_free(daemon->core, core_size());
	free(daemon->staged);
	free(daemon->config);
	if (daemon->loop)
		qb_loop_destroy(daemon->loop);
	unshared_free(daemon, sizeof(*daemon));
}
