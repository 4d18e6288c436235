/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "drbd_volumes.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "config.h"

bool drbd_volumes_get(const char *list, unsigned place, char *path, size_t size)
{
	for (;; place--) {
		size_t length;

		list += strspn(list, "\r\n");
		length = strcspn(list, "\r\n");
		if (length == 0)
			return false;
		if (place == 0) {
			snprintf(path, size, "%.*s", (int)length, list);
			return true;
		}
		list += length;
	}
}

/* /dev/drbd0 is also /dev/drbd/by-res/optzimbra/0. */
static bool is_same_device(const char *a, const char *b)
{
	struct stat first, second;

	return strcmp(a, b) == 0 ||
	       (stat(a, &first) == 0 && stat(b, &second) == 0 && S_ISBLK(first.st_mode) &&
		S_ISBLK(second.st_mode) && first.st_rdev == second.st_rdev);
}

int drbd_volumes_find(const char *list, const char *device)
{
	char path[CONFIG_PATH_SIZE];

	for (unsigned i = 0; drbd_volumes_get(list, i, path, sizeof(path)); i++)
		if (is_same_device(path, device))
			return (int)i;
	return -1;
}
