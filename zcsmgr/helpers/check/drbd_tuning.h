/* SPDX-License-Identifier: GPL-2.0-or-later */
/* DRBD's rates and buffers for the speed of the replication link. `zcsmgr setup` asks for them, and
   `zcsmgr check` names those that a pair lacks. tests/bench/scale measures their effect. */
#ifndef ZCSMGR_DRBD_TUNING_H
#define ZCSMGR_DRBD_TUNING_H

#include <stdbool.h>

enum {
	DRBD_TUNING_OPTIONS = 6,
	DRBD_TUNING_ASSUMED_MBIT = 1000, /* for a link whose speed is unknown */
	DRBD_PING_TIMEOUT = 5,		 /* DRBD's defaults, in tenths of a second */
	DRBD_TIMEOUT = 60,
};

struct drbd_tuning {
	struct drbd_tuned_option {
		const char *section, *name;
		unsigned value;
		const char *unit;  /* "M", or "" for a count */
		unsigned standard; /* DRBD's default, rounded down to that unit */
	} options[DRBD_TUNING_OPTIONS];
	unsigned count;
};

/* link_mbit: 0 if unknown. is_wan: the nodes are at two sites, so their interfaces may be much
   faster than the route between them. timeout_tenths: DRBD's `timeout`. */
struct drbd_tuning drbd_tuning_advised(unsigned link_mbit, bool is_wan, unsigned timeout_tenths);

/* Whether the option is lower than advised in this output of `drbdadm -v dump`. */
bool drbd_tuning_is_lacking(const char *dump, const struct drbd_tuned_option *option);

#endif
