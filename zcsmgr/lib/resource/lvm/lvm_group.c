/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds out where LVM must look for a volume group. */
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lvm.h"
#include "text.h"

/* LVM uses the devices file if it is enabled and exists. It then ignores the filters in lvm.conf.
 */
static void find_devices_file(struct lvm_group *group)
{
	const char *directory = getenv("LVM_SYSTEM_DIR"), *name;
	char value[LVM_OUTPUT];

	if (!lvm_setting(group->context, "devices/use_devicesfile", value) ||
	    strcmp(value, "0") == 0 || !lvm_setting(group->context, "devices/devicesfile", value))
		return;
	name = value + strspn(value, "\"");
	text_append(group->devices_file, sizeof(group->devices_file), "%s/devices/%.*s",
		    directory ? directory : "/etc/lvm", (int)strcspn(name, "\""), name);
	if (access(group->devices_file, F_OK) != 0)
		group->devices_file[0] = '\0';
}

void lvm_group_init(struct lvm_group *group, struct driver_context *context)
{
	const struct resource_config *first = context->service->resources;

	*group = (struct lvm_group){.context = context, .name = context->resource->lvm.group};
	if (first->type != RESOURCE_DRBD)
		return;
	group->drbd = first->drbd.resources;
	find_devices_file(group);
}

/* A DRBD volume that the service mounts holds a file system, and is not a physical volume. */
static bool may_be_physical_volume(const struct service_config *service, const char *device)
{
	struct stat volume, mounted;

	if (stat(device, &volume) != 0 || !S_ISBLK(volume.st_mode))
		return false;
	config_each_resource(resource, service, RESOURCE_FILESYSTEM)
		if (stat(resource->filesystem.device, &mounted) == 0 &&
		    mounted.st_rdev == volume.st_rdev)
			return false;
	return true;
}

/* The volumes of a resource have these names while it is up. */
static void add_volumes(const struct service_config *service, const char *resource,
			char devices[LVM_DEVICES_SIZE])
{
	char pattern[CONFIG_NAME_SIZE + 32], device[PATH_MAX];
	glob_t names;

	/* DRBD 8.4 has no folder there for a single volume. */
	snprintf(pattern, sizeof(pattern), "/dev/drbd/by-res/%.63s{,/*}", resource);
	if (glob(pattern, GLOB_BRACE, NULL, &names) != 0)
		return;
	for (size_t i = 0; i < names.gl_pathc; i++)
		if (realpath(names.gl_pathv[i], device) && may_be_physical_volume(service, device))
			text_join(devices, LVM_DEVICES_SIZE, ",", "%s", device);
	globfree(&names);
}

void lvm_drbd_devices(const struct lvm_group *group, char devices[LVM_DEVICES_SIZE])
{
	devices[0] = '\0';
	config_each(name, group->drbd)
		add_volumes(group->context->service, name, devices);
}
