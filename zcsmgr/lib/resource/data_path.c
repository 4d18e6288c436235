/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "data_path.h"

#include <errno.h>
#include <libmount.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The visible mount: the last one in the table that contains the path. */
static struct libmnt_fs *mount_of(struct libmnt_table *table, const char *real)
{
	return mnt_table_find_mountpoint(table, real, MNT_ITER_BACKWARD);
}

static const struct resource_config *resource_of(const struct service_config *service,
						 struct libmnt_table *table, const char *real)
{
	config_each_resource(resource, service, RESOURCE_FILESYSTEM) {
		char directory[PATH_MAX];

		if (realpath(resource->filesystem.directory, directory) &&
		    config_lies_in(real, directory) &&
		    mount_of(table, directory) == mount_of(table, real))
			return resource;
	}
	return NULL;
}

static void describe_mount(struct libmnt_fs *mount, struct data_path *found)
{
	const char *options = mnt_fs_get_options(mount) ?: "";

	snprintf(found->mount_point, sizeof(found->mount_point), "%s", mnt_fs_get_target(mount));
	snprintf(found->fstype, sizeof(found->fstype), "%s", mnt_fs_get_fstype(mount) ?: "");
	found->device = mnt_fs_get_devno(mount);
	found->is_remote =
		mnt_fs_is_netfs(mount) || mnt_fs_match_fstype(mount, "ceph,fuse.glusterfs");
	found->syncs_directories =
		config_has_option(options, "dirsync") || config_has_option(options, "sync");
}

int data_path_find(const struct service_config *service, const char *path, struct data_path *found)
{
	struct libmnt_table *table;
	struct libmnt_fs *mount;

	if (!realpath(path, found->real))
		return -1;
	table = mnt_new_table_from_file("/proc/self/mountinfo");
	mount = table ? mount_of(table, found->real) : NULL;
	if (mount) {
		describe_mount(mount, found);
		found->resource = resource_of(service, table, found->real);
	}
	mnt_unref_table(table);
	if (mount)
		return 0;
	errno = ENODEV;
	return -1;
}

void data_path_report_outside(struct driver_report *report, const char *what, const char *path)
{
	if (report->add_outside)
		report->add_outside(report, what, path);
}

/* Whether the service has a file system on DRBD, and the data is on none of those. The data may be
   reached through a bind mount. found: NULL if the data does not exist on this node. */
static bool is_outside_replica(const struct service_config *service, const struct data_path *found)
{
	bool has_replica = false;

	config_each_resource(resource, service, RESOURCE_FILESYSTEM) {
		struct data_path replica;

		if (!config_is_drbd_device(resource->filesystem.device))
			continue;
		has_replica = true;
		if (found &&
		    data_path_find(service, resource->filesystem.directory, &replica) == 0 &&
		    replica.device == found->device)
			return false;
	}
	return has_replica;
}

bool data_path_validate(const struct driver_context *context, struct driver_report *report,
			const char *what, const char *path)
{
	struct data_path found;
	int error;

	if (!config_next_resource(context->service, RESOURCE_FILESYSTEM, NULL))
		return true;
	error = data_path_find(context->service, path, &found) == 0 ? 0 : errno;
	if (is_outside_replica(context->service, error ? NULL : &found))
		data_path_report_outside(report, what, path);
	if (error)
		driver_report_risk(report, FINDING_ERROR, RISK_LOCAL_DATA,
				   "%.100s is not on this node: %.150s: %s. If it is on another "
				   "node's own disk, copy it to a file system of the service",
				   what, path, strerror(error));
	else if (found.resource)
		return true;
	else if (found.is_remote)
		driver_report(
			report, FINDING_WARNING,
			"%.100s is on a file server that the service does not mount, so it "
			"may be missing after a failover. Add %.150s as a filesystem resource",
			what, found.mount_point);
	else
		driver_report_risk(report, FINDING_ERROR, RISK_LOCAL_DATA,
				   "%.100s is in %.150s, which is not replicated. Stop the server "
				   "and move that data to a file system of the service, or put it "
				   "on a replicated disk and add that to the stack",
				   what, found.real);
	return false;
}
