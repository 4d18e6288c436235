/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs a scenario, and checks its expectations and the promises. */
#include "scenario.h"

#include <stdio.h>

enum {
	LOOK_MS = 100,	  /* how often `until` checks its condition */
	ADVICE_STEPS = 8, /* of the operator in one `follow-advice`, at most */
};

static bool is_stopped(const struct sim *sim, const struct scenario *scenario, int service)
{
	for (int i = 0; i < (int)scenario->cluster.node_count; i++)
		for (unsigned j = 0; j < scenario->config->services[service].resource_count; j++)
			if (sim_is_up(sim, i, service, (int)j))
				return false;
	return true;
}

static bool is_active(struct sim *sim, const struct scenario *scenario, int service, int node)
{
	for (int i = 0; i < (int)scenario->cluster.node_count; i++)
		if ((node == CORE_NONE || node == i) && sim_is_active(sim, service, i))
			return true;
	return false;
}

static bool is_serving(struct sim *sim, const struct scenario *scenario, int service)
{
	return sim_is_writable(sim, service) && is_active(sim, scenario, service, CORE_NONE);
}

static bool has_reason(struct sim *sim, const struct scenario_condition *condition)
{
	const struct core_status *status = sim_status(sim, condition->node);

	for (unsigned i = 0; status && i < status->services[condition->service].why_count; i++)
		if (status->services[condition->service].why[i].code == condition->code)
			return true;
	return false;
}

static bool is_counted(uint64_t count, const struct scenario_condition *condition)
{
	return condition->times < 0 ? count > 0 : count == (uint64_t)condition->times;
}

static bool is_answered(const struct sim *sim, const struct scenario_condition *condition)
{
	struct core_reply reply;

	return sim_answer(sim, &reply) && (int)reply.result == condition->result &&
	       (condition->code == REASON_NONE || reply.reason.code == condition->code);
}

static bool is_so(struct sim *sim, const struct scenario *scenario,
		  const struct scenario_condition *condition)
{
	const struct core_status *status;

	switch (condition->what) {
	case WHAT_ACTIVE:
		return is_active(sim, scenario, condition->service, condition->node);
	case WHAT_BACK:
		return is_serving(sim, scenario, condition->service) ||
		       sim_is_excused(sim, condition->service);
	case WHAT_IN_SYNC:
		return sim_is_in_sync(sim, condition->service);
	case WHAT_COMPLETE:
		return sim_is_complete(sim, condition->service);
	case WHAT_WRITABLE:
		return sim_is_writable(sim, condition->service);
	case WHAT_STOPPED:
		return is_stopped(sim, scenario, condition->service);
	case WHAT_UP:
		return sim_is_up(sim, condition->node, condition->service, condition->resource);
	case WHAT_POWER:
		return sim_is_on(sim, condition->node);
	case WHAT_SAW:
		return is_counted(sim_saw(sim, condition->node, condition->code), condition);
	case WHAT_WHY:
		return has_reason(sim, condition);
	case WHAT_ANSWER:
		return is_answered(sim, condition);
	case WHAT_STARTS:
		return is_counted(
			sim_starts(sim, condition->node, condition->service, condition->resource),
			condition);
	case WHAT_SPLIT:
		return sim_is_split(sim, condition->service);
	case WHAT_CURRENT:
		status = sim_status(sim, condition->node);
		return status && status->services[condition->service].current[condition->node];
	}
	return false;
}

static bool holds(struct sim *sim, const struct scenario *scenario,
		  const struct scenario_condition *condition)
{
	return is_so(sim, scenario, condition) != condition->negated;
}

/* An excuse counts only at the end of the wait. */
static bool has_come(struct sim *sim, const struct scenario *scenario,
		     const struct scenario_condition *condition)
{
	if (condition->what == WHAT_BACK)
		return is_serving(sim, scenario, condition->service) != condition->negated;
	return holds(sim, scenario, condition);
}

static void run_until(struct sim *sim, const struct scenario *scenario,
		      const struct scenario_statement *statement)
{
	uint64_t end_ms = sim_now(sim) + statement->within_ms;

	while (sim_now(sim) < end_ms && !has_come(sim, scenario, &statement->condition) &&
	       !sim_violation(sim)->found)
		sim_run(sim, sim_now(sim) + LOOK_MS);
}

/* Before each step the cluster gets the whole time to recover by itself. */
static void follow_advice(struct sim *sim, const struct scenario *scenario,
			  const struct scenario_statement *statement)
{
	run_until(sim, scenario, statement);
	for (unsigned i = 0; i < ADVICE_STEPS; i++) {
		if (has_come(sim, scenario, &statement->condition) || sim_violation(sim)->found)
			return;
		sim_follow_advice(sim, statement->condition.service);
		run_until(sim, scenario, statement);
	}
}

static bool wait_for(struct sim *sim, const struct scenario_statement *statement,
		     struct scenario_error *error)
{
	struct sim_trigger trigger = {.code = statement->condition.code,
				      .node = statement->condition.node,
				      .times = (unsigned)statement->condition.times,
				      .delay_ms = statement->within_ms,
				      .action = statement->action};

