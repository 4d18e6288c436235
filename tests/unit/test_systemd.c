/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tests the systemd driver against a fake systemd that is slow, hangs, restarts or drops signals.
 * The fake is both bus and manager, on a socket of the test. tests/init/test_systemd.py uses the
 * real systemd.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <systemd/sd-bus.h>
#include <unistd.h>

#include "check_subjects.h"
#include "clocks.h"
#include "driver.h"
#include "field.h"
#include "systemd_needs.h"

#define MANAGER	  "org.freedesktop.systemd1.Manager"
#define UNIT_PATH "/org/freedesktop/systemd1/unit/mail_2eservice"
#define JOB	  "/org/freedesktop/systemd1/job/7"

static char folder[] = "/tmp/zcsmgr-systemd-XXXXXX";
static struct sockaddr_un address = {.sun_family = AF_UNIX};

/* The state of the fake's unit, and how the fake behaves. */
static _Atomic(const char *) active, sub;
static atomic_uint restarts, slow_ms, calls, changes;
static uint64_t started_ms; /* when the slow start is done; 0: there is none */
static atomic_bool is_deaf, is_away, says_changes, says_jobs, start_fails, loses_call, ends;
/* A unit that begins while mail.service is being stopped, and belongs to it. */
static _Atomic(enum {PART_NONE, PART_COMES, PART_UP, PART_DOWN}) part;

/* ---- systemd -------------------------------------------------------------------------------- */

static void set_state(const char *now_active, const char *now_sub)
{
	atomic_store(&sub, now_sub);
	atomic_store(&active, now_active);
}

static int list_units(sd_bus_message *call)
{
	sd_bus_message *reply;
	const char *name;

	sd_bus_message_new_method_return(call, &reply);
	sd_bus_message_open_container(reply, 'a', "(ssssssouso)");
	sd_bus_message_enter_container(call, 'a', "s");
	while (sd_bus_message_read(call, "s", &name) > 0) {
		bool is_part = strcmp(name, "part.service") == 0;

		sd_bus_message_append(reply, "(ssssssouso)", name, "", "loaded",
				      !is_part			      ? atomic_load(&active)
				      : atomic_load(&part) == PART_UP ? "active"
								      : "inactive",
				      is_part ? "" : atomic_load(&sub), "", UNIT_PATH, 0, "", "/");
	}
	sd_bus_message_close_container(reply);
	sd_bus_send(NULL, reply, NULL);
	sd_bus_message_unref(reply);
	return 1;
}

static int get_property(sd_bus_message *call)
{
	const char *interface, *name;

	sd_bus_message_read(call, "ss", &interface, &name);
	if (strcmp(name, "ConsistsOf") == 0 && atomic_load(&part) >= PART_UP &&
	    strcmp(sd_bus_message_get_path(call), UNIT_PATH) == 0)
		return sd_bus_reply_method_return(call, "v", "as", 1, "part.service");
	if (strcmp(name, "ConsistsOf") == 0 || strcmp(name, "BoundBy") == 0 ||
	    strcmp(name, "TriggeredBy") == 0)
		return sd_bus_reply_method_return(call, "v", "as", 0);
	if (strcmp(name, "NRestarts") == 0)
		return sd_bus_reply_method_return(call, "v", "u", atomic_load(&restarts));
	if (strcmp(name, "ExecMainStatus") == 0)
		return sd_bus_reply_method_return(call, "v", "i", 89);
	return sd_bus_reply_method_return(call, "v", "s",
					  strcmp(name, "Result") == 0 ? "exit-code" : "running");
}

/* Like the real bus, sends only signals that match a rule. A rule without a path matches all units,
   of which there can be many. */
static bool follows;
static atomic_bool follows_all;

static int add_match(sd_bus_message *call)
{
	const char *rule = "";

	sd_bus_message_read(call, "s", &rule);
	follows = follows || strstr(rule, "path='" UNIT_PATH "'");
	if (!strstr(rule, "path=") && !strstr(rule, "JobRemoved"))
		atomic_store(&follows_all, true);
	return 1;
}

static void tell_change(sd_bus *bus)
{
	if (follows)
		sd_bus_emit_signal(bus, UNIT_PATH, "org.freedesktop.DBus.Properties",
				   "PropertiesChanged", "sa{sv}as", "org.freedesktop.systemd1.Unit",
				   0, 0);
}

static void end_job(sd_bus *bus, const char *result)
{
	if (atomic_load(&says_jobs))
		sd_bus_emit_signal(bus, "/org/freedesktop/systemd1", MANAGER, "JobRemoved", "uoss",
				   7, JOB, "mail.service", result);
}

