/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who is told what is written into the journal: once, also over a restart, a failure or a hang. */
#include "played_daemon.h"

#include <ctype.h>

#include "alert.h"
#include "names.h"
#include "process.h"

static char command[96], got_path[128];

/* On a slow machine the daemon itself warns that it stood still. So only errors are told. */
static const char with_alerts[] =
	"services = ( { name = \"zimbra\"; nodes = [ \"astapor\", \"braavos\" ];\n"
	"  stack = ( { type = \"filesystem\"; device = \"/dev/sdz1\"; directory = \"/srv\";\n"
	"              fstype = \"ext4\"; } ); } );\n"
	"alerts = ( { command = \"%s\"; level = \"error\"; } );\n";

/* Its exit code is in the file "fails". What it gets is in "got": the environment, then the lines.
 */
static void write_command(const char *body)
{
	snprintf(command, sizeof(command), "%s/tell", folder);
	snprintf(got_path, sizeof(got_path), "%s/got", folder);
	folder_write(folder, "tell", 0755, "#!/bin/sh\ncd %s\n%s", folder, body);
}

static void write_fails(int code)
{
	folder_write(folder, "fails", 0644, "exit %d\n", code);
}

/* All that was told since the last call of this. */
static const char *got(void)
{
	static char text[8192];
	FILE *file = fopen(got_path, "r");
	size_t size = file ? fread(text, 1, sizeof(text) - 1, file) : 0;

	text[size] = '\0';
	if (file)
		fclose(file);
	remove(got_path);
	return text;
}

/* ---- the daemon ------------------------------------------------------------------------------ */

static int ends[2]; /* the child's socket */

static void connect_as(uint32_t nodeid)
{
	struct cluster_ring ring = {.nodeid = 1, .seq = ++corosync.ring};
	struct cluster_member members[2] = {{.nodeid = 1, .pid = 1}, {.nodeid = 2, .pid = 2}};
	uint32_t nodeids[2] = {1, 2};

	corosync.info.local_nodeid = nodeid;
	corosync.info.local_pid = nodeid;
	corosync.connected = true;
	corosync.callbacks->connected(corosync.data, &corosync.info);
	corosync.callbacks->members(corosync.data, members, 2, NULL, 0, members, 2);
	corosync.callbacks->ring(corosync.data, ring, nodeids, 2);
	corosync.callbacks->quorum(corosync.data, true, false, ring);
}

static void begin_as(uint32_t nodeid)
{
	begin();
	connect_as(nodeid);
	assert_non_null(daemon_->context.core);
	played.calling = false;
}

static int set_up_alerts(void **state)
{
	char text[1024];

	set_up(state);
	write_command("{ echo \"$ZCSMGR_CODE of $ZCSMGR_COUNT\"; cat; } >>got\n"
		      "echo 'no route'; . ./fails\n");
	write_fails(0);
	snprintf(text, sizeof(text), with_alerts, command);
	write_config(text);
	assert_int_equal(socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends), 0);
	played.call_fd = ends[0];
	begin_as(1);
	return 0;
}

static int tear_down_alerts(void **state)
{
	close(ends[0]);
	close(ends[1]);
	return tear_down(state);
}

static void note(enum reason_level level, const char *code)
{
	records_note(&daemon_->context, level, code, NULL, "something has happened", NULL);
}

static bool has_expired(void *data)
{
	return daemon_->alerts.timer.handle != *(qb_loop_timer_handle *)data;
}

/* Does now what the daemon does some seconds later. False: it has told nothing. */
static bool let_it_tell(void)
{
	struct timer *timer = &daemon_->alerts.timer;
	qb_loop_timer_handle handle;

	if (!timer->handle)
		return false;
	timer_arm(daemon_->context.loop, QB_LOOP_LOW, timer, 1, timer->expired, timer->data);
	handle = timer->handle;
	assert_true(loop_until(daemon_->context.loop, has_expired, &handle, WAIT_MS));
	return daemon_->alerts.of[0].call != 0;
}

/* Passes on how the command has ended, which has run already. */
static void let_it_end(void)
{
	struct process child = {.fd = ends[1]};
	struct process_record record;

	assert_int_equal(process_receive(&child, &record), 1);
	played.caller->done(played.data, played.call, (enum outcome)record.value, record.text);
}

