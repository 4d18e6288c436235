/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Monitors (watches): children that run until they are killed. Silence is measured from the last
 * report of any child of the monitor, so a monitor whose children keep exiting counts as silent,
 * too.
 *
 * Nearly every report is "still OK". Such a repeat does not wake the daemon: it is picked up when
 * the main loop is awake for another timer. All other reports arrive at once.
 */
#include <errno.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>
#include <syslog.h>

#include "clocks.h"
#include "executor_internal.h"

enum {
	BACKOFF_MIN_MS = 1000,
	BACKOFF_MAX_MS = 30000,
	REPEATS_MS = 500,      /* minimum interval between two checks for repeats */
	SIGN_SLACK_MS = 2000,  /* added to all times, for a busy machine */
	STEADY_MS = 60 * 1000, /* a child that lived this long resets the backoff */
};

struct watch {
	struct watch *next;
	struct executor *executor;
	const struct service_config *service;
	int service_index, resource_index;
	struct child *child; /* NULL while none runs */
	uint64_t started_ms, restart_ms, heard_ms;
	uint64_t backoff_ms;
	bool storage_known;	    /* its last storage record had facts */
	bool frozen;		    /* according to that record */
	int minor;		    /* of its last storage record */
	struct process_record last; /* the report that a repeat stands for */
	uint64_t record_count;
	char ended[96]; /* how its last child ended; empty: a report has come since */
	struct timer timer;
};

static const struct resource_config *resource_of(const struct watch *watch)
{
	return &watch->service->resources[watch->resource_index];
}

static uint64_t silence_ms(const struct watch *watch)
{
	const struct resource_config *resource = resource_of(watch);

	return (uint64_t)config_sign_of_life_ms(resource) + resource->monitor_timeout_ms +
	       SIGN_SLACK_MS;
}

static void back_off(struct watch *watch, uint64_t now_ms)
{
	if (watch->backoff_ms == 0 || now_ms - watch->started_ms >= STEADY_MS)
		watch->backoff_ms = BACKOFF_MIN_MS;
	else if (watch->backoff_ms * 2 < BACKOFF_MAX_MS)
		watch->backoff_ms *= 2;
	else
		watch->backoff_ms = BACKOFF_MAX_MS;
	watch->restart_ms = now_ms + watch->backoff_ms;
}

static struct watch *find(const struct executor *executor, int service_index, int resource_index)
{
	struct watch *watch = executor->watches;

	while (watch &&
	       (watch->service_index != service_index || watch->resource_index != resource_index))
		watch = watch->next;
	return watch;
}

static void check_watch(void *data);

static void arm(struct watch *watch)
{
	uint64_t at_ms = watch->heard_ms + silence_ms(watch);

	if (!watch->child && watch->restart_ms < at_ms)
		at_ms = watch->restart_ms;
	timer_arm_lazy(watch->executor->loop, QB_LOOP_MED, &watch->timer, REPEATS_MS,
		       monotonic_left_ms(at_ms), check_watch, watch);
}

/*
 * Nothing progresses above a frozen disk. An unmount that is killed meanwhile would still be stuck
 * when the writes resume, and the node would self-fence. So the deadlines wait for the monitor's
 * next report, and as long again after the freeze.
 */
static void wait_for_thaw(struct watch *watch, const struct process_record *record)
{
	bool was_frozen = watch->frozen;

	if (record->kind == PROCESS_STORAGE)
		watch->frozen = record->storage.known && record->storage.suspended;
	if (was_frozen || watch->frozen)
		executor_child_postpone(watch->executor, watch->service_index,
					watch->heard_ms + silence_ms(watch));
}

/* The watch may be gone when this returns. */
static void pass_on(struct watch *watch, const struct process_record *record, uint64_t at_ms)
{
	const struct executor *executor = watch->executor;

	watch->heard_ms = MAX(watch->heard_ms, at_ms);
	arm(watch);
	wait_for_thaw(watch, record);
	if (record->kind == PROCESS_STORAGE) {
		watch->storage_known = record->storage.known;
		watch->minor = record->value;
		executor->callbacks->storage(executor->data, watch->service_index,
					     watch->resource_index, &record->storage);
	} else if (record->kind == PROCESS_VERDICT && record->value >= VERDICT_OK &&
		   record->value <= VERDICT_STOPPED) {
		executor->callbacks->verdict(executor->data, watch->service_index,
					     watch->resource_index, (enum verdict)record->value,
					     record->text, record->flags);
	} else if (record->kind == PROCESS_LINE && executor->callbacks->line) {
		executor->callbacks->line(executor->data, watch->service_index,
					  watch->resource_index, record->text);
	}
}

static void on_report(struct watch *watch, const struct process_record *record)
{
	watch->last = *record;
	watch->record_count++;
	watch->ended[0] = '\0';
	pass_on(watch, record, monotonic_ms());
}

/* Reads the child's pending reports. False: a callback has ended the monitor. */
static bool read_reports(struct watch *watch)
{
	const struct executor *executor = watch->executor;
	int service = watch->service_index, resource = watch->resource_index;
	uint64_t record_count = watch->record_count, at_ms;
	/* Read first: a record received afterwards may be newer, and then replaces the repeat. */
	bool repeated = process_repeated(&watch->child->process, &at_ms);
	struct process_record last;

	executor_child_read(watch->child);
	if (find(executor, service, resource) != watch)
		return false;
	if (!repeated || watch->record_count != record_count ||
	    watch->last.kind != PROCESS_VERDICT || watch->last.value != VERDICT_OK)
		return true;
	last = watch->last;
	pass_on(watch, &last, at_ms);
	return find(executor, service, resource) == watch;
}

