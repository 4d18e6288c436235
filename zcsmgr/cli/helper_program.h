/* SPDX-License-Identifier: GPL-2.0-or-later */
/* For the verbs that execute a helper program. */
#ifndef ZCSMGR_HELPER_PROGRAM_H
#define ZCSMGR_HELPER_PROGRAM_H

#include <limits.h>

#include "cli.h"

/* The file beside this program, which is of the same build, if access(2) grants that mode.
   Otherwise the installed one, which may be missing. */
void helper_program_path(const char *name, int mode, char path[PATH_MAX]);
/* The value of --color, as an argument for the helper program. */
const char *helper_program_color(const struct cli_options *options);

#endif
