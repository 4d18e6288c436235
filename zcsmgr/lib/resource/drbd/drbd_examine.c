/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Lists the files that would be lost if the local replica were discarded, in all of the service's
 * file systems on that replica.
 *
 * The replica is Secondary, so DRBD does not allow a mount, and it must not be promoted just for
 * this. So the backing device is mounted instead, and read with direct I/O, because DRBD's writes
 * bypass the page cache. Nothing is written to the device: a dirty journal is replayed into a
 * snapshot in memory.
 *
 * Nothing is left behind, even if this process is killed. The mount is in a private mount
 * namespace, and the kernel removes the loop devices and the snapshot when they are no longer used.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/loop.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "drbd.h"
#include "drbd_volumes.h"
#include "lost_files.h"
#include "program.h"

enum {
	TOOL_MS = 30 * 1000,
	LOOP_TRIES = 16,
	JOURNAL_MIB = 512, /* for the replayed journal; unused space takes no memory */
};

/* In the mount namespace of this process: */
static char root[CONFIG_PATH_SIZE];
static char point[2 * CONFIG_PATH_SIZE]; /* the next mount point */

/* Runs a program, and keeps the first line of its output to explain a failure. */
static int run(const char *const *argv, char *output, size_t size)
{
	int code = program_read(argv, TOOL_MS, output, size);

	output[strcspn(output, "\r\n")] = '\0';
	return code;
}

/* ---- loop devices --------------------------------------------------------------------------- */

static int open_loop(int number, char *path, size_t size)
{
	int fd;

	snprintf(path, size, "/dev/loop%d", number);
	fd = open(path, O_RDWR | O_CLOEXEC);
	if (fd >= 0 || errno != ENOENT)
		return fd;
	/* In a container udev does not create the device node. */
	if (mknod(path, S_IFBLK | 0600, makedev(7, (unsigned)number)) != 0)
		return -1;
	return open(path, O_RDWR | O_CLOEXEC);
}

/* DRBD's writes bypass the page cache. If the loop device cannot use direct I/O, the cached blocks
   must be dropped. */
static int bypass_cache(int loop, int backing)
{
	return ioctl(loop, LOOP_SET_DIRECT_IO, 1UL) == 0 ? 0 : ioctl(backing, BLKFLSBUF, 0);
}

/* Returns 0, or -1 with errno. backing is a block device that is only read, or a file that is also
   written. (LOOP_CONFIGURE does all this in one call, but only since Linux 5.8.) */
static int attach(int loop, int backing)
{
	const struct loop_info64 info = {.lo_flags = LO_FLAGS_AUTOCLEAR};
	int sector = 0, error;

	if (ioctl(loop, LOOP_SET_FD, backing) != 0)
		return -1;
	if (ioctl(loop, LOOP_SET_STATUS64, &info) == 0 &&
	    (ioctl(backing, BLKSSZGET, &sector) != 0 ||
	     (ioctl(loop, LOOP_SET_BLOCK_SIZE, (unsigned long)sector) == 0 &&
	      bypass_cache(loop, backing) == 0)))
		return 0;
	error = errno;
	ioctl(loop, LOOP_CLR_FD, 0);
	errno = error;
	return -1;
}

/* Returns a descriptor, or -1 with errno. The kernel removes the loop device when the descriptor is
   closed and nothing uses the device. */
static int make_loop(int backing, char *path, size_t size)
{
	int control = open("/dev/loop-control", O_RDWR | O_CLOEXEC);
	int fd = -1;

	if (control < 0)
		return -1;
	for (int i = 0; i < LOOP_TRIES && fd < 0; i++) {
		int number = ioctl(control, LOOP_CTL_GET_FREE);

		fd = number < 0 ? -1 : open_loop(number, path, size);
		if (fd < 0)
			break;
		if (attach(fd, backing) == 0)
			break;
		close(fd);
		fd = -1;
		if (errno != EBUSY) /* another process took this number first */
			break;
	}
	close(control);
	return fd;
}

/* ---- mounting ------------------------------------------------------------------------------- */

/* The type must be given, because mount would find DRBD's metadata at the end of the disk and
   refuse it. */
