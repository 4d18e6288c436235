/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_syntax.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "config_settings.h"
#include "harmless.h"
#include "plain_text.h"
#include "text.h"

enum { DEPTH = 16 }; /* of brackets */

/* ---- text ----------------------------------------------------------------------------------- */

/* libconfig compares each setting with the others of its group: with more it takes seconds. */
enum { SETTINGS = 8192 };

/* Refuses a file that is not text, or has too many settings for libconfig. */
static int check_text(struct reader *reader, const char *text, size_t size)
{
	unsigned settings = 0;

	reader->line = 1;
	if (size == 0)
		return reader_fail(reader, NULL,
				   "the file is empty; copy it from another node, or start from "
				   "the example " ZCSMGR_DOC_DIR "/examples/zcsmgr.conf");
	for (size_t at = 0, length; at < size; at += length) {
		length = text_character(text + at, size - at);
		if (length == 0)
			return reader_fail(reader, NULL, "invalid UTF-8; save the file as UTF-8");
		if (text[at] == '\0')
			return reader_fail(reader, NULL,
					   "the file contains a NUL byte (0x00), so it is damaged "
					   "or not a text file; restore it");
		/* Those in comments are counted, too, but a line of '=' only once. */
		settings += (text[at] == '=' || text[at] == ':') && text[at + 1] != text[at];
		if (settings > SETTINGS)
			return reader_fail(reader, NULL,
					   "there are more than %d settings; is it the right "
					   "file?",
					   SETTINGS);
		reader->line += text[at] == '\n';
	}
	reader->line = 0;
	return 0;
}

/*
 * A copy of the file in the form that libconfig needs, whichever editor saved it: without a byte
 * order mark, each line ended by '\n', also the last one, and a NUL at the end. To be freed. NULL
 * and an error if the file is not UTF-8.
 */
static char *plain_copy(struct reader *reader, const char *text, size_t size)
{
	char *copy = malloc(size + 2);
	const char *unreadable;

	if (!copy) {
		reader_fail(reader, NULL, "out of memory");
		return NULL;
	}
	memcpy(copy, text, size);
	reader->line = 1;
	unreadable = plain_text_make(copy, &size);
	copy[size] = '\0';
	if (unreadable)
		reader_fail(reader, NULL, "%s", unreadable);
	if (unreadable || check_text(reader, copy, size) != 0) {
		free(copy);
		return NULL;
	}
	if (copy[size - 1] != '\n')
		strcpy(copy + size, "\n");
	return copy;
}

/* ---- what libconfig parses ------------------------------------------------------------------ */

/* The length of the word or number that begins there, or else of one character. */
static size_t word_length(const char *at)
{
	return isalnum((unsigned char)*at) || *at == '.'
		       ? strspn(at, "0123456789abcdefghijklmnopqrstuvwxyz"
				    "ABCDEFGHIJKLMNOPQRSTUVWXYZ_-.")
		       : text_character(at, strnlen(at, 4));
}

/* libconfig truncates plain integers to 32 bits. Those with an 'L' or a point may be larger. */
static bool is_too_large(const char *word)
{
	bool hexadecimal = word[0] == '0' && (word[1] == 'x' || word[1] == 'X');
	char *end;

	return isdigit((unsigned char)*word) &&
	       strtoull(word, &end, hexadecimal ? 16 : 10) > INT32_MAX &&
	       end == word + word_length(word);
}

/* 010 is 8 for some versions of libconfig, 10 for others, and never what it was as a text. */
static bool has_leading_zero(const char *word)
{
	return word[0] == '0' && isdigit((unsigned char)word[1]);
}

/*
 * libconfig misreads some files without an error: it opens the file that @include names, truncates
 * large numbers, reads some as octal, drops \x00, and takes the end of the file for the end of a
 * comment or a text. So it gets this copy, which means the same, but has a syntax error in each of
 * these cases:
 * - In '@include' and in such numbers one character is written as an escape, such as \x69. That is
 *   the same character within a text, nothing within a comment, and an error elsewhere.
 * - \x00 is replaced by the end of the text and an error.
 * - A comment is added to each line. If a text is still open there, this closes it, and the rest of
 *   the added comment is an error. That of the last line does the same to an open comment.
 */
