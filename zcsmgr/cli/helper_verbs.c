/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verbs that execute another program: check, import, simulate, and setup with its siblings. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli.h"
#include "helper_program.h"
#include "output.h"

#define DAEMON	  "zcsmgrd"
#define SETUP	  "setup/main.py"
#define SIMULATOR "zcsmgr-simulate"
#define CONFIG	  "/etc/zcsmgr/zcsmgr.conf"

enum { IMPORT_MS = 60000, PYTHON_ARGUMENTS = 128 };

static const char *color_name(const struct cli_options *options)
{
	static const char *const names[] = {"auto", "always", "never"}; /* by enum cli_color */

	return names[options->color];
}

/* Runs `zcsmgrd --check`, which knows the daemon's default paths. */
enum cli_exit check_verb(const struct cli_options *options, char **arguments)
{
	const char *argv[8] = {DAEMON, "--check"};
	char path[PATH_MAX];
	unsigned count = 2;

	(void)arguments;
	if (options->config) {
		argv[count++] = "--config";
		argv[count++] = options->config;
	}
	if (options->socket) {
		argv[count++] = "--socket";
		argv[count++] = options->socket;
	}
	if (options->json)
		argv[count] = "--json";
	else if (!options->all)
		argv[count] = "--brief";
	program_beside(DAEMON, path, sizeof(path)); /* of the same build */
	if (access(path, X_OK) == 0)
		execv(path, (char *const *)argv);
	else
		execvp(DAEMON, (char *const *)argv);
	output_error("cannot run " DAEMON
		     " (%s): not found next to zcsmgr or in PATH; reinstall the package zcsmgr",
		     strerror(errno));
	return CLI_FAILED;
}

/* Executes the Python program in zcsmgr/admin/, which calls this command in turn. `arguments`
   begins with the verb, and ends with NULL. */
static enum cli_exit run_python(const char *const *arguments)
{
	const char *verb = arguments[0];
	char path[PATH_MAX], self[PATH_MAX];
	/* -B: it leaves no compiled files behind, which no package would remove. */
	const char *argv[PYTHON_ARGUMENTS] = {"python3", "-EsB", path, self};

	for (unsigned count = 4; *arguments; arguments++) {
		if (count == PYTHON_ARGUMENTS - 1) {
			output_error("too many arguments; see `zcsmgr %s --help`", verb);
			return CLI_USAGE;
		}
		argv[count++] = *arguments;
	}
	program_beside("zcsmgr", self, sizeof(self));
	helper_program_path(SETUP, R_OK, path);
	if (access(path, R_OK) != 0) {
		output_error("%s is missing; reinstall the package zcsmgr", path);
		return CLI_FAILED;
	}
	execvp(argv[0], (char *const *)argv);
	output_error("`zcsmgr %s` needs python3, which is not in PATH; install the package python3",
		     verb);
	return CLI_FAILED;
}

enum cli_exit import_verb(const struct cli_options *options, char **arguments)
{
	char timeout[32];
	const char *form = options->json ? "json" : "text";
	const char *parsed[] = {arguments[0], color_name(options), timeout,
				form,	      arguments[1],	   NULL};

	snprintf(timeout, sizeof(timeout), "%.3f",
		 (double)(options->timeout_ms ? options->timeout_ms : IMPORT_MS) / 1000);
	return run_python(parsed);
}

enum cli_exit setup_program_verb(const struct cli_options *options, char **arguments)
{
	(void)options;
	return run_python((const char *const *)arguments);
}

/* Runs the program in zcsmgr/simulator/. DRBD runs zcsmgr as its fence-peer handler, so the
   simulator is not linked in. */
enum cli_exit simulate_verb(const struct cli_options *options, char **arguments)
{
	char path[PATH_MAX];
	const char *argv[] = {path,
			      color_name(options),
			      options->json ? "json" : "text",
			      options->all ? "all" : "brief",
			      options->config ? options->config : CONFIG,
			      arguments[1],
			      NULL};

	helper_program_path(SIMULATOR, F_OK, path);
	execv(path, (char *const *)argv);
	output_error("cannot run the simulator %s: %s; reinstall the package zcsmgr", path,
		     strerror(errno));
	return CLI_FAILED;
}

enum cli_exit internal_query(char **argv)
{
	static char option[] = "--query", path[PATH_MAX];

	helper_program_path("zcsmgr-check", X_OK, path);
	argv[0] = path;
	argv[1] = option;
	execv(path, argv);
	output_error("cannot run %s: %s; reinstall the package zcsmgr", path, strerror(errno));
	return CLI_FAILED;
}
