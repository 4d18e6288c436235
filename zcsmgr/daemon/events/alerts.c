/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "alerts.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "alert.h"
#include "clocks.h"
#include "digest.h"
#include "field.h"
#include "records.h"
#include "stamp.h"

enum {
	WAIT_MS = 1000,	      /* poll interval for events that another node may deliver */
	AGAIN_MS = 10 * 1000, /* after the first failure; then twice as long each time */
	LONGEST_MS = 10 * 60 * 1000,
	FAILURES = 5, /* then the failure is logged and shown in `zcsmgr status` */
	DAY_S = 24 * 60 * 60,
};

/* ---- the event log as a queue --------------------------------------------------------------- */

static void get_path(const struct context *context, const char *command, char *path, size_t size)
{
	uint64_t digest = digest_add(DIGEST_OF_NOTHING, command, strlen(command));

	snprintf(path, size, "%s/alerts.%016llx", context->options.state_directory,
		 (unsigned long long)digest);
}

/* Returns the number of the first event not yet delivered to the command. A new command gets only
 * future events. */
static uint64_t find_next(struct alerts *alerts, const char *command)
{
	uint64_t number = 0, next = 0;
	char path[STAMP_PATH_SIZE];
	const char *line;
	double delivered = 0;

	get_path(alerts->context, command, path, sizeof(path));
	if (!alerts->begun) /* only at startup: a hung disk must not block the loop */
		delivered = stamp_read(path);
	if (delivered == 0) {
		delivered = wall_time();
		stamp_write(alerts->context->worker, path, delivered);
	}
	while ((line = journal_next(alerts->context->journal, &number)) != NULL) {
		json_auto_t *record = json_loads(line, 0, NULL);

		if (field_number(record, "time") < delivered + 0.0005) /* half of its precision */
			next = number;
	}
	return next;
}

/* The state of one pass over the event log. */
struct gathering {
	const struct alert_claims *claims;
	const struct core_status *status;
	struct alerts_progress *progress;
	bool waits; /* a shared event waits for another node, and so do those after it */
};

/* Whether an event of sufficient level goes into this call. A command that has failed always gets
 * its events, because only a call can show that it works again. */
static bool is_due(struct gathering *gathering, const json_t *event, uint64_t number)
{
	const struct alerts_progress *progress = gathering->progress;
	enum alert_duty duty;

	if (!alert_claims_is_shared(event))
		return number >= progress->next.own;
	if (progress->failures > 0)
		return true;
	duty = gathering->waits ? ALERT_WAIT
				: alert_claims_duty(gathering->claims, gathering->status,
						    progress->command, event);
	gathering->waits = duty == ALERT_WAIT;
	return duty == ALERT_DELIVER;
}

/* Returns the lines to deliver now, to be freed; "": none. Sets after_call, and adds the events'
 * keys. */
static char *gather(struct alerts *alerts, struct alerts_progress *progress, const char *level,
		    json_t *keys)
{
	struct alerts_cursor *after = &progress->after_call;
	double since = wall_time() - DAY_S;
	struct core_status status;
	struct gathering gathering = {
		.claims = &alerts->claims, .status = &status, .progress = progress};
	char *text = NULL;
	size_t size;
	FILE *lines = open_memstream(&text, &size);
	const char *line;

	core_status(alerts->context->core, monotonic_ms(), &status);
	*after = progress->next;
	after->own = after->shared;
	while (lines && (line = journal_next(alerts->context->journal, &after->own)) != NULL) {
		json_auto_t *event = json_loads(line, 0, NULL);

		after->time = field_number(event, "time");
		if (names_find_level(field_text(event, "level")) >= names_find_level(level) &&
		    after->time >= since && is_due(&gathering, event, after->own - 1)) {
			fputs(line, lines);
			alert_claims_add_keys(keys, progress->command, event);
		}
		if (!gathering.waits)
			after->shared = after->own;
	}
	if (lines)
		fclose(lines);
	return text;
}

/* ---- one call -------------------------------------------------------------------------------- */

static void schedule(struct alerts *alerts, uint64_t after_ms);

static void delivery_failed(const struct context *context, struct alerts_progress *progress,
			    const char *output)
{
	uint64_t pause_ms = (uint64_t)AGAIN_MS << MIN(progress->failures, 16);
	char text[CONFIG_PATH_SIZE + 128];

	progress->again_ms = monotonic_ms() + MIN(pause_ms, LONGEST_MS);
	/* Log once until the command works again: this event is an alert, too. */
	if (++progress->failures != FAILURES)
		return;
	snprintf(text, sizeof(text),
		 "alert command %s keeps failing. Undelivered events are kept for a day. Run "
		 "`zcsmgr alert-test` to see why",
		 progress->command);
	records_note(context, REASON_WARNING, "ALERT_FAILED", NULL, text, output);
}

static void delivery_succeeded(const struct context *context, struct alerts_progress *progress)
{
	char path[STAMP_PATH_SIZE];

	if (progress->next.own != progress->after_call.own) {
		get_path(context, progress->command, path, sizeof(path));
		stamp_write(context->worker, path, progress->after_call.time);
	}
	progress->next = progress->after_call;
	progress->failures = 0;
	progress->again_ms = 0;
}

