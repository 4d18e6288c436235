/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The manual page of zcsmgr.conf lists the limits and defaults that are in force. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>
#include <string.h>

#include "config_settings.h"

#define PAGE SOURCE_DIRECTORY "/docs/man/zcsmgr.conf.5"

static char page[64 * 1024];
static char list[4096] = ".nf\n"; /* as it must stand in the page */

__attribute__((format(printf, 1, 2))) static void add(const char *format, ...)
{
	size_t used = strlen(list);
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(list + used, sizeof(list) - used, format, arguments);
	va_end(arguments);
}

/* NULL: it has none. */
static const char *default_of(const struct setting *row)
{
	static char text[32];

	if (row->type == SETTING_BOOL)
		return row->default_number != 0 ? "true" : "false";
	if (row->highest == 0)
		return row->default_text;
	snprintf(text, sizeof(text), "%g", row->default_number);
	return row->default_number < row->lowest ? "none" : text;
}

static void add_row(const char *group, const struct setting *row)
{
	char name[64], limits[32] = "";

	snprintf(name, sizeof(name), "%s%s", group, row->key);
	if (row->highest > 0)
		snprintf(limits, sizeof(limits), "%g to %g", row->lowest, row->highest);
	add("%-24s%-14s%s", name, limits, default_of(row));
}

static void add_rows(const char *group, const struct setting *row)
{
	for (; row->key; row++)
		if (default_of(row)) {
			add_row(group, row);
			add("\n");
		}
}

/* What every resource has, with the defaults of all types. */
static void add_common_rows(void)
{
	for (unsigned i = 0; i < SETTINGS_OF_EVERY_RESOURCE; i++) {
		if (!default_of(&config_resource_settings[0].rows[i]))
			continue;
		add_row("", &config_resource_settings[0].rows[i]);
		for (unsigned type = 1; type < RESOURCE_TYPES; type++)
			add(", %s", default_of(&config_resource_settings[type].rows[i]));
		add("\n");
	}
}

static int read_page(void **state)
{
	FILE *file = fopen(PAGE, "r");

	(void)state;
	assert_non_null(file);
	assert_in_range(fread(page, 1, sizeof(page) - 1, file), 1, sizeof(page) - 2);
	fclose(file);
	return 0;
}

static void expect_in_page(const char *text)
{
	if (!strstr(page, text))
		fail_msg("%s must have:\n%s", PAGE, text);
}

/* The page says in words what "none" means. */
static void expect_defaults(const struct setting *row)
{
	char line[128];

	for (; row->key; row++) {
		if (!default_of(row) || strcmp(default_of(row), "none") == 0)
			continue;
		snprintf(line, sizeof(line), "\n.BR %s \" (default: %s)\"\n", row->key,
			 default_of(row));
		expect_in_page(line);
	}
}

/* A row of the table under "Every resource": each column is as wide as its heading. */
static void expect_defaults_of_type(enum resource_type type)
{
	const struct setting *rows = config_resource_settings[type].rows;
	char line[128];
	int column = 12, used = snprintf(line, sizeof(line), "%s", config_resource_type_name(type));

	for (unsigned i = 0; i < SETTINGS_OF_EVERY_RESOURCE; i++) {
		if (!default_of(&rows[i]))
			continue;
		used += snprintf(line + used, sizeof(line) - (size_t)used, "%*s%s", column - used,
				 "", default_of(&rows[i]));
		column += (int)strlen(rows[i].key) + 2;
	}
	snprintf(line + used, sizeof(line) - (size_t)used, "\n");
	expect_in_page(line);
	expect_defaults(rows + SETTINGS_OF_EVERY_RESOURCE);
}

static void each_default_stands_beside_its_setting(void **state)
{
	(void)state;
	expect_defaults(config_service_settings.rows);
	expect_defaults(config_restart_settings.rows);
	for (enum resource_type type = 0; type < RESOURCE_TYPES; type++)
		expect_defaults_of_type(type);
	expect_defaults(config_fencing_settings.rows);
	expect_defaults(config_root_settings.rows);
	expect_defaults(config_watchdog_settings.rows);
	expect_defaults(config_alert_settings.rows);
}

static void the_manual_lists_the_limits_and_defaults(void **state)
{
	(void)state;
	add_rows("", config_service_settings.rows);
	add_rows("restart.", config_restart_settings.rows);
	add_common_rows();
	for (enum resource_type type = 0; type < RESOURCE_TYPES; type++) {
		char group[CONFIG_NAME_SIZE];

		snprintf(group, sizeof(group), "%s.", config_resource_type_name(type));
		add_rows(group, config_resource_settings[type].rows + SETTINGS_OF_EVERY_RESOURCE);
	}
	add_rows("fencing.", config_fencing_settings.rows);
	add_rows("", config_root_settings.rows);
	add_rows("watchdog.", config_watchdog_settings.rows);
	add_rows("alerts.", config_alert_settings.rows);
	add(".fi\n");
	expect_in_page(list);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_manual_lists_the_limits_and_defaults),
		cmocka_unit_test(each_default_stands_beside_its_setting),
	};

	return cmocka_run_group_tests(tests, read_page, NULL);
}
