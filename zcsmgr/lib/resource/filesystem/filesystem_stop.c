/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Unmounts a file system that has its own block device. Processes that use it get SIGTERM during
 * the first half of the timeout, and then SIGKILL. Users in the kernel, such as loop devices, are
 * removed if nothing depends on them. If no user is left that could exit, the stop fails without
 * waiting for its timeout, so that a service that was to be moved can soon resume on this node.
 * Writing the dirty pages back and evicting the cached inodes may outlast the timeout, as long as
 * that progresses.
 *
 * The service's disk is never unmounted lazily or by force, because both report success while
 * writes are still possible. The file system counts as unmounted when its device can be opened
 * exclusively.
 */
#include "filesystem_stop.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "clocks.h"
#include "filesystem_device.h"
#include "filesystem_progress.h"
#include "filesystem_shared.h"
#include "filesystem_sysfs.h"
#include "filesystem_unmount.h"
#include "filesystem_users.h"
#include "mount_users.h"
#include "mount_users_kernel.h"
#include "mount_users_loops.h"
#include "text.h"

enum {
	TRY_GAP_MS = 50,
	SCAN_GAP_MS = 500, /* a scan examines every open file of every process */
	/* The kernel may need a moment to close the files of a process that has exited. */
	PATIENCE_MS = 5000,
	/* Time reserved for reporting the users before this process is killed: a scan is slow on an
	   overloaded machine. At most a quarter of the timeout. */
	REPORT_MS = 3000,
};

struct stop {
	struct driver_context *context;
	struct filesystem_state found; /* the state before the stop */
	struct filesystem_unmount unmount;
	int error;	  /* errno of the last failed unmount */
	uint64_t kill_ms; /* when to send SIGKILL instead of SIGTERM */
	uint64_t scan_ms; /* when to scan for users again */
	uint64_t user_ms; /* when a user that could exit was last seen */
	struct filesystem_progress progress;
	struct mount_users users;
	char others[FILESYSTEM_USERS_SIZE]; /* users other than processes */
};

static bool is_unmounted(const struct stop *stop)
{
	return !stop->unmount.path[0];
}

/*
 * Opening exclusively fails with EBUSY as long as the file system is mounted in any mount
 * namespace. Other errors mean that the device is gone, or is a DRBD Secondary, and so cannot be
 * mounted.
 */
static bool is_released(const struct stop *stop)
{
	const struct filesystem_config *config = &stop->context->resource->filesystem;
	int fd;

	if (filesystem_in_use(stop->found.device, config->fstype))
		return false;
	if (!stop->found.device_exists)
		return true;
	fd = open(config->device, O_RDONLY | O_EXCL | O_CLOEXEC | O_NONBLOCK);
	if (fd >= 0)
		close(fd);
	return fd >= 0 || (errno != EBUSY && errno != EMFILE && errno != ENFILE && errno != ENOMEM);
}

static bool try(struct stop *stop)
{
	int rc;

	filesystem_progress_begin(&stop->progress);
	rc = filesystem_unmount(&stop->unmount);
	filesystem_progress_end(&stop->progress);
	if (rc != 0) {
		stop->error = errno;
		return false;
	}
	/* Nothing is mounted here any more, so the remaining users are in other mount
	   namespaces. */
	stop->unmount.busy = stop->unmount.device;
	return is_released(stop);
}

static void detach_loops_of(struct stop *stop, dev_t device)
{
	struct filesystem_unmount *ours = &stop->unmount;
	struct mount_users_loop loops[MOUNT_USERS_LOOPS];
	unsigned count = mount_users_loops(device, loops);

	for (unsigned i = 0; i < count; i++) {
		struct filesystem_unmount loop = {.device = loops[i].device};
		/* After `mount -o loop`, the unmount would free the number for any other file. */
		int fd = mount_users_loop_open(&loops[i], device);

		if (fd < 0)
			continue;
		if (filesystem_unmount(&loop) == 0 && mount_users_loop_detach(&loops[i]) == 0)
			text_join(loop.removed, sizeof(loop.removed), ", ", "loop device %s",
				  loops[i].path);
		close(fd);
		if (loop.removed[0] != '\0')
			text_join(ours->removed, sizeof(ours->removed), ", ", "%s", loop.removed);
	}
}

/* Detaches the unused loop devices on the file system and on its block device, after unmounting
   whatever is mounted from them. */
