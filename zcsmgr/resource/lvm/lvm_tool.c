/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Calls LVM's commands. */
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "clocks.h"
#include "lvm.h"
#include "program.h"

enum { MARGIN_MS = 1000 /* reserved for reporting a failure */ };

int lvm_run(const struct driver_context *context, const char *const *argv, char output[LVM_OUTPUT])
{
	uint64_t now_ms = monotonic_ms(), left_ms = MAX(context->deadline_ms, now_ms) - now_ms;

	left_ms -= MIN(left_ms / 5, MARGIN_MS);
	return program_read(argv, (uint32_t)left_ms, output, LVM_OUTPUT);
}

void lvm_error_message(int code, const char *output, char *text, size_t size)
{
	const char *line = output;
	size_t length;

	if (code == PROGRAM_NOT_FOUND) {
		snprintf(text, size, "the LVM tools are not installed; install lvm2");
		return;
	}
	if (code == PROGRAM_TIMEOUT) {
		snprintf(text, size, "LVM command timed out: a disk may be hung; see dmesg");
		return;
	}
	for (; *line; line += strcspn(line, "\n")) {
		line += strspn(line, " \n");
		if (*line && strncmp(line, "WARNING", strlen("WARNING")) != 0)
			break;
	}
	length = strcspn(line, "\n");
	if (length > 0 && line[length - 1] == '.')
		length--;
	if (length > 0)
		snprintf(text, size, "%.*s", (int)MIN(length, 160), line);
	else
		snprintf(text, size, "exit code %d and no message", code);
}

/* Takes the first word of a line. */
static void take_word(const char *from, char *value, size_t size)
{
	from += strspn(from, " \t");
	snprintf(value, size, "%.*s", (int)strcspn(from, " \t\n"), from);
}

bool lvm_field(const struct driver_context *context, const char *field, char *value, size_t size)
{
	/* --foreign: also if the group belongs to another host. */
	const char *const argv[] = {"vgs", "--foreign", "--noheadings",
				    "-o",  field,	context->resource->lvm.group,
				    NULL};
	char output[LVM_OUTPUT], *last;

	value[0] = '\0';
	if (lvm_run(context, argv, output) != 0)
		return false;
	/* Warnings come first. */
	if (output[0] && output[strlen(output) - 1] == '\n')
		output[strlen(output) - 1] = '\0';
	last = strrchr(output, '\n');
	take_word(last ? last + 1 : output, value, size);
	return true;
}

void lvm_system_id(const struct driver_context *context, char *value, size_t size)
{
	static const char *const argv[] = {"lvm", "systemid", NULL};
	static const char mark[] = "system ID:";
	char output[LVM_OUTPUT];
	const char *at;

	value[0] = '\0';
	if (lvm_run(context, argv, output) != 0)
		return;
	at = strstr(output, mark);
	if (at)
		take_word(at + strlen(mark), value, size);
}
