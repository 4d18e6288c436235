/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs checks that may hang in a child process with a deadline. */
#include <errno.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "check_subjects.h"
#include "clocks.h"

enum {
	DIE_MS = 2000, /* after SIGKILL; a process that is still alive then hangs in the kernel */
	POLL_MS = 50,
};

struct pending {
	struct check *check;
	const char *object;
	int outcome;
};

/* A PROCESS_LINE is a fact about an object of its own. Its text begins with that object's name, and
   its value is the length of the name. */
static void receive_fact(struct check *check, const struct process_record *record)
{
	size_t length = strnlen(record->text, (size_t)record->value);
	char object[sizeof(record->text)];

	snprintf(object, sizeof(object), "%.*s", (int)length, record->text);
	check_report_add(check, FINDING_OK, object, "%s", record->text + length);
}

static void receive_records(struct process *process, struct pending *pending)
{
	struct process_record record;

	while (process_receive(process, &record) > 0) {
		if (record.kind == PROCESS_OUTCOME)
			pending->outcome = record.value;
		else if (record.kind == PROCESS_LINE)
			receive_fact(pending->check, &record);
		else if (record.kind == PROCESS_FINDING && record.value >= FINDING_OK &&
			 record.value <= FINDING_ERROR)
			check_report_cause(pending->check, (enum finding)record.value, record.risk,
					   record.cause, pending->object, record.text);
	}
}

/* Returns true if the child and all its descendants exited in time. */
static bool wait_for(struct process *process, struct pending *pending, uint64_t timeout_ms)
{
	uint64_t now_ms = monotonic_ms(), until_ms = now_ms + timeout_ms;
	uint64_t progress_ms = now_ms + CHECK_PATIENCE_MS;

	for (; now_ms < until_ms; now_ms = monotonic_ms()) {
		struct pollfd records = {.fd = process->fd, .events = POLLIN};

		/* The socket is closed when the child ends, a moment before the child can be
		   reaped. Until then poll() returns at once, so wait a little. */
		if (poll(&records, 1, POLL_MS) > 0 && (records.revents & POLLHUP))
			poll(NULL, 0, 1);
		receive_records(process, pending);
		if (process_gone(process))
			return true;
		if (now_ms >= progress_ms) {
			check_report_waiting(pending->check, pending->object, until_ms - now_ms);
			progress_ms = until_ms;
		}
	}
	return false;
}

static void report_failure(struct process *process, struct pending *pending, bool gone,
			   uint64_t timeout_ms)
{
	char text[256];

	if (!gone) {
		process_whereabouts(process, text, sizeof(text));
		check_report_add(pending->check, FINDING_ERROR, pending->object,
				 "the check timed out after %llu s and is hung in the kernel; "
				 "SIGKILL did not end %s",
				 (unsigned long long)timeout_ms / 1000, text);
	} else if (process->killed) {
		check_report_add(pending->check, FINDING_ERROR, pending->object,
				 "the check timed out after %llu s and was killed",
				 (unsigned long long)timeout_ms / 1000);
	} else if (pending->outcome < 0) {
		process_describe(process, text, sizeof(text));
		check_report_add(pending->check, FINDING_ERROR, pending->object,
				 "the check failed: %s", text);
	}
}

struct job {
	void (*run)(int fd, void *data);
	void *data;
};

/* This program has one thread, so its children need no exec. */
static void run_job(int fd, void *data)
{
	const struct job *job = data;

	process_begin("zcsmgr-check", "", fd, NULL);
	job->run(PROCESS_FD, job->data);
}

int check_child_run(struct check *check, const char *object, void (*run)(int fd, void *data),
		    void *data, uint64_t timeout_ms)
{
	struct job job = {run, data};
	struct pending pending = {.check = check, .object = object, .outcome = -1};
	struct process process;
	bool gone;

	if (process_start(&process, "", run_job, &job, -1) != 0) {
		check_report_add(check, FINDING_ERROR, object,
				 "not checked: cannot start a child process: %s", strerror(errno));
		return -1;
	}
	process_go(&process);
	gone = wait_for(&process, &pending, timeout_ms);
	if (!gone) {
		process_kill(&process);
		gone = wait_for(&process, &pending, DIE_MS);
	}
	receive_records(&process, &pending);
	report_failure(&process, &pending, gone, timeout_ms);
	process_close(&process);
	return pending.outcome;
}

__attribute__((format(printf, 5, 0))) static void send_finding(int fd, enum finding finding,
							       enum risk risk, const char *cause,
							       const char *format,
							       va_list arguments)
{
	struct process_record record = {
		.kind = PROCESS_FINDING, .value = (int)finding, .risk = risk};

	snprintf(record.cause, sizeof(record.cause), "%s", cause ? cause : "");
	vsnprintf(record.text, sizeof(record.text), format, arguments);
	process_send(fd, &record);
}

void check_child_report(int fd, enum finding finding, const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	send_finding(fd, finding, RISK_NONE, NULL, format, arguments);
	va_end(arguments);
}

void check_child_report_cause(int fd, enum finding finding, enum risk risk, const char *cause,
			      const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	send_finding(fd, finding, risk, cause, format, arguments);
	va_end(arguments);
}
