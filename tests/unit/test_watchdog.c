/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A file plays the device: what is written to it stays there. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <errno.h>
#include <linux/watchdog.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "folder.h"
#include "loop.h"
#include "watchdog.h"

enum { TIMEOUT_MS = 1000, PATIENCE_MS = 20000 };

static bool is_watchdog;
static uint32_t options; /* as the device tells them */
static char folder[64], device[128];
static qb_loop_t *loop;
static struct watchdog *watchdog;
static uint32_t told_ms, told_guard;
static char told_problem[512];
static unsigned told_times;
static struct clock_jump clocks;

int ioctl(int fd, unsigned long request, ...)
{
	va_list arguments;

	(void)fd;
	va_start(arguments, request);
	if (request == WDIOC_GETSUPPORT)
		va_arg(arguments, struct watchdog_info *)->options = options;
	va_end(arguments);
	if (is_watchdog && (request == WDIOC_GETSUPPORT || request == WDIOC_SETTIMEOUT))
		return 0;
	errno = ENOTTY;
	return -1;
}

static void on_told(void *data, uint32_t timeout_ms, uint32_t guard, const char *problem)
{
	(void)data;
	told_ms = timeout_ms;
	told_guard = guard;
	snprintf(told_problem, sizeof(told_problem), "%s", problem);
	told_times++;
}

static int set_up(void **state)
{
	FILE *file;

	(void)state;
	folder_make(folder);
	snprintf(device, sizeof(device), "%s/watchdog", folder);
	file = fopen(device, "w");
	assert_non_null(file);
	fclose(file);
	is_watchdog = true;
	options = WDIOF_MAGICCLOSE;
	told_times = 0;
	loop = qb_loop_create();
	watchdog = watchdog_open(loop, on_told, NULL);
	assert_non_null(watchdog);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	watchdog_close(watchdog);
	qb_loop_destroy(loop);
	folder_remove(folder);
	return 0;
}

static bool was_told(void *data)
{
	return told_times >= *(unsigned *)data;
}

static void wait_until_told(unsigned times)
{
	assert_true(loop_until(loop, was_told, &times, PATIENCE_MS));
}

/* How often it was written to; last: the last byte. */
static size_t written(char *last)
{
	char bytes[256];
	FILE *file = fopen(device, "r");
	size_t count;

	assert_non_null(file);
	count = fread(bytes, 1, sizeof(bytes), file);
	fclose(file);
	*last = count > 0 ? bytes[count - 1] : '\0';
	return count;
}

static void it_is_fed_until_that_moment_and_not_longer(void **state)
{
	size_t count;
	char last;

	(void)state;
	watchdog_feed(watchdog, device, TIMEOUT_MS, loop_now_ms() + TIMEOUT_MS, &clocks, 1);
	wait_until_told(1);
	assert_int_equal(told_ms, TIMEOUT_MS);
	usleep(1500 * TIMEOUT_MS);
	count = written(&last);
	assert_in_range(count, 1, 4); /* three times in the time of its timeout, and at its end */
	usleep(500 * TIMEOUT_MS);
	assert_int_equal(written(&last), count);
	watchdog_feed(watchdog, device, TIMEOUT_MS, loop_now_ms() + PATIENCE_MS, &clocks, 1);
	usleep(500 * TIMEOUT_MS);
	assert_true(written(&last) > count);
	assert_int_equal(last, '\0');
	assert_int_equal(told_times, 1);
}

static void a_pause_counts_against_the_deadline(void **state)
{
	struct clock_jump before_pause = {0};
	char last;

	(void)state;
	clock_jump_lost_ms(&before_pause);
	/* Clearly longer than the deadline: the clocks are read in whole milliseconds. */
	before_pause.wall.least_ms -= 2 * PATIENCE_MS;
	watchdog_feed(watchdog, device, TIMEOUT_MS, loop_now_ms() + PATIENCE_MS, &before_pause, 1);
	usleep(500 * TIMEOUT_MS);
	assert_int_equal(written(&last), 0);
	watchdog_feed(watchdog, device, TIMEOUT_MS, loop_now_ms() + PATIENCE_MS, &clocks, 1);
	wait_until_told(1);
	assert_true(written(&last) > 0);
}