/* All that is due is told. Then no timer runs. */
static void let_it_finish(void)
{
	while (let_it_tell())
		let_it_end();
	assert_int_equal(daemon_->alerts.timer.handle, 0);
	pass(2); /* its file has the time to the millisecond */
}

static void restart(void)
{
	end();
	begin_as(1);
}

/* ---- tests ----------------------------------------------------------------------------------- */

static void what_comes_together_is_told_in_one_call(void **state)
{
	const char *told;

	(void)state;
	let_it_finish();
	got();
	note(REASON_WARNING, "HARMLESS");
	note(REASON_ERROR, "FIRST");
	note(REASON_ERROR, "SECOND");
	note(REASON_ERROR, "THIRD");
	let_it_finish();
	told = got();
	assert_int_equal(strncmp(told, "FIRST of 3\n{", 12), 0);
	assert_non_null(strstr(told, "\"code\":\"SECOND\""));
	assert_null(strstr(told, "HARMLESS"));
	assert_null(strstr(strstr(told, " of 3") + 1, " of "));
}

static void what_comes_while_it_runs_is_told_afterwards(void **state)
{
	(void)state;
	let_it_finish();
	got();
	note(REASON_ERROR, "FIRST");
	assert_true(let_it_tell());
	note(REASON_ERROR, "SECOND");
	note(REASON_ERROR, "THIRD");
	assert_null(strstr(got(), "SECOND"));
	let_it_end();
	let_it_finish();
	assert_int_equal(strncmp(got(), "SECOND of 2\n", 12), 0);
}

static void a_restart_neither_loses_nor_repeats_it(void **state)
{
	(void)state;
	let_it_finish();
	got();
	note(REASON_ERROR, "BEFORE");
	restart();
	let_it_finish();
	assert_non_null(strstr(got(), "BEFORE"));
	restart();
	let_it_finish();
	assert_null(strstr(got(), "BEFORE"));
}

/* Its end is never reported, as when the daemon dies. */
static void what_was_being_told_at_a_crash_is_told_again(void **state)
{
	(void)state;
	let_it_finish();
	note(REASON_ERROR, "UNSURE");
	assert_true(let_it_tell());
	got();
	restart();
	recv(ends[1], &(struct process_record){0}, sizeof(struct process_record), 0);
	let_it_finish();
	assert_non_null(strstr(got(), "UNSURE"));
}

static void a_failure_is_repeated_and_told_once(void **state)
{
	struct alerts_progress *progress = &daemon_->alerts.of[0];

	(void)state;
	let_it_finish();
	write_fails(3);
	note(REASON_ERROR, "TROUBLE");
	for (unsigned i = 1; i <= 7; i++) {
		uint64_t now_ms = loop_now_ms();

		assert_false(attention_has("alert command") && i <= 5);
		assert_true(let_it_tell());
		let_it_end();
		assert_int_equal(progress->failures, i);
		assert_in_range(progress->again_ms, now_ms + 10000, loop_now_ms() + 600 * 1000);
		assert_false(let_it_tell()); /* not before its time */
		progress->again_ms = 1;
	}
	assert_string_equal(detail_of("ALERT_FAILED"), "exit code 3");
	assert_true(attention_has("alert command"));
	alerts_begin(&daemon_->alerts); /* as after a reload */
	assert_true(attention_has("alert command"));
	got();
	write_fails(0);
	let_it_finish();
	assert_int_equal(strncmp(got(), "TROUBLE of 1\n", 13), 0);
	assert_false(attention_has("alert command"));
}

static void a_command_that_cannot_be_killed_is_told_at_once(void **state)
{
	unsigned calls;

	(void)state;
	let_it_finish();
	note(REASON_ERROR, "TROUBLE");
	assert_true(let_it_tell());
	played.caller->done(played.data, played.call, OUTCOME_STUCK, "still running after SIGKILL");
	assert_true(attention_has("alert command"));
	assert_string_equal(detail_of("ALERT_FAILED"), "still running after SIGKILL");
	calls = played.call_count;
	let_it_tell();
	assert_int_equal(played.call_count, calls); /* there is no second child */
	played.caller->done(played.data, played.call, OUTCOME_TIMEOUT,
			    "killed, and finally exited");
	assert_int_equal(daemon_->alerts.of[0].call, 0);
	assert_int_not_equal(daemon_->alerts.timer.handle, 0);
}

