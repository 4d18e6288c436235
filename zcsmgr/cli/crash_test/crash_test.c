/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The verb crash-test: powers off the active node, waits until the service has failed over and that
 * node is ready as a standby, and shows the duration of each step. With --move it tests a
 * switchover, there and back. With --mailbox it counts the mails that were lost.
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
#include "durability_doubt.h"
#include "failover_view.h"
#include "field.h"
#include "mail_count.h"
#include "mail_outage.h"
#include "outage.h"
#include "output.h"
#include "peer_return.h"
#include "ports.h"
#include "progress.h"
#include "resync.h"
#include "text.h"

enum {
	LOST_MS = 60 * 1000,	      /* Corosync detects a power-off much sooner */
	FAILOVER_MS = 15 * 60 * 1000, /* extended while a service is starting */
	BACK_MS = 30 * 60 * 1000,     /* a slow boot, and then a resync */
	CLIENTS_MS = 60 * 1000,	      /* for clients to be served once the service is active */
	PROBLEMS_SIZE = 4096,
};

struct test {
	const struct cli_options *options;
	const json_t *status;	  /* before the test */
	const json_t *comparison; /* the daemon's answer to `compare` */
	const json_t *service;	  /* the one that was named */
	const char *node;	  /* the active node before the test */
	json_t *services;	  /* those that the test interrupts */
	/* Of each of the services. */
	struct mail_outage mail[CONFIG_SERVICES];
	struct ports ports[CONFIG_SERVICES];
	struct mail_count *count;
	json_t *outages;
	char problems[PROBLEMS_SIZE]; /* why the test has failed; empty: it has not */
	struct tuning tuning;
	struct await await;
	uint64_t off_ms; /* when the power-off was confirmed */
};

/* NULL: this user may not read zcsmgr.conf. */
static const struct service_config *config_of(const struct test *test, const json_t *service)
{
	const struct config *config = test->tuning.config;
	int index = config ? config_find_service(config, field_text(service, "name")) : -1;

	return index < 0 ? NULL : &config->services[index];
}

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

/* The test goes on, so that it reports everything and leaves the cluster whole. */
static void add_problem(struct test *test, const char *text)
{
	if (*text && !strstr(test->problems, text))
		text_join(test->problems, sizeof(test->problems), ". ", "%s", text);
}

static void check_clients(struct test *test, size_t index, const struct timeline *timeline,
			  json_t *outage)
{
	long patience_ms =
		test->options->timeout_ms ? MIN(test->options->timeout_ms, CLIENTS_MS) : CLIENTS_MS;
	uint64_t deadline_ms = monotonic_ms() + (uint64_t)patience_ms;
	char problem[PORTS_PROBLEM_SIZE];

	if (!mail_outage_end(&test->mail[index], timeline, patience_ms, outage))
		add_problem(test, "the service is active, but SMTP, IMAP or web did not come back; "
				  "check `zmcontrol status` and the firewall");
	if (!test->options->json)
		mail_outage_print(outage);
	if (!ports_check_after(&test->ports[index], timeline->node, deadline_ms, problem))
		add_problem(test, problem);
}

/* index: of the service in test->services. */
static enum cli_exit add_outage(struct test *test, const json_t *records, size_t index,
				const struct outage_cause *cause)
{
	const char *service = field_text(json_array_get(test->services, index), "name");
	struct timeline timeline;
	json_t *outage;

	if (!outage_find(records, service, cause, &timeline))
		return client_fail(test->options, CLI_FAILED, "NO_HISTORY",
				   "%s: failover finished, but this node's event log lacks the "
				   "steps; run `zcsmgr history` on the active node",
				   service);
	outage = outage_build(&timeline, cause, &test->tuning);
	json_array_append_new(test->outages, outage);
	if (!test->options->json)
		outage_print(outage);
	check_clients(test, index, &timeline, outage);
	fflush(stdout);
	return CLI_DONE;
}

/* Counts the mails of the named service's last outage. */
static void count_mail(struct test *test)
{
	char problem[MAIL_COUNT_PROBLEM_SIZE];
	json_t *outage, *last = NULL;
	bool is_local;
	size_t i;

	json_array_foreach(test->outages, i, outage) {
		if (field_is(outage, "service", field_text(test->service, "name")))
			last = outage;
	}
	is_local = field_is(last, "to", field_text(test->status, "node"));
	mail_count_end(test->count, is_local ? config_of(test, test->service) : NULL, last,
		       problem);
	add_problem(test, problem);
}

