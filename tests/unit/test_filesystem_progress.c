/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Work that does no I/O, such as the eviction of cached inodes. The lab has the tests with disks.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "filesystem_progress.h"

enum { TIMEOUT_MS = 1000, SPARE_MS = 300, WORK_MS = 4 * FILESYSTEM_SAMPLE_MS };

static uint32_t granted_ms;

static int extend(struct driver_context *context, uint32_t more_ms)
{
	(void)context;
	granted_ms += more_ms;
	return 0;
}

static void compute(uint64_t duration_ms)
{
	for (uint64_t end_ms = monotonic_ms() + duration_ms; monotonic_ms() < end_ms;)
		;
}

/* Returns by how much the deadline has moved. */
static uint64_t follow(void (*work)(uint64_t duration_ms))
{
	uint64_t deadline_ms = monotonic_ms() + TIMEOUT_MS;
	struct driver_context context = {.deadline_ms = deadline_ms,
					 .timeout_ms = TIMEOUT_MS,
					 .spare_ms = SPARE_MS,
					 .extend = extend};
	struct filesystem_progress progress = {.context = &context};

	granted_ms = 0;
	filesystem_progress_begin(&progress);
	work(WORK_MS);
	filesystem_progress_end(&progress);
	assert_int_equal(context.deadline_ms - deadline_ms, granted_ms);
	return granted_ms;
}

static void cpu_time_extends_the_deadline_up_to_the_limit(void **state)
{
	(void)state;
	assert_int_equal(follow(compute), SPARE_MS);
}

static void waiting_extends_nothing(void **state)
{
	(void)state;
	assert_int_equal(follow(sleep_ms), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(cpu_time_extends_the_deadline_up_to_the_limit),
		cmocka_unit_test(waiting_extends_nothing),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
