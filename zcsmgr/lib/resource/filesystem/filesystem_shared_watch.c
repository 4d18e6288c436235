/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Monitors a shared file system while it is mounted. */
#include <dirent.h>
#include <errno.h>
#include <string.h>
#include <sys/param.h>

#include "clocks.h"
#include "filesystem_shared.h"
#include "forked.h"

enum {
	RETRY_MS = 30 * 1000,
	MOUNT_MS = 10 * 1000,
};

/* ---- reading from the file system ----------------------------------------------------------- */

struct read_test {
	const char *directory;
	struct statvfs space;
	int error;
};

static void try_read(void *data)
{
	struct read_test *read_test = data;
	DIR *directory = opendir(read_test->directory);

	if (directory)
		errno = 0;
	if (!directory || (!readdir(directory) && errno != 0) ||
	    statvfs(read_test->directory, &read_test->space) != 0)
		read_test->error = errno ? errno : EIO;
}

bool filesystem_shared_responds(const char *directory, uint32_t limit_ms, struct statvfs *now,
				int *error)
{
	struct read_test read_test = {.directory = directory};

	if (!forked_run(try_read, &read_test, sizeof(read_test), limit_ms))
		return false;
	if (now)
		*now = read_test.space;
	if (error)
		*error = read_test.error;
	return true;
}

/* ---- verdicts ------------------------------------------------------------------------------- */

static bool is_needed(const struct driver_context *context)
{
	return !config_has_option(context->resource->filesystem.options, "nofail");
}

/* A problem with a "nofail" mount is reported, but is not a failure. */
static enum verdict unless_nofail(const struct driver_context *context, enum verdict verdict)
{
	return is_needed(context) ? verdict : VERDICT_OK;
}

static enum verdict check_mount(struct driver_context *context, struct filesystem_state *found)
{
	const struct filesystem_config *config = &context->resource->filesystem;

	if (filesystem_shared_find(context, found) != 0)
		return VERDICT_TIMEOUT;
	if (found->other[0]) {
		driver_say(context,
			   "%s is hidden by %s, which is mounted over it; unmount the upper file "
			   "system",
			   config->directory, found->other);
		return VERDICT_FAILED;
	}
	if (!found->mounted) {
		driver_say(context, "%s is not mounted on %s", config->device, config->directory);
		return VERDICT_GONE;
	}
	if (found->read_only && !config_has_option(config->options, "ro")) {
		driver_say(context,
			   "%s has become read-only: it was remounted, or had an error (see dmesg)",
			   config->directory);
		return VERDICT_FAILED;
	}
	return VERDICT_OK;
}

enum verdict filesystem_shared_check_mount(struct driver_context *context)
{
	struct filesystem_state found;

	return unless_nofail(context, check_mount(context, &found));
}

/* Retries a missing "nofail" mount. */
static enum verdict retry_mount(struct driver_context *context,
				struct filesystem_monitor_state *memory)
{
	uint64_t now_ms = monotonic_ms();

	if (now_ms >= memory->retry_ms) {
		uint32_t limit_ms = MIN(context->resource->monitor_timeout_ms / 2, MOUNT_MS);

		if (filesystem_shared_mount(context, limit_ms, memory->missing,
					    sizeof(memory->missing)) == 0) {
			context->text[0] = '\0';
			return VERDICT_OK;
		}
		memory->retry_ms = monotonic_ms() + RETRY_MS;
	}
	driver_say_more(context, "%s", memory->missing);
	return VERDICT_OK;
}

/* False for a mount whose source is on another file system of the stack. That resource's monitor
   checks reads and free space. */
static bool is_watched_itself(const struct driver_context *context)
{
	const struct filesystem_config *config = &context->resource->filesystem;

	if (config_filesystem_source(config) == FILESYSTEM_NAMED)
		return true;
	config_each_resource(other, context->service, RESOURCE_FILESYSTEM)
		if (other != context->resource &&
		    (config_lies_in(config->device, other->filesystem.directory) ||
		     strcmp(config->device, other->filesystem.device) == 0))
			return false;
	return true;
}

/* Only a new mount fixes these errors. Without "nofail", the restart of the resource does that. */
static void report_error(struct driver_context *context, int error)
{
	const char *directory = context->resource->filesystem.directory;
	const char *cause = error == ESTALE	? "the export was removed or replaced on the server"
			    : error == ENOTCONN ? "its FUSE process has exited or lost the server"
						: NULL;

	driver_say(context, "cannot read %s: %s%s", directory, strerror(error),
		   cause ? "" : " (see dmesg)");
	if (cause)
		driver_say_more(context, "%s", cause);
	if (cause && !is_needed(context))
		driver_say_more(context, "after `umount -l`, zcsmgr mounts it again");
}

enum verdict filesystem_shared_monitor(struct driver_context *context,
				       struct filesystem_monitor_state *memory)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	struct filesystem_state found;
	enum verdict verdict = check_mount(context, &found);
	struct statvfs now;
	int error;

	if (verdict == VERDICT_GONE && !is_needed(context))
		return retry_mount(context, memory);
	if (verdict != VERDICT_OK)
		return unless_nofail(context, verdict);
	if (!is_watched_itself(context))
		return VERDICT_OK;
	if (!filesystem_shared_responds(found.directory, context->resource->monitor_timeout_ms / 2,
					&now, &error)) {
		driver_say(context, "%s on %s is not responding", config->device,
			   config->directory);
		return unless_nofail(context, VERDICT_TIMEOUT);
	}
	if (error != 0) {
		report_error(context, error);
		return unless_nofail(context, VERDICT_FAILED);
	}
	if (!found.read_only)
		filesystem_report_space(context, &now, &memory->space);
	return VERDICT_OK;
}
