/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "mount_users_place.h"

#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "proc.h"

/* Since Linux 5.8, and in headers as new. Before, only mount_users_place_mount_at() knows it. */
#ifdef STATX_MNT_ID
enum { MOUNT = STATX_MNT_ID };
#define MOUNT_OF(file) ((file)->stx_mask & STATX_MNT_ID ? (file)->stx_mnt_id : 0)
#else
enum { MOUNT = 0 };
#define MOUNT_OF(file) 0
#endif

const unsigned mount_users_place_mask = STATX_TYPE | STATX_INO | MOUNT;

struct mount_users_place mount_users_place_of(dev_t device)
{
	return (struct mount_users_place){.device = device, .files = device};
}

void mount_users_place_stat(const char *path, dev_t *files, uint64_t *mount)
{
	struct statx found;

	*files = 0;
	*mount = 0;
	if (statx(AT_FDCWD, path, AT_STATX_DONT_SYNC | AT_NO_AUTOMOUNT, mount_users_place_mask,
		  &found) != 0)
		return;
	*files = makedev(found.stx_dev_major, found.stx_dev_minor);
	*mount = MOUNT_OF(&found);
}

bool mount_users_place_has(const struct mount_users_place *place, const struct statx *file)
{
	dev_t device = makedev(file->stx_dev_major, file->stx_dev_minor);

	return (place->device != 0 && (device == place->device || device == place->files)) ||
	       (place->mount != 0 && MOUNT_OF(file) == place->mount) ||
	       (MOUNT_OF(file) != 0 && mount_users_place_has_mount(place, (int)MOUNT_OF(file)));
}

static bool parse_mount(const char *line, void *mount)
{
	return sscanf(line, "mnt_id: %d", (int *)mount) == 1;
}

int mount_users_place_mount_at(int self, int folder, const char *path)
{
	int fd = openat(folder, path, O_PATH | O_CLOEXEC), mount = -1;
	char name[48];

	if (fd < 0)
		return -1;
	snprintf(name, sizeof(name), "%sfdinfo/%d", self == AT_FDCWD ? "/proc/self/" : "", fd);
	proc_has_line_at(self, name, parse_mount, &mount);
	close(fd);
	return mount;
}

bool mount_users_place_has_mount(const struct mount_users_place *place, int mount)
{
	for (unsigned i = 0; i < place->mount_count; i++)
		if (place->mounts[i] == mount)
			return true;
	return false;
}
