/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The daemon as a whole: what operators ask of it. */
#include "played_daemon.h"

/* ---- commands -------------------------------------------------------------------------------- */

static void stop_and_start_report_their_progress_and_their_result(void **state)
{
	char progress[8192] = "";

	(void)state;
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	expect_code(ask(json_pack("{s:s, s:s}", "verb", "stop", "service", "zimbra"), progress,
			sizeof(progress)),
		    "DONE");
	assert_non_null(strstr(progress, "zimbra: the operator requested a stop"));
	assert_non_null(strstr(progress, "zimbra: released by astapor"));
	assert_false(played.is_up[0][0]);
	assert_false(played.watched[0][0]);
	assert_true(attention_has("zcsmgr start zimbra"));
	expect_code(ask(json_pack("{s:s, s:s}", "verb", "start", "service", "zimbra"), progress,
			sizeof(progress)),
		    "DONE");
	assert_non_null(strstr(progress, "zimbra: active on astapor"));
	assert_non_null(detail_of("COMMAND"));
}

static void a_refusal_says_why(void **state)
{
	(void)state;
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	expect_code(ask(json_pack("{s:s, s:s, s:s}", "verb", "move", "service", "zimbra", "node",
				  "braavos"),
			NULL, 0),
		    "REFUSED_NODE_OF_SERVICE");
	expect_code(
		ask(json_pack("{s:s, s:s}", "verb", "confirm-down", "node", "astapor"), NULL, 0),
		"REFUSED_PRESENT");
	expect_code(ask(json_pack("{s:s, s:s, s:s}", "verb", "recover-split-brain", "service",
				  "zimbra", "node", "astapor"),
			NULL, 0),
		    "REFUSED_NO_PAIR");
}

/* A daemon of 0.6.0 sends this for `zcsmgr recover-split-brain`, and goes on without an answer. */
static void a_request_to_examine_the_replica_is_ignored(void **state)
{
	static const char request[] = "ZCSL{\"ask\":7,\"node\":1,\"service\":\"zimbra\"}";
	unsigned operations;

	(void)state;
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	operations = played.log_count;
	corosync_tell(1, request, sizeof(request) - 1);
	expect_code(ask(json_pack("{s:s}", "verb", "cleanup"), NULL, 0), "DONE");
	assert_int_equal(played.log_count, operations);
}

static void unknown_names_are_refused_with_their_codes(void **state)
{
	static const struct {
		const char *verb, *key, *name, *code;
	} requests[] = {
		{"start", "service", "mail", "UNKNOWN_SERVICE"},
		{"why", "service", "mail", "UNKNOWN_SERVICE"},
		{"standby", "node", "meereen", "UNKNOWN_NODE"},
		{"drbd-fence-peer", "resource", "r7", "UNKNOWN_RESOURCE"},
	};

	(void)state;
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	for (unsigned i = 0; i < sizeof(requests) / sizeof(requests[0]); i++)
		expect_code(ask(json_pack("{s:s, s:s}", "verb", requests[i].verb, requests[i].key,
					  requests[i].name),
				NULL, 0),
			    requests[i].code);
}

static void a_part_of_a_stack_of_one_is_refused_in_words(void **state)
{
	json_t *refusal;

	(void)state;
	write_config(two_services);
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	refusal = ask(json_pack("{s:s, s:s, s:s}", "verb", "start", "service", "archive", "until",
				"filesystem"),
		      NULL, 0);
	assert_non_null(strstr(json_string_value(json_object_get(refusal, "text")),
			       "archive has only one resource: omit --until"));
	json_decref(refusal);
}

static void a_new_configuration_is_put_in_force_and_what_runs_stays_untouched(void **state)
{
	unsigned watches;

	(void)state;
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	watches = played.watch_count;
	write_config(two_services);
	/* By their new numbers: zimbra is the second one now. */
	memcpy(played.is_up[1], played.is_up[0], sizeof(played.is_up[0]));
	memset(played.is_up[0], 0, sizeof(played.is_up[0]));
	expect_code(ask(json_pack("{s:s}", "verb", "reload"), NULL, 0), "DONE");
	wait_for_phase(PHASE_ACTIVE);
	assert_true(played.watched[1][0] && played.watched[1][1]);
	assert_true(played.watch_count > watches);
	assert_true(played_did("start archive/filesystem"));
	assert_false(played_did("stop zimbra/zimbra"));
	assert_false(played_did("stop zimbra/filesystem"));
}

static void a_bad_new_configuration_is_refused_in_words_and_the_old_one_stays(void **state)
{
	char progress[8192] = "";

	(void)state;
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	write_config("services = ( { nam = \"zimbra\"; } );\n");
	expect_code(ask(json_pack("{s:s}", "verb", "reload"), progress, sizeof(progress)),
		    "REFUSED_RELOAD_BAD");
	assert_non_null(strstr(progress, "zcsmgr.conf:1"));
	write_config(
		"services = ( { name = \"zimbra\"; nodes = [ \"qarth\" ];\n stack = ( { type = "
		"\"drbd\"; resource = \"r\"; } ); } );\n");
	expect_code(ask(json_pack("{s:s}", "verb", "reload"), progress, sizeof(progress)),
		    "REFUSED_RELOAD_BAD");
	assert_non_null(strstr(progress, "qarth"));
	wait_for_phase(PHASE_ACTIVE);
	assert_string_equal(daemon_->context.config->services[0].nodes[0], "astapor");
}

/* What the released version left open must not cost a service its manager at the upgrade. */
static void a_file_that_others_may_write_is_served_loudly_and_not_taken_anew(void **state)
{
	char progress[8192] = "", fix[600];

	(void)state;
	snprintf(fix, sizeof(fix), "`chown root:root %s && chmod 600 %s`, then run `zcsmgr reload`",
		 config_path, config_path);
	assert_int_equal(chmod(config_path, 0666), 0);
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	assert_true(attention_has(fix));
	write_config(two_services);
	expect_code(ask(json_pack("{s:s}", "verb", "reload"), progress, sizeof(progress)),
		    "REFUSED_RELOAD_BAD");
	assert_non_null(strstr(progress, "writable by non-root users"));
	wait_for_phase(PHASE_ACTIVE);
	assert_int_equal(daemon_->context.config->service_count, 1);
	assert_int_equal(chmod(config_path, 0600), 0);
	write_config(one_service);
	expect_code(ask(json_pack("{s:s}", "verb", "reload"), NULL, 0), "DONE");
	assert_false(attention_has(fix));
}

static void a_sighup_reloads(void **state)
{
	(void)state;
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	write_config(two_services);
	memcpy(played.is_up[1], played.is_up[0], sizeof(played.is_up[0]));
	memset(played.is_up[0], 0, sizeof(played.is_up[0]));
	kill(getpid(), SIGHUP);
	wait_for("start archive/filesystem");
	wait_for_phase(PHASE_ACTIVE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(stop_and_start_report_their_progress_and_their_result),
		TEST(a_refusal_says_why),
		TEST(a_request_to_examine_the_replica_is_ignored),
		TEST(unknown_names_are_refused_with_their_codes),
		TEST(a_part_of_a_stack_of_one_is_refused_in_words),
		TEST(a_new_configuration_is_put_in_force_and_what_runs_stays_untouched),
		TEST(a_bad_new_configuration_is_refused_in_words_and_the_old_one_stays),
		TEST(a_file_that_others_may_write_is_served_loudly_and_not_taken_anew),
		TEST(a_sighup_reloads),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
