/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_scripts.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cleanup.h"
#include "clocks.h"
#include "program.h"
#include "text.h"
#include "zimbra_control.h"
#include "zimbra_timing.h"

enum {
	ENVIRONMENT_SIZE = 512 * 1024,
	SHORT_COMMAND_MS = 10 * 1000,
};

/* ---- one script ----------------------------------------------------------------------------- */

/* Not a pipe: servers inherit the descriptor, and would get SIGPIPE once the driver is gone. */
static int open_output(void)
{
	return memfd_create("script", MFD_CLOEXEC | MFD_ALLOW_SEALING);
}

static void launch(struct zimbra_script *script, const struct program *program, int output)
{
	pid_t pid = output >= 0 ? program_launch(program, output) : -1;

	*script = (struct zimbra_script){.pid = MAX(pid, 0),
					 .output = output,
					 .code = PROGRAM_ERROR,
					 .ended_ms = monotonic_ms()};
	if (pid < 0 && output >= 0)
		close(output);
}

static void read_last_line(struct zimbra_script *script)
{
	char tail[1024] = "";
	off_t end = lseek(script->output, 0, SEEK_CUR);
	const char *line;

	if (pread(script->output, tail, sizeof(tail) - 1, MAX(end - (off_t)sizeof(tail) + 1, 0)) <
	    0)
		tail[0] = '\0';
	line = zimbra_control_last_line(tail);
	text_clean(script->last_line, sizeof(script->last_line), line, strlen(line));
}

bool zimbra_scripts_has_ended(struct zimbra_script *script, uint64_t end_ms)
{
	uint64_t now_ms = monotonic_ms();
	int status = 0;

	if (script->pid == 0)
		return true;
	if (waitpid(script->pid, &status, WNOHANG) != 0) {
		script->code = program_code(status);
	} else if (now_ms >= end_ms) {
		kill(script->pid, SIGKILL); /* without waiting: it may hang on the disk */
		script->code = PROGRAM_TIMEOUT;
	} else {
		return false;
	}
	script->pid = 0;
	script->ended_ms = now_ms;
	fcntl(script->output, F_ADD_SEALS, F_SEAL_GROW); /* a server must not fill the memory */
	read_last_line(script);
	close(script->output);
	return true;
}

void zimbra_scripts_wait(struct zimbra_script *script, uint64_t end_ms)
{
	while (!zimbra_scripts_has_ended(script, end_ms))
		sleep_ms(ZIMBRA_POLL_MS);
}

/* ---- the environment ------------------------------------------------------------------------ */

/* The first string of the text is what the user's profile has printed. */
static char *next_variable(const struct zimbra_scripts *scripts, char *variable)
{
	variable += strlen(variable) + 1;
	return variable < scripts->text + scripts->size ? variable : NULL;
}

static const char *setting(const struct zimbra_scripts *scripts, const char *name)
{
	for (char *each = scripts->text; (each = next_variable(scripts, each));)
		if (strncmp(each, name, strlen(name)) == 0 && each[strlen(name)] == '=')
			return each + strlen(name) + 1;
	return "";
}

static bool read_environment(struct zimbra_scripts *scripts, uint64_t end_ms)
{
	static const char commands[] =
		"source \"$0/bin/zmshutil\" && zmsetvars || exit\n"
		"export postfix_release=$(\"$0/common/sbin/postconf\" -dh mail_version)\n"
		"printf '\\0'; exec env -0";
	const char *const argv[] = {"/bin/bash", "-lc", commands,
				    scripts->context->resource->zimbra.directory, NULL};
	const struct program program = {.argv = argv,
					.prepare = zimbra_control_become_user,
					.data = (void *)scripts->context};
	struct zimbra_script script;
	auto_close int output = open_output();
	off_t size;

	if (output < 0)
		return false;
	launch(&script, &program, dup(output));
	zimbra_scripts_wait(&script, end_ms);
	size = lseek(output, 0, SEEK_CUR);
	scripts->size = (size_t)MIN(MAX(size, 0), ENVIRONMENT_SIZE);
	scripts->text = calloc(scripts->size + 1, 1);
	return script.code == 0 && scripts->text &&
	       pread(output, scripts->text, scripts->size, 0) == size;
}

