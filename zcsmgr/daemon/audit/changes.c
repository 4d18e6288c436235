/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "changes.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <poll.h>
#include <qb/qblog.h>
#include <stdlib.h>
#include <string.h>
#include <sys/inotify.h>
#include <unistd.h>

#include "digest.h"
#include "field.h"
#include "proc.h"

#define MOUNT_TABLE "/proc/self/mountinfo"

enum {
	NAMES = 1024,
	MOUNTS_DELAY_MS = 1000, /* so that a start or a stop does not wait for the reading */
	/* Not IN_CLOSE_WRITE: PostgreSQL opens its pid file for writing every minute. */
	EVENTS = IN_MODIFY | IN_CREATE | IN_DELETE | IN_MOVE | IN_MOVE_SELF | IN_ONLYDIR,
};

struct changes_name {
	int watch;
	char pattern[60];
};

static void note_failure(struct changes *changes, int error)
{
	if (changes->is_incomplete)
		return;
	qb_log(LOG_WARNING,
	       "cannot watch the services' settings, and checks them every few seconds "
	       "instead: %s. Raise the sysctl settings fs.inotify.*, and restart zcsmgr",
	       strerror(error));
	changes->is_incomplete = true;
	changes->changed(changes->data);
}

/* ---- files ---------------------------------------------------------------------------------- */

static void forget_watch(struct changes *changes, int watch)
{
	for (unsigned i = changes->name_count; i-- > 0;)
		if (changes->names[i].watch == watch)
			changes->names[i] = changes->names[--changes->name_count];
}

/* An event without a name is about the directory itself, or an overflow of the queue. */
static bool is_relevant(const struct changes *changes, const struct inotify_event *event)
{
	for (unsigned i = 0; i < changes->name_count; i++)
		if (changes->names[i].watch == event->wd &&
		    fnmatch(changes->names[i].pattern, event->len ? event->name : "", 0) == 0)
			return true;
	return event->len == 0;
}

static int32_t on_events(int32_t fd, int32_t events, void *data)
{
	_Alignas(struct inotify_event) char bytes[4096];
	ssize_t size = read(fd, bytes, sizeof(bytes));
	struct changes *changes = data;
	bool has_changed = false;

	(void)events;
	for (ssize_t at = 0; at < size;) {
		const struct inotify_event *event = (const void *)(bytes + at);

		has_changed = has_changed || is_relevant(changes, event);
		if (event->mask & IN_IGNORED)
			forget_watch(changes, event->wd);
		at += (ssize_t)(sizeof(*event) + event->len);
	}
	if (has_changed)
		changes->changed(changes->data);
	return 0;
}

/* Returns whether the name is new. */
static bool add_name(struct changes *changes, int watch, const char *pattern)
{
	struct changes_name name = {.watch = watch, .pattern = "*"}, *names = NULL;

	if (strlen(pattern) < sizeof(name.pattern))
		strcpy(name.pattern, pattern);
	for (unsigned i = 0; i < changes->name_count; i++)
		if (changes->names[i].watch == watch &&
		    strcmp(changes->names[i].pattern, name.pattern) == 0)
			return false;
	if (changes->name_count < NAMES)
		names = reallocarray(changes->names, changes->name_count + 1, sizeof(*names));
	if (!names) {
		note_failure(changes, ENOMEM);
		return false;
	}
	names[changes->name_count++] = name;
	changes->names = names;
	return true;
}

/* Runs in the worker, because the lookup of a path may block. */
static void add_watches(struct job *job)
{
	struct changes *changes = (struct changes *)job;
	int *result = changes->added;
	const char *directory;
	json_t *patterns;

	json_object_foreach(changes->adding, directory, patterns) {
		int watch = inotify_add_watch(changes->inotify_fd, directory, EVENTS);

		*result++ = watch >= 0 ? watch : -errno;
	}
}

static void end_adding(struct changes *changes)
{
	json_decref(changes->adding);
	free(changes->added);
	changes->adding = NULL;
	changes->added = NULL;
}

