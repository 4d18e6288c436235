/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "saved_trees.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static int is_visible(const struct dirent *entry)
{
	return entry->d_name[0] != '.';
}

static void add(struct saved_trees *trees, int fd, const char *directory, const char *name,
		bool follows_links)
{
	char path[PATH_MAX], contents[NAME_MAX + 16], *line = trees->lines[trees->count];
	struct stat found;
	ssize_t length;

	if (fstatat(fd, name, &found, follows_links ? 0 : AT_SYMLINK_NOFOLLOW) != 0 ||
	    !S_ISDIR(found.st_mode))
		return;
	length = readlinkat(fd, name, path, sizeof(path));
	if (length <= 0 || length > SAVED_LINE_SIZE - 2 || path[0] != '/')
		length = snprintf(path, sizeof(path), "%s/%s", directory, name);
	/* The status advises `rm -r`, so it must never show the beginning of a path. */
	if (length > SAVED_LINE_SIZE - 2)
		return;
	snprintf(contents, sizeof(contents), "%s/tree.json", name);
	line[0] = fstatat(fd, contents, &found, AT_SYMLINK_NOFOLLOW) == 0 ? SAVED_COMPLETE
									  : SAVED_INCOMPLETE;
	memcpy(line + 1, path, (size_t)length);
	trees->count++;
}

void saved_trees_find(struct saved_trees *trees, const char *directory, bool follows_links)
{
	int fd = open(directory, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	struct dirent **entries = NULL;
	struct stat found;
	int count = 0;

	memset(trees, 0, sizeof(*trees));
	if (fd < 0)
		return;
	/* The service's account may own the parent, and must not put advice into the status. */
	if (fstat(fd, &found) == 0 && found.st_uid == geteuid())
		count = scandirat(fd, ".", &entries, is_visible, alphasort);
	for (int i = 0; i < count; i++) {
		if (trees->count < SAVED_TREES)
			add(trees, fd, directory, entries[i]->d_name, follows_links);
		free(entries[i]);
	}
	free(entries);
	close(fd);
}
