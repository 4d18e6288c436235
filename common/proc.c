/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "proc.h"

#include <ctype.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cleanup.h"
#include "text.h"

enum { KERNEL_THREAD = 0x00200000 /* PF_KTHREAD in the flags of /proc/PID/stat */ };

/* ---- loops ---------------------------------------------------------------------------------- */

int proc_next(DIR *directory)
{
	const struct dirent *entry;

	while (directory && (entry = readdir(directory)))
		if (isdigit((unsigned char)entry->d_name[0]))
			return atoi(entry->d_name);
	return -1;
}

void proc_close(DIR **directory)
{
	if (*directory)
		closedir(*directory);
}

DIR *proc_files(pid_t pid)
{
	char path[32];

	snprintf(path, sizeof(path), "/proc/%d/fd", pid);
	return opendir(path);
}

/* ---- by pid --------------------------------------------------------------------------------- */

static ssize_t read_file(const char *path, char *text, size_t size)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	ssize_t length;

	if (fd < 0)
		return -1;
	length = read(fd, text, size - 1);
	close(fd);
	if (length >= 0)
		text[length] = '\0';
	return length;
}

ssize_t proc_read(pid_t pid, const char *file, char *text, size_t size)
{
	char path[64];

	snprintf(path, sizeof(path), "/proc/%d/%s", pid, file);
	return read_file(path, text, size);
}

bool proc_kernel_line(char *text, size_t size, const char *path, ...)
{
	char whole[256];
	ssize_t length;

	text_format_arguments(whole, sizeof(whole), path);
	length = read_file(whole, text, size);
	if (length > 0 && text[length - 1] == '\n')
		length--;
	text_clean(text, size, text, length > 0 ? (size_t)length : 0);
	return length >= 0;
}

void proc_line(pid_t pid, const char *file, char *text, size_t size)
{
	proc_kernel_line(text, size, "/proc/%d/%s", pid, file);
}

bool proc_parse(const char *stat, struct proc_facts *facts)
{
	const char *name = strchr(stat, '(');
	const char *end = strrchr(stat, ')'); /* the last one: a name may contain it, too */
	unsigned long user, system;
	unsigned flags;
	int terminal;
	char state;

	if (!name || !end || end < name || sscanf(stat, "%d", &facts->pid) != 1 ||
	    sscanf(end + 1,
		   " %c %d %*d %d %d %*d %u %*u %*u %*u %*u %lu %lu %*d %*d %*d %*d %*d %*d %llu",
		   &state, &facts->parent, &facts->session, &terminal, &flags, &user, &system,
		   &facts->start) != 8)
		return false;
	snprintf(facts->name, sizeof(facts->name), "%.*s", (int)(end - name - 1), name + 1);
	facts->has_ended = state == 'Z' || state == 'X';
	facts->has_terminal = terminal != 0;
	facts->waits_for_disk = state == 'D';
	facts->worked = user + system;
	facts->is_kernel = flags & KERNEL_THREAD;
	return true;
}

bool proc_facts(pid_t pid, struct proc_facts *facts)
{
	char stat[1024];

	return proc_read(pid, "stat", stat, sizeof(stat)) > 0 && proc_parse(stat, facts);
}

/* ---- by descriptor -------------------------------------------------------------------------- */

int proc_open(pid_t pid)
{
	char path[32];

	snprintf(path, sizeof(path), "/proc/%d", pid);
	return open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

FILE *proc_open_at(int process, const char *file)
{
	int fd = openat(process, file, O_RDONLY | O_CLOEXEC);
	FILE *stream = fd >= 0 ? fdopen(fd, "r") : NULL;

	if (!stream && fd >= 0)
		close(fd);
	return stream;
}

bool proc_has_line_at(int process, const char *file, bool (*matches)(const char *line, void *data),
		      void *data)
{
	auto_fclose FILE *stream = proc_open_at(process, file);
	char line[8192];
	bool begins = true;
	bool found = false;

	while (stream && !found && fgets(line, sizeof(line), stream)) {
		found = begins && matches(line, data);
		begins = strchr(line, '\n') !=
			 NULL; /* otherwise the next piece continues this line */
	}
	return found;
}

/* ---- acting --------------------------------------------------------------------------------- */

void proc_signal(int process, pid_t pid, int number)
{
	if (faccessat(process, "stat", F_OK, 0) == 0)
		kill(pid, number);
	if (number != SIGKILL && faccessat(process, "stat", F_OK, 0) == 0)
		kill(pid, SIGCONT);
}
