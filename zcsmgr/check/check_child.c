/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs checks that may hang in a child process with a deadline. */
#include <errno.h>
#include <poll.h>
#include <string.h>

#include "check_subjects.h"
#include "clocks.h"

enum {
	DIE_MS = 2000, /* after SIGKILL; a process that is still alive then hangs in the kernel */
	LOOK_MS = 50,
};

struct asking {
	struct check *check;
	const char *object;
	int outcome;
};

static void take_records(struct process *process, struct asking *asking)
{
	struct process_record record;

	while (process_receive(process, &record) > 0) {
		if (record.kind == PROCESS_OUTCOME)
			asking->outcome = record.value;
		else if (record.kind == PROCESS_FINDING && record.value >= FINDING_OK &&
			 record.value <= FINDING_ERROR)
			check_report_add(asking->check, (enum finding)record.value, asking->object,
					 "%s", record.text);
	}
}

/* Returns true if the child and all its descendants exited in time. */
static bool wait_for(struct process *process, struct asking *asking, uint64_t timeout_ms)
{
	uint64_t now_ms = monotonic_ms(), until_ms = now_ms + timeout_ms;
	uint64_t tell_ms = now_ms + CHECK_PATIENCE_MS;

	for (; now_ms < until_ms; now_ms = monotonic_ms()) {
		struct pollfd records = {.fd = process->fd, .events = POLLIN};

		/* The socket is closed when the child ends, a moment before the child can be
		   reaped. Until then poll() returns at once, so wait a little. */
		if (poll(&records, 1, LOOK_MS) > 0 && (records.revents & POLLHUP))
			poll(NULL, 0, 1);
		take_records(process, asking);
		if (process_gone(process))
			return true;
		if (now_ms >= tell_ms) {
			check_report_waiting(asking->check, asking->object, until_ms - now_ms);
			tell_ms = until_ms;
		}
	}
	return false;
}

static void tell_how_it_ended(struct process *process, struct asking *asking, bool gone,
			      uint64_t timeout_ms)
{
	char text[256];

	if (!gone) {
		process_whereabouts(process, text, sizeof(text));
		check_report_add(asking->check, FINDING_ERROR, asking->object,
				 "the check timed out after %llu s and is hung in the kernel; "
				 "SIGKILL did not end %s",
				 (unsigned long long)timeout_ms / 1000, text);
	} else if (process->killed) {
		check_report_add(asking->check, FINDING_ERROR, asking->object,
				 "the check timed out after %llu s and was killed",
				 (unsigned long long)timeout_ms / 1000);
	} else if (asking->outcome < 0) {
		process_describe(process, text, sizeof(text));
		check_report_add(asking->check, FINDING_ERROR, asking->object,
				 "the check failed: %s", text);
	}
}

int check_child_run(struct check *check, const char *object, void (*run)(int fd, void *data),
		    void *data, uint64_t timeout_ms)
{
	const struct process_task task = {"zcsmgr-check", "", run, data};
	struct asking asking = {.check = check, .object = object, .outcome = -1};
	struct process process;
	bool gone;

	if (process_start(&process, &task) != 0) {
		check_report_add(check, FINDING_ERROR, object,
				 "not checked: cannot start a child process: %s", strerror(errno));
		return -1;
	}
	process_go(&process);
	gone = wait_for(&process, &asking, timeout_ms);
	if (!gone) {
		process_kill(&process);
		gone = wait_for(&process, &asking, DIE_MS);
	}
	take_records(&process, &asking);
	tell_how_it_ended(&process, &asking, gone, timeout_ms);
	process_close(&process);
	return asking.outcome;
}