/* Names what a passed test has not shown. */
static void add_limits(const struct test *test, char text[PROBLEMS_SIZE])
{
	bool has_mail = test->options->mailbox != NULL;
	const json_t *service, *resource;
	size_t i, k;

	json_array_foreach(test->services, i, service) {
		has_mail |= ports_have_smtp(&test->ports[i]);
		json_array_foreach(json_object_get(service, "resources"), k, resource) {
			has_mail |= field_is(resource, "type", "zimbra");
		}
	}
	if (has_mail && !test->count->total)
		text_append(text, PROBLEMS_SIZE, ". Mail was not counted%s",
			    test->options->mailbox ? "" : "; --mailbox does that");
	if (!config_of(test, test->service))
		text_append(
			text, PROBLEMS_SIZE,
			". The ports of the checks in zcsmgr.conf are unknown to this user; run "
			"the test as root to include them");
}

/* The last answer; with --json it has all outages. text: how the last step has ended. */
static enum cli_exit conclude(const struct test *test, enum cli_exit result, const char *text)
{
	char whole[PROBLEMS_SIZE] = "";
	json_auto_t *answer = NULL;

	text_append(whole, sizeof(whole), "%s", test->problems);
	if (result != CLI_DONE || !*test->problems)
		text_join(whole, sizeof(whole), ". ", "%s", text);
	if (result == CLI_DONE && *test->problems)
		result = CLI_FAILED;
	add_limits(test, whole);
	text_clean(whole, sizeof(whole), whole, strlen(whole));
	answer = json_pack("{s:s, s:s, s:s, s:s, s:O, s:O?}", "result",
			   result == CLI_DONE ? "done" : "failed", "code",
			   result == CLI_DONE	   ? "DONE"
			   : result == CLI_TIMEOUT ? "TIMEOUT"
						   : "FAILED_CRASH_TEST",
			   "text", whole, "node", test->node, "outages", test->outages, "mail",
			   test->count->total);
	client_conclude(test->options, answer);
	return result;
}

/* ---- before the interruption ---------------------------------------------------------------- */

/* CLI_DONE: clients reach the services now, so that the test can measure their return. */
static enum cli_exit prepare_clients(struct test *test)
{
	char problem[PORTS_PROBLEM_SIZE];
	const json_t *service;
	size_t i;

	json_array_foreach(test->services, i, service) {
		ports_list(&test->ports[i], service, config_of(test, service));
		if (!ports_check_before(&test->ports[i], test->node, problem))
			return client_fail(test->options, CLI_REFUSED, "PORT_UNREACHABLE", "%s",
					   problem);
		mail_outage_prepare(&test->mail[i], service);
	}
	return mail_count_prepare(test->count, test->service);
}

