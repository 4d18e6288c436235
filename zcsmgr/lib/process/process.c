/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * After fork() in a process with threads, a lock that another thread held stays locked in the child
 * for ever. glibc's fork() prevents that for malloc, stdio and the name service. Apart from these,
 * a child must not use what threads of the daemon lock: corosync's libraries, and libqb's log.
 */
#include "process.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <malloc.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cgroup_tree.h"
#include "clocks.h"
#include "operation.h"
#include "proc.h"
#include "text.h"

enum {
	CHILD_FD = STDERR_FILENO + 1,
	EXIT_NOT_SUPERVISED = 124,
	EXIT_NO_CGROUP = 125,
	EXIT_UNCLEAN = 126,
	STACK_PAGE = 4096, /* on machines with larger pages, nothing is dropped */
	STACK_UNUSED = 1024 * 1024,
};

/* Written by the child, read by the daemon. 32 bits are lock-free on every platform. */
struct process_repeats {
	_Atomic uint32_t count;
	_Atomic uint32_t at_ms; /* the low bits of monotonic_ms() */
};

/* ---- in the child --------------------------------------------------------------------------- */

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
	int null = open("/dev/null", O_RDWR | O_CLOEXEC);

	if (null < 0 || dup2(null, STDIN_FILENO) < 0 || dup2(null, STDOUT_FILENO) < 0)
		return -1;
	if (fd != CHILD_FD && dup3(fd, CHILD_FD, O_CLOEXEC) < 0)
		return -1;
	return proc_close_from(CHILD_FD + 1);
}

/*
 * Gives back memory that the daemon no longer uses: the stack below this function, and what was
 * freed. The child shares these pages with the daemon until the daemon writes to them; then each
 * process would have a copy.
 */
static void drop_unused_memory(void)
{
	uintptr_t used = (uintptr_t)__builtin_frame_address(0) / STACK_PAGE * STACK_PAGE;

	madvise((void *)(used - STACK_UNUSED), STACK_UNUSED - STACK_PAGE, MADV_DONTNEED);
	malloc_trim(0);
}

static void run_child(const struct process_task *task, int fd, struct process_repeats *repeats)
{
	char go;

	own_repeats = repeats;
	setsid();
	reset_signals();
	prctl(PR_SET_NAME, task->name);
	if (reset_descriptors(fd) != 0)
		_exit(EXIT_UNCLEAN);
	if (task->cgroup[0] && cgroup_enter(task->cgroup) != 0)
		_exit(EXIT_NO_CGROUP);
	reset_privileges();
	if (recv(CHILD_FD, &go, 1, 0) != 1)
		_exit(EXIT_NOT_SUPERVISED);
	drop_unused_memory();
	task->run(CHILD_FD, task->data);
	_exit(EXIT_SUCCESS);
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

/* ---- in the daemon -------------------------------------------------------------------------- */

/* Signals are blocked meanwhile: their handlers write to a pipe of the daemon's loop, and would
   do so in the child, too. */
static pid_t fork_quietly(const struct process_task *task, int fd, struct process_repeats *repeats)
{
	sigset_t all, before;
	pid_t pid;

	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &before);
	pid = fork();
	if (pid == 0)
		run_child(task, fd, repeats);
	pthread_sigmask(SIG_SETMASK, &before, NULL);
	return pid;
}

/* NULL if there is no memory: then the child sends every record. */
static struct process_repeats *share_repeats(void)
{
	void *memory = mmap(NULL, sizeof(struct process_repeats), PROT_READ | PROT_WRITE,
			    MAP_SHARED | MAP_ANONYMOUS, -1, 0);

	return memory == MAP_FAILED ? NULL : memory;
}

static int start(struct process *process, const struct process_task *task, bool quiet)
{
	int ends[2], error;

	assert(strlen(task->name) < PROCESS_NAME_SIZE);
	*process = (struct process){.pid = -1, .fd = -1};
	snprintf(process->cgroup, sizeof(process->cgroup), "%s", task->cgroup);
	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0)
		return -1;
	process->fd = ends[0];
	process->repeats = quiet ? share_repeats() : NULL;
	process->pid = fork_quietly(task, ends[1], process->repeats);
	error = errno;
	if (process->repeats)
		madvise(process->repeats, sizeof(*process->repeats), MADV_DONTFORK);
	close(ends[1]);
	if (process->pid >= 0)
		return 0;
	process_close(process);
	errno = error;
	return -1;
}

int process_start(struct process *process, const struct process_task *task)
{
	return start(process, task, false);
}

int process_start_quiet(struct process *process, const struct process_task *task)
{
	return start(process, task, true);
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
	else if (process->status == EXIT_NO_CGROUP)
		snprintf(text, size, "cannot enter cgroup %s", process->cgroup);
	else if (process->status == EXIT_UNCLEAN)
		snprintf(text, size,
			 "cannot close the daemon's file descriptors; check that /proc is mounted");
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
