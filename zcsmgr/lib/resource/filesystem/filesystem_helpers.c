/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "filesystem_helpers.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/stat.h>

#include "cgroup.h"
#include "clocks.h"

enum { POLL_MS = 10 };

/* False: the mount has no cgroup. Disks and bind mounts need no helper. */
static bool get_path(const struct driver_context *context, char path[CGROUP_PATH_SIZE])
{
	return context->payload_cgroup &&
	       config_filesystem_source(&context->resource->filesystem) == FILESYSTEM_NAMED &&
	       snprintf(path, CGROUP_PATH_SIZE, "%s/../mount-%s", context->payload_cgroup,
			context->resource->name) < CGROUP_PATH_SIZE;
}

/* Most helpers leave nothing running, so a failure does not prevent the mount. */
void filesystem_helpers_enter(const struct driver_context *context)
{
	char path[CGROUP_PATH_SIZE];

	if (get_path(context, path) &&
	    ((mkdir(path, 0755) != 0 && errno != EEXIST) || cgroup_enter(path) != 0))
		fprintf(stderr, "cannot enter cgroup %s: %m\n", path);
}

pid_t filesystem_helpers_first(const struct driver_context *context)
{
	char path[CGROUP_PATH_SIZE];

	return get_path(context, path) ? cgroup_first(path) : 0;
}

static bool terminate(pid_t pid, void *data)
{
	(void)data;
	kill(pid, SIGTERM);
	return true;
}

bool filesystem_helpers_end(const struct driver_context *context, uint64_t term_ms,
			    uint64_t kill_ms, uint64_t end_ms)
{
	char path[CGROUP_PATH_SIZE];
	bool terminated = false, killed = false;

	if (!get_path(context, path))
		return true;
	while (cgroup_first(path) != 0) {
		uint64_t now_ms = monotonic_ms();

		if (killed && now_ms >= end_ms)
			return false;
		if (now_ms >= kill_ms) {
			cgroup_kill(path);
			killed = true;
		} else if (now_ms >= term_ms && !terminated) {
			cgroup_each(path, terminate, NULL);
			terminated = true;
		}
		sleep_ms(POLL_MS);
	}
	return true;
}
