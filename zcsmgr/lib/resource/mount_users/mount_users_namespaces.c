/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "mount_users_namespaces.h"

#include <fcntl.h>
#include <libmount.h>
#include <linux/nsfs.h>
#include <sched.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/stat.h>

#include "cleanup.h"
#include "forked.h"
#include "proc.h"

enum { VISIT_MS = 1000 }; /* a path there may cross a mount of a dead server */

/* ---- in a child, which enters the namespace ------------------------------------------------- */

/* Finds the last mount of the device: those above others come later. Returns its path, or NULL.
   self is a descriptor of /proc/self. The table is not freed, because this child ends soon. */
static const char *find_mount(int self, dev_t device)
{
	struct libmnt_table *table = mnt_new_table();
	auto_fclose FILE *file = proc_open_at(self, "mountinfo");
	struct libmnt_fs *fs = NULL;

	if (table && file && mnt_table_parse_stream(table, file, "mountinfo") == 0)
		fs = mnt_table_find_devno(table, device, MNT_ITER_BACKWARD);
	return fs ? mnt_fs_get_target(fs) : NULL;
}

struct visit {
	int namespace;
	dev_t device;
	bool unmount;
	enum mount_users_namespace state;
};

static void enter_and_search(void *data)
{
	/* /proc may be missing or different in the other namespace. */
	int self = open("/proc/self", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	struct visit *visit = data;
	const char *path;

	while (visit->state != MOUNT_USERS_NAMESPACE_HOLDS &&
	       setns(visit->namespace, CLONE_NEWNS) == 0 &&
	       (path = find_mount(self, visit->device)))
		visit->state = visit->unmount && umount2(path, UMOUNT_NOFOLLOW) == 0
				       ? MOUNT_USERS_NAMESPACE_FREED
				       : MOUNT_USERS_NAMESPACE_HOLDS;
}

/* ---- in this process ------------------------------------------------------------------------ */

/* After a timeout the file system counts as mounted only if an earlier visit found it. An
   overloaded machine must not get a process killed. */
static enum mount_users_namespace visit_in_child(int namespace, dev_t device, bool unmount)
{
	struct visit visit = {namespace, device, unmount, MOUNT_USERS_NAMESPACE_FREE};
	struct forked child = forked_start(enter_and_search, &visit, sizeof(visit));

	if (!forked_await(&child, &visit, sizeof(visit), VISIT_MS) && unmount)
		return MOUNT_USERS_NAMESPACE_HOLDS;
	return visit.state;
}

void mount_users_namespaces_begin(struct mount_users_namespaces *namespaces, dev_t device,
				  bool unmount)
{
	struct stat ours;

	namespaces->device = device;
	namespaces->unmount = unmount;
	namespaces->place = 0;
	namespaces->count = 0;
	if (stat("/proc/self/ns/mnt", &ours) != 0)
		return;
	/* Skip our own namespace. */
	namespaces->place = ours.st_dev;
	namespaces->seen[0].number = ours.st_ino;
	namespaces->seen[0].state = MOUNT_USERS_NAMESPACE_FREE;
	namespaces->count = 1;
}

static enum mount_users_namespace visit_once(struct mount_users_namespaces *namespaces,
					     int namespace, ino_t number)
{
	enum mount_users_namespace state;

	for (unsigned i = 0; i < namespaces->count; i++)
		if (namespaces->seen[i].number == number)
			return namespaces->seen[i].state;
	state = visit_in_child(namespace, namespaces->device, false);
	if (state == MOUNT_USERS_NAMESPACE_HOLDS && namespaces->unmount)
		state = visit_in_child(namespace, namespaces->device, true);
	if (namespaces->count < MOUNT_USERS_NAMESPACES) {
		namespaces->seen[namespaces->count].number = number;
		namespaces->seen[namespaces->count++].state =
			state == MOUNT_USERS_NAMESPACE_HOLDS ? state : MOUNT_USERS_NAMESPACE_FREE;
	}
	return state;
}

enum mount_users_namespace mount_users_namespace(struct mount_users_namespaces *namespaces,
						 int folder, const char *path)
{
	auto_close int namespace = openat(folder, path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	enum mount_users_namespace state = MOUNT_USERS_NAMESPACE_FREE;
	struct stat file;

	if (namespace < 0)
		return state;
	if (ioctl(namespace, NS_GET_NSTYPE) == CLONE_NEWNS && fstat(namespace, &file) == 0)
		state = visit_once(namespaces, namespace, file.st_ino);
	return state;
}
