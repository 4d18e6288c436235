/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Texts from elsewhere: they are read, and do nothing. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "text.h"

static void cleaned_is(const char *from, const char *expected)
{
	char text[64], same[64];

	text_clean(text, sizeof(text), from, strlen(from));
	assert_string_equal(text, expected);
	strcpy(same, from);
	text_clean(same, sizeof(same), same, strlen(same));
	assert_string_equal(same, expected);
}

static void what_can_be_read_stays(void **state)
{
	(void)state;
	cleaned_is("", "");
	cleaned_is("a ~ z", "a ~ z");
	cleaned_is("Gr\u00fc\u00dfe \u20ac \u65e5\u672c \U0001f600\u00a0!",
		   "Gr\u00fc\u00dfe \u20ac \u65e5\u672c \U0001f600\u00a0!");
}

static void what_steers_a_terminal_or_begins_a_line_is_a_blank(void **state)
{
	(void)state;
	cleaned_is("a\nb\rc\td\x1b[2J\x7f", "a b c d [2J ");
	cleaned_is("\xc2\x9b"
		   "2J \xc2\x80\xc2\x9f.",
		   " 2J   ."); /* one-byte forms of ESC [ */
	cleaned_is("\u2028\u2029", "  ");
	cleaned_is("safe\u202eexe.txt\u2066\u2069", "safe exe.txt  ");
}

static void what_is_no_utf8_is_marked(void **state)
{
	(void)state;
	cleaned_is("caf\xe9", "caf?");
	cleaned_is("\xc0\xaf\xed\xa0\x80\xe2\x82", "???????");
}

static void it_is_cut_between_characters(void **state)
{
	char text[4];

	(void)state;
	text_clean(text, sizeof(text), "a\u00fc\u00fc", 5);
	assert_string_equal(text, "a\u00fc");
	text_clean(text, 1, "abc", 3);
	assert_string_equal(text, "");
}

static void a_word_is_quoted_only_if_a_shell_would_change_it(void **state)
{
	(void)state;
	assert_string_equal(text_shell_word("/opt/zimbra-2.1"), "/opt/zimbra-2.1");
	assert_string_equal(text_shell_word("/srv/anna's $files"), "'/srv/anna'\\''s $files'");
	assert_string_equal(text_shell_word(""), "''");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_can_be_read_stays),
		cmocka_unit_test(what_steers_a_terminal_or_begins_a_line_is_a_blank),
		cmocka_unit_test(what_is_no_utf8_is_marked),
		cmocka_unit_test(it_is_cut_between_characters),
		cmocka_unit_test(a_word_is_quoted_only_if_a_shell_would_change_it),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
