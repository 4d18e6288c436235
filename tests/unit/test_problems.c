/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Every problem of the status is an event when it begins and when it ends. */
#include "played_daemon.h"

#include "field.h"

/* The events of that code, as "level problem: text" lines. */
static const char *logged(const char *code)
{
	static char text[4096];
	json_auto_t *events =
		journal_history(daemon_->context.journal, NULL, JOURNAL_RECORDS, SIZE_MAX, NULL);
	FILE *lines = fmemopen(text, sizeof(text), "w");
	const json_t *event;
	size_t i;

	text[0] = '\0';
	json_array_foreach(events, i, event) {
		if (field_is(event, "code", code))
			fprintf(lines, "%s %s: %s\n", field_text(event, "level"),
				field_text(event, "problem"), field_text(event, "text"));
	}
	fclose(lines);
	return text;
}

static bool has_logged(void *part)
{
	return strstr(logged("PROBLEM"), part) || strstr(logged("PROBLEM_ENDED"), part);
}

static void wait_until_logged(const char *part)
{
	if (!loop_until(daemon_->context.loop, has_logged, (void *)part, WAIT_MS))
		fail_msg("\"%s\" is not logged: %s", part, logged("PROBLEM"));
}

static void complain(int resource, const char *text)
{
	played.callbacks->verdict(played.data, 0, resource, VERDICT_OK, text, 0);
}

/* braavos has never been in the cluster, which is a problem, too. */
static void begin_active(void)
{
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
}

static void a_problem_is_logged_once_and_its_end_too(void **state)
{
	(void)state;
	begin_active();
	daemon_->problems.starting.limit_ms = 0;
	complain(0, "95 % full; see `df`. Delete some files");
	complain(1, "a passing remark");
	pass(1500);
	complain(1, "");
	wait_until_logged(
		"warning WHY_COMPLAINT: zimbra: resource filesystem on astapor: 95 % full");
	complain(0, "96 % full");
	pass(1500);
	complain(0, "");
	wait_until_logged(
		"warning WHY_COMPLAINT: resolved: zimbra: resource filesystem on astapor");
	assert_non_null(strstr(logged("PROBLEM_ENDED"), "95 % full\n"));
	assert_false(has_logged("96 %"));
	assert_false(has_logged("a passing remark"));
}

static void what_another_event_has_reported_is_not_repeated(void **state)
{
	(void)state;
	begin_active();
	records_note_reason(
		&daemon_->context,
		&(struct reason){.code = REASON_NODE_LOST, .service = CORE_NONE, .node = 2}, NULL);
	pass(1000);
	complain(0, "later");
	wait_until_logged("later");
	assert_true(attention_has("braavos is offline"));
	assert_false(has_logged("braavos"));
}

static void a_planned_absence_is_a_notice_until_it_lasts_too_long(void **state)
{
	(void)state;
	begin_active();
	daemon_->problems.starting.limit_ms = 0;
	records_note(&daemon_->context, REASON_NOTICE, "NODE_LEFT", NULL, "braavos has left", NULL);
	records_note(&daemon_->context, REASON_WARNING, "DISK_DISCONNECTED", "zimbra", "planned",
		     NULL);
	wait_until_logged("notice WHY_OUT_WITNESS: braavos");
	daemon_->problems.absence.limit_ms = loop_now_ms();
	wait_until_logged("warning WHY_OUT_WITNESS: braavos");
	records_note(&daemon_->context, REASON_WARNING, "DISK_DISCONNECTED", "zimbra", "a fault",
		     NULL);
	assert_string_equal(logged("DISK_DISCONNECTED"), "notice : planned\nwarning : a fault\n");
}

static void set_carrier(bool ok)
{
	context_step(&daemon_->context,
		     &(struct core_event){.type = CORE_CARRIER, .carrier.ok = ok}, NULL);
}

/* At a boot, the daemon may start before the link is up. */
static void a_missing_carrier_at_the_start_is_a_notice_until_it_lasts_too_long(void **state)
{
	(void)state;
	begin_active();
	set_carrier(false);
	records_note(&daemon_->context, REASON_WARNING, "GATEWAY_LOST", NULL, "no gateway", NULL);
	assert_non_null(strstr(logged("CARRIER_LOST"), "notice"));
	assert_string_equal(logged("GATEWAY_LOST"), "notice : no gateway\n");
	daemon_->problems.starting.limit_ms = loop_now_ms();
	wait_until_logged("warning WHY_CARRIER: zimbra");
	set_carrier(true);
	wait_until_logged("warning WHY_CARRIER: resolved");
}

static void a_lost_carrier_is_a_warning_during_a_planned_absence(void **state)
{
	(void)state;
	begin_active();
	daemon_->problems.starting.limit_ms = 0;
	records_note(&daemon_->context, REASON_NOTICE, "NODE_LEFT", NULL, "braavos has left", NULL);
	set_carrier(false);
	assert_non_null(strstr(logged("CARRIER_LOST"), "warning"));
}

static void the_output_of_a_tool_is_logged_without_passwords(void **state)
{
	(void)state;
	begin_active();
	records_note(&daemon_->context, REASON_ERROR, "TOOL", NULL, "a tool fails",
		     "cannot reach admin:hunter22@bmc.example");
	assert_non_null(strstr(detail_of("TOOL"), "cannot reach"));
	assert_null(strstr(detail_of("TOOL"), "hunter22"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_problem_is_logged_once_and_its_end_too),
		TEST(what_another_event_has_reported_is_not_repeated),
		TEST(the_output_of_a_tool_is_logged_without_passwords),
		TEST(a_planned_absence_is_a_notice_until_it_lasts_too_long),
		TEST(a_missing_carrier_at_the_start_is_a_notice_until_it_lasts_too_long),
		TEST(a_lost_carrier_is_a_warning_during_a_planned_absence),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
