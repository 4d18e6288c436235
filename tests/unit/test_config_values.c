/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Every option of zcsmgr.conf with every kind of wrong value, and with the outermost right ones. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "config_groups.h"

/* Where an option is written: its line, with %s for the value. */
struct place {
	enum line line;
	const char *format;
	const char *key;
};

#define IN_DRBD	      "{ type = \"drbd\"; resource = \"r0\"; "
#define IN_FILESYSTEM "{ type = \"filesystem\"; device = \"/dev/drbd0\"; directory = \"/srv\"; "
#define IN_FENCING    "{ node = \"astapor\"; agent = \"fence_ipmilan\"; "

static void write_value(const struct place *place, const char *value, char *line, size_t size)
{
	const char *at = strstr(place->format, "%s");

	assert_non_null(at);
	assert_true(strlen(place->format) + strlen(value) < size);
	snprintf(line, size, "%.*s%s%s", (int)(at - place->format), place->format, value, at + 2);
}

static bool value_is_refused(const struct place *place, const char *value, const char *offends,
			     const char *fix)
{
	char line[CONFIG_FILE_SIZE / 8], about[64];

	snprintf(about, sizeof(about), "'%s' %s", place->key, offends);
	write_value(place, value, line, sizeof(line));
	return is_refused(
		&(struct refusal){.line = place->line, .text = line, .offends = about, .fix = fix});
}

/* ---- numbers -------------------------------------------------------------------------------- */

struct number {
	struct place place;
	char format[LINE_SIZE];
	double lowest, highest;
	bool whole; /* a count, not a time */
};

static struct number numbers[GROUPS * SETTINGS_ROWS];
static unsigned number_count;

static void add_number(const struct group *group, const struct setting *row)
{
	struct number *number = &numbers[number_count++];
	char member[64];

	snprintf(member, sizeof(member), "%s = %%s;", row->key);
	write_member(number->format, group, member);
	number->place = (struct place){group->line, number->format, row->key};
	number->lowest = row->lowest;
	number->highest = row->highest;
	number->whole = row->type == SETTING_COUNT;
}

static int find_numbers(void **state)
{
	(void)state;
	for (unsigned i = 0; i < GROUPS; i++)
		for (const struct setting *row = groups[i].settings->rows; row->key; row++)
			if (row->type == SETTING_SECONDS || row->type == SETTING_COUNT)
				add_number(&groups[i], row);
	return 0;
}

static void no_number_takes_a_value_of_another_type(void **state)
{
	static const struct {
		const char *value, *offends;
	} others[] = {
		{"\"60\"", "is a string"},
		{"\"60 s\"", "is a string"},
		{"true", "is true"},
		{"False", "is false"},
		{"{ seconds = 60; }", "is a group in braces"},
		{"( 60 )", "is a list"},
		{"[ 60, 61 ]", "is a list"},
	};
	unsigned wrong = 0;

	(void)state;
	for (unsigned i = 0; i < number_count; i++)
		for (unsigned j = 0; j < sizeof(others) / sizeof(others[0]); j++)
			wrong += !value_is_refused(&numbers[i].place, others[j].value,
						   others[j].offends,
						   "must be a number, without quotes");
	assert_int_equal(wrong, 0);
}

static bool number_is_refused(const struct number *number, const char *value)
{
	char offends[48], fix[64];

	snprintf(offends, sizeof(offends), "is %.10g", strtod(value, NULL));
	if (number->whole)
		snprintf(fix, sizeof(fix), "a whole number from %g to %g", number->lowest,
			 number->highest);
	else
		snprintf(fix, sizeof(fix), "a number of seconds from %g to %g", number->lowest,
			 number->highest);
	return value_is_refused(&number->place, value, offends, fix);
}

