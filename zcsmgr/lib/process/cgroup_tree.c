/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cgroup_tree.h"

#include <dirent.h>
#include <errno.h>
#include <libmount/libmount.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cleanup.h"

enum { NEW_TRIES = 1000 };

/* As /proc names them. */
static const struct hierarchy {
	const char *name;	/* for messages */
	const char *type;	/* of the mount */
	const char *option;	/* of the mount; NULL: any */
	const char *controller; /* in /proc/PID/cgroup */
} hierarchies[CGROUP_HIERARCHIES] = {
	[CGROUP_VERSION_2] = {"cgroup version 2", "cgroup2", NULL, ""},
	[CGROUP_OF_SYSTEMD] = {"cgroup name=systemd", "cgroup", "name=systemd", "name=systemd"},
};

/* ---- finding BASE --------------------------------------------------------------------------- */

/* The path of the line "NUMBER:CONTROLLER:/PATH". */
static int own_path(const char *self, const char *controller, char *path, size_t size)
{
	auto_fclose FILE *file = fopen(self, "re");
	char line[CGROUP_PATH_SIZE + 32];
	int found = -1;

	if (!file)
		return -1;
	while (found != 0 && fgets(line, sizeof(line), file)) {
		char *rest = line, *end = strchr(line, '\n'), *name;

		strsep(&rest, ":");
		name = strsep(&rest, ":");
		if (!end || !rest || *rest != '/' || strcmp(name, controller) != 0)
			continue;
		*end = '\0';
		found = cgroup_join(path, size, "", rest + 1);
	}
	return found;
}

static bool is_of(struct libmnt_fs *fs, const struct hierarchy *hierarchy)
{
	const char *type = mnt_fs_get_fstype(fs);

	return type && strcmp(type, hierarchy->type) == 0 &&
	       (!hierarchy->option ||
		mnt_match_options(mnt_fs_get_fs_options(fs), hierarchy->option) == 1);
}

/* Where a hierarchy is mounted, and which part of it: of several mounts the latest, since it
   hides earlier ones. */
static int mounted_at(const char *mountinfo, const struct hierarchy *hierarchy, char *target,
		      size_t target_size, char *root, size_t root_size)
{
	struct libmnt_table *table = mnt_new_table_from_file(mountinfo);
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_BACKWARD);
	struct libmnt_fs *fs;
	int found = -1;

	while (table && iterator && found != 0 && mnt_table_next_fs(table, iterator, &fs) == 0) {
		if (!is_of(fs, hierarchy))
			continue;
		snprintf(target, target_size, "%s", mnt_fs_get_target(fs));
		snprintf(root, root_size, "%s", mnt_fs_get_root(fs) ? mnt_fs_get_root(fs) : "/");
		found = 0;
	}
	mnt_free_iter(iterator);
	mnt_unref_table(table);
	return found;
}

/* Cuts a path like ".../service-NAME/children/7" to the "..." at its beginning. */
static void cut_to_base(char *path)
{
	char *at = path;

	while ((at = strstr(at, "/service-")) != NULL) {
		char *below = strchr(at + 1, '/');

		if (!below)
			return;
		if (strcmp(below, "/payload") == 0 || strncmp(below, "/payload/", 9) == 0 ||
		    strcmp(below, "/children") == 0 || strncmp(below, "/children/", 10) == 0) {
			*at = '\0';
			return;
		}
		at = below;
	}
}

int cgroup_tree_find(enum cgroup_hierarchy number, const char *mountinfo, const char *self,
		     char *base, size_t base_size, char *why, size_t why_size)
{
	const struct hierarchy *hierarchy = &hierarchies[number];
	char target[CGROUP_PATH_SIZE], root[CGROUP_PATH_SIZE], own[CGROUP_PATH_SIZE];
	const char *below = own;
	size_t root_length;

	if (mounted_at(mountinfo, hierarchy, target, sizeof(target), root, sizeof(root)) != 0) {
		snprintf(why, why_size, "%s is not mounted", hierarchy->name);
		return -1;
	}
	if (own_path(self, hierarchy->controller, own, sizeof(own)) != 0) {
		snprintf(why, why_size, "%s lists no cgroup in %s", self, hierarchy->name);
		return -1;
	}
	if (strstr(own, "/..")) {
		snprintf(why, why_size, "the daemon's cgroup %s is outside its namespace", own);
		return -1;
	}
	root_length = strlen(root);
	/* In a container without a cgroup namespace only a part of the hierarchy is mounted. */
	if (root_length > 1 && strncmp(own, root, root_length) == 0 &&
	    (own[root_length] == '/' || own[root_length] == '\0'))
		below = own + root_length;
	cut_to_base(own);
	if (below > own + strlen(own))
		below = "";
	if (strcmp(below, "/") == 0)
		below = "";
	if (snprintf(base, base_size, "%s%s", target, below) >= (int)base_size) {
		snprintf(why, why_size, "the path of the daemon's cgroup is too long");
		return -1;
	}
	return 0;
}

/* Lets a child enter path and end at once. 0, or -1 with errno. The daemon has threads, so the
   child makes only async-signal-safe calls. */
