/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "step.h"

#include <assert.h>
#include <errno.h>
#include <qb/qblog.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "clocks.h"
#include "daemon.h"
#include "node_report.h"
#include "records.h"
#include "unfinished_fencing.h"

enum {
	ROUNDS = 64, /* steps in a row that the core may request with `again` */
	AGAIN_MS = 1,
};

/* ---- time ----------------------------------------------------------------------------------- */

static void on_alarm(void *data)
{
	struct daemon *daemon = data;
	struct core_event event = {.type = CORE_TICK};

	daemon->poll_ms = monotonic_ms() + daemon->context.config->state_interval_ms * 3ULL / 2;
	carriers_poll(&daemon->carriers);
	gateway_tick(&daemon->gateway);
	step_run(daemon, &event, NULL);
}

/* An idle daemon polls the network when it wakes for its heartbeat. Other events can send the
   heartbeat early and keep postponing that alarm, so the poll has its own deadline. */
static void set_alarm(struct daemon *daemon)
{
	uint64_t deadline_ms = daemon->update.again ? 0 : daemon->update.deadline_ms;

	timer_arm(daemon->context.loop, QB_LOOP_HIGH, &daemon->alarm,
		  MAX(monotonic_left_ms(MIN(deadline_ms, daemon->poll_ms)), AGAIN_MS), on_alarm,
		  daemon);
}

/* ---- the event log -------------------------------------------------------------------------- */

void step_log(struct daemon *daemon, const struct journal_entry *entry)
{
	struct journal_entry weighed = *entry;
	const json_t *record;

	weighed.level = problems_weigh(&daemon->problems, entry->code, entry->level);
	record = journal_add(daemon->context.journal, &weighed);
	if (record && daemon->context.console)
		console_record(daemon->context.console, entry->service, record);
	alerts_note(&daemon->alerts, weighed.level);
	/* The status may still show the finding about that setting. */
	if (strcmp(entry->code, "SETTING_REPAIRED") == 0)
		comparison_renew(&daemon->comparison);
}

static bool is_about_fencing(enum reason_code code)
{
	return code == REASON_FENCED || code == REASON_FENCE_FAILED || code == REASON_POWERED_ON ||
	       code == REASON_POWER_ON_FAILED;
}

/* The message of the driver or fence agent, if the event concerns its resource or node. */
static const char *detail_of(const struct daemon *daemon, const struct reason *reason)
{
	const struct step_cause *cause = &daemon->cause;

	if (cause->fenced != 0)
		return is_about_fencing(reason->code) && reason->node == cause->fenced ? cause->text
										       : NULL;
	if (reason->resource == CORE_NONE || reason->code == REASON_STARTING ||
	    reason->code == REASON_STOPPING)
		return NULL;
	return reason->service == cause->service && reason->resource == cause->resource
		       ? cause->text
		       : NULL;
}

void step_log_decision(struct daemon *daemon, const struct reason *reason)
{
	struct reason logged = *reason;

	/* The outage began when the node fell silent, not when Corosync gave it up. */
	if (reason->code == REASON_NODE_LOST) {
		logged.number = membership_silence_ms(&daemon->membership, reason->node);
		outages_node_lost(&daemon->outages, logged.number);
	}
	if (reason->code == REASON_POWERED_ON && daemon->cause.left_off)
		logged.code = REASON_LEFT_OFF;
	records_note_reason(&daemon->context, &logged, detail_of(daemon, reason));
	unfinished_fencing_note(&daemon->context, reason);
	/* The service may have been upgraded, which can put its default settings back. */
	if (reason->code == REASON_ACTIVE || reason->code == REASON_MAINTENANCE_OFF)
		comparison_soon(&daemon->comparison);
	/* A standby may have probed outdated LDAP servers. A comparison tells it the current ones.
	 */
	if (reason->code == REASON_CONFIG_SWITCHED || reason->code == REASON_LDAP_LOST)
		comparison_renew(&daemon->comparison);
}

/* ---- updates -------------------------------------------------------------------------------- */

/* Unsent messages are dropped: the core repeats its state, and relies only on delivered
 * messages. */
