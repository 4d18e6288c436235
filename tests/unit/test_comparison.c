/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How daemons ask each other what differs between their hosts. */
#include "played_daemon.h"

#include <jansson.h>

#include "comparison.h"
#include "comparison_findings.h"
#include "field.h"
#include "peer_message.h"

static const char own_host[] =
	"{\"facts\":{\"user.zimbra\":\"998:998\"},\"findings\":[{\"finding\":\"ok\",\"object\":"
	"\"cgroups\",\"text\":\"fine\"}]}";

static bool looks(void *data)
{
	(void)data;
	return played.calling;
}

/* The look at this host ends like that. */
static void end_look(const char *told, enum outcome outcome, const char *text)
{
	played.calling = false;
	while (*told) {
		char piece[20];

		snprintf(piece, sizeof(piece), "%s", told);
		told += strlen(piece);
		played.caller->line(played.data, played.call, piece);
	}
	played.caller->done(played.data, played.call, outcome, text);
}

/* As the other node says it. */
static void hear(uint32_t nodeid, const char *message)
{
	char bytes[4096];

	snprintf(bytes, sizeof(bytes), "ZCSH%s", message);
	corosync_tell(nodeid, bytes, strlen(bytes));
}

static bool has_trouble(void *data)
{
	(void)data;
	return json_array_size(daemon_->comparison.troubles) > 0;
}

static void begin_to_compare(void)
{
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	send_request(json_pack("{s:s}", "verb", "compare"));
	assert_true(loop_until(daemon_->context.loop, looks, NULL, WAIT_MS));
}

static const json_t *find(const json_t *answer, const char *object, const char *part)
{
	json_t *one;
	size_t index;

	json_array_foreach(json_object_get(answer, "findings"), index, one) {
		if (strcmp(json_string_value(json_object_get(one, "object")), object) == 0 &&
		    strstr(json_string_value(json_object_get(one, "text")), part))
			return one;
	}
	fail_msg("'%s: ...%s' is missing in %s", object, part, json_dumps(answer, 0));
	return NULL;
}

static void differences_are_told_and_stay_in_the_status(void **state)
{
	json_t *answer;

	(void)state;
	begin_to_compare();
	hear(2, "{\"tell\":{\"facts\":{\"user.zimbra\":\"997:998\"},\"findings\":["
		"{\"finding\":\"error\",\"object\":\"zimbra/drbd\",\"text\":\"broken\\u001b[2J\"},"
		"{\"finding\":\"warning\",\"object\":\"zimbra/drbd\",\"text\":\"old\"},"
		"{\"finding\":\"fatal\",\"object\":\"x\",\"text\":\"unknown\"}, 7]}}");
	end_look(own_host, OUTCOME_OK, "");
	answer = next_line();
	find(answer, "ids of user zimbra", "998:998 on astapor, 997:998 on braavos");
	assert_string_equal(json_string_value(json_object_get(
				    find(answer, "zimbra/drbd", "broken [2J"), "node")),
			    "braavos");
	find(answer, "cgroups", "fine");
	assert_int_equal(json_array_size(json_object_get(answer, "findings")), 4);
	json_decref(answer);
	assert_true(attention_has("failover may fail: the nodes differ in ids of user zimbra"));
	assert_true(attention_has("failover may fail: problem with zimbra/drbd on braavos"));
	assert_false(attention_has("old"));

	/* Until it is mended, and looked at again. */
	send_request(json_pack("{s:s}", "verb", "compare"));
	assert_true(loop_until(daemon_->context.loop, looks, NULL, WAIT_MS));
	hear(2, "{\"tell\":{\"facts\":{\"user.zimbra\":\"998:998\"}}}");
	end_look(own_host, OUTCOME_OK, "");
	answer = next_line();
	find(answer, "nodes", "no relevant differences");
	json_decref(answer);
	assert_false(attention_has("failover may fail"));
}

