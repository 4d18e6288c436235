/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Turns a pattern of validate_inputs.h into the directories that inotify must watch for it. */
#include <fnmatch.h>
#include <glob.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "check_subjects.h"

static void add_pair(json_t *inputs, const char *directory, const char *name)
{
	char real[PATH_MAX];
	json_t *names;
	size_t index;
	json_t *known;

	if (!realpath(*directory ? directory : "/", real))
		return;
	if (!json_object_get(inputs, real))
		json_object_set_new(inputs, real, json_array());
	names = json_object_get(inputs, real);
	json_array_foreach(names, index, known) {
		if (strcmp(json_string_value(known), name) == 0 ||
		    fnmatch(json_string_value(known), name, 0) == 0)
			return;
	}
	json_array_append_new(names, json_string(name));
}

static bool is_directory(const char *path)
{
	struct stat found;

	return stat(path, &found) == 0 && S_ISDIR(found.st_mode);
}

/* Adds the name in each directory that matches the pattern. */
static void add_in_each(json_t *inputs, const char *pattern, const char *name)
{
	glob_t matches = {0};

	glob(*pattern ? pattern : "/", 0, NULL, &matches);
	for (size_t i = 0; i < matches.gl_pathc; i++)
		if (is_directory(matches.gl_pathv[i]))
			add_pair(inputs, matches.gl_pathv[i], name);
	globfree(&matches);
}

/* Besides the last name, each directory on the way counts that may yet appear. */
static void add_levels(json_t *inputs, const char *pattern)
{
	for (const char *slash = pattern; *slash == '/'; slash = strchrnul(slash + 1, '/')) {
		const char *end = strchrnul(slash + 1, '/');
		char parent[PATH_MAX], path[PATH_MAX];

		snprintf(parent, sizeof(parent), "%.*s", (int)(slash - pattern), pattern);
		snprintf(path, sizeof(path), "%.*s", (int)(end - pattern), pattern);
		if (!*end || !is_directory(path))
			add_in_each(inputs, parent, strrchr(path, '/') + 1);
	}
}

void check_inputs_add(json_t *inputs, const char *pattern)
{
	char target[PATH_MAX];

	add_levels(inputs, pattern);
	if (realpath(pattern, target))
		add_levels(inputs, target); /* of a symbolic link */
}
