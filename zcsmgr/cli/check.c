/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verb check: it runs `zcsmgrd --check`, which knows the daemon's default paths. */
#include <errno.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

#include "cli.h"
#include "output.h"
#include "program.h"

#define DAEMON "zcsmgrd"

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
