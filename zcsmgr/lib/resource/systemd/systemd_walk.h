/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Collects the units that are reached through dependencies, such as Requires= or Before=. */
#ifndef ZCSMGR_SYSTEMD_WALK_H
#define ZCSMGR_SYSTEMD_WALK_H

#include "systemd_bus.h"

enum { SYSTEMD_WALK_UNITS = 128 }; /* further units are ignored */

struct systemd_walk {
	unsigned count;
	char names[SYSTEMD_WALK_UNITS][CONFIG_PATH_SIZE];
};

bool systemd_walk_has(const struct systemd_walk *walk, const char *unit);
void systemd_walk_add(struct systemd_walk *walk, const char *unit);

/* Follows a NULL-terminated list of properties from each unit of the walk, old or new, that
   passes(). Ends early if systemd does not answer. */
void systemd_walk_follow(struct systemd_bus *bus, struct systemd_walk *walk,
			 const char *const *relations, bool (*passes)(const char *unit));

#endif