/* A node that says too much keeps nobody from an answer. */
static void what_has_no_room_is_left_out(void **state)
{
	enum { SIZE = 1024 * 1024 };
	static char bytes[SIZE];
	json_t *answer;
	size_t used;

	(void)state;
	begin_to_compare();
	used = (size_t)snprintf(bytes, SIZE, "ZCSH{\"tell\":{\"findings\":[");
	while (used < SIZE - 1000)
		used += (size_t)snprintf(
			bytes + used, SIZE - used,
			"{\"finding\":\"ok\",\"object\":\"x\",\"text\":\"%0500d\"},", 0);
	used += (size_t)snprintf(bytes + used, SIZE - used, "7]}}");
	corosync_tell(2, bytes, used);
	end_look(own_host, OUTCOME_OK, "");
	answer = next_line();
	assert_in_range(json_array_size(json_object_get(answer, "findings")), 300, 600);
	json_decref(answer);
}

static void who_cannot_be_asked_is_named(void **state)
{
	json_t *answer;

	(void)state;
	begin_to_compare();
	end_look(own_host, OUTCOME_OK, "");
	answer = next_line();
	find(answer, "check", "braavos was not checked");
	json_decref(answer);
}

/* It has a vote, but no service. */
static void a_witness_needs_no_daemon(void **state)
{
	struct cluster_ring ring = {.nodeid = 1};
	const uint32_t nodeids[] = {1, 2};
	json_t *answer, *one;
	size_t index;

	(void)state;
	begin_to_compare();
	ring.seq = ++corosync.ring;
	corosync.callbacks->ring(corosync.data, ring, nodeids, 2);
	corosync.callbacks->quorum(corosync.data, true, false, ring);
	end_look(own_host, OUTCOME_OK, "");
	answer = next_line();
	json_array_foreach(json_object_get(answer, "findings"), index, one) {
		assert_string_equal(json_string_value(json_object_get(one, "finding")), "ok");
	}
	assert_true(index > 0);
	json_decref(answer);
}

static void a_host_that_hangs_is_told_as_such(void **state)
{
	json_t *answer;

	(void)state;
	begin_to_compare();
	end_look("{\"fac", OUTCOME_TIMEOUT, "timed out after 120 s and was killed");
	answer = next_line();
	find(answer, "check", "the checks failed to run on this node: timed out after 120 s");
	assert_true(attention_has("check on astapor: the checks failed to run"));
	json_decref(answer);
}

static void a_failed_evaluation_says_so_and_keeps_the_known_problems(void **state)
{
	json_t *answer;

	(void)state;
	begin_to_compare();
	hear(2, "{\"tell\":{\"facts\":{\"user.zimbra\":\"997:998\"}}}");
	end_look(own_host, OUTCOME_OK, "");
	json_decref(next_line());
	played.comparison_fails = true;
	send_request(json_pack("{s:s}", "verb", "compare"));
	assert_true(loop_until(daemon_->context.loop, looks, NULL, WAIT_MS));
	end_look(own_host, OUTCOME_OK, "");
	answer = next_line();
	find(answer, "nodes", "not compared: no program");
	json_decref(answer);
	assert_true(attention_has("the nodes differ in ids of user zimbra"));
}

static void a_round_that_ends_during_an_evaluation_is_evaluated_next(void **state)
{
	(void)state;
	begin_to_compare();
	for (unsigned round = 0; round < 2; round++) {
		json_auto_t *differing =
			json_pack("{s:{s:s}}", "facts", "user.zimbra", round ? "1:1" : "998:998");
		json_auto_t *own = json_loads(own_host, 0, NULL);

		comparison_receive_request(&daemon_->comparison, true);
		comparison_receive_result(&daemon_->comparison, 2, differing);
		comparison_receive_result(&daemon_->comparison, 1, own);
	}
	assert_true(daemon_->comparison.is_complete);
	json_decref(next_line());
	assert_true(loop_until(daemon_->context.loop, has_trouble, NULL, WAIT_MS));
	assert_true(attention_has("the nodes differ in ids of user zimbra"));
}

static void what_was_told_in_part_is_no_answer(void **state)
{
	json_t *answer;

	(void)state;
	begin_to_compare();
	end_look("{\"facts\":{\"user.zimbra\":\"998", OUTCOME_OK, "");
	answer = next_line();
	find(answer, "check", "the checks failed to run on this node");
	json_decref(answer);
}