static void no_number_takes_a_value_out_of_its_range(void **state)
{
	static const char *const values[] = {
		"-1",	 "-0.5",   "86401",   "2147483647", "2147483648L", "9223372036854775807L",
		"1e300", "-1e300", "1.0e999", /* infinite */
	};
	unsigned wrong = 0;

	(void)state;
	for (unsigned i = 0; i < number_count; i++) {
		char below[32], above[32];

		snprintf(below, sizeof(below), "%.3f", numbers[i].lowest - 0.001);
		snprintf(above, sizeof(above), "%.3f", numbers[i].highest + 0.001);
		wrong += !number_is_refused(&numbers[i], below);
		wrong += !number_is_refused(&numbers[i], above);
		for (unsigned j = 0; j < sizeof(values) / sizeof(values[0]); j++)
			wrong += !number_is_refused(&numbers[i], values[j]);
		if (numbers[i].whole)
			wrong += !number_is_refused(&numbers[i], "1.5");
	}
	assert_int_equal(wrong, 0);
}

/* libconfig alone would take 4294967356 for 60. */
static void no_number_takes_one_that_is_cut(void **state)
{
	static const char *const values[] = {
		"2147483648", "4294967356",  "9223372036854775807", "99999999999999999999999",
		"0x80000000", "0X10000003c",
	};
	unsigned wrong = 0;

	(void)state;
	for (unsigned i = 0; i < number_count; i++)
		for (unsigned j = 0; j < sizeof(values) / sizeof(values[0]); j++) {
			char line[512];

			write_value(&numbers[i].place, values[j], line, sizeof(line));
			wrong +=
				!is_refused(&(struct refusal){.line = numbers[i].place.line,
							      .text = line,
							      .offends = "a number is too large",
							      .fix = "must be 2147483647 or less"});
		}
	assert_int_equal(wrong, 0);
}

/* 010 is 8 for libconfig from 1.7 on, and 10 for older versions. */
static void no_number_begins_with_a_zero(void **state)
{
	static const char *const values[] = {"010", "-010", "+08", "05", "00", "010L", "007.5"};
	static const struct place plug = {
		FENCE_ASTAPOR, IN_FENCING "options = { ip = \"10.0.0.010\"; plug = %s; }; },",
		"plug"};
	unsigned wrong = 0;

	(void)state;
	for (unsigned i = 0; i <= number_count; i++)
		for (unsigned j = 0; j < sizeof(values) / sizeof(values[0]); j++) {
			const struct place *place = i < number_count ? &numbers[i].place : &plug;
			char line[512];

			write_value(place, values[j], line, sizeof(line));
			wrong += !is_refused(&(struct refusal){.line = place->line,
							       .text = line,
							       .offends = "a number begins with 0",
							       .fix = "put it in quotes"});
		}
	assert_int_equal(wrong, 0);
	accept_with(ROOT, "corosync_grace = .05; silence = 10.010;", "astapor");
	accept_with(ROOT, "corosync_grace = 0.05;", "astapor");
	accept_with(ROOT, "corosync_grace = 0;", "astapor");
}

static void every_number_takes_the_bounds_of_its_range(void **state)
{
	(void)state;
	for (unsigned i = 0; i < number_count; i++) {
		const double bounds[2] = {numbers[i].lowest, numbers[i].highest};

		for (unsigned j = 0; j < 2; j++) {
			char value[32], line[512];

			snprintf(value, sizeof(value), "%g", bounds[j]);
			write_value(&numbers[i].place, value, line, sizeof(line));
			accept_with(numbers[i].place.line, line, "astapor");
		}
	}
}

/* ---- truth ---------------------------------------------------------------------------------- */

static void what_is_true_or_false_is_nothing_else(void **state)
{
	static const struct place places[] = {
		{FAILBACK, "failback = %s;", "failback"},
		{FENCE_ASTAPOR, IN_FENCING "power_on = %s; },", "power_on"},
	};
	static const struct {
		const char *value, *offends;
	} others[] = {
		{"\"true\"", "is a string"}, {"\"no\"", "is a string"},
		{"1", "is a number"},	     {"0", "is a number"},
		{"0.5", "is a number"},	     {"{ }", "is a group in braces"},
		{"( true )", "is a list"},   {"[ true ]", "is a list"},
	};
	unsigned wrong = 0;

	(void)state;
	for (unsigned i = 0; i < sizeof(places) / sizeof(places[0]); i++)
		for (unsigned j = 0; j < sizeof(others) / sizeof(others[0]); j++)
			wrong += !value_is_refused(&places[i], others[j].value, others[j].offends,
						   "must be true or false, without quotes");
	assert_int_equal(wrong, 0);
}

