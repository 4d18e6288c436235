/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_pid_files.h"

#include "user_file.h"
#include "zimbra_process.h"

#include <dirent.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Directories of the pid and lock files, and the files' names. */
static const struct {
	const char *directory, *pattern;
} stale[] = {
	{"log", "*.pid"},
	{"zmstat/pid", "*.pid"},
	{"data/ldap/state/run", "slapd.pid"},
	{"data/sasl2/state", "saslauthd.pid"},
	{"data/tmp/mysql", "mysql.server.lock"},
	{"data/tmp/mysql", "mysql.sock.lock"},
	/* An optional second database, for the spam filter. */
	{"data/amavisd/mysql", "mysql.pid"},
	{"data/tmp/antispam-mysql", "antispam-mysql.server.lock"},
};

static bool is_regular(int fd, const char *name)
{
	struct stat facts;

	return fstatat(fd, name, &facts, AT_SYMLINK_NOFOLLOW) == 0 && S_ISREG(facts.st_mode);
}

/* Returns the pid in the file, or 0 if there is none. */
static pid_t read_pid(int directory, const char *name)
{
	int fd = openat(directory, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	char text[32];
	ssize_t length = fd >= 0 ? read(fd, text, sizeof(text) - 1) : 0;
	long pid;

	if (fd >= 0)
		close(fd);
	text[length > 0 ? length : 0] = '\0';
	pid = strtol(text, NULL, 10);
	return pid > 0 && pid <= INT_MAX ? (pid_t)pid : 0;
}

/* A file without a pid may belong to any process of Zimbra, so it is stale only if there are
   none. */
static bool is_stale(const struct zimbra_processes *processes, int directory, const char *name)
{
	pid_t pid = read_pid(directory, name);

	return pid == 0 ? processes->count == 0 : !zimbra_process_is_found(processes, pid);
}

static unsigned remove_matching(const struct zimbra_processes *processes, int fd,
				const char *pattern)
{
	DIR *directory = fdopendir(fd);
	struct dirent *entry;
	unsigned count = 0;

	if (!directory) {
		close(fd);
		return 0;
	}
	while ((entry = readdir(directory)))
		if (fnmatch(pattern, entry->d_name, 0) == 0 && is_regular(fd, entry->d_name) &&
		    is_stale(processes, fd, entry->d_name) && unlinkat(fd, entry->d_name, 0) == 0)
			count++;
	closedir(directory);
	return count;
}

unsigned zimbra_pid_files_remove_stale(const struct driver_context *context)
{
	const struct zimbra_processes *processes = zimbra_process_find(context);
	const char *directory = context->resource->zimbra.directory;
	unsigned count = 0;

	for (unsigned i = 0; i < sizeof(stale) / sizeof(stale[0]); i++) {
		char path[CONFIG_PATH_SIZE + 32];
		int fd;

		snprintf(path, sizeof(path), "%s/%s", directory, stale[i].directory);
		fd = user_file_open(path, O_RDONLY | O_DIRECTORY);
		if (fd >= 0)
			count += remove_matching(processes, fd, stale[i].pattern);
	}
	return count;
}
