/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the daemon makes of the answers of the checks that guard data, and which directories they
   have it watch. tests/lab/cases/test_dangers.py has the real checks. */
#include "played_daemon.h"

#include <sys/stat.h>

#include "check_subjects.h"
#include "field.h"
#include "text.h"

#define FINDING(level, text)                                                                       \
	"\"findings\":[{\"finding\":\"" level                                                      \
	"\",\"object\":\"zimbra/filesystem\",\"text\":\"" text                                     \
	"\",\"risk\":\"durability\",\"node\":\"astapor\"}]"
#define UNREADABLE "\"unreadable\":{\"zimbra/filesystem\":true}"

static bool has_checked(void *before)
{
	return played.danger_checks > *(unsigned *)before && !daemon_->dangers.is_running;
}

static void answer(const char *output)
{
	unsigned before = played.danger_checks;

	played.dangers = output;
	dangers_recheck(&daemon_->dangers);
	assert_true(loop_until(daemon_->context.loop, has_checked, &before, WAIT_MS));
}

static int set_up_active(void **state)
{
	set_up(state);
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	return 0;
}

static void an_unreadable_answer_keeps_the_last_verdict(void **state)
{
	(void)state;
	answer("{" FINDING("error", "no sync") "}");
	assert_true(attention_has("no sync"));
	answer("{" UNREADABLE "," FINDING("warning", "not checked") "}");
	assert_true(attention_has("no sync"));
	assert_false(attention_has("not checked")); /* it may be a restart */
	answer(played.dangers);
	answer("Segmentation fault");
	assert_true(attention_has("no sync") && attention_has("not checked"));
	answer("{}");
	assert_false(attention_has("no sync") || attention_has("not checked"));
}

static bool is_checking_host(void *data)
{
	(void)data;
	return played.calling;
}

static void a_fix_also_ends_the_problem_that_a_comparison_has_found(void **state)
{
	(void)state;
	answer("{" FINDING("error", "no sync") "}");
	send_request(json_pack("{s:s}", "verb", "compare"));
	assert_true(loop_until(daemon_->context.loop, is_checking_host, NULL, WAIT_MS));
	played.caller->line(played.data, played.call, played.dangers);
	played.caller->done(played.data, played.call, OUTCOME_OK, "");
	json_decref(next_line());
	assert_int_equal(json_array_size(daemon_->comparison.troubles), 1);
	assert_int_equal(json_array_size(daemon_->comparison.shown), 1);
	answer("{}");
	assert_false(attention_has("no sync"));
}

static bool is_found(const char *part, bool unarmed)
{
	json_auto_t *request = json_pack("{s:s, s:s, s:b}", "node", "astapor", "service", "zimbra",
					 "unarmed", unarmed);
	json_auto_t *dangers = check_dangers(config_path, request);

	assert_non_null(dangers);
	json_each(one, json_object_get(dangers, "findings")) {
		if (strstr(field_text(one, "text"), part))
			return true;
	}
	return false;
}

static void a_local_zimbra_and_a_missing_watchdog_are_found(void **state)
{
	(void)state;
	assert_false(is_found("is not on a filesystem resource", false));
	write_config("services = ( { name = \"zimbra\"; nodes = [ \"astapor\", \"braavos\" ];\n"
		     "  stack = ( { type = \"zimbra\"; } ); } );\n"
		     "watchdog = { device = \"/dev/no-watchdog\"; };\n");
	assert_true(is_found("/opt/zimbra is not on a filesystem resource", false));
	assert_false(is_found("/dev/no-watchdog", false));
	assert_true(is_found("/dev/no-watchdog", true));
}

static void expect_inputs(const char *pattern, const char *expected)
{
	json_auto_t *inputs = json_object();
	char path[256], found[256] = "";
	const char *directory;
	json_t *list;

	snprintf(path, sizeof(path), "%s/%s", folder, pattern);
	check_inputs_add(inputs, path);
	json_object_foreach(inputs, directory, list) {
		json_each(name, list)
			text_join(found, sizeof(found), " ", "%s/%s", directory + strlen(folder),
				  json_string_value(name));
	}
	assert_string_equal(found, expected);
}

static void a_directory_that_may_appear_and_the_target_of_a_link_are_watched(void **state)
{
	char path[128];

	(void)state;
	expect_inputs("a.wants/unit", "/a.wants");
	snprintf(path, sizeof(path), "%s/a.wants", folder);
	assert_int_equal(mkdir(path, 0700), 0);
	expect_inputs("a.wants/unit", "/a.wants/unit");
	expect_inputs("*.wants/*", "/*.wants /a.wants/*");
	snprintf(path, sizeof(path), "%s/a.wants/unit", folder);
	assert_int_equal(symlink(config_path, path), 0);
	expect_inputs("a.wants/unit", "/a.wants/unit /zcsmgr.conf");
}

#define ACTIVE_TEST(name) cmocka_unit_test_setup_teardown(name, set_up_active, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		ACTIVE_TEST(an_unreadable_answer_keeps_the_last_verdict),
		ACTIVE_TEST(a_fix_also_ends_the_problem_that_a_comparison_has_found),
		TEST(a_local_zimbra_and_a_missing_watchdog_are_found),
		TEST(a_directory_that_may_appear_and_the_target_of_a_link_are_watched),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
