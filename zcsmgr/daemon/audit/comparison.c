/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "comparison.h"

#include <stdlib.h>
#include <string.h>

#include "clocks.h"
#include "comparison_findings.h"
#include "config_digest.h"
#include "field.h"
#include "operation.h"
#include "records.h"
#include "risk.h"
#include "text.h"
#include "watches_needs.h"

enum {
	/* Delay after a node joins, or while there is a problem. By then a boot or a failover is
	 * over, or the operator has acted. */
	SOON_MS = 5 * 60 * 1000,
	LATE_MS = 10 * 1000, /* replaces SOON_MS in comparison_renew() while there is a problem */
	/* The nodes' timers are staggered, so that normally only the first node sends a request. */
	STAGGER_MS = 60 * 1000,
	DAY_MS = 24 * 60 * 60 * 1000,
	EVALUATION_MS = 5 * 1000,
};

enum { HOST_CHECK, EVALUATION, RUN }; /* the ids of the children */

static void on_line(void *data, uint64_t id, const char *line);
static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text);

static const struct executor_caller caller = {.done = on_done, .line = on_line};

/* ---- the nodes ------------------------------------------------------------------------------- */

/* False while a service is starting or stopping: a comparison would slow that down, and find
 * transient problems. Also false while a node is stalled: its problems would seem to be fixed. */
static bool cluster_is_idle(const struct context *context)
{
	struct core_status status;

	core_status(context->core, monotonic_ms(), &status);
	for (unsigned i = 0; i < status.service_count; i++)
		if (status.services[i].phase == PHASE_STARTING ||
		    status.services[i].phase == PHASE_STOPPING)
			return false;
	for (unsigned i = 0; i < status.node_count; i++)
		if (status.nodes[i].silent)
			return false;
	return status.settled;
}

/* Whether this daemon is not in the group yet, or a peer's first message is still to come. Until
 * then the common wire protocol is unknown, and context_send() drops requests and results. */
static bool a_node_is_joining(const struct core_status *status)
{
	for (unsigned i = 0; status->connected && i < status->node_count; i++) {
		const struct core_node_status *node = &status->nodes[i];

		if (node->self ? !node->present : comparison_is_asked(node) && node->protocol == 0)
			return true;
	}
	return false;
}

static bool all_have_reported(const struct comparison *comparison, const struct core_status *status)
{
	array_each(node, status->nodes, status->node_count) {
		const char *name =
			situation_node_name(&comparison->context->settings, node->nodeid);

		if (comparison_is_asked(node) && name &&
		    !json_object_get(comparison->collecting.hosts, name))
			return false;
	}
	return true;
}

/* ---- what status shows ----------------------------------------------------------------------- */

static bool is_known(const json_t *troubles, const char *text)
{
	json_each(one, troubles) {
		if (field_is(one, "text", text))
			return true;
	}
	return false;
}

static bool is_about_fencing(const json_t *troubles)
{
	json_each(one, troubles) {
		if (json_object_get(one, "fences"))
			return true;
	}
	return false;
}

/* Appends the finding's problem, if it has one. Its text omits the fix, which is in `zcsmgr check`
   and in the event that is logged if the problem is new. */
static void add_problem(const struct comparison *comparison, json_t *problems,
			const json_t *finding, bool is_logged)
{
	json_auto_t *problem = comparison_problem(finding);
	const char *text = field_text(problem, "text");

	if (!problem || json_array_size(problems) >= COMPARISON_TROUBLES ||
	    is_known(problems, text))
		return;
	json_array_append(problems, problem);
	if (is_logged && !is_known(comparison->shown, text))
		records_note(comparison->context, REASON_WARNING, field_text(problem, "code"), NULL,
			     text,
			     field_is(finding, "text", text) ? NULL : field_text(finding, "text"));
}

/* The dangers come first, because the status has room for only a few problems. */
static void update_shown(struct comparison *comparison)
{
	json_t *shown = json_array();

	json_each(one, comparison->followed)
		json_array_append(shown, one);
	json_each(one, comparison->troubles) {
		if (!is_known(comparison->followed, field_text(one, "text")))
			json_array_append(shown, one);
	}
	json_decref(comparison->shown);
	comparison->shown = shown;
	console_changed(comparison->context->console);
}