/* This is braavos. Both nodes have logged INQUORATE, which astapor should deliver. */
static void wait_for_astapor(void)
{
	end();
	begin_as(2);
	let_it_finish();
	got();
	note(REASON_ERROR, "INQUORATE");
	note(REASON_ERROR, "OF_THIS_NODE");
	assert_true(let_it_tell());
	let_it_end();
	assert_int_equal(strncmp(got(), "OF_THIS_NODE of 1\n", 18), 0);
}

static void astapor_says(json_t *message)
{
	char bytes[512] = "ZCSH";

	corosync_tell(1, bytes, 4 + json_dumpb(message, bytes + 4, sizeof(bytes) - 4, 0));
	json_decref(message);
}

static void astapor_claims(void)
{
	json_auto_t *event = json_pack("{s:s, s:s}", "code", "INQUORATE", "level", "error");
	json_t *keys = json_array();

	alert_claims_add_keys(keys, command, event);
	astapor_says(json_pack("{s:i, s:o}", "alert", 7, "keys", keys));
	assert_false(let_it_tell());
}

static void one_node_tells_what_all_have_seen(void **state)
{
	(void)state;
	wait_for_astapor();
	astapor_claims();
	astapor_says(json_pack("{s:i, s:b}", "alert", 7, "delivered", true));
	let_it_finish();
	assert_string_equal(got(), "");
}

static bool is_calling(void *data)
{
	(void)data;
	return daemon_->alerts.of[0].call != 0;
}

static void expect_delivery_here(void)
{
	assert_true(loop_until(daemon_->context.loop, is_calling, NULL, WAIT_MS));
	assert_non_null(strstr(got(), "\"code\":\"INQUORATE\""));
}

static void the_next_node_delivers_if_the_first_one_fails(void **state)
{
	(void)state;
	wait_for_astapor();
	astapor_claims();
	astapor_says(json_pack("{s:i, s:b}", "alert", 7, "delivered", false));
	expect_delivery_here();
}

static void the_next_node_delivers_if_the_first_one_dies(void **state)
{
	const struct cluster_member astapor = {.nodeid = 1, .pid = 1},
				    self = {.nodeid = 2, .pid = 2};

	(void)state;
	wait_for_astapor();
	astapor_claims();
	corosync.callbacks->members(corosync.data, &self, 1, &astapor, 1, NULL, 0);
	expect_delivery_here();
}

static void the_next_node_delivers_if_no_claim_comes(void **state)
{
	(void)state;
	wait_for_astapor();
	expect_delivery_here();
}

static void a_hook_that_hangs_does_not_delay_another(void **state)
{
	char text[1024];

	(void)state;
	end();
	snprintf(text, sizeof(text),
		 "%salerts = ( { command = \"%s\"; }, { command = \"/bin/true\"; } );\n",
		 one_service, command);
	write_config(text);
	begin_as(1);
	note(REASON_ERROR, "TROUBLE");
	assert_true(let_it_tell()); /* and the first one never ends */
	assert_int_not_equal(daemon_->alerts.of[1].call, 0);
}

/* astapor has the lower id, but cannot have a record of its own loss, though it may be back. */
static void a_node_does_not_tell_its_own_loss(void **state)
{
	struct reason lost = {.code = REASON_NODE_LEAPS, .service = -1, .resource = -1, .node = 1};

	(void)state;
	end();
	begin_as(2);
	let_it_finish();
	got();
	records_note_reason(&daemon_->context, &lost, NULL);
	let_it_finish();
	assert_int_equal(strncmp(got(), "NODE_LEAPS of 1\n", 16), 0);
}

/* ---- the command ----------------------------------------------------------------------------- */

static const char warning[] = "{\"level\":\"warning\",\"code\":\"EARLIER\"}\n";
static const char record[] = "{\"time\":1764000000.125,\"level\":\"error\",\"code\":\"LOST\","
			     "\"number\":7,\"text\":\"it's \\\"lost\\\"; $(id)\"}\n";