static char *guarded_copy(const char *text)
{
	char *copy = malloc(4 * strlen(text) + 4), *to = copy;

	for (size_t length; copy && *text; text += length) {
		length = strncmp(text, "\\\\", 2) == 0 ? 2 : word_length(text);
		if (strncasecmp(text, "\\x00", 4) == 0) {
			length = 4;
			to = stpcpy(to, "@\"@");
		} else if (*text == '\n') {
			to = stpcpy(to, text[1] ? "#\"@\n" : "#\"*/@\n");
		} else if (strncmp(text, "@include", 8) == 0) {
			length = 2;
			to = stpcpy(to, "@\\x69");
		} else if (is_too_large(text) || has_leading_zero(text)) {
			to = mempcpy(to, text, length - 1);
			to += sprintf(to, "\\x%02x", text[length - 1]);
		} else {
			to = mempcpy(to, text, length);
		}
	}
	if (copy)
		*to = '\0';
	return copy;
}

/* ---- values without quotes ------------------------------------------------------------------- */

/* Explains values that other formats accept and libconfig does not: 30s, yes, ext4, 'eth0'. */

#define BLANKS	" \t"
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

/* Whether a value may end here. libconfig needs no ';' before the next setting. */
static bool is_end(const char *at)
{
	const char *next = at + strspn(at, BLANKS);
	size_t key = next > at ? strspn(next, LETTERS "0123456789_-") : 0;

	if (key > 0)
		return strchr("=:", next[key + strspn(next + key, BLANKS)]) != NULL;
	return strchr("\n;,)]}#", *next) || (next[0] == '/' && strchr("/*", next[1]));
}

/* Returns the end of the number that begins there, or at itself. */
static const char *skip_number(const char *at, double *number)
{
	char *end;

	*number = strtod(at, &end);
	if (isalpha((unsigned char)*at) || end == at) /* strtod() also takes "inf" and "nan" */
		return at;
	return end + strspn(end, "L");
}

/* Returns the seconds of a unit such as "min", or 0. */
static double seconds_of(const char *unit)
{
	static const struct {
		const char *names;
		double seconds;
	} units[] = {
		{"ms msec", 0.001},
		{"s sec secs second seconds", 1},
		{"m min mins minute minutes", 60},
		{"h hr hour hours", 3600},
		{"d day days", 86400},
	};
	size_t length = strspn(unit, LETTERS);

	for (size_t i = 0; is_end(unit + length) && i < sizeof(units) / sizeof(units[0]); i++)
		if (harmless_listed(units[i].names, unit, length))
			return units[i].seconds;
	return 0;
}

static int refuse_time(struct reader *reader, const char *key, const char *at)
{
	double number;
	const char *end = skip_number(at, &number);
	double unit = end > at ? seconds_of(end + strspn(end, BLANKS)) : 0;

	if (unit > 0)
		return reader_fail(
			reader, NULL,
			"'%s' has a unit, but times are plain numbers of seconds; write %s = %.10g",
			key, key, number * unit);
	return reader_fail(reader, NULL, "'%s' must be a number of seconds, such as 30 or 0.5",
			   key);
}

/*
 * Checks the value that begins at `at`, in a line that ends with '\n'. row is its setting, or NULL
 * for an unknown key or an agent's option. Returns 0, or -1 with an error that does not repeat the
 * value, which may be a password.
 */
static int check_unquoted(struct reader *reader, const struct setting *row, const char *at)
{
	enum setting_type type = row ? row->type : SETTING_OWN;
	size_t word = strspn(at, LETTERS);
	char what[CONFIG_NAME_SIZE] = "a setting";
	double number;
	const char *end =
		harmless_listed("true false", at, word) ? at + word : skip_number(at, &number);
	bool decimal_comma =
		type == SETTING_SECONDS && end[0] == ',' && isdigit((unsigned char)end[1]);

	if (strchr("\"([{", *at) || (end > at && is_end(end) && !decimal_comma))
		return 0;
	if (row)
		snprintf(what, sizeof(what), "'%s'", row->key);
	if (strchr(";,)]}", *at))
		return reader_fail(reader, NULL, "%s has no value; add one, or remove the setting",
				   what);
	if (type == SETTING_SECONDS)
		return refuse_time(reader, row->key, at);
	if (type == SETTING_COUNT)
		return reader_fail(reader, NULL, "%s must be a whole number", what);
	if (type == SETTING_BOOL)
		return reader_fail(reader, NULL, "%s must be true or false, without quotes", what);
	if (*at == '\'')
		return reader_fail(reader, NULL,
				   "%s has a value in single quotes; use double quotes (\")", what);
	return reader_fail(reader, NULL,
			   "%s has a value without quotes; put it in double quotes (\"), unless it "
			   "is a plain number, true or false",
			   what);
}

/* ---- why libconfig has refused it ----------------------------------------------------------- */

