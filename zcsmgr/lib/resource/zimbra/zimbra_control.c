/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_control.h"

#include "program.h"
#include "text.h"
#include "zimbra_installed.h"
#include "zimbra_pid_files.h"

#include <ctype.h>
#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

enum { OPEN_FILES = 524288 }; /* Zimbra's installer writes the same number to limits.conf */

/* ---- what is installed ---------------------------------------------------------------------- */

static void control_path(const struct driver_context *context, char *path, size_t size)
{
	snprintf(path, size, "%s/bin/zmcontrol", context->resource->zimbra.directory);
}

bool zimbra_control_exists(const struct driver_context *context, char *why, size_t size)
{
	const struct filesystem_config *filesystem = zimbra_installed_filesystem(context);
	char path[CONFIG_PATH_SIZE + 32];
	struct stat facts;

	if (filesystem && driver_hidden_by_mount(filesystem->directory) == 0) {
		if (why)
			snprintf(why, size, "%.160s is not mounted", filesystem->directory);
		return false;
	}
	control_path(context, path, sizeof(path));
	if (stat(path, &facts) == 0 && S_ISREG(facts.st_mode) && (facts.st_mode & 0111))
		return true;
	if (why)
		snprintf(why, size,
			 "%.160s is missing or not executable: is Zimbra installed on this disk?",
			 path);
	return false;
}

/* ---- running zmcontrol ---------------------------------------------------------------------- */

static void allow_open_files(void)
{
	const struct rlimit enough = {.rlim_cur = OPEN_FILES, .rlim_max = OPEN_FILES};
	struct rlimit files;

	if (getrlimit(RLIMIT_NOFILE, &files) != 0 || files.rlim_cur >= OPEN_FILES)
		return;
	if (files.rlim_max < OPEN_FILES && setrlimit(RLIMIT_NOFILE, &enough) == 0)
		return;
	/* In a container, root may not raise the hard limit. Then Zimbra runs with what it gets. */
	files.rlim_cur = files.rlim_max < OPEN_FILES ? files.rlim_max : OPEN_FILES;
	setrlimit(RLIMIT_NOFILE, &files);
}

/* Logs in as the Zimbra user, as runuser does. There must be no PAM session: it would move the
   process from our cgroup into one that logind may kill. */
int zimbra_control_become_user(void *data)
{
	const struct driver_context *context = data;
	const struct zimbra_config *zimbra = &context->resource->zimbra;
	const struct passwd *user = getpwnam(zimbra->user);

	if (!user)
		return -1;
	allow_open_files();
	umask(022);
	if (initgroups(zimbra->user, user->pw_gid) != 0 || setgid(user->pw_gid) != 0 ||
	    setuid(user->pw_uid) != 0 || chdir(zimbra->directory) != 0 || clearenv() != 0)
		return -1;
	return setenv("HOME", zimbra->directory, 1) || setenv("USER", zimbra->user, 1) ||
	       setenv("LOGNAME", zimbra->user, 1) || setenv("SHELL", "/bin/bash", 1) ||
	       setenv("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", 1);
}

/*
 * The pid of a server that has died may belong to another process by now, which `zmcontrol
 * shutdown` would kill as root. So stale pid files are removed first. This child does it and not
 * the driver, because it may hang on suspended disk I/O.
 */
static int prepare_shutdown(void *data)
{
	zimbra_pid_files_remove_stale(data);
	return zimbra_control_become_user(data);
}

/*
 * zmcontrol leaves out the license daemon of the Network Edition since version 10.1, and Zimbra's
 * own boot service starts it afterwards. That takes some 10 s, during which mail already works. So
 * the start does not wait for it; if it fails, `zmcontrol status` will say so.
 */
void zimbra_control_start_license_daemon(const struct driver_context *context)
{
	const char *const argv[] = {"/bin/bash", "-lc",
				    "exec \"$0/bin/zmlicensectl\" --service start",
				    context->resource->zimbra.directory, NULL};
	const struct program program = {.argv = argv,
					.cgroup = context->payload_cgroup,
					.prepare = zimbra_control_become_user,
					.data = (void *)context};
	char jar[CONFIG_PATH_SIZE + 32];
	int nowhere;

	snprintf(jar, sizeof(jar), "%s/license/lib/app.jar", context->resource->zimbra.directory);
	nowhere = access(jar, F_OK) == 0 ? open("/dev/null", O_WRONLY | O_CLOEXEC) : -1;
	if (nowhere < 0)
		return;
	program_launch(&program, nowhere);
	close(nowhere);
}

