/* SPDX-License-Identifier: GPL-2.0-or-later */
/* zcsmgr.conf as a file: cut short, damaged, of the wrong kind, unreadable, far too large. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "config_file.h"
#include "folder.h"

static const char *right_text(void)
{
	return text_with(ROOT, right_lines[ROOT]);
}

/* ---- bytes ---------------------------------------------------------------------------------- */

static void a_text_cut_anywhere_is_refused_or_whole(void **state)
{
	size_t size = strlen(right_text());
	unsigned accepted = 0;

	(void)state;
	for (size_t cut = 0; cut < size; cut++) {
		/* A copy of just that size, so that a read beyond it is seen. */
		char *text = malloc(cut + 1);

		memcpy(text, right_text(), cut);
		if (parse_text(text, cut, "astapor") == 0)
			accepted++;
		else if (strncmp(error.text, "test.conf:", 10) != 0 || !strpbrk(error.text, ";,"))
			fail_msg("cut at %zu it says: %s", cut, error.text);
		free(text);
	}
	/* Only behind a complete setting: where the rest is optional, or a last ';' or line end. */
	assert_in_range(accepted, 1, 10);
}

static void a_byte_of_any_value_anywhere_is_survived(void **state)
{
	static const unsigned char values[] = {0x00, 0x01, 0x22, 0x5c, 0x7b, 0x7d, 0x80, 0xff};
	char *text = strdup(right_text());
	size_t size = strlen(text);

	(void)state;
	for (size_t at = 0; at < size; at++)
		for (unsigned i = 0; i < sizeof(values); i++) {
			char saved = text[at];

			text[at] = (char)values[i];
			if (parse_text(text, size, "astapor") != 0)
				assert_true(strncmp(error.text, "test.conf:", 10) == 0);
			else
				assert_true(values[i] > 0x00 && values[i] < 0x80);
			text[at] = saved;
		}
	free(text);
}

static void what_is_not_utf8_is_refused(void **state)
{
	static const char *const damage[] = {
		"silence = 30; watchdog = { device = \"\xff\"; };",
		"watchdog = { device = \"\xc3(\"; };",
		"watchdog = { device = \"\xc0\xaf\"; };",     /* overlong */
		"watchdog = { device = \"\xe0\x80\xaf\"; };", /* overlong */
		"watchdog = { device = \"\xed\xa0\x80\"; };", /* surrogate */
		/* beyond the last code point */
		"watchdog = { device = \"\xf4\x90\x80\x80\"; };",
		"silence = 30; # \xe4",
		"silence = 30; // \xe4",
		"silence = 30; /* \xe4 */",
		"silence = \xe4 30;",
	};
	unsigned wrong = 0;

	(void)state;
	for (unsigned i = 0; i < sizeof(damage) / sizeof(damage[0]); i++)
		wrong += !is_refused(&(struct refusal){ROOT, damage[i], "invalid UTF-8",
						       "; save the file as UTF-8", 0});
	assert_int_equal(wrong, 0);
	accept_with(ROOT, "silence = 30; # sch\u00f6n \u2014 \U0001f600", "astapor");
}

#define LOOK "; check this line and the previous one for a missing ';'"

