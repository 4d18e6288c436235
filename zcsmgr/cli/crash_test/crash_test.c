/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verb crash-test: finds the service, and tests a failover or, with --move, a switchover. */
#include <stdio.h>
#include <unistd.h>

#include "cli.h"
#include "client.h"
#include "crash_test_power_off.h"
#include "failover_view.h"
#include "field.h"
#include "output.h"

/* A crash hits everything that runs on the node. */
static json_t *find_interrupted(const struct test *test)
{
	json_t *services = json_array();

	json_each(service, json_object_get(test->status, "services")) {
		if ((test->options->move ? service == test->service
					 : field_is(service, "holder", test->node)) &&
		    json_array_size(services) < CONFIG_SERVICES)
			json_array_append(services, service);
	}
	return services;
}

/* NULL: to the best other node. */
static enum cli_exit move(struct test *test, const char *from, const char *to)
{
	const struct outage_cause cause = {.code = "OPERATOR_MOVE", .from = from};
	enum cli_exit result, failure = CLI_FAILED;
	json_auto_t *records = NULL;

	crash_test_watch_clients(test);
	result = crash_test_request(test,
				    client_request("move", field_text(test->service, "name"), to));
	if (result != CLI_DONE)
		return result;
	records = await_events(test->options, 0, &failure);
	return records ? crash_test_add_outage(test, records, 0, &cause) : failure;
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
		crash_test_count_mail(test);
	if (!agrees_to_move_back(test))
		return crash_test_conclude(test, CLI_DONE, "test passed");
	if (!*test->problems)
		mail_count_resume(test->count, test->problems);
	result = move(test, field_text(json_array_get(test->outages, 0), "to"), test->node);
	if (result != CLI_DONE)
		return result;
	crash_test_count_mail(test);
	return crash_test_conclude(test, result, "test passed");
}

/* Moves the service to another node and back, and shows the duration of each step. */
static enum cli_exit test_switchover(struct test *test)
{
	enum cli_exit result = crash_test_prepare_clients(test);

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
	result = test->options->move ? test_switchover(test) : crash_test_power_off(test);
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
	if (options->imap_user && !options->mailbox) {
		output_error("--imap-user needs --mailbox; see `zcsmgr crash-test --help`");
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
