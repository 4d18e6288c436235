/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "await.h"

#include <signal.h>
#include <time.h>
#include <unistd.h>

#include "client.h"
#include "clocks.h"
#include "field.h"

enum {
	PAUSE_MS = 500, /* between two polls */
	EVENTS = 64,	/* events that are read at each poll */
};

static volatile sig_atomic_t operation_runs;
static void (*clean_up)(void);

static void on_interrupt(int number)
{
	static const char text[] =
		"\nzcsmgr: interrupted; the operation continues. Follow it with `zcsmgr monitor`\n";
	ssize_t written = operation_runs ? write(STDERR_FILENO, text, sizeof(text) - 1) : 0;

	(void)written;
	if (clean_up)
		clean_up();
	raise(number); /* now with the default action */
}

static void catch_interrupt(void)
{
	struct sigaction action = {.sa_handler = on_interrupt, .sa_flags = (int)SA_RESETHAND};

	sigaction(SIGINT, &action, NULL);
}

void await_at_interrupt(void (*function)(void))
{
	clean_up = function;
	catch_interrupt();
}

void await_begin(struct await *await, const struct cli_options *options)
{
	operation_runs = true;
	catch_interrupt();
	await->options = options;
	progress_begin(&await->progress);
	await->shown_ms = await->progress.begin_ms;
}

json_t *await_events(const struct cli_options *options, int limit, enum cli_exit *failure)
{
	json_t *message = client_request("history", NULL, NULL);
	json_auto_t *answer = NULL;

	if (limit > 0)
		json_object_set_new(message, "limit", json_integer(limit));
	answer = client_run(options, message, CLIENT_READ_MS, failure);
	return json_incref(json_object_get(answer, "records"));
}

/* The log may reach back into an earlier boot, whose clock showed a later time. */
static size_t first_since(const json_t *records, uint64_t since_ms)
{
	size_t first = json_array_size(records);

	while (first > 0 &&
	       (uint64_t)field_number(json_array_get(records, first - 1), "boot_ms") > since_ms)
		first--;
	return first;
}

static void show_new_events(struct await *await)
{
	enum cli_exit failure;
	json_auto_t *records = await_events(await->options, EVENTS, &failure);
	uint64_t newest_ms = await->shown_ms;

	for (size_t i = first_since(records, await->progress.begin_ms);
	     i < json_array_size(records); i++) {
		const json_t *record = json_array_get(records, i);
		uint64_t when_ms = (uint64_t)field_number(record, "boot_ms");

		if (when_ms <= await->shown_ms)
			continue;
		progress_show(&await->progress, record);
		newest_ms = when_ms;
	}
	await->shown_ms = newest_ms;
}

enum cli_exit await_until(struct await *await, await_check_fn *check, const void *data,
			  long usual_ms, char text[AWAIT_SIZE])
{
	const struct timespec pause = {.tv_nsec = PAUSE_MS * 1000000L};
	long timeout_ms = await->options->timeout_ms ? await->options->timeout_ms : usual_ms;
	uint64_t deadline_ms = await->progress.begin_ms + (uint64_t)timeout_ms;
	enum await_result seen;

	for (;;) {
		enum cli_exit failure = CLI_FAILED;
		json_auto_t *status = client_status(await->options, &failure);

		text[0] = '\0';
		if (!status)
			return failure;
		seen = check(data, status, text);
		show_new_events(await);
		if (seen != AWAIT_NOT_YET || monotonic_ms() >= deadline_ms)
			break;
		progress_tick(&await->progress);
		nanosleep(&pause, NULL);
	}
	progress_clear(&await->progress);
	if (seen == AWAIT_REACHED)
		return CLI_DONE;
	return seen == AWAIT_NEVER ? CLI_FAILED : CLI_TIMEOUT;
}
