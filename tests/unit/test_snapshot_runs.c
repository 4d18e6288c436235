/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The records of backups and rehearsals: how the nodes merge them, and when they are a warning. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "check_subjects.h"
#include "field.h"
#include "snapshot_runs.h"

#define OK_AT_100 "{\"result\": \"ok\", \"time\": 100, \"success_time\": 100, \"due_time\": 250}"
#define FAILED_AT_200                                                                              \
	"{\"result\": \"failed\", \"time\": 200, \"node\": \"b\", \"text\": \"x\\u001b\"}"

static json_t *merge(const char *one, const char *other)
{
	json_t *first = json_loads(one, 0, NULL), *second = json_loads(other, 0, NULL);
	json_t *merged = snapshot_runs_merge(first, second);
	json_t *reversed = snapshot_runs_merge(second, first);

	assert_true(merged == reversed || json_equal(merged, reversed));
	json_decref(reversed);
	json_decref(first);
	json_decref(second);
	return merged;
}

static void the_later_record_counts_and_keeps_the_other_nodes_success(void **state)
{
	json_auto_t *merged = merge(OK_AT_100, FAILED_AT_200);
	char text[SNAPSHOT_RUN_TEXT_SIZE];

	(void)state;
	assert_int_equal(field_number(merged, "success_time"), 100);
	assert_true(snapshot_runs_problem(merged, "mail", "backup", 201, text));
	assert_memory_equal(text, "mail: the last backup failed on b: x", 36);
	assert_null(strchr(text, '\033'));
}

static void a_schedule_is_overdue_until_it_is_forgotten(void **state)
{
	json_auto_t *good = merge(OK_AT_100, "{\"result\": \"no time\"}");
	json_auto_t *forgotten = merge(OK_AT_100, "{\"result\": \"forgotten\", \"time\": 101}");
	char text[SNAPSHOT_RUN_TEXT_SIZE];

	(void)state;
	assert_false(snapshot_runs_problem(good, "mail", "backup", 250, text));
	assert_true(snapshot_runs_problem(good, "mail", "backup", 251, text));
	assert_false(snapshot_runs_problem(forgotten, "mail", "backup", 251, text));
	assert_null(merge("[]", "damaged"));
}

static void a_timer_that_is_enabled_later_does_not_restart_the_schedule(void **state)
{
	static const char scheduled[] =
		"{\"result\": \"scheduled\", \"time\": 300, \"due_time\": 450}";
	json_auto_t *running = merge(OK_AT_100, scheduled);
	json_auto_t *renewed = merge("{\"result\": \"forgotten\", \"time\": 101}", scheduled);

	(void)state;
	assert_int_equal(field_number(running, "due_time"), 250);
	assert_int_equal(field_number(renewed, "due_time"), 450);
}

static void a_malformed_published_result_is_ignored(void **state)
{
	static const char *const messages[] = {"[]", "[1, 2, 3]",
					       "[\"mail\", \"../x\", " OK_AT_100 "]"};

	(void)state;
	for (unsigned i = 0; i < sizeof(messages) / sizeof(messages[0]); i++) {
		json_auto_t *published = json_loads(messages[i], 0, NULL);
		json_auto_t *findings = check_snapshot_runs_take(published, "/nonexistent");

		assert_int_equal(json_array_size(findings), 0);
	}
}

static void a_comparison_stores_the_peers_record_but_no_path(void **state)
{
	char directory[] = "/tmp/test_snapshot_runs-XXXXXX";
	json_auto_t *hosts = json_loads("{\"a\": {\"runs\": {\"../x\": {\"backup\": " OK_AT_100
					"}}}, \"old\": {}, \"b\": {\"runs\": {\"mail\": "
					"{\"rehearsal\": " FAILED_AT_200 "}}}}",
					0, NULL);
	json_auto_t *findings = NULL, *stored = NULL;

	(void)state;
	assert_non_null(mkdtemp(directory));
	assert_int_equal(chdir(directory), 0);
	findings = check_snapshot_runs_compare(hosts, "records");
	stored = snapshot_runs_read("records", "mail", "rehearsal");
	assert_string_equal(field_text(stored, "node"), "b");
	assert_string_equal(field_text(json_array_get(findings, 1), "object"),
			    "last rehearsal of mail");
	assert_int_equal(unlink("records/mail.rehearsal.json"), 0);
	assert_int_equal(rmdir("records"), 0);
	assert_int_equal(rmdir(directory), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_later_record_counts_and_keeps_the_other_nodes_success),
		cmocka_unit_test(a_schedule_is_overdue_until_it_is_forgotten),
		cmocka_unit_test(a_timer_that_is_enabled_later_does_not_restart_the_schedule),
		cmocka_unit_test(a_malformed_published_result_is_ignored),
		cmocka_unit_test(a_comparison_stores_the_peers_record_but_no_path),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
