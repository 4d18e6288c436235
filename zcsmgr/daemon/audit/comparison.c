/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "comparison.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "clocks.h"
#include "comparison_findings.h"
#include "config_digest.h"
#include "driver.h"
#include "field.h"
#include "operation.h"
#include "process.h"
#include "program.h"
#include "records.h"
#include "text.h"

enum {
	/* Delay after a node joins, or while there is a problem. By then a boot or a failover is
	 * over, or the operator has acted. */
	SOON_MS = 5 * 60 * 1000,
	LATE_MS = 10 * 1000, /* replaces SOON_MS if a node joins while there is a problem */
	/* The nodes' timers are staggered, so that normally only the first node sends a request. */
	STAGGER_MS = 60 * 1000,
	DAY_MS = 24 * 60 * 60 * 1000,
};

/* ---- the nodes ------------------------------------------------------------------------------- */

/* False while a service is starting or stopping: a comparison would slow that down, and find
 * transient problems. */
static bool cluster_is_idle(const struct context *context)
{
	struct core_status status;

	core_status(context->core, monotonic_ms(), &status);
	for (unsigned i = 0; i < status.service_count; i++)
		if (status.services[i].phase == PHASE_STARTING ||
		    status.services[i].phase == PHASE_STOPPING)
			return false;
	return status.settled;
}

static bool all_have_reported(const struct comparison *comparison)
{
	struct core_status status;

	core_status(comparison->context->core, monotonic_ms(), &status);
	for (unsigned i = 0; i < status.node_count; i++) {
		const char *name =
			situation_node_name(&comparison->context->settings, status.nodes[i].nodeid);

		if (comparison_is_asked(&status.nodes[i]) && name &&
		    !json_object_get(comparison->hosts, name))
			return false;
	}
	return true;
}

/* ---- what status shows ----------------------------------------------------------------------- */

static bool is_known(const json_t *troubles, const char *text)
{
	json_t *one;
	size_t index;

	json_array_foreach(troubles, index, one) {
		if (field_is(one, "text", text))
			return true;
	}
	return false;
}

static bool is_about_fencing(const json_t *troubles)
{
	const json_t *one;
	size_t index;

	json_array_foreach(troubles, index, one) {
		if (strncmp(field_text(one, "object"), "fencing ", strlen("fencing ")) == 0)
			return true;
	}
	return false;
}

/* Keeps the problems that `zcsmgr status` shows. Their texts omit the fix, which is in `zcsmgr
 * check` and in the event that is logged for each new problem. */
