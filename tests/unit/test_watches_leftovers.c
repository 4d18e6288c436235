/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the daemon does when a unit runs on a node where its service is stopped. */
#include "played_daemon.h"
#include "skip.h"

static const char with_unit[] =
	"services = ( { name = \"zimbra\"; nodes = [ \"astapor\" ];\n"
	"  stack = ( { type = \"address\"; ip = \"192.0.2.7/24\"; interface = \"lo\"; },\n"
	"            { type = \"systemd\"; unit = \"postfix\"; } ); } );\n";
static const char runs[] = "postfix.service was started outside of zcsmgr";

static void command(const char *verb, enum core_phase phase)
{
	json_decref(ask(json_pack("{s:s, s:s}", "verb", verb, "service", "zimbra"), NULL, 0));
	wait_for_phase(phase);
}

static void begin_stopped(void)
{
	if (!ZCSMGR_SYSTEMD)
		skip_because("needs a build with libsystemd");
	write_config(with_unit);
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	command("stop", PHASE_STOPPED);
}

static void watch_reports(const char *line)
{
	played.caller->line(played.data, played.call, line);
}

static void a_leftover_is_logged_when_it_begins_and_ends(void **state)
{
	const struct fact *fact;

	(void)state;
	begin_stopped();
	fact = &daemon_->facts.of[0][1];
	watch_reports("");
	assert_null(detail_of("LEFTOVER_GONE"));
	watch_reports(runs);
	assert_string_equal(detail_of("LEFTOVER_RUNNING"), runs);
	assert_true(fact->complaint && !fact->up);
	assert_string_equal(fact->text, runs);
	watch_reports("");
	assert_non_null(detail_of("LEFTOVER_GONE"));
	assert_false(fact->complaint);
}

static void report_during_start(const char *what)
{
	if (strncmp(what, "start", strlen("start")) == 0)
		watch_reports(runs);
}

static void a_unit_that_zcsmgr_starts_is_no_leftover(void **state)
{
	unsigned watches;

	(void)state;
	begin_stopped();
	watches = played.call_count;
	played.cancelled = 0;
	played.on_run = report_during_start;
	command("start", PHASE_ACTIVE);
	played.on_run = NULL;
	assert_null(detail_of("LEFTOVER_RUNNING"));
	assert_int_equal(played.cancelled, played.call);
	assert_int_equal(played.call_count, watches);
}

static void a_watch_that_dies_is_restarted_but_not_one_that_was_cancelled(void **state)
{
	unsigned watches;

	(void)state;
	begin_stopped();
	watches = played.call_count;
	played.caller->done(played.data, played.call, OUTCOME_TIMEOUT, "cancelled");
	assert_int_equal(played.call_count, watches);
	played.caller->done(played.data, played.call, OUTCOME_FAILED, "killed by signal 9");
	assert_int_equal(played.call_count, watches + 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_leftover_is_logged_when_it_begins_and_ends),
		TEST(a_unit_that_zcsmgr_starts_is_no_leftover),
		TEST(a_watch_that_dies_is_restarted_but_not_one_that_was_cancelled),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
