/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "program.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cgroup.h"
#include "child_ends.h"
#include "clocks.h"
#include "proc.h"

enum {
	EXIT_NOT_FOUND = 127,
	EXIT_PREPARE = 126,
	TICK_MS = 100,
};

struct run {
	const struct program *program;
	pid_t pid;
	int status; /* as from waitpid() */
	int ends;   /* as from child_ends_open() */
	int output; /* -1: closed */
	int input;  /* -1: closed */
	size_t input_done, output_done;
	uint64_t deadline_ms;
	bool timed_out;
};

static void close_end(int *fd)
{
	if (*fd >= 0)
		close(*fd);
	*fd = -1;
}

static void reset_signals(void)
{
	sigset_t none;

	for (int number = 1; number < NSIG; number++)
		signal(number, SIG_DFL);
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
}

/* Runs in the child, and does not return. */
static void exec_program(const struct program *program, int input, int output)
{
	setpgid(0, 0);
	reset_signals();
	if (dup2(input, STDIN_FILENO) < 0 || dup2(output, STDOUT_FILENO) < 0 ||
	    dup2(output, STDERR_FILENO) < 0)
		_exit(EXIT_PREPARE);
	if (program_close_from(STDERR_FILENO + 1) != 0 ||
	    (program->cgroup && cgroup_enter(program->cgroup) != 0))
		_exit(EXIT_PREPARE);
	if (program->prepare && program->prepare(program->data) != 0)
		_exit(EXIT_PREPARE);
	if (!program->argv)
		_exit(0);
	execvp(program->argv[0], (char *const *)program->argv);
	_exit(EXIT_NOT_FOUND);
}

static int open_input(const struct program *program, int ends[2])
{
	ends[1] = -1;
	if (program->input)
		return pipe2(ends, O_CLOEXEC);
	ends[0] = open("/dev/null", O_RDONLY | O_CLOEXEC);
	return ends[0] < 0 ? -1 : 0;
}

static int start(struct run *run)
{
	int input[2], output[2];

	if (open_input(run->program, input) != 0)
		return -1;
	if (pipe2(output, O_CLOEXEC) != 0) {
		close_end(&input[0]);
		close_end(&input[1]);
		return -1;
	}
	run->pid = fork();
	if (run->pid == 0)
		exec_program(run->program, input[0], output[1]);
	close_end(&input[0]);
	close_end(&output[1]);
	run->input = input[1];
	run->output = output[0];
	if (run->pid < 0) {
		close_end(&run->input);
		close_end(&run->output);
		return -1;
	}
	setpgid(run->pid, run->pid); /* the child does the same: one of them is first */
	if (run->input >= 0)
		fcntl(run->input, F_SETFL, O_NONBLOCK);
	fcntl(run->output, F_SETFL, O_NONBLOCK);
	return 0;
}

static void feed(struct run *run)
{
	const char *input = run->program->input;
	size_t left = strlen(input) - run->input_done;
	struct sigaction ignore = {.sa_handler = SIG_IGN}, before;
	ssize_t written;

	sigaction(SIGPIPE, &ignore, &before);
	written = left ? write(run->input, input + run->input_done, left) : 0;
	sigaction(SIGPIPE, &before, NULL);
	if (written > 0)
		run->input_done += (size_t)written;
	if ((written < 0 && errno != EAGAIN && errno != EINTR) || input[run->input_done] == '\0')
		close_end(&run->input);
}

/* Drops half at a time, so that few bytes are moved per byte of output. */
static void drop_beginning(struct run *run)
{
	size_t half = run->output_done / 2;

	run->output_done -= half;
	memmove(run->program->output, run->program->output + half, run->output_done);
}

/* A NUL would truncate the text. */
static void replace_nuls(char *text, size_t length)
{
	for (size_t i = 0; i < length; i++)
		if (text[i] == '\0')
			text[i] = ' ';
}

/* Output that does not fit is read, too: otherwise the program would block on the full pipe.
   Returns how much was read. */
