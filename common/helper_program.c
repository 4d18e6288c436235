/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "helper_program.h"

#include <stdio.h>
#include <unistd.h>

#include "program.h"

void helper_program_path(const char *name, int mode, char path[PATH_MAX])
{
	program_beside(name, path, PATH_MAX);
	if (access(path, mode) != 0)
		snprintf(path, PATH_MAX, ZCSMGR_PROGRAM_DIR "/%s", name);
}
