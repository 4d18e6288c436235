/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for the options of a mount, including its btrfs subvolume. */
#include <errno.h>
#include <libmount.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cleanup.h"
#include "filesystem.h"
#include "forked.h"

/* System calls of Linux 5.2, which older headers lack. Their numbers are the same on every
   architecture. On an older kernel the check finds nothing. */
enum { CALL_FSOPEN = 430, CALL_FSCONFIG = 431, FLAG = 0, STRING = 1 };

/* Zimbra needs write access, and runs setuid and setgid programs. The options for user mounts imply
   nosuid or noexec, unless these are overridden. */
static void check_zimbra(const char *options, struct driver_report *report)
{
	unsigned long flags = 0;

	if (config_has_option(options, "user") || config_has_option(options, "users"))
		flags = MS_NOSUID | MS_NOEXEC;
	else if (config_has_option(options, "owner") || config_has_option(options, "group"))
		flags = MS_NOSUID;
	mnt_optstr_get_flags(options, &flags, mnt_get_builtin_optmap(MNT_LINUX_MAP));
	if (flags & (MS_RDONLY | MS_NOSUID | MS_NOEXEC))
		driver_report(report, FINDING_ERROR,
			      "'options' (%s) mounts the file system with%s%s%s, so Zimbra cannot "
			      "run from it; change 'options'",
			      options, flags & MS_RDONLY ? " ro" : "",
			      flags & MS_NOSUID ? " nosuid" : "",
			      flags & MS_NOEXEC ? " noexec" : "");
}

/* Has the kernel's file system driver parse one option, so that an error shows up before a
   mount. */
static void check_option(int fd, char *name, size_t length, char *value,
			 struct driver_report *report)
{
	char text[192];
	ssize_t size;

	name[length] = '\0';
	if (syscall(CALL_FSCONFIG, fd, value ? STRING : FLAG, name, value, 0) == 0 ||
	    errno != EINVAL)
		return;
	size = read(fd, text, sizeof(text) - 1);
	text[size > 0 ? size : 0] = '\0';
	text[strcspn(text, "\n")] = '\0';
	driver_report(
		report, FINDING_ERROR,
		"the kernel rejects the mount option '%s' (%s); correct or remove it in 'options'",
		name, size > 2 ? text + strlen("e ") : strerror(EINVAL));
}

/* ---- mount helpers -------------------------------------------------------------------------- */

/* As in libmount, mount.fuse also serves the type "fuse.sshfs". */
static bool has_helper(const char *fstype)
{
	char path[CONFIG_NAME_SIZE + 16];

	snprintf(path, sizeof(path), "/sbin/mount.%s", fstype);
	if (access(path, X_OK) == 0)
		return true;
	snprintf(path, sizeof(path), "/sbin/mount.%.*s", (int)strcspn(fstype, "."), fstype);
	return access(path, X_OK) == 0;
}

/* The package with the mount helper that fstype requires. NULL: it requires none. */
static const char *package_of(const char *fstype)
{
	static const struct {
		const char *fstype, *package;
	} types[] = {
		{"nfs", "nfs-common or nfs-utils"},
		{"nfs4", "nfs-common or nfs-utils"},
		{"cifs", "cifs-utils"},
		{"smb3", "cifs-utils"},
	};

	if (strcmp(fstype, "fuse") == 0 || strncmp(fstype, "fuse.", strlen("fuse.")) == 0)
		return "fuse3";
	for (unsigned i = 0; i < sizeof(types) / sizeof(types[0]); i++)
		if (strcmp(types[i].fstype, fstype) == 0)
			return types[i].package;
	return NULL;
}

/* ---- all ------------------------------------------------------------------------------------ */

/* Checks only the options for the file system. The others are for mount(8), not for the kernel. */
static void check_own_options(const struct filesystem_config *config, int fd,
			      struct driver_report *report)
{
	char *own = NULL, *rest, *name, *value;
	size_t length, value_length;

	if (mnt_split_optstr(config->options, NULL, NULL, &own, 0, 0) == 0)
		for (rest = own;
		     mnt_optstr_next_option(&rest, &name, &length, &value, &value_length) == 0;) {
			if (value)
				value[value_length] = '\0';
			check_option(fd, name, length, value, report);
		}
	free(own);
}

void filesystem_validate_options(const struct filesystem_config *config, bool zimbra,
				 struct driver_report *report)
{
	const char *package = package_of(config->fstype);
	bool helper = has_helper(config->fstype);
	auto_close int fd = -1;

	if (zimbra)
		check_zimbra(config->options, report);
	if (config_filesystem_source(config) == FILESYSTEM_DIRECTORY)
		return;
	if (package && !helper)
		driver_report(report, FINDING_ERROR,
			      "mount helper /sbin/mount.%s is missing; install %s", config->fstype,
			      package);
	fd = (int)syscall(CALL_FSOPEN, config->fstype, 1);
	if (fd < 0 && errno == ENODEV && (package || !helper))
		driver_report(report, FINDING_ERROR,
			      "the kernel does not support file system type %s; install its "
			      "module, or check 'fstype'",
			      config->fstype);
	if (fd >= 0 && !helper && !package)
		check_own_options(config, fd, report);
}

/* ---- btrfs subvolumes ----------------------------------------------------------------------- */

/* Only a mount shows whether a subvolume exists. So it is mounted read-only in a private mount
   namespace, without log replay. */

enum { LIMIT_MS = 5000 };

struct attempt {
	char device[CONFIG_PATH_SIZE];
	char subvolume[CONFIG_PATH_SIZE];
	bool in_use; /* the file system is mounted already */
	int error;
};

static void mount_it(void *data)
{
	struct attempt *attempt = data;
	char options[CONFIG_PATH_SIZE + 64];

	snprintf(options, sizeof(options), "%ssubvol=%s",
		 attempt->in_use ? "" : "rescue=nologreplay,", attempt->subvolume);
	if (unshare(CLONE_NEWNS) == 0 && mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0 &&
	    mount(attempt->device, "/", "btrfs", MS_RDONLY, options) != 0)
		attempt->error = errno;
}

/* A DRBD device that nobody uses must not be opened: that could keep its peer from being promoted.
 */
static bool can_be_tried(struct attempt *attempt)
{
	struct stat found;

	if (stat(attempt->device, &found) != 0 || !S_ISBLK(found.st_mode))
		return false;
	attempt->in_use = filesystem_in_use(found.st_rdev, "btrfs");
	return attempt->in_use || !config_is_drbd_device(attempt->device);
}

void filesystem_validate_subvolume(const struct filesystem_config *config,
				   struct driver_report *report)
{
	struct attempt attempt = {.error = 0};
	size_t length;
	char *name;

	if (strcmp(config->fstype, "btrfs") != 0 ||
	    mnt_optstr_get_option(config->options, "subvol", &name, &length) != 0 || length == 0)
		return;
	snprintf(attempt.device, sizeof(attempt.device), "%s", config->device);
	snprintf(attempt.subvolume, sizeof(attempt.subvolume), "%.*s", (int)length, name);
	if (can_be_tried(&attempt) && forked_run(mount_it, &attempt, sizeof(attempt), LIMIT_MS) &&
	    attempt.error == ENOENT)
		driver_report(report, FINDING_ERROR,
			      "%s has no subvolume '%s'; create it with `btrfs subvolume create`, "
			      "or check 'options'",
			      attempt.device, attempt.subvolume);
}
