/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_unquoted.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "harmless.h"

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

int config_unquoted_check(struct reader *reader, const struct setting *row, const char *at)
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
