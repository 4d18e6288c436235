/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent.h"

#include <ctype.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>
#include <unistd.h>

#include "agent_advice.h"
#include "agent_input.h"
#include "agent_kind.h"
#include "clocks.h"
#include "config.h"
#include "program.h"
#include "redact.h"
#include "text.h"

enum {
	OUTPUT_TAIL_SIZE = 300, /* the end of an agent's output is the most useful part */
	RETRY_MS = 1000,

	/* Exit codes. */
	STATUS_ON = 0,
	FAILED = 1,
	STATUS_OFF = 2,
};

/* ---- an agent's output ----------------------------------------------------------------------- */

enum { AGENT_OUTPUT_SIZE = 8192 };

static void hide_secrets(const struct fencing_config *fencing, char *output)
{
	bool cut = strlen(output) == AGENT_OUTPUT_SIZE - 1;
	size_t length;

	redact_fencing(fencing, output);
	length = strlen(output);
	if (cut) /* a truncated secret at the end would not have been found */
		output[length > CONFIG_PATH_SIZE ? length - CONFIG_PATH_SIZE : 0] = '\0';
}

/* A Python warning or traceback: a heading, and the indented lines below it. */
static bool is_python_noise(const char *line, bool below)
{
	return (below && isspace((unsigned char)line[0])) || strstr(line, "Warning: ") ||
	       strncmp(line, "Traceback (", 11) == 0;
}

/* Strips the prefix of the fence-agents package, as in "2026-12-22 06:13:34,713 ERROR: Failed:
 * ". */
static const char *message_of(const char *line)
{
	static const char *const labels[] = {"ERROR:", "WARNING:", "root:", " ", "Failed: "};
	const char *message = line + strspn(line, "0123456789-:, ");

	if (strncmp(message, labels[0], 6) != 0 && strncmp(message, labels[1], 8) != 0)
		return line;
	for (size_t i = 0; i < sizeof(labels) / sizeof(labels[0]); i++)
		if (strncmp(message, labels[i], strlen(labels[i])) == 0)
			message += strlen(labels[i]);
	return message;
}

/* Turns the text into one line of printable characters. */
static void flatten(char *output)
{
	char *to = output;

	for (const char *from = output; *from; from++) {
		if (isgraph((unsigned char)*from))
			*to++ = *from;
		else if (to > output && to[-1] != ' ')
			*to++ = ' ';
	}
	while (to > output && to[-1] == ' ')
		to--;
	*to = '\0';
}

/*
 * Reduces the output to one line, without the secrets from the options and without noise such as
 * Python warnings.
 */
static void tidy_output(const struct fencing_config *fencing, char output[AGENT_OUTPUT_SIZE])
{
	char raw[AGENT_OUTPUT_SIZE], *rest = raw, *line;
	const char *before = "";
	bool below = false;

	hide_secrets(fencing, output);
	strcpy(raw, output);
	output[0] = '\0';
	while ((line = strsep(&rest, "\n")) != NULL) {
		const char *message = message_of(line);

		below = is_python_noise(line, below);
		if (below || line[strspn(line, " \t\r")] == '\0' || strcmp(message, before) == 0 ||
		    strcmp(message, "Please use '-h' for usage") == 0)
			continue;
		text_join(output, AGENT_OUTPUT_SIZE, "; ", "%s", message);
		before = message;
	}
	flatten(output);
}

/*
 * Whether a tidied line confirms that the machine is off. The exit code is not enough: 2 means
 * "off", but some agents, Python and shells also exit with 2 for bad arguments or files. They print
 * an error then, so an agent without output is believed.
 */
static bool output_says_off(const char *line)
{
	size_t length = strlen(line);

	if (length < 3)
		return length == 0;
	return strcasecmp(line + length - 3, "off") == 0 &&
	       (length == 3 || strchr(" :=", line[length - 4])) && !strcasestr(line, "usage");
}

