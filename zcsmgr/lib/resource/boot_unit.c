/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "boot_unit.h"

#include <ctype.h>
#include <glob.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "validate_inputs.h"

/* The name of the first file that matches; "" if there is none. */
static void find(const char *pattern, char *name, size_t size)
{
	glob_t files;

	name[0] = '\0';
	if (glob(pattern, GLOB_BRACE, NULL, &files) == 0)
		snprintf(name, size, "%s", strrchr(files.gl_pathv[0], '/') + 1);
	globfree(&files);
}

/* A unit that is masked does not start, whatever links there are. */
static bool is_masked(const char *unit)
{
	char path[320], target[16];
	ssize_t length;

	snprintf(path, sizeof(path), "/etc/systemd/system/%s", unit);
	length = readlink(path, target, sizeof(target));
	return length == (ssize_t)strlen("/dev/null") && memcmp(target, "/dev/null", 9) == 0;
}

static bool find_unit(const char *unit, char *command, size_t size)
{
	char pattern[320], name[256];

	snprintf(pattern, sizeof(pattern), "/etc/systemd/system/*.{wants,requires}/%s", unit);
	find(pattern, name, sizeof(name));
	if (!*name)
		return false;
	snprintf(command, size, "systemctl disable '%s'", name);
	return true;
}

static bool find_script(const char *unit, char *command, size_t size)
{
	static const struct {
		const char *links, *command, *argument;
	} systems[] = {
		{"/etc/rc.d/rc[2-5].d", "chkconfig", "off"},
		{"/etc/rc[2-5].d", "update-rc.d", "disable"},
	};
	int length = (int)strcspn(unit, ".");

	for (unsigned i = 0; i < 2 && strcmp(unit + length, ".service") == 0; i++) {
		char pattern[320], name[256];

		snprintf(pattern, sizeof(pattern), "%s/S[0-9][0-9]%.*s", systems[i].links, length,
			 unit);
		find(pattern, name, sizeof(name));
		if (!*name)
			continue;
		snprintf(command, size, "%s %s %s", systems[i].command, name + strlen("S00"),
			 systems[i].argument);
		return true;
	}
	return false;
}

bool boot_unit_find(const char *unit, char *command, size_t size)
{
	validate_inputs_add("/etc/systemd/system/*");
	validate_inputs_add("/etc/systemd/system/*.*/*");
	validate_inputs_add("/etc/rc[2-5].d/S*");
	validate_inputs_add("/etc/rc.d/rc[2-5].d/S*");
	command[0] = '\0';
	return !is_masked(unit) &&
	       (find_unit(unit, command, size) || find_script(unit, command, size));
}

void boot_unit_escape(const char *name, char *text, size_t size)
{
	size_t used = 0;

	for (name += *name == '/'; *name && used + sizeof("\\\\x2d") <= size; name++) {
		if (isalnum((unsigned char)*name) || strchr(":_.", *name))
			text[used++] = *name;
		else if (*name == '/')
			text[used++] = '-';
		else
			used += (size_t)snprintf(text + used, size - used, "\\\\x%02x",
						 (unsigned char)*name);
	}
	text[used] = '\0';
}
