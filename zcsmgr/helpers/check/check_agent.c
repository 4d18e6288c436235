/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks one fence agent: its kind, its actions, its options, and its answer to `status`. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent.h"
#include "agent_advice.h"
#include "agent_input.h"
#include "agent_kind.h"
#include "check_subjects.h"
#include "clocks.h"
#include "config_guard.h"
#include "failover_times.h"
#include "findings.h"
#include "text.h"
#include "topology.h"

#define PROVES_NOTHING                                                                             \
	". That does not prove that the node is powered off, so zcsmgr does not rely on this "     \
	"agent. Use an agent for the node's BMC, PDUs or hypervisor"

/* ---- capabilities --------------------------------------------------------------------------- */

/* Returns why the agent cannot fence as configured, or NULL. */
static const char *find_kind_problem(const struct fencing_config *fencing,
				     const struct agent_kind *kind)
{
	if (kind->answer == AGENT_IS_MISSING)
		return agent_kind_missing;
	if (kind->fabric)
		return agent_kind_fabric;
	if (fencing->reboot)
		return kind->reboot
			       ? NULL
			       : "does not support the action `reboot`; remove action = \"reboot\"";
	if (!kind->off)
		return "does not support the action `off`, which is needed to confirm a power-off; "
		       "add action = \"reboot\"";
	return kind->status ? NULL
			    : "does not support the action `status`, which is needed to confirm a "
			      "power-off; add action = \"reboot\"";
}

/* ---- options --------------------------------------------------------------------------------- */

/* An entry that was copied for another node must get options of its own. */
static void check_copied(struct check *check, const char *object,
			 const struct fencing_config *fencing)
{
	for (const struct fencing_config *other = check->config->fencing; other < fencing; other++)
		if (strcmp(other->node, fencing->node) != 0 &&
		    strcmp(other->agent, fencing->agent) == 0 &&
		    memcmp(other->options, fencing->options, sizeof(other->options)) == 0)
			check_report_add(
				check, FINDING_ERROR, object,
				"%s has the same options as for %s, so it would power off the same "
				"machine. Correct the address, plug or port in the options",
				fencing->agent, other->node);
}

/* The agent waits power_wait after it has switched the power, and up to power_timeout for the
   device to react. */
static void check_waits(struct check *check, const char *object,
			const struct fencing_config *fencing)
{
	double seconds = 0;

	for (unsigned i = 0; i < fencing->option_count; i++)
		if (strcmp(fencing->options[i].name, "power_wait") == 0 ||
		    strcmp(fencing->options[i].name, "power_timeout") == 0)
			seconds += strtod(fencing->options[i].value, NULL);
	if (seconds * 1000 >= fencing->timeout_ms)
		check_report_add(check, FINDING_WARNING, object,
				 "%s may wait %.0f s (power_wait + power_timeout), but zcsmgr "
				 "kills it after %u s. Set a longer 'timeout'",
				 fencing->agent, seconds, fencing->timeout_ms / 1000);
}

static void check_passed_options(struct check *check, const char *object,
				 const struct fencing_config *fencing)
{
	for (unsigned i = 0; i < fencing->option_count; i++) {
		const char *name = fencing->options[i].name, *value = fencing->options[i].value;
		const char *why = agent_input_withheld(name);

		if (why && why[0] && strcmp(value, "0") != 0)
			check_report_add(
				check, FINDING_ERROR, object,
				"%s does not receive the option '%s': %s. Remove the option",
				fencing->agent, name, why);
		else if (!why && !agent_input_arrives(value))
			check_report_add(check, FINDING_ERROR, object,
					 "option '%s' has spaces or quotes around its value, which "
					 "%s may strip. Remove them; if they are part of the "
					 "value, choose another value",
					 name, fencing->agent);
	}
}

static void check_options(struct check *check, const char *object,
			  const struct fencing_config *fencing)
{
	check_copied(check, object, fencing);
	check_waits(check, object, fencing);
	check_passed_options(check, object, fencing);
}

/* ---- in a child, since it may hang ---------------------------------------------------------- */

enum {
	OUTPUT_SIZE = 240,		/* which leaves room for the command in a record */
	USUAL_POWER_OFF_MS = 5000,	/* from the command until the power is off */
	HAS_STATUS = AGENT_ANSWERS + 1, /* the agent supports the action `status` */
};