static bool mount_as(const char *fstype, const char *device, const char *options, char *output,
		     size_t size)
{
	char all[64];
	const char *const argv[] = {"mount", "-t", fstype, "-o", all, device, point, NULL};

	/* The other node may overwrite this disk while it is mounted. That must not panic the
	   kernel. */
	snprintf(all, sizeof(all), "%s%s", options,
		 strcmp(fstype, "ext4") == 0 ? ",errors=continue" : "");
	return run(argv, output, size) == 0;
}

/* Makes a device on which the journal can be replayed without writing to the disk. */
static bool make_snapshot(const char *name, const char *disk, int disk_fd, char *output,
			  size_t size)
{
	char store[32], table[128];
	const char *const remove[] = {"dmsetup", "remove", name, NULL};
	const char *const create[] = {"dmsetup", "create", "--noudevsync", name, "--table",
				      table,	 NULL};
	int memory = memfd_create(name, MFD_CLOEXEC), loop;
	uint64_t bytes = 0;
	bool made;

	run(remove, output, size); /* left by a process that was killed */
	if (memory < 0 || ftruncate(memory, (off_t)JOURNAL_MIB << 20) != 0 ||
	    ioctl(disk_fd, BLKGETSIZE64, &bytes) != 0)
		return false;
	loop = make_loop(memory, store, sizeof(store));
	close(memory);
	if (loop < 0) {
		snprintf(output, size, "cannot set up a loop device: %m");
		return false;
	}
	snprintf(table, sizeof(table), "0 %llu snapshot %s %s N 16",
		 (unsigned long long)bytes / 512, disk, store);
	made = run(create, output, size) == 0;
	close(loop);
	return made;
}

static bool mount_snapshot(const struct driver_context *context, const char *fstype,
			   const char *disk, int disk_fd, char *output, size_t size)
{
	static unsigned count;
	char name[CONFIG_NAME_SIZE + 24], device[32], minor[256];
	const char *const number[] = {"dmsetup", "info",  "-c", "--noheadings",
				      "-o",	 "minor", name, NULL};
	const char *const remove[] = {"dmsetup", "remove", "--deferred", name, NULL};
	bool mounted;

	snprintf(name, sizeof(name), "zcsmgr-%.63s-%u", drbd_name(context), count++);
	if (!make_snapshot(name, disk, disk_fd, output, size))
		return false;
	/* /dev/dm-N exists at once, the name in /dev/mapper only when udev has created it. */
	run(number, minor, sizeof(minor));
	snprintf(device, sizeof(device), "/dev/dm-%.16s", minor);
	mounted = mount_as(fstype, device, "ro", output, size);
	run(remove, minor, sizeof(minor)); /* deferred until it is unmounted */
	return mounted;
}

/* Returns a remark on what may be missing, or "" if nothing is. Returns NULL if the disk cannot be
   mounted; the reason is then in output. */
static const char *mount_disk(const struct driver_context *context, const char *fstype,
			      const char *disk, int disk_fd, char *output, size_t size)
{
	static char remark[400];

	if (mount_as(fstype, disk, "ro", output, size) ||
	    mount_snapshot(context, fstype, disk, disk_fd, output, size))
		return "";
	snprintf(remark, sizeof(remark),
		 "the last seconds of writes may be missing from this list: the file system was "
		 "not unmounted cleanly, and its journal cannot be replayed (%.160s)",
		 output);
	return mount_as(fstype, disk, "ro,norecovery", output, size) ? remark : NULL;
}

/* ---- examine -------------------------------------------------------------------------------- */

/* An empty directory that only this process sees. */
static bool make_private_root(void)
{
	if (unshare(CLONE_NEWNS) != 0 || mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0)
		return false;
	snprintf(root, sizeof(root), "%s/examined", driver_run_directory);
	return (mkdir(root, 0700) == 0 || errno == EEXIST) &&
	       mount("tmpfs", root, "tmpfs", 0, "mode=700") == 0;
}

/* Creates the service's mount point below our private root. */
static bool make_mount_point(const char *directory)
{
	snprintf(point, sizeof(point), "%s%s", root, directory);
	for (char *at = point + strlen(root) + 1; (at = strchr(at, '/')) != NULL; at++) {
		*at = '\0';
		mkdir(point, 0700);
		*at = '/';
	}
	return mkdir(point, 0700) == 0 || errno == EEXIST;
}