	if (sim_when(sim, &trigger))
		return true;
	snprintf(error->text, sizeof(error->text),
		 "line %u: too many `when` statements are pending", statement->line);
	return false;
}

static const char *goal_of(const struct scenario_condition *condition)
{
	switch (condition->what) {
	case WHAT_COMPLETE:
		return "complete";
	case WHAT_IN_SYNC:
		return "in sync";
	case WHAT_ACTIVE:
		return "active";
	default:
		return "writable";
	}
}

static bool obey(struct sim *sim, const struct scenario *scenario,
		 const struct scenario_statement *statement, struct scenario_error *error)
{
	uint64_t at_ms = statement->at_ms + (statement->relative ? sim_now(sim) : 0);

	if (at_ms > sim_now(sim))
		sim_run(sim, at_ms);
	switch (statement->kind) {
	case STATEMENT_ACT:
		sim_act(sim, &statement->action);
		sim_await_preflight(sim);
		return true;
	case STATEMENT_WHEN:
		return wait_for(sim, statement, error);
	case STATEMENT_MEND:
		if (statement->action.flag)
			sim_repair(sim, statement->action.node);
		else
			sim_mend(sim, statement->action.node);
		sim_look_for_outdated(sim);
		return true;
	case STATEMENT_RUN:
		return true;
	case STATEMENT_WHY:
		sim_explain(sim, statement->condition.service);
		return true;
	case STATEMENT_UNTIL:
		run_until(sim, scenario, statement);
		break;
	case STATEMENT_ADVICE:
		follow_advice(sim, scenario, statement);
		break;
	case STATEMENT_EXPECT:
		break;
	}
	if (holds(sim, scenario, &statement->condition) || sim_violation(sim)->found)
		return true;
	sim_explain(sim, statement->condition.service);
	if (statement->line == 0 && statement->condition.node != CORE_NONE)
		snprintf(error->text, sizeof(error->text),
			 "L3 is broken: a harmless fault interrupted %s",
			 scenario->config->services[statement->condition.service].name);
	else if (statement->line == 0)
		snprintf(error->text, sizeof(error->text),
			 "L1 is broken: %s is not %s %llu s after all faults were repaired",
			 scenario->config->services[statement->condition.service].name,
			 goal_of(&statement->condition),
			 (unsigned long long)statement->within_ms / 1000);
	else
		snprintf(error->text, sizeof(error->text),
			 "line %u: expectation not met at %llu.%03llu s", statement->line,
			 (unsigned long long)sim_now(sim) / 1000,
			 (unsigned long long)sim_now(sim) % 1000);
	return false;
}

/* A fault may move every service, and a service with failback also back again. */
static uint64_t allowed_moves(const struct config *config)
{
	uint64_t moves = 0;

	for (unsigned i = 0; i < config->service_count; i++)
		moves += config->services[i].failback ? 2 : 1;
	return moves;
}

static void count_if_one_is_dead(struct sim *sim, const struct scenario *scenario,
				 struct sim_numbers *numbers)
{
	for (int i = 0; i < (int)scenario->cluster.node_count; i++)
		if (!sim_is_on(sim, i))
			numbers->one_dead = numbers->one_dead_and_up = 1;
	for (int i = 0; i < (int)scenario->config->service_count; i++)
		if (!is_serving(sim, scenario, i))
			numbers->one_dead_and_up = 0;
}

bool scenario_run(const struct scenario *scenario, void *story, bool all,
		  struct sim_coverage *coverage, struct sim_numbers *result,
		  struct scenario_error *error)
{
	struct sim *sim = sim_new(&scenario->cluster, scenario->config, scenario->seed);
	const struct sim_violation *violation;
	struct sim_numbers numbers;
	uint64_t waited_ms = 0;
	bool good = true;

	error->text[0] = '\0';
	if (!sim) {
		snprintf(error->text, sizeof(error->text), "out of memory");
		return false;
	}
	violation = sim_violation(sim);
	sim_tell(sim, story, all);
	sim_cover(sim, coverage);
	for (unsigned i = 0; good && !violation->found && i < scenario->count; i++) {
		uint64_t began_ms = sim_now(sim);

		good = obey(sim, scenario, &scenario->statements[i], error);
		if (scenario->statements[i].kind == STATEMENT_UNTIL)
			waited_ms = sim_now(sim) - began_ms;
	}
	sim_numbers(sim, &numbers);
	numbers.waited_ms = waited_ms;
	if (good && !violation->found)
		count_if_one_is_dead(sim, scenario, &numbers);
	if (result)
		*result = numbers;
	if (good && !violation->found &&
	    numbers.moves > allowed_moves(scenario->config) * (numbers.faults + numbers.commands)) {
		snprintf(error->text, sizeof(error->text),
			 "L2 is broken: %llu changes of the active node after %llu faults and "
			 "commands",
			 (unsigned long long)numbers.moves,
			 (unsigned long long)(numbers.faults + numbers.commands));
		good = false;
	}
	if (violation->found) {
		snprintf(error->text, sizeof(error->text), "%s is broken at %llu.%03llu s: %s",
			 violation->promise, (unsigned long long)violation->at_ms / 1000,
			 (unsigned long long)violation->at_ms % 1000, violation->text);
		good = false;
	}
	sim_free(sim);
	return good;
}