static void what_libconfig_would_take_and_we_do_not(void **state)
{
	static const struct refusal list[] = {
		{ROOT, "@include \"other.conf\"", "'@' (@include) is not allowed",
		 "put everything into one file", 0},
		{ROOT, "silence = \u201c30\u201d;", "a curly quote", "straight quotes", 0},
		{ROOT, "/* silence = 30;", "the comment that begins here with '/*' is never closed",
		 "add '*/'", 0},
		{ROOT, "watchdog = { device = \"/dev/watchdog; };", "unterminated string",
		 "add '\"'", 0},
		{ROOT, "watchdog = { device = \"/dev\\x00\"; };",
		 "'\\x00' is not allowed in a string", "remove it", 0},
		{ZIMBRA, "{ type = \"zimbra\"; checks = [ \"smtp\" ); }",
		 "')' cannot close the '[' of line 8", "a bracket is missing or of the wrong kind",
		 0},
		{ROOT, "watchdog = { timeout = 10; }; }", "'}' is unmatched",
		 "remove it, or add the '{' before it", 0},
		{ROOT, "1silence = 30;", "syntax error", LOOK, 0},
		/* The next text begins where this one should have ended. */
		{FILESYSTEM,
		 "{ type = \"filesystem\"; device = \"/dev/drbd0; directory = \"/srv\"; },",
		 "unterminated string", "add '\"'", 0},
		{ROOT, "watchdog = { device = \"/dev/\nwatchdog\"; };", "unterminated string",
		 "add '\"'", 0},
		{ROOT, "watchdog = { device = \"/dev/watchdog\\\n\"; };", "unterminated string",
		 "add '\"'", 0},
	};

	(void)state;
	ALL_ARE_REFUSED(list);
}

#define BARE(setting)	"{ type = \"filesystem\"; " setting " },"
#define OPTION(setting) "{ node = \"astapor\"; agent = \"a\"; options = { " setting " }; },"
#define QUOTE		"put it in double quotes"

static void habits_from_other_formats_are_named(void **state)
{
	static const struct refusal list[] = {
		{ROOT, "silence = 30s;", "'silence' has a unit", "write silence = 30", 0},
		{ROOT, "silence = 2 min\n\ncorosync_grace = 5", "has a unit", "silence = 120", 0},
		{ROOT, "state_interval: 500ms;", "has a unit", "write state_interval = 0.5", 0},
		{ROOT, "state_interval = 0,5;", "must be a number of seconds", "0.5", 0},
		{ROOT, "silence = 1m30s;", "'silence' must be a number of seconds", "30", 0},
		{ROOT, "silence = 0x;", "'silence' must be a number of seconds", "30", 0},
		{ROOT, "silence = ;", "'silence' has no value", "add one", 0},
		{ROOT, "silence =", "'silence' has no value", "add one", 0},
		{ROOT, "gateway =\n\nsilence = 30;", "'gateway' has no value", "add one", 0},
		{ROOT, "silence 30;", "'silence' is not followed by '='", "write silence = ", 0},
		{ROOT, "watchdog { timeout = 5; };", "'watchdog' is not followed by '='",
		 "write watchdog = ", 0},
		{ROOT, "gateway = 10.0.0.1;", "'gateway' has a value without quotes", QUOTE, 0},
		{ROOT, "gateway = fd00::1;", "'gateway' has a value without quotes", QUOTE, 0},
		{RESTART, "restart = { limit = INFINITY; };", "'limit'", "a whole number", 0},
		{FAILBACK, "failback = yes;", "'failback'", "must be true or false", 0},
		{FAILBACK, "failback = off", "'failback'", "must be true or false", 0},
		{FILESYSTEM, BARE("fstype = ext4;"), "'fstype' has a value without", QUOTE, 0},
		{FILESYSTEM, BARE("device = /dev/drbd0;"), "'device' has a value without", QUOTE,
		 0},
		{FILESYSTEM, BARE("fstype = 'ext4';"), "in single quotes", "use double quotes", 0},
		{NODES, "nodes = [ \"astapor\", braavos ];", "'nodes' has a value without", QUOTE,
		 0},
		{FENCE_ASTAPOR, OPTION("lanplus = yes;"), "a setting has a value without", QUOTE,
		 0},
		{FENCE_ASTAPOR, OPTION("timeout = 5s;"), "a setting has a value without", QUOTE, 0},
		{STACK, "stack = [", "the '[' of line 4 cannot hold groups", "write ( {", DRBD},
		{DRBD, "{ type = \"drbd\"; resource = \"r0\"; }", "two groups have no ','",
		 "add it", FILESYSTEM},
		{DRBD, "type = \"drbd\";", "a setting comes before the '(' of line 4", "in braces",
		 0},
		/* What is unusual but valid is not blamed for an error after it. */
		{ROOT, "a = TRUE b = -1.5e+3 c : 0x1FL/**/, d = [ 1, 2 ] e = 5 // s\n!",
		 "syntax error", LOOK, ROOT + 1},
	};

	(void)state;
	ALL_ARE_REFUSED(list);
}

