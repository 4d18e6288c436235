/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Orders a unit against zcsmgr.service, so that at a shutdown systemd leaves it running until
 * zcsmgr has stopped it in the order of the stack.
 *
 * A transient unit stands between the two: After= the unit and its parts, and
 * Before=zcsmgr.service. A drop-in would need a daemon-reload, which blocks systemd for seconds.
 */
#ifndef ZCSMGR_SYSTEMD_ORDER_H
#define ZCSMGR_SYSTEMD_ORDER_H

#include "systemd_unit.h"

/* Idempotent. Returns false if systemd did not answer; other errors are logged. Does nothing if
   systemd_order_find_conflict() finds a unit. */
bool systemd_order_add(struct systemd_bus *bus, const struct systemd_units *units);

/* Before the unit is stopped: releases the stop jobs that a shutdown has queued. */
void systemd_order_remove(struct systemd_bus *bus, const struct systemd_unit *unit);

/* One of the units that is ordered after zcsmgr.service, as by After=multi-user.target; NULL: none.
   The opposite order would be a cycle, which systemd breaks by dropping any one of its jobs. */
const struct systemd_unit *systemd_order_find_conflict(struct systemd_bus *bus,
						       const struct systemd_units *units);

/* Whether systemd is stopping zcsmgr.service, or is about to. */
bool systemd_order_is_daemon_stopping(struct systemd_bus *bus);

#endif
