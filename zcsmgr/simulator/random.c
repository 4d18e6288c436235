/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Random numbers: the same seed gives the same ones, and so the same events. */
#include "internal.h"

uint64_t random_next(struct sim *sim)
{
	/* splitmix64 */
	uint64_t value = sim->random += 0x9e3779b97f4a7c15;

	value = (value ^ value >> 30) * 0xbf58476d1ce4e5b9;
	value = (value ^ value >> 27) * 0x94d049bb133111eb;
	return value ^ value >> 31;
}

uint64_t random_between(struct sim *sim, uint64_t low, uint64_t high)
{
	return low + random_next(sim) % (high - low + 1);
}

bool random_one_in(struct sim *sim, unsigned of)
{
	return random_next(sim) % of == 0;
}