static void it_is_stopped_only_by_order(void **state)
{
	char last;

	(void)state;
	watchdog_feed(watchdog, device, TIMEOUT_MS, loop_now_ms() + PATIENCE_MS, &clocks, 1);
	wait_until_told(1);
	watchdog_close(watchdog);
	assert_true(written(&last) > 0);
	assert_int_equal(last, '\0');

	watchdog = watchdog_open(loop, on_told, NULL);
	watchdog_feed(watchdog, device, TIMEOUT_MS, loop_now_ms() + PATIENCE_MS, &clocks, 1);
	wait_until_told(2);
	watchdog_disarm(watchdog);
	wait_until_told(3);
	assert_int_equal(told_ms, 0);
	written(&last);
	assert_int_equal(last, 'V');
}

static void an_order_to_stop_it_is_carried_out_before_the_end(void **state)
{
	char last;

	(void)state;
	watchdog_feed(watchdog, device, TIMEOUT_MS, loop_now_ms() + PATIENCE_MS, &clocks, 1);
	wait_until_told(1);
	watchdog_disarm(watchdog);
	watchdog_close(watchdog);
	watchdog = NULL;
	written(&last);
	assert_int_equal(last, 'V');
}

static void what_is_no_watchdog_is_told_and_not_written_to(void **state)
{
	char last;

	(void)state;
	is_watchdog = false;
	watchdog_feed(watchdog, device, TIMEOUT_MS, loop_now_ms() + PATIENCE_MS, &clocks, 1);
	wait_until_told(1);
	assert_int_equal(told_ms, 0);
	assert_non_null(strstr(told_problem, "is not a watchdog device. Set this machine's"));
	assert_int_equal(written(&last), 0);
}

/* It was armed by being opened, so it is stopped again. */
static void what_resets_nothing_is_told_and_not_counted_on(void **state)
{
	char last;

	(void)state;
	options = WDIOF_MAGICCLOSE | WDIOF_ALARMONLY;
	watchdog_feed(watchdog, device, TIMEOUT_MS, loop_now_ms() + PATIENCE_MS, &clocks, 1);
	wait_until_told(1);
	assert_int_equal(told_ms, 0);
	assert_non_null(strstr(told_problem, "only raises an alarm"));
	assert_int_equal(written(&last), 1);
	assert_int_equal(last, 'V');
}

static void it_ends_with_the_program_unless_it_guards(void **state)
{
	char last;

	(void)state;
	watchdog_feed(watchdog, device, TIMEOUT_MS, loop_now_ms() + PATIENCE_MS, &clocks, 0);
	wait_until_told(1);
	assert_int_equal(told_ms, TIMEOUT_MS);
	assert_int_equal(told_guard, 0);
	written(&last);
	assert_int_equal(last, 'V');
	watchdog_feed(watchdog, device, TIMEOUT_MS, loop_now_ms() + PATIENCE_MS, &clocks, 7);
	wait_until_told(2);
	assert_int_equal(told_guard, 7); /* told after it is so */
	written(&last);
	assert_int_equal(last, '\0');
}

#define STORY(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		STORY(it_is_fed_until_that_moment_and_not_longer),
		STORY(a_pause_counts_against_the_deadline),
		STORY(it_is_stopped_only_by_order),
		STORY(an_order_to_stop_it_is_carried_out_before_the_end),
		STORY(it_ends_with_the_program_unless_it_guards),
		STORY(what_is_no_watchdog_is_told_and_not_written_to),
		STORY(what_resets_nothing_is_told_and_not_counted_on),
	};

	return cmocka_run_group_tests_name("watchdog", tests, NULL, NULL);
}