static void detach_loops(struct stop *stop)
{
	detach_loops_of(stop, stop->found.device);
	if (stop->found.at.files != stop->found.device)
		detach_loops_of(stop, stop->found.at.files);
}

/*
 * Whether the device's writes bring the stop nearer. Another process may have dropped the last
 * reference, and now writes the dirty pages back. Or a user has outlived the previous scan's
 * SIGKILL, because it is in fsync(). Other users could go on writing for ever.
 */
static bool waits_for_writeback(const struct stop *stop, uint64_t now_ms)
{
	const struct mount_users *users = &stop->users;

	for (unsigned i = 0; now_ms >= stop->kill_ms && i < MIN(users->count, MOUNT_USERS_MAX); i++)
		if (!users->list[i].spared && users->list[i].signalled_ms < now_ms)
			return true;
	return is_unmounted(stop) && users->count == 0 && !stop->others[0];
}

static void kill_users(struct stop *stop)
{
	uint64_t now_ms = monotonic_ms();
	struct mount_users_place at = stop->found.at;

	if (stop->unmount.busy == 0 || now_ms < stop->scan_ms)
		return;
	if (stop->unmount.busy != at.device)
		at = mount_users_place_of(stop->unmount.busy);
	mount_users_signal(&at, is_unmounted(stop), now_ms < stop->kill_ms ? SIGTERM : SIGKILL,
			   &stop->users);
	detach_loops(stop);
	mount_users_kernel(&at, is_unmounted(stop), true, stop->others, sizeof(stop->others));
	if (waits_for_writeback(stop, now_ms))
		filesystem_progress_sample(&stop->progress);
	if (mount_users_can_exit(&stop->users))
		stop->user_ms = monotonic_ms();
	stop->scan_ms = monotonic_ms() + SCAN_GAP_MS;
}

static enum outcome give_up(struct stop *stop)
{
	const struct filesystem_config *config = &stop->context->resource->filesystem;
	char names[FILESYSTEM_USERS_SIZE];

	filesystem_describe_users(&stop->users, stop->others, names);
	if (stop->unmount.busy == 0)
		driver_say(stop->context, "cannot read the mount table: %s", strerror(stop->error));
	else if (is_unmounted(stop))
		driver_say(stop->context, "%s is unmounted but still in use by %s", config->device,
			   names);
	else
		driver_say(stop->context, "cannot unmount %s (%s), held by %s", stop->unmount.path,
			   strerror(stop->error), names);
	filesystem_report_removed(stop->context, stop->unmount.removed, &stop->users);
	return stop->unmount.busy == 0 || is_unmounted(stop) ? OUTCOME_FAILED : OUTCOME_BUSY;
}

static enum outcome release(struct stop *stop)
{
	uint64_t begun_ms = monotonic_ms();
	uint64_t left_ms = MAX(stop->context->deadline_ms, begun_ms) - begun_ms;
	uint64_t reserve_ms = MIN(left_ms / 4, REPORT_MS);

	stop->kill_ms = begun_ms + left_ms / 2;
	stop->user_ms = begun_ms;
	while (!try(stop)) {
		uint64_t idle_ms = MAX(stop->user_ms, stop->progress.advanced_ms) + PATIENCE_MS;

		if (monotonic_ms() >= MIN(stop->context->deadline_ms - reserve_ms, idle_ms))
			return give_up(stop);
		kill_users(stop);
		sleep_ms(TRY_GAP_MS);
	}
	detach_loops(stop);
	filesystem_report_removed(stop->context, stop->unmount.removed, &stop->users);
	filesystem_device_forget(&stop->context->resource->filesystem);
	return OUTCOME_OK;
}

enum outcome filesystem_stop(struct driver_context *context)
{
	struct stop stop = {.context = context};

	if (filesystem_is_shared(context))
		return filesystem_shared_stop(context);
	if (filesystem_mounts_read(context, &stop.found) != 0)
		return OUTCOME_FAILED;
	if (stop.found.device == 0)
		return OUTCOME_OK; /* the device does not exist, and nothing is mounted from it */
	stop.unmount.device = stop.found.at.device;
	stop.unmount.directory = stop.found.directory;
	stop.progress = (struct filesystem_progress){
		.context = context, .device = stop.found.device, .verb = "unmounting"};
	return release(&stop);
}