static ssize_t drain(struct run *run)
{
	const struct program *program = run->program;
	char rest[4096];
	size_t room = 0;
	ssize_t count;

	if (program->keep_end && run->output_done + 1 >= program->output_size)
		drop_beginning(run);
	if (program->output && program->output_size > run->output_done + 1)
		room = program->output_size - 1 - run->output_done;
	count = room ? read(run->output, program->output + run->output_done, room)
		     : read(run->output, rest, sizeof(rest));
	if (count > 0 && room) {
		replace_nuls(program->output + run->output_done, (size_t)count);
		run->output_done += (size_t)count;
	}
	if (count == 0 || (count < 0 && errno != EAGAIN && errno != EINTR))
		close_end(&run->output);
	return count;
}

static void kill_at_deadline(struct run *run, uint64_t now_ms)
{
	if (run->timed_out || now_ms < run->deadline_ms)
		return;
	run->timed_out = true;
	if (!run->program->spare_children)
		kill(-run->pid, SIGKILL);
	kill(run->pid, SIGKILL);
}

static bool has_ended(struct run *run)
{
	child_ends_clear(run->ends);
	/* -1: our parent made us ignore SIGCHLD, so the kernel has already removed the child. */
	return waitpid(run->pid, &run->status, WNOHANG) != 0;
}

/* Serves both pipes until the process exits. This process may stall at any point, so the time is
 * read first: only a child still running after its deadline has timed out. */
static void serve(struct run *run)
{
	for (uint64_t now = monotonic_ms(); !has_ended(run); now = monotonic_ms()) {
		struct pollfd fds[3] = {
			{.fd = run->ends, .events = POLLIN},
			{.fd = run->output, .events = POLLIN},
			{.fd = run->input, .events = POLLOUT},
		};
		uint64_t wait_ms = run->deadline_ms > now ? run->deadline_ms - now : 0;

		kill_at_deadline(run, now);
		if (run->timed_out || wait_ms > 1000)
			wait_ms = 1000;
		if (run->program->tick) {
			run->deadline_ms += run->program->tick(run->program->tick_data);
			wait_ms = wait_ms < TICK_MS ? wait_ms : TICK_MS;
		}
		poll(fds, 3, (int)wait_ms);
		if (fds[1].revents)
			drain(run);
		if (fds[2].revents)
			feed(run);
	}
}

/* All that the process has printed is in the pipe now. A grandchild may print more, for ever. */
static void drain_rest(struct run *run)
{
	int left = 0;

	ioctl(run->output, FIONREAD, &left);
	for (ssize_t count = 1; left > 0 && count > 0; left -= (int)count)
		count = drain(run);
	close_end(&run->output);
	close_end(&run->input);
}

int program_code(int status)
{
	if (WIFSIGNALED(status))
		return PROGRAM_KILLED;
	return WEXITSTATUS(status) == EXIT_NOT_FOUND ? PROGRAM_NOT_FOUND : WEXITSTATUS(status);
}

pid_t program_launch(const struct program *program, int output)
{
	pid_t pid = fork();

	if (pid == 0)
		exec_program(program, open("/dev/null", O_RDONLY | O_CLOEXEC), output);
	return pid;
}

int program_run(const struct program *program)
{
	struct run run = {.program = program, .input = -1, .output = -1};
	sigset_t before;
	int started = -1, error;

	run.deadline_ms = monotonic_ms() + program->timeout_ms;
	sigprocmask(SIG_SETMASK, NULL, &before);
	run.ends = child_ends_open();
	if (run.ends >= 0)
		started = start(&run);
	error = errno;
	if (started == 0) {
		serve(&run);
		drain_rest(&run);
	}
	close_end(&run.ends);
	sigprocmask(SIG_SETMASK, &before, NULL);
	if (program->output && program->output_size > 0)
		program->output[run.output_done] = '\0';
	errno = error;
	if (started != 0)
		return PROGRAM_ERROR;
	return run.timed_out ? PROGRAM_TIMEOUT : program_code(run.status);
}

int program_read(const char *const *argv, uint32_t timeout_ms, char *output, size_t size)
{
	const struct program program = {
		.argv = argv,
		.timeout_ms = timeout_ms,
		.output = output,
		.output_size = size,
	};

	return program_run(&program);
}

int program_close_from(int first)
{
	DIR *directory = opendir("/proc/self/fd");
	int fd;

	if (!directory)
		return -1;
	proc_each_in(fd, directory)
		if (fd >= first && fd != dirfd(directory))
			close(fd);
	return 0;
}
