/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "alert.h"

#include <ctype.h>
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "field.h"
#include "names.h"
#include "program.h"
#include "text.h"

/* "text" becomes ZCSMGR_TEXT. */
static void set_variable(const char *key, const json_t *value)
{
	char name[64] = "ZCSMGR_", *text = NULL;

	for (size_t at = strlen(name); *key && at + 1 < sizeof(name); at++)
		name[at] = (char)toupper((unsigned char)*key++);
	if (!json_is_string(value))
		text = json_dumps(value, JSON_ENCODE_ANY | JSON_REAL_PRECISION(13));
	setenv(name, text ? text : json_string_value(value), 1);
	free(text);
}

/* Returns the first event of the highest level, which is usually the cause of the others. */
static json_t *find_worst(const char *records, unsigned *count)
{
	json_t *worst = NULL;

	for (*count = 0; *records; records += strcspn(records, "\n") + 1) {
		json_t *record = json_loads(records, JSON_DISABLE_EOF_CHECK, NULL);

		(*count)++;
		if (worst && names_find_level(field_text(record, "level")) <=
				     names_find_level(field_text(worst, "level"))) {
			json_decref(record);
			continue;
		}
		json_decref(worst);
		worst = record;
	}
	return worst;
}

static void set_environment(const char *records)
{
	unsigned count;
	json_auto_t *worst = find_worst(records, &count);
	json_auto_t *number = json_integer(count);
	const char *key;
	json_t *value;

	json_object_foreach(worst, key, value)
		set_variable(key, value);
	set_variable("count", number);
}

static void describe_exit(int code, char *text, size_t size)
{
	static const char *const endings[] = {
		[-PROGRAM_NOT_FOUND] = "cannot be executed, or needs a program that is missing",
		[-PROGRAM_TIMEOUT] = "timed out and was killed (background processes count, too)",
		[-PROGRAM_KILLED] = "killed by a signal",
		[-PROGRAM_ERROR] = "cannot be started (out of processes or memory)",
	};

	if (code < 0)
		snprintf(text, size, "%s", endings[-code]);
	else if (code > 0)
		snprintf(text, size, "exit code %d", code);
}

/* A command may deliver in the background, and the daemon kills whatever a child leaves behind. So
   this process stays in between until all processes of the command have ended, and fails if one of
   them has. Returns only in the process that becomes the command. */
static int adopt_background(void *unused)
{
	int status, code = 0;
	pid_t command, ended;

	(void)unused;
	if (prctl(PR_SET_CHILD_SUBREAPER, 1) != 0)
		return -1;
	command = fork();
	if (command <= 0)
		return command;
	close(STDIN_FILENO);
	while ((ended = wait(&status)) > 0 || errno == EINTR) {
		if (ended == command && WIFSIGNALED(status))
			raise(SIGKILL);
		if (ended > 0 && code == 0 && WIFEXITED(status))
			code = WEXITSTATUS(status);
	}
	_exit(code);
}

bool alert_run(const char *command, const char *records, uint32_t timeout_ms, char *text,
	       size_t size)
{
	const char *const argv[] = {command, NULL};
	char output[400]; /* the end of the output, where errors usually are */
	const struct program program = {
		.argv = argv,
		.input = records,
		.timeout_ms = timeout_ms,
		.output = output,
		.output_size = sizeof(output),
		.keep_end = true,
		.prepare = adopt_background,
	};
	size_t length;
	int code;

	set_environment(records);
	code = program_run(&program);
	text[0] = '\0';
	describe_exit(code, text, size);
	length = strlen(output);
	while (length > 0 && isspace((unsigned char)output[length - 1]))
		length--;
	text_clean(output, sizeof(output), output, length);
	if (length > 0)
		text_join(text, size, ": ", "%s", output);
	return code == 0;
}
