/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "filesystem_mounts.h"

#include <errno.h>
#include <libmount.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "driver.h"
#include "filesystem_device.h"
#include "filesystem_sysfs.h"

/* ---- the mount table ------------------------------------------------------------------------ */

bool filesystem_is_read_only(struct libmnt_fs *fs)
{
	/* Both the per-mount and the superblock options. */
	const char *options = mnt_fs_get_options(fs);

	/* After an error, newer kernels leave a file system "rw" and add one of the other two
	   options. */
	return options &&
	       (config_has_option(options, "ro") || config_has_option(options, "emergency_ro") ||
		config_has_option(options, "shutdown"));
}

static bool is_btrfs(struct libmnt_fs *fs)
{
	const char *type = mnt_fs_get_fstype(fs);

	return type && strcmp(type, "btrfs") == 0;
}

/* btrfs has an anonymous device number in the mount table, since it may span several devices. */
bool filesystem_is_on_device(struct libmnt_fs *fs, dev_t device)
{
	const char *source = mnt_fs_get_source(fs);
	struct stat named;

	if (device == 0 || mnt_fs_get_devno(fs) == device)
		return device != 0;
	return is_btrfs(fs) && source && stat(source, &named) == 0 && S_ISBLK(named.st_mode) &&
	       (named.st_rdev == device || filesystem_btrfs_has_both(named.st_rdev, device));
}

/* Whether our mount is visible: a mount on a parent directory can hide it, although the mount table
   lists nothing else at our directory. Also records how to recognise its files. */
static bool is_visible(struct filesystem_state *state, struct libmnt_fs *fs)
{
	dev_t files;
	uint64_t mount;

	mount_users_place_stat(state->directory, &files, &mount);
	if (!is_btrfs(fs))
		return files == state->at.device;
	/* Before Linux 5.8 the mount is not known. */
	if (mount != 0 && mount != (uint64_t)mnt_fs_get_id(fs))
		return false;
	state->at.files = files;
	state->at.mount = mount;
	return files != 0;
}

static void classify_mount(struct filesystem_state *state, struct libmnt_fs *fs, bool topmost)
{
	const char *source = mnt_fs_get_source(fs), *target = mnt_fs_get_target(fs);
	bool at_directory = target && strcmp(target, state->directory) == 0;
	bool ours = filesystem_is_on_device(fs, state->device);

	if (ours)
		state->at = mount_users_place_of(mnt_fs_get_devno(fs));
	if (ours && at_directory && topmost) {
		state->mounted = true;
		state->read_only = filesystem_is_read_only(fs);
		snprintf(state->fstype, sizeof(state->fstype), "%s", mnt_fs_get_fstype(fs));
	} else if (ours && at_directory) {
		state->hidden = true;
	} else if (ours) {
		snprintf(state->elsewhere, sizeof(state->elsewhere), "%s", target);
	} else if (at_directory && topmost) {
		snprintf(state->other, sizeof(state->other), "%s", source ? source : "");
	}
}

static bool is_mounted_at(struct libmnt_table *table, const char *directory, dev_t device)
{
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_FORWARD);
	struct libmnt_fs *fs;
	bool found = false;

	while (iterator && !found && mnt_table_next_fs(table, iterator, &fs) == 0)
		found = mnt_fs_streq_target(fs, directory) && filesystem_is_on_device(fs, device);
	mnt_free_iter(iterator);
	return found;
}

/* While the remembered device is mounted at the directory, it is the one that counts, even if its
   configured name leads to another device by now. */
static void find_device(const struct filesystem_config *config, struct filesystem_state *state,
			struct libmnt_table *table, struct libmnt_fs *topmost)
{
	dev_t mounted = filesystem_device_remembered(config);
	struct stat named;

	if (stat(config->device, &named) == 0 && S_ISBLK(named.st_mode)) {
		state->device_exists = true;
		state->device = named.st_rdev;
	} else if (topmost && mnt_fs_streq_srcpath(topmost, config->device)) {
		state->device = mnt_fs_get_devno(
			topmost); /* the name is gone, but the device is still mounted */
	}
	if (mounted == 0 || mounted == state->device ||
	    !is_mounted_at(table, state->directory, mounted))
		return;
	state->device_exists = false;
	state->device = mounted;
}

int filesystem_mounts_read(struct driver_context *context, struct filesystem_state *state)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	struct libmnt_table *table = mnt_new_table_from_file("/proc/self/mountinfo");
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_FORWARD);
	struct libmnt_fs *topmost;
	struct libmnt_fs *fs;

	memset(state, 0, sizeof(*state));
	context->text[0] = '\0';
	if (!table || !iterator) {
		driver_say(context, "cannot read the mount table: %s",
			   strerror(errno ? errno : EIO));
		mnt_unref_table(table);
		mnt_free_iter(iterator);
		return -1;
	}
	if (!realpath(config->directory, state->directory))
		snprintf(state->directory, sizeof(state->directory), "%s", config->directory);
	topmost = mnt_table_find_target(table, state->directory, MNT_ITER_BACKWARD);
	find_device(config, state, table, topmost);
	state->at = mount_users_place_of(state->device);
	while (mnt_table_next_fs(table, iterator, &fs) == 0)
		classify_mount(state, fs, fs == topmost);
	if (state->mounted && !is_visible(state, topmost)) {
		state->mounted = false;
		state->hidden = true;
	}
	mnt_free_iter(iterator);
	mnt_unref_table(table);
	return 0;
}
