/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crash_test_power_off.h"

#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "client.h"
#include "clocks.h"
#include "control.h"
#include "failover_view.h"
#include "field.h"
#include "output.h"
#include "resync.h"
#include "text.h"

enum {
	LOST_MS = 60 * 1000,	      /* Corosync detects a power-off much sooner */
	FAILOVER_MS = 15 * 60 * 1000, /* extended while a service is starting */
	BACK_MS = 30 * 60 * 1000,     /* a slow boot, and then a resync */
};

/* ---- what is waited for --------------------------------------------------------------------- */

static const json_t *now_of(const json_t *status, const json_t *service)
{
	return field_find_name(json_object_get(status, "services"), field_text(service, "name"));
}

/* The worst reason why the service is not active. */
static const char *reason_of(const json_t *service)
{
	const json_t *why = json_object_get(service, "why");

	json_each(reason, why) {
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

	json_each(service, test->services) {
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

	json_each(service, test->services) {
		const json_t *nodes = json_object_get(now_of(status, service), "nodes");

		if (!failover_view_ready(field_find_name(nodes, test->node), "switchover", text))
			return AWAIT_NOT_YET;
	}
	return AWAIT_REACHED;
}

/* ---- whether a power-off could lose acknowledged writes -------------------------------------- */

enum { DURABILITY_DOUBT_SIZE = 800 };

/* The object of a finding about a resource is "SERVICE/RESOURCE". */
static bool is_about_other_node(const json_t *finding, const json_t *status, const char *node)
{
	const char *object = field_text(finding, "object");

	json_each(service, json_object_get(status, "services")) {
		const char *name = field_text(service, "name");

		if (strcspn(object, "/") == strlen(name) &&
		    strncmp(object, name, strlen(name)) == 0)
			return !field_is(service, "holder", node);
	}
	return false;
}

static void find_risks(const json_t *findings, const json_t *status, const char *node,
		       char text[DURABILITY_DOUBT_SIZE])
{
	unsigned count = 0;

	json_each(finding, findings) {
		if (field_is(finding, "risk", "durability") &&
		    !field_is(finding, "finding", "ok") &&
		    !is_about_other_node(finding, status, node) && count++ == 0)
			text_append(text, DURABILITY_DOUBT_SIZE, "%.100s: %.600s",
				    field_text(finding, "object"), field_text(finding, "text"));
	}
	if (count > 1)
		text_append(text, DURABILITY_DOUBT_SIZE, ". `zcsmgr check` shows %u more",
			    count - 1);
}

/* Only the active node can read the settings on the replicated disk. NULL: it has. */
static const char *why_unchecked(const json_t *comparison, const json_t *status, const char *node)
{
	const json_t *findings = json_object_get(comparison, "findings");
	const char *version = field_text(field_find_name(json_object_get(status, "nodes"), node),
					 STATUS_NODE_VERSION);
	bool has_reported = false;

	if (!findings)
		return field_text(comparison, "text");
	json_each(finding, findings) {
		if (!field_is(finding, "node", node))
			continue;
		if (field_is(finding, "object", "check") && !field_is(finding, "finding", "ok"))
			return field_text(finding, "text");
		has_reported = true;
	}
	if (*version && !field_is(status, "version", version))
		return "it runs another release of zcsmgr, which may lack these checks";
	return has_reported ? NULL : "it has reported nothing";
}

/* comparison: the daemon's answer to `compare`. True: text has the doubt about the services that
 * run on that node, and the fix. */
static bool find_durability_doubt(const json_t *comparison, const json_t *status, const char *node,
				  char text[DURABILITY_DOUBT_SIZE])
{
	const char *why = why_unchecked(comparison, status, node);

	text[0] = '\0';
	find_risks(json_object_get(comparison, "findings"), status, node, text);
	if (!*text && why)
		text_append(text, DURABILITY_DOUBT_SIZE,
			    "the settings on %s are unknown (%.400s). Run `zcsmgr check`, and fix "
			    "what it reports",
			    node, why);
	return *text != '\0';
}

/* ---- whether the failover needed the peer ---------------------------------------------------- */

/* The crash test powers the node on again, which a real failure does not. This finds a failover
 * that has depended on that. */

enum { PEER_RETURN_SIZE = 768 };

/* What the events say about one service. */
struct story {
	bool has_begun, is_lost, is_back;
	const json_t *failure; /* of a start while the node was away, unless a later one worked */
	const json_t *late; /* a step that must not wait for the node, but ended after its return */
};

static bool is_about_drbd(const json_t *record, const json_t *service)
{
	return field_is(field_find_name(json_object_get(service, "resources"),
					field_text(record, "resource")),
			"type", "drbd");
}

static bool is_failed_start(const json_t *record)
{
	return field_is(record, "code", "START_FAILED") ||
	       field_is(record, "code", "START_TIMEOUT");
}

/* A node may boot sooner than Zimbra starts, so only the steps that involve the peer can be late.
 */
static void read_own(struct story *story, const json_t *record, const json_t *service)
{
	bool started = field_is(record, "code", "STARTED");
	bool failed = is_failed_start(record);

	if (story->is_back) {
		if (!story->late && (field_is(record, "code", "ACQUIRED") ||
				     ((started || failed) && is_about_drbd(record, service))))
			story->late = record;
	} else if (field_is(record, "code", "DISK_CONNECTED")) {
		story->is_back = story->is_lost;
	} else if (failed) {
		story->failure = record;
	} else if (field_is(record, "code", "ACTIVE") ||
		   (started &&
		    field_is(story->failure, "resource", field_text(record, "resource")))) {
		story->failure = NULL;
	}
}

static struct story read_story(const json_t *records, const json_t *service, const char *node)
{
	struct story story = {0};

	json_each(record, records) {
		bool is_about_node = field_is(record, "about", node);

		if (is_about_node && field_is(record, "code", "OPERATOR_CRASH_TEST"))
			story = (struct story){.has_begun = true};
		else if (is_about_node && field_is(record, "code", "NODE_LOST"))
			story.is_lost = true;
		else if (is_about_node && field_is(record, "code", "NODE_JOINED"))
			story.is_back = true;
		else if (story.has_begun &&
			 field_is(record, "service", field_text(service, "name")))
			read_own(&story, record, service);
	}
	return story;
}

/* Reads this node's events since the last crash test of that node. service is of the status.
 * True: the service could not start while the node was away, and text has the cause and the fix. */
static bool peer_return_was_needed(const json_t *records, const json_t *service, const char *node,
				   char text[PEER_RETURN_SIZE])
{
	struct story story = read_story(records, service, node);
	const json_t *cause = story.failure ? story.failure : story.late;
	char sentence[400];

	text[0] = '\0';
	if (!cause)
		return false;
	if (is_failed_start(cause))
		text_append(text, PEER_RETURN_SIZE, "%s did not start while %s was off: %s",
			    field_text(service, "name"), node,
			    field_sentence(cause, sentence, sizeof(sentence)));
	else
		text_append(text, PEER_RETURN_SIZE, "%s: %s only after %s was back",
			    field_text(service, "name"),
			    field_is(cause, "code", "ACQUIRED") ? "the service was acquired"
								: "DRBD was promoted",
			    node);
	text_append(
		text, PEER_RETURN_SIZE, ". If %s stayed down, so would the service. %s", node,
		is_about_drbd(cause, service)
			? "DRBD's fence-peer handler must reach zcsmgrd on the standby: look for "
			  "its exit code in `dmesg`, and for SELinux or AppArmor denials"
			: "See `zcsmgr history --last 50`");
	return true;
}

/* ---- the test ------------------------------------------------------------------------------- */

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
		return crash_test_conclude(test, CLI_DONE, text);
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
	return crash_test_conclude(test, result, text);
}

static bool is_starting(const struct test *test)
{
	enum cli_exit failure;
	json_auto_t *status = client_status(test->options, &failure);

	json_each(service, test->services) {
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

	json_each(service, test->services) {
		if (peer_return_was_needed(records, service, test->node, problem))
			crash_test_add_problem(test, problem);
	}
	return records;
}

static enum cli_exit report_failover(struct test *test, const json_t *records)
{
	const struct outage_cause cause = {.code = "OPERATOR_CRASH_TEST", .from = test->node};
	char too_slow[TUNING_PROBLEM_SIZE];

	for (size_t i = 0; i < json_array_size(test->services); i++) {
		enum cli_exit result = crash_test_add_outage(test, records, i, &cause);

		if (result != CLI_DONE)
			return result;
	}
	crash_test_count_mail(test);
	tuning_check_power_off(records, test->node, json_object_get(test->status, "fencing"),
			       too_slow);
	crash_test_add_problem(test, too_slow);
	return wait_for_return(test);
}

static enum cli_exit crash(struct test *test)
{
	enum cli_exit result, failure = CLI_DONE;
	json_auto_t *records = NULL;
	char text[AWAIT_SIZE];

	crash_test_watch_clients(test);
	await_begin(&test->await, test->options);
	result = crash_test_request(test, client_request("crash-test", NULL, test->node));
	test->off_ms = test->await.shown_ms = monotonic_ms();
	if (result != CLI_DONE)
		return result;
	result = wait_for_failover(test, text);
	if (result != CLI_DONE && !*text)
		return result;
	records = examine_events(test, &failure);
	if (failure != CLI_DONE)
		return failure;
	return result == CLI_DONE ? report_failover(test, records)
				  : crash_test_conclude(test, result, text);
}

static void show_crash(const struct test *test, const json_t *status)
{
	output_say(stderr, OUTPUT_BOLD, 0,
		   "%s will be powered off without a shutdown, as in a power failure.%s",
		   test->node,
		   stays_off(test) ? "" : " The node is powered on again after the failover.");
	failover_view_show_waiting(status, test->node);
	json_each(problem, json_object_get(status, "attention")) {
		output_say(stderr, output_level(field_text(problem, "level")), 2, "%s",
			   field_text(problem, "text"));
	}
}

/* CLI_DONE: failover would work. */
static enum cli_exit check_crash(const struct test *test, const json_t *status)
{
	char text[FAILOVER_REASON_SIZE];

	if (field_is(status, "node", test->node))
		return client_refuse(test->options, REASON_REFUSED_FENCE_SELF, test->node);
	json_each(service, json_object_get(status, "services")) {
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

	if (!find_durability_doubt(test->comparison, test->status, test->node, doubt))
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
	json_each(service, json_object_get(status, "services")) {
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

enum cli_exit crash_test_power_off(struct test *test)
{
	enum cli_exit result = check_crash(test, test->status);

	if (result == CLI_DONE)
		result = check_durability(test);
	if (result == CLI_DONE)
		result = crash_test_prepare_clients(test);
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
