/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crash_test_run.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "client.h"
#include "clocks.h"
#include "field.h"
#include "text.h"

enum { CLIENTS_MS = 60 * 1000 }; /* for clients to be served once the service is active */

/* NULL: this user may not read zcsmgr.conf. */
static const struct service_config *config_of(const struct test *test, const json_t *service)
{
	const struct config *config = test->tuning.config;
	int index = config ? config_find_service(config, field_text(service, "name")) : -1;

	return index < 0 ? NULL : &config->services[index];
}

/* ---- the report ----------------------------------------------------------------------------- */

void crash_test_add_problem(struct test *test, const char *text)
{
	if (*text && !strstr(test->problems, text))
		text_join(test->problems, sizeof(test->problems), ". ", "%s", text);
}

static bool spans_sites(const json_t *service)
{
	return vips_of_sites(service).count > 1;
}

/* The test goes by address. Clients find the other site only through a resource, such as the DNS
   update, which is optional and so does not fail the start. */
static void check_redirection(struct test *test, const char *name, const char *node)
{
	enum cli_exit failure;
	json_auto_t *status = client_status(test->options, &failure);
	const json_t *service = field_find_name(json_object_get(status, "services"), name);
	char problem[PORTS_PROBLEM_SIZE];

	json_each(resource, json_object_get(service, "resources")) {
		if (!field_lists(resource, "failed_on", node))
			continue;
		snprintf(problem, sizeof(problem),
			 "resource %s has failed on %s, so clients may not find %s there; see "
			 "`zcsmgr history` on that node",
			 field_text(resource, "name"), node, name);
		crash_test_add_problem(test, problem);
	}
}

static void check_clients(struct test *test, size_t index, const struct timeline *timeline,
			  json_t *outage)
{
	long patience_ms =
		test->options->timeout_ms ? MIN(test->options->timeout_ms, CLIENTS_MS) : CLIENTS_MS;
	uint64_t deadline_ms = monotonic_ms() + (uint64_t)patience_ms;
	char problem[PORTS_PROBLEM_SIZE];

	if (!mail_outage_end(&test->mail[index], timeline, patience_ms, outage))
		crash_test_add_problem(
			test, "the service is active, but SMTP, IMAP or web did not come back; "
			      "check `zmcontrol status` and the firewall");
	if (!test->options->json)
		mail_outage_print(outage);
	if (!ports_check_after(&test->ports[index], timeline->node, deadline_ms, problem))
		crash_test_add_problem(test, problem);
}

enum cli_exit crash_test_add_outage(struct test *test, const json_t *records, size_t index,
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
	if (spans_sites(json_array_get(test->services, index)))
		check_redirection(test, service, timeline.node);
	fflush(stdout);
	return CLI_DONE;
}

void crash_test_count_mail(struct test *test)
{
	char problem[MAIL_COUNT_PROBLEM_SIZE];
	json_t *last = NULL;
	bool is_local;

	json_each(outage, test->outages) {
		if (field_is(outage, "service", field_text(test->service, "name")))
			last = outage;
	}
	is_local = field_is(last, "to", field_text(test->status, "node"));
	mail_count_end(test->count, is_local ? config_of(test, test->service) : NULL, last,
		       problem);
	crash_test_add_problem(test, problem);
}

/* Names what a passed test has not shown. */
static void add_limits(const struct test *test, char text[PROBLEMS_SIZE])
{
	bool has_mail = test->options->mailbox != NULL;
	const json_t *service;
	size_t i;

	json_array_foreach(test->services, i, service) {
		has_mail |= ports_have_smtp(&test->ports[i]);
		json_each(resource, json_object_get(service, "resources")) {
			has_mail |= field_is(resource, "type", "zimbra");
		}
	}
	if (has_mail && !test->count->total)
		text_append(text, PROBLEMS_SIZE, ". Mail was not counted%s",
			    test->options->mailbox ? "" : "; --mailbox does that");
	if (spans_sites(test->service))
		text_append(text, PROBLEMS_SIZE,
			    ". The test went by the VIP of each site; clients that go by name wait "
			    "for up to the DNS record's TTL longer");
	if (!config_of(test, test->service))
		text_append(
			text, PROBLEMS_SIZE,
			". The ports of the checks in zcsmgr.conf are unknown to this user; run "
			"the test as root to include them");
}

enum cli_exit crash_test_conclude(const struct test *test, enum cli_exit result, const char *text)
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

enum cli_exit crash_test_prepare_clients(struct test *test)
{
	char problem[PORTS_PROBLEM_SIZE];
	bool by_lmtp = false;
	const json_t *service;
	size_t i;

	json_array_foreach(test->services, i, service) {
		ports_list(&test->ports[i], service, config_of(test, service));
		if (!ports_check_before(&test->ports[i], test->node, problem))
			return client_fail(test->options, CLI_REFUSED, "PORT_UNREACHABLE", "%s",
					   problem);
		mail_outage_prepare(&test->mail[i], service, ports_have_only_lmtp(&test->ports[i]));
		if (field_is(service, "name", field_text(test->service, "name")))
			by_lmtp = ports_have_only_lmtp(&test->ports[i]);
	}
	return mail_count_prepare(test->count, test->service, by_lmtp);
}

void crash_test_watch_clients(struct test *test)
{
	for (size_t i = 0; i < json_array_size(test->services); i++)
		mail_outage_begin(&test->mail[i]);
}

enum cli_exit crash_test_request(const struct test *test, json_t *message)
{
	enum cli_exit failure = CLI_FAILED;
	json_auto_t *answer = client_run(test->options, message, CLIENT_ACT_MS, &failure);

	if (!answer)
		return failure;
	return client_result(answer) == CLI_DONE ? CLI_DONE
						 : client_conclude(test->options, answer);
}
