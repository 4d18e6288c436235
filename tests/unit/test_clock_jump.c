/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A pause of CLOCK_MONOTONIC is noticed, and the RTC's whole seconds raise no false alarm. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

#include "clock_jump.h"
#include "core.h"

/* The RTC when the monotonic clock shows now_ms and has lost lost_ms. */
static uint64_t jumped(struct clock_lead *lead, uint64_t now_ms, int64_t lost_ms)
{
	return clock_lead_lost_ms(lead, (1700000000123 + (int64_t)now_ms + lost_ms) / 1000 * 1000,
				  now_ms);
}

static void whole_seconds_are_no_jump(void **state)
{
	struct clock_lead lead = {0};

	(void)state;
	for (uint64_t now_ms = 0; now_ms < 100000; now_ms += 137)
		assert_false(jumped(&lead, now_ms, 0));
}

static void a_pause_is_noticed_at_once_and_only_once(void **state)
{
	(void)state;
	for (uint64_t began_ms = 0; began_ms < 1000; began_ms += 50) {
		for (uint64_t now_ms = 1000; now_ms < 2000; now_ms += 50) {
			struct clock_lead lead = {0};

			assert_false(jumped(&lead, began_ms, 0));
			assert_true(jumped(&lead, now_ms, CORE_JUMP_MS + 1));
			assert_false(jumped(&lead, now_ms + 700, CORE_JUMP_MS + 1));
		}
	}
}

static void an_rtc_that_runs_fast_never_jumps(void **state)
{
	struct clock_lead lead = {0};

	(void)state;
	for (uint64_t now_ms = 0; now_ms < 7 * 86400000; now_ms += 60137)
		assert_false(jumped(&lead, now_ms, (int64_t)now_ms / 10000));
}

static void short_pauses_add_up(void **state)
{
	struct clock_lead lead = {0};

	(void)state;
	assert_false(jumped(&lead, 0, 0));
	assert_false(jumped(&lead, 5000, 1000));
	assert_false(jumped(&lead, 10000, 2000));
	assert_true(jumped(&lead, 15000, 3000));
}

static void a_clock_that_was_set_back_hides_no_pause(void **state)
{
	struct clock_lead lead = {0};

	(void)state;
	assert_false(jumped(&lead, 0, 0));
	assert_false(jumped(&lead, 1000, -60000));
	assert_true(jumped(&lead, 2000, -50000));
}

static void the_clocks_of_this_machine_are_read(void **state)
{
	struct clock_jump jump = {0};

	(void)state;
	assert_int_equal(clock_jump_lost_ms(&jump), 0);
	assert_true(jump.wall.known);
	jump.wall.least_ms -= 60000;
	assert_in_range(clock_jump_lost_ms(&jump), 59000, 70000);
}

static uint64_t lost_for_next_daemon_ms(const char *directory)
{
	struct clock_jump next = {0};

	clock_jump_recall(&next, directory);
	return clock_jump_lost_ms(&next);
}

static void the_next_daemon_notices_a_pause(void **state)
{
	char directory[] = "/tmp/zcsmgr-clocks-XXXXXX", path[64];
	struct clock_jump jump = {0};
	FILE *file;

	(void)state;
	assert_non_null(mkdtemp(directory));
	assert_int_equal(lost_for_next_daemon_ms(directory), 0);
	clock_jump_lost_ms(&jump);
	jump.wall.least_ms -= 60000;
	clock_jump_save(&jump, directory);
	assert_in_range(lost_for_next_daemon_ms(directory), 59000, 70000);

	assert_true(clock_jump_lost_ms(&jump));
	clock_jump_save(&jump, directory);
	assert_int_equal(lost_for_next_daemon_ms(directory), 0);

	snprintf(path, sizeof(path), "%s/clocks", directory);
	file = fopen(path, "we");
	assert_non_null(file);
	fputs("12 garbage\n", file);
	fclose(file);
	assert_int_equal(lost_for_next_daemon_ms(directory), 0);
	assert_int_equal(unlink(path), 0);
	assert_int_equal(rmdir(directory), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(whole_seconds_are_no_jump),
		cmocka_unit_test(a_pause_is_noticed_at_once_and_only_once),
		cmocka_unit_test(an_rtc_that_runs_fast_never_jumps),
		cmocka_unit_test(short_pauses_add_up),
		cmocka_unit_test(a_clock_that_was_set_back_hides_no_pause),
		cmocka_unit_test(the_clocks_of_this_machine_are_read),
		cmocka_unit_test(the_next_daemon_notices_a_pause),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
