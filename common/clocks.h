/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CLOCKS_H
#define ZCSMGR_CLOCKS_H

#include <stdint.h>

/* CLOCK_MONOTONIC in milliseconds. All deadlines use this clock. */
uint64_t monotonic_ms(void);

/* Seconds since 1970, in whole milliseconds: for people, and to compare the nodes' clocks. */
double wall_time(void);

/* The time left until at_ms; 0 if that has passed. */
uint64_t monotonic_left_ms(uint64_t at_ms);

#endif
