/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Brings a resource into the kernel with its disk, as `drbdadm up` does at boot. It stays
   Secondary. */
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include "drbd.h"

bool drbd_is_up(const struct drbd_events *events)
{
	struct storage storage;

	drbd_events_storage(events, &storage);
	return storage.known && storage.configured && storage.disk != STORAGE_DISK_UNKNOWN &&
	       storage.disk != STORAGE_DISKLESS;
}

/*
 * Path of a marker file that exists from the start of a bring-up until it succeeds.
 *
 * `drbdadm up` attaches the disk and then connects. If it is killed in between, the kernel's state
 * is the same as after an operator's `drbdadm disconnect`, which must be left alone. The marker
 * distinguishes the two cases.
 */
static void mark_path(const char *resource, char path[DRBD_PATH_SIZE])
{
	snprintf(path, DRBD_PATH_SIZE, "%s/%.63s.bringing-up", driver_run_directory, resource);
}

bool drbd_bring_up_was_killed(const char *resource)
{
	char path[DRBD_PATH_SIZE];

	mark_path(resource, path);
	return access(path, F_OK) == 0;
}

static bool call_up(struct driver_context *context, const char *verb)
{
	char path[DRBD_PATH_SIZE];
	bool done;
	int fd;

	mark_path(drbd_name(context), path);
	fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
	if (fd >= 0)
		close(fd);
	done = drbd_call(context, verb);
	if (done)
		unlink(path);
	return done;
}

bool drbd_bring_up(struct driver_context *context)
{
	struct drbd_result result;
	struct drbd_events events;
	bool configured = drbd_query(context, &events) && events.configured;

	if (configured && drbd_is_up(&events) && !drbd_bring_up_was_killed(drbd_name(context)))
		return true;
	/* `drbdadm up` leaves a resource without a disk if the disk was missing. On a slow boot the
	   disk comes later, and `adjust` attaches it. */
	if (call_up(context, configured ? "adjust" : "up"))
		return true;
	/* The monitor and a start may bring the resource up at the same time. Then one of the two
	   calls fails. */
	return drbd_tool_look(drbd_name(context), DRBD_QUERY_MS, &events, &result) == 0 &&
	       drbd_is_up(&events);
}
