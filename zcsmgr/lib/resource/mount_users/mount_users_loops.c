/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "mount_users_loops.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/loop.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cleanup.h"

static bool is_attached(const char *name)
{
	char path[300];

	snprintf(path, sizeof(path), "/sys/block/%s/loop", name);
	return access(path, F_OK) == 0;
}

int mount_users_loop_open(const struct mount_users_loop *loop, dev_t device)
{
	int fd = open(loop->path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	struct loop_info64 info = {0};

	if (fd < 0)
		return -1;
	if (ioctl(fd, LOOP_GET_STATUS64, &info) == 0 &&
	    ((dev_t)info.lo_device == device || (dev_t)info.lo_rdevice == device))
		return fd;
	close(fd);
	return -1;
}

static bool is_backed_by(const char *name, dev_t device, struct mount_users_loop *loop)
{
	struct stat file;
	bool found;
	int fd;

	snprintf(loop->path, sizeof(loop->path), "/dev/%.20s", name);
	fd = mount_users_loop_open(loop, device);
	if (fd < 0)
		return false;
	found = fstat(fd, &file) == 0;
	close(fd);
	if (found)
		loop->device = file.st_rdev;
	return found;
}

unsigned mount_users_loops(dev_t device, struct mount_users_loop loops[MOUNT_USERS_LOOPS])
{
	auto_closedir DIR *blocks = opendir("/sys/block");
	struct dirent *entry;
	unsigned count = 0;

	while (blocks && count < MOUNT_USERS_LOOPS && (entry = readdir(blocks)))
		if (strncmp(entry->d_name, "loop", 4) == 0 && is_attached(entry->d_name) &&
		    is_backed_by(entry->d_name, device, &loops[count]))
			count++;
	return count;
}

/* Fails if it is mounted, or below another device. */
static int open_exclusively(const struct mount_users_loop *loop)
{
	return open(loop->path, O_RDONLY | O_EXCL | O_CLOEXEC | O_NONBLOCK);
}

bool mount_users_loop_is_claimed(const struct mount_users_loop *loop)
{
	int fd = open_exclusively(loop);

	if (fd >= 0)
		close(fd);
	return fd < 0 && errno == EBUSY;
}

int mount_users_loop_detach(const struct mount_users_loop *loop)
{
	auto_close int fd = open_exclusively(loop);

	if (fd < 0)
		return -1;
	return ioctl(fd, LOOP_CLR_FD);
}
