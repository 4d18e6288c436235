/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <jansson.h>
#include <stdio.h>
#include <string.h>

#include "request.h"

static struct request request;
static struct request_error error;

static int parse(const char *line)
{
	memset(&error, 0, sizeof(error));
	return request_parse(line, strlen(line), &request, &error);
}

static void refused(const char *line, const char *code, const char *part)
{
	assert_int_equal(parse(line), -1);
	assert_string_equal(error.code, code);
	if (!strstr(error.text, part))
		fail_msg("%s: \"%s\" lacks \"%s\"", line, error.text, part);
}

static void every_verb_of_the_protocol_is_understood(void **state)
{
	static const struct {
		const char *line;
		enum request_kind kind;
		enum core_verb verb;
	} lines[] = {
		{"{\"verb\":\"status\"}", REQUEST_STATUS, 0},
		{"{\"verb\":\"why\",\"service\":\"zimbra\"}", REQUEST_WHY, 0},
		{"{\"verb\":\"history\"}", REQUEST_HISTORY, 0},
		{"{\"verb\":\"monitor\"}", REQUEST_MONITOR, 0},
		{"{\"verb\":\"start\",\"service\":\"z\"}", REQUEST_ACT, CORE_VERB_START},
		{"{\"verb\":\"stop\",\"service\":\"z\"}", REQUEST_ACT, CORE_VERB_STOP},
		{"{\"verb\":\"restart\",\"service\":\"z\",\"resource\":\"r\"}", REQUEST_ACT,
		 CORE_VERB_RESTART},
		{"{\"verb\":\"move\",\"service\":\"z\"}", REQUEST_ACT, CORE_VERB_MOVE},
		{"{\"verb\":\"move\",\"service\":\"z\",\"node\":\"n\"}", REQUEST_ACT,
		 CORE_VERB_MOVE},
		{"{\"verb\":\"standby\",\"node\":\"n\"}", REQUEST_ACT, CORE_VERB_STANDBY},
		{"{\"verb\":\"online\",\"node\":\"n\"}", REQUEST_ACT, CORE_VERB_ONLINE},
		{"{\"verb\":\"maintenance\",\"on\":true}", REQUEST_ACT, CORE_VERB_MAINTENANCE},
		{"{\"verb\":\"cleanup\"}", REQUEST_ACT, CORE_VERB_CLEANUP},
		{"{\"verb\":\"confirm-down\",\"node\":\"n\"}", REQUEST_ACT, CORE_VERB_CONFIRM_DOWN},
		{"{\"verb\":\"fence\",\"node\":\"n\"}", REQUEST_ACT, CORE_VERB_FENCE},
		{"{\"verb\":\"crash-test\",\"node\":\"n\"}", REQUEST_ACT, CORE_VERB_CRASH_TEST},
		{"{\"verb\":\"reload\"}", REQUEST_ACT, CORE_VERB_RELOAD},
		{"{\"verb\":\"recover-split-brain\",\"service\":\"z\",\"node\":\"n\",\"seen\":"
		 "\"00000000000000aa:00000000000000bc\"}",
		 REQUEST_ACT, CORE_VERB_DISCARD},
		{"{\"verb\":\"recover-split-brain\",\"service\":\"z\",\"node\":\"n\"}",
		 REQUEST_MAY_DISCARD, CORE_VERB_MAY_DISCARD},
		{"{\"verb\":\"compare\"}", REQUEST_COMPARE, 0},
	};

	(void)state;
	for (unsigned i = 0; i < sizeof(lines) / sizeof(lines[0]); i++) {
		assert_int_equal(parse(lines[i].line), 0);
		assert_int_equal(request.kind, lines[i].kind);
		if (request.kind == REQUEST_ACT)
			assert_int_equal(request.core_verb, lines[i].verb);
	}
}

static void members_are_taken_as_they_are_given(void **state)
{
	(void)state;
	assert_int_equal(parse("{\"verb\":\"confirm-down\",\"node\":\"astapor\","
			       "\"accept_loss\":true}"),
			 0);
	assert_string_equal(request.node, "astapor");
	assert_true(request.accept_loss);
	assert_int_equal(parse("{\"verb\":\"confirm-down\",\"node\":\"astapor\"}"), 0);
	assert_false(request.accept_loss);
	assert_int_equal(parse("{\"verb\":\"maintenance\",\"service\":null,\"on\":false}"), 0);
	assert_string_equal(request.service, "");
	assert_false(request.on);
	assert_int_equal(parse("{\"verb\":\"history\",\"limit\":5}"), 0);
	assert_int_equal(request.limit, 5);
	assert_int_equal(parse("{\"verb\":\"drbd-fence-peer\",\"resource\":\"optzimbra\"}"), 0);
	assert_int_equal(request.kind, REQUEST_FENCE_PEER);
	assert_string_equal(request.resource, "optzimbra");
	assert_int_equal(request.peer, CORE_NONE);
	assert_int_equal(parse("{\"verb\":\"drbd-fence-peer\",\"resource\":\"r\",\"peer\":31}"), 0);
	assert_int_equal(request.peer, 31);
}