/* How far the search for the first error has come, in the line reader->line. */
struct search {
	struct reader *reader;
	unsigned refused; /* the line that libconfig names; from 1.7 on it allows needless commas */
	char before;	  /* the character before, without blanks and comments */
	unsigned before_line; /* the line of that character */
	unsigned depth;
	struct {
		char bracket;
		unsigned line;
		const struct setting *row; /* of the last key; NULL: unknown, or an option */
		bool options;		   /* the keys are an agent's, whatever their names */
	} open[DEPTH + 1];		   /* the first one stands for the file */
};

static int open_bracket(struct search *search, char bracket)
{
	const struct setting *row = search->open[search->depth].row;
	bool options =
		search->open[search->depth].options || (row && strcmp(row->key, "options") == 0);

	if (search->depth == DEPTH)
		return reader_fail(search->reader, NULL,
				   "'%c' nests deeper than %d; close the open brackets", bracket,
				   DEPTH);
	search->open[++search->depth].bracket = bracket;
	search->open[search->depth].line = search->reader->line;
	search->open[search->depth].row = row;
	search->open[search->depth].options = options;
	return 0;
}

static int close_bracket(struct search *search, char bracket)
{
	char wanted = bracket == ')' ? '(' : bracket == ']' ? '[' : '{';
	char open = search->open[search->depth].bracket;

	if (search->depth == 0)
		return reader_fail(search->reader, NULL,
				   "'%c' is unmatched; remove it, or add the '%c' before it",
				   bracket, wanted);
	if (open != wanted)
		return reader_fail(search->reader, NULL,
				   "'%c' cannot close the '%c' of line %u; a bracket is missing or "
				   "of the wrong kind",
				   bracket, open, search->open[search->depth].line);
	if (search->before == ',' && bracket != '}' && search->reader->line == search->refused)
		return reader_fail(search->reader, NULL,
				   "the ',' before '%c' has no element after it; remove it",
				   bracket);
	search->depth--;
	return 0;
}

static int check_separator(const struct search *search, char separator)
{
	char open = search->open[search->depth].bracket;

	if ((search->before == ',' || search->before == ';') &&
	    search->reader->line == search->refused)
		return reader_fail(search->reader, NULL,
				   "'%c' comes right after '%c'; remove one of them", separator,
				   search->before);
	if (separator == ';' && (open == '(' || open == '['))
		return reader_fail(search->reader, NULL,
				   "';' comes before the '%c' of line %u is closed; close it, or "
				   "write ',' between its elements",
				   open, search->open[search->depth].line);
	return 0;
}

/* Checks what begins there in a list or an array. is_key: it is a word before '=' or ':'. */
static int check_element(const struct search *search, const char *at, bool is_key)
{
	char open = search->open[search->depth].bracket;
	unsigned line = search->open[search->depth].line;

	if (is_key)
		return reader_fail(search->reader, NULL,
				   "a setting comes before the '%c' of line %u is closed; close "
				   "it, or put the settings in braces: { ... }",
				   open, line);
	if (*at == '{' && open == '[')
		return reader_fail(
			search->reader, NULL,
			"the '[' of line %u cannot hold groups; write ( { ... }, { ... } )", line);
	if (*at == '{' && search->before == '}')
		return reader_fail(search->reader, NULL,
				   "two groups have no ',' between them; add it after the '}'");
	if ((search->before != open && search->before != ',') || strchr(",;)]}", *at))
		return 0;
	return check_unquoted(search->reader, search->open[search->depth].row, at);
}

/* Reports a value that is missing before the next setting or the end of the file. */
static int refuse_no_value(const struct search *search)
{
	search->reader->line = search->before_line;
	return check_unquoted(search->reader, search->open[search->depth].row, ";\n");
}

/* Checks what begins there by its place: as a key, a value or an element. */
static int check_place(struct search *search, const char *at)
{
	char open = search->open[search->depth].bracket;
	size_t length = word_length(at);
	char next = at[length + strspn(at + length, " \t")];
	bool is_word = isalpha((unsigned char)*at), is_key = is_word && strchr("=:", next);
	const struct setting *row =
		search->open[search->depth].options ? NULL : config_settings_find(at, length);

	/* What is after the refused line may only look wrong because of that line. */
	if (isspace((unsigned char)*at) || search->reader->line > search->refused)
		return 0;
	if (open == '(' || open == '[')
		return check_element(search, at, is_key && next == '=');
	if (search->before == '=' && is_word && next == '=' &&
	    search->reader->line > search->before_line)
		return refuse_no_value(search);
	if (search->before == '=' || search->before == ':')
		return check_unquoted(search->reader, search->open[search->depth].row, at);
	if (row && !is_key && !strchr("\n#/", next) && strchr("{;,", search->before))
		return reader_fail(search->reader, NULL,
				   "'%s' is not followed by '='; write %s = ...", row->key,
				   row->key);
	if (is_word)
		search->open[search->depth].row = row;
	return 0;
}

