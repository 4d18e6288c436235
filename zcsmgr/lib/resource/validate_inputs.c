/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "validate_inputs.h"

#include <limits.h>
#include <stddef.h>

#include "text.h"

void (*validate_inputs_sink)(const char *pattern);

void validate_inputs_add(const char *format, ...)
{
	char pattern[PATH_MAX];

	if (!validate_inputs_sink)
		return;
	text_format_arguments(pattern, sizeof(pattern), format);
	validate_inputs_sink(pattern);
}

void validate_inputs_add_unit(const char *unit)
{
	validate_inputs_add("/run/systemd/units/invocation:%s", unit);
}

void validate_inputs_unreadable(void)
{
	if (validate_inputs_sink)
		validate_inputs_sink(NULL);
}
