/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the daemons tell each other of resources that are up, but not right. */
#include "played_daemon.h"

#include "resource_complaints.h"

static const char full[] = "/opt/zimbra is full";

/* How many messages with that text wait for corosync to bring them back. */
static unsigned sent_with(const char *text)
{
	unsigned count = 0;

	for (const struct sent *sent = corosync.sent; sent; sent = sent->next)
		count += sent->size > 4 && memcmp(sent->bytes, "ZCST", 4) == 0 &&
			 memmem(sent->bytes, sent->size, text, strlen(text)) != NULL;
	return count;
}

static void complain(const char *text)
{
	played.callbacks->verdict(played.data, 0, 0, VERDICT_OK, text, 0);
}

static void a_complaint_is_sent_once_and_its_end_too(void **state)
{
	(void)state;
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	pass(50);
	complain(full);
	assert_int_equal(sent_with(full), 1);
	assert_true(attention_has("zimbra: resource filesystem on astapor: /opt/zimbra is full"));
	pass(50);
	complain(full);
	assert_int_equal(sent_with(full), 0);
	complain("");
	assert_int_equal(sent_with("[{\"report\":"), 1);
	assert_false(attention_has(full));
}

static void expect_restart(const char *code)
{
	expect_code(ask(json_pack("{s:s, s:s}", "verb", "restart", "service", "zimbra"), NULL, 0),
		    code);
}

static void the_flag_refuses_a_restart_and_the_words_do_not(void **state)
{
	(void)state;
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	pass(50);
	played.callbacks->verdict(played.data, 0, 1, VERDICT_OK, "expired", PROCESS_CANNOT_START);
	assert_int_equal(sent_with("expired; the next start would fail"),
			 1); /* for older daemons */
	expect_restart("REFUSED_LAST");
	played.callbacks->verdict(played.data, 0, 1, VERDICT_OK, "the next start would fail", 0);
	expect_restart("DONE");
}

static void take(const char *message)
{
	corosync_tell(2, message, strlen(message));
}

static size_t told(void)
{
	return json_array_size(json_object_get(daemon_->complaints.others, "2"));
}

static void what_is_no_tiding_is_passed_over(void **state)
{
	static const char line[] = "{\"service\":\"zimbra\",\"level\":\"error\",\"text\":\"x\"},";
	char many[100 * sizeof(line)] = "ZCST[";

	(void)state;
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	take("ZCST[{\"service\":\"zimbra\",\"level\":\"warning\",\"text\":\"late\"},"
	     "{\"service\":7,\"level\":\"error\",\"text\":\"x\"},{\"text\":\"y\"},8]");
	assert_int_equal(told(), 1);
	for (unsigned i = 0; i < 90; i++)
		strcat(many, line);
	strcpy(many + strlen(many) - 1, "]");
	take(many);
	assert_int_equal(told(), 16);
	take("ZCST{");
	assert_int_equal(told(), 0);
}

static bool peer_cannot_start(void)
{
	const json_t *lines = json_object_get(daemon_->complaints.others, "2");

	return json_is_true(json_object_get(json_array_get(lines, 0), "cannot_start"));
}

static void only_the_words_of_an_older_daemon_become_the_flag(void **state)
{
#define WORDS                                                                                      \
	"ZCST[{\"service\":\"zimbra\",\"level\":\"warning\",\"text\":\"the next start would "      \
	"fail\""
	(void)state;
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	take(WORDS "}]");
	assert_true(peer_cannot_start());
	take(WORDS ",\"cannot_start\":false}]");
	assert_false(peer_cannot_start());
}

static void a_report_is_kept_until_its_node_sends_none(void **state)
{
	(void)state;
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	take("ZCST[{\"report\":{\"cannot_fence\":[1]}}]");
	assert_int_equal(told(), 0);
	assert_non_null(json_object_get(daemon_->complaints.reports, "2"));
	take("ZCST[]"); /* an older daemon has taken its place */
	assert_null(json_object_get(daemon_->complaints.reports, "2"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_complaint_is_sent_once_and_its_end_too),
		TEST(the_flag_refuses_a_restart_and_the_words_do_not),
		TEST(only_the_words_of_an_older_daemon_become_the_flag),
		TEST(a_report_is_kept_until_its_node_sends_none),
		TEST(what_is_no_tiding_is_passed_over),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
