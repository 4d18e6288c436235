/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Notices that CLOCK_MONOTONIC has lost time, as in a virtual machine that was paused or a host
 * that was suspended. The RTC goes on meanwhile, and the wall clock is often stepped afterwards.
 */
#ifndef ZCSMGR_CLOCK_JUMP_H
#define ZCSMGR_CLOCK_JUMP_H

#include <stdbool.h>
#include <stdint.h>

/* The smallest lead of a clock over CLOCK_MONOTONIC since its last jump. */
struct clock_lead {
	bool known;
	int64_t least_ms;
};

struct clock_jump {
	struct clock_lead rtc, wall;
};

/* Takes one reading of both clocks. True: the other clock has jumped ahead. */
bool clock_lead_jumped(struct clock_lead *lead, int64_t other_ms, uint64_t now_ms);

/* Reads the clocks. True: CLOCK_MONOTONIC may have lost more than CORE_JUMP_MS since the last time
   that this was true. */
bool clock_jump_noticed(struct clock_jump *jump);

#endif
