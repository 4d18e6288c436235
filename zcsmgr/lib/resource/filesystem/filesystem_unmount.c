/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "filesystem_unmount.h"

#include <errno.h>
#include <libmount.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "text.h"

enum { DEPTH = 64 }; /* how many levels of mounts below each other are followed */

struct tree {
	struct libmnt_table *table;
	struct filesystem_unmount *work;
};

static struct libmnt_fs *find_id(struct libmnt_table *table, int id)
{
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_FORWARD);
	struct libmnt_fs *found = NULL;
	struct libmnt_fs *fs;

	while (iterator && !found && mnt_table_next_fs(table, iterator, &fs) == 0)
		if (mnt_fs_get_id(fs) == id)
			found = fs;
	mnt_free_iter(iterator);
	return found;
}

static bool is_ours(const struct filesystem_unmount *work, struct libmnt_fs *fs)
{
	return work->mount ? mnt_fs_get_id(fs) == work->mount
			   : mnt_fs_get_devno(fs) == work->device;
}

static bool is_ours_or_below(const struct tree *tree, struct libmnt_fs *fs)
{
	for (unsigned depth = 0; fs && depth < DEPTH; depth++) {
		if (is_ours(tree->work, fs))
			return true;
		fs = find_id(tree->table, mnt_fs_get_parent_id(fs));
	}
	return false;
}

/* Something mounted below ours may be a file system that is also in use elsewhere, such as a
   directory of the root file system. */
static bool is_elsewhere(const struct tree *tree, dev_t device)
{
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_FORWARD);
	bool elsewhere = false;
	struct libmnt_fs *fs;

	while (iterator && !elsewhere && mnt_table_next_fs(tree->table, iterator, &fs) == 0)
		elsewhere = mnt_fs_get_devno(fs) == device && !is_ours_or_below(tree, fs);
	mnt_free_iter(iterator);
	return elsewhere;
}

/* A FUSE server may use the network, or hang. fuseblk is for local disks. */
static bool is_remote(struct libmnt_fs *fs)
{
	const char *type = mnt_fs_get_fstype(fs);

	return mnt_fs_is_netfs(fs) ||
	       (type && (strcmp(type, "fuse") == 0 || strncmp(type, "fuse.", 5) == 0 ||
			 strcmp(type, "ceph") == 0));
}

static void note(struct filesystem_unmount *work, struct libmnt_fs *fs)
{
	const char *source = mnt_fs_get_source(fs), *target = mnt_fs_get_target(fs);

	if (!is_ours(work, fs) || !work->directory || strcmp(target, work->directory) != 0)
		text_join(work->removed, sizeof(work->removed), ", ", "%s on %s",
			  source ? source : "a mount", target);
}

static int unmount(struct tree *tree, struct libmnt_fs *fs)
{
	struct filesystem_unmount *work = tree->work;
	struct libmnt_context *context = mnt_new_context();
	dev_t device = mnt_fs_get_devno(fs);
	int error;
	int rc;

	if (!context)
		return -1;
	mnt_context_set_optsmode(context, MNT_OMODE_NOTAB);
	mnt_context_disable_helpers(context, 1);
	/* Otherwise libmount accesses the directory, which hangs if its server is dead. */
	mnt_context_disable_canonicalize(context, 1);
	mnt_context_enable_lazy(context,
				work->detach || (!is_ours(work, fs) &&
						 (is_remote(fs) || is_elsewhere(tree, device))));
	mnt_context_enable_force(context, work->force);
	mnt_context_set_target(context, mnt_fs_get_target(fs));
	rc = mnt_context_umount(context);
	error = mnt_context_syscall_called(context) ? mnt_context_get_syscall_errno(context) : -rc;
	mnt_free_context(context);
	if (rc == 0) {
		note(work, fs);
		return 0;
	}
	snprintf(work->path, sizeof(work->path), "%s", mnt_fs_get_target(fs));
	work->busy = device;
	work->busy_mount = mnt_fs_get_id(fs);
	errno = error > 0 ? error : EIO;
	return -1;
}

static int unmount_tree(struct tree *tree, struct libmnt_fs *fs, unsigned depth)
{
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_BACKWARD);
	struct libmnt_fs *child;
	int rc = iterator ? 0 : -1;

	while (rc == 0 && depth < DEPTH &&
	       mnt_table_next_child_fs(tree->table, iterator, fs, &child) == 0)
		rc = unmount_tree(tree, child, depth + 1);
	mnt_free_iter(iterator);
	return rc == 0 ? unmount(tree, fs) : -1;
}

int filesystem_unmount(struct filesystem_unmount *work)
{
	struct tree tree = {.work = work};
	struct libmnt_fs *fs;
	int rc = 0;

	work->path[0] = '\0';
	work->busy = 0;
	/* Read the mount table again each time, because one umount may remove several mounts. */
	while (rc == 0) {
		tree.table = mnt_new_table_from_file("/proc/self/mountinfo");
		if (!tree.table) {
			errno = errno ? errno : EIO;
			return -1;
		}
		fs = work->mount ? find_id(tree.table, work->mount)
				 : mnt_table_find_devno(tree.table, work->device, MNT_ITER_FORWARD);
		if (!fs) {
			mnt_unref_table(tree.table);
			return 0;
		}
		rc = unmount_tree(&tree, fs, 0);
		mnt_unref_table(tree.table);
	}
	return -1;
}