struct query {
	const char *node; /* this one */
	const struct fencing_config *fencing;
	uint64_t agent, *agents_off; /* this one is added to that set if it reports off */
	uint32_t token_ms;
	uint64_t delay_ms; /* the fencing delay in effect */
	bool is_running;   /* the fenced node is known to run */
	bool is_guest;
	bool is_one_of_hosts; /* the guest may rightly be off on this one */
	bool may_race;	      /* with a third vote, only the majority fences */
};

/* Estimates a power-off from one status request. The BMC is contacted four times: for the status,
   by the agent's own check before it acts, for the command, and for the proof. A hypervisor is
   asked once more, just before the power-off. */
static uint64_t delay_needed_ms(const struct query *query, uint64_t answer_ms)
{
	uint64_t contacts = query->is_guest ? 5 : 4;

	return failover_delay_needed_ms(query->token_ms, contacts * answer_ms + USUAL_POWER_OFF_MS);
}

/* The suggested delay is rounded up generously, so that it holds if the agent is a little slower
   next time, and the other node's check names the same value. */
static void report_power_on(int fd, const struct query *query, uint64_t answer_ms)
{
	const struct fencing_config *fencing = query->fencing;
	uint64_t needed_ms = delay_needed_ms(query, answer_ms);
	uint64_t delay_s = ((needed_ms + answer_ms) / 15000 + 1) * 15;
	double seconds = (double)answer_ms / 1000;

	if (!query->may_race || needed_ms <= query->delay_ms ||
	    strcmp(fencing->node, query->node) == 0)
		check_child_report(fd, FINDING_OK, "%s reports power on (answered in %.1f s)",
				   fencing->agent, seconds);
	else if (delay_s > CONFIG_DELAY_MAX_S)
		check_child_report(
			fd, FINDING_WARNING,
			"%s reports power on, but took %.1f s to answer, too slow for any "
			"fencing_delay. Check the fence device and the network path to it",
			fencing->agent, seconds);
	else
		check_child_report(fd, FINDING_WARNING,
				   "%s reports power on, but took %.1f s to answer. In a network "
				   "partition the "
				   "active node may lose the fence race and be powered off. Set "
				   "fencing_delay = %u on all nodes",
				   fencing->agent, seconds, (unsigned)delay_s);
}

static void report_failure(int fd, const struct fencing_config *fencing, const char *text)
{
	const char *advice = agent_advice(fencing, text);
	char command[OUTPUT_SIZE];

	agent_input_command(fencing, "status", command, sizeof(command));
	if (advice)
		check_child_report(fd, FINDING_ERROR, "%s. %s", text, advice);
	else if (*command)
		check_child_report(fd, FINDING_ERROR, "%s; to debug, run `%s`", text, command);
	else
		check_child_report(fd, FINDING_ERROR, "%s", text);
}

static void query_status(int fd, void *data)
{
	const struct query *query = data;
	const struct fencing_config *fencing = query->fencing;
	struct process_record answer = {.kind = PROCESS_OUTCOME, .value = AGENT_ANSWERS};
	uint64_t before_ms = monotonic_ms();
	char text[OUTPUT_SIZE];
	int status = agent_status(fencing, text, sizeof(text));
	uint64_t answer_ms = monotonic_ms() - before_ms;

	if (status == 0)
		*query->agents_off |= query->agent;
	if (status < 0) {
		report_failure(fd, fencing, text);
		answer.value = AGENT_FAILS;
	} else if (status == 1) {
		report_power_on(fd, query, answer_ms);
	} else if (query->is_one_of_hosts) {
		check_child_report(
			fd, FINDING_OK,
			"%s reports that %s is defined on this host, and does not run there",
			fencing->agent, fencing->node);
		answer.value = AGENT_LACKS_GUEST;
	} else if (query->is_running) {
		check_child_report(
			fd, FINDING_ERROR,
			"%s reports that %s is powered off, so it controls the wrong machine. %s",
			fencing->agent,
			strcmp(fencing->node, query->node) == 0 ? "this node" : fencing->node,
			agent_kind_misses_migration(fencing->agent)
				? "After a migration, add an entry for the new host. Otherwise "
				  "correct the address or plug in its options"
				: "Correct the address, plug or port in its options");
	} else {
		check_child_report(
			fd, FINDING_WARNING,
			"%s reports power off (answered in %.1f s). If %s is running, the agent "
			"controls the wrong machine: correct the address, plug or port in its "
			"options",
			fencing->agent, (double)answer_ms / 1000, fencing->node);
	}
	process_send(fd, &answer);
}

