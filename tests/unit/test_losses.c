/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a daemon answers when another one asks what would be lost with its copy. */
#include "played_daemon.h"

#include <jansson.h>

#include "losses.h"

static json_t *answered;

/* What was sent, before corosync brings it back. */
static bool has_answered(void *data)
{
	(void)data;
	for (const struct sent *sent = corosync.sent; sent && !answered; sent = sent->next) {
		json_t *message =
			sent->size > 4 && memcmp(sent->bytes, "ZCSL", 4) == 0
				? json_loadb((const char *)sent->bytes + 4, sent->size - 4, 0, NULL)
				: NULL;

		if (json_object_get(message, "answer"))
			answered = json_incref(json_object_get(message, "losses"));
		json_decref(message);
	}
	return answered;
}

static void begin_to_look(void)
{
	static const char question[] = "ZCSL{\"ask\":7,\"node\":1,\"service\":\"zimbra\"}";

	write_config(with_drbd);
	begin();
	corosync_connect();
	wait_for("probe zimbra/filesystem");
	played.never_ends = true; /* but as the test has it end */
	corosync_tell(2, question, sizeof(question) - 1);
	assert_true(daemon_->losses.examination.under_way);
}

static bool nothing_runs(void *data)
{
	(void)data;
	return played.run_count == 0;
}

static void expect_problem(const char *problem)
{
	assert_true(has_answered(NULL));
	assert_string_equal(json_string_value(json_object_get(answered, "problem")), problem);
	json_decref(answered);
	answered = NULL;
	assert_true(loop_until(daemon_->context.loop, nothing_runs, NULL, 5000));
}

static void a_failure_is_told_whatever_its_bytes(void **state)
{
	(void)state;
	begin_to_look();
	played.caller->done(played.data, 0, OUTCOME_FAILED, "kaputt: gr\xfc\xdf");
	expect_problem("kaputt: gr??");
}

/* As when memory was short where it was written or read. */
static void a_look_without_a_result_is_no_answer(void **state)
{
	(void)state;
	begin_to_look();
	played.caller->line(played.data, 0, "{\"subject\":\"hello\"}");
	played.caller->done(played.data, 0, OUTCOME_OK, "");
	expect_problem("the node with that replica returned no result; try again");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_failure_is_told_whatever_its_bytes),
		TEST(a_look_without_a_result_is_no_answer),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