static void a_service_is_started_in_part_on_a_node(void **state)
{
	char text[128];

	(void)state;
	assert_int_equal(parse("{\"verb\":\"start\",\"service\":\"z\",\"until\":\"address\"}"), 0);
	assert_string_equal(request.until, "address");
	assert_int_equal(parse("{\"verb\":\"start\",\"service\":\"z\",\"until\":\"address\","
			       "\"node\":\"n\"}"),
			 0);
	request_describe(&request, text, sizeof(text));
	assert_string_equal(text, "start z --until address --on n");
	refused("{\"verb\":\"start\",\"service\":\"z\",\"node\":\"n\"}", "BAD_REQUEST", "until");
	refused("{\"verb\":\"stop\",\"service\":\"z\",\"until\":\"drbd\"}", "BAD_REQUEST", "until");
	refused("{\"verb\":\"start\",\"service\":\"z\",\"until\":7}", "BAD_REQUEST", "until");
}

static void only_what_may_end_a_service_can_be_insisted_on(void **state)
{
	char text[128];

	(void)state;
	assert_int_equal(parse("{\"verb\":\"standby\",\"node\":\"n\",\"force\":true}"), 0);
	assert_true(request.force);
	request_describe(&request, text, sizeof(text));
	assert_string_equal(text, "standby n --force");
	assert_int_equal(parse("{\"verb\":\"standby\",\"node\":\"n\"}"), 0);
	assert_false(request.force);
	assert_int_equal(parse("{\"verb\":\"fence\",\"node\":\"n\",\"force\":true}"), 0);
	assert_int_equal(parse("{\"verb\":\"maintenance\",\"on\":false,\"force\":true}"), 0);
	refused("{\"verb\":\"standby\",\"node\":\"n\",\"force\":1}", "BAD_REQUEST", "force");
	refused("{\"verb\":\"crash-test\",\"node\":\"n\",\"force\":true}", "BAD_REQUEST", "force");
	refused("{\"verb\":\"status\",\"force\":true}", "BAD_REQUEST", "force");
}

static void a_copy_is_discarded_only_as_it_was_seen(void **state)
{
	static const char *const wrong[] = {"7",
					    "\"\"",
					    "\"aa:bc\"",
					    "\"00000000000000aa 00000000000000bc\"",
					    "\"00000000000000aa:00000000000000b\"",
					    "\"00000000000000aa:00000000000000bcd\"",
					    "\"00000000000000aa:0000000000000xbc\"",
					    "[]",
					    "true"};
	char line[256];

	(void)state;
	assert_int_equal(parse("{\"verb\":\"recover-split-brain\",\"service\":\"z\",\"node\":\"n\","
			       "\"seen\":\"8cd0c5ee6036105e:a1e6778831bd008a\"}"),
			 0);
	assert_true(request.seen.lost == 0x8cd0c5ee6036105e);
	assert_true(request.seen.kept == 0xa1e6778831bd008a);
	for (unsigned i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		snprintf(line, sizeof(line),
			 "{\"verb\":\"recover-split-brain\",\"service\":\"z\",\"node\":\"n\","
			 "\"seen\":%s}",
			 wrong[i]);
		refused(line, "BAD_REQUEST", "seen");
	}
	refused("{\"verb\":\"recover-split-brain\",\"service\":\"z\"}", "BAD_REQUEST", "node");
	refused("{\"verb\":\"recover-split-brain\",\"node\":\"n\"}", "BAD_REQUEST", "service");
	refused("{\"verb\":\"status\",\"seen\":\"x\"}", "BAD_REQUEST", "seen");
}

