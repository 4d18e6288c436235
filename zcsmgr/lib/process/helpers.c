/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "helpers.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "helper_program.h"

#define RESOURCE_PROGRAM "zcsmgr-resource"
#define CALL_PROGRAM	 "zcsmgr-call"

enum { VERSION_MS = 30 * 1000 };

struct execution {
	int program, input;
	const char *argv[4];
};

/* Runs between fork and exec in a copy of a process with threads, where another thread may have
   held any lock. So only async-signal-safe calls are allowed here. */
static void execute(int fd, void *data)
{
	const struct execution *execution = data;

	if (dup2(execution->input, STDIN_FILENO) >= 0 && dup2(fd, STDOUT_FILENO) >= 0)
		fexecve(execution->program, (char *const *)execution->argv, environ);
	_exit(PROCESS_EXIT_NO_HELPER);
}

int helpers_start(const struct helpers *helpers, struct process *process, const struct task *task,
		  const char *label)
{
	bool is_resource = task_is_for_resource(task);
	struct execution execution = {
		.program = is_resource ? helpers->resource : helpers->call,
		.input = task_write(task),
		.argv = {is_resource ? RESOURCE_PROGRAM : CALL_PROGRAM, TASK_ARGUMENT, label},
	};
	int result, error;

	if (execution.input < 0)
		return -1;
	result = process_start(process, task->cgroup, execute, &execution,
			       task->kind == TASK_MONITOR ? execution.input : -1);
	error = errno;
	close(execution.input);
	errno = error;
	return result;
}

/* line stays empty if the program does not run, or does not answer in time. */
static void ask_version(int program, const char *name, char line[VERSION_LINE_SIZE])
{
	struct execution execution = {program, STDIN_FILENO, {name, "--version"}};
	struct process process;

	if (process_start(&process, "", execute, &execution, -1) != 0)
		return;
	if (poll(&(struct pollfd){.fd = process.fd, .events = POLLIN}, 1, VERSION_MS) <= 0)
		process.went = true; /* it may hang on a disk: do not wait for its exit */
	else if (read(process.fd, line, VERSION_LINE_SIZE - 1) > 0)
		line[strcspn(line, "\n")] = '\0';
	process_close(&process);
}

static int open_helper(const char *name, const struct version *version, char *text, size_t size)
{
	char path[PATH_MAX], expected[VERSION_LINE_SIZE], found[VERSION_LINE_SIZE] = "";
	int fd;

	helper_program_path(name, F_OK, path);
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0) {
		snprintf(text, size, "cannot open %s: %s; reinstall the package zcsmgr", path,
			 strerror(errno));
		return -1;
	}
	version_line(name, version, expected);
	ask_version(fd, name, found);
	if (strcmp(found, expected) == 0)
		return fd;
	snprintf(text, size, "%s %s%s, but %s is needed; finish the upgrade, or reinstall zcsmgr",
		 path, *found ? "is " : "does not run", found, expected);
	close(fd);
	return -1;
}

int helpers_open(struct helpers *helpers, const struct version *version, char *text, size_t size)
{
	helpers->resource = open_helper(RESOURCE_PROGRAM, version, text, size);
	if (helpers->resource < 0)
		return -1;
	helpers->call = open_helper(CALL_PROGRAM, version, text, size);
	if (helpers->call < 0)
		close(helpers->resource);
	return helpers->call < 0 ? -1 : 0;
}
