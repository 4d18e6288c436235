/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The executor with real processes, cgroups and a real kernel hang: a FUSE server that takes a
 * request and never answers, so that not even SIGKILL ends who asked. Needs root and cgroup 2.
 *
 * The drivers are the test's: driver_find() below takes the place of the product's, and this
 * program is both helper programs.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/fuse.h>
#include <pthread.h>
#include <sched.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include <dirent.h>
#include <qb/qblog.h>

#include "call.h"
#include "cgroup_tree.h"
#include "clocks.h"
#include "executor_internal.h"
#include "loop.h"
#include "proc.h"
#include "process.h"
#include "resource_helper.h"
#include "skip.h"

/* For what surely comes, and for what is to succeed, however busy the machine is. */
enum { PATIENCE_MS = 60000 };
/* A deadline that the test lets expire, and by which even a busy machine has run the driver. */
enum { SHORT_MS = 3000 };

/* ---- the drivers ---------------------------------------------------------------------------- */

#define SHARED_VARIABLE "TEST_EXECUTOR_SHARED" /* the path of a file with struct shared */

/* What the test gives its children, and what they leave for it to see. */
static struct shared {
	struct resource_driver driver;
	char fuse_directory[32];
	volatile pid_t child, other, payload;
	volatile pid_t carried_out_by[4];
	volatile int starts;
	volatile uint64_t started_ms[16];
	volatile long number;
	char text[256];
} * shared;

static char fuse_directory[] = "/tmp/test_executor.XXXXXX";
static struct helpers helpers;

const struct resource_driver *driver_find(enum resource_type type)
{
	(void)type;
	return &shared->driver;
}

static void say(struct driver_context *context, const char *text)
{
	snprintf(context->text, sizeof(context->text), "%s", text);
}

static enum outcome succeed(struct driver_context *context)
{
	say(context, "all is well");
	return OUTCOME_OK;
}

static enum outcome report_failure(struct driver_context *context)
{
	say(context, "the disk is gone");
	return OUTCOME_FAILED;
}

static enum outcome find_up(struct driver_context *context)
{
	(void)context;
	return OUTCOME_UP;
}

static enum outcome crash(struct driver_context *context)
{
	(void)context;
	raise(SIGSEGV);
	return OUTCOME_OK;
}

static enum outcome leave(struct driver_context *context)
{
	(void)context;
	_exit(3);
}

static void sleep_for_ever(void)
{
	for (;;)
		pause();
}

static enum outcome hang(struct driver_context *context)
{
	(void)context;
	shared->child = getpid();
	sleep_for_ever();
	return OUTCOME_OK;
}

static enum outcome hang_deaf(struct driver_context *context)
{
	signal(SIGTERM, SIG_IGN);
	signal(SIGINT, SIG_IGN);
	signal(SIGHUP, SIG_IGN);
	return hang(context);
}

/* As program_run() does: a process group of its own, which the child's group does not include. */
static pid_t start_other(void (*run)(void))
{
	pid_t pid = fork();

	if (pid == 0) {
		setpgid(0, 0);
		run();
		_exit(0);
	}
	shared->other = pid;
	return pid;
}

static void ask_fuse(void)
{
	struct stat status;

	stat(shared->fuse_directory, &status);
}

static enum outcome hang_with_other(struct driver_context *context)
{
	start_other(sleep_for_ever);
	return hang(context);
}

static enum outcome leave_other(struct driver_context *context)
{
	start_other(sleep_for_ever);
	return succeed(context);
}

static enum outcome hang_in_kernel(struct driver_context *context)
{
	shared->child = getpid();
	ask_fuse();
	return succeed(context);
}

static enum outcome leave_other_in_kernel(struct driver_context *context)
{
	start_other(ask_fuse);
	while (access("/proc/self", F_OK) == 0 && shared->number == 0)
		usleep(1000); /* until the request was taken */
	return succeed(context);
}

static enum outcome start_payload(struct driver_context *context)
{
	pid_t pid = fork();

	if (pid == 0) {
		if (cgroup_enter(context->payload_cgroup) != 0)
			_exit(1);
		shared->payload = getpid();
		sleep_for_ever();
	}
	while (shared->payload == 0)
		usleep(1000);
	return succeed(context);
}

static enum outcome be_traced(struct driver_context *context)
{
	shared->child = getpid();
	while (shared->other == 0)
		usleep(1000); /* until it is traced */
	return leave(context);
}

static enum outcome say_who(struct driver_context *context)
{
	shared->carried_out_by[shared->starts++ % 4] = getpid();
	return succeed(context);
}

static enum outcome succeed_once(struct driver_context *context)
{
	return shared->starts++ == 0 ? succeed(context) : crash(context);
}

static enum outcome hang_the_second_time(struct driver_context *context)
{
	return shared->starts++ == 0 ? succeed(context) : hang(context);
}

static enum outcome print_and_succeed(struct driver_context *context)
{
	fputs("a library's complaint\n", stderr);
	return succeed(context);
}

/* How the child finds itself. */
static enum outcome look_around(struct driver_context *context)
{
	char adjust[16] = "";
	sigset_t blocked;
	int fd, open_fds = 0;

	sigprocmask(SIG_SETMASK, NULL, &blocked);
	fd = open("/proc/self/oom_score_adj", O_RDONLY | O_CLOEXEC);
	if (fd < 0 || read(fd, adjust, sizeof(adjust) - 1) <= 0)
		return OUTCOME_FAILED;
	close(fd);
	for (int i = 0; i < 256; i++)
		open_fds += fcntl(i, F_GETFD) >= 0;
	snprintf(context->text, sizeof(context->text),
		 "fds %d, exec %d, session %d, policy %d, oom %d, blocked %d, ignored %d, node %s, "
		 "fenced %d, payload %s",
		 open_fds, (fcntl(context->fd, F_GETFD) & FD_CLOEXEC) != 0, getsid(0) == getpid(),
		 sched_getscheduler(0), atoi(adjust), sigismember(&blocked, SIGUSR1),
		 signal(SIGHUP, SIG_DFL) == SIG_IGN, context->node, context->peer_fenced,
		 context->payload_cgroup ? strrchr(context->payload_cgroup, '/') : "none");
	return context->deadline_ms > monotonic_ms() ? OUTCOME_OK : OUTCOME_FAILED;
}

/* Tells a line of what it was told itself. */
static enum outcome find_lines(struct driver_context *context)
{
	char line[64];

	snprintf(line, sizeof(line), "%llu", (unsigned long long)context->number);
	for (int i = 0; i < 100; i++)
		context->tell_line(context, line);
	return succeed(context);
}

static void watch_well(struct driver_context *context)
{
	struct storage storage = {.known = true, .role = STORAGE_PRIMARY, .percent = 42};

	shared->child = getpid();
	shared->starts++;
	context->tell_storage(context, &storage, -1);
	say(context, "seen");
	context->tell_verdict(context, VERDICT_FAILED);
	for (;;)
		pause();
}

static void watch_and_end(struct driver_context *context)
{
	if (shared->starts < 16) {
		shared->started_ms[shared->starts] = monotonic_ms();
		shared->starts++; /* last: the test waits for it */
	}
	context->tell_verdict(context, VERDICT_OK);
}

static void watch_silently(struct driver_context *context)
{
	(void)context;
	shared->starts++;
	shared->child = getpid();
	for (;;)
		pause();
}

/* Ends at once, and when it is started again it needs nearly all the time that a watch has. */
static void watch_late(struct driver_context *context)
{
	if (shared->starts++ == 0)
		return;
	usleep(12500 * 1000);
	context->tell_verdict(context, VERDICT_OK);
	for (;;)
		pause();
}

