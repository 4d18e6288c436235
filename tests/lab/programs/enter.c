/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * enter CGROUP PID [NAME=VALUE...] COMMAND [ARGUMENT...]: runs a command in the namespaces of the
 * process PID, with this environment alone, and in the cgroup with that folder ("-": the caller's).
 * It ends as the command does.
 *
 * Tests ask their nodes many times a second. With nsenter, env, and a Python that has something to
 * do between fork and exec, each question would take three times as much of the processors.
 */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { EXIT_NOT_ENTERED = 1, EXIT_NOT_FOUND = 127 };

static void fail(const char *what)
{
	fprintf(stderr, "enter: %s: %s\n", what, strerror(errno));
	exit(EXIT_NOT_ENTERED);
}

static void join_cgroup(const char *folder)
{
	char path[PATH_MAX];
	int fd;

	snprintf(path, sizeof(path), "%s/cgroup.procs", folder);
	fd = open(path, O_WRONLY | O_CLOEXEC);
	if (fd < 0 || write(fd, "0", 1) != 1)
		fail(path);
	close(fd);
}

static void join_namespaces(const char *pid)
{
	static const char *const kinds[] = {"cgroup", "ipc", "uts", "net", "pid", "mnt"};
	enum { COUNT = sizeof(kinds) / sizeof(kinds[0]) };
	char path[PATH_MAX];
	int fds[COUNT];

	for (int i = 0; i < COUNT; i++) { /* all at first: the last one brings another /proc */
		snprintf(path, sizeof(path), "/proc/%s/ns/%s", pid, kinds[i]);
		fds[i] = open(path, O_RDONLY | O_CLOEXEC);
		if (fds[i] < 0)
			fail(path);
	}
	for (int i = 0; i < COUNT; i++)
		if (setns(fds[i], 0) != 0)
			fail(kinds[i]);
}

static int end_as(pid_t child)
{
	int status;

	while (waitpid(child, &status, 0) < 0)
		if (errno != EINTR)
			fail("waitpid");
	if (WIFSIGNALED(status)) {
		signal(WTERMSIG(status), SIG_DFL);
		raise(WTERMSIG(status));
	}
	return WEXITSTATUS(status);
}

int main(int argc, char **argv)
{
	pid_t child;

	if (argc < 4) {
		fputs("enter CGROUP|- PID [NAME=VALUE...] COMMAND [ARGUMENT...]\n", stderr);
		return EXIT_NOT_ENTERED;
	}
	if (strcmp(argv[1], "-") != 0)
		join_cgroup(argv[1]);
	join_namespaces(argv[2]);
	clearenv();
	for (argv += 3; argv[0] && strchr(argv[0], '='); argv++)
		putenv(argv[0]);
	child = fork(); /* only a child is in the other pid namespace */
	if (child < 0)
		fail("fork");
	if (child > 0)
		return end_as(child);
	if (argv[0])
		execvp(argv[0], argv);
	fprintf(stderr, "enter: %s: %s\n", argv[0] ? argv[0] : "no command", strerror(errno));
	_exit(EXIT_NOT_FOUND);
}
