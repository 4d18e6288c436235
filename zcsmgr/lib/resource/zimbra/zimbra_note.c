/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_note.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "start_progress.h"

void zimbra_note(struct driver_context *context, const char *format, ...)
{
	char line[DRIVER_LINE] = START_PROGRESS_NOTE;
	va_list values;

	va_start(values, format);
	vsnprintf(line + strlen(line), sizeof(line) - strlen(line), format, values);
	va_end(values);
	if (context->tell_line)
		context->tell_line(context, line);
}
