/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An operator reads this list before he gives up a copy, so it must say so if it is incomplete. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <jansson.h>
#include <stdbool.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "clocks.h"
#include "folder.h"
#include "lost_files.h"

static char folder[64], reports[64];
static json_t *whole;

static int tell_line(struct driver_context *context, const char *line)
{
	json_t *json = json_loads(line, 0, NULL);

	(void)context;
	if (json_object_get(json, "mails")) {
		json_decref(whole);
		whole = json_incref(json);
	}
	json_decref(json);
	return 0;
}

static void write_file(const char *name, const char *text)
{
	folder_write(folder, name, 0644, "%s", text);
}

static void look(const char *remark)
{
	static const struct service_config service = {.name = "zimbra"};
	struct driver_context context = {
		.service = &service, .directory = reports, .tell_line = tell_line};
	struct lost_files files = {.root = folder,
				   .remark = remark,
				   .search_until_ms = monotonic_ms() + 20000,
				   .read_until_ms = monotonic_ms() + 20000};

	lost_files_report(&context, &files);
}

static void expect(int mails, int others, bool all)
{
	assert_non_null(whole);
	assert_int_equal(json_integer_value(json_object_get(whole, "mails")), mails);
	assert_int_equal(json_integer_value(json_object_get(whole, "others")), others);
	assert_int_equal(json_is_true(json_object_get(whole, "all")), all);
}

static int set_up(void **state)
{
	(void)state;
	folder_make(folder);
	folder_make(reports);
	write_file("mail", "Date: today\nFrom: a@got.com\nSubject: hello\n\nhello\n");
	write_file("other", "hello\n");
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	json_decref(whole);
	whole = NULL;
	folder_remove(folder);
	folder_remove(reports);
	return 0;
}

static void test_all_is_counted(void **state)
{
	(void)state;
	look(NULL);
	expect(1, 1, true);
}

/* Runs in a process of its own, which gets no more memory. */
static void test_without_memory_the_list_is_incomplete(void **state)
{
	int status;
	pid_t pid;

	(void)state;
#ifdef __SANITIZE_ADDRESS__
	skip(); /* the sanitizer itself needs memory */
#endif
	pid = fork();
	assert_true(pid >= 0);
	if (pid == 0) {
		const struct rlimit none = {0};

		free(malloc(64 * 1024)); /* small allocations still succeed */
		setrlimit(RLIMIT_AS, &none);
		look(NULL);
		_exit(!whole || json_is_true(json_object_get(whole, "all")) ||
		      !json_string_value(json_object_get(whole, "remark")));
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_int_equal(status, 0);
}

/* The file may be a mail. */
static void test_with_unreadable_files_the_list_is_incomplete(void **state)
{
	char path[128];

	(void)state;
	snprintf(path, sizeof(path), "%s/mail", folder);
	assert_int_equal(chmod(path, 0), 0);
	assert_int_equal(chmod(reports, 0777), 0);
	if (geteuid() == 0)
		assert_int_equal(seteuid(65534), 0);
	look(NULL);
	if (getuid() == 0)
		assert_int_equal(seteuid(0), 0);
	expect(0, 1, false);
}

static void test_with_too_many_levels_the_list_is_incomplete(void **state)
{
	char path[1024];
	size_t length;

	(void)state;
	length = (size_t)snprintf(path, sizeof(path), "%s", folder);
	for (int i = 0; i < 70; i++) {
		length += (size_t)snprintf(path + length, sizeof(path) - length, "/%d", i);
		assert_int_equal(mkdir(path, 0700), 0);
	}
	look(NULL);
	expect(1, 1, false);
}

/* The remark quotes the output of tools, which depends on the host's language, and may be cut
   anywhere. */
static void test_a_remark_may_contain_any_bytes(void **state)
{
	char remark[700];

	(void)state;
	look("gr\xc3\xbc\xc3");
	expect(1, 1, true);
	assert_string_equal(json_string_value(json_object_get(whole, "remark")), "gr\xc3\xbc?");
	memset(remark, '"', sizeof(remark) - 1);
	remark[sizeof(remark) - 1] = '\0';
	json_decref(whole);
	whole = NULL;
	look(remark);
	expect(1, 1, true);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(test_all_is_counted, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_without_memory_the_list_is_incomplete, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_with_unreadable_files_the_list_is_incomplete,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_with_too_many_levels_the_list_is_incomplete,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_a_remark_may_contain_any_bytes, set_up,
						tear_down),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
