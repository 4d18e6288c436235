/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CLOCKS_H
#define ZCSMGR_CLOCKS_H

#include <stdint.h>

/* CLOCK_MONOTONIC in milliseconds. All deadlines use this clock. */
uint64_t monotonic_ms(void);

/* Seconds since 1970, in whole milliseconds: for people, and to compare the nodes' clocks. */
double wall_time(void);

/* The time left until at_ms; 0 if that has passed. */
static inline uint64_t monotonic_left_ms(uint64_t at_ms)
{
	uint64_t now_ms = monotonic_ms();

	return at_ms > now_ms ? at_ms - now_ms : 0;
}

void sleep_ms(uint64_t duration_ms);

#endif
