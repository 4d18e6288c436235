/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the daemon shows and logs of the servers of a starting resource. */
#include "start_progress.h"

#include "played_daemon.h"

#include "field.h"

static const char only_zimbra[] =
	"services = ( { name = \"zimbra\"; nodes = [ \"astapor\" ];\n"
	"  stack = ( { type = \"zimbra\"; directory = \"/opt/zimbra\"; user = \"zimbra\";\n"
	"              start = \"parallel\"; } ); } );\n";

static void hold_start(const char *what)
{
	played.never_ends = strcmp(what, "start zimbra/zimbra") == 0;
}

static void begin_starting(void)
{
	write_config(only_zimbra);
	played.log_count = 0;
	played.on_run = hold_start;
	begin();
	corosync_connect();
	wait_for("start zimbra/zimbra");
}

static void driver_reports(const char *line)
{
	played.held_caller->line(played.data, played.held, line);
}

static void peer_reports(unsigned id, const char *setting, const char *state, unsigned ms)
{
	char text[512];

	snprintf(text, sizeof(text),
		 "ZCST"
		 "[{\"report\": {\"starts\": [7, {\"id\": %u, \"service\": \"zimbra\", "
		 "\"resource\": \"zimbra\", \"start\": \"%s\", \"servers\": [null, {\"name\": "
		 "\"ldap\", "
		 "\"state\": \"%s\", \"changed_ms\": %u}]}]}}]",
		 id, setting, state, ms);
	corosync_tell(2, text, strlen(text));
}

/* A new reference to a key of the service in the status. */
static json_t *shown(const char *key)
{
	json_auto_t *line = ask(json_pack("{s:s}", "verb", "status"), NULL, 0);
	const json_t *services = json_object_get(json_object_get(line, "status"), "services");

	return json_incref(json_object_get(json_array_get(services, 0), key));
}

static long ldap_ms(const char *key)
{
	json_auto_t *progress = shown("progress");
	const json_t *ldap = field_find_name(json_object_get(progress, "servers"), "ldap");

	return json_is_null(json_object_get(ldap, key))
		       ? -1
		       : (long)(field_number(ldap, key) * 1000 + 0.5);
}

static unsigned logged(const char *code, const char *level)
{
	json_auto_t *line = ask(json_pack("{s:s}", "verb", "history"), NULL, 0);
	const json_t *record;
	unsigned count = 0;
	size_t i;

	json_array_foreach(json_object_get(line, "records"), i, record)
		count += field_is(record, "code", code) && field_is(record, "level", level);
	return count;
}

static void progress_is_logged_and_ends_with_the_start(void **state)
{
	json_auto_t *users = NULL;
	json_auto_t *resources = NULL;

	(void)state;
	begin_starting();
	driver_reports("note using zmcontrol's order \xff");
	driver_reports("server ldap waiting");
	driver_reports("server ldap failed");
	driver_reports("server ldap up");
	driver_reports("server ldap up");
	driver_reports("server ldap starting");
	driver_reports("server ldap up");
	assert_int_equal(logged("START_NOTE", "info"), 1);
	assert_int_equal(logged("SERVER_FAILED", "warning"), 1);
	assert_int_equal(logged("SERVER_UP", "info"), 1);
	assert_int_equal(logged("SERVER_UP_AGAIN", "info"), 1);
	assert_int_equal(ldap_ms("usual_s"), -1);
	resources = shown("resources");
	assert_string_equal(field_text(json_array_get(resources, 0), "start"), "parallel");
	users = shown("users");
	assert_string_equal(field_text(users, "state"), "not served");

	played.held_caller->done(played.data, played.held, OUTCOME_OK, "");
	wait_for_phase(PHASE_ACTIVE);
	assert_true(shown("progress") == json_null());
	assert_null(daemon_->starts.list);
}

static void slow_work_is_logged_once_and_shown_as_it_advances(void **state)
{
	json_auto_t *progress = NULL;

	(void)state;
	begin_starting();
	driver_reports("work 5 MiB written");
	driver_reports("work 9 MiB written");
	starts_end(&daemon_->starts, played.held + 1, "zimbra"); /* another operation */
	progress = shown("progress");
	assert_string_equal(field_text(progress, "note"), "9 MiB written");
	assert_int_equal(logged("START_NOTE", "info"), 1);
}

static void bad_lines_and_too_many_servers_are_ignored(void **state)
{
	static const char *const lines[] = {
		"",	      "server ",	   "server ldap",
		"server  up", "server ldap upset", "server a-name-that-is-too-long up"};
	char line[32];

	(void)state;
	begin_starting();
	for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++)
		driver_reports(lines[i]);
	assert_int_equal(logged("SERVER_UP", "info"), 0);
	for (unsigned i = 0; i < 2 * START_PROGRESS_SERVERS; i++) {
		snprintf(line, sizeof(line), "server s%u up", i);
		driver_reports(line);
	}
	assert_int_equal(logged("SERVER_UP", "info"), START_PROGRESS_SERVERS);
}

static void the_peers_times_count_until_there_are_own_ones(void **state)
{
	long own_ms;

	(void)state;
	begin_starting();
	peer_reports(1, "parallel", "up", 70000);
	peer_reports(2, "parallel", "up", 900000);
	peer_reports(3, "parallel", "up", 60000);
	peer_reports(4, "zmcontrol", "up", 1000);
	peer_reports(5, "zmcontrol", "up", 1000);
	peer_reports(6, "parallel", "failed", 1000);
	assert_int_equal(logged("SERVER_FAILED", "info"), 1);
	driver_reports("server ldap up");
	assert_int_equal(ldap_ms("usual_s"), 70000);
	own_ms = ldap_ms("after_s");

	journal_flush(daemon_->context.journal, WAIT_MS);
	end();
	begin_starting();
	driver_reports("server ldap waiting");
	assert_int_equal(ldap_ms("usual_s"), own_ms);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(progress_is_logged_and_ends_with_the_start),
		TEST(slow_work_is_logged_once_and_shown_as_it_advances),
		TEST(bad_lines_and_too_many_servers_are_ignored),
		TEST(the_peers_times_count_until_there_are_own_ones),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