/* One key struck wrongly must not bring a password into the journal, which others may read. */
static void no_error_repeats_a_password(void **state)
{
	static const char line[] = "{ node = \"astapor\"; agent = \"fence_ipmilan\"; options = { "
				   "ip = \"10.0.0.1\"; passwd = \"Zq7x\"; pin = 99999; }; },";
	static const char strokes[] = "\"';=,{}9 \n\xe4\\";
	char struck[sizeof(line) + 1];

	(void)state;
	for (size_t at = 0; at < sizeof(line) - 1; at++)
		for (size_t i = 0; i < 2 * sizeof(strokes); i++) {
			bool added = i % 2;
			size_t length = (size_t)sprintf(struck, "%.*s", (int)at, line);

			if (strokes[i / 2])
				struck[length++] = strokes[i / 2];
			strcpy(struck + length, line + at + !added);
			if (parse_with(FENCE_ASTAPOR, struck, "astapor") == 0)
				continue;
			if (strstr(error.text, "q7") || strstr(error.text, "999"))
				fail_msg("%s\n  is answered by %s", struck, error.text);
		}
}

static void damage_to_the_whole_is_named(void **state)
{
	static const char nul[] = "silence = 30;\nfall\0back = true;\n";
	static const char cut[] = "services = (\n{ name = \"zimbra\";\n nodes = [ \"a\" ];\n";
	static const char program[] = "\x7f\x45LF\x02\x01";

	(void)state;
	assert_true(is_text_refused("", 0, 1, "the file is empty",
				    "start from the example " ZCSMGR_DOC_DIR
				    "/examples/zcsmgr.conf"));
	assert_true(is_text_refused(nul, sizeof(nul) - 1, 2, "the file contains a NUL byte (0x00)",
				    "restore it"));
	assert_true(is_text_refused(cut, sizeof(cut) - 1, 2,
				    "the '{' that opens here is never closed",
				    "check whether the file is truncated"));
	assert_true(is_text_refused(program, sizeof(program) - 1, 1, "syntax error", LOOK));
}

/* The right configuration, between comments, as an editor writes it that ends lines so. */
static size_t saved_as(char *saved, const char *mark, const char *line_end, bool last_one_ended)
{
	char *to = stpcpy(saved, mark);

	to = stpcpy(stpcpy(to, "# ours"), line_end);
	for (const char *from = right_text(); *from; from++)
		to = *from == '\n' ? stpcpy(to, line_end) : (*to = *from, to + 1);
	to = stpcpy(to, "# silence = 30;");
	if (last_one_ended)
		to = stpcpy(to, line_end);
	return (size_t)(to - saved);
}

static void a_file_means_the_same_whichever_editor_saved_it(void **state)
{
	static const char *const marks[] = {"", "\xef\xbb\xbf"}, *const ends[] = {"\n", "\r\n",
										  "\r"};
	uint8_t digest[CONFIG_DIGEST_SIZE];
	static char saved[8192];

	(void)state;
	assert_int_equal(parse_text(right_text(), strlen(right_text()), "astapor"), 0);
	memcpy(digest, config->digest, sizeof(digest));
	for (unsigned i = 0; i < 12; i++) {
		size_t size = saved_as(saved, marks[i % 2], ends[i / 4], i / 2 % 2);

		if (parse_text(saved, size, "astapor") != 0)
			fail_msg("form %u is refused: %s", i, error.text);
		assert_memory_equal(config->digest, digest, sizeof(digest));
	}
}

static void an_error_keeps_its_line_whichever_editor_saved_it(void **state)
{
	(void)state;
	for (unsigned i = 0; i < 3; i++) {
		static const char *const texts[] = {
			"\xef\xbb\xbf# 1\n# 2\nsilence 30;",
			"# 1\r\n# 2\r\nsilence 30;",
			"# 1\r# 2\rsilence 30;",
		};

		assert_true(is_text_refused(texts[i], strlen(texts[i]), 3,
					    "'silence' is not followed by '='",
					    "write silence = "));
	}
}

