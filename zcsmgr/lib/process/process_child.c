/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The child's side of process.h. */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include "clocks.h"
#include "operation.h"
#include "process.h"
#include "program.h"

static struct process_repeats *own_repeats; /* NULL: this process sends every record */

static void reset_signals(void)
{
	const struct sigaction by_default = {.sa_handler = SIG_DFL};
	sigset_t none;

	for (int number = 1; number < NSIG; number++)
		sigaction(number, &by_default, NULL); /* SIGKILL and SIGSTOP always have it */
	/* The reader of standard error may exit before this process, as after a start by the SysV
	 * script. An unread line must not kill the child. */
	signal(SIGPIPE, SIG_IGN);
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
}

/* Services must not inherit the daemon's priority or its protection from the OOM killer. */
static void reset_privileges(void)
{
	const struct sched_param normal = {.sched_priority = 0};
	int fd;

	sched_setscheduler(0, SCHED_OTHER, &normal);
	setpriority(PRIO_PROCESS, 0, 0);
	fd = open("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC);
	if (fd >= 0) {
		if (write(fd, "0", 1) < 0)
			errno = 0; /* then the inherited value stays */
		close(fd);
	}
}

void process_hurry(void)
{
	setpriority(PRIO_PROCESS, 0, -10); /* a failure is harmless */
}

/* Standard error is kept, for what the libraries of a driver print there. */
static int reset_descriptors(int fd)
{
	int null;

	if (fd != PROCESS_FD && dup3(fd, PROCESS_FD, O_CLOEXEC) < 0)
		return -1;
	null = open("/dev/null", O_RDWR | O_CLOEXEC);
	if (null < 0 || dup2(null, STDIN_FILENO) < 0 || dup2(null, STDOUT_FILENO) < 0)
		return -1;
	return program_close_from(PROCESS_FD + 1);
}

void process_begin(const char *name, const char *cgroup, int fd, struct process_repeats *repeats)
{
	char go;

	own_repeats = repeats;
	setsid();
	reset_signals();
	prctl(PR_SET_NAME, name);
	if (reset_descriptors(fd) != 0)
		_exit(PROCESS_EXIT_UNCLEAN);
	if (cgroup[0] && cgroup_enter(cgroup) != 0)
		_exit(PROCESS_EXIT_NO_CGROUP);
	reset_privileges();
	if (recv(PROCESS_FD, &go, 1, 0) != 1)
		_exit(PROCESS_EXIT_NOT_SUPERVISED);
}

static bool is_good_verdict(const struct process_record *record)
{
	return record->kind == PROCESS_VERDICT && record->value == VERDICT_OK;
}

/* Fails like send() if the daemon is gone, which makes a monitor exit. */
static int note_repeat(int fd)
{
	struct pollfd daemon = {.fd = fd};

	if (poll(&daemon, 1, 0) > 0) {
		errno = EPIPE;
		return -1;
	}
	own_repeats->at_ms = (uint32_t)monotonic_ms();
	own_repeats->count++;
	return 0;
}

int process_send(int fd, const struct process_record *record)
{
	static struct process_record last;
	size_t length = strnlen(record->text, sizeof(record->text) - 1);
	ssize_t sent;

	if (own_repeats && is_good_verdict(record) && is_good_verdict(&last) &&
	    record->flags == last.flags &&
	    strncmp(record->text, last.text, sizeof(last.text) - 1) == 0)
		return note_repeat(fd);
	last = *record;
	last.text[length] = '\0';
	do
		sent = send(fd, &last, offsetof(struct process_record, text) + length + 1,
			    MSG_NOSIGNAL);
	while (sent < 0 && errno == EINTR);
	return sent < 0 ? -1 : 0;
}

int process_send_text(int fd, enum process_record_kind kind, int value, const char *text)
{
	struct process_record record = {.kind = kind, .value = value};

	snprintf(record.text, sizeof(record.text), "%s", text);
	return process_send(fd, &record);
}