static void what_is_missing_wrong_or_too_much_is_named(void **state)
{
	(void)state;
	refused("", "BAD_REQUEST", "not JSON");
	refused("{", "BAD_REQUEST", "not JSON");
	refused("[]", "BAD_REQUEST", "object");
	refused("{}", "BAD_REQUEST", "verb");
	refused("{\"verb\":7}", "BAD_REQUEST", "verb");
	refused("{\"verb\":\"explode\"}", "UNKNOWN_VERB", "explode");
	refused("{\"verb\":\"start\"}", "BAD_REQUEST", "service");
	refused("{\"verb\":\"start\",\"service\":\"\"}", "BAD_REQUEST", "service");
	refused("{\"verb\":\"start\",\"service\":[]}", "BAD_REQUEST", "service");
	refused("{\"verb\":\"standby\"}", "BAD_REQUEST", "node");
	refused("{\"verb\":\"start\",\"service\":\"z\",\"node\":\"n\"}", "BAD_REQUEST", "node");
	refused("{\"verb\":\"maintenance\"}", "BAD_REQUEST", "on");
	refused("{\"verb\":\"maintenance\",\"on\":\"yes\"}", "BAD_REQUEST", "on");
	refused("{\"verb\":\"confirm-down\",\"node\":\"n\",\"accept-loss\":true}", "BAD_REQUEST",
		"accept-loss");
	refused("{\"verb\":\"history\",\"limit\":0}", "BAD_REQUEST", "limit");
	refused("{\"verb\":\"drbd-fence-peer\"}", "BAD_REQUEST", "resource");
	refused("{\"verb\":\"drbd-fence-peer\",\"resource\":\"r\",\"peer\":32}", "BAD_REQUEST",
		"peer");
	refused("{\"verb\":\"drbd-fence-peer\",\"resource\":\"r\",\"peer\":\"1\"}", "BAD_REQUEST",
		"peer");
	refused("{\"verb\":\"status\",\"peer\":1}", "BAD_REQUEST", "peer");
	refused("{\"verb\":\"status\",\"resource\":\"r\"}", "BAD_REQUEST", "resource");
	refused("{\"verb\":\"status\",\"verb\":\"reload\"}", "BAD_REQUEST", "duplicate");
	refused("{\"verb\":\"status\"} {\"verb\":\"status\"}", "BAD_REQUEST", "not JSON");
	refused("{\"verb\":\"move\",\"service\":\"a\\u0000b\"}", "BAD_REQUEST", "not JSON");
	refused("{\"verb\":\"move\",\"service\":\"\xff\"}", "BAD_REQUEST", "not JSON");
}

static void a_name_as_long_as_allowed_is_taken_one_byte_more_is_not(void **state)
{
	char line[256], name[CONFIG_NAME_SIZE + 1];

	(void)state;
	memset(name, 'a', sizeof(name));
	name[CONFIG_NAME_SIZE - 1] = '\0';
	snprintf(line, sizeof(line), "{\"verb\":\"stop\",\"service\":\"%s\"}", name);
	assert_int_equal(parse(line), 0);
	assert_string_equal(request.service, name);
	name[CONFIG_NAME_SIZE - 1] = 'a';
	name[CONFIG_NAME_SIZE] = '\0';
	snprintf(line, sizeof(line), "{\"verb\":\"stop\",\"service\":\"%s\"}", name);
	refused(line, "BAD_REQUEST", "63");
}

static void nesting_as_deep_as_a_line_allows_is_survived(void **state)
{
	char line[4096];

	(void)state;
	memset(line, '[', sizeof(line) - 1);
	line[sizeof(line) - 1] = '\0';
	refused(line, "BAD_REQUEST", "not JSON");
}

static void a_refusal_is_utf8_whatever_was_sent(void **state)
{
	static const char cut[] = /* after 64 bytes: half of the letter */
		"{\"verb\":"
		"\"123456789012345678901234567890123456789012345678901234567890123\u00fc\"}";
	json_t *text;

	(void)state;
	refused(cut, "UNKNOWN_VERB", "0123?\"");
	refused("{\"verb\":[\"\\u00\U0001f600\"]}", "BAD_REQUEST", "not JSON: invalid escape");
	text = json_string(error.text);
	assert_non_null(text);
	json_decref(text);
}

static void a_request_is_described_as_it_would_be_typed(void **state)
{
	char text[256];

	(void)state;
	parse("{\"verb\":\"move\",\"service\":\"zimbra\",\"node\":\"braavos\"}");
	request_describe(&request, text, sizeof(text));
	assert_string_equal(text, "move zimbra braavos");
	parse("{\"verb\":\"maintenance\",\"service\":\"zimbra\",\"on\":false}");
	request_describe(&request, text, sizeof(text));
	assert_string_equal(text, "maintenance off zimbra");
	parse("{\"verb\":\"confirm-down\",\"node\":\"astapor\",\"accept_loss\":true}");
	request_describe(&request, text, sizeof(text));
	assert_string_equal(text, "confirm-down astapor --accept-loss");
	parse("{\"verb\":\"recover-split-brain\",\"service\":\"zimbra\",\"node\":\"astapor\","
	      "\"seen\":\"0123456789abcdee:fedcba9876543210\"}");
	request_describe(&request, text, sizeof(text));
	assert_string_equal(text, "recover-split-brain zimbra --discard astapor");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_verb_of_the_protocol_is_understood),
		cmocka_unit_test(members_are_taken_as_they_are_given),
		cmocka_unit_test(a_service_is_started_in_part_on_a_node),
		cmocka_unit_test(only_what_may_end_a_service_can_be_insisted_on),
		cmocka_unit_test(a_copy_is_discarded_only_as_it_was_seen),
		cmocka_unit_test(what_is_missing_wrong_or_too_much_is_named),
		cmocka_unit_test(a_name_as_long_as_allowed_is_taken_one_byte_more_is_not),
		cmocka_unit_test(nesting_as_deep_as_a_line_allows_is_survived),
		cmocka_unit_test(a_refusal_is_utf8_whatever_was_sent),
		cmocka_unit_test(a_request_is_described_as_it_would_be_typed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