/* ---- one call ------------------------------------------------------------------------------- */

/* Appends as much of the end of the output as fits. */
static void append_output_tail(const char *output, char *text, size_t text_size)
{
	size_t used = strlen(text), length = strlen(output);
	size_t room = text_size > used + 3 ? text_size - used - 3 : 0;

	if (room > OUTPUT_TAIL_SIZE)
		room = OUTPUT_TAIL_SIZE;
	if (length > 0 && room > 0)
		snprintf(text + used, text_size - used, ": %s",
			 output + (length > room ? length - room : 0));
}

static void describe(const struct fencing_config *fencing, const char *action, int result,
		     const char *output, char *text, size_t text_size)
{
	char how[96];

	if (result == PROGRAM_NOT_FOUND) {
		snprintf(text, text_size, "%s %s", fencing->agent, agent_kind_missing);
		return;
	}
	if (result == PROGRAM_TIMEOUT)
		snprintf(how, sizeof(how), "timed out after %u s and was killed",
			 fencing->timeout_ms / 1000);
	else if (result == PROGRAM_KILLED)
		snprintf(how, sizeof(how), "was killed by a signal");
	else if (result < 0)
		snprintf(how, sizeof(how), "could not be started");
	else if (result == STATUS_OFF && output[0] && strcmp(action, "status") == 0)
		snprintf(how, sizeof(how), "returned exit code %d but did not report 'off'",
			 result);
	else if (output[0])
		snprintf(how, sizeof(how), "failed");
	else
		snprintf(how, sizeof(how), "failed with exit code %d and no output", result);
	snprintf(text, text_size, "%s %s for %s %s", fencing->agent, action, fencing->node, how);
	append_output_tail(output, text, text_size);
}

/* Runs in the agent's process before exec. It writes and then reads, agent_stop() does the reverse:
   so either the agent is killed, or it does not start. */
static int announce(void *data)
{
	struct agent_stop *stop = data;

	stop->group = getpid();
	return stop->requested ? -1 : 0;
}

void agent_stop(struct agent_stop *stop)
{
	pid_t group;

	stop->requested = true;
	group = stop->group;
	if (group > 0)
		kill(-group, SIGKILL);
}

/* Runs the agent. Returns its exit code or a code of program.h. text describes a failure. */
static int call(const struct fencing_config *fencing, const char *action, uint64_t timeout_ms,
		struct agent_stop *stop, char output[AGENT_OUTPUT_SIZE], char *text,
		size_t text_size)
{
	char input[AGENT_INPUT_SIZE];
	const char *argv[] = {fencing->agent, NULL};
	const struct program program = {
		.argv = argv,
		.input = input,
		.timeout_ms = (uint32_t)timeout_ms,
		.prepare = stop ? announce : NULL,
		.data = stop,
		.output = output,
		.output_size = AGENT_OUTPUT_SIZE,
	};
	int result;

	if (agent_input_write(fencing, action, input, text, text_size) != 0)
		return PROGRAM_ERROR;
	result = program_run(&program);
	if (stop)
		stop->group = 0;
	explicit_bzero(input, sizeof(input));
	tidy_output(fencing, output);
	describe(fencing, action, result, output, text, text_size);
	return result == STATUS_OFF && !output_says_off(output) ? FAILED : result;
}

/* ---- on, off, reboot and status ------------------------------------------------------------- */

