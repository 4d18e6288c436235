/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Recovers from a split brain. The victim connects with --discard-my-data, and the survivor
 * connects normally. Each node retries until the connection is established, because a failed
 * handshake may leave either node StandAlone.
 *
 * The kernel keeps --discard-my-data for as long as it waits for the peer, perhaps for days, and
 * would also discard mail that is written meanwhile. So the flag must be withdrawn when the
 * operation ends. A marker file shows that the flag is set, and the process that runs the operation
 * holds a lock on the file. If the file exists and is not locked, that process was killed, and the
 * monitor withdraws the flag.
 */
#include <fcntl.h>
#include <stdio.h>
#include <sys/file.h>
#include <unistd.h>

#include "clocks.h"
#include "drbd.h"
#include "drbd_disk.h"
#include "drbd_near.h"
#include "drbd_settings.h"

enum { POLL_MS = 500 };

/* Queries the resource. Returns false, with context->text, if the query fails, the resource is
   down, or the near peer is unidentified. */
static bool query(struct driver_context *context, struct drbd_events *events,
		  struct storage *storage)
{
	if (!drbd_query(context, events))
		return false;
	drbd_events_storage(events, storage);
	if (!events->configured)
		driver_say(context, "%s is down; run `drbdadm up %s`, and find out why it was down",
			   drbd_name(context), drbd_name(context));
	return events->configured && drbd_near_is_identified(context, events);
}

/* Retries until the connection is established. */
static enum outcome connect_with_retries(struct driver_context *context, bool discard_my_data)
{
	struct drbd_events events;
	struct storage storage;

	do {
		if (!query(context, &events, &storage))
			return OUTCOME_FAILED;
		if (storage.link == STORAGE_CONNECTED)
			return OUTCOME_OK;
		if (storage.link == STORAGE_STANDALONE &&
		    !drbd_near_connect(context, &events, discard_my_data))
			return OUTCOME_FAILED;
	} while (drbd_pause(context, POLL_MS));
	return driver_fail(
		context, "%s timed out waiting for the peer to connect; check the replication link",
		drbd_name(context));
}

static enum outcome reconnect(struct driver_context *context)
{
	drbd_begin(context);
	return connect_with_retries(context, false);
}

enum outcome drbd_split_brain_reconnect(struct driver_context *context)
{
	return drbd_disk_each(context, reconnect);
}

/* ---- the split-brain victim ----------------------------------------------------------------- */

static void path_of_mark(const struct driver_context *context, char *path, size_t size)
{
	snprintf(path, size, "%s/discard-%.63s", driver_run_directory, drbd_name(context));
}

/* The lock is held until this process ends. */
static bool set_mark(struct driver_context *context)
{
	char path[DRBD_PATH_SIZE];
	int fd;

	path_of_mark(context, path, sizeof(path));
	fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	if (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) == 0)
		return true;
	driver_say(context, "cannot lock %s: %m", path);
	if (fd >= 0)
		close(fd);
	return false;
}

static void remove_mark(const struct driver_context *context)
{
	char path[DRBD_PATH_SIZE];

	path_of_mark(context, path, sizeof(path));
	unlink(path);
}

/* Returns whether the kernel has forgotten --discard-my-data. It has if the replicas are connected,
   or if the resource is no longer in the kernel. */
static bool end_discarding(struct driver_context *context)
{
	struct drbd_events events;
	struct storage storage;

	/* If the state is unknown, reset all connections: that does less harm than a forgotten
	   discard. */
	if (!drbd_query(context, &events) || !drbd_near_is_identified(context, &events))
		return drbd_call(context, "disconnect") &&
		       (drbd_settings_may_discard(context) || drbd_call(context, "connect"));
	drbd_events_storage(&events, &storage);
	return !events.configured || storage.link == STORAGE_CONNECTED ||
	       (drbd_near_disconnect(context, &events) &&
		drbd_near_connect(context, &events, false));
}

/* Reconnects without --discard-my-data. On failure the marker stays, and the monitor retries. */
static void withdraw_discard(struct driver_context *context)
{
	char saved[sizeof(context->text)];

	context->deadline_ms = monotonic_ms() + DRBD_QUERY_MS;
	snprintf(saved, sizeof(saved), "%s", context->text);
	if (end_discarding(context))
		remove_mark(context);
	driver_say(context, "%s", saved);
}

static enum outcome end_discard(struct driver_context *context)
{
	char path[DRBD_PATH_SIZE];
	int fd;

	path_of_mark(context, path, sizeof(path));
	fd = open(path, O_RDWR | O_CLOEXEC);
	if (fd < 0)
		return OUTCOME_OK;
	if (flock(fd, LOCK_EX | LOCK_NB) == 0)
		withdraw_discard(context);
	close(fd);
	return OUTCOME_OK;
}

void drbd_split_brain_end_discard(struct driver_context *context)
{
	drbd_disk_each(context, end_discard);
}

/* Disconnects, so that the replica cannot change. A connected resource has no split brain, and is
   left alone. */
static enum outcome disconnect(struct driver_context *context)
{
	struct drbd_events events;
	struct storage storage;

	drbd_begin(context);
	if (!query(context, &events, &storage))
		return OUTCOME_FAILED;
	return storage.link == STORAGE_CONNECTED || storage.link == STORAGE_STANDALONE ||
			       drbd_near_disconnect(context, &events)
		       ? OUTCOME_OK
		       : OUTCOME_FAILED;
}

bool drbd_split_brain_may_discard(struct driver_context *context, const struct drbd_disk *disk,
				  bool any_generation)
{
	struct storage storage;

	drbd_disk_storage(disk, &storage);
	if (storage.role != STORAGE_SECONDARY) {
		driver_say(context,
			   "cannot discard the changes of %s: it is Primary on this node; stop "
			   "what uses it first",
			   drbd_name(context));
		return false;
	}
	if (any_generation || (drbd_disk_generations(disk, drbd_left_ms(context), &storage) == 0 &&
			       storage.current == context->number))
		return true;
	driver_say(context,
		   "%s has changed since you examined it, or its generation cannot be read; run "
		   "`zcsmgr recover-split-brain` again",
		   drbd_name(context));
	return false;
}

static enum outcome discard(struct driver_context *context)
{
	struct drbd_events events;
	struct storage storage;
	enum outcome outcome;

	drbd_begin(context);
	if (!query(context, &events, &storage))
		return OUTCOME_FAILED;
	if (storage.link == STORAGE_CONNECTED)
		return OUTCOME_OK;
	if (!set_mark(context))
		return OUTCOME_FAILED;
	/* Leave enough time to withdraw the discard. */
	context->deadline_ms -= drbd_left_ms(context) / 4;
	outcome = connect_with_retries(context, true);
	if (outcome == OUTCOME_OK)
		remove_mark(context);
	else
		withdraw_discard(context);
	return outcome;
}

enum outcome drbd_split_brain_discard(struct driver_context *context)
{
	static struct drbd_disk disk;
	struct storage storage;

	if (drbd_disk_each(context, disconnect) != OUTCOME_OK || !drbd_disk_query(context, &disk))
		return OUTCOME_FAILED;
	drbd_disk_storage(&disk, &storage);
	if (storage.link == STORAGE_CONNECTED)
		return OUTCOME_OK;
	if (!drbd_split_brain_may_discard(context, &disk, false))
		return OUTCOME_FAILED;
	return drbd_disk_each(context, discard);
}
