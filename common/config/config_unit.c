/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_unit.h"

#include <string.h>

static const struct {
	const char *suffix;
	const char *why; /* the kind is refused, and the fix; NULL: allowed */
} kinds[] = {
	{".service", NULL},
	{".target", NULL},
	{".socket", "a socket unit only activates a service; name that service"},
	{".timer", "stopping a timer does not stop the service that it started; name a service"},
	{".path", "a path unit only activates a service; name that service"},
	{".mount", "use { type = \"filesystem\"; ... } for a mount"},
	{".automount", "use { type = \"filesystem\"; ... } for a mount"},
	{".swap", "swap space cannot fail over; name a service or a target"},
	{".device", "a device cannot be started; name a service or a target"},
	{".slice", "a slice only groups processes; name a service or a target"},
	{".scope", "systemd cannot start a scope; name a service or a target"},
};

static int check_kind(struct reader *reader, const config_setting_t *setting, const char *unit,
		      const char **suffix)
{
	const char *dot = strrchr(unit, '.');

	*suffix = NULL;
	for (size_t i = 0; dot && i < sizeof(kinds) / sizeof(kinds[0]); i++) {
		if (strcmp(dot, kinds[i].suffix) != 0)
			continue;
		*suffix = kinds[i].suffix;
		if (kinds[i].why)
			return reader_fail(reader, setting, "'unit' is '%s'; %s", unit,
					   kinds[i].why);
	}
	return 0;
}

int config_unit_read(struct reader *reader, const config_setting_t *setting, char *unit,
		     size_t size)
{
	const char *suffix, *at;

	if (reader_name_with(reader, setting, unit, size, "-.:@\\") != 0 ||
	    check_kind(reader, setting, unit, &suffix) != 0)
		return -1;
	if (!suffix) {
		suffix = kinds[0].suffix;
		if (strlen(unit) + strlen(suffix) >= size)
			return reader_fail(reader, setting,
					   "'unit' is too long; at most %zu bytes are allowed, "
					   "with \"%s\" at its end",
					   size - 1, suffix);
		strcat(unit, suffix);
	}
	at = strchr(unit, '@');
	if (at && strcmp(at + 1, suffix) == 0)
		return reader_fail(reader, setting,
				   "'unit' is the template '%s'; name an instance of it, such as "
				   "\"%.*s@main%s\"",
				   unit, (int)(at - unit), unit, suffix);
	return 0;
}
