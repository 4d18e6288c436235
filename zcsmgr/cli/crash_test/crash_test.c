/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The verb crash-test: powers off the active node, waits until the service has failed over and that
 * node is ready as a standby, and shows the duration of each step. With --move it tests a
 * switchover, there and back.
 */
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "await.h"
#include "cli.h"
#include "client.h"
#include "clocks.h"
#include "config.h"
#include "failover_view.h"
#include "field.h"
#include "mail_outage.h"
#include "outage.h"
#include "output.h"
#include "progress.h"
#include "resync.h"

enum {
	LOST_MS = 60 * 1000,	      /* Corosync detects a power-off much sooner */
	FAILOVER_MS = 15 * 60 * 1000, /* more than all start timeouts of Zimbra */
	BACK_MS = 30 * 60 * 1000,     /* a slow boot, and then a resync */
	CLIENTS_MS = 60 * 1000,	      /* for clients to be served once the service is active */
};

struct test {
	const struct cli_options *options;
	const char *node; /* the active node before the test */
	json_t *services; /* its services before the test */
	json_t *outages;
	/* Of each of the services; a move uses the first. */
	struct mail_outage mail[CONFIG_SERVICES];
	bool unserved; /* a protocol has not come back */
	struct tuning tuning;
	struct await await;
	const json_t *fencing;		    /* of the status */
	char too_slow[TUNING_PROBLEM_SIZE]; /* empty: the fence device is fast enough
					     */
	uint64_t off_ms;		    /* when the power-off was confirmed */
};

/* ---- what is waited for --------------------------------------------------------------------- */

static const json_t *now_of(const json_t *status, const json_t *service)
{
	return field_find_name(json_object_get(status, "services"), field_text(service, "name"));
}

/* The worst reason why the service is not active. */
static const char *reason_of(const json_t *service)
{
	const json_t *why = json_object_get(service, "why"), *reason;
	size_t i;

	json_array_foreach(why, i, reason) {
		if (!field_is(reason, "level", "info"))
			return field_text(reason, "text");
	}
	return field_text(json_array_get(why, 0), "text");
}

/* The service is active on the node that was powered off. */
static enum await_result check_survivor(const struct test *test, const json_t *before,
					const json_t *now, char text[AWAIT_SIZE])
{
	if (field_number(now, "epoch") > field_number(before, "epoch")) {
		snprintf(text, AWAIT_SIZE,
			 "%s: no failover: the service restarted on %s; see `zcsmgr history --last "
			 "50`",
			 field_text(now, "name"), test->node);
		return AWAIT_NEVER;
	}
	snprintf(text, AWAIT_SIZE,
		 "%s is still online, although its fence agent reports it powered off. If this "
		 "persists, the agent controls another machine: correct its options in "
		 "zcsmgr.conf, and find out which machine was powered off",
		 test->node);
	return monotonic_ms() > test->off_ms + LOST_MS ? AWAIT_NEVER : AWAIT_NOT_YET;
}

static enum await_result check_failover(const void *data, const json_t *status,
					char text[AWAIT_SIZE])
{
	const struct test *test = data;
	const json_t *service;
	size_t i;

	json_array_foreach(test->services, i, service) {
		const json_t *now = now_of(status, service);
		bool active = field_is(now, "phase", "active");

		if (active && field_is(now, "holder", test->node))
			return check_survivor(test, service, now, text);
		if (active)
			continue;
		snprintf(text, AWAIT_SIZE, "failover of %s has not finished: %s",
			 field_text(service, "name"), reason_of(now));
		return AWAIT_NOT_YET;
	}
	return AWAIT_REACHED;
}

static enum await_result check_return(const void *data, const json_t *status, char text[AWAIT_SIZE])
{
	const struct test *test = data;
	const json_t *service;
	size_t i;

	json_array_foreach(test->services, i, service) {
		const json_t *nodes = json_object_get(now_of(status, service), "nodes");

		if (!failover_view_ready(field_find_name(nodes, test->node), "switchover", text))
			return AWAIT_NOT_YET;
	}
	return AWAIT_REACHED;
}

/* ---- the report ----------------------------------------------------------------------------- */

