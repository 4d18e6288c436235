/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Monitors a mounted file system. The kernel reports every change of the mount table. In addition
   the file system is read every few seconds, which finds errors that do not change the table. */
#include "filesystem_watch.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <libmount.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "clocks.h"
#include "digest.h"
#include "filesystem_device.h"
#include "filesystem_freeze.h"
#include "filesystem_shared.h"
#include "filesystem_sysfs.h"
#include "saved_trees.h"
#include "text.h"

enum {
	CHECK_INTERVAL_MS = 5000,
	READ_SIZE = 4096,
};

/* ---- a single check ------------------------------------------------------------------------- */

enum verdict filesystem_check_mount(struct driver_context *context, struct filesystem_state *state)
{
	const struct filesystem_config *config = &context->resource->filesystem;

	if (filesystem_mounts_read(context, state) != 0)
		return VERDICT_TIMEOUT;
	if (state->hidden) {
		driver_say(context,
			   "%s is hidden by %s, which is mounted over it; unmount the upper file "
			   "system",
			   config->directory,
			   state->other[0] ? state->other : "another file system");
		return VERDICT_FAILED;
	}
	if (!state->mounted) {
		driver_say(context, "%s is no longer mounted on %s", config->device,
			   config->directory);
		return VERDICT_GONE;
	}
	filesystem_device_remember(config, state->device);
	if (state->read_only && !config_has_option(config->options, "ro")) {
		driver_say(context,
			   "%s has become read-only: it was remounted, or had an error (see dmesg)",
			   config->directory);
		return VERDICT_FAILED;
	}
	return VERDICT_OK;
}

/* Fails if xfs has shut the file system down, or if the device is gone. */
static int read_directory(const char *path)
{
	DIR *directory = opendir(path);
	int error;

	if (!directory)
		return -1;
	errno = 0;
	error = readdir(directory) ? 0 : errno;
	closedir(directory);
	errno = error;
	return error == 0 ? 0 : -1;
}

static int read_device(const char *path)
{
	int fd = open(path, O_RDONLY | O_DIRECT | O_CLOEXEC);
	void *block = aligned_alloc(READ_SIZE, READ_SIZE);
	int error = 0;

	if (fd < 0 || !block || pread(fd, block, READ_SIZE, 0) < 0)
		error = errno;
	if (fd >= 0)
		close(fd);
	free(block);
	errno = error;
	return error == 0 ? 0 : -1;
}

void filesystem_report_errors(struct driver_context *context, dev_t device)
{
	const char *name = context->resource->filesystem.device;
	unsigned errors = filesystem_errors(device);

	if (errors == 0)
		return;
	driver_say(context, "ext4 has recorded %u errors on %s; plan downtime for ", errors, name);
	driver_append_partial_start(context);
	text_append(context->text, sizeof(context->text), ", `e2fsck -f %s` and `zcsmgr start %s`",
		    name, context->service->name);
}

/* Checks only the mount table. */
static enum verdict check_mount(struct driver_context *context)
{
	struct filesystem_state state;

	return filesystem_is_shared(context) ? filesystem_shared_check_mount(context)
					     : filesystem_check_mount(context, &state);
}

/* Also reads from the directory, and directly from the device. */
static enum verdict check_all(struct driver_context *context,
			      struct filesystem_monitor_state *memory)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	struct filesystem_state state;
	struct statvfs now;
	enum verdict verdict;

	if (filesystem_is_shared(context))
		return filesystem_shared_monitor(context, memory);
	verdict = filesystem_check_mount(context, &state);
	if (verdict != VERDICT_OK)
		return verdict;
	if (read_directory(config->directory) != 0) {
		driver_say(context, "cannot read %s: %s (see dmesg)", config->directory,
			   strerror(errno));
		return VERDICT_FAILED;
	}
	/* The device's name may be gone while the device still works. */
	if (state.device_exists && read_device(config->device) != 0) {
		driver_say(context, "cannot read from %s: %s (see dmesg)", config->device,
			   strerror(errno));
		return VERDICT_FAILED;
	}
	filesystem_report_errors(context, state.device);
	if (!state.read_only && statvfs(config->directory, &now) == 0)
		filesystem_report_space(context, &now, &memory->space);
	return VERDICT_OK;
}