static void end_call(struct alerts *alerts, uint64_t id, enum outcome outcome, const char *text)
{
	const struct peer_alert result = {.call = id, .delivered = outcome == OUTCOME_OK};

	context_send(alerts->context, (struct peer_message){PEER_ALERT_RESULT, .alert = result});
	/* The configuration may have been reloaded since the call started. */
	array_each(progress, alerts->of, alerts->context->config->alert_count) {
		if (progress->call != id)
			continue;
		/* A stuck child is reported again when it has exited. The command is not retried
		 * until then, so log the failure at once. */
		if (outcome == OUTCOME_STUCK)
			progress->failures = MAX(progress->failures, FAILURES - 1U);
		else
			progress->call = 0;
		if (outcome == OUTCOME_OK)
			delivery_succeeded(alerts->context, progress);
		else
			delivery_failed(alerts->context, progress, text);
	}
	schedule(alerts, ALERT_GATHER_MS);
}

static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	end_call(((struct child_owners *)data)->alerts, id, outcome, text);
}

static void deliver(struct alerts *alerts, struct alerts_progress *progress,
		    const struct alert_config *alert)
{
	static const struct executor_caller caller = {.done = on_done};
	json_auto_t *keys = json_array();
	char *lines = gather(alerts, progress, alert->level, keys);
	const struct task task = {.kind = TASK_ALERT, .target = alert->command, .input = lines};
	struct peer_alert claim = {.keys = keys, .retry = progress->failures > 0};

	if (lines && *lines) {
		/* The id must differ from those of an earlier daemon, which other nodes
		 * remember. */
		alerts->last_call = MAX(alerts->last_call + 1, monotonic_ms());
		claim.call = progress->call = alerts->last_call;
		context_send(alerts->context,
			     (struct peer_message){PEER_ALERT_CLAIM, .alert = claim});
		if (executor_call(alerts->context->executor, &caller, progress->call, "alert",
				  &task, ALERT_TIMEOUT_MS + 2000) != 0)
			end_call(alerts, progress->call, OUTCOME_FAILED, strerror(errno));
	} else if (lines) {
		delivery_succeeded(alerts->context, progress);
	}
	free(lines);
}

/* ---- scheduling ----------------------------------------------------------------------------- */

static void on_timer(void *data)
{
	struct alerts *alerts = data;

	for (unsigned i = 0; i < alerts->context->config->alert_count; i++) {
		struct alerts_progress *progress = &alerts->of[i];

		if (progress->call == 0 && monotonic_ms() >= progress->again_ms)
			deliver(alerts, progress, &alerts->context->config->alerts[i]);
		if (progress->call != 0)
			continue; /* end_call() sets the timer */
		if (progress->again_ms != 0)
			schedule(alerts, monotonic_left_ms(progress->again_ms));
		else if (progress->next.shared != progress->next.own)
			schedule(alerts, WAIT_MS);
	}
}

static void schedule(struct alerts *alerts, uint64_t after_ms)
{
	uint64_t at_ms = monotonic_ms() + after_ms;

	if (alerts->timer.handle && alerts->timer_ms <= at_ms)
		return;
	alerts->timer_ms = at_ms;
	timer_arm(alerts->context->loop, QB_LOOP_LOW, &alerts->timer, after_ms, on_timer, alerts);
}

void alerts_note(struct alerts *alerts, enum reason_level level)
{
	const struct config *config = alerts->context->config;

	for (unsigned i = 0; alerts->begun && i < config->alert_count; i++)
		if ((int)level >= names_find_level(config->alerts[i].level))
			schedule(alerts, ALERT_GATHER_MS);
}

void alerts_begin(struct alerts *alerts)
{
	const struct config *config = alerts->context->config;
	struct alerts_progress before[CONFIG_ALERTS];

	memcpy(before, alerts->of, sizeof(before));
	memset(alerts->of, 0, sizeof(before));
	for (unsigned i = 0; i < config->alert_count; i++) {
		struct alerts_progress *progress = &alerts->of[i];
		const char *command = config->alerts[i].command;
		unsigned same = 0;

		while (same < CONFIG_ALERTS && strcmp(before[same].command, command) != 0)
			same++;
		if (same < CONFIG_ALERTS) {
			*progress = before[same];
			progress->again_ms = 0; /* the operator may have repaired it */
		} else {
			strcpy(progress->command, command);
			progress->next.own = progress->next.shared = find_next(alerts, command);
		}
		schedule(alerts, ALERT_GATHER_MS);
	}
	alerts->begun = true;
}

const char *alerts_trouble(const struct alerts *alerts, char *text, size_t size)
{
	for (unsigned i = 0; i < CONFIG_ALERTS; i++)
		if (alerts->of[i].failures >= FAILURES) {
			snprintf(text, size,
				 "alert command %s keeps failing, so its alerts are not delivered. "
				 "Run `zcsmgr alert-test` to see why",
				 alerts->of[i].command);
			return text;
		}
	return NULL;
}