static enum cli_exit add_outage(struct test *test, const char *service, struct mail_outage *mail,
				const struct outage_cause *cause)
{
	enum cli_exit failure = CLI_FAILED;
	json_auto_t *records = await_events(test->options, 0, &failure);
	long patience_ms =
		test->options->timeout_ms ? MIN(test->options->timeout_ms, CLIENTS_MS) : CLIENTS_MS;
	struct timeline timeline;
	json_t *outage;

	if (!records)
		return failure;
	if (!outage_find(records, service, cause, &timeline))
		return client_fail(test->options, CLI_FAILED, "NO_HISTORY",
				   "%s: failover finished, but this node's event log lacks the "
				   "steps; run `zcsmgr history` on the active node",
				   service);
	outage = outage_build(&timeline, cause, &test->tuning);
	json_array_append_new(test->outages, outage);
	if (!test->options->move)
		tuning_check_power_off(records, test->node, test->fencing, test->too_slow);
	if (!test->options->json)
		outage_print(outage);
	if (!mail_outage_end(mail, &timeline, patience_ms, outage))
		test->unserved = true;
	if (!test->options->json)
		mail_outage_print(outage);
	fflush(stdout);
	return CLI_DONE;
}

/* The last answer; with --json it has all outages. */
static enum cli_exit conclude(const struct test *test, enum cli_exit result, const char *text)
{
	json_auto_t *answer = NULL;

	if (result == CLI_DONE && test->unserved) {
		result = CLI_FAILED;
		text = "the service is active, but SMTP, IMAP or web did not come back; check "
		       "`zmcontrol status` and the firewall";
	}
	answer = json_pack("{s:s, s:s, s:s, s:s, s:O}", "result",
			   result == CLI_DONE ? "done" : "failed", "code",
			   result == CLI_DONE	   ? "DONE"
			   : result == CLI_TIMEOUT ? "TIMEOUT"
						   : "FAILED_CRASH_TEST",
			   "text", text, "node", test->node, "outages", test->outages);
	client_conclude(test->options, answer);
	return result;
}

/* Shows the answer only if it is not "done", since the test goes on then. */
static enum cli_exit send_request(const struct test *test, json_t *message)
{
	enum cli_exit failure = CLI_FAILED;
	json_auto_t *answer = client_run(test->options, message, CLIENT_ACT_MS, &failure);

	if (!answer)
		return failure;
	return client_result(answer) == CLI_DONE ? CLI_DONE
						 : client_conclude(test->options, answer);
}

/* ---- a crash -------------------------------------------------------------------------------- */

static const struct fencing_config *agent_of(const struct test *test)
{
	return test->tuning.config ? config_find_fencing(test->tuning.config, test->node) : NULL;
}

static bool stays_off(const struct test *test)
{
	return agent_of(test) && !agent_of(test)->power_on;
}

static enum cli_exit wait_for_return(struct test *test)
{
	char reason[AWAIT_SIZE], text[AWAIT_SIZE + 128], elapsed[OUTPUT_DURATION_SIZE];
	enum cli_exit result;

	if (stays_off(test) && *test->too_slow)
		return conclude(test, CLI_FAILED, test->too_slow);
	if (stays_off(test)) {
		snprintf(text, sizeof(text),
			 "test passed. %s stays powered off because zcsmgr.conf has `power_on = "
			 "false`; power it on yourself",
			 test->node);
		return conclude(test, CLI_DONE, text);
	}
	if (!test->options->json)
		fprintf(stderr, "Waiting for %s to become ready as a standby.\n", test->node);
	result = await_until(&test->await, check_return, test, BACK_MS, reason);
	if (result != CLI_DONE && !*reason)
		return result;
	if (result == CLI_DONE && *test->too_slow)
		return conclude(test, CLI_FAILED, test->too_slow);
	output_duration(elapsed, (double)(monotonic_ms() - test->await.progress.begin_ms) / 1000);
	if (result == CLI_DONE)
		snprintf(text, sizeof(text),
			 "test passed: after %s, %s was back and ready as a standby", elapsed,
			 test->node);
	else
		snprintf(text, sizeof(text),
			 "failover worked, but after %s, %s is not ready as a standby: %s", elapsed,
			 test->node, reason);
	return conclude(test, result, text);
}

