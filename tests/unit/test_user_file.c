/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What others than root may have put there is not followed. */
#include "skip.h"
#include "user_file.h"

#include <errno.h>
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

enum { USER = 4711 };

static char place[] = "/tmp/zcsmgr-user-file-XXXXXX";

/* root's: "roots/", with the user's "roots/home/" in it. */
static int set_up(void **state)
{
	(void)state;
	assert_non_null(mkdtemp(place));
	assert_int_equal(chdir(place), 0);
	assert_int_equal(mkdir("roots", 0755), 0);
	assert_int_equal(mkdir("roots/home", 0755), 0);
	assert_int_equal(mkdir("roots/home/conf", 0755), 0);
	assert_int_equal(mkdir("roots/secret", 0700), 0);
	close(creat("roots/home/conf/file", 0644));
	close(creat("roots/secret/file", 0600));
	assert_int_equal(symlink("home", "roots/link"), 0);
	assert_int_equal(symlink("../secret", "roots/home/link"), 0);
	assert_int_equal(symlink("../../secret/file", "roots/home/conf/link"), 0);
	assert_int_equal(mkfifo("roots/home/conf/fifo", 0644), 0);
	return geteuid() == 0
		       ? chown("roots/home", USER, USER) || chown("roots/home/conf", USER, USER)
		       : 0;
}

static int tear_down(void **state)
{
	char command[64];

	(void)state;
	snprintf(command, sizeof(command), "rm -r %s", place);
	return chdir("/") || system(command);
}

/* 0, or why not. */
static int opens(const char *path, int flags)
{
	char whole[128];
	int fd;

	snprintf(whole, sizeof(whole), "%s/roots/%s", place, path);
	fd = user_file_open(whole, flags);
	if (fd < 0)
		return errno;
	close(fd);
	return 0;
}

static void what_lies_there_is_opened(void **state)
{
	(void)state;
	assert_int_equal(opens("home/conf/file", O_RDONLY), 0);
	assert_int_equal(opens("home//conf/", O_RDONLY | O_DIRECTORY), 0);
	assert_int_equal(opens("home/conf/file", O_PATH), 0);
	assert_int_equal(opens("home/conf/none", O_RDONLY), ENOENT);
}

static void a_users_links_are_not_followed(void **state)
{
	(void)state;
	assert_int_equal(opens("home/conf/link", O_RDONLY), ELOOP);
	assert_int_equal(opens("home/conf/link", O_PATH), ELOOP);
	assert_int_equal(opens("home/link/file", O_RDONLY), ENOTDIR);
	assert_int_equal(opens("home/link/file", O_PATH), ENOTDIR);
}

static void a_pipe_holds_nobody_up(void **state)
{
	(void)state;
	assert_int_equal(opens("home/conf/fifo", O_RDONLY), ELOOP);
}

static void roots_links_are_followed(void **state)
{
	(void)state;
	if (geteuid() != 0)
		skip_because("needs root; use sudo");
	assert_int_equal(opens("link/conf/file", O_RDONLY), 0);
	assert_int_equal(opens("link/conf/link", O_RDONLY), ELOOP);
	assert_int_equal(chmod("roots", 0775), 0);
	assert_int_equal(opens("link/conf/file", O_RDONLY), ENOTDIR);
	assert_int_equal(chmod("roots", 0755), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_lies_there_is_opened),
		cmocka_unit_test(a_users_links_are_not_followed),
		cmocka_unit_test(a_pipe_holds_nobody_up),
		cmocka_unit_test(roots_links_are_followed),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
