/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verb simulate: executes the helper program of zcsmgr/simulate/. DRBD runs zcsmgr as its
   fence-peer handler, so the simulator is not linked in. */
#include <errno.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

#include "cli.h"
#include "helper_program.h"
#include "output.h"

#define PROGRAM "zcsmgr-simulate"
#define CONFIG	"/etc/zcsmgr/zcsmgr.conf"

enum cli_exit simulate_verb(const struct cli_options *options, char **arguments)
{
	char path[PATH_MAX];
	const char *argv[] = {path,
			      cli_color_name(options),
			      options->json ? "json" : "text",
			      options->all ? "all" : "brief",
			      options->config ? options->config : CONFIG,
			      arguments[1],
			      NULL};

	helper_program_path(PROGRAM, F_OK, path);
	execv(path, (char *const *)argv);
	output_error("cannot run the simulator %s: %s; reinstall the package zcsmgr", path,
		     strerror(errno));
	return CLI_FAILED;
}