static void send_messages(struct daemon *daemon)
{
	const struct core_update *update = &daemon->update;

	for (unsigned i = 0; i < update->message_count; i++)
		if (cluster_send(daemon->context.cluster, update->messages[i].bytes,
				 update->messages[i].size) != 0 &&
		    errno != ENOTCONN)
			qb_log(LOG_WARNING, "cannot send a message to the cluster: %s",
			       strerror(errno));
}

static void store(struct daemon *daemon)
{
	struct core_event event = {.type = CORE_STORED};

	if (daemon->update.store == 0 ||
	    state_file_write(daemon->state_file, core_durable(daemon->context.core),
			     daemon->update.store) == 0)
		return;
	qb_log(LOG_ERR, "cannot write the state file: %s", strerror(errno));
	event.stored.sequence = daemon->update.store;
	step_run(daemon, &event, NULL);
}

/* Events go out before replies, because the reply is the last line that the operator gets. */
static void publish_update(struct daemon *daemon)
{
	const struct core_update *update = &daemon->update;

	for (unsigned i = 0; i < update->record_count; i++)
		step_log_decision(daemon, &update->records[i]);
	if (update->records_dropped > 0)
		qb_log(LOG_WARNING, "too many events at once: %u were not written to the event log",
		       update->records_dropped);
	for (unsigned i = 0; i < update->reply_count; i++)
		commands_reply(&daemon->commands, &update->replies[i]);
	for (unsigned i = 0; i < update->answer_count; i++)
		console_answer(daemon->context.console, update->answers[i].id, "answer",
			       json_integer(update->answers[i].answer));
}

/* Activates the staged configuration. Service indexes may change. */
static void switch_config(struct daemon *daemon)
{
	struct config *old = daemon->context.config;

	watches_end(&daemon->watches);
	executor_configuration_ends(daemon->context.executor);
	daemon->context.config = staging_take(&daemon->staging);
	in_force_switched(&daemon->in_force);
	membership_check_nodes(&daemon->membership);
	facts_remap(&daemon->facts, old, daemon->context.config);
	users_remap(daemon->users, old, daemon->context.config);
	outages_reloaded(&daemon->outages, old);
	carriers_reloaded(&daemon->carriers);
	reach_reloaded(&daemon->reach, old);
	gateway_reloaded(&daemon->gateway, old);
	fence_memory_reloaded(&daemon->fence_memory, old);
	resources_reloaded(&daemon->resources, old);
	agents_retest(&daemon->agents);
	dangers_reloaded(&daemon->dangers);
	alerts_begin(&daemon->alerts);
	free(old);
}

static void apply_update(struct daemon *daemon)
{
	const struct core_update *update = &daemon->update;

	if (update->switched)
		switch_config(daemon);
	debug_log_update(&daemon->debug_log);
	send_messages(daemon);
	for (unsigned i = 0; i < update->cancel_count; i++)
		resources_cancel(&daemon->resources, update->cancels[i]);
	for (unsigned i = 0; i < update->operation_count; i++)
		resources_run(&daemon->resources, &update->operations[i]);
	if (update->fence_count > 0)
		agents_retest(&daemon->agents); /* retest afterwards: an outlet may be left off */
	for (unsigned i = 0; i < update->fence_count; i++)
		resources_fence(&daemon->resources, &update->fences[i]);
	self_fencing_watchdog(&daemon->self_fencing, update, &daemon->clock_jump);
	store(daemon);
	if (update->stage)
		staging_begin(&daemon->staging);
	publish_update(daemon);
	if (update->reset)
		self_fencing_reset(&daemon->self_fencing);
	if (update->left)
		step_stop(daemon);
}

/* ---- events --------------------------------------------------------------------------------- */

/* A peer may answer a command as soon as it has our next state, and must know by then what has
 * failed. */
static void report_failure(struct daemon *daemon, const struct core_event *event)
{
	struct core_status status;
	struct situation situation;

	if (event->type != CORE_OPERATION || event->operation.outcome == OUTCOME_OK)
		return;
	overview_with_status(&daemon->overview, &situation, &status);
	complaints_send(&daemon->complaints, daemon->context.cluster, &situation,
			node_report_build(&situation));
}

