/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the cgroup in which the running daemon keeps a service's processes. */
#include <stdio.h>
#include <unistd.h>

#include "cgroup_tree.h"
#include "resource_helper.h"

const char *resource_payload_cgroup(const struct service_config *service)
{
	static char path[CGROUP_PATH_SIZE];
	char base[CGROUP_PATH_SIZE], why[2 * CGROUP_PATH_SIZE], cgroups[32];
	pid_t daemon = resource_daemon_pid("", driver_run_directory);

	snprintf(cgroups, sizeof(cgroups), "/proc/%d/cgroup", daemon);
	for (int i = 0; daemon > 0 && i < CGROUP_HIERARCHIES; i++)
		if (cgroup_tree_find((enum cgroup_hierarchy)i, "/proc/self/mountinfo", cgroups,
				     base, sizeof(base), why, sizeof(why)) == 0 &&
		    snprintf(path, sizeof(path), "%s/service-%s/payload", base, service->name) <
			    (int)sizeof(path) &&
		    access(path, F_OK) == 0)
			return path;
	return NULL;
}
