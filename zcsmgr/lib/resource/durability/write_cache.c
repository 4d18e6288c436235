/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "write_cache.h"

#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "proc.h"
#include "text.h"
#include "validate_inputs.h"

enum { LAYERS = 8 };

/* folder is that of a device in sysfs. */
static bool is_volatile_disk(const char *folder)
{
	char pattern[PATH_MAX], mode[32];
	glob_t below;
	bool is_stacked;

	/* DRBD always claims a cache, whatever is below it. */
	snprintf(pattern, sizeof(pattern), "%s/slaves/*", folder);
	is_stacked = glob(pattern, 0, NULL, &below) == 0;
	globfree(&below);
	if (is_stacked)
		return false;
	/* A partition has no queue of its own. */
	validate_inputs_add("%s/queue/write_cache", folder);
	validate_inputs_add("%s/../queue/write_cache", folder);
	return (proc_kernel_line(mode, sizeof(mode), "%s/queue/write_cache", folder) ||
		proc_kernel_line(mode, sizeof(mode), "%s/../queue/write_cache", folder)) &&
	       strcmp(mode, "write back") == 0;
}

bool write_cache_is_volatile(const char *device)
{
	char pattern[64 + LAYERS * sizeof("/slaves/*")];
	struct stat found;
	bool is_volatile = false;

	if (stat(device, &found) != 0 || !S_ISBLK(found.st_mode))
		return false;
	snprintf(pattern, sizeof(pattern), "/sys/dev/block/%u:%u", major(found.st_rdev),
		 minor(found.st_rdev));
	for (int layer = 0; layer < LAYERS; layer++) {
		glob_t folders = {0};

		glob(pattern, 0, NULL, &folders);
		for (size_t i = 0; i < folders.gl_pathc; i++)
			is_volatile |= is_volatile_disk(folders.gl_pathv[i]);
		globfree(&folders);
		text_append(pattern, sizeof(pattern), "/slaves/*");
	}
	return is_volatile;
}