static void query_kind(int fd, void *data)
{
	const struct fencing_config *fencing = ((const struct query *)data)->fencing;
	struct agent_kind kind = agent_kind_ask(fencing);
	const char *problem = find_kind_problem(fencing, &kind);
	const char *advice = problem ? agent_advice(fencing, problem) : NULL;
	struct process_record answer = {.kind = PROCESS_OUTCOME, .value = AGENT_ANSWERS};

	if (advice)
		check_child_report(fd, FINDING_ERROR, "%s %s. %s", fencing->agent, problem, advice);
	else if (problem)
		check_child_report(fd, FINDING_ERROR, "%s %s%s", fencing->agent, problem,
				   kind.fabric ? PROVES_NOTHING : "");
	else if (fencing->reboot && kind.answer == AGENT_TELLS && !agent_kind_only_reboots(&kind))
		check_child_report(
			fd, FINDING_ERROR,
			"`reboot` may report success before the power is off. %s supports `off` "
			"and "
			"`status`, so zcsmgr uses those instead. Remove action = \"reboot\", and "
			"remove 'method' from the options",
			fencing->agent);
	if (problem)
		answer.value = AGENT_FAILS;
	else if (kind.status)
		answer.value = HAS_STATUS;
	else
		check_child_report(
			fd, FINDING_OK,
			"%s has no `status` action, so it was not tested. To test it, run `zcsmgr "
			"fence %s` (this reboots the node)",
			fencing->agent, fencing->node);
	process_send(fd, &answer);
}

/* ---- one agent ------------------------------------------------------------------------------ */

/* Writes "fencing astapor", and the agent's number if the node has several: two PDUs may use the
   same program. */
static void name_object(const struct config *config, const struct fencing_config *fencing,
			char *object, size_t size)
{
	unsigned number = 0, count = 0;

	for (unsigned i = 0; i < config->fencing_count; i++)
		if (strcmp(config->fencing[i].node, fencing->node) == 0) {
			count++;
			if (&config->fencing[i] == fencing)
				number = count;
		}
	snprintf(object, size, CHECK_FENCING "%s", fencing->node);
	if (count > 1)
		text_append(object, size, ", agent %u of %u", number, count);
}

enum check_agent check_agent(struct check *check, const struct fencing_config *fencing)
{
	const struct topology topology = topology_of(check->config, fencing->node);
	const unsigned index = (unsigned)(fencing - check->config->fencing);
	struct query query = {
		.node = check->node,
		.fencing = fencing,
		.agent = topology_agent(index),
		.agents_off = &check->agents_off,
		.token_ms = check->corosync.token_ms,
		.delay_ms = failover_delay_ms(check->config, check->corosync.token_ms),
		.is_running = check->all_nodes_run || strcmp(fencing->node, check->node) == 0,
		.is_guest = topology.hypervisors != 0,
		.is_one_of_hosts = topology_has_several_hosts(&topology) &&
				   topology_has(topology.hosts, index),
		.may_race = check->corosync.two_node || check->corosync.node_count == 0,
	};
	const uint64_t limit_ms = fencing->timeout_ms + AGENT_STATUS_SLACK_MS;
	const char *flaw = agent_kind_flaw(fencing->agent);
	char object[CONFIG_NAME_SIZE + 32], place[CONFIG_PATH_SIZE];
	int found;

	name_object(check->config, fencing, object, sizeof(object));
	if (!config_guard_program(fencing->agent, place, sizeof(place))) {
		check_report_add(check, FINDING_ERROR, object,
				 "%s is writable by non-root users, who could replace %s and run "
				 "any program as root. Run `chown root:root %s && chmod go-w %s`",
				 place, fencing->agent, text_shell_word(place),
				 text_shell_word(place));
		return AGENT_FAILS;
	}
	if (flaw) {
		check_report_add(check, FINDING_ERROR, object, "%s %s" PROVES_NOTHING,
				 fencing->agent, flaw);
		return AGENT_UNUSED;
	}
	check_options(check, object, fencing);
	found = check_child_run(check, object, query_kind, &query, limit_ms);
	if (found == HAS_STATUS)
		found = check_child_run(check, object, query_status, &query, limit_ms);
	return found == AGENT_ANSWERS || found == AGENT_LACKS_GUEST ? (enum check_agent)found
								    : AGENT_FAILS;
}