static void expect_run(const char *body, uint32_t timeout_ms, bool ok, const char *said)
{
	char text[512];

	write_command(body);
	assert_int_equal(alert_run(command, record, timeout_ms, text, sizeof(text)), ok);
	assert_string_equal(text, said);
}

static void the_environment_has_the_record(void **state)
{
	(void)state;
	expect_run("echo $ZCSMGR_TIME $ZCSMGR_NUMBER $ZCSMGR_COUNT \"$ZCSMGR_TEXT\"",
		   ALERT_TIMEOUT_MS, true, "1764000000.125 7 1 it's \"lost\"; $(id)");
}

static void the_worst_of_several_is_in_the_environment(void **state)
{
	char lines[512], text[512];

	(void)state;
	snprintf(lines, sizeof(lines), "%s%s%s", warning, record, warning);
	write_command("echo $ZCSMGR_CODE of $ZCSMGR_COUNT");
	assert_true(alert_run(command, lines, ALERT_TIMEOUT_MS, text, sizeof(text)));
	assert_string_equal(text, "LOST of 3");
}

static void whatever_is_wrong_with_it_is_told(void **state)
{
	(void)state;
	expect_run("sleep 60", 500, false,
		   "timed out and was killed (background processes count, too)");
	expect_run("kill -9 $$", ALERT_TIMEOUT_MS, false, "killed by a signal");
	expect_run("exit 4", ALERT_TIMEOUT_MS, false, "exit code 4");
	remove(command);
	assert_false(alert_run(command, record, 500, (char[512]){0}, 512));
}

static void what_it_does_in_the_background_is_waited_for(void **state)
{
	(void)state;
	expect_run("(sleep 0.2; echo sent) &", ALERT_TIMEOUT_MS, true, "sent");
	expect_run("(sleep 0.2; exit 7) &", ALERT_TIMEOUT_MS, false, "exit code 7");
	expect_run("sleep 60 &", 500, false,
		   "timed out and was killed (background processes count, too)");
}

/* Most reasons are of the table; a misspelt one would be told by every node. */
static void the_reasons_of_several_nodes_exist(void **state)
{
	static const char *const codes[] = {REASONS_OF_ALL_NODES, REASONS_OF_OTHER_NODES};

	(void)state;
	for (size_t i = 0; i < sizeof(codes) / sizeof(codes[0]); i++) {
		enum reason_code code = 0;

		while (code < REASON_COUNT && strcmp(names_reason_code(code), codes[i]) != 0)
			code++;
		if (code == REASON_COUNT)
			assert_non_null(strstr("TAKEOVER_IN_DOUBT DURABILITY_IN_DOUBT "
					       "DELIVERY_FAILS PROBLEM PROBLEM_ENDED",
					       codes[i]));
	}
}

#define ALERTS(name) cmocka_unit_test_setup_teardown(name, set_up_alerts, tear_down_alerts)

int main(void)
{
	const struct CMUnitTest tests[] = {
		ALERTS(what_comes_together_is_told_in_one_call),
		ALERTS(what_comes_while_it_runs_is_told_afterwards),
		ALERTS(a_restart_neither_loses_nor_repeats_it),
		ALERTS(what_was_being_told_at_a_crash_is_told_again),
		ALERTS(a_failure_is_repeated_and_told_once),
		ALERTS(a_command_that_cannot_be_killed_is_told_at_once),
		ALERTS(one_node_tells_what_all_have_seen),
		ALERTS(the_next_node_delivers_if_the_first_one_fails),
		ALERTS(the_next_node_delivers_if_the_first_one_dies),
		ALERTS(the_next_node_delivers_if_no_claim_comes),
		ALERTS(a_hook_that_hangs_does_not_delay_another),
		ALERTS(a_node_does_not_tell_its_own_loss),
		TEST(the_environment_has_the_record),
		TEST(the_worst_of_several_is_in_the_environment),
		TEST(what_it_does_in_the_background_is_waited_for),
		TEST(whatever_is_wrong_with_it_is_told),
		cmocka_unit_test(the_reasons_of_several_nodes_exist),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