/* The power goes off some time after the agent's `off`, and some BMCs do not answer meanwhile. */
static bool wait_for_off(const struct fencing_config *fencing, struct agent_stop *stop, char *text,
			 size_t text_size)
{
	uint64_t deadline_ms = monotonic_ms() + fencing->timeout_ms;
	char output[AGENT_OUTPUT_SIZE];

	do {
		uint64_t now_ms = monotonic_ms(); /* may be late, if this process was held up */
		uint64_t left_ms =
			deadline_ms > now_ms + RETRY_MS ? deadline_ms - now_ms : RETRY_MS;
		int result = call(fencing, "status", left_ms, stop, output, text, text_size);

		if (result == STATUS_OFF)
			return true;
		if (result == PROGRAM_NOT_FOUND || result == PROGRAM_TIMEOUT ||
		    (stop && stop->requested))
			return false;
		if (result == STATUS_ON)
			snprintf(text, text_size,
				 "%s off for %s succeeded, but the power status was still on after "
				 "%u s",
				 fencing->agent, fencing->node, fencing->timeout_ms / 1000);
		nanosleep(&(struct timespec){.tv_sec = RETRY_MS / 1000}, NULL);
	} while (monotonic_ms() + RETRY_MS < deadline_ms);
	return false;
}

/* Runs the action, unless until_ms has passed. */
static enum agent_result run_action(const struct fencing_config *fencing, const char *action,
				    uint64_t until_ms, struct agent_stop *stop, char *text,
				    size_t text_size)
{
	uint64_t now_ms = monotonic_ms();
	bool hurried = until_ms != 0 && until_ms < now_ms + fencing->timeout_ms;
	char output[AGENT_OUTPUT_SIZE];
	int result = PROGRAM_TIMEOUT;

	if (!hurried || now_ms < until_ms)
		result = call(fencing, action, hurried ? until_ms - now_ms : fencing->timeout_ms,
			      stop, output, text, text_size);
	if (hurried && result == PROGRAM_TIMEOUT)
		snprintf(text, text_size,
			 "%s %s for %s was aborted at the deadline set by fencing_delay",
			 fencing->agent, action, fencing->node);
	if (result != 0) {
		const char *advice = agent_advice(fencing, text);

		if (advice)
			text_append(text, text_size, ". %s", advice);
		return AGENT_FAILED;
	}
	if (strstr(output, "Success: Already OFF"))
		return AGENT_WAS_OFF;
	return strstr(output, "Success: Powered OFF") ? AGENT_POWERED_OFF : AGENT_SUCCEEDED;
}

static enum agent_result confirm_off(const struct fencing_config *fencing, uint64_t until_ms,
				     struct agent_stop *stop, char *text, size_t text_size)
{
	size_t used;

	snprintf(text, text_size, "the fence device may not know %s: status reports off, but ",
		 fencing->node);
	used = strlen(text);
	return run_action(fencing, "off", until_ms, stop, text + used, text_size - used);
}

enum agent_result agent_fence(const struct fencing_config *fencing, enum agent_action action,
			      uint64_t until_ms, struct agent_stop *stop, char *text,
			      size_t text_size)
{
	static const char *const names[] = {"on", "off", "reboot"};
	static const char *const done[] = {"powered on", "off", "rebooted", "off"};
	enum agent_result result =
		action == AGENT_CONFIRM_OFF
			? confirm_off(fencing, until_ms, stop, text, text_size)
			: run_action(fencing, names[action], until_ms, stop, text, text_size);

	if (result == AGENT_FAILED ||
	    (action == AGENT_OFF && !wait_for_off(fencing, stop, text, text_size)))
		return AGENT_FAILED;
	snprintf(text, text_size, "%s: %s is %s", fencing->agent, fencing->node, done[action]);
	return result;
}

int agent_status(const struct fencing_config *fencing, char *text, size_t text_size)
{
	return agent_stoppable_status(fencing, NULL, text, text_size);
}

int agent_stoppable_status(const struct fencing_config *fencing, struct agent_stop *stop,
			   char *text, size_t text_size)
{
	char output[AGENT_OUTPUT_SIZE];
	int result = call(fencing, "status", fencing->timeout_ms, stop, output, text, text_size);

	if (result != STATUS_ON && result != STATUS_OFF)
		return -1;
	snprintf(text, text_size, "%s: %s is %s", fencing->agent, fencing->node,
		 result == STATUS_ON ? "on" : "off");
	return result == STATUS_ON;
}