/* ---- texts ---------------------------------------------------------------------------------- */

struct text {
	struct place place;
	bool per_node; /* may be a group with one for each node */
	size_t longest;
};

static const struct text texts[] = {
	{{NAME, "name = %s;", "name"}, false, 63},
	{{DRBD, "{ type = %s; resource = \"r0\"; },", "type"}, false, 63},
	{{DRBD, "{ type = \"drbd\"; resource = %s; },", "resource"}, false, 63},
	{{DRBD, IN_DRBD "name = %s; },", "name"}, false, 63},
	{{FILESYSTEM,
	  "{ type = \"filesystem\"; device = %s; directory = \"/srv\"; fstype = \"xfs\"; },",
	  "device"},
	 true,
	 255},
	{{FILESYSTEM,
	  "{ type = \"filesystem\"; device = \"/dev/drbd0\"; directory = %s; fstype = \"xfs\"; },",
	  "directory"},
	 true,
	 255},
	{{FILESYSTEM, IN_FILESYSTEM "fstype = %s; },", "fstype"}, false, 63},
	{{FILESYSTEM, IN_FILESYSTEM "fstype = \"xfs\"; options = %s; },", "options"}, true, 255},
	{{ADDRESS, "{ type = \"address\"; ip = %s; interface = \"eth0\"; },", "ip"}, true, 63},
	{{ADDRESS, "{ type = \"address\"; ip = \"10.0.0.9/24\"; interface = %s; },", "interface"},
	 true,
	 15},
	{{ZIMBRA, "{ type = \"zimbra\"; directory = %s; }", "directory"}, true, 255},
	{{ZIMBRA, "{ type = \"zimbra\"; user = %s; }", "user"}, true, 63},
	{{ZIMBRA, "{ type = \"systemd\"; unit = %s; }", "unit"}, false, 255},
	{{FENCE_ASTAPOR, "{ node = %s; agent = \"fence_ipmilan\"; },", "node"}, false, 63},
	{{FENCE_ASTAPOR, "{ node = \"astapor\"; agent = %s; },", "agent"}, false, 255},
	{{ROOT, "watchdog = { device = %s; };", "device"}, false, 255},
};

enum { TEXTS = sizeof(texts) / sizeof(texts[0]) };

static void no_text_takes_a_value_of_another_type(void **state)
{
	static const struct {
		const char *value, *offends;
	} others[] = {
		{"5", "is a number"}, {"-7000000000L", "is a number"},	 {"1.5", "is a number"},
		{"true", "is true"},  {"( \"a\", \"b\" )", "is a list"}, {"[ \"a\" ]", "is a list"},
	};
	unsigned wrong = 0;

	(void)state;
	for (unsigned i = 0; i < TEXTS; i++) {
		for (unsigned j = 0; j < sizeof(others) / sizeof(others[0]); j++)
			if (strcmp(texts[i].place.key, "resource") != 0 ||
			    !strstr(others[j].offends, "list")) /* of DRBD resources */
				wrong += !value_is_refused(&texts[i].place, others[j].value,
							   others[j].offends,
							   "must be a string in quotes");
		if (!texts[i].per_node)
			wrong += !value_is_refused(
				&texts[i].place, "{ astapor = \"a\"; braavos = \"b\"; }",
				"is a group in braces",
				"must be one string in quotes, the same for every node");
	}
	assert_int_equal(wrong, 0);
}

static void no_text_is_empty_broken_or_without_end(void **state)
{
	char value[5000] = "\"", fix[48];
	unsigned wrong = 0;

	(void)state;
	memset(value + 1, 'x', sizeof(value) - 3);
	value[sizeof(value) - 2] = '"';
	for (unsigned i = 0; i < TEXTS; i++) {
		const struct place *place = &texts[i].place;

		wrong += !value_is_refused(place, "\"\"", "is empty (\"\")",
					   "give it a value or leave it out");
		wrong += !value_is_refused(place, "\"a\\nb\"", "has a control character (0x0a)",
					   "remove it");
		wrong += !value_is_refused(place, "\"a\\tb\"", "has a control character (0x09)",
					   "remove it");
		wrong += !value_is_refused(place, "\"a\\x7f\"", "has a control character (0x7f)",
					   "remove it");
		wrong += !value_is_refused(place, "\"\\xc2\\x85\"",
					   "has a control character (0x85)", "remove it");
		wrong += !value_is_refused(place, "\"a\\xff\"", "has a byte that is not UTF-8",
					   "; remove it");
		snprintf(fix, sizeof(fix), "at most %zu bytes are allowed", texts[i].longest);
		wrong += !value_is_refused(place, value, "is too long", fix);
	}
	assert_int_equal(wrong, 0);
}