static void on_added(struct job *job)
{
	struct changes *changes = (struct changes *)job;
	const int *result = changes->added;
	bool has_changed = false;
	const char *directory;
	json_t *patterns;

	json_object_foreach(changes->adding, directory, patterns) {
		int watch = *result++;

		if (watch == -ENOENT)
			has_changed = true;
		else if (watch < 0)
			note_failure(changes, -watch);
		json_each(pattern, patterns) {
			if (watch >= 0 && json_is_string(pattern) &&
			    add_name(changes, watch, json_string_value(pattern)))
				has_changed = true;
		}
	}
	end_adding(changes);
	if (has_changed)
		changes->changed(changes->data);
}

/* ---- the mount table ------------------------------------------------------------------------ */

static bool is_in_a_service(const struct config *config, const char *path)
{
	array_each(service, config->services, config->service_count) {
		config_each_resource(resource, service, RESOURCE_FILESYSTEM)
			if (config_lies_in(path, resource->filesystem.directory))
				return true;
	}
	return false;
}

/* Logins and containers mount all the time, but no disks, and not in a service's directories. */
static bool digest_mount(const char *line, void *data)
{
	struct changes *changes = data;
	char target[1024];

	if (sscanf(line, "%*s %*s %*s %*s %1023s", target) == 1 &&
	    (strstr(line, " /dev/") || is_in_a_service(changes->context->config, target)))
		changes->mounts_digest = digest_add_text(changes->mounts_digest, line);
	return false;
}

static void read_mounts(struct changes *changes)
{
	changes->mounts_digest = DIGEST_OF_NOTHING;
	proc_has_line_at(AT_FDCWD, MOUNT_TABLE, digest_mount, changes);
}

static void compare_mounts(void *data)
{
	struct changes *changes = data;
	uint64_t before = changes->mounts_digest;

	read_mounts(changes);
	if (changes->mounts_digest != before)
		changes->changed(changes->data);
}

static int32_t on_mounts(int32_t fd, int32_t events, void *data)
{
	struct changes *changes = data;

	(void)fd;
	(void)events;
	if (!changes->mounts_timer.handle)
		timer_arm(changes->context->loop, QB_LOOP_LOW, &changes->mounts_timer,
			  MOUNTS_DELAY_MS, compare_mounts, changes);
	return 0;
}

/* ---- opening and closing -------------------------------------------------------------------- */

/* fd: the result of the call that has just opened it. Returns fd. */
static int listen_to(struct changes *changes, int fd, int32_t events,
		     qb_loop_poll_dispatch_fn ready)
{
	int error = fd < 0 ? errno
			   : -qb_loop_poll_add(changes->context->loop, QB_LOOP_LOW, fd, events,
					       changes, ready);

	if (error != 0)
		note_failure(changes, error);
	return fd;
}

static void open_sources(struct changes *changes)
{
	changes->is_open = true;
	changes->job = (struct job){.run = add_watches, .done = on_added};
	changes->inotify_fd =
		listen_to(changes, inotify_init1(IN_NONBLOCK | IN_CLOEXEC), POLLIN, on_events);
	changes->mounts_fd =
		listen_to(changes, open(MOUNT_TABLE, O_RDONLY | O_CLOEXEC), POLLPRI, on_mounts);
	read_mounts(changes);
}

bool changes_watch(struct changes *changes, json_t *inputs)
{
	if (changes->adding)
		return false;
	if (json_object_size(inputs) == 0)
		return true;
	if (!changes->is_open)
		open_sources(changes);
	changes->adding = json_incref(inputs);
	changes->added = calloc(json_object_size(inputs), sizeof(*changes->added));
	if (changes->added && worker_submit(changes->context->worker, &changes->job) == 0)
		return true;
	end_adding(changes);
	return false;
}

static void close_source(const struct changes *changes, int fd)
{
	if (!changes->is_open || fd < 0)
		return;
	qb_loop_poll_del(changes->context->loop, fd);
	close(fd);
}

void changes_close(struct changes *changes)
{
	timer_disarm(changes->context->loop, &changes->mounts_timer);
	close_source(changes, changes->inotify_fd);
	close_source(changes, changes->mounts_fd);
	free(changes->names);
}