/* Finds the backing device of a DRBD device. Returns 1, 0 if the device does not belong to the
   service, or -1 with context->text. */
static int find_backing_device(struct driver_context *context, const char *device, char *disk,
			       size_t size)
{
	config_each(name, context->resource->drbd.resources) {
		struct drbd_result result;
		int place;

		if (drbd_tool_call("drbdadm", "sh-dev", name, DRBD_QUERY_MS, &result) == 0) {
			place = drbd_volumes_find(result.output, device);
			if (place < 0)
				continue;
			if (drbd_tool_call("drbdadm", "sh-ll-dev", name, DRBD_QUERY_MS, &result) ==
				    0 &&
			    drbd_volumes_get(result.output, (unsigned)place, disk, size))
				return 1;
		}
		drbd_tool_explain(&result, name, context->text, sizeof(context->text));
		return -1;
	}
	return 0;
}

/* Mounts a file system where the service would, but below the root. Returns a remark as
   mount_disk() does, or NULL with context->text. */
static const char *mount_filesystem(struct driver_context *context,
				    const struct filesystem_config *filesystem, const char *disk)
{
	int backing = open(disk, O_RDONLY | O_CLOEXEC), loop;
	const char *remark = NULL;
	char device[32], output[256] = "";

	if (backing < 0) {
		driver_say(context, "cannot open the backing device %.128s: %m", disk);
		return NULL;
	}
	loop = make_loop(backing, device, sizeof(device));
	if (loop < 0 || !make_mount_point(filesystem->directory)) {
		driver_say(context, "cannot set up a loop device or mount point: %m");
	} else {
		remark = mount_disk(context, filesystem->fstype, device, loop, output,
				    sizeof(output));
		if (!remark)
			driver_say(context, "cannot read the file system of %.64s: %.160s",
				   filesystem->directory, output);
	}
	close(backing);
	if (loop >= 0)
		close(loop); /* the mount keeps the device */
	return remark;
}

/* Only btrfs subvolumes share a device. That file system is mounted once, as a whole. */
static bool is_mounted_earlier(const struct service_config *service, unsigned number)
{
	for (unsigned i = 0; i < number; i++)
		if (service->resources[i].type == RESOURCE_FILESYSTEM &&
		    strcmp(service->resources[i].filesystem.device,
			   service->resources[number].filesystem.device) == 0)
			return true;
	return false;
}

/* Mounts all of the service's file systems on the disk. Returns their number, or -1 with
   context->text if one cannot be read. */
static int mount_all(struct driver_context *context, const char **remark)
{
	const struct service_config *service = context->service;
	int count = 0;

	for (unsigned i = 0; i < service->resource_count; i++) {
		const struct filesystem_config *filesystem = &service->resources[i].filesystem;
		char disk[CONFIG_PATH_SIZE];
		const char *output;
		int found = 0;

		if (service->resources[i].type == RESOURCE_FILESYSTEM &&
		    !is_mounted_earlier(service, i))
			found = find_backing_device(context, filesystem->device, disk,
						    sizeof(disk));
		if (found == 0)
			continue;
		output = found > 0 ? mount_filesystem(context, filesystem, disk) : NULL;
		if (!output)
			return -1;
		if (*output)
			*remark = output;
		count++;
	}
	return count;
}

enum outcome drbd_examine(struct driver_context *context)
{
	struct lost_files files = {.root = root};
	int mounted;

	drbd_begin(context);
	if (!make_private_root()) {
		driver_say(context, "cannot create a private mount point: %m");
		return OUTCOME_FAILED;
	}
	mounted = mount_all(context, &files.remark);
	if (mounted == 0)
		driver_say(context, "the service has no file system directly on a volume of %s",
			   drbd_name(context));
	if (mounted <= 0)
		return OUTCOME_FAILED;
	files.search_until_ms = context->deadline_ms - drbd_left_ms(context) / 2;
	files.read_until_ms = context->deadline_ms;
	lost_files_report(context, &files);
	return OUTCOME_OK;
}
