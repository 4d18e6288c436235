/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what holds a DRBD device open and so prevents its demotion. */
#include <dirent.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "cleanup.h"
#include "drbd.h"
#include "mount_users.h"
#include "mount_users_loops.h"
#include "text.h"

enum { NAMED = 4 /* enough for a message */ };

struct list {
	char *text;
	size_t size;
	unsigned count;
};

__attribute__((format(printf, 2, 3))) static void add(struct list *list, const char *format, ...)
{
	char user[128];
	va_list arguments;

	if (list->count++ >= NAMED)
		return;
	va_start(arguments, format);
	vsnprintf(user, sizeof(user), format, arguments);
	va_end(arguments);
	text_append(list->text, list->size, "%s%s", list->count == 1 ? ", by " : ", ", user);
}

static void add_mounts(struct list *list, dev_t device)
{
	auto_fclose FILE *file = fopen("/proc/self/mountinfo", "re");
	char line[4096];
	unsigned in_major, in_minor;
	char point[1024];

	if (!file)
		return;
	while (fgets(line, sizeof(line), file))
		if (sscanf(line, "%*u %*u %u:%u %*s %1023s", &in_major, &in_minor, point) == 3 &&
		    in_major == major(device) && in_minor == minor(device))
			add(list, "the mount on %.80s", point);
}

/* Stacked block devices, such as device mapper and md. */
static void add_devices(struct list *list, dev_t device)
{
	char path[64];
	auto_closedir DIR *directory = NULL;
	struct dirent *entry;

	snprintf(path, sizeof(path), "/sys/dev/block/%u:%u/holders", major(device), minor(device));
	directory = opendir(path);
	if (!directory)
		return;
	while ((entry = readdir(directory)))
		if (entry->d_name[0] != '.')
			add(list, "block device %.40s", entry->d_name);
}

static void add_loops(struct list *list, dev_t device)
{
	struct mount_users_loop loops[MOUNT_USERS_LOOPS];
	unsigned count = mount_users_loops(device, loops);

	for (unsigned i = 0; i < count; i++)
		add(list, "loop device %s (losetup -d %s)", loops[i].path, loops[i].path);
}

static void add_processes(struct list *list, const char *device)
{
	struct mount_users users = {0};

	mount_users_open(device, &users);
	for (unsigned i = 0; i < users.count && i < MOUNT_USERS_MAX; i++)
		add(list, "process %d (%s)", users.list[i].process.facts.pid,
		    users.list[i].process.facts.name);
}

static bool add_volume(struct list *list, const struct drbd_events_device *volume)
{
	char device[32];
	struct stat status;

	snprintf(device, sizeof(device), "/dev/drbd%d", volume->minor);
	if (volume->minor < 0 || stat(device, &status) != 0)
		return false;
	add_mounts(list, status.st_rdev);
	add_devices(list, status.st_rdev);
	add_loops(list, status.st_rdev);
	add_processes(list, device);
	return true;
}

void drbd_describe_users(const struct drbd_events *events, char *text, size_t size)
{
	struct list list = {.text = text, .size = size};
	const struct drbd_events_device *volume = NULL;
	bool searched = false;

	while ((volume = drbd_events_next_volume(events, volume)) != NULL)
		searched = add_volume(&list, volume) || searched;
	if (searched && list.count == 0)
		add(&list, "something outside this mount namespace");
}
