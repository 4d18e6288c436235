/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The bytes of the messages between daemons. Released daemons send and expect them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <string.h>

#include "facts.h"
#include "node_report.h"
#include "peer_message.h"

#define COMPLAINT "{\"level\":\"warning\",\"text\":\"full\",\"service\":\"mail\"}"

static char bytes[CLUSTER_MESSAGE_SIZE + 1];
static struct peer_message decoded;

static bool decode(const char *wire)
{
	json_decref(decoded.storage);
	return peer_message_decode(wire, strlen(wire), &decoded);
}

static void expect(const char *wire, struct peer_message message)
{
	bytes[peer_message_encode(&message, bytes)] = '\0';
	assert_string_equal(bytes, wire);
	assert_true(decode(wire));
	assert_int_equal(decoded.kind, message.kind);
	bytes[peer_message_encode(&decoded, bytes)] = '\0';
	assert_string_equal(bytes, wire);
}

static void released_messages_keep_their_bytes(void **state)
{
	json_auto_t *problem = json_pack("{s:s}", "problem", "busy");
	json_auto_t *keys = json_pack("[i, i]", 1, 2);

	(void)state;
	expect("ZCSH{\"ask\":\"host\"}", (struct peer_message){.kind = PEER_CHECK_REQUEST});
	expect("ZCSH{\"run\":\"[]\"}", (struct peer_message){PEER_RUN_RESULT, .run = "[]"});
	expect("ZCSH{\"ask\":\"host\",\"client\":true}",
	       (struct peer_message){PEER_CHECK_REQUEST, .check.for_client = true});
	expect("ZCSH{\"tell\":{\"problem\":\"busy\"}}",
	       (struct peer_message){PEER_CHECK_RESULT, .check.host = problem});
	expect("ZCSH{\"restart\":true}", (struct peer_message){.kind = PEER_RESTART});
	expect("ZCSH{\"alert\":7,\"keys\":[1,2],\"retry\":true}",
	       (struct peer_message){PEER_ALERT_CLAIM, .alert = {7, keys, .retry = true}});
	expect("ZCSH{\"alert\":7,\"delivered\":true}",
	       (struct peer_message){PEER_ALERT_RESULT, .alert = {7, .delivered = true}});
	expect("ZCSH{\"alert\":7,\"delivered\":false}",
	       (struct peer_message){PEER_ALERT_RESULT, .alert.call = 7});
	expect("ZCSH{\"unreached\":false,\"gateway\":\"192.0.2.1\",\"ipv4\":\"192.0.2.2\",\"link_"
	       "local\":\"\",\"reply\":true}",
	       (struct peer_message){PEER_ADDRESSES,
				     .addresses = {"192.0.2.1", "192.0.2.2", "", true}});
	expect("ZCSH{\"unreached\":true,\"service\":\"mail\",\"resource\":\"vip\"}",
	       (struct peer_message){PEER_VIP_REACH, .vip = {"mail", "vip", true}});
	expect("ZCSH{\"macs\":\"02:00:00:00:00:01 02:00:00:00:00:02\"}",
	       (struct peer_message){PEER_MACS, .macs = "02:00:00:00:00:01 02:00:00:00:00:02"});
}

static void the_report_follows_the_complaints(void **state)
{
	static const struct core_settings settings = {.node_count = 1, .nodes = {{.nodeid = 2}}};
	static const enum reason_code agents[] = {REASON_AGENT_FAILS};
	static struct facts facts;
	const struct situation situation = {
		.settings = &settings, .facts = &facts, .agents = agents};
	json_auto_t *report = node_report_build(&situation);
	json_auto_t *complaints = json_loads("[" COMPLAINT "]", 0, NULL);

	(void)state;
	expect("ZCST[" COMPLAINT
	       ",{\"report\":{\"cannot_fence\":[2],\"can_fence\":[],\"answered\":{},"
	       "\"state_directory\":\"\",\"version\":\"" ZCSMGR_VERSION "\","
	       "\"quorum_server\":\"\",\"vote_doubted\":false}}]",
	       (struct peer_message){PEER_STATUS, .status = {complaints, report}});
}

static void a_status_of_version_0_1_0_has_no_report(void **state)
{
	(void)state;
	assert_true(decode("ZCST[" COMPLAINT "]"));
	assert_int_equal(json_array_size(decoded.status.complaints), 1);
	assert_null(decoded.status.report);
}

static void unknown_messages_are_not_for_the_core(void **state)
{
	(void)state;
	assert_true(decode("ZCSH{\"future\":1}"));
	assert_int_equal(decoded.kind, PEER_UNKNOWN);
	assert_true(decode("ZCSH{"));
	assert_int_equal(decoded.kind, PEER_UNKNOWN);
	assert_false(decode("ZCSM{}"));
	assert_false(decode("ZCS"));
}

static void mistyped_fields_are_empty(void **state)
{
	(void)state;
	assert_true(decode("ZCSH{\"unreached\":1,\"service\":7,\"future\":1}"));
	assert_int_equal(decoded.kind, PEER_VIP_REACH);
	assert_false(decoded.vip.unreachable);
	assert_string_equal(decoded.vip.service, "");
	assert_string_equal(decoded.vip.resource, "");
}

static void oversized_messages_are_not_encoded(void **state)
{
	json_auto_t *large = json_sprintf("%*s", 16 * 1024, ""), *none = json_array();
	json_auto_t *huge = json_sprintf("%*s", CLUSTER_MESSAGE_SIZE, "");
	struct peer_message status = {PEER_STATUS, .status = {none, large}};
	struct peer_message result = {PEER_CHECK_RESULT, .check.host = large};

	(void)state;
	assert_int_equal(peer_message_encode(&status, bytes), 0);
	assert_int_not_equal(peer_message_encode(&result, bytes), 0);
	result.check.host = huge;
	assert_int_equal(peer_message_encode(&result, bytes), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(released_messages_keep_their_bytes),
		cmocka_unit_test(the_report_follows_the_complaints),
		cmocka_unit_test(a_status_of_version_0_1_0_has_no_report),
		cmocka_unit_test(unknown_messages_are_not_for_the_core),
		cmocka_unit_test(mistyped_fields_are_empty),
		cmocka_unit_test(oversized_messages_are_not_encoded),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
