/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "filesystem_alias.h"

#include <fcntl.h>
#include <libmount.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "filesystem_mounts.h"

/* ---- paths ---------------------------------------------------------------------------------- */

/* The part of path below directory, ignoring repeated slashes. NULL: path is not in directory. */
static const char *below(const char *path, const char *directory)
{
	for (;;) {
		size_t length;

		path += strspn(path, "/");
		directory += strspn(directory, "/");
		length = strcspn(directory, "/");
		if (length == 0)
			return path;
		if (strcspn(path, "/") != length || strncmp(path, directory, length) != 0)
			return NULL;
		path += length;
		directory += length;
	}
}

static bool is_same_path(const char *one, const char *other)
{
	return below(one, other) && below(other, one);
}

/* The path in "server:/path" or "//server/path"; NULL: the source has neither form. */
static const char *export_of(const char *source)
{
	const char *colon = source ? strstr(source, ":/") : NULL;

	if (colon)
		return colon + 1;
	return source && strncmp(source, "//", 2) == 0 ? strchr(source + 2, '/') : NULL;
}

bool filesystem_is_same_export(const char *one, const char *other)
{
	return export_of(one) && export_of(other) && is_same_path(export_of(one), export_of(other));
}

/* ---- one mount ------------------------------------------------------------------------------ */

/* Whether two paths lead to the same file. */
static bool is_same(const char *one, const char *other)
{
	const int flags = AT_STATX_DONT_SYNC | AT_NO_AUTOMOUNT;
	struct statx a, b;

	return statx(AT_FDCWD, one, flags, STATX_INO, &a) == 0 &&
	       statx(AT_FDCWD, other, flags, STATX_INO, &b) == 0 && a.stx_ino == b.stx_ino &&
	       a.stx_dev_major == b.stx_dev_major && a.stx_dev_minor == b.stx_dev_minor;
}

bool filesystem_has_source(const struct filesystem_config *config, struct libmnt_fs *fs)
{
	struct stat device;

	switch (config_filesystem_source(config)) {
	case FILESYSTEM_DIRECTORY:
		return is_same(config->device, mnt_fs_get_target(fs));
	case FILESYSTEM_NAMED:
		return mnt_fs_streq_srcpath(fs, config->device) ||
		       filesystem_is_same_export(mnt_fs_get_source(fs), config->device);
	case FILESYSTEM_DISK:
		return stat(config->device, &device) == 0 &&
		       filesystem_is_on_device(fs, device.st_rdev);
	}
	return false;
}

/* All exports of one file system of an NFS server have the same device, and "/" as their root. Only
   the source says which directory a mount shows. */
static bool shows_our_files(const struct filesystem_identity *ours, struct libmnt_fs *fs)
{
	const char *export = export_of(mnt_fs_get_source(fs)), *root = mnt_fs_get_root(fs);

	return mnt_fs_get_devno(fs) == ours->device && root && below(root, ours->root) &&
	       (!export || !export_of(ours->source) || below(export, export_of(ours->source)));
}

/* The number after "shared:" or "master:"; 0: none. */
static long group_of(struct libmnt_fs *fs, const char *tag)
{
	const char *fields = mnt_fs_get_optional_fields(fs);
	const char *found = fields ? strstr(fields, tag) : NULL;

	return found ? strtol(found + strlen(tag), NULL, 10) : 0;
}

static bool is_in_group(struct libmnt_fs *fs, long group)
{
	return group != 0 && (group_of(fs, "shared:") == group || group_of(fs, "master:") == group);
}

/* The directory that a mount covers. It is the same for all mounts that were propagated from one
   mount, whichever path leads there. */
struct mount_point {
	dev_t device; /* 0: not known */
	char path[PATH_MAX];
};