/* The start takes a while, and begins with many signals. */
static int start_slowly(sd_bus *bus, sd_bus_message *call)
{
	set_state("activating", "start");
	sd_bus_reply_method_return(call, "o", JOB);
	for (unsigned i = 0; i < atomic_load(&changes); i++)
		tell_change(bus);
	started_ms = monotonic_ms() + 200;
	return 1;
}

static int run_job(sd_bus *bus, sd_bus_message *call, bool start)
{
	bool fails = start && atomic_load(&start_fails);
	const char *unit = "", *mode;

	sd_bus_message_read(call, "ss", &unit, &mode);
	if (strcmp(unit, "zcsmgr-order-mail.service") == 0)
		return sd_bus_reply_method_return(call, "o", JOB);
	if (strcmp(unit, "part.service") == 0) {
		atomic_store(&part, PART_DOWN);
		return sd_bus_reply_method_return(call, "o", JOB);
	}
	if (!start && atomic_load(&part) == PART_COMES)
		atomic_store(&part, PART_UP);
	if (start && atomic_load(&changes) > 0)
		return start_slowly(bus, call);
	if (fails)
		set_state("failed", "failed");
	else
		set_state(start ? "active" : "inactive", start ? "running" : "dead");
	if (atomic_exchange(&loses_call, false))
		return -ECONNRESET;
	sd_bus_reply_method_return(call, "o", JOB);
	end_job(bus, fails ? "failed" : "done");
	return 1;
}

static int answer(sd_bus_message *call, void *data, sd_bus_error *error)
{
	const char *method = sd_bus_message_get_member(call);

	(void)error;
	if (!sd_bus_message_is_method_call(call, NULL, NULL))
		return 0;
	if (strcmp(method, "Hello") == 0)
		return sd_bus_reply_method_return(call, "s", ":1.1");
	if (strcmp(method, "AddMatch") == 0)
		return add_match(call);
	if (strcmp(method, "Subscribe") == 0)
		return 1;
	atomic_fetch_add(&calls, 1);
	poll(NULL, 0, (int)atomic_load(&slow_ms));
	if (atomic_load(&is_deaf))
		return 1;
	if (strcmp(method, "ListUnitsByNames") == 0)
		return list_units(call);
	if (strcmp(method, "GetUnitProcesses") == 0)
		return sd_bus_reply_method_return(call, "a(sus)", 0);
	if (strcmp(method, "Get") == 0)
		return get_property(call);
	if (strcmp(method, "StartUnit") == 0 || strcmp(method, "StopUnit") == 0)
		return run_job(data, call, method[2] == 'a');
	return sd_bus_reply_method_return(call, NULL);
}

static void serve(int fd)
{
	const char *told = atomic_load(&active);
	sd_id128_t id;
	sd_bus *bus;
	int rc;

	sd_id128_randomize(&id);
	sd_bus_new(&bus);
	sd_bus_set_fd(bus, fd, fd);
	sd_bus_set_server(bus, 1, id);
	sd_bus_add_filter(bus, NULL, answer, bus);
	follows = false;
	rc = sd_bus_start(bus);
	while (rc >= 0 && !atomic_load(&is_away) && !atomic_load(&ends)) {
		rc = sd_bus_process(bus, NULL);
		if (rc == 0)
			rc = sd_bus_wait(bus, 5000);
		if (started_ms != 0 && monotonic_ms() >= started_ms) {
			started_ms = 0;
			set_state("active", "running");
			end_job(bus, "done");
		}
		if (told == atomic_load(&active) || !atomic_load(&says_changes))
			continue;
		told = atomic_load(&active);
		tell_change(bus);
	}
	sd_bus_close_unref(bus);
}

static void *run(void *data)
{
	int listener = -1;

	(void)data;
	while (!atomic_load(&ends)) {
		struct pollfd client = {.events = POLLIN};

		if (atomic_load(&is_away) && listener >= 0) {
			unlink(address.sun_path);
			close(listener);
			listener = -1;
		} else if (!atomic_load(&is_away) && listener < 0) {
			listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
			bind(listener, (struct sockaddr *)&address, sizeof(address));
			listen(listener, 8);
		}
		client.fd = listener;
		if (poll(&client, 1, 5) > 0)
			serve(accept4(listener, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK));
	}
	close(listener);
	unlink(address.sun_path);
	return NULL;
}

/* ---- the driver ----------------------------------------------------------------------------- */

static struct service_config service = {.restart_limit = 1, .restart_window_ms = 600000};
static struct resource_config resource = {
	.type = RESOURCE_SYSTEMD,
	.start_timeout_ms = 60000,
	.stop_timeout_ms = 60000,
	.monitor_timeout_ms = 400,
	.systemd.unit = "mail.service",
};
static struct driver_context context = {.service = &service, .resource = &resource, .fd = -1};
static pthread_t thread;