static void update_problems(struct comparison *comparison, const json_t *findings)
{
	json_t *troubles = json_array(), *one;
	size_t index;

	json_array_foreach(findings, index, one) {
		json_auto_t *problem = comparison_problem(one);
		const char *text = field_text(problem, "text");

		if (!problem || json_array_size(troubles) >= COMPARISON_TROUBLES ||
		    is_known(troubles, text))
			continue;
		json_array_append(troubles, problem);
		if (!is_known(comparison->troubles, text))
			records_note(comparison->context, REASON_WARNING,
				     field_text(problem, "code"), NULL, text,
				     json_string_value(json_object_get(one, "text")));
	}
	json_decref(comparison->troubles);
	comparison->troubles = troubles;
	agents_verify(comparison->agents, is_about_fencing(troubles));
	console_changed(comparison->context->console);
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
static bool is_preview(const struct comparison *comparison)
{
	const char *name;
	json_t *host;

	json_object_foreach(comparison->hosts, name, host) {
		if (field_true(host, "edited"))
			return !comparison->scheduled;
	}
	return false;
}

static void conclude(void *data)
{
	struct comparison *comparison = data;
	bool preview = is_preview(comparison);
	json_t *findings;
	struct core_status status;

	core_status(comparison->context->core, monotonic_ms(), &status);
	findings = comparison_findings(comparison->hosts, comparison->context->config,
				       &comparison->context->settings, &status);
	timer_disarm(comparison->context->loop, &comparison->ending);
	comparison->under_way = false;
	json_decref(comparison->hosts);
	comparison->hosts = NULL;
	comparison->quiet = comparison->quiet && cluster_is_idle(comparison->context);
	if (comparison->quiet && !preview)
		update_problems(comparison, findings);
	for (unsigned i = 0; i < COMPARISON_CLIENTS; i++) {
		if (comparison->clients[i] != 0)
			console_answer(comparison->context->console, comparison->clients[i],
				       "findings", json_incref(findings));
		comparison->clients[i] = 0;
	}
	json_decref(findings);
	if (preview && comparison->next_ms > monotonic_ms())
		return; /* it does not replace the next scheduled comparison */
	schedule(comparison,
		 comparison->quiet && !preview && json_array_size(comparison->troubles) == 0
			 ? DAY_MS
			 : SOON_MS);
}

static void begin(struct comparison *comparison)
{
	if (comparison->under_way)
		return;
	comparison->under_way = true;
	comparison->scheduled = false;
	comparison->quiet = cluster_is_idle(comparison->context);
	comparison->hosts = json_object();
	timer_arm(comparison->context->loop, QB_LOOP_LOW, &comparison->ending, COMPARISON_MS,
		  conclude, comparison);
}

void comparison_ask(struct comparison *comparison, uint64_t client)
{
	unsigned place = 0;

	while (place < COMPARISON_CLIENTS && comparison->clients[place] != 0)
		place++;
	if (place == COMPARISON_CLIENTS) {
		console_reply(comparison->context->console, client, CORE_REFUSED,
			      "TOO_MANY_CLIENTS",
			      "too many checks are already waiting. Try again in a moment");
		return;
	}
	comparison->clients[place] = client;
	begin(comparison);
	if (context_may_send(comparison->context))
		context_send(comparison->context,
			     (struct peer_message){PEER_CHECK_REQUEST, .check.for_client = true});
	else
		conclude(comparison);
}

static void on_next(void *data)
{
	struct comparison *comparison = data;

	if (comparison->context->left || comparison->under_way)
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

void comparison_joined(struct comparison *comparison)
{
	agents_verify(comparison->agents, false); /* its BMC may have come back with it */
	/* A daemon that has just started must learn of the known problems. */
	if (comparison->context->core && json_array_size(comparison->troubles) > 0)
		schedule(comparison, LATE_MS);
	else if (comparison->context->core)
		comparison_soon(comparison);
}

/* ---- checking this host --------------------------------------------------------------------- */

enum { PIECE_SIZE = 500 };

struct check_host {
	const char *config_path;
	char node[CONFIG_NAME_SIZE];
};

/*
 * Runs in a child, and sends HOST without "clock" in pieces of one line.
 *
 * Executes this program afresh. In a plain fork of the daemon, the Corosync or name service
 * libraries might hang on a lock that another thread held at that moment. The output is one line of
 * ASCII, so it can be split anywhere.
 */
static void check_host_run(int fd, void *data)
{
	const struct check_host *host = data;
	const char *const argv[] = {"/proc/self/exe", "--tell-host", "--config", host->config_path,
				    "--node",	      host->node,    NULL};
	static char output[CLUSTER_MESSAGE_SIZE];
	struct process_record outcome = {.kind = PROCESS_OUTCOME, .value = OUTCOME_FAILED};

	if (program_read(argv, CHECK_HOST_MS, output, sizeof(output)) == 0)
		outcome.value = OUTCOME_OK;
	for (const char *at = output; *at && outcome.value == OUTCOME_OK;) {
		struct process_record piece = {.kind = PROCESS_LINE};

		snprintf(piece.text, sizeof(piece.text), "%.*s", PIECE_SIZE, at);
		at += strlen(piece.text);
		process_send(fd, &piece);
	}
	process_send(fd, &outcome);
}

/* If the message is not sent, the other nodes report a timeout for this node. */
static void send_report(const struct context *context, json_t *host)
{
	context_send(context, (struct peer_message){PEER_CHECK_RESULT, .check.host = host});
	json_decref(host);
}

static void on_line(void *data, uint64_t id, const char *line)
{
	struct comparison *comparison = ((struct child_owners *)data)->comparison;
	size_t length = strlen(line);
	char *text;

	(void)id;
	if (comparison->child.size + length > CLUSTER_MESSAGE_SIZE)
		return;
	text = realloc(comparison->child.text, comparison->child.size + length + 1);
	if (!text)
		return;
	memcpy(text + comparison->child.size, line, length + 1);
	comparison->child.text = text;
	comparison->child.size += length;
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

static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	struct comparison *comparison = ((struct child_owners *)data)->comparison;
	json_t *host = NULL;

	(void)id;
	if (outcome == OUTCOME_OK)
		host = json_loadb(comparison->child.text ? comparison->child.text : "",
				  comparison->child.size, 0, NULL);
	if (json_is_object(host)) {
		json_object_set_new(host, "clock", json_real(wall_time()));
		mark_edited(comparison->context, host);
	} else {
		char problem[320];

		json_decref(host);
		snprintf(problem, sizeof(problem), "the checks failed to run on this node%s%s",
			 *text ? ": " : "", text);
		text_clean(problem, sizeof(problem), problem, strlen(problem));
		host = json_pack("{s:s}", "problem", problem);
	}
	send_report(comparison->context, host);
	if (outcome == OUTCOME_STUCK)
		return; /* called again when the child has exited */
	free(comparison->child.text);
	comparison->child.text = NULL;
	comparison->child.under_way = false;
}

/* Only one child checks this host at a time, even if several nodes ask. */
static void start_host_check(struct comparison *comparison)
{
	static const struct executor_caller caller = {.done = on_done, .line = on_line};
	struct check_host work = {.config_path = comparison->context->options.config_path};

	if (comparison->child.under_way)
		return;
	memcpy(work.node, comparison->context->node, sizeof(work.node));
	comparison->child.size = 0;
	comparison->child.under_way =
		comparison->context->executor &&
		executor_call(comparison->context->executor, &caller, 0, "host check",
			      check_host_run, &work, CHECK_HOST_MS) == 0;
	if (!comparison->child.under_way)
		send_report(
			comparison->context,
			json_pack("{s:s}", "problem",
				  "the checks did not run on this node: cannot start a process"));
}

/* ---- messages -------------------------------------------------------------------------------- */

/* All nodes receive a message at the same moment, so its clock is compared with the local clock
 * now. */
void comparison_receive_result(struct comparison *comparison, uint32_t sender, json_t *host)
{
	const char *name = situation_node_name(&comparison->context->settings, sender);
	const json_t *clock = json_object_get(host, "clock");

	if (!comparison->under_way || !name || !json_is_object(host))
		return;
	if (json_is_number(clock))
		json_object_set_new(host, "clock",
				    json_real(json_number_value(clock) - wall_time()));
	json_object_set(comparison->hosts, name, host);
	if (all_have_reported(comparison))
		conclude(comparison);
}

void comparison_receive_request(struct comparison *comparison, bool for_client)
{
	begin(comparison);
	comparison->scheduled |= !for_client;
	start_host_check(comparison);
}

void comparison_close(struct comparison *comparison)
{
	timer_disarm(comparison->context->loop, &comparison->ending);
	timer_disarm(comparison->context->loop, &comparison->next);
	json_decref(comparison->hosts);
	json_decref(comparison->troubles);
	free(comparison->child.text);
}
