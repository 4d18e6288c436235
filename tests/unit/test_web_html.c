/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Untrusted text can neither end a tag nor begin one. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "html.h"

static char *text;
static size_t size;

static void is_written(FILE *out, const char *expected)
{
	assert_int_equal(fclose(out), 0);
	assert_string_equal(text, expected);
	free(text);
}

static void text_stays_text(void **state)
{
	FILE *out = open_memstream(&text, &size);

	(void)state;
	html_write(out, "<b class=\"%s\">%s</b>%s", "\" onclick='x", "<script>&amp;", "");
	is_written(out, "<b class=\"&#34; onclick=&#39;x\">&#60;script&#62;&#38;amp;</b>");
}

static void odd_bytes_become_harmless(void **state)
{
	FILE *out = open_memstream(&text, &size);

	(void)state;
	/* Controls, a reversed direction, "<" in too many bytes, half a character at the end. */
	html_write(out, "%s", "a\n\x01\x7f\u202e\xc0\xbc\xe2\x82");
	is_written(out, "a    ????");
}

static void a_command_is_marked(void **state)
{
	FILE *out = open_memstream(&text, &size);

	(void)state;
	html_write(out, "%s", "try `a <b>` or `c`, not ` or %s");
	is_written(out, "try <code>a &#60;b&#62;</code> or <code>c</code>, not ` or %s");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(text_stays_text),
		cmocka_unit_test(odd_bytes_become_harmless),
		cmocka_unit_test(a_command_is_marked),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
