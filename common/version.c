/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "version.h"

#include <stdio.h>

void version_line(const char *program, const struct version *version, char line[VERSION_LINE_SIZE])
{
	snprintf(line, VERSION_LINE_SIZE, "%s %s (protocol %d%s%s)", program, version->number,
		 version->protocol, version->commit ? ", commit " : "",
		 version->commit ? version->commit : "");
}

void version_print(const char *program, const struct version *version)
{
	char line[VERSION_LINE_SIZE];

	version_line(program, version, line);
	puts(line);
}
