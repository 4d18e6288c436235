/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "mount_users_kernel.h"

#include <fcntl.h>
#include <libmount.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "cleanup.h"
#include "mount_users_loops.h"
#include "mount_users_namespaces.h"
#include "text.h"

static void list_loops(dev_t device, char *text, size_t size)
{
	struct mount_users_loop loops[MOUNT_USERS_LOOPS];
	unsigned count = mount_users_loops(device, loops);

	for (unsigned i = 0; i < count; i++)
		text_join(text, size, "; ",
			  "loop device %s with its backing file there (losetup -d %s)",
			  loops[i].path, loops[i].path);
}

/* ---- kernel tables in which each line starts with a path ------------------------------------ */

bool mount_users_kernel_is_on(const char *escaped, const struct mount_users_place *at)
{
	auto_free char *path = mnt_unmangle(escaped);
	struct statx found;

	return path &&
	       statx(AT_FDCWD, path, AT_STATX_DONT_SYNC, mount_users_place_mask, &found) == 0 &&
	       mount_users_place_has(at, &found);
}

static void list_table(const char *table, const struct mount_users_place *at, char *text,
		       size_t size, const char *what, const char *fix)
{
	auto_fclose FILE *file = fopen(table, "re");
	char line[8192];

	while (file && fgets(line, sizeof(line), file)) {
		if (line[0] != '/')
			continue;
		line[strcspn(line, " \t\n")] = '\0';
		if (mount_users_kernel_is_on(line, at))
			text_join(text, size, "; ", "%s %s (%s)", what, line, fix);
	}
}

void mount_users_kernel_files(const struct mount_users_place *at, bool with_exports, char *text,
			      size_t size)
{
	list_table("/proc/swaps", at, text, size, "swap file", "swapoff");
	if (with_exports)
		list_table("/proc/fs/nfsd/exports", at, text, size, "NFS export", "exportfs -u");
}

/* ---- mount namespaces ----------------------------------------------------------------------- */

/* `unshare --mount=FILE` mounts a namespace over a file, which keeps it when its last process has
   ended. */
static void list_namespaces(dev_t device, bool unmount, char *text, size_t size)
{
	struct libmnt_table *table = mnt_new_table_from_file("/proc/self/mountinfo");
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_FORWARD);
	struct mount_users_namespaces namespaces;
	struct libmnt_fs *fs;

	mount_users_namespaces_begin(&namespaces, device, unmount);
	while (table && iterator && mnt_table_next_fs(table, iterator, &fs) == 0) {
		const char *path = mnt_fs_get_target(fs);

		if (mnt_fs_match_fstype(fs, "nsfs") &&
		    mount_users_namespace(&namespaces, AT_FDCWD, path) ==
			    MOUNT_USERS_NAMESPACE_HOLDS)
			text_join(text, size, "; ", "mount namespace %s (umount %s)", path, path);
	}
	mnt_free_iter(iterator);
	mnt_unref_table(table);
}

void mount_users_kernel(const struct mount_users_place *at, bool unmounted, bool unmount,
			char *text, size_t size)
{
	text[0] = '\0';
	if (unmounted)
		list_namespaces(at->device, unmount, text, size);
	list_loops(at->files, text, size);
	mount_users_kernel_files(at, true, text, size);
}
