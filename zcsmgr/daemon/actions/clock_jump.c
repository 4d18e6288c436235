/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "clock_jump.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "clocks.h"
#include "core.h"

enum {
	RTC_TICK_MS = 1000,    /* the RTC shows whole seconds */
	DRIFT_EVERY_MS = 5000, /* a clock may gain 1 ms in this time without a jump */
	SAVE_STEP_MS = 100,    /* a saved lead is at most this much too high */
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

bool clock_jump_has_rtc(void)
{
	return rtc_ms() != 0;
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

/* ---- the file ------------------------------------------------------------------------------- */

static int64_t lead_ms(const struct clock_lead *lead)
{
	return lead->known ? lead->least_ms : 0;
}

/* If the write fails, the old file stays, and the next daemon may see an old jump again. */
void clock_jump_save(struct clock_jump *jump, const char *run_directory)
{
	char path[CONFIG_PATH_SIZE], new_path[CONFIG_PATH_SIZE];
	FILE *file;

	if (llabs(lead_ms(&jump->rtc) - jump->saved_rtc_ms) < SAVE_STEP_MS &&
	    llabs(lead_ms(&jump->wall) - jump->saved_wall_ms) < SAVE_STEP_MS)
		return;
	jump->saved_rtc_ms = lead_ms(&jump->rtc);
	jump->saved_wall_ms = lead_ms(&jump->wall);
	snprintf(path, sizeof(path), "%s/clocks", run_directory);
	snprintf(new_path, sizeof(new_path), "%s/clocks.new", run_directory);
	file = fopen(new_path, "we");
	if (file)
		fprintf(file, "%" PRId64 " %" PRId64 "\n", jump->saved_rtc_ms, jump->saved_wall_ms);
	if (!file || fclose(file) != 0 || rename(new_path, path) != 0)
		qb_log(LOG_WARNING, "cannot write %s: %s. Free up space in %s", path,
		       strerror(errno), run_directory);
}

void clock_jump_recall(struct clock_jump *jump, const char *run_directory)
{
	char path[CONFIG_PATH_SIZE], text[64] = "", *end;
	int64_t rtc_lead_ms, wall_lead_ms;
	FILE *file;

	snprintf(path, sizeof(path), "%s/clocks", run_directory);
	file = fopen(path, "re");
	if (!file)
		return;
	end = fgets(text, sizeof(text), file);
	fclose(file);
	if (!end)
		return;
	rtc_lead_ms = strtoll(text, &end, 10);
	wall_lead_ms = strtoll(end, &end, 10);
	if (*end != '\n')
		return;
	jump->rtc = (struct clock_lead){.known = rtc_lead_ms != 0, .least_ms = rtc_lead_ms};
	jump->wall = (struct clock_lead){.known = wall_lead_ms != 0, .least_ms = wall_lead_ms};
}
