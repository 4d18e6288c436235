/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The filesystem driver. For a file system with its own block device, this file mounts it,
 * filesystem_stop.c unmounts it, and filesystem_watch.c monitors it. filesystem_shared*.c do the
 * same for shared file systems.
 */
#include "filesystem.h"

#include <sys/stat.h>

#include "filesystem_device.h"
#include "filesystem_dirsync.h"
#include "filesystem_flush.h"
#include "filesystem_mount.h"
#include "filesystem_preflight.h"
#include "filesystem_progress.h"
#include "filesystem_shared.h"
#include "filesystem_stop.h"
#include "filesystem_users.h"
#include "filesystem_watch.h"
#include "mount_users_kernel.h"
#include "text.h"

/* Reports the users of a device that is not mounted in this mount namespace. */
static void report_users(struct driver_context *context, dev_t device)
{
	const struct mount_users_place at = mount_users_place_of(device);
	char others[FILESYSTEM_USERS_SIZE], names[FILESYSTEM_USERS_SIZE];
	struct mount_users users = {0};

	mount_users_signal(&at, true, 0, &users);
	mount_users_kernel(&at, true, false, others, sizeof(others));
	filesystem_describe_users(&users, others, names);
	driver_say(context, "%s is not mounted here, but is in use by %s",
		   context->resource->filesystem.device, names);
}

/* ---- probe ---------------------------------------------------------------------------------- */

/* Whether this is a shared "nofail" mount that was started. It then counts as up, mounted or
   not. */
static bool is_started_nofail(const struct driver_context *context)
{
	const struct filesystem_config *config = &context->resource->filesystem;

	return filesystem_is_shared(context) && config_has_option(config->options, "nofail") &&
	       filesystem_device_remembered(config) != 0;
}

static enum outcome filesystem_probe(struct driver_context *context)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	struct filesystem_state state;

	if (filesystem_find(context, &state) != 0)
		return OUTCOME_FAILED;
	if (is_started_nofail(context))
		return OUTCOME_UP;
	if (state.mounted && (!state.read_only || config_has_option(config->options, "ro")))
		return OUTCOME_UP;
	if (state.mounted)
		driver_say(context, "%s is mounted read-only on %s", config->device,
			   config->directory);
	else if (state.hidden)
		driver_say(context, "%s is mounted on %s, but %s is mounted over it",
			   config->device, config->directory,
			   state.other[0] ? state.other : "another file system");
	else if (state.elsewhere[0])
		driver_say(context, "%s is mounted on %s, not on %s", config->device,
			   state.elsewhere, config->directory);
	else if (state.other[0])
		driver_say(context, "%s is mounted on %s", state.other, config->directory);
	else if (filesystem_is_shared(context))
		return filesystem_shared_probe_aliases(context, state.directory);
	else if (state.device != 0 && filesystem_in_use(state.device, config->fstype))
		report_users(context, state.device);
	else
		return OUTCOME_DOWN;
	return OUTCOME_PARTIAL;
}

/* An earlier mount may have cached what another node has changed since. */
static enum outcome filesystem_find_leftover(struct driver_context *context)
{
	struct filesystem_state state;

	if (filesystem_find(context, &state) != 0)
		return OUTCOME_FAILED;
	return state.mounted ? OUTCOME_UP : OUTCOME_DOWN;
}

/* ---- start ---------------------------------------------------------------------------------- */

/* Mounts without a helper program, which could hang. After a crash, the kernel replays the journal
   first. */
static enum outcome mount_it(struct driver_context *context, dev_t device)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	struct filesystem_progress progress = {
		.context = context, .device = device, .verb = "mounting", .counts_reads = true};
	char text[200];
	int rc;

	filesystem_progress_begin(&progress);
	rc = filesystem_mount(config, false,
			      filesystem_needs_dirsync(context->service, context->resource), text,
			      sizeof(text));
	filesystem_progress_end(&progress);
	if (rc == 0)
		return OUTCOME_OK;
	return driver_fail(context, "cannot mount %s on %s: %s", config->device, config->directory,
			   text);
}

/* Whether nothing prevents mounting; if something does, context->text says what. */
static bool can_mount(struct driver_context *context, const struct filesystem_state *state)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	struct stat directory;

	if (state->read_only)
		driver_say(context,
			   "%s is mounted read-only on %s; stop the service, and see dmesg",
			   config->device, config->directory);
	else if (state->hidden || state->other[0])
		driver_say(context,
			   "%s is already mounted on %s; unmount it, and find out what mounted it",
			   state->other[0] ? state->other : "another file system",
			   config->directory);
	else if (state->elsewhere[0])
		driver_say(context, "%s is already mounted on %s; run `umount %s`", config->device,
			   state->elsewhere, text_shell_word(state->elsewhere));
	else if (stat(config->directory, &directory) != 0 || !S_ISDIR(directory.st_mode))
		driver_say(context, "mount point %s is missing; run `mkdir -p %s`",
			   config->directory, text_shell_word(config->directory));
	else if (!state->device_exists)
		driver_say(context, "%s is missing or not a block device; check 'device'",
			   config->device);
	else
		return true;
	return false;
}

static enum outcome filesystem_start(struct driver_context *context)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	enum filesystem_space space = SPACE_ENOUGH;
	struct filesystem_state state;
	enum outcome outcome;
	struct statvfs now;

	if (filesystem_is_shared(context))
		return filesystem_shared_start(context);
	if (filesystem_mounts_read(context, &state) != 0)
		return OUTCOME_FAILED;
	if (state.mounted && (!state.read_only || config_has_option(config->options, "ro")))
		return OUTCOME_OK;
	if (!can_mount(context, &state))
		return OUTCOME_FAILED;
	outcome = mount_it(context, state.device);
	if (outcome != OUTCOME_OK)
		return outcome;
	/* The mount has just read from the device. Another read would only add to the downtime. */
	if (filesystem_check_mount(context, &state) != VERDICT_OK)
		return OUTCOME_FAILED;
	filesystem_report_errors(context, state.device);
	if (!state.read_only && statvfs(config->directory, &now) == 0)
		filesystem_report_space(context, &now, &space);
	return OUTCOME_OK;
}

const struct resource_driver filesystem_driver = {
	.probe = filesystem_probe,
	.preflight = filesystem_preflight,
	.start = filesystem_start,
	.stop = filesystem_stop,
	.monitor = filesystem_monitor,
	.watch = filesystem_watch,
	.find_leftover = filesystem_find_leftover,
	.flush = filesystem_flush,
};
