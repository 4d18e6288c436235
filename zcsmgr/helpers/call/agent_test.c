/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "agent.h"
#include "agent_kind.h"
#include "call.h"
#include "topology.h"

struct answers {
	uint64_t on, off, failed; /* sets of agents */
	char texts[CONFIG_FENCING][CALL_TEXT_SIZE];
};

static void ask_agents(const struct task *task, struct answers *answers)
{
	for (unsigned i = 0; i < task->config->fencing_count; i++) {
		const struct fencing_config *fencing = &task->config->fencing[i];
		const char *flaw = agent_kind_flaw(fencing->agent);
		int status = -1;

		if (!agent_kind_is_testable(fencing, task->target))
			continue;
		if (flaw)
			snprintf(answers->texts[i], sizeof(answers->texts[i]), "%s %s",
				 fencing->agent, flaw);
		else
			status =
				agent_status(fencing, answers->texts[i], sizeof(answers->texts[i]));
		if (status < 0)
			answers->failed |= topology_agent(i);
		else if (status == 0)
			answers->off |= topology_agent(i);
		else
			answers->on |= topology_agent(i);
	}
}

/*
 * Runs `status` on all agents of the node in sequence, with the options used for fencing. Sends a
 * line with those that report on and off, and returns the worst result. For an online node the
 * worst is "off", which may mean one of its power supplies. OUTCOME_PARTIAL: an agent fails, but at
 * least one fencing level works completely.
 */
enum outcome call_test_agents(const struct task *task, char text[CALL_TEXT_SIZE])
{
	const struct topology topology = topology_of(task->config, task->target);
	enum outcome outcome = OUTCOME_UP;
	char line[40];
	struct answers answers = {0};
	uint64_t off, worst = 0;

	ask_agents(task, &answers);
	off = topology_wrongly_off(&topology, answers.off);
	if (off != 0 && (task->in_contact || answers.failed == 0)) {
		outcome = OUTCOME_DOWN;
		worst = off;
	} else if (answers.failed != 0) {
		outcome = topology_can_fence(&topology, ~answers.failed) ? OUTCOME_PARTIAL
									 : OUTCOME_FAILED;
		worst = answers.failed;
	}
	if (worst != 0)
		memcpy(text, answers.texts[topology_first(worst)], CALL_TEXT_SIZE);
	snprintf(line, sizeof(line), "%" PRIx64 " %" PRIx64, answers.on, answers.off);
	process_send_text(PROCESS_FD, PROCESS_LINE, 0, line);
	return outcome;
}
