/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resident.h"

#include <inttypes.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

struct mapping {
	uintptr_t begin, end;
	bool is_read_only_file;
};

/* The first line of a mapping in smaps: "BEGIN-END r-xp OFFSET MAJOR:MINOR INODE PATH". */
static bool parse_mapping(const char *line, struct mapping *mapping)
{
	uintptr_t begin, end;
	char access[5];
	uint64_t inode;

	if (sscanf(line, "%" SCNxPTR "-%" SCNxPTR " %4s %*x %*s %" SCNu64, &begin, &end, access,
		   &inode) != 4)
		return false;
	*mapping = (struct mapping){
		.begin = begin,
		.end = end,
		.is_read_only_file =
			inode != 0 && (strcmp(access, "r--p") == 0 || strcmp(access, "r-xp") == 0),
	};
	return true;
}

/* A read-only mapping may have been written to: relocations, and a debugger's breakpoints. Such
   pages count as anonymous, and dropping them would undo the writes. */
static bool says_unmodified(const char *line)
{
	unsigned long anonymous_kb;

	return sscanf(line, "Anonymous: %lu", &anonymous_kb) == 1 && anonymous_kb == 0;
}

void resident_shrink(void)
{
	FILE *smaps = fopen("/proc/self/smaps", "re");
	struct mapping mapping = {0};
	char *line = NULL;
	size_t size = 0;

	if (!smaps)
		return;
	while (getline(&line, &size, smaps) > 0)
		if (!parse_mapping(line, &mapping) && mapping.is_read_only_file &&
		    says_unmodified(line))
			madvise((void *)mapping.begin, mapping.end - mapping.begin, MADV_DONTNEED);
	free(line);
	fclose(smaps);
}
