/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_note.h"

#include <string.h>

#include "start_progress.h"
#include "text.h"

void zimbra_note(struct driver_context *context, const char *format, ...)
{
	char line[DRIVER_LINE] = START_PROGRESS_NOTE;

	text_format_arguments(line + strlen(line), sizeof(line) - strlen(line), format);
	if (context->tell_line)
		context->tell_line(context, line);
}
