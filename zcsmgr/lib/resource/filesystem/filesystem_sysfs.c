/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "filesystem_sysfs.h"

#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "config.h"
#include "proc.h"

/* Finds the kernel's name of a block device, such as drbd0. */
static int find_name(dev_t device, char name[CONFIG_NAME_SIZE])
{
	char path[64], target[PATH_MAX];
	const char *last;
	ssize_t size;

	snprintf(path, sizeof(path), "/sys/dev/block/%u:%u", major(device), minor(device));
	size = readlink(path, target, sizeof(target) - 1);
	if (size <= 0)
		return -1;
	target[size] = '\0';
	last = strrchr(target, '/');
	snprintf(name, CONFIG_NAME_SIZE, "%.*s", CONFIG_NAME_SIZE - 1, last ? last + 1 : target);
	return 0;
}

/* Finds the folder of the btrfs that has the device. */
static bool find_btrfs(dev_t device, char *folder, size_t size)
{
	char name[CONFIG_NAME_SIZE], pattern[CONFIG_NAME_SIZE + 32];
	glob_t files;
	bool found;

	if (find_name(device, name) != 0)
		return false;
	snprintf(pattern, sizeof(pattern), "/sys/fs/btrfs/*/devices/%s", name);
	found = glob(pattern, 0, NULL, &files) == 0;
	if (found)
		snprintf(folder, size, "%.*s", (int)(strlen(files.gl_pathv[0]) - strlen(name)),
			 files.gl_pathv[0]);
	globfree(&files);
	return found;
}

bool filesystem_btrfs_has_both(dev_t one, dev_t other)
{
	char folders[2][PATH_MAX];

	return find_btrfs(one, folders[0], sizeof(folders[0])) &&
	       find_btrfs(other, folders[1], sizeof(folders[1])) &&
	       strcmp(folders[0], folders[1]) == 0;
}

/* These file systems keep a directory in sysfs as long as the superblock exists. Opening the device
   would work too, but could keep a DRBD peer from being promoted. */
bool filesystem_in_use(dev_t device, const char *fstype)
{
	char name[CONFIG_NAME_SIZE], path[PATH_MAX];

	if (strcmp(fstype, "btrfs") == 0)
		return find_btrfs(device, path, sizeof(path));
	if (find_name(device, name) != 0)
		return false;
	if (strcmp(fstype, "ext2") == 0 || strcmp(fstype, "ext3") == 0)
		fstype = "ext4"; /* whose driver handles them */
	snprintf(path, sizeof(path), "/sys/fs/%s/%s", fstype, name);
	return access(path, F_OK) == 0;
}

unsigned filesystem_errors(dev_t device)
{
	char name[CONFIG_NAME_SIZE], count[16];

	if (find_name(device, name) != 0)
		return 0;
	proc_kernel_line(count, sizeof(count), "/sys/fs/ext4/%s/errors_count", name);
	return (unsigned)strtoul(count, NULL, 10);
}

bool filesystem_ext4_lacks_journal(dev_t device)
{
	char name[CONFIG_NAME_SIZE], task[16];

	return find_name(device, name) == 0 &&
	       proc_kernel_line(task, sizeof(task), "/sys/fs/ext4/%s/journal_task", name) &&
	       strcmp(task, "<none>") == 0;
}

static bool is_nobarrier(const char *line, void *data)
{
	(void)data;
	return strncmp(line, "nobarrier", strlen("nobarrier")) == 0;
}

bool filesystem_ext4_lacks_barriers(dev_t device)
{
	char name[CONFIG_NAME_SIZE], path[CONFIG_NAME_SIZE + 32];

	if (find_name(device, name) != 0)
		return false;
	snprintf(path, sizeof(path), "/proc/fs/ext4/%s/options", name);
	return proc_has_line_at(AT_FDCWD, path, is_nobarrier, NULL);
}

bool filesystem_device_is_read_only(dev_t device)
{
	char answer[8];

	proc_kernel_line(answer, sizeof(answer), "/sys/dev/block/%u:%u/ro", major(device),
			 minor(device));
	return strcmp(answer, "1") == 0;
}

/*
 * The fields are those of Documentation/block/stat.rst in Linux. Some kernels count a request to
 * DRBD and its sectors when it is submitted, and gigabytes can be in flight. Its duration is always
 * added when it completes.
 */
struct filesystem_io filesystem_io_of(dev_t device)
{
	unsigned long long read = 0, read_ms = 0, written = 0, write_ms = 0;
	char line[512];

	proc_kernel_line(line, sizeof(line), "/sys/dev/block/%u:%u/stat", major(device),
			 minor(device));
	sscanf(line, "%*u %*u %llu %llu %*u %*u %llu %llu", &read, &read_ms, &written, &write_ms);
	return (struct filesystem_io){read + read_ms, written + write_ms};
}
