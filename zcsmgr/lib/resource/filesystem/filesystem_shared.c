/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds and mounts a shared file system. */
#include "filesystem_shared.h"

#include <errno.h>
#include <libmount.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "clocks.h"
#include "filesystem_alias.h"
#include "filesystem_aliases.h"
#include "filesystem_device.h"
#include "filesystem_helpers.h"
#include "filesystem_mount.h"
#include "forked.h"
#include "text.h"

enum {
	NOFAIL_MS = 3000, /* timeout of a "nofail" mount */
	MARGIN_MS = 1000, /* time reserved for reporting a failure */
	CLEAN_MS = 400,	  /* of that, for each of the two steps after a failed mount */
};

bool filesystem_is_shared(const struct driver_context *context)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	const struct resource_config *before = context->service->resources;

	if (config_filesystem_source(config) != FILESYSTEM_DISK)
		return true;
	for (; before < context->resource; before++)
		if (before->type == RESOURCE_FILESYSTEM &&
		    strcmp(before->filesystem.device, config->device) == 0)
			return true;
	return false;
}

/* ---- the mount table ------------------------------------------------------------------------ */

/* Resolves only the parent directories, because the last component may be a mount of a dead
   server. */
static void resolve(const char *directory, char path[PATH_MAX])
{
	char above[CONFIG_PATH_SIZE], real[PATH_MAX];
	const char *name = strrchr(directory, '/');

	snprintf(above, sizeof(above), "%.*s", (int)(name - directory), directory);
	if (!realpath(above[0] ? above : "/", real) ||
	    snprintf(path, PATH_MAX, "%s%s", strcmp(real, "/") == 0 ? "" : real, name) >= PATH_MAX)
		snprintf(path, PATH_MAX, "%s", directory);
}

/* The last mount on a directory is the visible one. */
static void take(const struct filesystem_config *config, struct filesystem_state *found,
		 struct libmnt_fs *fs)
{
	const char *source = mnt_fs_get_source(fs);

	found->mounted = mnt_fs_get_devno(fs) == filesystem_device_remembered(config) ||
			 filesystem_has_source(config, fs);
	if (!found->mounted) {
		snprintf(found->other, sizeof(found->other), "%s",
			 source && source[0] ? source : "another file system");
		return;
	}
	found->other[0] = '\0';
	found->at.device = mnt_fs_get_devno(fs);
	found->at.mount = (uint64_t)mnt_fs_get_id(fs);
	found->read_only = filesystem_is_read_only(fs);
}

int filesystem_shared_find(struct driver_context *context, struct filesystem_state *found)
{
	struct libmnt_table *table = mnt_new_table_from_file("/proc/self/mountinfo");
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_FORWARD);
	struct libmnt_fs *fs;

	memset(found, 0, sizeof(*found));
	context->text[0] = '\0';
	resolve(context->resource->filesystem.directory, found->directory);
	while (table && iterator && mnt_table_next_fs(table, iterator, &fs) == 0)
		if (strcmp(mnt_fs_get_target(fs), found->directory) == 0)
			take(&context->resource->filesystem, found, fs);
	if (!table)
		driver_say(context, "cannot read the mount table: %s", strerror(errno));
	mnt_free_iter(iterator);
	mnt_unref_table(table);
	return table ? 0 : -1;
}

enum outcome filesystem_shared_probe_aliases(struct driver_context *context, const char *directory)
{
	struct filesystem_identity identity;
	struct filesystem_aliases *aliases;
	enum outcome outcome = OUTCOME_FAILED;

	if (filesystem_helpers_first(context) != 0) {
		driver_say(context, "%s is not mounted, but its mount helper is still running",
			   directory);
		return OUTCOME_PARTIAL;
	}
	if (!filesystem_identity_remembered(&context->resource->filesystem, &identity))
		return OUTCOME_DOWN;
	aliases = filesystem_aliases_new();
	if (aliases && filesystem_aliases_find(context, directory, aliases) == 0)
		outcome = aliases->count > 0 ? OUTCOME_PARTIAL : OUTCOME_DOWN;
	if (outcome == OUTCOME_PARTIAL)
		driver_say(context, "%s is still mounted in the mount namespace %s", directory,
			   aliases->list[0].namespace);
	filesystem_aliases_free(aliases);
	return outcome;
}

/* ---- start ---------------------------------------------------------------------------------- */

struct mounting {
	const struct driver_context *context;
	int output; /* a file for the standard error of mount helpers */
	int result;
	char text[CONFIG_PATH_SIZE + 80];
};

static void mount_it(void *data)
{
	struct mounting *mounting = data;

	dup2(mounting->output, STDERR_FILENO);
	filesystem_helpers_enter(mounting->context);
	mounting->result = filesystem_mount(&mounting->context->resource->filesystem, true, false,
					    mounting->text, sizeof(mounting->text));
}

/* A mount helper's message names the cause better than its exit code does. */
static void explain(const struct mounting *mounting, const char *output, char *text, size_t size)
{
	output += strspn(output, "\r\n ");
	if (*output)
		snprintf(text, size, "%.*s", (int)strcspn(output, "\r\n"), output);
	else
		snprintf(text, size, "%s", mounting->text);
}

