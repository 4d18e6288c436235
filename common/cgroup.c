/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cgroup.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cleanup.h"

enum { DEPTH = 8 }; /* of the cgroups that a service may create below its own */

int cgroup_join(char *path, size_t size, const char *directory, const char *name)
{
	int length = snprintf(path, size, "%s/%s", directory, name);

	if (length > 0 && (size_t)length < size)
		return 0;
	errno = ENAMETOOLONG;
	return -1;
}

int cgroup_open_procs(const char *path)
{
	char procs[CGROUP_PATH_SIZE];

	if (cgroup_join(procs, sizeof(procs), path, "cgroup.procs") != 0)
		return -1;
	return open(procs, O_WRONLY | O_CLOEXEC);
}

int cgroup_enter(const char *path)
{
	int fd = cgroup_open_procs(path), error;
	ssize_t written;

	if (fd < 0)
		return -1;
	written = write(fd, "0", 1);
	error = errno;
	close(fd);
	errno = error;
	return written == 1 ? 0 : -1;
}

/* A cgroup that has been removed meanwhile has no processes. */
static int unless_gone(void)
{
	return errno == ENOENT || errno == ENODEV ? 0 : -1;
}

static int visit_members(const char *path, bool (*visit)(pid_t pid, void *data), void *data)
{
	char procs[CGROUP_PATH_SIZE], line[32];
	int result = 0;
	auto_fclose FILE *file = NULL;

	if (cgroup_join(procs, sizeof(procs), path, "cgroup.procs") != 0)
		return -1;
	file = fopen(procs, "re");
	if (!file)
		return unless_gone();
	while (result == 0 && fgets(line, sizeof(line), file)) {
		pid_t pid = (pid_t)strtol(line, NULL, 10);

		if (pid > 0 && !visit(pid, data)) /* 0: a process of another pid namespace */
			result = 1;
	}
	if (ferror(file))
		result = unless_gone();
	return result;
}

static bool is_visited(const struct dirent *entry, const char *except)
{
	return entry->d_type == DT_DIR && entry->d_name[0] != '.' &&
	       (!except || strncmp(entry->d_name, except, strlen(except)) != 0);
}

static int visit_tree(const char *path, const char *except, unsigned depth,
		      bool (*visit)(pid_t pid, void *data), void *data)
{
	int result = visit_members(path, visit, data);
	char below[CGROUP_PATH_SIZE];
	struct dirent *entry;
	auto_closedir DIR *directory = NULL;

	if (result != 0 || depth == 0)
		return result;
	directory = opendir(path);
	if (!directory)
		return unless_gone();
	while (result == 0 && (entry = readdir(directory)) != NULL)
		if (is_visited(entry, except))
			result = cgroup_join(below, sizeof(below), path, entry->d_name) != 0
					 ? -1
					 : visit_tree(below, NULL, depth - 1, visit, data);
	return result;
}

int cgroup_each(const char *path, bool (*visit)(pid_t pid, void *data), void *data)
{
	return visit_tree(path, NULL, DEPTH, visit, data);
}

int cgroup_each_except(const char *path, const char *prefix, bool (*visit)(pid_t pid, void *data),
		       void *data)
{
	return visit_tree(path, prefix, DEPTH, visit, data);
}

static bool keep_first(pid_t pid, void *data)
{
	*(pid_t *)data = pid;
	return false;
}

pid_t cgroup_first(const char *path)
{
	pid_t first = 0;

	return cgroup_each(path, keep_first, &first) < 0 ? -1 : first;
}

static bool kill_it(pid_t pid, void *data)
{
	(void)data;
	if (pid != getpid())
		kill(pid, SIGKILL);
	return true;
}

void cgroup_kill(const char *path)
{
	cgroup_each(path, kill_it, NULL);
}

void cgroup_kill_except(const char *path, const char *prefix)
{
	cgroup_each_except(path, prefix, kill_it, NULL);
}
