/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The block layer's counters show that writes are slow, and cost no process. Only then is DRBD
 * asked where the requests wait: a slow or hung local disk must not be blamed on the peer.
 */
#include "drbd_slow_peer.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "clocks.h"
#include "drbd.h"
#include "drbd_near.h"
#include "proc.h"

enum {
	CHECK_MS = 10 * 1000,
	SLOW_WRITE_MS = 1000, /* on average */
	/* After the last slow check. The servers have a backlog by then, and the warning must not
	   come and go with each burst of writes. */
	HOLD_MS = 30 * 1000,
	SAMPLE_MS = 100,
	SAMPLES = 2 * SLOW_WRITE_MS / SAMPLE_MS,
};

/* The fields are those of Documentation/block/stat.rst in Linux. */
static void add_counters(int minor_number, struct drbd_io_counters *sum)
{
	struct drbd_io_counters one;
	char path[32], line[512];
	struct stat device;

	snprintf(path, sizeof(path), "/dev/drbd%d", minor_number);
	if (stat(path, &device) != 0 ||
	    !proc_kernel_line(line, sizeof(line), "/sys/dev/block/%u:%u/stat",
			      major(device.st_rdev), minor(device.st_rdev)) ||
	    sscanf(line, "%*u %*u %*u %*u %" SCNu64 " %*u %*u %" SCNu64 " %" SCNu64, &one.writes,
		   &one.write_ms, &one.in_flight) != 3)
		return;
	sum->writes += one.writes;
	sum->write_ms += one.write_ms;
	sum->in_flight += one.in_flight;
}

/* Whether requests were in flight at both checks, and the writes in between were slow or none has
   completed. Updates `last`. */
static bool has_slow_writes(const struct drbd_events *events, struct drbd_io_counters *last)
{
	const struct drbd_events_device *volume = NULL;
	struct drbd_io_counters before = *last;
	uint32_t write_ms;

	*last = (struct drbd_io_counters){0};
	while ((volume = drbd_events_next_volume(events, volume)) != NULL)
		add_counters(volume->minor, last);
	write_ms = (uint32_t)(last->write_ms - before.write_ms); /* it wraps around at 32 bits */
	return before.in_flight > 0 && last->in_flight > 0 &&
	       (write_ms == 0 || write_ms >= (last->writes - before.writes) * SLOW_WRITE_MS);
}

static unsigned long find_number(const char *dump, const struct drbd_events *events,
				 const struct drbd_events_place *place)
{
	char value[24];

	drbd_events_find(dump, events->resource, place, value, sizeof(value));
	return strtoul(value, NULL, 10);
}

/* Whether more requests wait for the near peer than for the local disk. */
static bool waits_for_peer(const struct drbd_events *events)
{
	const char *const argv[] = {"drbdsetup",    "events2",	      "--now",
				    "--statistics", events->resource, NULL};
	const struct drbd_events_device *volume = NULL;
	unsigned long for_peer = 0, for_disk = 0;
	struct drbd_result result;

	if (drbd_tool_run(argv, DRBD_QUERY_MS, &result) != 0)
		return false;
	while ((volume = drbd_events_next_volume(events, volume)) != NULL) {
		const struct drbd_events_place local = {"device", 0, (int)volume->volume,
							"lower-pending"};
		const struct drbd_events_place peer = {"peer-device", drbd_events_near_peer(events),
						       (int)volume->volume, "pending"};

		for_disk += find_number(result.output, events, &local);
		for_peer += find_number(result.output, events, &peer);
	}
	return for_peer > for_disk;
}

bool drbd_slow_peer_measure(const struct drbd_events *events)
{
	struct drbd_io_counters first = {0};

	has_slow_writes(events, &first);
	for (unsigned i = 0; i < SAMPLES && first.in_flight > 0; i++) {
		struct drbd_io_counters counters = first;

		sleep_ms(SAMPLE_MS);
		if (!has_slow_writes(events, &counters))
			return false;
	}
	return first.in_flight > 0 && waits_for_peer(events);
}

void drbd_slow_peer_check(struct drbd_slow_peer *slow, const struct drbd_disk *disk)
{
	uint64_t now_ms = monotonic_ms();
	struct storage storage;

	drbd_disk_storage(disk, &storage);
	if (storage.role != STORAGE_PRIMARY || storage.link != STORAGE_CONNECTED) {
		*slow = (struct drbd_slow_peer){0};
		return;
	}
	if (now_ms < slow->check_ms)
		return;
	slow->check_ms = now_ms + CHECK_MS;
	for (unsigned i = 0; i < disk->count; i++) {
		const struct drbd_events *events = &disk->resources[i];

		if (has_slow_writes(events, &slow->counters[i]) && waits_for_peer(events)) {
			slow->until_ms = now_ms + HOLD_MS;
			slow->resource = events->resource;
		}
	}
}

bool drbd_slow_peer_is_slow(const struct drbd_slow_peer *slow)
{
	return monotonic_ms() < slow->until_ms;
}

void drbd_slow_peer_warn(const struct drbd_slow_peer *slow, struct driver_context *context)
{
	const char *peer = drbd_near_node(context) ? drbd_near_node(context) : "the peer";

	if (drbd_slow_peer_is_slow(slow))
		driver_say_more(context,
				"writes wait for %s: its disk or the replication link is slow. To "
				"continue without failover until that is repaired, run `drbdadm "
				"disconnect --force %s` on the active node",
				peer, slow->resource);
}
