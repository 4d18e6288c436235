/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "version.h"

#include <stdio.h>

void version_print(const char *program, const struct version *version)
{
	printf("%s %s (protocol %d%s%s)\n", program, version->number, version->protocol,
	       version->commit ? ", commit " : "", version->commit ? version->commit : "");
}
