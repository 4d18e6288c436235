/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "filesystem_space.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#define MIB (1024ull * 1024)
#define GIB (1024ull * MIB)

/* A level is reached when the free space is below both its share and its absolute amount. On a
   large disk a few per cent last for days. */
static const struct {
	unsigned per_mille;
	uint64_t bytes, files;
} limits[] = {
	[SPACE_LOW] = {100, 50 * GIB, 1000000},
	[SPACE_VERY_LOW] = {50, 10 * GIB, 100000},
	[SPACE_NONE] = {5, 64 * MIB, 100},
};

/* Free space is counted in bytes and in inodes. */
struct supply {
	uint64_t all, left;
	bool files;
};

static uint64_t limit_of(const struct supply *supply, enum filesystem_space level)
{
	uint64_t share = supply->all / 1000 * limits[level].per_mille;
	uint64_t most = supply->files ? limits[level].files : limits[level].bytes;

	return share < most ? share : most;
}

static enum filesystem_space level_of(const struct supply *supply, enum filesystem_space before)
{
	for (enum filesystem_space level = SPACE_NONE; level > SPACE_ENOUGH; level--) {
		uint64_t limit = limit_of(supply, level);

		if (supply->left <= (level <= before ? limit + limit / 4 : limit))
			return level;
	}
	return SPACE_ENOUGH;
}

static void explain(const struct supply *supply, enum filesystem_space level, char *text,
		    size_t size)
{
	uint64_t limit = limit_of(supply, level);

	if (level == SPACE_NONE)
		snprintf(text, size, "%s",
			 supply->files ? "no inodes are free" : "no space is left");
	else if (supply->files)
		snprintf(text, size, "fewer than %llu inodes are free", (unsigned long long)limit);
	else if (limit >= GIB)
		snprintf(text, size, "less than %.1f GiB is free", (double)limit / (double)GIB);
	else
		snprintf(text, size, "less than %.1f MiB is free", (double)limit / (double)MIB);
}

static void describe(const char *directory, const struct supply *supply,
		     enum filesystem_space level, char *text, size_t size)
{
	static const char *const states[] = {
		[SPACE_LOW] = "is filling up",
		[SPACE_VERY_LOW] = "is nearly full",
		[SPACE_NONE] = "is full",
	};
	char reason[64];

	explain(supply, level, reason, sizeof(reason));
	snprintf(text, size, "%s %s: %s; delete files, or grow the file system", directory,
		 states[level], reason);
}

enum filesystem_space filesystem_space(const char *directory, const struct statvfs *now,
				       enum filesystem_space before, char *text, size_t size)
{
	/* Space that is reserved for root cannot take mail. df does not count it, either. */
	const struct supply bytes = {
		.all = (uint64_t)(now->f_blocks - now->f_bfree + now->f_bavail) * now->f_frsize,
		.left = (uint64_t)now->f_bavail * now->f_frsize,
	};
	const struct supply files = {.all = now->f_files, .left = now->f_favail, .files = true};
	enum filesystem_space by_bytes = level_of(&bytes, before), by_files = SPACE_ENOUGH;

	if (now->f_files != 0) /* 0: the file system creates inodes as it needs them */
		by_files = level_of(&files, before);
	text[0] = '\0';
	if (by_files > by_bytes)
		describe(directory, &files, by_files, text, size);
	else if (by_bytes != SPACE_ENOUGH)
		describe(directory, &bytes, by_bytes, text, size);
	return by_files > by_bytes ? by_files : by_bytes;
}

void filesystem_report_space(struct driver_context *context, const struct statvfs *now,
			     enum filesystem_space *space)
{
	char text[CONFIG_PATH_SIZE + 128];

	*space = filesystem_space(context->resource->filesystem.directory, now, *space, text,
				  sizeof(text));
	if (text[0])
		driver_say_more(context, "%s", text);
}