/* Tells more than the socket holds, as fast as it can. */
static void watch_noisily(struct driver_context *context)
{
	for (shared->number = 0; context->tell_verdict(context, VERDICT_FAILED) == 0;)
		shared->number++;
	shared->number = -1;
}

/* ---- the loop ------------------------------------------------------------------------------- */

static qb_loop_t *loop;
static struct executor *executor;
static struct service_config service;

enum {
	WATCHES = 8,			     /* more than the loop serves in one turn */
	CHILDREN = 2 * CONFIG_ALL_RESOURCES, /* the most at once */
};

static struct heard {
	unsigned done_count, verdict_count, timeout_count, storage_count, line_count;
	uint64_t id[16];
	enum outcome outcome[16];
	char text[512], line[512];
	enum verdict verdict;
	char verdict_text[512];
	struct storage storage;
} heard;

/* How many operations are begun as soon as the one before is reported, and of which service. */
static unsigned to_follow;
static const struct service_config *following;
static uint32_t following_ms;	   /* their time limit */
static bool configuration_changes; /* in between */
static bool unwatches;		   /* a verdict ends its watch */

static const struct executor_caller caller;

static int run(const struct service_config *of, enum operation operation, uint32_t timeout_ms)
{
	static uint64_t id;

	return executor_run(executor, &caller, ++id,
			    &(struct task_order){.operation = operation, .peer_fenced = true}, of,
			    0, timeout_ms);
}

/* Whether an operation of the service is running. */
static bool is_busy(int service_index)
{
	for (const struct child *child = executor->children; child; child = child->next)
		if (child->kind == CHILD_OPERATION && child->service_index == service_index)
			return true;
	return false;
}

static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	assert_ptr_equal(data, &heard);
	heard.id[heard.done_count % 16] = id;
	heard.outcome[heard.done_count++ % 16] = outcome;
	snprintf(heard.text, sizeof(heard.text), "%s", text);
	if (to_follow == 0)
		return;
	to_follow--;
	if (configuration_changes)
		executor_configuration_ends(executor);
	assert_int_equal(run(following, OPERATION_START, following_ms), 0);
}

static void on_verdict(void *data, int service_index, int resource, enum verdict verdict,
		       const char *text, unsigned flags)
{
	(void)data;
	(void)flags;
	assert_int_equal(service_index, 0);
	assert_in_range(resource, 0, WATCHES - 1);
	heard.verdict_count++;
	heard.timeout_count += verdict == VERDICT_TIMEOUT;
	heard.verdict = verdict;
	snprintf(heard.verdict_text, sizeof(heard.verdict_text), "%s", text);
	if (unwatches)
		executor_unwatch(executor, service_index, resource);
}

static void on_storage(void *data, int service_index, int resource, const struct storage *storage)
{
	(void)data;
	(void)service_index;
	(void)resource;
	heard.storage_count++;
	heard.storage = *storage;
}

static void on_line(void *data, uint64_t id, const char *line)
{
	(void)data;
	heard.id[0] = id;
	heard.line_count++;
	snprintf(heard.line, sizeof(heard.line), "%s", line);
}

static const struct executor_callbacks callbacks = {.verdict = on_verdict, .storage = on_storage};
static const struct executor_caller caller = {on_done, on_line};

static bool ask(void *data)
{
	return (*(bool (**)(void))data)();
}

/* Runs the loop until the condition holds. */
static bool comes(bool (*condition)(void), uint32_t within_ms)
{
	return condition() || loop_until(loop, ask, &condition, within_ms);
}

/* The same while nobody runs the loop. */
static bool comes_without_loop(bool (*condition)(void), uint32_t within_ms)
{
	for (uint64_t until_ms = monotonic_ms() + within_ms;
	     !condition() && monotonic_ms() < until_ms;)
		usleep(2000);
	return condition();
}

static bool never(void)
{
	return false;
}

static bool one_done(void)
{
	return heard.done_count >= 1;
}

static bool two_done(void)
{
	return heard.done_count >= 2;
}

static bool three_done(void)
{
	return heard.done_count >= 3;
}

static bool all_done(void)
{
	return heard.done_count > CHILDREN;
}

static bool child_runs(void)
{
	return shared->child != 0;
}

static bool child_and_other_run(void)
{
	return shared->child != 0 && shared->other != 0;
}

static bool verdict_heard(void)
{
	return heard.verdict_count > 0;
}

static bool storage_heard(void)
{
	return heard.storage_count > 0;
}

static bool is_idle(void)
{
	siginfo_t info;

	return waitid(P_ALL, 0, &info, WEXITED | WNOHANG | WNOWAIT) < 0 && errno == ECHILD;
}

/* Of whichever parent: gone, or a zombie. */
static bool lives(pid_t pid)
{
	struct proc_facts facts;

	return proc_facts(pid, &facts) && !facts.has_ended;
}

static bool child_is_dead(void)
{
	return !lives(shared->child);
}

static bool other_is_dead(void)
{
	return !lives(shared->other);
}

static void start(enum outcome (*with)(struct driver_context *), uint32_t timeout_ms)
{
	shared->driver.start = with;
	assert_int_equal(run(&service, OPERATION_START, timeout_ms), 0);
}

static unsigned open_fds(void)
{
	unsigned count = 0;
	int fd;

	proc_each_file(fd, getpid())
		count++;
	return count;
}

/* ---- a server that hangs who asks it -------------------------------------------------------- */

static pid_t helper; /* what keeps a child from dying */

static void serve(int fd)
{
	char request[FUSE_MIN_READ_BUFFER];
	struct {
		struct fuse_out_header header;
		struct fuse_init_out init;
	} answer = {
		.header.len = sizeof(answer),
		.init = {.major = FUSE_KERNEL_VERSION, .minor = 31, .max_write = 4096},
	};

	for (;;) {
		const struct fuse_in_header *header = (const void *)request;

		if (read(fd, request, sizeof(request)) < (ssize_t)sizeof(*header))
			continue;
		answer.header.unique = header->unique;
		if (header->opcode != FUSE_INIT)
			shared->number++; /* taken; there will be no answer */
		else if (write(fd, &answer, sizeof(answer)) < 0)
			_exit(1);
	}
}

static void mount_hanging(void)
{
	int fd = open("/dev/fuse", O_RDWR | O_CLOEXEC);
	char options[64];

	assert_true(fd >= 0);
	snprintf(options, sizeof(options), "fd=%d,rootmode=40000,user_id=0,group_id=0", fd);
	assert_int_equal(mount("test", fuse_directory, "fuse", 0, options), 0);
	helper = fork();
	if (helper == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		serve(fd);
	}
	close(fd);
}

/* The last descriptor goes with the server: the kernel ends all that wait for it. */
static void end_helper(void)
{
	if (helper > 0) {
		kill(helper, SIGKILL);
		waitpid(helper, NULL, 0);
	}
	helper = 0;
}

/* ---- operations ----------------------------------------------------------------------------- */

static void an_operation_that_succeeds_tells_its_words(void **state)
{
	(void)state;
	start(succeed, PATIENCE_MS);
	assert_true(is_busy(0));
	assert_false(is_busy(1));
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_OK);
	assert_string_equal(heard.text, "all is well");
	assert_false(is_busy(0));
}