/* It looks once, whoever asks, and tells all. */
static void one_look_serves_all_who_ask(void **state)
{
	unsigned looks_before;

	(void)state;
	begin_to_compare();
	looks_before = played.call_count;
	hear(2, "{\"ask\":\"host\"}");
	hear(2, "{\"ask\":\"host\"}");
	assert_int_equal(played.call_count, looks_before);
	end_look(own_host, OUTCOME_OK, "");
	json_decref(next_line());
	assert_null(daemon_->comparison.collecting.hosts);
}

/* ---- the membership changes during a comparison ---------------------------------------------- */

static const char differing_result[] = "{\"tell\":{\"facts\":{\"user.zimbra\":\"997:998\"}}}";

static void set_peer_present(bool present)
{
	const struct cluster_member members[] = {{.nodeid = 1, .pid = corosync.info.local_pid},
						 {.nodeid = 2, .pid = 4711}};
	const struct cluster_ring ring = {.nodeid = 1, .seq = ++corosync.ring};
	const uint32_t nodeids[] = {1, 2};
	unsigned count = present ? 2 : 1;

	corosync.callbacks->members(corosync.data, members, count, &members[1], !present,
				    &members[1], present);
	corosync.callbacks->ring(corosync.data, ring, nodeids, count);
	corosync.callbacks->quorum(corosync.data, true, false, ring);
}

/* Sends an empty state message; core/model/message.h describes the header. */
static void peer_announces_protocol(char protocol)
{
	enum { TYPE_STATE = 1, INCARNATION_AT = 8 };
	const char bytes[256] = {'Z',	   'C',	       'S',	 'M',
				 protocol, TYPE_STATE, protocol, [INCARNATION_AT] = 1};

	corosync_tell(2, bytes, sizeof(bytes));
}

static bool is_collecting(void *data)
{
	(void)data;
	return daemon_->comparison.collecting.hosts != NULL;
}

static bool has_own_result(void *data)
{
	(void)data;
	return json_object_get(daemon_->comparison.collecting.hosts, "astapor") != NULL;
}

/* The host check shows that a request was delivered to the group. */
static void answer_request_here(void)
{
	assert_true(loop_until(daemon_->context.loop, looks, NULL, WAIT_MS));
	end_look(own_host, OUTCOME_OK, "");
	assert_true(loop_until(daemon_->context.loop, has_own_result, NULL, WAIT_MS));
}

static void expect_finding(const char *object, const char *part)
{
	json_auto_t *answer = next_line();

	find(answer, object, part);
}

static void expect_both_nodes_compared(void)
{
	answer_request_here();
	hear(2, differing_result);
	expect_finding("ids of user zimbra", "998:998 on astapor, 997:998 on braavos");
}

static void begin_with_joining_peer(void)
{
	write_config("services = ( { name = \"zimbra\"; nodes = [ \"astapor\", \"braavos\" ];\n"
		     "  stack = ( { type = \"drbd\"; resource = \"optzimbra\"; } ); } );\n");
	begin();
	corosync_connect();
	set_peer_present(true);
}

static void begin_to_compare_with_peer(void)
{
	begin_with_joining_peer();
	peer_announces_protocol(PEER_PROTOCOL);
	send_request(json_pack("{s:s}", "verb", "compare"));
}

static void the_request_is_repeated_for_a_peer_that_joins(void **state)
{
	(void)state;
	begin_to_compare();
	set_peer_present(true);
	peer_announces_protocol(PEER_PROTOCOL);
	end_look(own_host, OUTCOME_OK, "");
	expect_both_nodes_compared();
}

static void a_result_that_was_dropped_during_a_join_is_replaced(void **state)
{
	(void)state;
	begin_to_compare();
	set_peer_present(true);
	end_look(own_host, OUTCOME_OK, "");
	peer_announces_protocol(PEER_PROTOCOL);
	expect_both_nodes_compared();
}

static void a_joining_peer_is_not_mistaken_for_an_old_version(void **state)
{
	(void)state;
	begin_with_joining_peer();
	send_request(json_pack("{s:s}", "verb", "compare"));
	assert_true(loop_until(daemon_->context.loop, is_collecting, NULL, WAIT_MS));
	peer_announces_protocol(PEER_PROTOCOL);
	expect_both_nodes_compared();
}

