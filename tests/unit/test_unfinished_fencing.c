/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a new daemon knows of nodes that the last one was fencing. */
#include "played_daemon.h"

#include <sys/stat.h>

#include "clocks.h"
#include "unfinished_fencing.h"

/* ---- by the journal -------------------------------------------------------------------------- */

/* The codes come in this order, a second apart, the last one age seconds ago. */
static bool is_told(double age, const char *about, const char *const *codes)
{
	json_t *records = json_array();
	double now = wall_time();
	unsigned count = 0;
	bool told;

	while (codes[count])
		count++;
	for (unsigned i = 0; i < count; i++)
		json_array_append_new(records, json_pack("{s:f, s:s, s:s}", "time",
							 now - age - (double)(count - 1 - i),
							 "code", codes[i], "about", about));
	json_array_append_new(records, json_pack("{s:f, s:s}", "time", now - age, "code", "VIEW"));
	told = unfinished_fencing_in(records, "braavos", now - 3600, false);
	json_decref(records);
	return told;
}

static void who_was_being_fenced_may_be_off(void **state)
{
	(void)state;
	assert_true(is_told(5, "braavos", (const char *[]){"NODE_LOST", "FENCING", NULL}));
	assert_true(is_told(5, "braavos", (const char *[]){"FENCING", "FENCED", NULL}));
	assert_true(is_told(5, "braavos", (const char *[]){"FENCING", "FENCED_LATE", NULL}));
	assert_false(is_told(5, "astapor", (const char *[]){"FENCING", "FENCED", NULL}));
}

static void who_was_switched_on_or_is_peoples_work_is_left_alone(void **state)
{
	static const char *const ends[] = {"POWERED_ON", "POWER_ON_FAILED", "FENCE_FAILED",
					   "NODE_JOINED", "CONFIRMED_DOWN"};

	(void)state;
	for (unsigned i = 0; i < sizeof(ends) / sizeof(ends[0]); i++)
		assert_false(is_told(5, "braavos", (const char *[]){"FENCING", ends[i], NULL}));
	assert_false(is_told(3601, "braavos", (const char *[]){"FENCING", "FENCED", NULL}));
	/* That another node has fenced it is journaled here, too. */
	assert_false(is_told(5, "braavos", (const char *[]){"NODE_LOST", "FENCED", NULL}));
}

/* ---- by the daemon's own memory -------------------------------------------------------------- */

static void tell(enum reason_code code, uint32_t nodeid)
{
	const struct reason reason = {
		.code = code, .service = CORE_NONE, .resource = CORE_NONE, .node = nodeid};

	step_log_decision(daemon_, &reason);
}

static bool is_switched_on(void *data)
{
	(void)data;
	return strcmp(played.switched_on, "braavos") == 0;
}

static void begin_with_agents(void)
{
	write_config("services = ( { name = \"mail\"; nodes = [ \"astapor\", \"braavos\" ];\n"
		     "  stack = ( { type = \"filesystem\"; device = \"/dev/sdz1\";\n"
		     "              directory = \"/srv\"; fstype = \"ext4\"; } ); } );\n"
		     "fencing = ( { node = \"astapor\"; agent = \"fence_ipmilan\"; },\n"
		     "            { node = \"braavos\"; agent = \"fence_ipmilan\"; } );\n");
	begin();
	corosync_connect();
}

static bool is_idle(void *data)
{
	(void)data;
	return played.run_count == 0;
}

/* The daemon is killed, and all that it has written since is about something else. */
static void kill_and_begin_again(void)
{
	char path[128];

	assert_true(loop_until(daemon_->context.loop, is_idle, NULL, WAIT_MS));
	end();
	snprintf(path, sizeof(path), "%s/journal.jsonl", folder);
	assert_int_equal(truncate(path, 0), 0);
	setenv("NOTIFY_SOCKET", notify_path, 1);
	begin_with_agents();
}

static void it_is_remembered_whatever_else_is_written(void **state)
{
	(void)state;
	begin_with_agents();
	tell(REASON_FENCING, 2);
	tell(REASON_FENCED, 2);
	kill_and_begin_again();
	assert_true(loop_until(daemon_->context.loop, is_switched_on, NULL, WAIT_MS));
}

static void what_is_over_is_over(void **state)
{
	(void)state;
	begin_with_agents();
	tell(REASON_FENCING, 2);
	tell(REASON_FENCE_FAILED, 2);
	kill_and_begin_again();
	assert_false(loop_until(daemon_->context.loop, is_switched_on, NULL, 2000));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(who_was_being_fenced_may_be_off),
		cmocka_unit_test(who_was_switched_on_or_is_peoples_work_is_left_alone),
		cmocka_unit_test_setup_teardown(it_is_remembered_whatever_else_is_written, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(what_is_over_is_over, set_up, tear_down),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
