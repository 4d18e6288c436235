/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents.h"

#include <stdio.h>
#include <string.h>

#include "agent.h"
#include "agent_kind.h"
#include "clocks.h"
#include "driver.h"
#include "process.h"
#include "records.h"

enum {
	BUSY_MS = 1000, /* retry interval while the cluster is busy */
	FAILED_MS = 5 * 60 * 1000,
	HOUR_MS = 60 * 60 * 1000,
};

/* ---- the child ------------------------------------------------------------------------------- */

struct agent_test {
	const struct config *config;
	char node[CONFIG_NAME_SIZE]; /* a copy: the child does not have the daemon's memory */
	bool in_contact;
};

/* Many reboot-only agents have no `status` action. */
static bool is_testable(const struct fencing_config *fencing, const char *node)
{
	return strcmp(fencing->node, node) == 0 && !fencing->reboot;
}

/*
 * Runs `status` on all agents of the node in sequence, with the options used for fencing, and
 * reports the worst result. For an online node the worst is "off", which may mean one of its power
 * supplies. OUTCOME_PARTIAL: an agent fails, but at least one fencing level works completely.
 */
static void test_agents(int fd, void *data)
{
	const struct agent_test *agent_test = data;
	const struct config *config = agent_test->config;
	const int worst = agent_test->in_contact ? OUTCOME_DOWN : OUTCOME_FAILED;
	struct process_record record = {.kind = PROCESS_OUTCOME, .value = OUTCOME_UP};
	unsigned levels = 0, failing = 0; /* a bit for each level */
	char text[sizeof(record.text)];

	for (unsigned i = 0; i < config->fencing_count; i++) {
		const struct fencing_config *fencing = &config->fencing[i];
		const char *flaw = agent_kind_flaw(fencing->agent);
		int status = -1, outcome;

		if (strcmp(fencing->node, agent_test->node) == 0)
			levels |= 1U << fencing->level;
		if (!is_testable(fencing, agent_test->node))
			continue;
		if (flaw)
			snprintf(text, sizeof(text), "%s %s", fencing->agent, flaw);
		else
			status = agent_status(fencing, text, sizeof(text));
		if (status < 0)
			failing |= 1U << fencing->level;
		outcome = status == 0 ? OUTCOME_DOWN : OUTCOME_FAILED;
		if (status == 1 || record.value == worst ||
		    (record.value != OUTCOME_UP && outcome != worst))
			continue;
		record.value = outcome;
		memcpy(record.text, text, sizeof(text));
	}
	if (record.value == OUTCOME_FAILED && failing != levels)
		record.value = OUTCOME_PARTIAL;
	process_send(fd, &record);
}

/* ---- results -------------------------------------------------------------------------------- */

static enum reason_code problem_of(const struct agents *agents, uint32_t nodeid,
				   enum outcome outcome)
{
	if (outcome == OUTCOME_UP)
		return REASON_NONE;
	if (outcome == OUTCOME_DOWN)
		return membership_has(agents->membership, nodeid) ? REASON_AGENT_MISTAKEN
								  : REASON_NONE;
	/* Some BMCs are unreachable from their own host, which never needs them. */
	if (nodeid == agents->context->settings.nodeid)
		return REASON_NONE;
	return outcome == OUTCOME_PARTIAL ? REASON_AGENT_DEGRADED : REASON_AGENT_FAILS;
}

static void set_problem(struct agents *agents, unsigned index, enum reason_code trouble,
			const char *text)
{
	struct reason reason = {
		.code = trouble != REASON_NONE ? trouble : REASON_AGENT_WORKS,
		.service = CORE_NONE,
		.resource = CORE_NONE,
		.node = agents->nodeids[index],
	};

	if (agents->troubles[index] == trouble)
		return;
	agents->troubles[index] = trouble;
	records_note_reason(agents->context, &reason, text);
}

static void on_result(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	struct agents *agents = ((struct child_owners *)data)->agents;
	struct core_event tick = {.type = CORE_TICK};
	unsigned index = agents->index;
	enum reason_code trouble;

	if (id != agents->id)
		return; /* cancelled */
	trouble = problem_of(agents, agents->nodeids[index], outcome);
	/* The node may have just lost power. Retest when Corosync must have noticed. */
	agents->doubted = trouble == REASON_AGENT_MISTAKEN && !agents->doubted;
	if (agents->doubted) {
		agents->id = 0;
		agents->next_ms = monotonic_ms() + BUSY_MS +
				  2 * (uint64_t)(agents->context->settings.token_ms +
						 agents->context->settings.consensus_ms);
		return;
	}
	agents->answered[index] =
		trouble == REASON_NONE && (outcome == OUTCOME_UP || outcome == OUTCOME_DOWN);
	set_problem(agents, index, trouble, text);
	if (outcome == OUTCOME_STUCK)
		return; /* called again when the child has exited */
	agents->id = 0;
	agents->asked++;
	context_step(agents->context, &tick, NULL); /* starts the next test */
}