static void each_operation_calls_its_function(void **state)
{
	(void)state;
	shared->driver.probe = find_up;
	shared->driver.stop = report_failure;
	shared->driver.detect = NULL; /* nobody else is possible */
	assert_int_equal(run(&service, OPERATION_PROBE, PATIENCE_MS), 0);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(run(&service, OPERATION_STOP, PATIENCE_MS), 0);
	assert_true(comes(two_done, PATIENCE_MS));
	assert_int_equal(run(&service, OPERATION_DETECT, PATIENCE_MS), 0);
	assert_true(comes(three_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_UP);
	assert_int_equal(heard.outcome[1], OUTCOME_FAILED);
	assert_int_equal(heard.outcome[2], OUTCOME_OK);
}

static void a_failure_tells_why(void **state)
{
	(void)state;
	start(report_failure, PATIENCE_MS);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_FAILED);
	assert_string_equal(heard.text, "the disk is gone");
}

static void a_crash_is_a_failure_and_names_the_signal(void **state)
{
	(void)state;
	start(crash, PATIENCE_MS);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_FAILED);
	assert_non_null(strstr(heard.text, "signal 11"));
}

static void an_exit_without_a_result_is_a_failure(void **state)
{
	(void)state;
	start(leave, PATIENCE_MS);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_FAILED);
	assert_non_null(strstr(heard.text, "exited with code 3"));
}

static void a_child_starts_with_nothing_of_the_daemons(void **state)
{
	struct sched_param batch = {.sched_priority = 0};
	sigset_t one, before;
	char expected[256];

	(void)state;
	sigemptyset(&one);
	sigaddset(&one, SIGUSR1);
	sigprocmask(SIG_BLOCK, &one, &before);
	signal(SIGHUP, SIG_IGN);
	assert_int_equal(sched_setscheduler(0, SCHED_BATCH, &batch), 0);
	start(look_around, PATIENCE_MS);
	sched_setscheduler(0, SCHED_OTHER, &batch);
	signal(SIGHUP, SIG_DFL);
	sigprocmask(SIG_SETMASK, &before, NULL);
	assert_true(comes(one_done, PATIENCE_MS));
	snprintf(expected, sizeof(expected),
		 "fds 4, exec 1, session 1, policy 0, oom 0, blocked 0, ignored 0, node astapor, "
		 "fenced 1, payload %s",
		 *state ? "none" : "/payload");
	assert_string_equal(heard.text, expected);
	assert_int_equal(heard.outcome[0], OUTCOME_OK);
}

/* As after a start by the SysV script: who read the daemon's standard error has ended since. */
static void a_child_may_print_though_nobody_reads(void **state)
{
	int ends[2], before = dup(STDERR_FILENO);

	(void)state;
	assert_int_equal(pipe(ends), 0);
	assert_int_equal(dup2(ends[1], STDERR_FILENO), STDERR_FILENO);
	close(ends[0]);
	close(ends[1]);
	start(print_and_succeed, PATIENCE_MS);
	dup2(before, STDERR_FILENO);
	close(before);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_string_equal(heard.text, "all is well");
	assert_int_equal(heard.outcome[0], OUTCOME_OK);
}

static void what_hangs_is_killed_at_its_deadline(void **state)
{
	uint64_t before_ms = monotonic_ms();

	(void)state;
	start(hang, 300);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_TIMEOUT);
	assert_in_range(monotonic_ms() - before_ms, 299, 4000);
	assert_true(is_idle());
}

static enum outcome extend_and_hang(struct driver_context *context)
{
	context->extend(context, 500);
	context->extend(context, PATIENCE_MS);
	return hang(context);
}

/* The request is read only after the first deadline, as by a daemon that has stalled. */
static void a_start_of_zimbra_extends_its_deadline_up_to_a_limit(void **state)
{
	static struct service_config zimbra;
	uint64_t before_ms = monotonic_ms();

	(void)state;
	zimbra = service;
	zimbra.resources[0].type = RESOURCE_ZIMBRA;
	zimbra.resources[0].start_timeout_ms = 200;
	shared->driver.start = shared->driver.stop = extend_and_hang;
	assert_int_equal(run(&zimbra, OPERATION_START, 200), 0);
	assert_true(comes_without_loop(child_runs, PATIENCE_MS));
	comes_without_loop(never, 250);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_true(monotonic_ms() - before_ms >= 1999);
	assert_string_equal(heard.text, "timed out after 2 s and was killed");

	assert_int_equal(run(&zimbra, OPERATION_STOP, 200), 0);
	assert_true(comes(two_done, PATIENCE_MS));
	assert_string_equal(heard.text, "timed out after 0 s and was killed");
}

static void ignoring_signals_does_not_help_it(void **state)
{
	(void)state;
	start(hang_deaf, 200);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_TIMEOUT);
}

static void what_a_child_started_is_killed_with_it(void **state)
{
	(void)state;
	start(hang_with_other, SHORT_MS);
	assert_true(comes(child_and_other_run, PATIENCE_MS));
	assert_true(lives(shared->other));
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_TIMEOUT);
	assert_false(lives(shared->child));
	assert_false(lives(shared->other));
}

static void what_a_child_leaves_behind_does_not_outlive_its_report(void **state)
{
	(void)state;
	start(leave_other, PATIENCE_MS);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_OK);
	assert_int_not_equal(shared->other, 0);
	assert_false(lives(shared->other));
}

static void the_payload_outlives_its_operation(void **state)
{
	(void)state;
	start(start_payload, PATIENCE_MS);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_OK);
	assert_true(lives(shared->payload));
	executor_close(executor);
	executor = NULL;
	usleep(100000);
	assert_true(lives(shared->payload));
	kill(shared->payload, SIGKILL);
}

static void a_cancelled_operation_ends_as_a_timeout(void **state)
{
	static const struct executor_caller another = {on_done, on_line};

	(void)state;
	start(hang, PATIENCE_MS);
	assert_true(comes(child_runs, PATIENCE_MS));
	executor_cancel(executor, &caller, 0xdead);
	for (uint64_t id = 1; id < 1000; id++)
		executor_cancel(executor, &another, id);
	assert_false(comes(one_done, 50));
	shared->driver.start = succeed;
	for (uint64_t id = 1; id < 1000; id++)
		executor_cancel(executor, &caller, id);
	assert_int_equal(heard.done_count, 0); /* never from within */
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_TIMEOUT);
	assert_string_equal(heard.text, "cancelled");
	assert_false(is_busy(0));
}

static void what_the_kernel_holds_is_stuck_and_later_gone(void **state)
{
	uint64_t before_ms = monotonic_ms();

	(void)state;
	mount_hanging();
	start(hang_in_kernel, SHORT_MS);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_STUCK);
	assert_in_range(monotonic_ms() - before_ms, SHORT_MS + 1999, SHORT_MS + 5700);
	print_message("stuck: %s\n", heard.text);
	assert_true(is_busy(0));
	assert_true(lives(shared->child)); /* SIGKILL really did not end it */
	end_helper();
	assert_true(comes(two_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[1], OUTCOME_TIMEOUT);
	assert_int_equal(heard.id[0], heard.id[1]);
	assert_false(is_busy(0));
	umount2(fuse_directory, MNT_DETACH);
}

static void a_child_whose_helper_is_stuck_has_not_succeeded(void **state)
{
	(void)state;
	mount_hanging();
	start(leave_other_in_kernel, PATIENCE_MS);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_STUCK);
	assert_true(is_busy(0));
	assert_true(lives(shared->other));
	end_helper();
	assert_true(comes(two_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[1], OUTCOME_TIMEOUT);
	umount2(fuse_directory, MNT_DETACH);
}

