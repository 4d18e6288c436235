/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "agent.h"
#include "agent_kind.h"
#include "clocks.h"
#include "field.h"
#include "records.h"
#include "topology.h"

enum {
	BUSY_MS = 1000, /* retry interval while the cluster is busy */
	FAILED_MS = 5 * 60 * 1000,
	GUEST_MS = GUEST_TEST_MINUTES * 60 * 1000,
	HOUR_MS = 60 * 60 * 1000,
};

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
	struct reason reason =
		situation_reason(trouble != REASON_NONE ? trouble : REASON_AGENT_WORKS, CORE_NONE,
				 agents->nodeids[index]);

	if (agents->troubles[index] == trouble)
		return;
	agents->troubles[index] = trouble;
	records_note_reason(agents->context, &reason, text);
}

static void on_line(void *data, uint64_t id, const char *line)
{
	struct agents *agents = ((struct child_owners *)data)->agents;
	char *rest;

	if (id != agents->id)
		return; /* cancelled */
	agents->on = strtoull(line, &rest, 16);
	agents->off = strtoull(rest, NULL, 16);
}

/* Whether the node's daemon is heard. A node whose daemon hangs is in the ring, but lost. */
static bool is_back(const struct agents *agents, uint32_t nodeid)
{
	struct core_status status;
	int node;

	core_status(agents->context->core, monotonic_ms(), &status);
	node = situation_seen(&status, nodeid);
	return node != CORE_NONE && status.nodes[node].present && !status.nodes[node].silent;
}

/* Updates the agents' marks. Returns whether an agent that is not marked yet reports a member of
 * the ring off. */
static bool remember_answers(struct agents *agents)
{
	const struct core_node *node = &agents->context->settings.nodes[agents->index];
	uint64_t off = membership_has(agents->membership, node->nodeid) ? agents->off : 0;

	fence_memory_set(agents->memory, MARK_MISTAKEN, agents->on, false);
	fence_memory_set(agents->memory, MARK_MISTAKEN, off & agents->off_before, true);
	if (is_back(agents, node->nodeid))
		fence_memory_node_is_back(agents->memory,
					  topology_of(agents->context->config, node->name).all,
					  agents->on);
	agents->off_before = off;
	return (off & ~agents->memory->known.marked[MARK_MISTAKEN]) != 0;
}

static void on_result(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	struct agents *agents = ((struct child_owners *)data)->agents;
	struct core_event tick = {.type = CORE_TICK};
	unsigned index = agents->index;
	enum reason_code trouble;
	bool suspect;

	if (id != agents->id)
		return; /* cancelled */
	trouble = problem_of(agents, agents->nodeids[index], outcome);
	suspect = remember_answers(agents);
	/* The node may have just lost power. Retest when Corosync must have noticed. */
	agents->doubted = (trouble == REASON_AGENT_MISTAKEN || suspect) && !agents->doubted;
	if (agents->doubted) {
		agents->id = 0;
		agents->next_ms = monotonic_ms() + BUSY_MS +
				  2 * (uint64_t)(agents->context->settings.token_ms +
						 agents->context->settings.consensus_ms);
		return;
	}
	agents->off_before = 0;
	agents->answered[index] =
		trouble == REASON_NONE && (outcome == OUTCOME_UP || outcome == OUTCOME_DOWN)
			? wall_time()
			: 0;
	set_problem(agents, index, trouble, text);
	if (outcome == OUTCOME_STUCK)
		return; /* called again when the child has exited */
	agents->id = 0;
	agents->asked++;
	context_step(agents->context, &tick, NULL); /* starts the next test */
}

static const struct executor_caller caller = {.done = on_result, .line = on_line};

/* ---- scheduling ----------------------------------------------------------------------------- */

static bool service_is_idle(const struct core_status *status,
			    const struct core_service_status *service)
{
	int active = situation_seen(status, service->holder);

	if (service->phase == PHASE_STOPPED)
		return service->stopped_by_operator || service->maintenance;
	return active != CORE_NONE && status->nodes[active].present &&
	       service->phase == PHASE_ACTIVE;
}

/* Also false in the first moments of a failover, before any action has started. */
static bool cluster_is_idle(const struct core_status *status)
{
	for (unsigned i = 0; i < status->service_count; i++)
		if (!service_is_idle(status, &status->services[i]))
			return false;
	return status->settled;
}

