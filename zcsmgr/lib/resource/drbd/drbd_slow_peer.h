/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Detects that the writes of a Primary wait for its peer, because the replication link or the
 * peer's disk is slow. DRBD stays Connected meanwhile, and reports no event.
 *
 * DRBD 8.4 stays connected over a slow link. With a slow peer disk it disconnects after ko-count x
 * timeout, freezes its writes until the peer is outdated, and connects again.
 */
#ifndef ZCSMGR_DRBD_SLOW_PEER_H
#define ZCSMGR_DRBD_SLOW_PEER_H

#include "drbd_disk.h"

/* The block layer's counters, summed over the volumes of a resource. */
struct drbd_io_counters {
	uint64_t writes;    /* begun or completed, depending on the kernel */
	uint64_t write_ms;  /* the time that the completed writes took in all */
	uint64_t in_flight; /* requests that are not completed */
};

struct drbd_slow_peer {
	struct drbd_io_counters counters[CONFIG_DISKS]; /* at the last check */
	uint64_t check_ms;    /* when the next check is due; 0: not a connected Primary */
	uint64_t until_ms;    /* the peer counts as slow until then */
	const char *resource; /* whose writes waited last; points into the disk */
};

/* Whether the writes of a Primary wait for its peer now. Takes 2 s if they are slow. */
bool drbd_slow_peer_measure(const struct drbd_events *events);

/* Checks the disk if that is due. Starts a program only if writes are slow. */
void drbd_slow_peer_check(struct drbd_slow_peer *slow, const struct drbd_disk *disk);

bool drbd_slow_peer_is_slow(const struct drbd_slow_peer *slow);

/* Appends a warning to context->text if the peer is slow. */
void drbd_slow_peer_warn(const struct drbd_slow_peer *slow, struct driver_context *context);

#endif