static void on_ended(struct watch *watch, const char *how)
{
	const struct executor *executor = watch->executor;
	const struct storage unknown = {0};
	bool was_known = watch->storage_known;

	snprintf(watch->ended, sizeof(watch->ended), "%.95s", how);
	watch->child = NULL;
	watch->storage_known = false;
	back_off(watch, monotonic_ms());
	qb_log(LOG_WARNING, "monitor of %s/%s: %s; restarting it in %llu s", watch->service->name,
	       resource_of(watch)->name, how, (unsigned long long)watch->backoff_ms / 1000);
	arm(watch);
	/* Without a monitor, the last reported disk state may be stale. */
	if (was_known)
		executor->callbacks->storage(executor->data, watch->service_index,
					     watch->resource_index, &unknown);
}

static int start_child(struct watch *watch, uint64_t now_ms)
{
	struct child child = {
		.kind = CHILD_WATCH,
		.service_index = watch->service_index,
		.watch = watch,
		.watch_reported = on_report,
		.watch_ended = on_ended,
		.deadline_ms = UINT64_MAX,
	};
	const struct task task = {
		.kind = TASK_MONITOR,
		.service = watch->service,
		.order.resource = watch->resource_index,
	};

	snprintf(child.name, sizeof(child.name), "monitor of %s/%s", watch->service->name,
		 resource_of(watch)->name);
	watch->started_ms = now_ms;
	watch->child = executor_child_start(watch->executor, &child, &task);
	return watch->child ? 0 : -1;
}

static void check_watch(void *data)
{
	struct watch *watch = data;
	struct executor *executor = watch->executor;
	int service = watch->service_index, resource = watch->resource_index;
	uint64_t now_ms;
	char text[192];
	bool silent;

	/* What the child has already sent counts, even if this loop is late to read it. */
	if (watch->child && !read_reports(watch))
		return;
	now_ms = monotonic_ms();
	silent = now_ms >= watch->heard_ms + silence_ms(watch);
	if (now_ms >= watch->heard_ms + silence_ms(watch) + SIGN_SLACK_MS) {
		/* This process stalled, and maybe the child did, too. Give it a moment to
		 * report. */
		watch->heard_ms = now_ms - silence_ms(watch) + SIGN_SLACK_MS;
		silent = false;
	}
	if (silent) {
		watch->heard_ms = now_ms; /* restarts the timeout */
		/* A child that was just restarted has had no time to report. */
		if (watch->child && now_ms >= watch->started_ms + silence_ms(watch))
			executor_child_kill(watch->child);
	}
	if (!watch->child && now_ms >= watch->restart_ms && start_child(watch, now_ms) != 0)
		back_off(watch, now_ms);
	arm(watch);
	if (!silent)
		return;
	snprintf(text, sizeof(text), "the monitor has not responded for %llu s%s%s",
		 (unsigned long long)silence_ms(watch) / 1000, watch->ended[0] ? ": " : "",
		 watch->ended);
	executor->callbacks->verdict(executor->data, service, resource, VERDICT_TIMEOUT, text, 0);
}

/* The watch must have been taken out of the list. */
static void free_watch(struct watch *watch)
{
	timer_disarm(watch->executor->loop, &watch->timer);
	if (watch->child) {
		watch->child->watch = NULL;
		executor_child_kill(watch->child);
	}
	free(watch);
}

static void end_watch(struct watch *watch)
{
	struct watch **at = &watch->executor->watches;

	while (*at != watch)
		at = &(*at)->next;
	*at = watch->next;
	free_watch(watch);
}

int executor_watch(struct executor *executor, const struct service_config *service,
		   int service_index, int resource_index)
{
	struct watch *watch = find(executor, service_index, resource_index);

	if (resource_index < 0 || (unsigned)resource_index >= service->resource_count) {
		errno = EINVAL;
		return -1;
	}
	if (watch && watch->service == service)
		return 0;
	if (watch)
		end_watch(watch); /* it uses an obsolete configuration */
	watch = calloc(1, sizeof(*watch));
	if (!watch)
		return -1;
	watch->executor = executor;
	watch->service = service;
	watch->service_index = service_index;
	watch->resource_index = resource_index;
	watch->heard_ms = monotonic_ms();
	watch->next = executor->watches;
	executor->watches = watch;
	if (start_child(watch, watch->heard_ms) != 0)
		back_off(watch, watch->heard_ms);
	arm(watch);
	return 0;
}

bool executor_watch_minor(const struct executor *executor, int service_index, int resource_index,
			  int *minor)
{
	const struct watch *watch = find(executor, service_index, resource_index);

	if (!watch || !watch->storage_known || watch->minor < 0)
		return false;
	*minor = watch->minor;
	return true;
}

void executor_unwatch(struct executor *executor, int service_index, int resource_index)
{
	struct watch *watch = find(executor, service_index, resource_index);

	if (watch)
		end_watch(watch);
}

void executor_watch_close(struct executor *executor)
{
	while (executor->watches) {
		struct watch *watch = executor->watches;

		executor->watches = watch->next;
		free_watch(watch);
	}
}