static void an_old_version_that_joins_ends_the_comparison(void **state)
{
	(void)state;
	begin_to_compare();
	set_peer_present(true);
	peer_announces_protocol(PEER_PROTOCOL - 1);
	expect_finding("check", "braavos was not checked: its zcsmgr is too old");
}

static void a_peer_that_leaves_is_not_awaited(void **state)
{
	(void)state;
	begin_to_compare_with_peer();
	answer_request_here();
	set_peer_present(false);
	expect_finding("check", "braavos was not checked: the node is unreachable");
}

static void a_peer_that_stalls_is_not_awaited_and_keeps_its_problems(void **state)
{
	(void)state;
	begin_to_compare();
	hear(2, differing_result);
	end_look(own_host, OUTCOME_OK, "");
	json_decref(next_line());
	set_peer_present(true);
	peer_announces_protocol(PEER_PROTOCOL);
	/* The peer falls silent during the first round, and is silent throughout the second. */
	for (unsigned round = 0; round < 2; round++) {
		send_request(json_pack("{s:s}", "verb", "compare"));
		assert_true(loop_until(daemon_->context.loop, looks, NULL, WAIT_MS));
		end_look(own_host, OUTCOME_OK, "");
		expect_finding("check", "braavos was not checked: the node is unreachable");
		assert_true(attention_has("the nodes differ in ids of user zimbra"));
	}
}

static void the_loss_of_corosync_ends_the_comparison(void **state)
{
	(void)state;
	begin_to_compare_with_peer();
	answer_request_here();
	corosync_disconnect();
	expect_finding("check", "braavos was not checked: the node is unreachable");
}

/* ---- the schedule and the status ------------------------------------------------------------- */

static uint64_t next_in_minutes(void)
{
	assert_true(daemon_->comparison.next.handle != 0);
	return (daemon_->comparison.next_ms - loop_now_ms() + 30 * 1000) / (60 * 1000);
}

static bool is_next_in_a_day(void *data)
{
	(void)data;
	return daemon_->comparison.next.handle != 0 && next_in_minutes() == 24 * 60;
}

static void it_looks_after_a_join_and_then_once_a_day(void **state)
{
	(void)state;
	begin();
	corosync_connect();
	assert_int_equal(next_in_minutes(), 5);
	wait_for_phase(PHASE_ACTIVE);
	hear(2, "{\"ask\":\"host\"}");
	assert_true(looks(NULL));
	end_look(own_host, OUTCOME_OK, "");
	assert_true(loop_until(daemon_->context.loop, is_next_in_a_day, NULL, WAIT_MS));
	comparison_joined(&daemon_->comparison);
	assert_int_equal(next_in_minutes(), 5);
}

static void a_start_of_the_service_is_followed_by_a_comparison(void **state)
{
	const struct reason active = {.code = REASON_ACTIVE, .resource = CORE_NONE, .node = 1};

	(void)state;
	begin_to_compare();
	end_look(own_host, OUTCOME_OK, "");
	json_decref(next_line());
	assert_int_equal(next_in_minutes(), 24 * 60);
	step_log_decision(daemon_, &active);
	assert_int_equal(next_in_minutes(), 5);
}

/* Whether this finding, from the active node, keeps the standby from being ready. */
static bool stops_all_nodes(const char *level, const char *risk, const char *code)
{
	json_auto_t *finding =
		json_pack("{s:s, s:s, s:s, s:s, s:s}", "finding", level, "object", "zimbra/zimbra",
			  "text", "x", "risk", risk, "node", "astapor");
	json_auto_t *problem = comparison_problem(finding);

	assert_string_equal(field_text(problem, "code"), code);
	return field_true(problem, "stops_all_nodes");
}

