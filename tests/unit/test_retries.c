/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A tool that keeps failing is a problem, until it works or is no longer needed. */
#include "played_daemon.h"

#include "retries.h"

static struct retries retries;

static void end_at(uint64_t now_ms, enum operation operation, enum outcome outcome,
		   uint64_t took_ms)
{
	retries_note_outcome(&retries, (struct attempt){.took_ms = took_ms}, operation, outcome,
			     "parse error", now_ms);
}

static unsigned problems_at(uint64_t now_ms)
{
	unsigned count = 0;

	for (unsigned i = 0; i < RETRIES_SERIES; i++)
		count += retries.series[i].is_problem && now_ms < retries.series[i].until_ms;
	return count;
}

static void transient_failures_are_no_problem(void **state)
{
	(void)state;
	retries = (struct retries){0};
	end_at(1000, OPERATION_RESUME, OUTCOME_FAILED, 0);
	end_at(3000, OPERATION_RESUME, OUTCOME_FAILED, 0);
	assert_int_equal(problems_at(9000), 0);
	end_at(90000, OPERATION_RESUME, OUTCOME_TIMEOUT, 30000); /* begins a new series */
	assert_int_equal(problems_at(90000), 0);
}

static void each_operation_is_a_problem_until_it_works_or_is_not_retried(void **state)
{
	(void)state;
	retries = (struct retries){0};
	for (uint64_t now_ms = 1000; now_ms <= 5000; now_ms += 2000) {
		end_at(now_ms, OPERATION_RESUME, OUTCOME_FAILED, 0);
		end_at(now_ms, OPERATION_HOLD, OUTCOME_FAILED, 0);
		end_at(now_ms, OPERATION_PROBE, OUTCOME_DOWN, 0);
	}
	assert_int_equal(problems_at(5000), 2);
	end_at(7000, OPERATION_RESUME, OUTCOME_OK, 0);
	assert_int_equal(problems_at(7000), 1);
	assert_int_equal(problems_at(20000), 0);
}

static void a_problem_lasts_while_the_tool_hangs(void **state)
{
	(void)state;
	retries = (struct retries){0};
	end_at(30000, OPERATION_OUTDATE, OUTCOME_TIMEOUT, 30000);
	end_at(62000, OPERATION_OUTDATE, OUTCOME_TIMEOUT, 30000);
	assert_int_equal(problems_at(94000), 1);
	end_at(96000, OPERATION_OUTDATE, OUTCOME_STUCK, 32000);
	assert_int_equal(problems_at(3600000), 1);
}

/* ---- in the daemon -------------------------------------------------------------------------- */

static void wait_shown(const char *text)
{
	for (unsigned i = 0; i < WAIT_MS / 100 && !attention_has(text); i++)
		pass(100);
	assert_true(attention_has(text));
}

static void fail_probe(const char *what)
{
	(void)what;
	played.next[OPERATION_PROBE] = (struct played_end){OUTCOME_FAILED, "no such unit"};
}

static void a_probe_that_keeps_failing_is_shown_until_it_works(void **state)
{
	(void)state;
	played.on_run = fail_probe;
	begin();
	corosync_connect();
	wait_for("probe zimbra/filesystem");
	pass(500);
	assert_false(attention_has("keeps failing"));
	wait_shown("zimbra: astapor keeps failing to probe resource filesystem: no such unit");
	played.on_run = NULL;
	wait_for_phase(PHASE_ACTIVE);
	assert_false(attention_has("keeps failing"));
}

static void a_silent_monitor_of_a_stopped_replica_is_shown_until_it_reports(void **state)
{
	const struct storage storage = {.known = true};

	(void)state;
	write_config(with_drbd);
	begin();
	corosync_connect();
	wait_for_phase(PHASE_STOPPED);
	played.callbacks->verdict(played.data, 0, 0, VERDICT_TIMEOUT, "no helper", 0);
	assert_true(attention_has("keeps failing to monitor resource drbd: no helper"));
	played.callbacks->storage(played.data, 0, 0, &storage);
	assert_false(attention_has("keeps failing"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(transient_failures_are_no_problem),
		cmocka_unit_test(each_operation_is_a_problem_until_it_works_or_is_not_retried),
		cmocka_unit_test(a_problem_lasts_while_the_tool_hangs),
		TEST(a_probe_that_keeps_failing_is_shown_until_it_works),
		TEST(a_silent_monitor_of_a_stopped_replica_is_shown_until_it_reports),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