bool zimbra_scripts_allow_parallel(const struct zimbra_scripts *scripts, char why[ZIMBRA_WHY_SIZE])
{
	unsigned major, minor;

	if (strcasecmp(setting(scripts, "antispam_mysql_enabled"), "true") == 0)
		return zimbra_installed_refuse(why, "the spam filter has a database of its own");
	/* Later versions answer 454, a temporary failure, instead of 535. */
	if (sscanf(setting(scripts, "postfix_release"), "%4u.%4u", &major, &minor) == 2 &&
	    major * 100 + minor < 302)
		return zimbra_installed_refuse(why,
					       "Postfix %u.%u rejects passwords while saslauthd is "
					       "down; install Zimbra's current patch",
					       major, minor);
	return true;
}

bool zimbra_scripts_open(struct zimbra_scripts *scripts, const struct driver_context *context,
			 uint64_t end_ms, char why[ZIMBRA_WHY_SIZE])
{
	*scripts = (struct zimbra_scripts){.context = context};
	if (!read_environment(scripts, end_ms))
		zimbra_installed_refuse(why, "zmlocalconfig failed or timed out");
	else if (!*setting(scripts, "zimbra_server_hostname")) /* zmsetvars succeeds even then */
		zimbra_installed_refuse(why, "zmlocalconfig printed no settings");
	else
		return true;
	zimbra_scripts_close(scripts);
	return false;
}

void zimbra_scripts_close(struct zimbra_scripts *scripts)
{
	free(scripts->text);
	scripts->text = NULL;
}

/* ---- scripts with that environment ---------------------------------------------------------- */

static int prepare(void *data)
{
	const struct zimbra_scripts *scripts = data;

	if (zimbra_control_become_user((void *)scripts->context) != 0)
		return -1;
	for (char *each = scripts->text; (each = next_variable(scripts, each));)
		if (putenv(each) != 0)
			return -1;
	return 0;
}

/* Turns off Java's optimizing compiler, which only costs time in a program as short as zmprov. */
static int prepare_for_zmprov(void *data)
{
	return prepare(data) == 0 ? setenv("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1", 0) : -1;
}

/* These scripts run zmprov while mailboxd is loading. No Java server inherits their environment:
   mailboxd's launcher clears it. */
static bool runs_zmprov(const char *script)
{
	return strcmp(script, zimbra_servers[ZIMBRA_MAILBOXD].script) == 0 ||
	       strcmp(script, zimbra_servers[ZIMBRA_MEMCACHED].script) == 0;
}

void zimbra_scripts_begin(const struct zimbra_scripts *scripts, struct zimbra_script *script,
			  const char *const command[3], const char *cgroup)
{
	char path[CONFIG_PATH_SIZE + 64];
	const char *const argv[] = {path, command[1], command[2], NULL};
	const struct program program = {
		.argv = argv,
		.cgroup = cgroup,
		.prepare = runs_zmprov(command[0]) ? prepare_for_zmprov : prepare,
		.data = (void *)scripts,
	};

	snprintf(path, sizeof(path), "%s/%s", scripts->context->resource->zimbra.directory,
		 command[0]);
	launch(script, &program, open_output());
}

void zimbra_scripts_run(const struct zimbra_scripts *scripts, const char *const command[3],
			uint64_t end_ms)
{
	struct zimbra_script script;

	zimbra_scripts_begin(scripts, &script, command, NULL);
	zimbra_scripts_wait(&script, MIN(end_ms, monotonic_ms() + SHORT_COMMAND_MS));
	if (script.code != 0)
		fprintf(stderr, "%s %s %s: %s\n", command[0], command[1],
			zimbra_control_ended(script.code), script.last_line);
}
