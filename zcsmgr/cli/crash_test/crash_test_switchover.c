/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crash_test_switchover.h"

#include <stdio.h>

#include "client.h"
#include "field.h"
#include "output.h"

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

enum cli_exit crash_test_switchover(struct test *test)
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
