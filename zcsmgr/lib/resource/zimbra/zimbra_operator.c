/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_operator.h"

#include "proc.h"
#include "zimbra_control.h"
#include "zimbra_member.h"

#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum {
	ARGUMENTS_SIZE = 512,
	LEADING = 3, /* words that may come before the script: an interpreter and its options */
	GENERATIONS = 32, /* limit of the ancestors examined per process */
};

/* ---- the command ---------------------------------------------------------------------------- */

static bool is_verb(const char *word)
{
	static const char *const verbs[] = {"start",   "startup", "stop", "shutdown",
					    "restart", "reload",  "kill"};

	for (unsigned i = 0; i < sizeof(verbs) / sizeof(verbs[0]); i++)
		if (strcmp(word, verbs[i]) == 0)
			return true;
	return false;
}

bool zimbra_operator_is_command(const char *arguments, size_t size, char command[32])
{
	const char *end = arguments + size, *word = arguments;

	for (unsigned i = 0; i <= LEADING && word < end; i++) {
		const char *next = memchr(word, '\0', (size_t)(end - word));

		if (!next || ++next >= end || !memchr(next, '\0', (size_t)(end - next)))
			return false;
		if (zimbra_member_is_control_script(basename(word)) && is_verb(next)) {
			snprintf(command, 32, "%.20s %s", basename(word), next);
			return true;
		}
		word = next;
	}
	return false;
}

/* ---- the process ---------------------------------------------------------------------------- */

/* The daemon and all of its children run this program. */
static bool runs_our_program(pid_t pid)
{
	struct stat ours, program;
	char path[64];

	snprintf(path, sizeof(path), "/proc/%d/exe", pid);
	return stat("/proc/self/exe", &ours) == 0 && stat(path, &program) == 0 &&
	       ours.st_dev == program.st_dev && ours.st_ino == program.st_ino;
}

/* Also true if an ancestor has just exited, so that the origin is unknown. */
static bool is_started_by_zcsmgr(const struct zimbra_process *process)
{
	struct zimbra_process each = *process;

	for (unsigned i = 0; i < GENERATIONS && each.facts.parent > 1; i++)
		if (runs_our_program(each.facts.parent) ||
		    !zimbra_member_read(each.facts.parent, &each))
			return true;
	return false;
}

static uint64_t age_ms(const struct proc_facts *facts)
{
	uint64_t born_ms = facts->start * 1000 / (uint64_t)sysconf(_SC_CLK_TCK);
	struct timespec now;

	clock_gettime(CLOCK_BOOTTIME, &now);
	return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000 - born_ms;
}

static bool is_at_work(const struct resource_config *resource, pid_t pid, uid_t uid,
		       char text[ZIMBRA_OPERATOR_SIZE])
{
	char arguments[ARGUMENTS_SIZE], command[32];
	struct zimbra_process process;
	ssize_t length;

	if (!zimbra_member_read(pid, &process) || process.facts.has_ended || process.uid != uid ||
	    zimbra_member_is_in_container(pid) || is_started_by_zcsmgr(&process))
		return false;
	length = proc_read(pid, "cmdline", arguments, sizeof(arguments));
	if (length <= 0 || !zimbra_operator_is_command(arguments, (size_t)length, command) ||
	    age_ms(&process.facts) >
		    (uint64_t)resource->start_timeout_ms + resource->stop_timeout_ms)
		return false;
	snprintf(text, ZIMBRA_OPERATOR_SIZE, "%s (process %d)", command, pid);
	return true;
}

bool zimbra_operator_at_work(const struct driver_context *context, char text[ZIMBRA_OPERATOR_SIZE])
{
	const struct passwd *user = getpwnam(context->resource->zimbra.user);
	uid_t uid = user ? user->pw_uid : 0;
	pid_t pid;

	if (uid == 0 || /* root runs more than Zimbra */
	    !zimbra_control_exists(context, NULL, 0))
		return false;
	proc_each(pid)
		if (pid > 1 && is_at_work(context->resource, pid, uid, text))
			return true;
	return false;
}