static void a_text_per_node_is_right_for_every_node(void **state)
{
	static const struct {
		const char *value, *key, *offends, *fix;
	} wrong_groups[] = {
		{"{ braavos = \"/b\"; }", NULL, "has no value for node 'astapor'",
		 "add one for every node of the service, or use one string for all nodes"},
		{"{ astapor = \"/a\"; }", NULL, "has no value for node 'braavos'",
		 "add one for every node of the service, or use one string for all nodes"},
		{"{ astapor = \"/a\"; braavos = \"/b\"; volantis = \"/c\"; }", "volantis",
		 "is not a node of service 'zimbra'", "use the names in its 'nodes'"},
		{"{ astapor = 1; braavos = \"/b\"; }", "astapor", "is a number",
		 "must be a string in quotes"},
		{"{ astapor = \"/a\"; braavos = { braavos = \"/b\"; }; }", "braavos", "is a group",
		 "must be one string in quotes"},
		{"{ astapor = \"/a\"; braavos = \"\"; }", "braavos", "is empty", "give it a value"},
	};
	unsigned wrong = 0;

	(void)state;
	for (unsigned i = 0; i < TEXTS; i++) {
		/* What is right for one kind of text is wrong for another: paths stand for all. */
		bool paths = strstr(texts[i].place.key, "dev") || strstr(texts[i].place.key, "dir");

		for (unsigned j = 0; texts[i].per_node && paths &&
				     j < sizeof(wrong_groups) / sizeof(wrong_groups[0]);
		     j++) {
			struct place place = texts[i].place;

			if (wrong_groups[j].key)
				place.key = wrong_groups[j].key;
			wrong += !value_is_refused(&place, wrong_groups[j].value,
						   wrong_groups[j].offends, wrong_groups[j].fix);
		}
	}
	assert_int_equal(wrong, 0);
}

static void a_group_without_any_value_is_answered_by_what_it_needs(void **state)
{
	static const char *const nodes[] = {"astapor", "a.b", "1st"};
	unsigned wrong = 0;

	(void)state;
	for (unsigned i = 0; i < sizeof(nodes) / sizeof(nodes[0]); i++) {
		char text[256], offends[64];

		snprintf(text, sizeof(text),
			 "services = ( { name = \"a\"; nodes = [ \"%s\" ]; stack = (\n"
			 "{ type = \"address\"; ip = \"10.0.0.9/8\"; interface = { }; } ); } );",
			 nodes[i]);
		snprintf(offends, sizeof(offends), "'interface' has no value for node '%s'",
			 nodes[i]);
		wrong += !is_text_refused(
			text, strlen(text), 2, offends,
			i == 0 ? "; add one for every node of the service"
			       : ", and that name is not a valid key; rename the node (in "
				 "corosync.conf too) to start with a letter and have no dots");
	}
	assert_int_equal(wrong, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_number_takes_a_value_of_another_type),
		cmocka_unit_test(no_number_takes_a_value_out_of_its_range),
		cmocka_unit_test(no_number_takes_one_that_is_cut),
		cmocka_unit_test(no_number_begins_with_a_zero),
		cmocka_unit_test(every_number_takes_the_bounds_of_its_range),
		cmocka_unit_test(what_is_true_or_false_is_nothing_else),
		cmocka_unit_test(no_text_takes_a_value_of_another_type),
		cmocka_unit_test(no_text_is_empty_broken_or_without_end),
		cmocka_unit_test(a_text_per_node_is_right_for_every_node),
		cmocka_unit_test(a_group_without_any_value_is_answered_by_what_it_needs),
	};
	int failed = cmocka_run_group_tests(tests, find_numbers, forget_config);

	print_message("%u refusals were tried\n", refusals);
	return failed;
}
