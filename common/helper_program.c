/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "helper_program.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

void program_beside(const char *name, char *path, size_t size)
{
	ssize_t length = readlink("/proc/self/exe", path, size - 1);
	char *slash;

	path[length > 0 ? length : 0] = '\0';
	slash = strrchr(path, '/');
	if (slash)
		snprintf(slash + 1, size - (size_t)(slash + 1 - path), "%s", name);
}

void helper_program_path(const char *name, int mode, char path[PATH_MAX])
{
	program_beside(name, path, PATH_MAX);
	if (access(path, mode) != 0)
		snprintf(path, PATH_MAX, ZCSMGR_PROGRAM_DIR "/%s", name);
}