/* only: the findings replace just the problem of that object; NULL: they replace all problems. */
static void update_problems(struct comparison *comparison, const json_t *findings, const char *only)
{
	json_t *troubles = json_array();

	json_each(one, comparison->troubles) {
		if (only && !field_is(one, "object", only))
			json_array_append(troubles, one);
	}
	json_each(one, findings)
		add_problem(comparison, troubles, one, true);
	json_decref(comparison->troubles);
	comparison->troubles = troubles;
	agents_verify(comparison->agents, is_about_fencing(troubles));
	update_shown(comparison);
}

/* The text of a problem may also stand for other errors of its object. So the nodes are compared
   again. */
static void drop_ended(struct comparison *comparison, const json_t *followed)
{
	for (size_t i = json_array_size(comparison->troubles); i-- > 0;) {
		const char *text = field_text(json_array_get(comparison->troubles, i), "text");

		if (!is_known(comparison->followed, text) || is_known(followed, text))
			continue;
		comparison_renew(comparison);
		json_array_remove(comparison->troubles, i);
	}
}

/* A reload of Corosync may leave its settings unsafe or unequal for a moment. So problems.h logs
   those only if they last. */
void comparison_show_dangers(struct comparison *comparison, json_t *findings)
{
	json_t *followed;

	if (json_equal(findings, comparison->dangers))
		return;
	followed = json_array();
	json_each(one, findings)
		add_problem(comparison, followed, one,
			    !field_is(one, "risk", risk_name(RISK_PROOF)));
	drop_ended(comparison, followed);
	json_decref(comparison->dangers);
	json_decref(comparison->followed);
	comparison->dangers = json_incref(findings);
	comparison->followed = followed;
	update_shown(comparison);
}

/* ---- requests ------------------------------------------------------------------------------- */

static void on_next(void *data);

static void schedule(struct comparison *comparison, uint64_t after_ms)
{
	int self = context_node_index(comparison->context, comparison->context->settings.nodeid);

	if (self != CORE_NONE)
		after_ms += (uint64_t)self * STAGGER_MS;
	comparison->next_ms = monotonic_ms() + after_ms;
	timer_arm(comparison->context->loop, QB_LOOP_LOW, &comparison->next, after_ms, on_next,
		  comparison);
}

/* Whether an operator checks a zcsmgr.conf that is not in force yet. The findings are then for that
   operator alone: they change no status, and so send no alert. */
static bool is_preview(const struct comparison_round *round)
{
	const char *name;
	json_t *host;

	json_object_foreach(round->hosts, name, host) {
		if (field_true(host, "edited"))
			return !round->scheduled;
	}
	return false;
}

/* findings NULL: the evaluation has failed for that reason, and the known problems stay. */
static void conclude(struct comparison *comparison, json_t *findings, const char *reason)
{
	struct comparison_round round = comparison->evaluating;
	bool preview = is_preview(&round), counts = findings && round.quiet && !preview;
	json_auto_t *answer =
		findings ? findings
			 : json_pack("[{s:s, s:s, s:s+}]", "finding", "warning", "object", "nodes",
				     "text", "not compared: ", reason);

	json_decref(round.hosts);
	comparison->evaluating = (struct comparison_round){0};
	if (counts)
		update_problems(comparison, findings, NULL);
	for (unsigned i = 0; i < COMPARISON_CLIENTS && round.clients[i] != 0; i++)
		console_answer(comparison->context->console, round.clients[i], "findings",
			       json_incref(answer));
	if (preview && comparison->next_ms > monotonic_ms())
		return; /* it does not replace the next scheduled comparison */
	schedule(comparison,
		 counts && json_array_size(comparison->troubles) == 0 ? DAY_MS : SOON_MS);
}

/* Ends the collection of results. */
static void evaluate(void *data)
{
	struct comparison *comparison = data;
	const struct context *context = comparison->context;
	json_auto_t *reports = NULL;
	struct core_status status;
	char *input;

	timer_disarm(context->loop, &comparison->ending);
	comparison->is_complete = comparison->evaluating.hosts != NULL;
	if (comparison->is_complete)
		return; /* on_done() calls this again */
	comparison->evaluating = comparison->collecting;
	comparison->evaluating.quiet = comparison->collecting.quiet && cluster_is_idle(context);
	comparison->collecting = (struct comparison_round){0};
	core_status(context->core, monotonic_ms(), &status);
	reports = comparison_reports(comparison->evaluating.hosts, context->config,
				     &context->settings, &status);
	input = json_dumps(reports, JSON_COMPACT);
	if (!input ||
	    executor_call(context->executor, &caller, EVALUATION, "comparison of the nodes",
			  &(struct task){.kind = TASK_COMPARISON, .input = input},
			  EVALUATION_MS) != 0)
		conclude(comparison, NULL, "cannot start a process");
	free(input);
}