/* Nothing was mounted on the directory before. So what is there now is ours, even if the mount
   table does not show 'device' as its source: a FUSE server chooses that name freely. */
static bool remember_mount(const struct driver_context *context)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	struct driver_context scratch = *context;
	struct filesystem_identity identity;
	struct filesystem_state found;

	if (filesystem_shared_find(&scratch, &found) != 0)
		return false;
	if (!found.mounted &&
	    !(found.other[0] && config_filesystem_source(config) == FILESYSTEM_NAMED))
		return false;
	filesystem_aliases_remember(config, found.directory);
	if (!found.mounted && !filesystem_identity_remembered(config, &identity))
		return false;
	filesystem_device_remember(config, found.mounted ? found.at.device : identity.device);
	return true;
}

static int try_to_mount(const struct driver_context *context, uint32_t limit_ms, char *text,
			size_t size)
{
	struct mounting mounting = {.context = context,
				    .result = -1,
				    .output = memfd_create("mount's output", MFD_CLOEXEC)};
	bool in_time = forked_run(mount_it, &mounting, sizeof(mounting), limit_ms);
	char output[400] = "";

	if (pread(mounting.output, output, sizeof(output) - 1, 0) >= 0)
		close(mounting.output);
	if (!in_time) {
		snprintf(text, size, "timed out after %u s", (limit_ms + 500) / 1000);
		return -1;
	}
	if (mounting.result != 0) {
		explain(&mounting, output, text, size);
		return -1;
	}
	if (!remember_mount(context)) {
		snprintf(text, size,
			 "mount returned success, but the mount table does not list it");
		return -1;
	}
	return 0;
}

static void unmount_it(void *directory)
{
	umount2(directory, UMOUNT_NOFOLLOW);
}

/* A process that keeps trying could mount at any time; if it hangs, the stop waits for it. sshfs
   mounts before it connects, and leaves a dead mount when it is killed. */
static void clean_up(const struct driver_context *context)
{
	struct driver_context scratch = *context;
	struct filesystem_state found;

	filesystem_helpers_end(context, 0, 0, monotonic_ms() + CLEAN_MS);
	if (config_filesystem_source(&context->resource->filesystem) == FILESYSTEM_NAMED &&
	    filesystem_shared_find(&scratch, &found) == 0 && (found.mounted || found.other[0]))
		forked_run(unmount_it, found.directory, 1, CLEAN_MS);
}

int filesystem_shared_mount(const struct driver_context *context, uint32_t limit_ms, char *text,
			    size_t size)
{
	if (try_to_mount(context, limit_ms, text, size) == 0)
		return 0;
	clean_up(context);
	return -1;
}

/* Whether nothing prevents mounting; if something does, text says what. */
static bool can_mount(const struct driver_context *context, const struct filesystem_state *found,
		      char *text, size_t size)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	struct stat directory;

	if (found->other[0])
		snprintf(text, size,
			 "%s is already mounted there; unmount it, and find out what mounted it",
			 found->other);
	else if (found->mounted)
		snprintf(text, size, "already mounted read-only; run `umount %s`",
			 text_shell_word(config->directory));
	else if (lstat(config->directory, &directory) != 0)
		snprintf(text, size, "the mount point is missing; run `mkdir -p %s`",
			 text_shell_word(config->directory));
	else if (S_ISLNK(directory.st_mode))
		snprintf(text, size,
			 "the mount point is a symbolic link; set 'directory' to its target");
	else if (!S_ISDIR(directory.st_mode))
		snprintf(text, size, "the mount point is not a directory; check 'directory'");
	else
		return true;
	return false;
}

static uint32_t limit_of(const struct driver_context *context, bool needed)
{
	uint64_t left_ms = monotonic_left_ms(context->deadline_ms);

	left_ms -= MIN(left_ms / 5, MARGIN_MS);
	return (uint32_t)(needed ? left_ms : MIN(left_ms, NOFAIL_MS));
}

enum outcome filesystem_shared_start(struct driver_context *context)
{
	const struct filesystem_config *config = &context->resource->filesystem;
	bool needed = !config_has_option(config->options, "nofail");
	struct filesystem_state found;
	char text[CONFIG_PATH_SIZE + 80];

	if (filesystem_shared_find(context, &found) != 0)
		return OUTCOME_FAILED;
	if (found.mounted && (!found.read_only || config_has_option(config->options, "ro")))
		return OUTCOME_OK;
	if (can_mount(context, &found, text, sizeof(text)) &&
	    filesystem_shared_mount(context, limit_of(context, needed), text, sizeof(text)) == 0)
		return OUTCOME_OK;
	driver_say(context, "cannot mount %s: %s", config->device, text);
	if (needed) {
		driver_say_more(context, "if the mount is optional, add 'nofail' to 'options'");
		return OUTCOME_FAILED;
	}
	filesystem_device_remember(config, FILESYSTEM_NOWHERE);
	return OUTCOME_OK;
}

int filesystem_find(struct driver_context *context, struct filesystem_state *state)
{
	return filesystem_is_shared(context) ? filesystem_shared_find(context, state)
					     : filesystem_mounts_read(context, state);
}
