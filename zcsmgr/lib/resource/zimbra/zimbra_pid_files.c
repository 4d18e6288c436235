/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_pid_files.h"

#include "cleanup.h"
#include "user_file.h"
#include "zimbra_installed.h"
#include "zimbra_process.h"

#include <dirent.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <jansson.h>
#include <limits.h>
#include <pwd.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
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

/* ---- onlyoffice ----------------------------------------------------------------------------- */

/* zmonlyofficectl keeps two pids in one JSON object. -1 means "not running". */
#define PID_LIST "onlyoffice/bin/process_id.json"

enum { PID_LIST_SIZE = 4096, NOT_RUNNING = -1 };

/* Returns whether the list has changed. */
static bool reset_stale_pids(const struct zimbra_processes *processes, json_t *list)
{
	static const char *const keys[] = {"converter", "docservice"};
	bool changed = false;

	for (unsigned i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
		json_int_t pid = json_integer_value(json_object_get(list, keys[i]));

		if (pid == NOT_RUNNING ||
		    (pid > 0 && pid <= INT_MAX && zimbra_process_is_found(processes, (pid_t)pid)))
			continue;
		json_object_set_new(list, keys[i], json_integer(NOT_RUNNING));
		changed = true;
	}
	return changed;
}

/* The script needs the file, and a power cut may have left it empty. So it is repaired in place,
   which also keeps its owner and mode. */
static bool repair_pid_list(const struct zimbra_processes *processes, int fd)
{
	char text[PID_LIST_SIZE];
	ssize_t length = read(fd, text, sizeof(text));
	json_auto_t *found = length > 0 ? json_loadb(text, (size_t)length, 0, NULL) : NULL;
	json_auto_t *list = json_is_object(found) ? json_incref(found) : json_object();
	size_t size;

	if (length < 0 || !reset_stale_pids(processes, list))
		return false;
	size = json_dumpb(list, text, sizeof(text), 0);
	if (size > 0 && size <= sizeof(text) && pwrite(fd, text, size, 0) == (ssize_t)size &&
	    ftruncate(fd, (off_t)size) == 0)
		return true;
	fprintf(stderr, "cannot write " PID_LIST ": %m\n");
	return false;
}

/* Only a file of the Zimbra user is written: any other may be a hard link that this user made. */
static bool clean_onlyoffice(const struct driver_context *context,
			     const struct zimbra_processes *processes)
{
	const struct passwd *user = getpwnam(context->resource->zimbra.user);
	auto_close int fd = zimbra_installed_open(context, PID_LIST, O_RDWR);
	struct stat facts;

	if (fd < 0)
		return false;
	return user && fstat(fd, &facts) == 0 && facts.st_uid == user->pw_uid &&
	       repair_pid_list(processes, fd);
}

/* ---- all of them ---------------------------------------------------------------------------- */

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
	return count + clean_onlyoffice(context, processes);
}
