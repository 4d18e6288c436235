/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for a file system: whether this host can mount it. */
#include <dirent.h>
#include <libmount.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "boot_unit.h"
#include "cleanup.h"
#include "filesystem.h"
#include "filesystem_shared.h"
#include "text.h"
#include "validate_inputs.h"

static bool is_empty(const char *path)
{
	auto_closedir DIR *directory = opendir(path);
	struct dirent *entry;
	bool empty = true;

	while (directory && empty && (entry = readdir(directory)))
		empty = strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0;
	return empty;
}

/* Reads the state of another file system of the stack. Its directory in the mount table differs
   from 'directory' if that has a symbolic link in it. */
static bool find_other(const struct driver_context *context, const struct resource_config *other,
		       struct filesystem_state *state)
{
	struct driver_context scratch = *context;

	scratch.resource = other;
	return filesystem_find(&scratch, state) == 0;
}

/* Whether a path is on another file system of the stack that is not mounted now, and so cannot be
   checked. */
static bool is_out_of_reach(const struct driver_context *context, const char *path)
{
	struct filesystem_state state;

	config_each_resource(other, context->service, RESOURCE_FILESYSTEM)
		if (other != context->resource && find_other(context, other, &state) &&
		    !state.mounted &&
		    (config_lies_in(path, other->filesystem.directory) ||
		     config_lies_in(path, state.directory)))
			return true;
	return false;
}

/* Whether the stack mounts something at the directory. */
static bool is_in_stack(const struct driver_context *context, const char *directory)
{
	struct filesystem_state state;

	config_each_resource(each, context->service, RESOURCE_FILESYSTEM)
		if (strcmp(each->filesystem.directory, directory) == 0 ||
		    (find_other(context, each, &state) && strcmp(state.directory, directory) == 0))
			return true;
	return false;
}

static void check_disk(const struct filesystem_config *config, struct driver_report *report)
{
	/* A DRBD device appears when its resource is brought up, and is read-only on a
	   Secondary. */
	bool is_drbd = config_is_drbd_device(config->device);
	struct stat found;

	if (stat(config->device, &found) != 0)
		driver_report(report, is_drbd ? FINDING_WARNING : FINDING_ERROR,
			      "device %s does not exist%s", config->device,
			      is_drbd ? " yet; bring its DRBD resource up with `drbdadm up`"
				      : "; check 'device'");
	else if (!S_ISBLK(found.st_mode))
		driver_report(report, FINDING_ERROR, "%s is not a block device; check 'device'",
			      config->device);
	else if (!is_drbd && !config_has_option(config->options, "ro") &&
		 filesystem_device_is_read_only(found.st_rdev))
		driver_report(
			report, FINDING_ERROR,
			"%s is read-only; run `blockdev --setrw %s`, or add 'ro' to 'options'",
			config->device, config->device);
}

/* The device may be a logical volume, which appears when its volume group is activated. */
static bool is_on_volume_group(const struct driver_context *context)
{
	const struct resource_config *before = context->service->resources;

	while (before < context->resource && before->type != RESOURCE_LVM)
		before++;
	return before < context->resource;
}

static void check_device(const struct driver_context *context, struct driver_report *report)
{
	const struct filesystem_config *config = &context->resource->filesystem;

	switch (config_filesystem_source(config)) {
	case FILESYSTEM_DISK:
		if (access(config->device, F_OK) == 0 || !is_on_volume_group(context))
			check_disk(config, report);
		break;
	case FILESYSTEM_DIRECTORY:
		if (!is_out_of_reach(context, config->device) && access(config->device, F_OK) != 0)
			driver_report(report, FINDING_ERROR,
				      "source directory %s does not exist; run `mkdir -p %s`",
				      config->device, text_shell_word(config->device));
		break;
	case FILESYSTEM_NAMED:
		break;
	}
}

static void check_directory(const struct driver_context *context,
			    const struct filesystem_state *state, struct driver_report *report)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	struct stat found;

	/* Do not stat a directory with a mount on it: its server may be dead. */
	if (state->hidden || state->other[0])
		driver_report_cause(
			report, FINDING_ERROR, RISK_NONE, "mount-point",
			"%s is already mounted on %s; unmount it, and find out what mounted it",
			state->other[0] ? state->other : "another file system", config->directory);
	else if (state->mounted && state->read_only)
		driver_report(report, FINDING_WARNING, "%s is mounted read-only on %s",
			      config->device, config->directory);
	else if (state->mounted)
		return;
	else if (filesystem_is_shared(context) && lstat(config->directory, &found) == 0 &&
		 S_ISLNK(found.st_mode))
		driver_report(report, FINDING_ERROR,
			      "mount point %s is a symbolic link, which works only for a disk; set "
			      "'directory' to its target",
			      config->directory);
	else if (stat(config->directory, &found) != 0)
		driver_report_cause(report, FINDING_ERROR, RISK_NONE, "mount-point",
				    "mount point %s is missing; run `mkdir -p %s`",
				    config->directory, text_shell_word(config->directory));
	else if (!S_ISDIR(found.st_mode))
		driver_report(report, FINDING_ERROR,
			      "mount point %s is not a directory; check 'directory'",
			      config->directory);
	/* A bind mount usually covers a directory that a package has filled. */
	else if (config_filesystem_source(config) != FILESYSTEM_DIRECTORY &&
		 !is_empty(config->directory))
		driver_report_cause(
			report, FINDING_WARNING, RISK_NONE, "mount-point",
			"mount point %s is not empty: its files are hidden while the file "
			"system is mounted, and may be used by mistake while it is not",
			config->directory);
}