static int begin(void **state)
{
	(void)state;
	set_state("inactive", "dead");
	atomic_store(&restarts, 0);
	atomic_store(&changes, 0);
	atomic_store(&part, PART_NONE);
	atomic_store(&follows_all, false);
	atomic_store(&slow_ms, 0);
	atomic_store(&is_deaf, false);
	atomic_store(&is_away, false);
	atomic_store(&says_changes, true);
	atomic_store(&says_jobs, true);
	atomic_store(&start_fails, false);
	atomic_store(&loses_call, false);
	atomic_store(&ends, false);
	context.deadline_ms = monotonic_ms() + 20000;
	return pthread_create(&thread, NULL, run, NULL);
}

static int end(void **state)
{
	(void)state;
	atomic_store(&ends, true);
	return pthread_join(thread, NULL);
}

static void what_is_slow_or_loses_a_signal_starts_and_stops_all_the_same(void **state)
{
	(void)state;
	atomic_store(&slow_ms, 50);
	assert_int_equal(systemd_driver.start(&context), OUTCOME_OK);
	assert_int_equal(systemd_driver.probe(&context), OUTCOME_UP);
	atomic_store(&says_jobs, false);
	assert_int_equal(systemd_driver.stop(&context), OUTCOME_OK);
	atomic_store(&says_changes, false);
	assert_int_equal(systemd_driver.start(&context), OUTCOME_OK);
}

static void a_part_that_begins_during_the_stop_is_stopped_too(void **state)
{
	(void)state;
	assert_int_equal(systemd_driver.start(&context), OUTCOME_OK);
	atomic_store(&part, PART_COMES);
	assert_int_equal(systemd_driver.stop(&context), OUTCOME_OK);
	assert_int_equal(atomic_load(&part), PART_DOWN);
}

/* Each query is three calls, or many with parts, and systemd sends many signals for each change. */
static void many_changes_at_once_are_one_reason_to_look(void **state)
{
	unsigned before = atomic_load(&calls);

	(void)state;
	atomic_store(&changes, 50);
	assert_int_equal(systemd_driver.start(&context), OUTCOME_OK);
	assert_in_range(atomic_load(&calls) - before, 7, 30);
	assert_false(atomic_load(&follows_all));
}

static void a_failed_start_says_why(void **state)
{
	(void)state;
	atomic_store(&start_fails, true);
	assert_int_equal(systemd_driver.start(&context), OUTCOME_FAILED);
	assert_string_equal(context.text, "mail.service failed: Result=exit-code, "
					  "ExecMainStatus=89; see `journalctl -u 'mail.service'`");
}

static void a_call_that_is_lost_is_repeated(void **state)
{
	(void)state;
	atomic_store(&loses_call, true);
	assert_int_equal(systemd_driver.start(&context), OUTCOME_OK);
	assert_false(atomic_load(&loses_call));
}

static void who_hangs_or_is_away_is_not_awaited_beyond_the_deadline(void **state)
{
	static atomic_bool *const troubles[] = {&is_deaf, &is_away};

	(void)state;
	for (unsigned i = 0; i < 2; i++) {
		atomic_store(troubles[i], true);
		context.deadline_ms = monotonic_ms() + 1500;
		assert_int_equal(systemd_driver.start(&context), OUTCOME_FAILED);
		assert_in_range(monotonic_ms(), context.deadline_ms - 700,
				context.deadline_ms + 1000); /* of a busy host */
		assert_non_null(strstr(context.text, "cannot get the state of mail"));
		atomic_store(troubles[i], false);
	}
}

static void each_state_is_judged_as_it_is_meant(void **state)
{
	static const struct {
		const char *active, *sub;
		enum outcome probe;
		enum verdict monitor;
	} states[] = {
		{"active", "running", OUTCOME_UP, VERDICT_OK},
		{"reloading", "reload", OUTCOME_UP, VERDICT_OK},
		{"activating", "start", OUTCOME_UP, VERDICT_OK},
		{"activating", "auto-restart", OUTCOME_UP, VERDICT_OK},
		{"deactivating", "stop-sigterm", OUTCOME_PARTIAL, VERDICT_OK},
		{"inactive", "dead", OUTCOME_DOWN, VERDICT_GONE},
		{"failed", "failed", OUTCOME_DOWN, VERDICT_GONE},
	};

	(void)state;
	for (unsigned i = 0; i < sizeof(states) / sizeof(states[0]); i++) {
		set_state(states[i].active, states[i].sub);
		context.deadline_ms = monotonic_ms() + 1500;
		assert_int_equal(systemd_driver.probe(&context), states[i].probe);
		assert_int_equal(systemd_driver.monitor(&context), states[i].monitor);
	}
}

