/* SPDX-License-Identifier: GPL-2.0-or-later */
/* zcsmgr.conf in every form that libconfig knows, and in some that it refuses. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "config_file.h"

static void every_form_of_the_same_means_the_same(void **state)
{
	static const struct {
		enum line line;
		const char *text;
	} forms[] = {
		{NAME, "name : \"zimbra\""},
		{NAME, "name = \"zim\" \"\"\n\t\"bra\","},
		{NAME, "name = \"zim\" /* \" */ \"bra\" # \"\n;"},
		{NAME, "name = \"\\x7aimbra\";"},
		{NODES, "nodes\n=\n[\n\"astapor\"\n,\n\"braavos\"\n]\n"},
		{NODES, "nodes=(\"astapor\",\"braavos\")"},
		{RESTART, "restart:{limit:0x1,window:0X258}"},
		{RESTART, "restart = { limit = +1 window = 6e2 };"},
		{RESTART, "restart = { limit = 1L; window = 600.; };"},
		{FAILBACK, "\tfailback\t=\tFALSE\t;\t"},
		{FAILBACK, "failback = False // it's (\"\n"},
		{FAILBACK, "failback = false # @include \"x\" [ 4294967356 010 \\x00 \\"},
		{FAILBACK,
		 "/* { 4294967356\n@include \"/dev/null\"\n// \\x00 \" **/ failback = false;"},
		{ROOT, "watchdog = { device = \"/dev/watchdog\"; timeout = 10; } // the end"},
	};
	uint8_t right[CONFIG_DIGEST_SIZE];

	(void)state;
	accept_with(ROOT, right_lines[ROOT], "astapor");
	memcpy(right, config->digest, sizeof(right));
	for (unsigned i = 0; i < sizeof(forms) / sizeof(forms[0]); i++) {
		accept_with(forms[i].line, forms[i].text, "astapor");
		if (memcmp(config->digest, right, sizeof(right)) != 0)
			fail_msg("%s means something else", forms[i].text);
	}
}

/* What is an error elsewhere is only characters in a text. */
static void a_text_is_taken_as_it_is(void **state)
{
	static const struct {
		const char *written, *meant;
	} texts[] = {
		{"@include", "@include"},
		{"me@included.org", "me@included.org"},
		{"4294967356", "4294967356"},
		{"DOMAIN\\4294967356", "DOMAIN\\4294967356"},
		{"\\x414294967356", "A4294967356"},
		{"0xffffffffff", "0xffffffffff"},
		{"C:\\\\x00", "C:\\x00"},
		{"\\\\\\\"#/*", "\\\"#/*"},
		{"010", "010"},
		{"10.0.0.010", "10.0.0.010"},
		{"C:\\\\010", "C:\\010"},
		{"=:;,(){}[]", "=:;,(){}[]"},
		{"\u201cquoted\u201d", "\u201cquoted\u201d"},
	};

	(void)state;
	for (unsigned i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
		char line[160];

		snprintf(line, sizeof(line),
			 "{ node = \"astapor\"; agent = \"a\"; options = { x = \"%s\"; }; },",
			 texts[i].written);
		accept_with(FENCE_ASTAPOR, line, "astapor");
		assert_string_equal(config->fencing[0].options[0].value, texts[i].meant);
	}
}

static void no_other_file_is_opened(void **state)
{
	static const struct refusal list[] = {
		/* It can be opened, and nothing is in it. */
		{ROOT, "@include \"/dev/null\"", "'@' (@include) is not allowed",
		 "put everything into one file", 0},
		{ROOT, "\t @include\t\"/dev/null\"", "'@' (@include) is not allowed",
		 "put everything into one file", 0},
	};

	(void)state;
	ALL_ARE_REFUSED(list);
}

static void a_wrong_separator_is_named(void **state)
{
	static const struct refusal list[] = {
		{FAILBACK, "failback = false;;", "';' comes right after ';'", "remove one", 0},
		{DRBD, "{ type = \"drbd\"; resource = \"optzimbra\"; };",
		 "';' comes before the '(' of line 4 is closed", "write ','", 0},
		{NODES, "nodes = [ \"astapor\", \"braavos\";",
		 "';' comes before the '[' of line 3 is closed", "close it", 0},
	};

	(void)state;
	ALL_ARE_REFUSED(list);
}

/* libconfig allows it from 1.7 on. */
static void a_needless_comma_is_taken_or_named(void **state)
{
	static const struct refusal list[] = {
		{NODES, "nodes = [ \"astapor\", \"braavos\", ];",
		 "the ',' before ']' has no element after it", "remove it", 0},
		{NODES, "nodes = [ \"astapor\",, \"braavos\" ];", "',' comes right after ','",
		 "remove one", 0},
		{ZIMBRA, "{ type = \"zimbra\"; },", "the ',' before ')' has no element after it",
		 "remove it", STACK_END},
	};

	(void)state;
	for (unsigned i = 0; i < sizeof(list) / sizeof(list[0]); i++)
		if (parse_with(list[i].line, list[i].text, "astapor") != 0)
			assert_true(is_refused(&list[i]));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_form_of_the_same_means_the_same),
		cmocka_unit_test(a_text_is_taken_as_it_is),
		cmocka_unit_test(no_other_file_is_opened),
		cmocka_unit_test(a_wrong_separator_is_named),
		cmocka_unit_test(a_needless_comma_is_taken_or_named),
	};

	return cmocka_run_group_tests(tests, NULL, forget_config);
}
