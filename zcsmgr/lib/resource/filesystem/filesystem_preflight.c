/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "filesystem_preflight.h"

#include <libmount.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common_preflight.h"
#include "filesystem.h"
#include "filesystem_shared.h"
#include "filesystem_users.h"
#include "forked.h"
#include "mount_users_kernel.h"
#include "mount_users_loops.h"
#include "text.h"

enum { FROZEN_MS = 3000 }; /* a freeze for a snapshot is shorter */

/* Each function that takes this returns whether it has found an obstacle. If so, context->text
   names the obstacle. */
struct search {
	struct driver_context *context;
	struct filesystem_state state;
	struct libmnt_table *mounts; /* of this mount namespace */
};

/* Whether the stack has a unit or an agent, such as an NFS server. Its stop may remove exports and
   loop devices, and close the sockets that systemd holds. */
static bool has_unknown_stops(const struct service_config *service)
{
	config_each_resource(resource, service, RESOURCE_OCF)
		if (!config_updates_dns(resource))
			return true;
	return config_next_resource(service, RESOURCE_SYSTEMD, NULL) != NULL;
}

/* Whether the device is mounted on or below one of the stack's mount points. */
static bool is_mounted_in_stack(const struct search *search, dev_t device)
{
	struct libmnt_fs *fs = mnt_table_find_devno(search->mounts, device, MNT_ITER_FORWARD);

	return fs && (config_is_on_storage(search->context->service, mnt_fs_get_target(fs)) ||
		      config_lies_in(mnt_fs_get_target(fs), search->state.directory));
}

/* ---- a freeze ------------------------------------------------------------------------------- */

/* The test of filesystem_freeze.c. If it blocks, this child exits only after the thaw. */
static void wait_for_thaw(void *directory)
{
	if (chdir(directory) == 0)
		rmdir(".zcsmgr-freeze-test");
}

static bool is_frozen(struct search *search)
{
	char *directory = search->state.directory;
	struct forked child = forked_start(wait_for_thaw, directory, 0);

	if (forked_await(&child, directory, 0, FROZEN_MS) || child.pid == 0)
		return false;
	driver_say(search->context,
		   "%s is frozen or hung, so the stop would hang; unless a backup is taking its "
		   "snapshot, run `fsfreeze -u %s`",
		   directory, text_shell_word(directory));
	return true;
}

/* ---- users in the kernel -------------------------------------------------------------------- */

static bool has_swap_or_export(struct search *search)
{
	char users[FILESYSTEM_USERS_SIZE] = "";

	mount_users_kernel_files(&search->state.at, !has_unknown_stops(search->context->service),
				 users, sizeof(users));
	if (users[0])
		driver_say(search->context, "the unmount would fail; first remove %s", users);
	return users[0] != '\0';
}

/* The stop unmounts a loop device, but kills its users only if it is mounted in the stack. */
static bool is_loop_busy(const struct search *search, const struct mount_users_loop *loop)
{
	const struct mount_users_place at = mount_users_place_of(loop->device);
	struct mount_users users = {0};

	if (is_mounted_in_stack(search, loop->device))
		return false;
	if (mnt_table_find_devno(search->mounts, loop->device, MNT_ITER_FORWARD))
		mount_users_signal(&at, false, 0, &users);
	else if (mount_users_loop_is_claimed(loop))
		return true;
	else
		mount_users_open(loop->path, &users);
	return users.count > 0;
}

static bool has_busy_loop(struct search *search)
{
	struct mount_users_loop loops[MOUNT_USERS_LOOPS];
	unsigned count = mount_users_loops(search->state.at.files, loops);

	if (has_unknown_stops(search->context->service))
		return false;
	for (unsigned i = 0; i < count; i++) {
		if (!is_loop_busy(search, &loops[i]))
			continue;
		driver_say(search->context,
			   "loop device %s is in use and backed by this file system, so the stop "
			   "would fail; stop what uses it, then run `losetup -d %s`",
			   loops[i].path, loops[i].path);
		return true;
	}
	return false;
}

/* ---- overlays ------------------------------------------------------------------------------- */