static enum cli_exit crash(struct test *test)
{
	const struct outage_cause cause = {.code = "POWER_CUT", .from = test->node};
	char text[AWAIT_SIZE];
	enum cli_exit result;
	json_t *service;
	size_t i;

	for (i = 0; i < json_array_size(test->services); i++)
		mail_outage_begin(&test->mail[i]);
	await_begin(&test->await, test->options);
	result = send_request(test, client_request("crash-test", NULL, test->node));
	test->off_ms = test->await.shown_ms = monotonic_ms();
	if (result != CLI_DONE)
		return result;
	result = await_until(&test->await, check_failover, test, FAILOVER_MS, text);
	if (result != CLI_DONE)
		return *text ? conclude(test, result, text) : result;
	json_array_foreach(test->services, i, service) {
		result = add_outage(test, field_text(service, "name"), &test->mail[i], &cause);
		if (result != CLI_DONE)
			return result;
	}
	return wait_for_return(test);
}

static void show_crash(const struct test *test, const json_t *status)
{
	const json_t *problem;
	size_t i;

	output_say(stderr, OUTPUT_BOLD, 0,
		   "%s will be powered off without a shutdown, as in a power failure.%s",
		   test->node,
		   stays_off(test) ? "" : " The node is powered on again after the failover.");
	failover_view_show_waiting(status, test->node);
	json_array_foreach(json_object_get(status, "attention"), i, problem) {
		output_say(stderr, output_level(field_text(problem, "level")), 2, "%s",
			   field_text(problem, "text"));
	}
}

/* CLI_DONE: failover would work. */
static enum cli_exit check_crash(const struct test *test, const json_t *status)
{
	char text[FAILOVER_REASON_SIZE];
	const json_t *service;
	size_t i;

	if (field_is(status, "node", test->node))
		return client_refuse(test->options, REASON_REFUSED_FENCE_SELF, test->node);
	json_array_foreach(json_object_get(status, "services"), i, service) {
		if (field_is(service, "holder", test->node) &&
		    !failover_view_ready(service, "failover", text))
			return client_fail(test->options, CLI_REFUSED, "NO_TAKEOVER",
					   "the test would cause an outage, because failover is "
					   "not possible: %s",
					   text);
	}
	if (test->tuning.config && !agent_of(test))
		return client_refuse(test->options, REASON_REFUSED_NO_AGENT, test->node);
	return CLI_DONE;
}

/* The standby may have become unready while the prompt was waiting. */
static enum cli_exit check_again(const struct test *test)
{
	enum cli_exit failure = CLI_FAILED;
	json_auto_t *status = client_status(test->options, &failure);

	return status ? check_crash(test, status) : failure;
}

/* Warns if the node's replica is the target of a resync. */
static void warn_of_resyncs(const struct test *test, const json_t *status)
{
	const json_t *service;
	size_t i;

	json_array_foreach(json_object_get(status, "services"), i, service) {
		const json_t *side = field_find_name(json_object_get(service, "nodes"), test->node);
		const json_t *storage = json_object_get(side, "storage");
		char resync[RESYNC_SIZE];

		resync_describe(storage, resync);
		if (!*resync || field_is(storage, "disk", "UpToDate"))
			continue;
		output_say(stderr, OUTPUT_WARNING, 0,
			   "%s: the replica on %s is not up to date yet%s. The test interrupts the "
			   "resync until the node is back.",
			   field_text(service, "name"), test->node, resync);
	}
}

static enum cli_exit begin_crash(struct test *test, const json_t *status)
{
	enum cli_exit result = check_crash(test, status);

	if (result == CLI_DONE)
		warn_of_resyncs(test, status);
	for (size_t i = 0; result == CLI_DONE && i < json_array_size(test->services); i++)
		mail_outage_prepare(&test->mail[i], json_array_get(test->services, i));
	if (result == CLI_DONE && !test->options->yes) {
		show_crash(test, status);
		fprintf(stderr, "Power off %s?", test->node);
		if (!output_agrees())
			return client_fail(test->options, CLI_REFUSED, "NOT_CONFIRMED",
					   "cancelled; nothing was changed");
		result = check_again(test);
	}
	return result == CLI_DONE ? crash(test) : result;
}

