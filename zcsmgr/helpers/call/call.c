/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "call.h"

#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "alert.h"
#include "clocks.h"
#include "control.h"
#include "findings.h"
#include "helper_program.h"
#include "levels.h"
#include "program.h"

enum {
	/* The service starts here as soon as a fenced node is off, and needs the CPU more than the
	   agent does. This process waits, not the daemon, so that the power-on also happens if the
	   daemon exits. */
	POWER_ON_DELAY_MS = 3000,
	PIECE_SIZE = 500,
};

/* ---- fence agents --------------------------------------------------------------------------- */

static void send_change(void *unused, const char *line)
{
	(void)unused;
	process_send_text(PROCESS_FD, PROCESS_LINE, 0, line);
}

static bool has_reboot_agent(const struct config *config, const char *node)
{
	for (unsigned i = 0; i < config->fencing_count; i++)
		if (config->fencing[i].reboot && strcmp(config->fencing[i].node, node) == 0)
			return true;
	return false;
}

static enum outcome call_agents(const struct task *task, char text[CALL_TEXT_SIZE])
{
	struct agent_memory memory = task->memory;
	enum levels_state state;

	memory.send = send_change;
	if (task->kind == TASK_POWER_ON) {
		sleep_ms(POWER_ON_DELAY_MS);
		state = levels_on(task->config, task->target, &memory, text, CALL_TEXT_SIZE);
		if (state == LEVELS_UNKNOWN)
			return OUTCOME_FAILED;
		return state == LEVELS_ON ? OUTCOME_OK : OUTCOME_DOWN;
	}
	process_hurry();
	if (task->kind == TASK_POWER_OFF)
		return levels_off(task->config, task->target, &memory, task->until_ms, text,
				  CALL_TEXT_SIZE)
			       ? OUTCOME_OK
			       : OUTCOME_FAILED;
	state = levels_ask(task->config, task->target, &memory, text, CALL_TEXT_SIZE);
	/* With a reboot-only agent, an unknown status counts as on. */
	if (state == LEVELS_UNKNOWN)
		return has_reboot_agent(task->config, task->target) ? OUTCOME_UP : OUTCOME_FAILED;
	return state == LEVELS_OFF ? OUTCOME_DOWN : OUTCOME_UP;
}

/* ---- other programs ------------------------------------------------------------------------- */

static enum outcome call_alert(const struct task *task, char text[CALL_TEXT_SIZE])
{
	bool delivered;

	setpriority(PRIO_PROCESS, 0, 5); /* a service may be starting */
	delivered = alert_run(task->target, task->input, ALERT_TIMEOUT_MS, text, CALL_TEXT_SIZE);
	/* A hook's output may contain secrets. Only `zcsmgr alert-test` shows it. */
	text[delivered ? 0 : strcspn(text, ":")] = '\0';
	return delivered ? OUTCOME_OK : OUTCOME_FAILED;
}

/* The output is one line of ASCII, so it can be split anywhere. */
static enum outcome call_check(const struct task *task, char text[CALL_TEXT_SIZE])
{
	/* A finding's JSON grows up to threefold when it is written in ASCII. */
	static char output[3 * CONTROL_LIST_SIZE];
	char path[PATH_MAX], piece[PIECE_SIZE + 1];
	const char *const host[] = {path, "host", task->target, "", task->node, NULL};
	const char *const comparison[] = {path, "--compare", NULL};
	const char *const dangers[] = {path, "--dangers", task->target, NULL};
	const struct program program = {
		.argv = task->kind == TASK_HOST_CHECK ? host
			: task->kind == TASK_DANGERS  ? dangers
						      : comparison,
		.input = task->input,
		.timeout_ms = CHECK_HOST_MS,
		.output = output,
		.output_size = sizeof(output),
	};
	int code;

	helper_program_path("zcsmgr-check", F_OK, path);
	code = program_run(&program);
	if (code == PROGRAM_TIMEOUT) { /* the daemon has the same limit, but may be late */
		snprintf(text, CALL_TEXT_SIZE, "timed out after %d s and was killed",
			 CHECK_HOST_MS / 1000);
		return OUTCOME_TIMEOUT;
	}
	if (code != 0) {
		snprintf(text, CALL_TEXT_SIZE, "%.400s %s", path,
			 code == PROGRAM_KILLED ? "was killed by a signal" : "has failed");
		return OUTCOME_FAILED;
	}
	for (const char *at = output; *at; at += strlen(piece)) {
		snprintf(piece, sizeof(piece), "%.*s", PIECE_SIZE, at);
		process_send_text(PROCESS_FD, PROCESS_LINE, 0, piece);
	}
	return OUTCOME_OK;
}

void call_serve(const struct task *task)
{
	char text[CALL_TEXT_SIZE] = "";
	enum outcome outcome;

	if (task->kind == TASK_AGENT_TEST)
		outcome = call_test_agents(task, text);
	else if (task_runs_fence_agents(task))
		outcome = call_agents(task, text);
	else if (task->kind == TASK_ALERT)
		outcome = call_alert(task, text);
	else
		outcome = call_check(task, text);
	process_send_text(PROCESS_FD, PROCESS_OUTCOME, (int)outcome, text);
}
