/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "host_same_files.h"

#include <endian.h>
#include <fcntl.h>
#include <glob.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "cleanup.h"

enum { BLOCK_SIZE = 4096, BLOCKS = 4096 }; /* of a file beyond 16 MiB, only the size counts */

/* Each block is hashed together with the digest so far. False: the file cannot be read. */
static bool add_content(const struct host_key *key, int place, uint64_t *digest)
{
	struct {
		uint64_t before;
		char bytes[BLOCK_SIZE];
	} block;
	char path[32];
	size_t size;
	auto_fclose FILE *file = NULL;

	snprintf(path, sizeof(path), "/proc/self/fd/%d", place);
	file = fopen(path, "re");
	if (!file)
		return false;
	for (unsigned i = 0; i < BLOCKS && (size = fread(block.bytes, 1, BLOCK_SIZE, file)) > 0;
	     i++) {
		block.before = htole64(*digest);
		*digest = host_digest(key, &block, sizeof(block.before) + size);
	}
	return !ferror(file);
}

/* O_PATH does not open the file. A link might lead to a device, such as the watchdog. */
static void add_file(const struct host_key *key, const char *path, struct host_same_files *found)
{
	auto_close int place = open(path, O_PATH | O_CLOEXEC);
	uint64_t digest = host_digest(key, path, strlen(path));
	struct stat status;

	if (place < 0)
		return;
	if (fstat(place, &status) != 0 || !S_ISREG(status.st_mode))
		return;
	if (!key->secret && !(status.st_mode & S_IROTH)) {
		found->secret++;
	} else if (add_content(key, place, &digest)) {
		found->files.sum += digest + (uint64_t)status.st_size;
		found->files.count++;
	} else {
		found->unreadable++;
	}
}

struct host_same_files host_same_files_read(const struct host_key *key, const char *pattern)
{
	struct host_same_files found = {0};
	glob_t paths;

	if (glob(pattern, GLOB_NOSORT, NULL, &paths) == 0)
		for (size_t i = 0; i < paths.gl_pathc; i++)
			add_file(key, paths.gl_pathv[i], &found);
	globfree(&paths);
	return found;
}