static void another_encoding_is_named(void **state)
{
	static const char *const marks[] = {"", "", "\xff\xfe", "\xfe\xff"};

	(void)state;
	for (unsigned i = 0; i < 4; i++) {
		static char saved[8192];
		size_t size = strlen(marks[i]);

		memcpy(saved, marks[i], size);
		for (const char *from = right_text(); *from; from++) {
			saved[size++] = i % 2 ? '\0' : *from;
			saved[size++] = i % 2 ? *from : '\0';
		}
		assert_true(is_text_refused(saved, size, 1, "the file is in UTF-16",
					    "save it as UTF-8"));
	}
}

static void nesting_and_length_are_bounded(void **state)
{
	char *text = malloc(CONFIG_FILE_SIZE);
	size_t size = 0;

	(void)state;
	memset(text, '(', CONFIG_FILE_SIZE);
	memcpy(text, "services = ", 11);
	assert_true(is_text_refused(text, CONFIG_FILE_SIZE, 1, "'(' nests deeper than 16",
				    "close the open brackets"));
	for (unsigned i = 0; size < CONFIG_FILE_SIZE - 32; i++)
		size += (size_t)snprintf(text + size, CONFIG_FILE_SIZE - size, "k%u = 1;\n", i);
	assert_true(is_text_refused(text, size, 8193, "there are more than 8192 settings",
				    "is it the right file?"));
	free(text);
}

static void many_errors_are_told_up_to_the_room_there_is(void **state)
{
	char text[4096] = "services = ();\n";
	size_t length = strlen(text);

	(void)state;
	for (unsigned i = 0; i < 100; i++)
		length +=
			(size_t)snprintf(text + length, sizeof(text) - length, "wrong%u = 1;\n", i);
	assert_int_equal(parse_text(text, length, "astapor"), -1);
	assert_non_null(strstr(error.text, "test.conf:2: unknown key 'wrong0'"));
	assert_non_null(strstr(error.text, " more errors"));
	assert_true(strlen(error.text) < sizeof(error.text));
}

static void a_name_that_is_too_long_is_told(void **state)
{
	char name[2000] = "";

	(void)state;
	memset(name, 'x', sizeof(name) - 1);
	assert_null(config_parse(name, right_text(), strlen(right_text()), NULL, &error));
	assert_non_null(strstr(error.text, "xxx: the path is too long; at most 255 bytes"));
}

/* ---- files ---------------------------------------------------------------------------------- */

static char folder[64];

static int make_folder(void **state)
{
	(void)state;
	folder_make(folder);
	return 0;
}

static int remove_folder(void **state)
{
	folder_remove(folder);
	return forget_config(state);
}

static int load(const char *name)
{
	char path[512];

	snprintf(path, sizeof(path), name[0] == '/' ? "%.0s%s" : "%s/%s", folder, name);
	free(config);
	config = config_load(path, "astapor", &error);
	return config ? 0 : -1;
}

static void no_file(const char *name, const char *offends, const char *fix)
{
	assert_int_equal(load(name), -1);
	if (!strstr(error.text, name) || !strstr(error.text, offends) || !strstr(error.text, fix))
		fail_msg("wanted '%s', '%s', '%s'; it says: %s", name, offends, fix, error.text);
}

static void write_there(const char *name, const char *text, size_t size, mode_t mode)
{
	char path[512];
	int fd;

	snprintf(path, sizeof(path), "%s/%s", folder, name);
	fd = open(path, O_WRONLY | O_CREAT | O_TRUNC, mode);
	assert_int_equal(write(fd, text, size), size);
	close(fd);
}

static void a_good_file_is_loaded(void **state)
{
	(void)state;
	write_there("good.conf", right_text(), strlen(right_text()), 0600);
	assert_int_equal(load("good.conf"), 0);
	assert_int_equal(config->service_count, 1);
}