static void begin(struct comparison *comparison)
{
	if (comparison->collecting.hosts)
		return;
	comparison->collecting.quiet = cluster_is_idle(comparison->context);
	comparison->collecting.hosts = json_object();
	timer_arm(comparison->context->loop, QB_LOOP_LOW, &comparison->ending, COMPARISON_MS,
		  evaluate, comparison);
}

void comparison_follow(struct comparison *comparison, const struct core_status *status)
{
	struct comparison_round *round = &comparison->collecting;

	if (!round->hosts || a_node_is_joining(status))
		return;
	if (!context_may_send(status) || all_have_reported(comparison, status)) {
		evaluate(comparison);
	} else if (round->must_ask) {
		round->must_ask = false;
		context_send(comparison->context,
			     (struct peer_message){PEER_CHECK_REQUEST,
						   .check.for_client = !round->scheduled});
	}
}

static void advance(struct comparison *comparison)
{
	struct core_status status;

	core_status(comparison->context->core, monotonic_ms(), &status);
	comparison_follow(comparison, &status);
}

void comparison_ask(struct comparison *comparison, uint64_t client)
{
	unsigned place = 0;

	while (place < COMPARISON_CLIENTS && comparison->collecting.clients[place] != 0)
		place++;
	if (place == COMPARISON_CLIENTS) {
		console_reply(comparison->context->console, client, CORE_REFUSED,
			      "TOO_MANY_CLIENTS",
			      "too many checks are already waiting. Try again in a moment");
		return;
	}
	comparison->collecting.clients[place] = client;
	begin(comparison);
	comparison->collecting.must_ask = true;
	advance(comparison);
}

void comparison_publish(struct comparison *comparison, uint64_t client, const char *run)
{
	context_send(comparison->context, (struct peer_message){PEER_RUN_RESULT, .run = run});
	comparison_soon(comparison); /* for nodes that miss the message, or are too old for it */
	console_reply(comparison->context->console, client, CORE_DONE, "DONE", "sent");
}

static void on_next(void *data)
{
	struct comparison *comparison = data;

	if (comparison->context->left || comparison->collecting.hosts)
		return; /* conclude() sets the timer again */
	if (cluster_is_idle(comparison->context))
		context_send(comparison->context,
			     (struct peer_message){.kind = PEER_CHECK_REQUEST});
	/* If the request is delivered, conclude() sets this timer again. */
	schedule(comparison, SOON_MS);
}

void comparison_soon(struct comparison *comparison)
{
	if (!comparison->next.handle || comparison->next_ms > monotonic_ms() + SOON_MS + STAGGER_MS)
		schedule(comparison, SOON_MS);
}

void comparison_renew(struct comparison *comparison)
{
	if (json_array_size(comparison->troubles) > 0)
		schedule(comparison, LATE_MS);
	else
		comparison_soon(comparison);
}

void comparison_joined(struct comparison *comparison)
{
	agents_verify(comparison->agents, false); /* its BMC may have come back with it */
	/* The node has missed the request of a running comparison. */
	comparison->collecting.must_ask = comparison->collecting.hosts != NULL;
	/* A daemon that has just started must learn of the known problems. */
	if (comparison->context->core)
		comparison_renew(comparison);
}

/* ---- running zcsmgr-check ------------------------------------------------------------------- */

void comparison_output_append(struct comparison_output *output, const char *line)
{
	size_t length = strlen(line);
	char *text = realloc(output->text, output->size + length + 1);

	if (!text)
		return;
	memcpy(text + output->size, line, length + 1);
	output->text = text;
	output->size += length;
}

json_t *comparison_output_take(struct comparison_output *output, enum outcome outcome)
{
	json_t *result =
		outcome == OUTCOME_OK && output->text ? json_loads(output->text, 0, NULL) : NULL;

	free(output->text);
	*output = (struct comparison_output){0};
	return result;
}

static void on_line(void *data, uint64_t id, const char *line)
{
	struct comparison *comparison = ((struct child_owners *)data)->comparison;

	comparison_output_append(&comparison->outputs[id], line);
}

