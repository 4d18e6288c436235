/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "host_packages.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>

#include "cleanup.h"
#include "host_internal.h"
#include "program.h"

#define VERSION_LOCKS "/etc/dnf/plugins/versionlock.list"
#define QUERY_LOCK    "/run/zcsmgr-packages.lock"

enum { OUTPUT_SIZE = 128 * 1024, DPKG_NO_MATCH = 1 };

/* Whether dnf's list has the entry, which is NAME-EPOCH:VERSION-RELEASE.* */
static bool is_locked(const char *entry)
{
	auto_fclose FILE *file = fopen(VERSION_LOCKS, "re");
	char line[256], word[256];
	bool found = false;

	if (!file)
		return false;
	while (!found && fgets(line, sizeof(line), file))
		found = sscanf(line, "%255s", word) == 1 && strcmp(word, entry) == 0;
	return found;
}

/* Reads "package STATE NAME VERSION HOLD"; other lines are warnings. HOLD is dpkg's selection, or
   the entry that would lock the package in dnf. */
static void add_line(struct host_packages *packages, const char *line)
{
	struct host_package *package = &packages->all[packages->count];
	char state[32], hold[256];

	if (sscanf(line, "package %31s %95s %95s %255s", state, package->name, package->version,
		   hold) != 4 ||
	    strcmp(state, "not-installed") == 0 || strcmp(state, "config-files") == 0)
		return;
	package->unfinished = strcmp(state, "installed") != 0;
	package->held = packages->from_rpm ? is_locked(hold) : strcmp(hold, "hold") == 0;
	for (unsigned i = 0; packages->from_rpm && i < packages->count; i++)
		if (strcmp(packages->all[i].name, package->name) == 0)
			package->unfinished = true;
	packages->count++;
}

static bool query(struct host_packages *packages, const char *const *argv)
{
	static char output[OUTPUT_SIZE];
	int code = program_read(argv, HOST_COMMAND_MS, output, sizeof(output));
	char *rest = output, *line;

	if (code == PROGRAM_NOT_FOUND || (code == DPKG_NO_MATCH && !packages->from_rpm))
		return true;
	if (code != 0)
		return false;
	while (packages->count < HOST_PACKAGES && (line = strsep(&rest, "\n")) != NULL)
		add_line(packages, line);
	return true;
}

/* On a standby, `zcsmgr zimbra-update` holds the lock while rpm runs in another PID namespace. With
   Berkeley DB, a query would take that rpm for dead, and free its locks in the database. */
static bool query_unless_updating(struct host_packages *packages, const char *const *argv)
{
	auto_close int lock = open(QUERY_LOCK, O_RDONLY | O_CLOEXEC);

	return (lock < 0 || flock(lock, LOCK_SH | LOCK_NB) == 0) && query(packages, argv);
}

bool host_packages_read(struct host_packages *packages)
{
	static const char dpkg_format[] =
		"package ${db:Status-Status} ${Package} ${Version} ${db:Status-Want}\\n";
	static const char rpm_format[] = "package installed %{NAME} %{VERSION}-%{RELEASE} "
					 "%{NAME}-%{EPOCHNUM}:%{VERSION}-%{RELEASE}.*\\n";
	static const char *const dpkg[] = {"dpkg-query",	  "-W", "-f", dpkg_format,
					   HOST_PACKAGES_PATTERN, NULL};
	static const char *const rpm[] = {"rpm", "-qa", "--qf", rpm_format, HOST_PACKAGES_PATTERN,
					  NULL};

	packages->count = 0;
	packages->from_rpm = false;
	if (!query(packages, dpkg))
		return false;
	if (packages->count > 0)
		return true;
	packages->from_rpm = true;
	return query_unless_updating(packages, rpm);
}