static const struct executor_caller caller = {.done = on_result};

/* ---- scheduling ----------------------------------------------------------------------------- */

static bool service_is_idle(const struct core_status *status,
			    const struct core_service_status *service)
{
	if (service->phase == PHASE_STOPPED)
		return service->stopped_by_operator || service->maintenance;
	for (unsigned i = 0; i < status->node_count; i++)
		if (status->nodes[i].nodeid == service->holder)
			return status->nodes[i].present && service->phase == PHASE_ACTIVE;
	return false;
}

/* Also false in the first moments of a failover, before any action has started. */
static bool cluster_is_idle(const struct agents *agents, const struct core_status *status)
{
	if (resources_are_fencing(agents->resources))
		return false;
	for (unsigned i = 0; i < status->service_count; i++)
		if (!service_is_idle(status, &status->services[i]))
			return false;
	return status->settled;
}

/* Total timeout of the node's agents; 0: none of them can be tested. */
static uint32_t limit_ms(const struct config *config, const char *node)
{
	uint32_t sum_ms = 0;

	for (unsigned i = 0; i < config->fencing_count; i++)
		if (is_testable(&config->fencing[i], node))
			sum_ms += config->fencing[i].timeout_ms + AGENT_STATUS_SLACK_MS;
	return sum_ms;
}

static bool start_test(struct agents *agents, unsigned index, uint32_t timeout_ms)
{
	struct agent_test agent_test = {
		.config = agents->context->config,
		.in_contact = membership_has(agents->membership,
					     agents->context->settings.nodes[index].nodeid),
	};
	uint64_t id = ++agents->last_id;

	memcpy(agent_test.node, agents->context->settings.nodes[index].name,
	       sizeof(agent_test.node));
	if (executor_call(agents->context->executor, &caller, id, "fence status", test_agents,
			  &agent_test, timeout_ms) != 0)
		return false;
	agents->id = id;
	agents->index = index;
	return true;
}

/* The pause between two rounds. */
static uint64_t pause_ms(const struct agents *agents)
{
	for (unsigned i = 0; i < agents->context->settings.node_count; i++)
		if (agents->troubles[i] != REASON_NONE)
			return FAILED_MS;
	return HOUR_MS;
}

/* Returns an index in the node list. Each daemon starts with its own node, so that daemons that
 * test at the same time, as after a reload, query different BMCs. Some BMCs allow only one
 * session. */
static unsigned node_in_turn(const struct agents *agents)
{
	const struct core_settings *settings = &agents->context->settings;
	int self = context_node_index(agents->context, settings->nodeid);

	return ((self != CORE_NONE ? (unsigned)self : 0) + agents->asked) % settings->node_count;
}

static void test_next_node(struct agents *agents)
{
	const struct core_settings *settings = &agents->context->settings;

	for (; agents->asked < settings->node_count; agents->asked++) {
		unsigned index = node_in_turn(agents);
		const struct core_node *node = &settings->nodes[index];
		uint32_t timeout_ms = limit_ms(agents->context->config, node->name);

		if (agents->nodeids[index] != node->nodeid || timeout_ms == 0) {
			agents->nodeids[index] = node->nodeid;
			agents->troubles[index] = REASON_NONE;
			agents->answered[index] = false;
		}
		if (timeout_ms == 0)
			continue;
		if (!start_test(agents, index, timeout_ms))
			agents->next_ms = monotonic_ms() + FAILED_MS;
		return;
	}
	agents->asked = 0;
	agents->next_ms = monotonic_ms() + pause_ms(agents);
}

void agents_follow(struct agents *agents, const struct core_status *status)
{
	uint64_t now_ms = monotonic_ms();

	if (agents->id != 0 || now_ms < agents->next_ms)
		return;
	if (cluster_is_idle(agents, status))
		test_next_node(agents);
	else
		agents->next_ms = now_ms + BUSY_MS;
}

void agents_verify(struct agents *agents, bool suspected)
{
	if (agents->id == 0 && !agents->doubted && (suspected || pause_ms(agents) == FAILED_MS))
		agents_retest(agents);
}

void agents_retest(struct agents *agents)
{
	if (agents->id != 0)
		executor_cancel(agents->context->executor, &caller, agents->id);
	agents->id = 0; /* its result is ignored */
	agents->asked = 0;
	agents->next_ms = 0;
}