enum verdict filesystem_monitor(struct driver_context *context)
{
	struct filesystem_monitor_state memory = {0};

	return check_all(context, &memory);
}

/* ---- the monitor ---------------------------------------------------------------------------- */

struct watch {
	struct driver_context *context;
	struct libmnt_monitor *monitor;
	enum verdict verdict;
	struct filesystem_monitor_state memory;
	uint64_t check_ms;     /* when to read again and send a keepalive; 0: at once */
	uint64_t saved_digest; /* of the saved trees that were last reported */
};

/* After a change, reports an empty line and then a line for each saved tree. */
static void report_saved_trees(struct watch *watch)
{
	struct driver_context *context = watch->context;
	char directory[CONFIG_PATH_SIZE + sizeof(SAVED_ON_REPLICA)];
	uint64_t before = watch->saved_digest;
	struct saved_trees trees;

	snprintf(directory, sizeof(directory), "%s/" SAVED_ON_REPLICA,
		 context->resource->filesystem.directory);
	saved_trees_find(&trees, directory, false);
	watch->saved_digest =
		digest_add(DIGEST_OF_NOTHING, trees.lines, trees.count * sizeof(trees.lines[0]));
	if (watch->saved_digest == before || !context->tell_line)
		return;
	context->tell_line(context, "");
	for (unsigned i = 0; i < trees.count; i++)
		context->tell_line(context, trees.lines[i]);
}

static int report(struct watch *watch, enum verdict verdict)
{
	watch->verdict = verdict;
	watch->check_ms = monotonic_ms() +
			  MAX(watch->context->resource->monitor_interval_ms, CHECK_INTERVAL_MS);
	return watch->context->tell_verdict(watch->context, verdict);
}

static enum verdict check_with_freeze(struct watch *watch)
{
	enum verdict verdict = check_all(watch->context, &watch->memory);

	if (verdict == VERDICT_OK && !filesystem_is_shared(watch->context)) {
		filesystem_freeze_report(watch->context);
		report_saved_trees(watch);
	}
	return verdict;
}

/* Most changes concern other mounts, so check only the table, and report only a new verdict. */
static int see_change(struct watch *watch)
{
	enum verdict verdict;

	while (mnt_monitor_next_change(watch->monitor, NULL, NULL) == 0)
		;
	verdict = check_mount(watch->context);
	return verdict == watch->verdict ? 0 : report(watch, verdict);
}

static void loop(struct watch *watch, int changes)
{
	struct pollfd fds[2] = {
		{.fd = changes, .events = POLLIN},
		{.fd = watch->context->fd}, /* only to notice that the daemon is gone */
	};
	uint64_t now_ms;

	for (;;) {
		now_ms = monotonic_ms();
		if (now_ms >= watch->check_ms && report(watch, check_with_freeze(watch)) != 0)
			return;
		now_ms = monotonic_ms();
		if (poll(fds, 2, (int)(watch->check_ms - MIN(now_ms, watch->check_ms))) < 0)
			continue;
		if (fds[1].revents)
			return;
		if (fds[0].revents && see_change(watch) != 0)
			return;
	}
}

void filesystem_watch(struct driver_context *context)
{
	struct watch watch = {.context = context, .monitor = mnt_new_monitor()};
	int changes = -1;

	if (watch.monitor && mnt_monitor_enable_kernel(watch.monitor, 1) == 0)
		changes = mnt_monitor_get_fd(watch.monitor);
	if (changes >= 0) {
		loop(&watch, changes);
	} else {
		driver_say(context, "cannot monitor the mount table: %s", strerror(errno));
		context->tell_verdict(context, VERDICT_TIMEOUT);
	}
	mnt_unref_monitor(watch.monitor);
}
