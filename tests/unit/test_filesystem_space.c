/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Each level of low space is reported once. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <string.h>

#include "filesystem_space.h"

enum { BLOCK = 4096 };

#define GIB (1024ull * 1024 * 1024)

static enum filesystem_space space;
static char text[192];

/* A file system of that size, without what is reserved for root, and the free part of it. */
static void look(uint64_t all, uint64_t left)
{
	const struct statvfs now = {.f_frsize = BLOCK,
				    .f_blocks = (fsblkcnt_t)(all / BLOCK + 1000),
				    .f_bfree = (fsblkcnt_t)(left / BLOCK + 1000),
				    .f_bavail = (fsblkcnt_t)(left / BLOCK),
				    .f_files = 1000000,
				    .f_favail = 900000};

	space = filesystem_space("/opt/zimbra", &now, space, text, sizeof(text));
}

static int set_up(void **state)
{
	(void)state;
	space = SPACE_ENOUGH;
	return 0;
}

static void each_level_has_its_own_text(void **state)
{
	(void)state;
	look(100 * GIB, 50 * GIB);
	assert_int_equal(space, SPACE_ENOUGH);
	assert_string_equal(text, "");
	look(100 * GIB, 9 * GIB);
	assert_int_equal(space, SPACE_LOW);
	assert_string_equal(text, "/opt/zimbra is filling up: less than 10.0 GiB is free; "
				  "delete files, or grow the file system");
	look(100 * GIB, 4 * GIB);
	assert_int_equal(space, SPACE_VERY_LOW);
	assert_non_null(strstr(text, "is nearly full: less than 5.0 GiB is free"));
	look(100 * GIB, 0);
	assert_int_equal(space, SPACE_NONE);
	assert_non_null(strstr(text, "/opt/zimbra is full: no space is left"));
}

static void a_large_disk_is_not_full_by_its_percentage(void **state)
{
	(void)state;
	look(20000 * GIB, 60 * GIB);
	assert_int_equal(space, SPACE_ENOUGH);
	look(20000 * GIB, 40 * GIB);
	assert_int_equal(space, SPACE_LOW);
}

static void a_small_change_to_and_fro_is_reported_once(void **state)
{
	char before[sizeof(text)];

	(void)state;
	look(100 * GIB, 9 * GIB);
	memcpy(before, text, sizeof(before));
	for (unsigned i = 0; i < 10; i++) {
		look(100 * GIB, i % 2 ? 9 * GIB : 12 * GIB);
		assert_string_equal(text, before);
	}
	look(100 * GIB, 13 * GIB);
	assert_int_equal(space, SPACE_ENOUGH);
	look(100 * GIB, 12 * GIB);
	assert_int_equal(space, SPACE_ENOUGH);
}

static void a_disk_may_be_full_of_small_files(void **state)
{
	struct statvfs now = {.f_frsize = BLOCK,
			      .f_blocks = 1000000,
			      .f_bfree = 900000,
			      .f_bavail = 900000,
			      .f_files = 1000000};

	(void)state;
	space = filesystem_space("/opt/zimbra", &now, space, text, sizeof(text));
	assert_int_equal(space, SPACE_NONE);
	assert_non_null(strstr(text, "is full: no inodes are free"));
	now.f_favail = 40000;
	space = filesystem_space("/opt/zimbra", &now, space, text, sizeof(text));
	assert_non_null(strstr(text, "is nearly full: fewer than 50000 inodes are free"));
	now.f_files = now.f_favail = 0; /* as btrfs does */
	space = filesystem_space("/opt/zimbra", &now, space, text, sizeof(text));
	assert_int_equal(space, SPACE_ENOUGH);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(each_level_has_its_own_text, set_up),
		cmocka_unit_test_setup(a_large_disk_is_not_full_by_its_percentage, set_up),
		cmocka_unit_test_setup(a_small_change_to_and_fro_is_reported_once, set_up),
		cmocka_unit_test_setup(a_disk_may_be_full_of_small_files, set_up),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