static void find_mount_point(struct libmnt_table *table, struct libmnt_fs *fs,
			     struct mount_point *point)
{
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_FORWARD);
	struct libmnt_fs *parent;

	point->device = 0;
	while (iterator && mnt_table_next_fs(table, iterator, &parent) == 0) {
		const char *rest;

		if (mnt_fs_get_id(parent) != mnt_fs_get_parent_id(fs))
			continue;
		rest = below(mnt_fs_get_target(fs), mnt_fs_get_target(parent));
		point->device = rest ? mnt_fs_get_devno(parent) : 0;
		snprintf(point->path, sizeof(point->path), "%s/%s", mnt_fs_get_root(parent),
			 rest ? rest : "");
	}
	mnt_free_iter(iterator);
}

/* Whether fs, of table, is the mount `known` of the daemon's namespace, or was inherited from it.
 */
static bool is_at_place_of(const struct filesystem_reference *reference, struct libmnt_fs *known,
			   struct libmnt_table *table, struct libmnt_fs *fs)
{
	struct mount_point one, other;

	if (strcmp(mnt_fs_get_target(known), mnt_fs_get_target(fs)) == 0)
		return true;
	find_mount_point(reference->table, known, &one);
	find_mount_point(table, fs, &other);
	return one.device != 0 && one.device == other.device && is_same_path(one.path, other.path);
}

/* ---- unrelated mounts ----------------------------------------------------------------------- */

static bool is_source(const struct filesystem_config *config, struct libmnt_fs *fs)
{
	const char *target = mnt_fs_get_target(fs);

	return config_filesystem_source(config) == FILESYSTEM_DIRECTORY &&
	       (below(target, config->device) || below(config->device, target));
}

static bool is_other_resource(struct libmnt_fs *fs)
{
	struct filesystem_config other = {0};

	snprintf(other.directory, sizeof(other.directory), "%s", mnt_fs_get_target(fs));
	return filesystem_device_remembered(&other) == mnt_fs_get_devno(fs);
}

/* A bind mount joins the peer group of the mount that it is made from. A new mount gets its own. */
static bool has_own_group(struct libmnt_fs *ours, struct libmnt_fs *fs)
{
	long group = group_of(ours, "shared:");

	return group != 0 && group_of(fs, "shared:") != 0 && !is_in_group(fs, group);
}

/* Whether fs is an unrelated mount of the daemon's namespace, or comes from one. */
static bool is_unrelated(const struct filesystem_reference *reference, struct libmnt_table *table,
			 struct libmnt_fs *fs)
{
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_FORWARD);
	long our_group = group_of(reference->ours, "shared:");
	bool older = true, found = !iterator; /* mountinfo is in the order of mounting */
	struct libmnt_fs *each;

	while (!found && mnt_table_next_fs(reference->table, iterator, &each) == 0) {
		long group = group_of(each, "shared:");

		older = older && each != reference->ours;
		if (!shows_our_files(&reference->identity, each) ||
		    strcmp(mnt_fs_get_target(each), reference->directory) == 0)
			continue;
		if (older || is_source(reference->config, each) || is_other_resource(each) ||
		    has_own_group(reference->ours, each))
			found = is_at_place_of(reference, each, table, fs) ||
				(group != our_group && is_in_group(fs, group));
	}
	mnt_free_iter(iterator);
	return found;
}

bool filesystem_is_alias(const struct filesystem_reference *reference, struct libmnt_table *table,
			 struct libmnt_fs *fs, bool older)
{
	if (!shows_our_files(&reference->identity, fs))
		return false;
	if (strcmp(mnt_fs_get_target(fs), reference->directory) == 0)
		return true;
	/* Without our mount there is nothing to compare with. */
	if (!reference->ours)
		return false;
	if (is_at_place_of(reference, reference->ours, table, fs))
		return true;
	if (is_source(reference->config, fs) || is_unrelated(reference, table, fs))
		return false;
	/* The peer group of a bind mount is also that of its source. */
	return !older || (config_filesystem_source(reference->config) != FILESYSTEM_DIRECTORY &&
			  is_in_group(fs, group_of(reference->ours, "shared:")));
}
