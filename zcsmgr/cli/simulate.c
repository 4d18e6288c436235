/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verb simulate: executes the helper program of zcsmgr/simulate/. DRBD runs zcsmgr as its
   fence-peer handler, so the simulator is not linked in. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli.h"
#include "output.h"
#include "program.h"

#define PROGRAM "zcsmgr-simulate"
#define CONFIG	"/etc/zcsmgr/zcsmgr.conf"

enum cli_exit simulate_verb(const struct cli_options *options, char **arguments)
{
	static const char *const colors[] = {"auto", "always", "never"}; /* by enum cli_color */
	char path[PATH_MAX];
	const char *argv[] = {path,
			      colors[options->color],
			      options->json ? "json" : "text",
			      options->all ? "all" : "brief",
			      options->config ? options->config : CONFIG,
			      arguments[1],
			      NULL};

	program_beside(PROGRAM, path, sizeof(path)); /* of the same build */
	if (access(path, F_OK) != 0)
		snprintf(path, sizeof(path), ZCSMGR_PROGRAM_DIR "/" PROGRAM);
	execv(path, (char *const *)argv);
	output_error("cannot run the simulator %s: %s; reinstall the package zcsmgr", path,
		     strerror(errno));
	return CLI_FAILED;
}
