/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "clock_jump.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "clocks.h"
#include "core.h"

enum {
	RTC_TICK_MS = 1000,    /* the RTC shows whole seconds */
	DRIFT_EVERY_MS = 5000, /* a clock may gain 1 ms in this time without a jump */
};

uint64_t clock_lead_lost_ms(struct clock_lead *lead, int64_t other_ms, uint64_t now_ms)
{
	int64_t lead_ms = other_ms - (int64_t)now_ms - (int64_t)(now_ms / DRIFT_EVERY_MS);
	int64_t lost_ms = lead_ms - lead->least_ms;
	bool jumped = lead->known && lost_ms > CORE_JUMP_MS - RTC_TICK_MS;

	if (!lead->known || jumped || lost_ms < 0)
		lead->least_ms = lead_ms;
	lead->known = true;
	return jumped ? (uint64_t)lost_ms : 0;
}

/* 0: there is none. Unlike /dev/rtc0, this file does not lock out hwclock and chronyd. */
static int64_t rtc_ms(void)
{
	char text[32] = "";
	int fd = open("/sys/class/rtc/rtc0/since_epoch", O_RDONLY | O_CLOEXEC);
	ssize_t length;

	if (fd < 0)
		return 0;
	length = read(fd, text, sizeof(text) - 1);
	close(fd);
	return length > 0 ? strtoll(text, NULL, 10) * 1000 : 0;
}

uint64_t clock_jump_lost_ms(struct clock_jump *jump)
{
	uint64_t now_ms = monotonic_ms(); /* first: a stall after this can only look like a jump */
	int64_t hardware_ms = rtc_ms();
	uint64_t by_wall_ms =
		clock_lead_lost_ms(&jump->wall, (int64_t)(wall_time() * 1000), now_ms);
	uint64_t by_rtc_ms =
		hardware_ms != 0 ? clock_lead_lost_ms(&jump->rtc, hardware_ms, now_ms) : 0;

	return by_wall_ms > by_rtc_ms ? by_wall_ms : by_rtc_ms;
}