static bool is_guest(const struct agents *agents, const struct core_node *node)
{
	return topology_of(agents->context->config, node->name).hypervisors != 0;
}

static unsigned count_guests(const struct agents *agents, bool members_only)
{
	const struct core_settings *settings = &agents->context->settings;
	unsigned count = 0;

	for (unsigned i = 0; i < settings->node_count; i++)
		count += is_guest(agents, &settings->nodes[i]) &&
			 (!members_only ||
			  membership_has(agents->membership, settings->nodes[i].nodeid));
	return count;
}

/* A service may be starting or broken for long, and a guest may be migrated meanwhile. */
static bool may_test(const struct agents *agents, const struct core_status *status)
{
	unsigned guests = count_guests(agents, false);

	if (resources_are_fencing(agents->resources))
		return false;
	return cluster_is_idle(status) || (guests != 0 && count_guests(agents, true) == guests);
}

/* Total timeout of the node's agents; 0: none of them can be tested. */
static uint32_t limit_ms(const struct config *config, const char *node)
{
	uint32_t sum_ms = 0;

	for (unsigned i = 0; i < config->fencing_count; i++)
		if (agent_kind_is_testable(&config->fencing[i], node))
			sum_ms += config->fencing[i].timeout_ms + AGENT_STATUS_SLACK_MS;
	return sum_ms;
}

static bool start_test(struct agents *agents, unsigned index, uint32_t timeout_ms)
{
	const struct core_node *node = &agents->context->settings.nodes[index];
	const struct task task = {
		.kind = TASK_AGENT_TEST,
		.config = agents->context->config,
		.target = node->name,
		.in_contact = membership_has(agents->membership, node->nodeid),
	};
	uint64_t id = ++agents->last_id;

	if (executor_call(agents->context->executor, &caller, id, "test of fence agents", &task,
			  timeout_ms) != 0)
		return false;
	agents->id = id;
	agents->index = index;
	agents->on = agents->off = 0;
	return true;
}

static bool has_problem(const struct agents *agents)
{
	for (unsigned i = 0; i < agents->context->settings.node_count; i++)
		if (agents->troubles[i] != REASON_NONE)
			return true;
	return false;
}

/* The pause between two rounds. */
static uint64_t pause_ms(const struct agents *agents)
{
	if (count_guests(agents, false) != 0)
		return GUEST_MS;
	return has_problem(agents) ? FAILED_MS : HOUR_MS;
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
			agents->answered[index] = 0;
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
	if (may_test(agents, status))
		test_next_node(agents);
	else
		agents->next_ms = now_ms + BUSY_MS;
}

/* Corosync delivers a message only while the token goes round. So a node that is still in the ring
 * was running after the agent had answered, and no second test is needed. */
void agents_take_check(struct agents *agents, const json_t *host)
{
	const struct context *context = agents->context;
	uint64_t off = 0, running = 0;
	char id[32];

	for (unsigned i = 0; i < context->config->fencing_count; i++) {
		snprintf(id, sizeof(id), "%" PRIx64, agent_memory_id(&context->config->fencing[i]));
		off |= field_lists(host, "agents_off", id) ? topology_agent(i) : 0;
	}
	for (unsigned i = 0; i < context->settings.node_count; i++)
		if (membership_has(agents->membership, context->settings.nodes[i].nodeid))
			running |=
				topology_of(context->config, context->settings.nodes[i].name).all;
	if ((off & running & ~agents->memory->known.marked[MARK_MISTAKEN]) == 0)
		return;
	fence_memory_set(agents->memory, MARK_MISTAKEN, off & running, true);
	agents_retest(agents); /* for the status, and to lift the mark if the agent is fixed */
}

void agents_verify(struct agents *agents, bool suspected)
{
	if (agents->id == 0 && !agents->doubted && (suspected || has_problem(agents)))
		agents_retest(agents);
}

void agents_retest(struct agents *agents)
{
	if (agents->id != 0)
		executor_cancel(agents->context->executor, &caller, agents->id);
	agents->id = 0; /* its result is ignored */
	agents->asked = 0;
	agents->doubted = false;
	agents->off_before = 0;
	agents->next_ms = 0;
}