/* ---- the watch ------------------------------------------------------------------------------ */

static unsigned told;

/* systemd or the bus goes away, and the unit dies meanwhile. The monitor reports that as soon as it
   can know. */
static int die_unseen(struct driver_context *watch, enum verdict verdict, atomic_bool *trouble)
{
	switch (told++) {
	case 0:
		assert_int_equal(verdict, VERDICT_OK);
		assert_string_equal(watch->text, "");
		atomic_store(trouble, true);
		set_state("activating", "auto-restart"); /* triggers a query */
		return 0;
	case 1:
		assert_int_equal(verdict, VERDICT_OK);
		assert_non_null(strstr(watch->text, "cannot get the state of mail"));
		set_state("failed", "failed");
		atomic_store(trouble, false);
		return 0;
	default:
		assert_int_equal(verdict, VERDICT_GONE);
		return -1;
	}
}

static int while_deaf(struct driver_context *watch, enum verdict verdict)
{
	return die_unseen(watch, verdict, &is_deaf);
}

static int while_away(struct driver_context *watch, enum verdict verdict)
{
	return die_unseen(watch, verdict, &is_away);
}

static void a_silent_or_absent_systemd_is_no_death_and_hides_none(void **state)
{
	int (*const tells[])(struct driver_context *, enum verdict) = {while_deaf, while_away};

	(void)state;
	for (unsigned i = 0; i < 2; i++) {
		set_state("active", "running");
		told = 0;
		context.tell_verdict = tells[i];
		systemd_driver.watch(&context);
		assert_int_equal(told, 3);
	}
}

/* Without a change nothing is asked until a sign of life is due. */
static int count_calls(struct driver_context *watch, enum verdict verdict)
{
	static unsigned before;

	(void)watch;
	assert_int_equal(verdict, VERDICT_OK);
	if (told++ == 0) {
		before = atomic_load(&calls);
		return 0;
	}
	assert_in_range(atomic_load(&calls) - before, 1, 4);
	return -1;
}

static void a_quiet_unit_is_left_alone(void **state)
{
	(void)state;
	set_state("active", "running");
	told = 0;
	context.tell_verdict = count_calls;
	systemd_driver.watch(&context);
}

static int follow_need(struct driver_context *watch, const char *line)
{
	(void)watch;
	assert_string_equal(line, told == 1 ? "" : "mail.service");
	set_state(told == 0 ? "active" : "failed", "");
	return ++told < 3 ? 0 : -1;
}

static void a_needed_unit_is_reported_when_it_comes_and_goes(void **state)
{
	(void)state;
	strcpy(service.needs[0], "mail.service");
	service.needs_count = 1;
	told = 0;
	context.tell_line = follow_need;
	systemd_watch_needs(&context);
	assert_int_equal(told, 3);
}

static void check_names_a_needed_unit_that_is_not_active(void **state)
{
	json_auto_t *findings = json_array();
	struct check check = {.json = true, .findings = findings, .out = stdout};

	(void)state;
	strcpy(service.needs[0], "mail.service");
	service.needs_count = 1;
	set_state("inactive", "dead");
	check_needs(&check, &service);
	set_state("active", "running");
	check_needs(&check, &service);
	assert_int_equal(json_array_size(findings), 2);
	assert_true(field_is(json_array_get(findings, 0), "finding", "warning"));
	assert_non_null(strstr(field_text(json_array_get(findings, 0), "text"),
			       "mail.service is not active"));
	assert_true(field_is(json_array_get(findings, 1), "finding", "ok"));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)
	const struct CMUnitTest tests[] = {
		TEST(what_is_slow_or_loses_a_signal_starts_and_stops_all_the_same),
		TEST(a_part_that_begins_during_the_stop_is_stopped_too),
		TEST(many_changes_at_once_are_one_reason_to_look),
		TEST(a_failed_start_says_why),
		TEST(a_call_that_is_lost_is_repeated),
		TEST(who_hangs_or_is_away_is_not_awaited_beyond_the_deadline),
		TEST(each_state_is_judged_as_it_is_meant),
		TEST(a_silent_or_absent_systemd_is_no_death_and_hides_none),
		TEST(a_quiet_unit_is_left_alone),
		TEST(a_needed_unit_is_reported_when_it_comes_and_goes),
		TEST(check_names_a_needed_unit_that_is_not_active),
	};
	char variable[128];
	int failed;

	if (!mkdtemp(folder))
		return 1;
	snprintf(address.sun_path, sizeof(address.sun_path), "%s/bus", folder);
	snprintf(variable, sizeof(variable), "unix:path=%s", address.sun_path);
	setenv("DBUS_SYSTEM_BUS_ADDRESS", variable, 1);
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	rmdir(folder);
	return failed;
}
