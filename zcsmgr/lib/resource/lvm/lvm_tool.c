/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Calls LVM's commands. */
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "clocks.h"
#include "lvm.h"
#include "program.h"
#include "text.h"

enum {
	MARGIN_MS = 1000, /* reserved for reporting a failure */
	WORDS = 8,
};

int lvm_run(const struct driver_context *context, const char *const *argv, char output[LVM_OUTPUT])
{
	uint64_t left_ms = monotonic_left_ms(context->deadline_ms);

	left_ms -= MIN(left_ms / 5, MARGIN_MS);
	return program_read(argv, (uint32_t)left_ms, output, LVM_OUTPUT);
}

int lvm_scan(const struct lvm_group *group, const char *const *argv, char output[LVM_OUTPUT])
{
	/* Hints are this host's cache of which disks are physical volumes. A `vgextend` on another
	   node does not invalidate them. */
	char settings[CONFIG_PATH_SIZE + 128] = "devices/hints=\"none\"";
	const char *words[WORDS + 5] = {argv[0], "--config", settings};
	unsigned count = 3;

	/* Otherwise LVM looks for an unreadable DRBD device on other disks, finds the backing
	   device, and writes that into the devices file. */
	if (group->devices_file[0])
		text_append(settings, sizeof(settings), " devices/search_for_devnames=\"none\"");
	if (group->owner[0])
		text_append(settings, sizeof(settings), " local/extra_system_ids=[\"%s\"]",
			    group->owner);
	if (group->devices[0]) {
		words[count++] = "--devices";
		words[count++] = group->devices;
	}
	for (unsigned i = 1; argv[i]; i++) {
		assert(i < WORDS);
		words[count++] = argv[i];
	}
	return lvm_run(group->context, words, output);
}

bool lvm_setting(const struct driver_context *context, const char *name, char value[LVM_OUTPUT])
{
	const char *const argv[] = {"lvmconfig", "--type", "full", name, NULL};
	const char *key = strrchr(name, '/') + 1;
	char output[LVM_OUTPUT];
	const char *at;

	if (lvm_run(context, argv, output) != 0)
		return false;
	at = strstr(output, key);
	if (!at || at[strlen(key)] != '=')
		return false;
	at += strlen(key) + 1;
	snprintf(value, LVM_OUTPUT, "%.*s", (int)strcspn(at, "\n"), at);
	return true;
}

static bool is_warning(const char *line)
{
	static const char ignored_filter[] = "Please remove the lvm.conf";

	return strncmp(line, "WARNING", strlen("WARNING")) == 0 ||
	       strncmp(line, ignored_filter, strlen(ignored_filter)) == 0;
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
		if (*line && !is_warning(line))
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

bool lvm_field(const struct lvm_group *group, const char *field, char *value, size_t size)
{
	/* --foreign: also if the group belongs to another host. */
	const char *const argv[] = {"vgs",	 "--foreign", "--noheadings", "-o", field,
				    group->name, NULL};
	char output[LVM_OUTPUT], *last;

	value[0] = '\0';
	if (lvm_scan(group, argv, output) != 0)
		return false;
	/* Warnings come first. */
	if (output[0] && output[strlen(output) - 1] == '\n')
		output[strlen(output) - 1] = '\0';
	last = strrchr(output, '\n');
	take_word(last ? last + 1 : output, value, size);
	return true;
}

unsigned lvm_missing(const struct lvm_group *group, unsigned *total)
{
	char missing[16], all[16];

	if (!lvm_field(group, "vg_missing_pv_count", missing, sizeof(missing)) ||
	    strcmp(missing, "0") == 0 || !lvm_field(group, "pv_count", all, sizeof(all)))
		return 0;
	*total = (unsigned)strtoul(all, NULL, 10);
	return (unsigned)strtoul(missing, NULL, 10);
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