/* Checks a character outside strings and comments. */
static int check_character(struct search *search, const char *at)
{
	if (is_too_large(at))
		return reader_fail(
			search->reader, NULL,
			"a number is too large; it must be %d or less, or a string in quotes",
			INT32_MAX);
	if (has_leading_zero(at))
		return reader_fail(search->reader, NULL,
				   "a number begins with 0, which some versions of libconfig read "
				   "as octal; put it in quotes if it is a plug, a port or a "
				   "password, or leave out the 0");
	if ((unsigned char)*at >= 0x80)
		return reader_fail(
			search->reader, NULL,
			"non-ASCII character (such as a curly quote or a non-breaking space) "
			"outside a string or comment; use plain letters and straight quotes (\")");
	if (*at == '@')
		return reader_fail(search->reader, NULL,
				   "'@' (@include) is not allowed; put everything into one file, "
				   "the same on every node");
	if (check_place(search, at) != 0)
		return -1;
	if (strchr("([{", *at))
		return open_bracket(search, *at);
	if (strchr(")]}", *at))
		return close_bracket(search, *at);
	return strchr(",;", *at) ? check_separator(search, *at) : 0;
}

/* Returns the end of the string that begins there, or NULL and an error. */
static const char *skip_string(struct reader *reader, const char *at)
{
	for (at++; *at != '"'; at++) {
		if (*at == '\n') {
			reader_fail(reader, NULL, "unterminated string; add '\"'");
			return NULL;
		}
		if (strncasecmp(at, "\\x00", 4) == 0) {
			reader_fail(reader, NULL, "'\\x00' is not allowed in a string; remove it");
			return NULL;
		}
		if (*at == '\\' && (at[1] == '"' || at[1] == '\\'))
			at++;
	}
	return at + 1;
}

/* The end of the comment that begins there, or NULL and an error. */
static const char *skip_comment(struct reader *reader, const char *at)
{
	bool block = at[0] == '/' && at[1] == '*';
	const char *end = block ? strstr(at + 2, "*/") : at + strcspn(at, "\n");

	if (!end)
		reader_fail(reader, NULL,
			    "the comment that begins here with '/*' is never closed; add '*/'");
	for (; end && at < end; at++)
		reader->line += *at == '\n';
	return end && block ? end + 2 : end;
}

/* Returns -1 and reports the first error, or 0 if none is found. */
static int find_error(struct search *search, const char *at)
{
	struct reader *reader = search->reader;

	for (reader->line = 1; at && *at;) {
		if (*at == '#' || (*at == '/' && (at[1] == '/' || at[1] == '*'))) {
			at = skip_comment(reader, at);
			continue;
		}
		if (check_character(search, at) != 0)
			return -1;
		if (!isspace((unsigned char)*at)) {
			search->before = *at;
			search->before_line = reader->line;
		}
		reader->line += *at == '\n';
		at = *at == '"' ? skip_string(reader, at) : at + word_length(at);
	}
	if (!at)
		return -1;
	reader->line = search->open[search->depth].line;
	if (search->depth > 0)
		return reader_fail(reader, NULL,
				   "the '%c' that opens here is never closed; close it, and check "
				   "whether the file is truncated",
				   search->open[search->depth].bracket);
	return search->before == '=' ? refuse_no_value(search) : 0;
}

/* Reports why libconfig refused the text, as precisely as possible. */
static int report_error(struct reader *reader, const char *text, const config_t *parsed)
{
	struct search search = {.reader = reader, .refused = (unsigned)config_error_line(parsed)};

	if (find_error(&search, text) != 0)
		return -1;
	reader->line = search.refused;
	if (strstr(config_error_text(parsed), "uplicate"))
		return reader_fail(reader, NULL, "duplicate key in a group; remove one");
	return reader_fail(reader, NULL,
			   "%s; check this line and the previous one for a missing ';', ',' or "
			   "quote, or a stray word",
			   config_error_text(parsed));
}

int config_syntax_parse(struct reader *reader, const char *bytes, size_t size, config_t *parsed)
{
	char *text = plain_copy(reader, bytes, size), *copy = text ? guarded_copy(text) : NULL;
	int result = -1;

	config_init(parsed);
	if (text && !copy)
		reader_fail(reader, NULL, "out of memory");
	else if (copy)
		result = config_read_string(parsed, copy) ? 0 : report_error(reader, text, parsed);
	free(copy);
	free(text);
	return result;
}
