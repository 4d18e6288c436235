/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "process.h"

#include <assert.h>
#include <errno.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cgroup_tree.h"
#include "clocks.h"
#include "proc.h"
#include "text.h"

static struct process_repeats *map_repeats(int file)
{
	void *memory = mmap(NULL, sizeof(struct process_repeats), PROT_READ, MAP_SHARED, file, 0);

	return memory == MAP_FAILED ? NULL : memory;
}

/* Signals are blocked meanwhile: their handlers write to a pipe of the daemon's loop, and would
   do so in the child, too. */
static pid_t fork_quietly(void (*run)(int fd, void *data), int fd, void *data)
{
	sigset_t all, before;
	pid_t pid;

	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &before);
	pid = fork();
	if (pid == 0) {
		run(fd, data);
		_exit(EXIT_SUCCESS);
	}
	pthread_sigmask(SIG_SETMASK, &before, NULL);
	return pid;
}

int process_start(struct process *process, const char *cgroup, void (*run)(int fd, void *data),
		  void *data, int repeats_file)
{
	int ends[2], error;

	*process = (struct process){.pid = -1, .fd = -1};
	snprintf(process->cgroup, sizeof(process->cgroup), "%s", cgroup);
	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0)
		return -1;
	process->fd = ends[0];
	if (repeats_file >= 0)
		process->repeats = map_repeats(repeats_file);
	if (repeats_file < 0 || process->repeats)
		process->pid = fork_quietly(run, ends[1], data);
	error = errno;
	close(ends[1]);
	if (process->pid >= 0)
		return 0;
	process_close(process);
	errno = error;
	return -1;
}

void process_go(struct process *process)
{
	process->went = send(process->fd, "", 1, MSG_NOSIGNAL | MSG_DONTWAIT) == 1;
}

int process_order(struct process *process, const void *order, size_t size)
{
	return send(process->fd, order, size, MSG_NOSIGNAL | MSG_DONTWAIT) == (ssize_t)size ? 0
											    : -1;
}

int process_receive(struct process *process, struct process_record *record)
{
	const size_t head = offsetof(struct process_record, text);
	ssize_t length;

	if (process->fd < 0)
		return -1;
	length = recv(process->fd, record, sizeof(*record), MSG_DONTWAIT);
	if (length < 0 && (errno == EAGAIN || errno == EINTR))
		return 0;
	if (length <= (ssize_t)head || record->kind >= PROCESS_RECORD_KINDS)
		return -1;
	record->text[(size_t)length - head - 1] = '\0';
	/* The text may quote a tool, or a process or file name, so it may contain any bytes. */
	text_clean(record->text, sizeof(record->text), record->text, strlen(record->text));
	return 1;
}

bool process_repeated(struct process *process, uint64_t *at_ms)
{
	uint32_t count, low_ms;
	uint64_t now_ms;

	if (!process->repeats)
		return false;
	count = process->repeats->count;
	if (count == process->repeats_seen)
		return false;
	process->repeats_seen = count;
	low_ms = process->repeats->at_ms;
	now_ms = monotonic_ms();
	*at_ms = now_ms - (uint32_t)((uint32_t)now_ms - low_ms);
	return true;
}

/*
 * Without cgroups: the processes of a session, found in /proc. These are all descendants of the
 * leader, except those that started their own session. The leader must not be reaped yet, so that
 * its pid cannot be reused.
 */
static bool belongs(pid_t pid, pid_t leader)
{
	struct proc_facts facts;

	assert(leader > 0);
	return proc_facts(pid, &facts) && facts.session == leader && !facts.has_ended;
}

static void session_kill(pid_t leader)
{
	pid_t pid;

	proc_each(pid)
		if (belongs(pid, leader))
			kill(pid, SIGKILL);
}

/* A process that is alive and no zombie; 0: there is none. */
static pid_t session_first(pid_t leader)
{
	pid_t pid;

	proc_each(pid)
		if (belongs(pid, leader))
			return pid;
	return 0;
}

void process_kill(struct process *process)
{
	if (process->gone || process->pid <= 0)
		return;
	/* The pid belongs to this process until it is reaped, and then gone is set. */
	process->killed = true;
	kill(process->pid, SIGKILL);
	if (process->cgroup[0]) {
		cgroup_kill(process->cgroup); /* not its process group: the payload may belong to
						 that */
		return;
	}
	kill(-process->pid, SIGKILL);
	session_kill(process->pid);
}

/* Without a cgroup, the payload is in the child's session unless it started its own. So the rest of
 * the session is waited for only after a kill. */
static bool left_something(const struct process *process)
{
	if (process->cgroup[0])
		return !cgroup_tree_remove(process->cgroup);
	return process->killed && session_first(process->pid) != 0;
}

static bool wait_for(struct process *process, int options)
{
	siginfo_t info = {0};

	if (waitid(P_PID, (id_t)process->pid, &info, WEXITED | WNOHANG | options) != 0)
		return errno == ECHILD;
	if (info.si_pid == 0)
		return false;
	process->code = info.si_code;
	process->status = info.si_status;
	return true;
}

bool process_dead(struct process *process)
{
	process->dead = process->dead || wait_for(process, WNOWAIT);
	return process->dead;
}

bool process_gone(struct process *process)
{
	if (process->gone)
		return true;
	if (!process_dead(process) || left_something(process))
		return false;
	process->gone = wait_for(process, 0);
	return process->gone;
}

static bool is_no_other(pid_t pid, void *data)
{
	return pid == ((const struct process *)data)->pid;
}

bool process_is_alone(const struct process *process)
{
	return process->cgroup[0] &&
	       cgroup_each(process->cgroup, is_no_other, (void *)process) == 0;
}

void process_describe(const struct process *process, char *text, size_t size)
{
	if (process->code == CLD_KILLED || process->code == CLD_DUMPED)
		snprintf(text, size, "killed by signal %d (%s)", process->status,
			 strsignal(process->status));
	else if (process->status == PROCESS_EXIT_NO_CGROUP)
		snprintf(text, size, "cannot enter cgroup %s", process->cgroup);
	else if (process->status == PROCESS_EXIT_UNCLEAN)
		snprintf(text, size,
			 "cannot close the daemon's file descriptors; check that /proc is mounted");
	else if (process->status == PROCESS_EXIT_NO_HELPER)
		snprintf(text, size, "cannot execute the helper program; see the daemon's log");
	else
		snprintf(text, size, "exited with code %d and no result", process->status);
}

void process_whereabouts(const struct process *process, char *text, size_t size)
{
	pid_t pid = process->pid;
	char name[32], where[64];

	if (process->cgroup[0] && cgroup_first(process->cgroup) > 0)
		pid = cgroup_first(process->cgroup);
	else if (process->dead)
		pid = session_first(process->pid);
	proc_line(pid, "comm", name, sizeof(name));
	proc_line(pid, "wchan", where, sizeof(where));
	snprintf(text, size, "%s (pid %d) in %s", name[0] ? name : "a process", pid,
		 where[0] && strcmp(where, "0") != 0 ? where : "the kernel");
}

void process_close(struct process *process)
{
	process_kill(process);
	/* A child that still waits for process_go() dies at once. */
	if (process->pid > 0 && !process->went)
		while (waitpid(process->pid, NULL, 0) < 0 && errno == EINTR)
			;
	if (process->fd >= 0)
		close(process->fd);
	process->fd = -1;
	if (process->repeats)
		munmap(process->repeats, sizeof(*process->repeats));
	process->repeats = NULL;
}
