/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verb import: it runs the Python program in zcsmgr/import/. */
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#include "cli.h"
#include "helper_program.h"
#include "output.h"

#define PROGRAM "import/main.py"

enum { TIMEOUT_MS = 60000 };

enum cli_exit import_verb(const struct cli_options *options, char **arguments)
{
	const char *color = cli_color_name(options), *form = options->json ? "json" : "text";
	char path[PATH_MAX], timeout[32];
	/* -B: it leaves no compiled files behind, which no package would remove. */
	const char *argv[] = {"python3", "-EsB", path, color, timeout, form, arguments[1], NULL};

	snprintf(timeout, sizeof(timeout), "%.3f",
		 (double)(options->timeout_ms ? options->timeout_ms : TIMEOUT_MS) / 1000);
	helper_program_path(PROGRAM, R_OK, path);
	if (access(path, R_OK) != 0) {
		output_error("%s is missing; reinstall the package zcsmgr", path);
		return CLI_FAILED;
	}
	execvp(argv[0], (char *const *)argv);
	output_error("`zcsmgr import` needs python3, which is not in PATH; install the "
		     "package python3");
	return CLI_FAILED;
}
