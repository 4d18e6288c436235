/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Mount namespaces other than this one's, in which the file system may be mounted as well. Such a
 * mount keeps its device busy, whether or not there is a process in the namespace.
 */
#ifndef ZCSMGR_MOUNT_USERS_NAMESPACES_H
#define ZCSMGR_MOUNT_USERS_NAMESPACES_H

#include <stdbool.h>
#include <sys/types.h>

enum { MOUNT_USERS_NAMESPACES = 256 }; /* cached; further ones are visited again */

enum mount_users_namespace {
	MOUNT_USERS_NAMESPACE_FREE,  /* it is not mounted there, or path is something else */
	MOUNT_USERS_NAMESPACE_FREED, /* this call has unmounted it there */
	/* It is mounted there. If an unmount was requested: it is busy, or the namespace belongs to
	   another user and can only be removed as a whole. */
	MOUNT_USERS_NAMESPACE_HOLDS,
};

struct mount_users_namespaces {
	dev_t device;
	bool unmount; /* unmount the file system there */
	dev_t place;  /* the device number of nsfs files */
	unsigned count;
	struct {
		ino_t number;
		enum mount_users_namespace state;
	} seen[MOUNT_USERS_NAMESPACES];
};

void mount_users_namespaces_begin(struct mount_users_namespaces *namespaces, dev_t device,
				  bool unmount);

/* Checks the mount namespace that path, relative to folder, refers to: "ns/mnt" in /proc/PID, a
   descriptor in /proc/PID/fd, or a file on which the namespace is bind-mounted. */
enum mount_users_namespace mount_users_namespace(struct mount_users_namespaces *namespaces,
						 int folder, const char *path);

#endif