static void watch_clients(struct test *test)
{
	for (size_t i = 0; i < json_array_size(test->services); i++)
		mail_outage_begin(&test->mail[i]);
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

	if (stays_off(test)) {
		snprintf(text, sizeof(text),
			 "test passed. %s stays powered off because zcsmgr.conf has `power_on = "
			 "false`; power it on yourself",
			 test->node);
		return conclude(test, CLI_DONE, text);
	}
	if (!test->options->json)
		fprintf(stderr, "Waiting for %s to become ready as a standby.\n", test->node);
	result = await_until(&test->await, check_return, test,
			     (long)(monotonic_ms() - test->await.progress.begin_ms) + BACK_MS,
			     reason);
	if (result != CLI_DONE && !*reason)
		return result;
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

static bool is_starting(const struct test *test)
{
	enum cli_exit failure;
	json_auto_t *status = client_status(test->options, &failure);
	const json_t *service;
	size_t i;

	json_array_foreach(test->services, i, service) {
		if (field_is(now_of(status, service), "phase", "starting"))
			return true;
	}
	return false;
}

/* A crash recovery can take long. The daemon limits each start. */
static enum cli_exit wait_for_failover(struct test *test, char text[AWAIT_SIZE])
{
	for (long limit_ms = FAILOVER_MS;; limit_ms += FAILOVER_MS) {
		enum cli_exit result =
			await_until(&test->await, check_failover, test, limit_ms, text);

		if (result != CLI_TIMEOUT || !*text || test->options->timeout_ms ||
		    !is_starting(test))
			return result;
	}
}

/* Returns the event log, or NULL as await_events(). Notes the problems that it shows. */
static json_t *examine_events(struct test *test, enum cli_exit *failure)
{
	json_t *records = await_events(test->options, 0, failure);
	char problem[PEER_RETURN_SIZE];
	const json_t *service;
	size_t i;

	json_array_foreach(test->services, i, service) {
		if (peer_return_was_needed(records, service, test->node, problem))
			add_problem(test, problem);
	}
	return records;
}

static enum cli_exit report_failover(struct test *test, const json_t *records)
{
	const struct outage_cause cause = {.code = "OPERATOR_CRASH_TEST", .from = test->node};
	char too_slow[TUNING_PROBLEM_SIZE];

	for (size_t i = 0; i < json_array_size(test->services); i++) {
		enum cli_exit result = add_outage(test, records, i, &cause);

		if (result != CLI_DONE)
			return result;
	}
	count_mail(test);
	tuning_check_power_off(records, test->node, json_object_get(test->status, "fencing"),
			       too_slow);
	add_problem(test, too_slow);
	return wait_for_return(test);
}

static enum cli_exit crash(struct test *test)
{
	enum cli_exit result, failure = CLI_DONE;
	json_auto_t *records = NULL;
	char text[AWAIT_SIZE];

	watch_clients(test);
	await_begin(&test->await, test->options);
	result = send_request(test, client_request("crash-test", NULL, test->node));
	test->off_ms = test->await.shown_ms = monotonic_ms();
	if (result != CLI_DONE)
		return result;
	result = wait_for_failover(test, text);
	if (result != CLI_DONE && !*text)
		return result;
	records = examine_events(test, &failure);
	if (failure != CLI_DONE)
		return failure;
	return result == CLI_DONE ? report_failover(test, records) : conclude(test, result, text);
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

static enum cli_exit check_durability(const struct test *test)
{
	char doubt[DURABILITY_DOUBT_SIZE];

	if (!durability_doubt(test->comparison, test->status, test->node, doubt))
		return CLI_DONE;
	if (!test->options->force)
		return client_fail(test->options, CLI_REFUSED, "DURABILITY_IN_DOUBT",
				   "the power-off could lose acknowledged writes: %s. To accept "
				   "that, add --force",
				   doubt);
	output_say(stderr, OUTPUT_WARNING, 0, "The power-off may lose acknowledged writes: %s.",
		   doubt);
	return CLI_DONE;
}

/* The standby may have become unready while the prompt was waiting, or the first mails flowed. */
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

static enum cli_exit begin_crash(struct test *test)
{
	enum cli_exit result = check_crash(test, test->status);

	if (result == CLI_DONE)
		result = check_durability(test);
	if (result == CLI_DONE)
		result = prepare_clients(test);
	if (result != CLI_DONE)
		return result;
	warn_of_resyncs(test, test->status);
	if (!test->options->yes) {
		show_crash(test, test->status);
		fprintf(stderr, "Power off %s?", test->node);
		if (!output_agrees())
			return client_fail(test->options, CLI_REFUSED, "NOT_CONFIRMED",
					   "cancelled; nothing was changed");
	}
	result = mail_count_begin(test->count);
	if (result == CLI_DONE && (!test->options->yes || test->options->mailbox))
		result = check_again(test);
	return result == CLI_DONE ? crash(test) : result;
}

/* ---- a planned move ------------------------------------------------------------------------- */

/* NULL: to the best other node. */
static enum cli_exit move(struct test *test, const char *from, const char *to)
{
	const struct outage_cause cause = {.code = "OPERATOR_MOVE", .from = from};
	enum cli_exit result, failure = CLI_FAILED;
	json_auto_t *records = NULL;

	watch_clients(test);
	result = send_request(test, client_request("move", field_text(test->service, "name"), to));
	if (result != CLI_DONE)
		return result;
	records = await_events(test->options, 0, &failure);
	return records ? add_outage(test, records, 0, &cause) : failure;
}

static bool agrees_to_move_back(const struct test *test)
{
	if (test->options->yes)
		return true;
	fprintf(stderr, "Move it back to %s?", test->node);
	return output_agrees();
}

static enum cli_exit move_there_and_back(struct test *test)
{
	enum cli_exit result = move(test, test->node, NULL);

	if (result != CLI_DONE)
		return result;
	/* A service that clients cannot reach moves back at once; its mails are counted then. */
	if (!*test->problems)
		count_mail(test);
	if (!agrees_to_move_back(test))
		return conclude(test, CLI_DONE, "test passed");
	if (!*test->problems)
		mail_count_resume(test->count, test->problems);
	result = move(test, field_text(json_array_get(test->outages, 0), "to"), test->node);
	if (result != CLI_DONE)
		return result;
	count_mail(test);
	return conclude(test, result, "test passed");
}

static enum cli_exit begin_move(struct test *test)
{
	enum cli_exit result = prepare_clients(test);

	if (result == CLI_DONE && !test->options->yes) {
		fprintf(stderr, "%s will be stopped on %s and started on another node.\nMove it?",
			field_text(test->service, "name"), test->node);
		if (!output_agrees())
			return client_fail(test->options, CLI_REFUSED, "NOT_CONFIRMED",
					   "cancelled; nothing was changed");
	}
	if (result == CLI_DONE)
		result = mail_count_begin(test->count);
	return result == CLI_DONE ? move_there_and_back(test) : result;
}

/* ---- the verb ------------------------------------------------------------------------------- */

/* A crash hits everything that runs on the node. */
static json_t *find_interrupted(const struct test *test)
{
	json_t *services = json_array(), *service;
	size_t i;

	json_array_foreach(json_object_get(test->status, "services"), i, service) {
		if ((test->options->move ? service == test->service
					 : field_is(service, "holder", test->node)) &&
		    json_array_size(services) < CONFIG_SERVICES)
			json_array_append(services, service);
	}
	return services;
}

static enum cli_exit run(struct test *test)
{
	char text[FAILOVER_REASON_SIZE];
	enum cli_exit result;

	if (!failover_view_ready(test->service, "switchover", text))
		return client_fail(test->options, CLI_REFUSED, "NO_TAKEOVER", "%s", text);
	test->node = field_text(test->service, "holder");
	test->services = find_interrupted(test);
	test->outages = json_array();
	tuning_open(&test->tuning, test->status);
	result = test->options->move ? begin_move(test) : begin_crash(test);
	for (unsigned i = 0; i < CONFIG_SERVICES; i++)
		mail_outage_close(&test->mail[i]);
	tuning_close(&test->tuning);
	json_decref(test->outages);
	json_decref(test->services);
	return result;
}

/* Reads the status, and finds the service in it. name NULL: the only one. *status is the caller's.
 */
static enum cli_exit find_service(struct test *test, const char *name, json_t **status)
{
	enum cli_exit failure = CLI_FAILED;
	const json_t *services;

	test->status = *status = client_status(test->options, &failure);
	if (!*status)
		return failure;
	services = json_object_get(*status, "services");
	if (!name && json_array_size(services) != 1) {
		output_error("crash-test: specify a service; `zcsmgr status` lists the services");
		return CLI_USAGE;
	}
	test->service = name ? field_find_name(services, name) : json_array_get(services, 0);
	if (!test->service)
		return client_fail(test->options, CLI_REFUSED, "UNKNOWN_SERVICE",
				   "unknown service %s; `zcsmgr status` lists the services", name);
	return CLI_DONE;
}

/* The comparison also refreshes the readiness, so the status is read again after it. */
static enum cli_exit compare_and_run(struct test *test, const char *name)
{
	json_auto_t *first = NULL, *comparison = NULL, *status = NULL;
	enum cli_exit result = find_service(test, name, &first);

	if (result != CLI_DONE)
		return result;
	if (!test->options->json)
		fprintf(stderr, "Checking all nodes.\n");
	test->comparison = comparison = client_run(
		test->options, client_request("compare", NULL, NULL), CLIENT_EXAMINE_MS, &result);
	if (!comparison)
		return result;
	if (client_result(comparison) == CLI_NO_DAEMON)
		return client_conclude(test->options, comparison);
	result = find_service(test, name, &status);
	return result == CLI_DONE ? run(test) : result;
}

enum cli_exit crash_test_verb(const struct cli_options *options, char **arguments)
{
	struct mail_count count;
	struct test test = {.options = options, .count = &count};
	enum cli_exit result;

	if (!options->mailbox != !options->password_file) {
		output_error(
			"--mailbox and --password-file need each other; see `zcsmgr crash-test "
			"--help`");
		return CLI_USAGE;
	}
	if (!options->yes && !isatty(STDIN_FILENO)) {
		output_error(
			"crash-test needs a terminal for confirmation; add --yes to interrupt the "
			"service");
		return CLI_USAGE;
	}
	result = mail_count_open(&count, options);
	if (result == CLI_DONE)
		result = compare_and_run(&test, arguments[1]);
	mail_count_close(&count);
	return result;
}
