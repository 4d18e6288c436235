/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "clocks.h"

#include <time.h>

uint64_t monotonic_ms(void)
{
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
	return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}

double wall_time(void)
{
	struct timespec now;

	clock_gettime(CLOCK_REALTIME, &now);
	return (double)now.tv_sec + (double)(now.tv_nsec / 1000000) / 1000;
}

void sleep_ms(uint64_t duration_ms)
{
	const struct timespec duration = {.tv_sec = (time_t)(duration_ms / 1000),
					  .tv_nsec = (long)(duration_ms % 1000) * 1000000};

	if (duration_ms > 0)
		nanosleep(&duration, NULL);
}
