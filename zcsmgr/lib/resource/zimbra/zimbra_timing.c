/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_timing.h"

#include <sys/param.h>

#include "clocks.h"

enum {
	RESERVE_MS = 1000, /* reserved before a deadline, to report the result */
	GRACE_SHARE = 12,  /* 1/12 of the start timeout */
	GRACE_MAX_MS = 30 * 1000,
};

uint32_t zimbra_left_ms(const struct driver_context *context)
{
	uint64_t now_ms = monotonic_ms() + RESERVE_MS;

	return now_ms < context->deadline_ms ? (uint32_t)(context->deadline_ms - now_ms) : 0;
}

uint32_t zimbra_grace_ms(const struct driver_context *context)
{
	return MIN(context->resource->start_timeout_ms / GRACE_SHARE, GRACE_MAX_MS);
}