static int try_to_enter(const char *path)
{
	int procs = cgroup_open_procs(path), status = 0;
	pid_t pid = procs < 0 ? -1 : fork();

	if (pid == 0)
		_exit(write(procs, "0", 1) == 1 ? 0 : errno);
	while (pid > 0 && waitpid(pid, &status, 0) < 0 && errno == EINTR)
		;
	if (procs >= 0)
		close(procs);
	if (pid > 0)
		errno = WIFEXITED(status) ? WEXITSTATUS(status) : EINTR;
	return pid > 0 && status == 0 ? 0 : -1;
}

/* Whether children can get cgroups of their own below base. */
static int try_base(const char *base, char *why, size_t why_size)
{
	char trial[CGROUP_PATH_SIZE];
	int error;

	/* If the daemon stayed in a cgroup of one of its services, it would be killed together
	   with that service's children. */
	if (cgroup_enter(base) != 0) {
		snprintf(why, why_size, "cannot enter %s: %s", base, strerror(errno));
		return -1;
	}
	if (cgroup_tree_make(trial, sizeof(trial), base, "fencing", NULL) != 0 ||
	    cgroup_tree_make_new(trial, sizeof(trial), trial) != 0) {
		snprintf(why, why_size,
			 "cannot create a cgroup in %s: %s; the unit needs Delegate=yes", base,
			 strerror(errno));
		return -1;
	}
	error = try_to_enter(trial) == 0 ? 0 : errno;
	rmdir(trial);
	if (error != 0)
		snprintf(why, why_size, "cannot move a process into %s: %s", trial,
			 strerror(error));
	return error == 0 ? 0 : -1;
}

/* Finds the first hierarchy for whose BASE use() returns 0. why has the errors of the others. */
static int find_usable(int (*use)(const char *base, char *why, size_t why_size), char *base,
		       size_t base_size, char *why, size_t why_size)
{
	size_t length = 0;

	for (int i = 0; i < CGROUP_HIERARCHIES && length < why_size; i++) {
		if (i > 0)
			length += (size_t)snprintf(why + length, why_size - length, "; ");
		if (length < why_size &&
		    cgroup_tree_find((enum cgroup_hierarchy)i, "/proc/self/mountinfo",
				     "/proc/self/cgroup", base, base_size, why + length,
				     why_size - length) == 0 &&
		    use(base, why + length, why_size - length) == 0)
			return 0;
		length = strlen(why);
	}
	return -1;
}

int cgroup_tree_open(char *base, size_t base_size, char *why, size_t why_size)
{
	return find_usable(try_base, base, base_size, why, why_size);
}

static int is_writable(const char *base, char *why, size_t why_size)
{
	if (access(base, W_OK) == 0)
		return 0;
	snprintf(why, why_size, "%s: %s", base, strerror(errno));
	return -1;
}

int cgroup_tree_look(char *why, size_t why_size)
{
	char base[CGROUP_PATH_SIZE];

	return find_usable(is_writable, base, sizeof(base), why, why_size);
}

/* ---- creating and removing cgroups ---------------------------------------------------------- */

static int make(const char *path)
{
	return mkdir(path, 0755) == 0 || errno == EEXIST ? 0 : -1;
}

int cgroup_tree_make(char *path, size_t path_size, const char *base, const char *a, const char *b)
{
	char above[CGROUP_PATH_SIZE];

	if (cgroup_join(above, sizeof(above), base, a) != 0 || make(above) != 0)
		return -1;
	if (!b)
		return snprintf(path, path_size, "%s", above) < (int)path_size ? 0 : -1;
	return cgroup_join(path, path_size, above, b) == 0 && make(path) == 0 ? 0 : -1;
}

int cgroup_tree_make_new(char *path, size_t path_size, const char *parent)
{
	char above[CGROUP_PATH_SIZE], name[32];

	snprintf(above, sizeof(above), "%s", parent); /* path may be the same */
	for (unsigned i = 1; i <= NEW_TRIES; i++) {
		snprintf(name, sizeof(name), "%u", i);
		if (cgroup_join(path, path_size, above, name) != 0)
			return -1;
		if (mkdir(path, 0755) == 0)
			return 0;
		if (errno != EEXIST)
			return -1;
	}
	errno = ENOSPC;
	return -1;
}

bool cgroup_tree_remove(const char *path)
{
	return rmdir(path) == 0 || errno == ENOENT || cgroup_first(path) == 0;
}

bool cgroup_tree_sweep(const char *path, bool (*keep)(const char *cgroup, void *data), void *data)
{
	auto_closedir DIR *directory = opendir(path);
	char below[CGROUP_PATH_SIZE];
	struct dirent *entry;
	bool clean = true;

	while (directory && (entry = readdir(directory)) != NULL) {
		if (entry->d_type != DT_DIR || entry->d_name[0] == '.' ||
		    cgroup_join(below, sizeof(below), path, entry->d_name) != 0 ||
		    keep(below, data))
			continue;
		if (cgroup_tree_remove(below))
			continue;
		cgroup_kill(below);
		clean = false;
	}
	return clean;
}
