/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which of DRBD's rates and buffers `zcsmgr check` finds too low. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "array_each.h"
#include "drbd_tuning.h"
#include "text.h"

static void assert_lacking(unsigned link_mbit, const char *dump, const char *expected)
{
	const struct drbd_tuning tuning = drbd_tuning_advised(link_mbit, false, 15);
	char names[128] = "";

	array_each(option, tuning.options, tuning.count)
		if (drbd_tuning_is_lacking(dump, option))
			text_join(names, sizeof(names), " ", "%s", option->name);
	assert_string_equal(names, expected);
}

static void test_a_missing_option_has_the_default_of_drbd(void **state)
{
	(void)state;
	assert_lacking(1000, "", "max-buffers c-min-rate c-max-rate c-fill-target al-extents");
	assert_lacking(10000, "",
		       "max-buffers ko-count c-min-rate c-max-rate c-fill-target al-extents");
	assert_lacking(100, "", "c-min-rate c-fill-target");
}

static void test_values_count_in_any_unit(void **state)
{
	(void)state;
	assert_lacking(1000,
		       " max-buffers  8k;\n c-min-rate 20480;\n c-max-rate   1G;\n"
		       " c-fill-target 8192s;\n al-extents 6433;\n",
		       "");
	assert_lacking(1000,
		       " max-buffers 7k;\n c-min-rate 20479k;\n c-max-rate 199m;\n"
		       " c-fill-target 8191;\n al-extents 6007;\n",
		       "max-buffers c-min-rate c-max-rate c-fill-target al-extents");
}

static void test_a_higher_value_for_one_host_is_enough(void **state)
{
	(void)state;
	assert_lacking(100, " c-min-rate 5M;\n c-min-rate 250k;\n c-fill-target 1M;\n", "");
}

static void test_a_limit_that_is_turned_off_is_not_too_low(void **state)
{
	(void)state;
	assert_lacking(10000, " ko-count 0;\n c-min-rate 0;\n",
		       "max-buffers c-max-rate c-fill-target al-extents");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_missing_option_has_the_default_of_drbd),
		cmocka_unit_test(test_values_count_in_any_unit),
		cmocka_unit_test(test_a_higher_value_for_one_host_is_enough),
		cmocka_unit_test(test_a_limit_that_is_turned_off_is_not_too_low),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