/* The layers are the only paths among the options: "lowerdir=/a:/b,upperdir=/c". */
static bool has_layer_on(struct libmnt_fs *overlay, const struct mount_users_place *at)
{
	char *options = mnt_fs_strdup_options(overlay), *rest = options;
	const char *word;
	bool found = false;

	while (!found && (word = strsep(&rest, ",=:")))
		found = word[0] == '/' && mount_users_kernel_is_on(word, at);
	free(options);
	return found;
}

/* Searches the mount namespace of one process. */
static bool has_overlay_in(struct search *search, pid_t pid, bool is_our_namespace)
{
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_FORWARD);
	char path[48], enter[48] = "";
	struct libmnt_table *table;
	struct libmnt_fs *fs;
	bool found = false;

	snprintf(path, sizeof(path), "/proc/%d/mountinfo", pid);
	table = mnt_new_table_from_file(path);
	while (!found && table && iterator && mnt_table_next_fs(table, iterator, &fs) == 0)
		found = mnt_fs_match_fstype(fs, "overlay") && has_layer_on(fs, &search->state.at) &&
			!is_mounted_in_stack(search, mnt_fs_get_devno(fs));
	if (!is_our_namespace)
		snprintf(enter, sizeof(enter), "nsenter -t %d -m ", pid);
	if (found)
		driver_say(search->context,
			   "an overlay has a layer on this file system, so the stop would fail; "
			   "stop the container that uses it, or run `%sumount %s`",
			   enter, text_shell_word(mnt_fs_get_target(fs)));
	mnt_free_iter(iterator);
	mnt_unref_table(table);
	return found;
}

/* Returns the inode of a process's mount namespace, or 0. */
static ino_t namespace_of(pid_t pid)
{
	struct stat found;
	char path[48];

	snprintf(path, sizeof(path), "/proc/%d/ns/mnt", pid);
	return stat(path, &found) == 0 ? found.st_ino : 0;
}

/* An overlay keeps its layers in use even after the file system has been unmounted everywhere. */
static bool has_overlay(struct search *search)
{
	ino_t ours = namespace_of(getpid()), previous = ours;
	pid_t pid;

	if (has_overlay_in(search, getpid(), true))
		return true;
	proc_each(pid) {
		ino_t namespace = namespace_of(pid);

		if (namespace != ours && namespace != previous &&
		    has_overlay_in(search, pid, false))
			return true;
		previous = namespace;
	}
	return false;
}

/* ---- processes ------------------------------------------------------------------------------ */

static bool has_protected_user(struct search *search)
{
	struct mount_users users = {0};

	mount_users_signal(&search->state.at, false, 0, &users);
	for (unsigned i = 0; i < users.count && i < MOUNT_USERS_MAX; i++) {
		const struct proc_facts *user = &users.list[i].process.facts;

		if (!users.list[i].spared || user->is_kernel ||
		    (user->pid == 1 && has_unknown_stops(search->context->service)))
			continue;
		driver_say(
			search->context,
			"%s (process %d) uses %s and is never killed, so the unmount would fail; "
			"move its files and its current directory elsewhere",
			user->name, user->pid, search->state.directory);
		return true;
	}
	return false;
}

/* ---- all ------------------------------------------------------------------------------------ */

/* The stop of a bind or network mount falls back to a lazy unmount, so it has no such obstacles. */
enum outcome filesystem_preflight(struct driver_context *context)
{
	bool is_shared = filesystem_is_shared(context), found;
	struct search search = {.context = context};

	if (is_shared && config_has_option(context->resource->filesystem.options, "nofail"))
		return OUTCOME_OK;
	if (!context->is_active)
		return preflight_validate(context, filesystem_validate);
	if (is_shared || filesystem_mounts_read(context, &search.state) != 0 ||
	    !search.state.mounted)
		return OUTCOME_OK;
	search.mounts = mnt_new_table_from_file("/proc/self/mountinfo");
	found = search.mounts &&
		(is_frozen(&search) || has_swap_or_export(&search) || has_busy_loop(&search) ||
		 has_overlay(&search) || has_protected_user(&search));
	mnt_unref_table(search.mounts);
	return found ? OUTCOME_BUSY : OUTCOME_OK;
}
