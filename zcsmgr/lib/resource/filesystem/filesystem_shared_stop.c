/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Unmounts a shared file system and its aliases in all mount namespaces (filesystem_alias.h). As
 * for a block device, processes that use these mounts get SIGTERM during the first half of the
 * timeout, and then SIGKILL.
 *
 * There is no device whose exclusive open would prove the stop. The proof is that each mount was
 * either unmounted while idle, or remounted read-only before a lazy unmount. Only a dead server
 * gets no proof, because it must not block a failover: its users are killed, and its mounts are
 * unmounted lazily. In either case the processes of the mount (filesystem_helpers.h) must exit.
 *
 * The kernel refuses the read-only remount while a file is open for writing, as by a loop device;
 * the stop then fails. Users of a mount that somebody has detached with `umount -l` are not found.
 */
#include <errno.h>
#include <signal.h>
#include <string.h>
#include <sys/param.h>

#include "clocks.h"
#include "filesystem_aliases.h"
#include "filesystem_device.h"
#include "filesystem_helpers.h"
#include "filesystem_shared.h"
#include "filesystem_unmount.h"
#include "filesystem_users.h"
#include "forked.h"

enum {
	ANSWER_MS = 2000,  /* a server that takes longer to answer counts as dead */
	UNMOUNT_MS = 5000, /* an unmount may have to flush dirty pages */
	TRY_GAP_MS = 50,
	SCAN_GAP_MS = 500,  /* the gap grows to this: a scan looks at every open file */
	PATIENCE_MS = 2000, /* how long to wait for users that cannot be found */
	MARGIN_MS = 8000,   /* reserved for a lazy unmount; at most half of the timeout */
	REPORT_MS = 1000,   /* reserved for reporting the users */
	EXIT_MS = 1000,	    /* a FUSE server exits by itself when it is unmounted */
};

struct stop {
	struct driver_context *context;
	const char *directory;
	struct filesystem_aliases *aliases;
	struct filesystem_unmount unmount;
	int error; /* of the last unmount */
	struct mount_users users;
	uint64_t kill_ms, end_ms, progress_ms;
	bool dead;     /* the server does not respond */
	bool detached; /* unmounted lazily while in use */
};

/* ---- in the daemon's mount namespace -------------------------------------------------------- */

struct unmounting {
	struct filesystem_unmount work;
	int error;
};

static void unmount(void *data)
{
	struct unmounting *unmounting = data;

	unmounting->error = filesystem_unmount(&unmounting->work) == 0 ? 0 : errno;
}

/* If the unmount hangs, the mount may be gone anyway, with only the kernel still waiting for the
   server. The next search shows that. */
static bool unmount_one(struct stop *stop, int id, bool detach)
{
	struct unmounting unmounting = {.work = stop->unmount, .error = ETIMEDOUT};

	unmounting.work.mount = id;
	unmounting.work.detach = detach;
	unmounting.work.force = stop->dead;
	forked_run(unmount, &unmounting, sizeof(unmounting), UNMOUNT_MS);
	stop->unmount = unmounting.work;
	stop->error = unmounting.error;
	return unmounting.error == 0;
}

/* Our own mount goes last: aliases on other directories are recognised only while it is there. */
static bool unmount_here(struct stop *stop, bool detach)
{
	for (unsigned i = stop->aliases->count; i-- > 0;) {
		const struct filesystem_alias *alias = &stop->aliases->list[i];

		if (!alias->namespace[0] && !unmount_one(stop, alias->id, detach))
			return false;
	}
	return true;
}

/* ---- in all mount namespaces ---------------------------------------------------------------- */

/* Signals the users of the mounts. Returns whether any of them may still exit. */
static bool kill_users(struct stop *stop)
{
	int mounts[FILESYSTEM_ALIASES + 1];
	struct mount_users_place at = {.mounts = mounts, .mapped = stop->aliases->device};
	bool hurry = stop->dead || monotonic_ms() >= stop->kill_ms;

	for (unsigned i = 0; i < stop->aliases->count; i++)
		mounts[at.mount_count++] = stop->aliases->list[i].id;
	if (stop->unmount.busy != 0) /* may be mounted below ours */
		mounts[at.mount_count++] = stop->unmount.busy_mount;
	mount_users_signal(&at, false, hurry ? SIGKILL : SIGTERM, &stop->users);
	if (!mount_users_can_exit(&stop->users))
		return false;
	stop->progress_ms = monotonic_ms();
	return true;
}

static unsigned count_here(const struct filesystem_aliases *aliases)
{
	unsigned count = 0;

	while (count < aliases->count && !aliases->list[count].namespace[0])
		count++;
	return count;
}

/* Returns whether none of the mounts that were found can be written to any more. */
static bool remove_all(struct stop *stop, bool patient)
{
	unsigned first = patient ? count_here(stop->aliases) : 0;

	if (!stop->dead && !filesystem_aliases_seal(stop->aliases, first)) {
		stop->error = EBUSY;
		return false;
	}
	stop->detached = stop->detached || (!patient && stop->aliases->mounted);
	if (!unmount_here(stop, !patient)) {
		filesystem_aliases_unseal(stop->aliases);
		return false;
	}
	filesystem_aliases_detach(stop->aliases);
	return true;
}

/*
 * Whether the mount is backed by a block device that is unmounted later in this stop. That proves
 * the same for all mounts of the device, and also handles loop devices and descriptors queued in
 * sockets.
 */