static void what_is_no_readable_file_is_named_with_the_cure(void **state)
{
	char path[512], other[512], longest[300];

	(void)state;
	no_file("none.conf", "No such file", "correct the path");
	no_file("", "is a directory", "specify the configuration file in it");
	write_there("good.conf", right_text(), strlen(right_text()), 0600);
	no_file("good.conf/x", "Not a directory", "correct the path");
	snprintf(path, sizeof(path), "%s/fifo", folder);
	assert_int_equal(mkfifo(path, 0600), 0);
	no_file("fifo", "not a regular file", "specify the configuration file itself");
	no_file("/dev/zero", "not a regular file", "specify the configuration file itself");
	snprintf(path, sizeof(path), "%s/a", folder);
	snprintf(other, sizeof(other), "%s/b", folder);
	assert_int_equal(symlink(path, other), 0);
	assert_int_equal(symlink(other, path), 0);
	no_file("a", "Too many levels of symbolic links",
		"replace the symbolic link with the file itself");
	snprintf(path, sizeof(path), "%s/dangling", folder);
	assert_int_equal(symlink("nowhere", path), 0);
	no_file("dangling", "No such file", "correct the path");
	memset(longest, 'x', sizeof(longest) - 1);
	longest[sizeof(longest) - 1] = '\0';
	assert_int_equal(load(longest), -1);
	assert_non_null(strstr(error.text, "File name too long"));
	assert_non_null(strstr(error.text, "give a shorter path"));
}

static void an_unreadable_file_is_refused(void **state)
{
	int status;
	pid_t pid;

	(void)state;
	write_there("secret.conf", right_text(), strlen(right_text()), 0600);
	pid = fork();
	if (pid == 0) {
		if (setuid(65534) != 0)
			_exit(2);
		_exit(load("secret.conf") == -1 && strstr(error.text, "Permission denied") &&
				      strstr(error.text, "run as root")
			      ? 0
			      : 1);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_int_equal(status, 0);
}

static void a_huge_file_is_not_even_read(void **state)
{
	char path[512];
	int fd;

	(void)state;
	snprintf(path, sizeof(path), "%s/huge.conf", folder);
	fd = open(path, O_WRONLY | O_CREAT, 0600);
	assert_int_equal(ftruncate(fd, 1LL << 40), 0);
	close(fd);
	no_file("huge.conf", "larger than the limit of 256 KiB", "is it the right file?");
	write_there("empty.conf", "", 0, 0600);
	no_file("empty.conf", "the file is empty", "start from the example");
}

/* libconfig forgets the texts that it has read when it finds an error after them. */
const char *__lsan_default_suppressions(void);
const char *__lsan_default_suppressions(void)
{
	return "leak:strbuf_append";
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_text_cut_anywhere_is_refused_or_whole),
		cmocka_unit_test(a_byte_of_any_value_anywhere_is_survived),
		cmocka_unit_test(what_is_not_utf8_is_refused),
		cmocka_unit_test(what_libconfig_would_take_and_we_do_not),
		cmocka_unit_test(habits_from_other_formats_are_named),
		cmocka_unit_test(no_error_repeats_a_password),
		cmocka_unit_test(damage_to_the_whole_is_named),
		cmocka_unit_test(a_file_means_the_same_whichever_editor_saved_it),
		cmocka_unit_test(an_error_keeps_its_line_whichever_editor_saved_it),
		cmocka_unit_test(another_encoding_is_named),
		cmocka_unit_test(nesting_and_length_are_bounded),
		cmocka_unit_test(many_errors_are_told_up_to_the_room_there_is),
		cmocka_unit_test(a_name_that_is_too_long_is_told),
		cmocka_unit_test(a_good_file_is_loaded),
		cmocka_unit_test(what_is_no_readable_file_is_named_with_the_cure),
		cmocka_unit_test(an_unreadable_file_is_refused),
		cmocka_unit_test(a_huge_file_is_not_even_read),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
