/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lvm_volumes.h"

#include <dirent.h>
#include <glob.h>
#include <stdio.h>
#include <string.h>

#include "proc.h"

static bool has_holder(const char *device)
{
	char pattern[320];
	glob_t holders;
	bool found;

	snprintf(pattern, sizeof(pattern), "/sys/block/%s/holders/*", device);
	found = glob(pattern, 0, NULL, &holders) == 0;
	globfree(&holders);
	return found;
}

unsigned lvm_volumes(const char *group, struct lvm_volumes *volumes)
{
	DIR *blocks = opendir("/sys/block");
	struct dirent *entry;
	unsigned count = 0;

	while (blocks && (entry = readdir(blocks))) {
		char owner[8], name[LVM_VOLUME_SIZE];

		if (strncmp(entry->d_name, "dm-", 3) != 0 ||
		    !proc_kernel_line(owner, sizeof(owner), "/sys/block/%s/dm/uuid",
				      entry->d_name) ||
		    strncmp(owner, "LVM-", 4) != 0 ||
		    !proc_kernel_line(name, sizeof(name), "/sys/block/%s/dm/name", entry->d_name) ||
		    !config_is_volume(name, group))
			continue;
		if (volumes && count < LVM_VOLUMES) {
			snprintf(volumes->list[count].device, sizeof(volumes->list[count].device),
				 "/dev/%.26s", entry->d_name);
			memcpy(volumes->list[count].name, name, sizeof(name));
			volumes->list[count].below = has_holder(entry->d_name);
		}
		count++;
	}
	if (blocks)
		closedir(blocks);
	if (volumes)
		volumes->count = count;
	return count;
}