static void a_risk_is_passed_on_and_shown_in_the_status(void **state)
{
	json_auto_t *answer = NULL;

	(void)state;
	begin_to_compare();
	hear(2, "{\"tell\":{\"findings\":[{\"finding\":\"warning\",\"object\":\"zimbra/zimbra\","
		"\"text\":\"a.crt expires soon. Renew it\",\"risk\":\"start\"}]}}");
	end_look(own_host, OUTCOME_OK, "");
	answer = next_line();
	assert_string_equal(field_text(find(answer, "zimbra/zimbra", "Renew it"), "risk"), "start");
	assert_true(attention_has("zimbra/zimbra: a.crt expires soon. Run `zcsmgr check`"));

	assert_false(stops_all_nodes("error", "durability", "DURABILITY_IN_DOUBT"));
	assert_false(stops_all_nodes("warning", "start", "TAKEOVER_IN_DOUBT"));
	assert_true(stops_all_nodes("error", "start", "TAKEOVER_IN_DOUBT"));
	assert_true(stops_all_nodes("error", "local-data", "TAKEOVER_IN_DOUBT"));
}

/* What is found then may be gone in a moment. */
static void a_look_during_a_start_leaves_nothing_in_the_status(void **state)
{
	(void)state;
	played.never_ends = true;
	begin();
	corosync_connect();
	hear(2, "{\"ask\":\"host\"}");
	hear(2, "{\"tell\":{\"facts\":{\"user.zimbra\":\"997:998\"}}}");
	end_look(own_host, OUTCOME_OK, "");
	pass(100);
	assert_null(daemon_->comparison.collecting.hosts);
	assert_false(attention_has("failover may fail"));
	assert_int_equal(next_in_minutes(), 5);
}

static void the_quorum_device_is_reported_without_a_comparison(void **state)
{
	struct cluster_redundancy redundancy = {
		.known = true, .device_count = 1, .devices = {{1, CLUSTER_DEVICE_LOST}}};

	(void)state;
	begin_to_compare();
	corosync.callbacks->redundancy(corosync.data, &redundancy);
	end_look("{\"findings\":[{\"finding\":\"error\",\"object\":\"quorum device\"}]}",
		 OUTCOME_OK, "");
	json_decref(next_line());
	assert_true(attention_has("quorum device"));
	redundancy.devices[0].state = CLUSTER_DEVICE_VOTES;
	corosync.callbacks->redundancy(corosync.data, &redundancy);
	assert_false(attention_has("quorum device"));
}

static void nonsense_from_the_group_changes_nothing(void **state)
{
	static const char *const messages[] = {"",
					       "{",
					       "7",
					       "[]",
					       "{\"tell\":7}",
					       "{\"tell\":{\"facts\":[],\"findings\":{}}}",
					       "{\"ask\":{}}"};

	(void)state;
	begin_to_compare();
	for (unsigned i = 0; i < sizeof(messages) / sizeof(messages[0]); i++)
		hear(2, messages[i]);
	hear(77, "{\"tell\":{\"facts\":{}}}");
	end_look(own_host, OUTCOME_OK, "");
	json_decref(next_line());
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(differences_are_told_and_stay_in_the_status),
		TEST(what_has_no_room_is_left_out),
		TEST(who_cannot_be_asked_is_named),
		TEST(a_witness_needs_no_daemon),
		TEST(a_host_that_hangs_is_told_as_such),
		TEST(a_failed_evaluation_says_so_and_keeps_the_known_problems),
		TEST(a_round_that_ends_during_an_evaluation_is_evaluated_next),
		TEST(what_was_told_in_part_is_no_answer),
		TEST(one_look_serves_all_who_ask),
		TEST(the_request_is_repeated_for_a_peer_that_joins),
		TEST(a_result_that_was_dropped_during_a_join_is_replaced),
		TEST(a_joining_peer_is_not_mistaken_for_an_old_version),
		TEST(an_old_version_that_joins_ends_the_comparison),
		TEST(a_peer_that_leaves_is_not_awaited),
		TEST(a_peer_that_stalls_is_not_awaited_and_keeps_its_problems),
		TEST(the_loss_of_corosync_ends_the_comparison),
		TEST(it_looks_after_a_join_and_then_once_a_day),
		TEST(a_start_of_the_service_is_followed_by_a_comparison),
		TEST(a_risk_is_passed_on_and_shown_in_the_status),
		TEST(a_look_during_a_start_leaves_nothing_in_the_status),
		TEST(the_quorum_device_is_reported_without_a_comparison),
		TEST(nonsense_from_the_group_changes_nothing),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
