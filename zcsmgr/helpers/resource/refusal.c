/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Keeps a run by hand away from a live cluster's service. A second instance could take its ports
 * and its VIP, kill its processes, or write to its data, so one private namespace is not enough.
 */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cleanup.h"
#include "resource_helper.h"

/* PROC_PID_INIT_INO in Linux's include/linux/proc_ns.h. */
#define MACHINE_PID_NAMESPACE 0xEFFFFFFCU

pid_t resource_daemon_pid(const char *root, const char *run_directory)
{
	struct flock lock = {.l_type = F_RDLCK, .l_whence = SEEK_SET};
	char path[2 * CONFIG_PATH_SIZE];
	bool locked;
	auto_close int fd = -1;

	snprintf(path, sizeof(path), "%s%s/zcsmgr.pid", root, run_directory);
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return -1;
	locked = fcntl(fd, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
	return locked ? MAX(lock.l_pid, 0) : -1;
}

static bool daemon_runs(const char *root, const char *run_directory)
{
	return resource_daemon_pid(root, run_directory) >= 0;
}

/* A service outlives its daemon. Corosync's abstract socket shows in its network namespace. */
static bool corosync_runs(void)
{
	auto_fclose FILE *sockets = fopen("/proc/net/unix", "re");
	char line[256];
	bool found = false;

	while (sockets && !found && fgets(line, sizeof(line), sockets))
		found = strstr(line, " @cpg") != NULL;
	return found;
}

static bool is_in_container(void)
{
	struct stat namespace;

	return stat("/proc/self/ns/pid", &namespace) == 0 &&
	       namespace.st_ino != MACHINE_PID_NAMESPACE;
}

/* Whether the resource would mount a replica of its service, or run on one. */
static bool uses_replica(const struct driver_context *context)
{
	const struct service_config *service = context->service;

	if (!config_next_resource(service, RESOURCE_DRBD, NULL))
		return false;
	config_each_resource(resource, service, RESOURCE_FILESYSTEM) {
		struct stat device, directory;

		if (config_filesystem_source(&resource->filesystem) != FILESYSTEM_DISK)
			continue;
		if (resource == context->resource ||
		    (stat(resource->filesystem.device, &device) == 0 &&
		     stat(resource->filesystem.directory, &directory) == 0 &&
		     directory.st_dev == device.st_rdev))
			return true;
	}
	return false;
}

const char *resource_refusal(const struct driver_context *context)
{
	if (daemon_runs("", driver_run_directory) || daemon_runs("", "/run/zcsmgr") ||
	    daemon_runs("/proc/1/root", "/run/zcsmgr") || corosync_runs())
		return "this node is in a cluster. Use `zcsmgr start` and `zcsmgr stop`, or "
		       "private "
		       "mount, network and PID namespaces with a /run of their own";
	/* A container cannot see whether the cluster runs outside. */
	if (is_in_container() && uses_replica(context))
		return "the cluster may be using the replica. Mount a copy of it in its place, and "
		       "name the first resource above the file system with --from";
	return NULL;
}