static void step_core(struct daemon *daemon, const struct core_event *event, uint64_t wall_s)
{
	struct core_event tick = {.type = CORE_TICK, .wall_s = wall_s};
	struct core_event now = *event;

	now.now_ms = monotonic_ms();
	now.wall_s = wall_s;
	core_step(daemon->context.core, &now, &daemon->update);
	debug_log_event(&daemon->debug_log, &now);
	report_failure(daemon, event);
	apply_update(daemon);
	for (unsigned i = 0; daemon->update.again && i < ROUNDS && !daemon->context.left; i++) {
		tick.now_ms = monotonic_ms();
		core_step(daemon->context.core, &tick, &daemon->update);
		debug_log_event(&daemon->debug_log, &tick);
		apply_update(daemon);
	}
}

/* The core must learn of a pause before it handles any other event. */
static void step(struct daemon *daemon, const struct core_event *event)
{
	struct core_event jump = {.type = CORE_CLOCK_JUMP};
	uint64_t wall_s = (uint64_t)wall_time();

	jump.clock_jump.lost_ms = clock_jump_lost_ms(&daemon->clock_jump);
	if (jump.clock_jump.lost_ms != 0)
		step_core(daemon, &jump, wall_s);
	if (!daemon->context.left)
		step_core(daemon, event, wall_s);
	if (!core_doubts_jump(daemon->context.core))
		clock_jump_save(&daemon->clock_jump, daemon->context.options.run_directory);
}

static void post(struct daemon *daemon, const struct core_event *event,
		 const struct step_cause *cause)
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
	posted->cause = *cause;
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

static void update_observers(struct daemon *daemon)
{
	struct core_status status;
	struct situation situation;

	overview_with_status(&daemon->overview, &situation, &status);
	watches_follow(&daemon->watches, &status);
	users_follow(daemon->users, &situation);
	outages_follow(&daemon->outages, &situation);
	complaints_send(&daemon->complaints, daemon->context.cluster, &situation,
			node_report_build(&situation));
	saved_scan_follow(&daemon->saved_scan);
	agents_follow(&daemon->agents, &status);
	comparison_follow(&daemon->comparison, &status);
	peer_macs_follow(&daemon->peer_macs, &status);
	reach_follow(&daemon->reach, &status);
	gateway_follow(&daemon->gateway, &status);
	dangers_pause(&daemon->dangers, resources_are_in_preflight(&daemon->resources));
	dangers_follow(&daemon->dangers, &situation);
}

void step_publish(struct daemon *daemon)
{
	if (daemon->context.left || daemon->stepping)
		return;
	update_observers(daemon);
	console_changed(daemon->context.console);
}

void step_run(struct daemon *daemon, const struct core_event *event, const struct step_cause *cause)
{
	static const struct step_cause nothing = {.service = CORE_NONE, .resource = CORE_NONE};
	struct posted posted;

	if (!daemon->context.core || daemon->context.left)
		return;
	if (!cause)
		cause = &nothing;
	if (daemon->stepping) {
		post(daemon, event, cause);
		return;
	}
	daemon->stepping = true;
	daemon->cause = *cause;
	step(daemon, event);
	while (!daemon->context.left && take_posted(daemon, &posted)) {
		daemon->cause = posted.cause;
		step(daemon, &posted.event);
	}
	daemon->stepping = false;
	if (daemon->context.left)
		return;
	set_alarm(daemon);
	update_observers(daemon);
	debug_log_why(&daemon->debug_log);
	lifecycle_notify(&daemon->lifecycle);
	console_changed(daemon->context.console);
}

void step_stored(void *data, uint64_t sequence, bool ok)
{
	struct daemon *daemon = data;
	struct core_event event = {.type = CORE_STORED};

	event.stored.sequence = sequence;
	event.stored.ok = ok;
	if (!daemon->context.left) {
		step_run(daemon, &event, NULL);
		return;
	}
	/* The last state change may have been waiting for this write. */
	event.now_ms = monotonic_ms();
	core_step(daemon->context.core, &event, &daemon->update);
	store(daemon);
}

void step_stop(struct daemon *daemon)
{
	daemon->context.left = true;
	qb_loop_stop(daemon->context.loop);
}
