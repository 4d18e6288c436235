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
	int64_t saved_rtc_ms, saved_wall_ms; /* the leads in the file; 0: none */
};

/* Takes one reading of both clocks. Returns how far the other clock has jumped ahead, or 0. */
uint64_t clock_lead_lost_ms(struct clock_lead *lead, int64_t other_ms, uint64_t now_ms);

/* Whether this machine has an RTC that can be read. */
bool clock_jump_has_rtc(void);

/* Reads the clocks. Returns the time that CLOCK_MONOTONIC may have lost since the last jump, or 0
   while that cannot be more than CORE_JUMP_MS. */
uint64_t clock_jump_lost_ms(struct clock_jump *jump);

/* The file `clocks` in the run directory shows the next daemon a pause that this one has missed, or
   has not dealt with yet. clock_jump_save() writes it only if a lead has moved noticeably. */
void clock_jump_save(struct clock_jump *jump, const char *run_directory);
void clock_jump_recall(struct clock_jump *jump, const char *run_directory);

#endif