/* zmcontrol's timeout grows with the start's: it has more to start after a crash recovery. */
static uint32_t probe_servers(void *data)
{
	struct zimbra_progress *progress = data;
	uint32_t before_ms = progress->recovery.extended_ms;

	zimbra_progress_probe(progress, ZIMBRA_PROBED);
	return progress->recovery.extended_ms - before_ms;
}

int zimbra_control_run(const struct driver_context *context, enum zimbra_verb verb,
		       uint32_t timeout_ms, struct zimbra_progress *progress,
		       char output[ZIMBRA_OUTPUT_SIZE])
{
	static const char *const verbs[] = {"startup", "shutdown", "status"};
	char path[CONFIG_PATH_SIZE + 32];
	/* A login shell reads the user's profile, where Zimbra sets its paths. */
	const char *const argv[] = {"/bin/bash", "-lc",	      "exec \"$0\" \"$1\"",
				    path,	 verbs[verb], NULL};
	struct program program = {
		.argv = argv,
		.timeout_ms = timeout_ms,
		/* MariaDB and zmconfigd stay in zmcontrol's process group. A script that is still
		   running counts as a process of Zimbra, so a stop ends it. */
		.spare_children = verb == ZIMBRA_STARTUP,
		/* `shutdown` and `status` stay in the operation's own cgroup, so that they do not
		   count as a part of Zimbra and end with the operation. */
		.cgroup = verb == ZIMBRA_STARTUP ? context->payload_cgroup : NULL,
		.prepare = verb == ZIMBRA_SHUTDOWN ? prepare_shutdown : zimbra_control_become_user,
		.data = (void *)context,
		.output = output,
		.output_size = ZIMBRA_OUTPUT_SIZE,
		.tick = progress ? probe_servers : NULL,
		.tick_data = progress,
	};

	control_path(context, path, sizeof(path));
	return program_run(&program);
}

/* ---- zmcontrol's output --------------------------------------------------------------------- */

const char *zimbra_control_ended(int code)
{
	static char text[32];

	switch (code) {
	case PROGRAM_TIMEOUT:
		return "timed out and was killed";
	case PROGRAM_KILLED:
		return "was killed by a signal";
	case PROGRAM_NOT_FOUND:
	case PROGRAM_ERROR:
		return "could not be run";
	default:
		snprintf(text, sizeof(text), "exited with %d", code);
		return text;
	}
}

const char *zimbra_control_last_line(char *output)
{
	char *rest = output, *line, *last = NULL;

	while ((line = strsep(&rest, "\r\n")) != NULL)
		if (line[strspn(line, " \t")] != '\0')
			last = line;
	return last ? last + strspn(last, " \t") : "no output";
}

const char *zimbra_control_first_failure(char *output)
{
	static const char step[] = "\tStarting ";
	const char *failed = strstr(output, "Failed.");
	char *begin = NULL, *next = output, *end;

	while ((next = strstr(next, step)) != NULL && failed && next < failed)
		begin = ++next;
	if (!begin)
		return zimbra_control_last_line(output);
	if (next)
		*next = '\0';
	end = begin;
	for (const char *at = begin; *at; at++) {
		if (!isspace((unsigned char)*at))
			*end++ = *at;
		else if (at[1] && !isspace((unsigned char)at[1]))
			*end++ = ' ';
	}
	*end = '\0';
	return begin;
}

const char *zimbra_control_why_no_services(char *output)
{
	char *found = strstr(output, "Cannot determine services");

	if (!found)
		return NULL;
	*found = '\0';
	return zimbra_control_last_line(output);
}

/* It prints "\tStarting NAME...Failed." */
bool zimbra_control_has_failed(const char *output, const char *part)
{
	static const char failed[] = "Failed.";
	char words[64];
	const char *found;

	snprintf(words, sizeof(words), "\tStarting %s...", part);
	found = strstr(output, words);
	return found && strncmp(found + strlen(words), failed, sizeof(failed) - 1) == 0;
}

unsigned zimbra_control_stopped(const char *output, char *names, size_t size)
{
	/* Lines that begin with two tabs are explanations. */
	static const char line[] = "^\t([^\t\n]*[^\t\n ]) +Stopped *\r?$";
	regmatch_t found[2];
	unsigned count = 0;
	regex_t stopped;

	names[0] = '\0';
	if (regcomp(&stopped, line, REG_EXTENDED | REG_NEWLINE) != 0)
		return 0;
	for (; regexec(&stopped, output, 2, found, 0) == 0; output += found[0].rm_eo) {
		text_join(names, size, ", ", "%.*s", (int)(found[1].rm_eo - found[1].rm_so),
			  output + found[1].rm_so);
		count++;
	}
	regfree(&stopped);
	return count;
}