/* A debugger that sleeps: its zombie cannot be reaped by anybody else. */
static void trace(pid_t pid)
{
	pid_t tracer = fork();

	if (tracer == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		if (ptrace(PTRACE_SEIZE, pid, NULL, NULL) == 0)
			shared->other = getpid();
		sleep_for_ever();
	}
	helper = tracer;
}

static void a_traced_child_ends_when_its_tracer_lets_go(void **state)
{
	struct rusage before, after;

	(void)state;
	start(be_traced, PATIENCE_MS);
	assert_true(comes(child_runs, PATIENCE_MS));
	trace(shared->child);
	assert_true(comes(child_is_dead, PATIENCE_MS));
	getrusage(RUSAGE_SELF, &before);
	assert_false(comes(one_done, 500));
	getrusage(RUSAGE_SELF, &after);
	/* Its end must not make the loop spin: it sleeps between the test's looks, every 2 ms. */
	assert_true(after.ru_nvcsw - before.ru_nvcsw > 20);
	end_helper();
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_FAILED);
	assert_non_null(strstr(heard.text, "exited with code 3"));
}

static void start_with_followers(enum outcome (*with)(struct driver_context *), unsigned count,
				 const struct service_config *of)
{
	to_follow = count;
	following = of;
	start(with, PATIENCE_MS);
}