/* Replaces the digest of the file that was checked by whether it differs from the one in force. */
static void mark_edited(const struct context *context, json_t *host)
{
	char in_force[CONFIG_DIGEST_TEXT_SIZE];

	config_digest_text(context->config, in_force);
	if (json_object_get(host, "digest") && !field_is(host, "digest", in_force))
		json_object_set_new(host, "edited", json_true());
	json_object_del(host, "digest");
}

/* Takes the reference to host. NULL: the checks have failed for that reason. */
static void end_host_check(const struct context *context, json_t *host, const char *reason)
{
	if (json_is_object(host)) {
		json_object_set_new(host, "clock", json_real(wall_time()));
		mark_edited(context, host);
	} else {
		json_decref(host);
		host = json_pack("{s:s++}", "problem", "the checks failed to run on this node",
				 *reason ? ": " : "", reason);
	}
	/* The result is dropped while a node is joining, but the request is then repeated. */
	context_send(context, (struct peer_message){PEER_CHECK_RESULT, .check.host = host});
	json_decref(host);
}

static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	struct comparison *comparison = ((struct child_owners *)data)->comparison;
	json_t *result = comparison_output_take(&comparison->outputs[id], outcome);
	char reason[256];

	text_clean(reason, sizeof(reason), text, strlen(text));
	/* After OUTCOME_STUCK this is called again when the child has exited. */
	if (id == HOST_CHECK) {
		comparison->checks_host = outcome == OUTCOME_STUCK;
		end_host_check(comparison->context, result, reason);
	} else if (id == RUN) {
		comparison->stores_run = outcome == OUTCOME_STUCK;
		update_problems(comparison, result,
				field_text(json_array_get(result, 0), "object"));
		json_decref(result);
	} else if (outcome != OUTCOME_STUCK) {
		conclude(comparison, result, reason);
		/* A standby may have learned of Zimbra's LDAP servers. */
		for (unsigned i = 0; i < comparison->context->config->service_count; i++)
			watches_needs_begin(((struct child_owners *)data)->needs, (int)i);
		if (comparison->is_complete)
			evaluate(comparison);
	}
}

/* Only one child checks this host at a time, even if several nodes ask. */
static void start_host_check(struct comparison *comparison)
{
	const struct context *context = comparison->context;
	const struct task task = {.kind = TASK_HOST_CHECK, .target = context->options.config_path};

	if (comparison->checks_host)
		return;
	comparison->checks_host =
		context->executor && executor_call(context->executor, &caller, HOST_CHECK,
						   "host check", &task, CHECK_HOST_MS) == 0;
	if (!comparison->checks_host)
		end_host_check(context, NULL, "cannot start a process");
}

/* ---- messages -------------------------------------------------------------------------------- */

/* All nodes receive a message at the same moment, so its clock is compared with the local clock
 * now. */
void comparison_receive_result(struct comparison *comparison, uint32_t sender, json_t *host)
{
	const char *name = situation_node_name(&comparison->context->settings, sender);
	const json_t *clock = json_object_get(host, "clock");

	agents_take_check(comparison->agents, host);
	if (!comparison->collecting.hosts || !name || !json_is_object(host))
		return;
	if (json_is_number(clock))
		json_object_set_new(host, "clock",
				    json_real(json_number_value(clock) - wall_time()));
	json_object_set(comparison->collecting.hosts, name, host);
	advance(comparison);
}

void comparison_receive_request(struct comparison *comparison, bool for_client)
{
	begin(comparison);
	comparison->collecting.scheduled |= !for_client;
	start_host_check(comparison);
}

void comparison_receive_run(struct comparison *comparison, const char *run)
{
	struct executor *executor = comparison->context->executor;
	const struct task task = {.kind = TASK_COMPARISON, .input = run};

	if (executor && !comparison->stores_run)
		comparison->stores_run = executor_call(executor, &caller, RUN, "result of a run",
						       &task, EVALUATION_MS) == 0;
}

void comparison_close(struct comparison *comparison)
{
	timer_disarm(comparison->context->loop, &comparison->ending);
	timer_disarm(comparison->context->loop, &comparison->next);
	json_decref(comparison->collecting.hosts);
	json_decref(comparison->evaluating.hosts);
	json_decref(comparison->troubles);
	json_decref(comparison->dangers);
	json_decref(comparison->followed);
	json_decref(comparison->shown);
	free(comparison->outputs[HOST_CHECK].text);
	free(comparison->outputs[EVALUATION].text);
	free(comparison->outputs[RUN].text);
}