/* ---- a planned move ------------------------------------------------------------------------- */

/* NULL: to the best other node. */
static enum cli_exit move(struct test *test, const char *service, const char *from, const char *to)
{
	const struct outage_cause cause = {.code = "OPERATOR_MOVE", .from = from};
	enum cli_exit result;

	mail_outage_begin(&test->mail[0]);
	result = send_request(test, client_request("move", service, to));
	return result == CLI_DONE ? add_outage(test, service, &test->mail[0], &cause) : result;
}

static enum cli_exit begin_move(struct test *test, const char *service)
{
	enum cli_exit result;
	const char *to;

	if (!test->options->yes) {
		fprintf(stderr, "%s will be stopped on %s and started on another node.\nMove it?",
			service, test->node);
		if (!output_agrees())
			return client_fail(test->options, CLI_REFUSED, "NOT_CONFIRMED",
					   "cancelled; nothing was changed");
	}
	mail_outage_prepare(&test->mail[0], field_find_name(test->services, service));
	result = move(test, service, test->node, NULL);
	if (result != CLI_DONE)
		return result;
	to = field_text(json_array_get(test->outages, 0), "to");
	if (!test->options->yes) {
		fprintf(stderr, "Move it back to %s?", test->node);
		if (!output_agrees())
			return conclude(test, CLI_DONE, "test passed");
	}
	result = move(test, service, to, test->node);
	return result == CLI_DONE ? conclude(test, result, "test passed") : result;
}

/* ---- the verb ------------------------------------------------------------------------------- */

/* A crash hits everything that runs on the node. */
static json_t *services_of(const json_t *status, const char *node)
{
	json_t *services = json_array(), *service;
	size_t i;

	json_array_foreach(json_object_get(status, "services"), i, service) {
		if (field_is(service, "holder", node) &&
		    json_array_size(services) < CONFIG_SERVICES)
			json_array_append(services, service);
	}
	return services;
}

static enum cli_exit run(const struct cli_options *options, const json_t *status,
			 const json_t *service)
{
	struct test test = {.options = options, .node = field_text(service, "holder")};
	char text[FAILOVER_REASON_SIZE];
	enum cli_exit result;

	if (!failover_view_ready(service, "switchover", text))
		return client_fail(options, CLI_REFUSED, "NO_TAKEOVER", "%s", text);
	test.services = services_of(status, test.node);
	test.outages = json_array();
	test.fencing = json_object_get(status, "fencing");
	tuning_open(&test.tuning, status);
	result = options->move ? begin_move(&test, field_text(service, "name"))
			       : begin_crash(&test, status);
	for (unsigned i = 0; i < CONFIG_SERVICES; i++)
		mail_outage_close(&test.mail[i]);
	tuning_close(&test.tuning);
	json_decref(test.outages);
	json_decref(test.services);
	return result;
}

enum cli_exit crash_test_verb(const struct cli_options *options, char **arguments)
{
	enum cli_exit failure = CLI_FAILED;
	const json_t *services, *service;
	const char *name = arguments[1];
	json_auto_t *status = NULL;

	if (!options->yes && !isatty(STDIN_FILENO)) {
		output_error(
			"crash-test needs a terminal for confirmation; add --yes to interrupt the "
			"service");
		return CLI_USAGE;
	}
	status = client_status(options, &failure);
	if (!status)
		return failure;
	services = json_object_get(status, "services");
	if (!name && json_array_size(services) != 1) {
		output_error("crash-test: specify a service; `zcsmgr status` lists the services");
		return CLI_USAGE;
	}
	service = name ? field_find_name(services, name) : json_array_get(services, 0);
	if (!service)
		return client_fail(options, CLI_REFUSED, "UNKNOWN_SERVICE",
				   "unknown service %s; `zcsmgr status` lists the services", name);
	return run(options, status, service);
}
