/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "report_parts.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "config_files.h"
#include "config_list.h"
#include "config_shown.h"
#include "helper_program.h"
#include "program.h"
#include "report_redact.h"
#include "text.h"

enum {
	PART_MS = 25 * 1000,
	PART_SIZE = 2 * 1024 * 1024, /* of a longer one the end is kept */
	NOTE_SIZE = 64,
};

/* In a script, $0 is zcsmgr. */
const struct report_part report_parts[] = {
	{"status.txt", "`zcsmgr status` and `zcsmgr why`", "\"$0\" status; echo; \"$0\" why",
	 REPORT_TEXT},
	{"status.json", "the status as JSON", "\"$0\" status --json", REPORT_JSON},
	{"history.txt", "the event log of zcsmgr", "\"$0\" history --all", REPORT_EVENTS},
	{"check.txt", "the findings of `zcsmgr check`", "\"$0\" check --all", REPORT_TEXT},
	{"zcsmgr.conf", "without comments, redacted", NULL, REPORT_CONFIGURATION},
	{"corosync.conf", "Corosync's configuration, redacted", "cat " CONFIG_LIST_COROSYNC,
	 REPORT_CONFIGURATION},
	{"drbd.conf", "DRBD's configuration, redacted", "drbdadm dump", REPORT_CONFIGURATION},
	{"drbd.txt", "DRBD's status", "cat /proc/drbd; drbdsetup status --verbose --statistics",
	 REPORT_TEXT},
	{"corosync.txt", "Corosync's quorum and link status",
	 "corosync-quorumtool -s; corosync-cfgtool -s", REPORT_TEXT},
	{"system.txt", "versions, memory, disks, mounts, addresses",
	 "\"$0\" version; corosync -v; drbdadm --version; uname -a; cat /etc/os-release; uptime; "
	 "free -m; df -h; cat /proc/mounts; ip -brief address",
	 REPORT_MOUNTS},
	{"log.txt", "the last 5000 lines of zcsmgr, Corosync and the kernel in the system log",
	 "journalctl --no-pager -o short-iso -n 5000 _TRANSPORT=kernel + "
	 "_SYSTEMD_UNIT=zcsmgr.service + _SYSTEMD_UNIT=corosync.service || "
	 "grep -hE ' (kernel|zcsmgrd?|corosync)[[::]' /var/log/messages /var/log/syslog | "
	 "tail -n 5000; tail -v -n 1000 /var/log/corosync/corosync.log 2>/dev/null",
	 REPORT_TEXT},
	{NULL, NULL, NULL, REPORT_TEXT},
};

static void run_script(const struct report_part *part, char *text)
{
	char zcsmgr[PATH_MAX];
	const char *const argv[] = {"sh", "-c", part->script, zcsmgr, NULL};
	const struct program program = {.argv = argv,
					.timeout_ms = PART_MS,
					.output = text,
					.output_size = PART_SIZE,
					.keep_end = true};

	program_beside("zcsmgr", zcsmgr, sizeof(zcsmgr));
	/* The error messages of a failing command become part of the report. */
	if (program_run(&program) == PROGRAM_TIMEOUT)
		text_append(text, PART_SIZE + NOTE_SIZE,
			    "\n(the command timed out and was killed)\n");
}

/* Overwrites the text. The result is to be freed; NULL: no memory. */
static char *redact(const struct report_part *part, char *text)
{
	json_auto_t *secrets = json_object();

	if (!part->script)
		return config_shown_text(CONFIG_LIST_ZCSMGR, text, strlen(text), secrets);
	free(config_shown(CONFIG_LIST_ZCSMGR, secrets));
	return report_redact(part->kind, secrets, text);
}

static const struct report_part *find_part(const char *name)
{
	const struct report_part *part = report_parts;

	while (part->name && strcmp(part->name, name) != 0)
		part++;
	return part->name ? part : NULL;
}

/* Frees the text. */
static json_t *answer_with(char *text)
{
	json_t *answer = json_pack("{s:b, s:o}", "redacted", true, "content",
				   config_files_hex(text ? text : "", text ? strlen(text) : 0));

	free(text);
	return answer;
}

json_t *report_part_make(const char *name)
{
	const struct report_part *part = find_part(name);
	char *text, *shown = NULL;

	if (!part)
		return json_object();
	if (!part->script) {
		json_auto_t *secrets = json_object();

		return answer_with(config_shown(CONFIG_LIST_ZCSMGR, secrets));
	}
	text = calloc(1, PART_SIZE + NOTE_SIZE);
	if (text) {
		run_script(part, text);
		shown = redact(part, text);
	}
	free(text);
	return answer_with(shown);
}

json_t *report_part_redacted(const char *name, json_t *answer)
{
	const struct report_part *part = find_part(name);
	char *text, *shown;
	size_t size;

	if (json_is_true(json_object_get(answer, "redacted")))
		return answer;
	text = config_files_content(answer, &size);
	shown = text && part ? redact(part, text) : NULL;
	free(text);
	json_decref(answer);
	return answer_with(shown);
}