static bool is_on_disk_of_stack(const struct driver_context *context)
{
	const struct filesystem_config *config = &context->resource->filesystem;

	for (const struct resource_config *below = context->service->resources;
	     below < context->resource; below++)
		if (below->type == RESOURCE_FILESYSTEM &&
		    config_filesystem_source(&below->filesystem) == FILESYSTEM_DISK &&
		    filesystem_device_remembered(config) != 0 &&
		    (strcmp(config->device, below->filesystem.device) == 0 ||
		     (config_lies_in(config->device, below->filesystem.directory) &&
		      filesystem_device_remembered(config) ==
			      filesystem_device_remembered(&below->filesystem))))
			return true;
	return false;
}

static enum outcome give_up(struct stop *stop)
{
	char names[FILESYSTEM_USERS_SIZE];

	if (stop->error != EBUSY)
		return driver_fail(stop->context, "cannot unmount %s: %s", stop->directory,
				   strerror(stop->error));
	filesystem_describe_users(
		&stop->users,
		stop->users.count > 0 ? ""
				      : "something other than a process, such as a loop device "
					"(see `losetup`) or a file descriptor queued in a socket",
		names);
	driver_say(stop->context, "%s is still writable and in use by %s", stop->directory, names);
	return stop->aliases->mounted ? OUTCOME_BUSY : OUTCOME_FAILED;
}

/* Each round searches anew: a mount may have been below another one, or a unit may have started
   with a new namespace. */
static enum outcome release(struct stop *stop)
{
	bool tried = false, last = false;
	unsigned refusals = 0;

	for (unsigned gap_ms = TRY_GAP_MS;;) {
		bool patient = !stop->dead &&
			       monotonic_ms() < MIN(stop->end_ms, stop->progress_ms + PATIENCE_MS);
		bool removed;

		if (filesystem_aliases_find(stop->context, stop->directory, stop->aliases) != 0)
			return OUTCOME_FAILED;
		if (stop->aliases->count == 0)
			return OUTCOME_OK;
		if (last)
			return give_up(stop);
		/* Usually nothing is in use, and propagation unmounts the inherited mounts. */
		if (!tried && patient && stop->aliases->mounted && !stop->aliases->elsewhere) {
			tried = true;
			unmount_here(stop, false);
			continue;
		}
		removed = (!kill_users(stop) || !patient) && remove_all(stop, patient);
		if (!removed && !patient && is_on_disk_of_stack(stop->context))
			removed = stop->detached = unmount_here(stop, true);
		if (removed && !stop->aliases->mounted)
			return OUTCOME_OK;
		if (removed)
			continue;
		refusals += !patient;
		last = (refusals > 1 && !mount_users_can_exit(&stop->users)) ||
		       (!patient && monotonic_ms() + REPORT_MS >= stop->context->deadline_ms);
		sleep_ms(gap_ms);
		gap_ms = MIN(gap_ms * 2, SCAN_GAP_MS);
	}
}

/* A FUSE server may still have to flush its cache. A helper that was still trying may have mounted
   meanwhile, so the mounts are released once more. */
static enum outcome end_helpers(struct stop *stop)
{
	uint64_t now_ms = monotonic_ms();
	uint64_t left_ms = MAX(stop->context->deadline_ms, now_ms) - now_ms;

	if (!filesystem_helpers_end(stop->context, now_ms + EXIT_MS,
				    stop->dead ? now_ms : now_ms + left_ms / 2,
				    now_ms + left_ms - MIN(left_ms / 4, REPORT_MS)))
		return driver_fail(
			stop->context,
			"process %d of the mount helper for %s is still running after SIGKILL; "
			"see dmesg",
			filesystem_helpers_first(stop->context), stop->directory);
	stop->progress_ms = monotonic_ms();
	return release(stop);
}

static void begin(struct stop *stop, const struct filesystem_state *found)
{
	const struct filesystem_config *config = &stop->context->resource->filesystem;
	uint64_t now_ms = monotonic_ms();
	uint64_t left_ms = MAX(stop->context->deadline_ms, now_ms) - now_ms;

	stop->directory = stop->unmount.directory = found->directory;
	stop->kill_ms = now_ms + left_ms / 2;
	stop->end_ms = now_ms + left_ms - MIN(left_ms / 2, MARGIN_MS);
	stop->dead = (found->at.mount != 0 || found->other[0]) &&
		     config_filesystem_source(config) == FILESYSTEM_NAMED &&
		     !filesystem_shared_responds(found->directory, ANSWER_MS, NULL, NULL);
	stop->progress_ms = monotonic_ms();
}

enum outcome filesystem_shared_stop(struct driver_context *context)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	struct stop stop = {.context = context};
	bool has_helpers = filesystem_helpers_first(context) != 0;
	struct filesystem_state found;
	enum outcome outcome;

	if (filesystem_shared_find(context, &found) != 0)
		return OUTCOME_FAILED;
	stop.aliases = filesystem_aliases_new();
	if (!stop.aliases)
		return driver_fail(context, "out of memory");
	begin(&stop, &found);
	outcome = release(&stop);
	if (outcome == OUTCOME_OK && has_helpers)
		outcome = end_helpers(&stop);
	filesystem_aliases_free(stop.aliases);
	if (outcome == OUTCOME_OK && stop.detached && stop.dead)
		driver_say(context, "%s did not respond, and was unmounted by force",
			   config->device);
	else if (outcome == OUTCOME_OK && stop.detached)
		driver_say(context, "%s was still in use, and was unmounted lazily",
			   config->directory);
	filesystem_report_removed(context, stop.unmount.removed, &stop.users);
	if (outcome == OUTCOME_OK)
		filesystem_device_forget(config);
	return outcome;
}