static void operations_that_follow_one_another_share_a_child(void **state)
{
	(void)state;
	start_with_followers(say_who, 2, &service);
	assert_true(comes(three_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[2], OUTCOME_OK);
	assert_string_equal(heard.text, "all is well");
	assert_int_not_equal(heard.id[2], heard.id[1]);
	assert_int_equal(shared->carried_out_by[1], shared->carried_out_by[0]);
	assert_int_equal(shared->carried_out_by[2], shared->carried_out_by[0]);
	assert_false(is_busy(0));
	assert_true(comes(is_idle, 1000)); /* well before it would be killed */
	assert_int_equal(heard.done_count, 3);
}

static void *pause_thread(void *unused)
{
	sleep_for_ever();
	return unused;
}

static enum outcome give_up_with_a_thread(struct driver_context *context)
{
	pthread_t thread;

	say_who(context);
	pthread_create(&thread, NULL, pause_thread, NULL);
	return OUTCOME_BUSY;
}

static void a_child_that_gave_up_is_heard_but_not_reused(void **state)
{
	(void)state;
	start_with_followers(give_up_with_a_thread, 1, &service);
	assert_true(comes(two_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_BUSY);
	assert_int_not_equal(shared->carried_out_by[1], shared->carried_out_by[0]);
}

static void another_service_needs_another_child(void **state)
{
	const struct service_config other = service;

	(void)state;
	start_with_followers(say_who, 1, &other);
	assert_true(comes(two_done, PATIENCE_MS));
	assert_int_not_equal(shared->carried_out_by[1], shared->carried_out_by[0]);
}

static void a_changed_configuration_needs_another_child(void **state)
{
	(void)state;
	configuration_changes = true;
	start_with_followers(say_who, 1, &service);
	assert_true(comes(two_done, PATIENCE_MS));
	assert_int_not_equal(shared->carried_out_by[1], shared->carried_out_by[0]);
}

static void a_child_may_die_of_its_second_operation(void **state)
{
	(void)state;
	start_with_followers(succeed_once, 1, &service);
	assert_true(comes(two_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_OK);
	assert_int_equal(heard.outcome[1], OUTCOME_FAILED);
	assert_non_null(strstr(heard.text, "signal 11"));
}

static void each_operation_has_a_deadline_of_its_own(void **state)
{
	(void)state;
	following_ms = 1000;
	start_with_followers(hang_the_second_time, 1, &service);
	assert_true(comes(two_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[1], OUTCOME_TIMEOUT);
	assert_non_null(strstr(heard.text, "timed out after 1 s"));
	assert_true(is_idle());
}

static enum outcome start_payload_and_hang(struct driver_context *context)
{
	return shared->payload == 0 ? start_payload(context) : hang(context);
}

static void the_payload_outlives_a_later_operation_that_is_killed(void **state)
{
	(void)state;
	following_ms = 1000;
	start_with_followers(start_payload_and_hang, 1, &service);
	assert_true(comes(two_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[1], OUTCOME_TIMEOUT);
	assert_true(lives(shared->payload));
	kill(shared->payload, SIGKILL);
}

static enum outcome succeed_after_a_while(struct driver_context *context)
{
	usleep(100 * 1000);
	return succeed(context);
}

static enum outcome succeed_and_leave_other(struct driver_context *context)
{
	start_other(sleep_for_ever);
	return succeed_after_a_while(context);
}

static void what_succeeded_in_time_did_so_however_late_the_loop_is(void **state)
{
	(void)state;
	start(succeed_after_a_while, SHORT_MS);
	usleep((SHORT_MS + 300) * 1000);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_OK);
	start(succeed_and_leave_other, SHORT_MS);
	usleep((SHORT_MS + 300) * 1000);
	assert_true(comes(two_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[1], OUTCOME_OK);
	assert_string_equal(heard.text, "all is well");
	assert_false(lives(shared->other));
}

static void ignore_it(int number)
{
	(void)number;
}

/* Sends SIGHUP without a pause, as nobody does; but one at the wrong moment is enough. */
static pid_t pelt(pid_t target)
{
	pid_t pid = fork();

	if (pid == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		while (kill(target, SIGHUP) == 0)
			usleep(100);
		_exit(0);
	}
	return pid;
}

static void signals_to_the_daemon_harm_no_birth(void **state)
{
	const struct sigaction interrupt = {.sa_handler = ignore_it}; /* without SA_RESTART */

	(void)state;
	sigaction(SIGHUP, &interrupt, NULL);
	helper = pelt(getpid());
	for (int i = 0; i < 50; i++) {
		heard.done_count = 0;
		start(succeed, PATIENCE_MS);
		assert_true(comes(one_done, PATIENCE_MS));
		assert_int_equal(heard.outcome[0], OUTCOME_OK);
	}
	end_helper();
	signal(SIGHUP, SIG_DFL);
}

static void a_child_that_cannot_be_set_up_says_why(void **state)
{
	const struct task task = {.kind = TASK_OPERATION, .cgroup = "/no/such/cgroup"};
	struct process process;
	char text[128];

	(void)state;
	assert_int_equal(helpers_start(&helpers, &process, &task, "test"), 0);
	process_go(&process);
	while (!process_gone(&process))
		usleep(1000);
	process_describe(&process, text, sizeof(text));
	assert_string_equal(text, "cannot enter cgroup /no/such/cgroup");
	process_close(&process);
}

static void a_hundred_operations_leave_nothing_behind(void **state)
{
	unsigned before = open_fds();
	uint64_t before_ms = monotonic_ms();

	(void)state;
	for (int i = 0; i < 100; i++) {
		heard.done_count = 0;
		start(i % 2 ? succeed : crash, PATIENCE_MS);
		assert_true(comes(one_done, PATIENCE_MS));
	}
	print_message("an operation: %.2f ms\n", (double)(monotonic_ms() - before_ms) / 100);
	assert_true(comes(is_idle, 1000));
	assert_int_equal(open_fds(), before);
}

static void many_at_once_are_bounded_but_a_fence_agent_still_runs(void **state)
{
	static struct config config;
	const struct task power_off = {
		.kind = TASK_POWER_OFF, .config = &config, .target = "braavos"};
	int started = 0;

	(void)state;
	shared->driver.start = hang;
	while (run(&service, OPERATION_START, 500) == 0)
		started++;
	assert_int_equal(errno, EAGAIN);
	assert_int_equal(started, CHILDREN);
	assert_int_equal(executor_call(executor, &caller, 0, "fencing", &power_off, PATIENCE_MS),
			 0);
	assert_true(comes(all_done, PATIENCE_MS));
	assert_true(comes(is_idle, PATIENCE_MS));
}

static bool has_ended(void)
{
	return heard.done_count > 0;
}

static void an_operation_tells_all_its_lines_before_its_end(void **state)
{
	const struct task_order order = {.operation = OPERATION_DISCARD, .number = 1767232800};

	(void)state;
	shared->driver.discard = find_lines;
	assert_int_equal(executor_run(executor, &caller, 7, &order, &service, 0, 5000), 0);
	assert_true(comes(has_ended, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_OK);
	assert_int_equal(heard.line_count, 100);
	assert_string_equal(heard.line, "1767232800");
}

static void report_and_hang(struct driver_context *context)
{
	context->tell_line(context, "as far as it came");
	hang_with_other(context);
}

static void a_call_belongs_to_no_service_and_ends_with_all_that_it_started(void **state)
{
	const struct task task = {.kind = TASK_LEFTOVER_MONITOR, .service = &service};

	(void)state;
	shared->driver.watch_leftover = report_and_hang;
	assert_int_equal(executor_call(executor, &caller, 9, "a look", &task, 0), 0);
	assert_true(comes(child_and_other_run, PATIENCE_MS));
	executor_cancel(executor, &caller, 9);
	assert_false(is_busy(0));
	assert_true(comes(has_ended, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_TIMEOUT);
	assert_string_equal(heard.line, "as far as it came");
	assert_true(shared->other != 0);
	assert_true(comes(other_is_dead, 1000));
}

static void a_resource_that_is_not_there_is_refused(void **state)
{
	const struct task_order order = {.operation = OPERATION_START, .resource = 1};

	(void)state;
	assert_int_equal(executor_run(executor, &caller, 1, &order, &service, 0, 1000), -1);
	assert_int_equal(errno, EINVAL);
	assert_int_equal(executor_watch(executor, &service, 0, 1), -1);
}

/* ---- watches -------------------------------------------------------------------------------- */

static void watch_frozen(struct driver_context *context)
{
	context->tell_storage(context, &(struct storage){.known = true, .suspended = true}, -1);
	sleep_for_ever();
}

static void a_frozen_disk_postpones_only_a_deadline_that_may_be_extended(void **state)
{
	static struct service_config disk;

	(void)state;
	disk = service;
	disk.resources[0].type = RESOURCE_FILESYSTEM;
	strcpy(disk.resources[0].filesystem.device, "/dev/drbd0");
	shared->driver.watch = watch_frozen;
	shared->driver.stop = shared->driver.probe = hang;
	assert_int_equal(run(&disk, OPERATION_STOP, SHORT_MS), 0);
	assert_int_equal(run(&disk, OPERATION_PROBE, SHORT_MS + 1000), 0);
	assert_int_equal(executor_watch(executor, &disk, 0, 0), 0);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_string_equal(heard.text, "timed out after 4 s and was killed");
	assert_true(is_busy(0));
}

static void a_watch_tells_verdicts_and_storage(void **state)
{
	(void)state;
	shared->driver.watch = watch_well;
	assert_int_equal(executor_watch(executor, &service, 0, 0), 0);
	assert_int_equal(executor_watch(executor, &service, 0, 0), 0); /* the same one */
	assert_true(comes(verdict_heard, PATIENCE_MS));
	assert_int_equal(heard.verdict, VERDICT_FAILED);
	assert_string_equal(heard.verdict_text, "seen");
	assert_true(heard.storage.known);
	assert_int_equal(heard.storage.role, STORAGE_PRIMARY);
	assert_int_equal(heard.storage.percent, 42);
	assert_int_equal(shared->starts, 1);
	assert_false(is_busy(0));

	executor_unwatch(executor, 0, 0);
	assert_true(comes(is_idle, PATIENCE_MS));
	assert_int_equal(heard.storage_count, 1);
	assert_false(comes(never, 1200) || shared->starts > 1);
}

static bool storage_lost(void)
{
	return heard.storage_count == 2;
}

static void storage_facts_end_with_their_watch(void **state)
{
	(void)state;
	shared->driver.watch = watch_well;
	executor_watch(executor, &service, 0, 0);
	assert_true(comes(verdict_heard, PATIENCE_MS));
	kill(shared->child, SIGKILL);
	assert_true(comes(storage_lost, 900));
	assert_false(heard.storage.known);
	heard.storage_count = 0;
	assert_true(comes(storage_heard, PATIENCE_MS)); /* of the next one */
	assert_true(heard.storage.known);
}

static bool three_starts(void)
{
	return shared->starts >= 3;
}

static void a_watch_that_ends_is_started_again_after_growing_pauses(void **state)
{
	(void)state;
	shared->driver.watch = watch_and_end;
	executor_watch(executor, &service, 0, 0);
	assert_true(comes(three_starts, PATIENCE_MS));
	assert_in_range(shared->started_ms[1] - shared->started_ms[0], 999, 1998);
	assert_in_range(shared->started_ms[2] - shared->started_ms[1], 1999, 6000);
}

static bool second_start(void)
{
	return shared->starts == 2;
}

static void a_silent_watch_is_a_timeout_and_replaced(void **state)
{
	uint64_t before_ms = monotonic_ms();
	pid_t first;

	(void)state;
	shared->driver.watch = watch_silently;
	executor_watch(executor, &service, 0, 0);
	assert_true(comes(child_runs, PATIENCE_MS));
	first = shared->child;
	assert_true(comes(verdict_heard, 17000));
	/* 10 s + its monitor's second + 2 s of slack */
	assert_in_range(monotonic_ms() - before_ms, 12999, 16000);
	assert_int_equal(heard.verdict, VERDICT_TIMEOUT);
	assert_true(comes(second_start, PATIENCE_MS));
	assert_false(lives(first));
}

static bool all_is_well(void)
{
	return heard.verdict_count > 0 && heard.verdict == VERDICT_OK;
}

static void a_watch_that_was_started_again_has_time_to_speak(void **state)
{
	(void)state;
	shared->driver.watch = watch_late;
	executor_watch(executor, &service, 0, 0);
	assert_true(comes(all_is_well, 20000));
	assert_int_equal(shared->starts, 2);
}

static void watch_and_go_on(struct driver_context *context)
{
	shared->starts++;
	while (context->tell_verdict(context, VERDICT_OK) == 0)
		usleep(1000 * 1000);
}

static void watch_all(void)
{
	shared->driver.watch = watch_and_go_on;
	service.resource_count = WATCHES;
	for (int i = 0; i < WATCHES; i++) {
		service.resources[i].monitor_timeout_ms = 1000;
		executor_watch(executor, &service, 0, i);
	}
}

static void a_watch_is_not_silent_because_the_loop_is_late(void **state)
{
	(void)state;
	watch_all();
	usleep(13500 * 1000); /* longer than they may be silent */
	assert_false(comes(never, 500));
	assert_true(heard.verdict_count >= WATCHES);
	assert_int_equal(heard.timeout_count, 0);
}

/* The core may stop a service because of what a watch tells. The sanitizers see what is used after
   that. */
static void what_a_watch_tells_late_may_end_it(void **state)
{
	(void)state;
	watch_all();
	unwatches = true;
	usleep(13500 * 1000); /* longer than they may be silent */
	assert_true(comes(is_idle, PATIENCE_MS));
	assert_int_equal(heard.timeout_count, 0);
}

/* Reports OK until the test has raised shared->starts, then a failure, once. */
static void watch_until_failure(struct driver_context *context)
{
	shared->child = getpid();
	say(context, "fine");
	for (; shared->starts == 0; shared->number++) {
		if (context->tell_verdict(context, VERDICT_OK) != 0)
			return;
		usleep(1000);
	}
	context->tell_verdict(context, VERDICT_FAILED);
	sleep_for_ever();
}

static long repeats_awaited;

static bool has_repeated(void)
{
	return shared->number >= repeats_awaited;
}

static bool failure_heard(void)
{
	return heard.verdict == VERDICT_FAILED;
}

static void begin_repeating_watch(void)
{
	shared->driver.watch = watch_until_failure;
	service.resources[0].monitor_timeout_ms = PATIENCE_MS; /* its own timer stays out of it */
	executor_watch(executor, &service, 0, 0);
	repeats_awaited = 20;
	assert_true(comes(has_repeated, PATIENCE_MS));
	assert_true(comes(verdict_heard, PATIENCE_MS));
}

static struct timer heartbeat;

static void beat(void *data)
{
	timer_arm(loop, QB_LOOP_MED, &heartbeat, 100, beat, data);
}

static bool second_verdict(void)
{
	return heard.verdict_count >= 2;
}

static void a_repeated_ok_waits_for_another_timer(void **state)
{
	(void)state;
	begin_repeating_watch();
	assert_int_equal(heard.verdict_count, 1);

	beat(NULL);
	assert_true(comes(second_verdict, PATIENCE_MS / 2));
	timer_disarm(loop, &heartbeat);
	assert_int_equal(heard.verdict, VERDICT_OK);
	assert_string_equal(heard.verdict_text, "fine");
}

static void a_failure_comes_at_once_and_no_earlier_ok_follows_it(void **state)
{
	(void)state;
	begin_repeating_watch();
	shared->starts = 1;
	assert_true(comes(failure_heard, PATIENCE_MS / 2));

	beat(NULL);
	assert_false(comes(never, 1000));
	timer_disarm(loop, &heartbeat);
	assert_int_equal(heard.verdict_count, 2);
}

static void repeat_until_refused(struct driver_context *context)
{
	for (; context->tell_verdict(context, VERDICT_OK) == 0; shared->number++)
		usleep(1000);
	shared->starts = 2;
}

/* Or the watches of a daemon that has crashed would run for ever. */
static void a_child_that_only_repeats_notices_that_the_daemon_is_gone(void **state)
{
	const struct task task = {
		.kind = TASK_MONITOR, .service = &service, .cgroup = "", .payload_cgroup = ""};
	struct process process;

	(void)state;
	shared->driver.watch = repeat_until_refused;
	assert_int_equal(helpers_start(&helpers, &process, &task, "test"), 0);
	process_go(&process);
	repeats_awaited = 2;
	assert_true(comes_without_loop(has_repeated, PATIENCE_MS));
	close(process.fd);
	process.fd = -1;
	assert_true(comes_without_loop(second_start, PATIENCE_MS));
	process_close(&process);
	assert_int_equal(waitpid(process.pid, NULL, 0), process.pid);
}

static void a_changed_configuration_makes_a_new_watch(void **state)
{
	static struct service_config changed;

	(void)state;
	changed = service;
	shared->driver.watch = watch_silently;
	executor_watch(executor, &service, 0, 0);
	assert_true(comes(child_runs, PATIENCE_MS));
	changed.resources[0].monitor_timeout_ms++;
	executor_watch(executor, &changed, 0, 0);
	assert_true(comes(second_start, PATIENCE_MS));
}

static bool number_rests(void)
{
	static long last;
	static uint64_t since_ms;

	if (shared->number != last)
		since_ms = monotonic_ms();
	last = shared->number;
	return last > 0 && monotonic_ms() - since_ms > 300;
}

static void a_noisy_watch_waits_for_the_reader(void **state)
{
	(void)state;
	shared->driver.watch = watch_noisily;
	executor_watch(executor, &service, 0, 0);
	/* Nobody reads: what fits into the socket is all that is ever held. */
	assert_true(comes_without_loop(number_rests, PATIENCE_MS));
	assert_in_range(shared->number, 1, 2000);
	/* With reading it goes on, and an operation has its turn all the same. */
	start(succeed, PATIENCE_MS);
	assert_true(comes(one_done, PATIENCE_MS));
}

static void closing_kills_all_children(void **state)
{
	(void)state;
	shared->driver.watch = watch_silently;
	executor_watch(executor, &service, 0, 0);
	assert_true(comes(child_runs, PATIENCE_MS));
	shared->other = shared->child;
	shared->child = 0;
	start(hang, PATIENCE_MS);
	assert_true(comes(child_runs, PATIENCE_MS));
	executor_close(executor);
	executor = NULL;
	assert_true(comes_without_loop(child_is_dead, PATIENCE_MS));
	assert_true(comes_without_loop(other_is_dead, PATIENCE_MS));
	while (waitpid(-1, NULL, 0) > 0)
		;
}

/* ---- fencing -------------------------------------------------------------------------------- */

static int fence(uint64_t id, const struct config *config, enum task_kind kind, uint64_t until_ms)
{
	const struct task task = {
		.kind = kind, .config = config, .target = "braavos", .until_ms = until_ms};

	return executor_call(executor, &caller, id, "fencing", &task, PATIENCE_MS);
}

static void a_fence_agent_runs_in_a_child(void **state)
{
	static struct config config = {
		.fencing_count = 1,
		.fencing = {{.node = "braavos", .level = 1, .timeout_ms = PATIENCE_MS}},
	};

	(void)state;
	strcpy(config.fencing[0].agent, "true"); /* says on to every question */
	assert_int_equal(fence(7, &config, TASK_POWER_ON, 0), 0);
	assert_false(is_busy(0));
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_OK);
	assert_int_equal(heard.id[0], 7);

	heard.done_count = 0;
	strcpy(config.fencing[0].agent, "/no/such/agent");
	assert_int_equal(fence(8, &config, TASK_POWER_OFF, 0), 0);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_FAILED);
	assert_non_null(strstr(heard.text, "/no/such/agent"));

	/* The child itself knows that it is too late. */
	heard.done_count = 0;
	assert_int_equal(fence(9, &config, TASK_POWER_OFF, 1), 0);
	assert_true(comes(one_done, PATIENCE_MS));
	assert_int_equal(heard.outcome[0], OUTCOME_FAILED);
	assert_non_null(strstr(heard.text, "was aborted"));
}

static void a_fence_agent_goes_before_the_services(void **state)
{
	static struct config config = {
		.fencing_count = 1,
		.fencing = {{.node = "braavos", .level = 1, .timeout_ms = PATIENCE_MS}},
	};
	char path[] = "/tmp/test_executor.agent.XXXXXX";
	int fd, before = getpriority(PRIO_PROCESS, 0);

	(void)state;
	if (setpriority(PRIO_PROCESS, 0, -10) != 0)
		skip_because("needs the right to raise priorities (CAP_SYS_NICE)");
	setpriority(PRIO_PROCESS, 0, before);
	fd = mkstemp(path);
	assert_true(dprintf(fd, "#!/bin/sh\necho \"nice $(nice)\"; exit 1\n") > 0);
	fchmod(fd, 0700);
	close(fd);
	strcpy(config.fencing[0].agent, path);
	assert_int_equal(fence(7, &config, TASK_POWER_OFF, 0), 0);
	assert_true(comes(one_done, PATIENCE_MS));
	unlink(path);
	assert_non_null(strstr(heard.text, "nice -10"));
}

static void a_node_is_proved_off_in_a_child(void **state)
{
	static struct config config = {
		.fencing_count = 2,
		.fencing = {{.node = "braavos", .level = 1, .timeout_ms = PATIENCE_MS},
			    {.node = "braavos", .level = 2, .timeout_ms = PATIENCE_MS}},
	};
	char path[] = "/tmp/test_executor.agent.XXXXXX";
	int fd = mkstemp(path);

	(void)state;
	dprintf(fd, "#!/bin/sh\ngrep -q status && exit 2\nexit 0\n");
	fchmod(fd, 0700);
	close(fd);
	strcpy(config.fencing[0].agent, "/no/such/agent");
	strcpy(config.fencing[1].agent, path);
	assert_int_equal(fence(7, &config, TASK_POWER_OFF, 0), 0);
	assert_true(comes(one_done, PATIENCE_MS));
	unlink(path);
	if (heard.outcome[0] != OUTCOME_OK)
		fail_msg("%s", heard.text);
}

/* ---- what an earlier daemon left ------------------------------------------------------------ */

static char switched_on[] = "/tmp/test_executor.on.XXXXXX";

/* An agent that leaves a mark. */
static void write_agent(char *path, size_t size)
{
	FILE *file;

	snprintf(path, size, "%s.agent", switched_on);
	file = fopen(path, "w");
	assert_non_null(file);
	fprintf(file, "#!/bin/sh\necho on >%s\n", switched_on);
	fclose(file);
	assert_int_equal(chmod(path, 0700), 0);
}

static bool is_switched_on(void)
{
	struct stat mark;

	return stat(switched_on, &mark) == 0 && mark.st_size > 0;
}

static void a_node_is_switched_on_again_though_the_daemon_dies(void **state)
{
	static struct config config = {
		.fencing_count = 1,
		.fencing = {{.node = "braavos", .level = 1, .timeout_ms = PATIENCE_MS}},
	};
	pid_t earlier;

	(void)state;
	close(mkstemp(switched_on));
	write_agent(config.fencing[0].agent, sizeof(config.fencing[0].agent));
	executor_close(executor);
	executor = NULL;
	earlier = fork();
	if (earlier == 0) {
		executor = executor_open(loop, "astapor", "/run", &helpers, &callbacks, &heard);
		fence(1, &config, TASK_POWER_ON, 0);
		_exit(0);
	}
	waitpid(earlier, NULL, 0);
	executor = executor_open(loop, "astapor", "/run", &helpers, &callbacks, &heard);
	assert_false(is_switched_on()); /* its child still waits */
	assert_true(comes(is_switched_on, PATIENCE_MS));
	unlink(config.fencing[0].agent);
	unlink(switched_on);
}

static void cgroup_of(pid_t pid, char *text)
{
	char path[32];
	ssize_t length;
	int fd;

	snprintf(path, sizeof(path), "/proc/%d/cgroup", pid);
	fd = open(path, O_RDONLY | O_CLOEXEC);
	assert_true(fd >= 0);
	length = read(fd, text, CGROUP_PATH_SIZE - 1);
	assert_true(length > 0);
	text[length] = '\0';
	close(fd);
}

static enum outcome start_payload_again(struct driver_context *context)
{
	shared->payload = 0;
	return start_payload(context);
}

static bool swept(void)
{
	return executor_sweep(executor, &service);
}

static void an_earlier_daemons_children_are_swept_and_its_payload_is_not(void **state)
{
	char before[CGROUP_PATH_SIZE], after[CGROUP_PATH_SIZE];
	pid_t earlier;

	(void)state;
	executor_close(executor);
	executor = NULL;
	earlier = fork();
	if (earlier == 0) {
		executor = executor_open(loop, "astapor", "/run", &helpers, &callbacks, &heard);
		start(start_payload, PATIENCE_MS);
		comes(one_done, PATIENCE_MS);
		start(hang_with_other, PATIENCE_MS);
		comes(never, 60000);
		_exit(0);
	}
	assert_true(comes_without_loop(child_runs, PATIENCE_MS));
	cgroup_of(shared->payload, before);
	kill(earlier, SIGKILL);
	waitpid(earlier, NULL, 0);
	assert_true(lives(shared->child)); /* nobody killed it yet */

	executor = executor_open(loop, "astapor", "/run", &helpers, &callbacks, &heard);
	assert_false(executor_sweep(executor, &service)); /* it was alive a moment ago */
	assert_true(comes(swept, PATIENCE_MS));
	assert_false(lives(shared->child));
	assert_false(lives(shared->other));
	assert_true(lives(shared->payload));

	kill(shared->payload, SIGKILL);
	start(start_payload_again, PATIENCE_MS);
	assert_true(comes(one_done, PATIENCE_MS));
	cgroup_of(shared->payload, after);
	assert_string_equal(after, before);
	kill(shared->payload, SIGKILL);
}

static void a_sweep_spares_this_daemons_children(void **state)
{
	(void)state;
	start(hang, PATIENCE_MS);
	assert_true(comes(child_runs, PATIENCE_MS));
	assert_true(executor_sweep(executor, &service));
	assert_true(lives(shared->child));
}

/* ---- without cgroups ------------------------------------------------------------------------ */

static void a_sweep_without_cgroups_finds_nothing(void **state)
{
	(void)state;
	assert_true(executor_sweep(executor, &service));
}

/* ---- the place ------------------------------------------------------------------------------ */

static char original[CGROUP_PATH_SIZE], own[CGROUP_PATH_SIZE];

static int open_all(void **state)
{
	(void)state;
	memset(shared, 0, sizeof(*shared));
	memset(&heard, 0, sizeof(heard));
	strcpy(shared->fuse_directory, fuse_directory);
	memset(&service, 0, sizeof(service));
	to_follow = 0;
	following_ms = PATIENCE_MS;
	configuration_changes = false;
	unwatches = false;
	strcpy(service.name, "zimbra");
	strcpy(service.resources[0].name, "drbd");
	service.resource_count = 1;
	service.resources[0].monitor_timeout_ms = 1000;
	loop = qb_loop_create();
	executor =
		loop ? executor_open(loop, "astapor", "/run", &helpers, &callbacks, &heard) : NULL;
	return executor ? 0 : -1;
}

static int close_all(void **state)
{
	(void)state;
	executor_close(executor);
	executor = NULL;
	end_helper();
	qb_loop_destroy(loop);
	umount2(fuse_directory, MNT_DETACH);
	while (waitpid(-1, NULL, 0) > 0)
		;
	return 0;
}

/* A cgroup of this run, so that several may run at once and each ends with nothing left. */
static int enter_own_cgroup(void)
{
	char why[256], name[64];

	if (cgroup_tree_find(CGROUP_VERSION_2, "/proc/self/mountinfo", "/proc/self/cgroup",
			     original, sizeof(original), why, sizeof(why)) != 0) {
		fprintf(stderr, "this test needs cgroups: %s\n", why);
		return -1;
	}
	snprintf(name, sizeof(name), "test-executor-%d", getpid());
	if (cgroup_tree_make(own, sizeof(own), original, name, NULL) != 0 ||
	    cgroup_enter(own) != 0) {
		fprintf(stderr, "%s: %s; this test needs root\n", own, strerror(errno));
		return -1;
	}
	return 0;
}

static void remove_below(const char *path)
{
	char below[CGROUP_PATH_SIZE];
	DIR *directory = opendir(path);
	struct dirent *entry;

	while (directory && (entry = readdir(directory)) != NULL)
		if (entry->d_type == DT_DIR && entry->d_name[0] != '.' &&
		    snprintf(below, sizeof(below), "%s/%s", path, entry->d_name) <
			    (int)sizeof(below))
			remove_below(below);
	if (directory)
		closedir(directory);
	rmdir(path);
}

static int remove_own_cgroup(void)
{
	cgroup_enter(original);
	cgroup_kill(own);
	for (int i = 0; i < 1000 && access(own, F_OK) == 0; i++) {
		remove_below(own);
		usleep(5000);
	}
	return access(own, F_OK) != 0 ? 0 : -1;
}

#define STORY(name) cmocka_unit_test_setup_teardown(name, open_all, close_all)
#define ALONE(name) cmocka_unit_test_prestate_setup_teardown(name, open_all, close_all, own)

static int run_with_cgroups(void)
{
	const struct CMUnitTest tests[] = {
		STORY(an_operation_that_succeeds_tells_its_words),
		STORY(each_operation_calls_its_function),
		STORY(a_failure_tells_why),
		STORY(a_crash_is_a_failure_and_names_the_signal),
		STORY(an_exit_without_a_result_is_a_failure),
		STORY(a_child_starts_with_nothing_of_the_daemons),
		STORY(a_child_may_print_though_nobody_reads),
		STORY(what_hangs_is_killed_at_its_deadline),
		STORY(a_start_of_zimbra_extends_its_deadline_up_to_a_limit),
		STORY(ignoring_signals_does_not_help_it),
		STORY(what_a_child_started_is_killed_with_it),
		STORY(what_a_child_leaves_behind_does_not_outlive_its_report),
		STORY(the_payload_outlives_its_operation),
		STORY(a_cancelled_operation_ends_as_a_timeout),
		STORY(what_the_kernel_holds_is_stuck_and_later_gone),
		STORY(a_child_whose_helper_is_stuck_has_not_succeeded),
		STORY(a_traced_child_ends_when_its_tracer_lets_go),
		STORY(operations_that_follow_one_another_share_a_child),
		STORY(a_child_that_gave_up_is_heard_but_not_reused),
		STORY(another_service_needs_another_child),
		STORY(a_changed_configuration_needs_another_child),
		STORY(a_child_may_die_of_its_second_operation),
		STORY(each_operation_has_a_deadline_of_its_own),
		STORY(the_payload_outlives_a_later_operation_that_is_killed),
		STORY(what_succeeded_in_time_did_so_however_late_the_loop_is),
		STORY(signals_to_the_daemon_harm_no_birth),
		STORY(a_child_that_cannot_be_set_up_says_why),
		STORY(a_hundred_operations_leave_nothing_behind),
		STORY(many_at_once_are_bounded_but_a_fence_agent_still_runs),
		STORY(an_operation_tells_all_its_lines_before_its_end),
		STORY(a_call_belongs_to_no_service_and_ends_with_all_that_it_started),
		STORY(a_resource_that_is_not_there_is_refused),
		STORY(a_frozen_disk_postpones_only_a_deadline_that_may_be_extended),
		STORY(a_watch_tells_verdicts_and_storage),
		STORY(storage_facts_end_with_their_watch),
		STORY(a_watch_that_ends_is_started_again_after_growing_pauses),
		STORY(a_silent_watch_is_a_timeout_and_replaced),
		STORY(a_watch_that_was_started_again_has_time_to_speak),
		STORY(a_watch_is_not_silent_because_the_loop_is_late),
		STORY(what_a_watch_tells_late_may_end_it),
		STORY(a_repeated_ok_waits_for_another_timer),
		STORY(a_failure_comes_at_once_and_no_earlier_ok_follows_it),
		STORY(a_child_that_only_repeats_notices_that_the_daemon_is_gone),
		STORY(a_changed_configuration_makes_a_new_watch),
		STORY(a_noisy_watch_waits_for_the_reader),
		STORY(a_fence_agent_runs_in_a_child),
		STORY(a_fence_agent_goes_before_the_services),
		STORY(a_node_is_proved_off_in_a_child),
		STORY(a_node_is_switched_on_again_though_the_daemon_dies),
		STORY(an_earlier_daemons_children_are_swept_and_its_payload_is_not),
		STORY(a_sweep_spares_this_daemons_children),
		STORY(closing_kills_all_children),
	};

	return cmocka_run_group_tests_name("executor", tests, NULL, NULL);
}

static int run_without_cgroups(void)
{
	const struct CMUnitTest tests[] = {
		ALONE(an_operation_that_succeeds_tells_its_words),
		ALONE(a_child_starts_with_nothing_of_the_daemons),
		ALONE(what_hangs_is_killed_at_its_deadline),
		ALONE(what_a_child_started_is_killed_with_it),
		ALONE(what_the_kernel_holds_is_stuck_and_later_gone),
		ALONE(a_child_may_die_of_its_second_operation),
		ALONE(a_hundred_operations_leave_nothing_behind),
		ALONE(a_watch_tells_verdicts_and_storage),
		ALONE(closing_kills_all_children),
		ALONE(a_sweep_without_cgroups_finds_nothing),
	};

	return cmocka_run_group_tests_name("executor without cgroups", tests, NULL, NULL);
}

static void hide(enum cgroup_hierarchy hierarchy)
{
	char base[CGROUP_PATH_SIZE], why[256];

	while (cgroup_tree_find(hierarchy, "/proc/self/mountinfo", "/proc/self/cgroup", base,
				sizeof(base), why, sizeof(why)) == 0)
		while (umount2(base, MNT_DETACH) != 0 && strrchr(base, '/') > base)
			*strrchr(base, '/') = '\0'; /* up to where it is mounted */
}

/* In a process of its own, from whose mounts all hierarchies have gone. */
static int run_hidden_from_cgroups(void)
{
	int status = -1;
	pid_t pid = fork();

	if (pid == 0) {
		if (unshare(CLONE_NEWNS) != 0)
			exit(100);
		hide(CGROUP_VERSION_2);
		hide(CGROUP_OF_SYSTEMD);
		exit(run_without_cgroups());
	}
	waitpid(pid, &status, 0);
	return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

static void map_shared(void)
{
	int fd = open(getenv(SHARED_VARIABLE), O_RDWR | O_CLOEXEC);

	shared = mmap(NULL, sizeof(*shared), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	close(fd);
}

static _Noreturn void be_helper(void)
{
	struct task task;

	map_shared();
	task_receive(&task);
	if (task_is_for_resource(&task))
		resource_serve(&task);
	else
		call_serve(&task);
	_exit(0);
}

int main(int argc, char **argv)
{
	char path[64];
	int failed, file;

	if (argc > 1 && strcmp(argv[1], TASK_ARGUMENT) == 0)
		be_helper();
	helpers.resource = helpers.call = open("/proc/self/exe", O_RDONLY | O_CLOEXEC);
	file = memfd_create("shared", MFD_CLOEXEC);
	snprintf(path, sizeof(path), "/proc/%d/fd/%d", getpid(), file);
	if (ftruncate(file, sizeof(*shared)) != 0 || setenv(SHARED_VARIABLE, path, 1) != 0)
		return 1;
	map_shared();
	if (shared == MAP_FAILED || unshare(CLONE_NEWNS) != 0 ||
	    mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0 || !mkdtemp(fuse_directory)) {
		fprintf(stderr, "%s; this test needs root\n", strerror(errno));
		return 1;
	}
	if (enter_own_cgroup() != 0)
		return 1;
	failed = run_with_cgroups();
	failed += run_hidden_from_cgroups();
	rmdir(fuse_directory);
	failed += remove_own_cgroup() != 0;
	return failed;
}