static void check_mounted(const struct driver_context *context,
			  const struct filesystem_state *state, struct driver_report *report)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	unsigned errors = state->device != 0 ? filesystem_errors(state->device) : 0;

	if (state->fstype[0] && strcmp(state->fstype, config->fstype) != 0)
		driver_report(report, FINDING_ERROR, "'fstype' is %s, but %s is mounted as %s",
			      config->fstype, config->device, state->fstype);
	if (state->elsewhere[0] && !is_in_stack(context, state->elsewhere))
		driver_report(report, FINDING_WARNING,
			      "%s is also mounted on %s; stopping the service unmounts that too",
			      config->device, state->elsewhere);
	if (errors > 0)
		driver_report(report, FINDING_WARNING,
			      "ext4 has recorded %u errors on %s; stop the service and run `e2fsck "
			      "-f %s`",
			      errors, config->device, config->device);
}

/* Whether Zimbra is installed on this file system. */
static bool has_zimbra(const struct service_config *service, const char *directory)
{
	config_each_resource(resource, service, RESOURCE_ZIMBRA)
		if (config_lies_in(resource->zimbra.directory, directory))
			return true;
	return false;
}

static bool is_mounted_at_boot(struct libmnt_fs *fs)
{
	const char *options = mnt_fs_get_options(fs);

	return !options || !config_has_option(options, "noauto") ||
	       config_has_option(options, "x-systemd.automount");
}

/* fstab mounts at boot on every node, not only on the active node. A mount below the directory is
   hidden when the service starts. */
static void check_line(const struct driver_context *context, const char *resolved,
		       struct libmnt_fs *fs, struct driver_report *report)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	const char *source = mnt_fs_get_source(fs), *target = mnt_fs_get_target(fs);

	if (!source || !target || !is_mounted_at_boot(fs))
		return;
	if (strcmp(target, config->directory) == 0 || strcmp(target, resolved) == 0 ||
	    (!filesystem_is_shared(context) && mnt_fs_streq_srcpath(fs, config->device)))
		driver_report_cause(
			report, FINDING_ERROR, RISK_NONE, "in-fstab",
			"/etc/fstab mounts %s on %s at boot, even on a standby; remove that line",
			source, target);
	else if ((config_lies_in(target, config->directory) || config_lies_in(target, resolved)) &&
		 !is_in_stack(context, target))
		driver_report(
			report, FINDING_WARNING,
			"/etc/fstab mounts %s on %s at boot, where this file system hides it; add "
			"it to the stack instead, as a filesystem resource after this one",
			source, target);
}

static void check_fstab(const struct driver_context *context, const char *resolved,
			struct driver_report *report)
{
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_FORWARD);
	struct libmnt_table *table = mnt_new_table();
	struct libmnt_fs *fs;

	validate_inputs_add("%s", mnt_get_fstab_path());
	if (table && iterator && mnt_table_parse_fstab(table, NULL) == 0)
		while (mnt_table_next_fs(table, iterator, &fs) == 0)
			check_line(context, resolved, fs, report);
	mnt_free_iter(iterator);
	mnt_unref_table(table);
}

/* The same check for a systemd mount unit, which is named after the directory. */
static void check_unit(const char *directory, struct driver_report *report)
{
	char name[5 * CONFIG_PATH_SIZE], unit[sizeof(name) + 16], fix[sizeof(unit) + 32];

	boot_unit_escape(directory, name, sizeof(name));
	snprintf(unit, sizeof(unit), "%s.*mount", name);
	if (boot_unit_find(unit, fix, sizeof(fix)))
		driver_report(report, FINDING_ERROR,
			      "a systemd unit mounts %s at boot, even on a standby; run `%s`",
			      directory, fix);
}

static void check_boot(const struct driver_context *context, const struct filesystem_state *state,
		       struct driver_report *report)
{
	const char *directory = context->resource->filesystem.directory;

	check_fstab(context, state->directory, report);
	check_unit(directory, report);
	if (strcmp(state->directory, directory) != 0)
		check_unit(state->directory, report);
}

void filesystem_validate(struct driver_context *context, struct driver_report *report)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	struct filesystem_state state;

	if (filesystem_find(context, &state) != 0) {
		driver_report(report, FINDING_ERROR, "%s", context->text);
		return;
	}
	check_device(context, report);
	if (!is_out_of_reach(context, config->directory))
		check_directory(context, &state, report);
	check_mounted(context, &state, report);
	filesystem_validate_options(config, has_zimbra(context->service, config->directory),
				    report);
	filesystem_validate_durability(config, &state, report);
	if (!state.mounted)
		filesystem_validate_subvolume(config, report);
	check_boot(context, &state, report);
	driver_report(report, FINDING_OK, "%s on %s checked", config->device, config->directory);
}

void filesystem_validate_dangers(struct driver_context *context, struct driver_report *report)
{
	struct filesystem_state state;

	if (filesystem_find(context, &state) != 0) {
		validate_inputs_unreadable();
		return;
	}
	filesystem_validate_durability(&context->resource->filesystem, &state, report);
	check_boot(context, &state, report);
}
