/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The debug log, as journald gets it from the daemon's standard error. */
#include "played_daemon.h"

#include <sys/mman.h>
#include <sys/stat.h>

#include "log.h"

#define DEBUG "<7>debug: "

static int log_fd, real_stderr;
static off_t log_start;

/* As a journal stream, the log has priorities, and nothing goes to this host's syslog. */
static int open_log(void **state)
{
	struct stat status;
	char stream[64];

	(void)state;
	log_fd = memfd_create("log", MFD_CLOEXEC);
	real_stderr = dup(STDERR_FILENO);
	if (fstat(log_fd, &status) != 0 || dup2(log_fd, STDERR_FILENO) < 0)
		return -1;
	snprintf(stream, sizeof(stream), "%llu:%llu", (unsigned long long)status.st_dev,
		 (unsigned long long)status.st_ino);
	setenv("JOURNAL_STREAM", stream, 1);
	log_open();
	return dup2(real_stderr, STDERR_FILENO) < 0;
}

static int close_log(void **state)
{
	(void)state;
	log_close();
	close(real_stderr);
	return close(log_fd);
}

static void skip_log(void)
{
	log_start = lseek(log_fd, 0, SEEK_CUR);
}

/* Everything since skip_log(). */
static const char *logged(void)
{
	static char text[64 * 1024];
	ssize_t size = pread(log_fd, text, sizeof(text) - 1, log_start);

	assert_in_range(size, 0, sizeof(text) - 2);
	text[size] = '\0';
	return text;
}

static void expect_in_order(const char *const *parts)
{
	const char *at = logged();

	for (; *parts && at; parts++) {
		at = strstr(at, *parts);
		if (!at)
			fail_msg("not logged: %s", *parts);
	}
}

static void expect_none(const char *part)
{
	if (strstr(logged(), part))
		fail_msg("logged: %s", part);
}

static bool is_logged(void *part)
{
	return strstr(logged(), part) != NULL;
}

static void wait_for_line(const char *part)
{
	if (!loop_until(daemon_->context.loop, is_logged, (void *)part, WAIT_MS))
		fail_msg("not logged: %s", part);
}

static void join(bool debug)
{
	assert_int_equal(ftruncate(log_fd, 0), 0);
	log_start = lseek(log_fd, 0, SEEK_SET);
	dup2(log_fd, STDERR_FILENO);
	options.debug = debug;
	begin();
	corosync_connect();
}

static void serve(bool debug)
{
	join(debug);
	wait_for_phase(PHASE_ACTIVE);
}

static void command(const char *verb)
{
	expect_code(ask(json_pack("{s:s, s:s}", "verb", verb, "service", "zimbra"), NULL, 0),
		    "DONE");
}

static void a_decision_is_logged_with_its_cause_and_its_reason(void **state)
{
	json_t *history;
	char *text;

	(void)state;
	serve(true);
	expect_in_order((const char *[]){
		DEBUG "event: process group: astapor; astapor joined\n",
		DEBUG "event: ring 1.1 is quorate\n", DEBUG "decision: ACQUIRED: ",
		DEBUG "action: zimbra: filesystem start (operation ", "WHY_ACTIVE: ", NULL});
	skip_log();
	command("stop");
	expect_in_order((const char *[]){
		DEBUG "event: command: stop zimbra\n", DEBUG "action: zimbra: zimbra stop (",
		DEBUG "event: zimbra: zimbra operation ", " ended: ok\n",
		DEBUG "action: zimbra: filesystem stop (",
		DEBUG "why: zimbra 1/1: WHY_STOPPED: ", "`zcsmgr start zimbra`", NULL});
	history = ask(json_pack("{s:s}", "verb", "history"), NULL, 0);
	text = json_dumps(history, 0);
	assert_non_null(strstr(text, "zimbra: the operator requested a stop"));
	assert_null(strstr(text, "debug"));
	assert_null(strstr(text, "action: "));
	free(text);
	json_decref(history);
}

static void nothing_is_logged_while_it_is_off(void **state)
{
	(void)state;
	serve(false);
	command("stop");
	expect_in_order((const char *[]){"zimbra: the operator requested a stop", NULL});
	expect_none("<7>");
	expect_none("debug");
}

static void sigusr2_switches_it_on_and_off(void **state)
{
	(void)state;
	serve(false);
	for (unsigned round = 0; round < 2; round++) {
		skip_log();
		kill(getpid(), SIGUSR2);
		wait_for_line("<5>debug log is on");
		expect_in_order((const char *[]){DEBUG "why: zimbra 1/1: WHY_ACTIVE: ", NULL});
		kill(getpid(), SIGUSR2);
		wait_for_line("<5>debug log is off");
		skip_log();
		command("stop");
		command("start");
		expect_none("<7>");
	}
}

static bool has_sent(void *count)
{
	return corosync.sent_count >= *(unsigned *)count && !corosync.sent;
}

static void wait_for_heartbeats(unsigned count)
{
	count += corosync.sent_count;
	assert_true(loop_until(daemon_->context.loop, has_sent, &count, WAIT_MS));
}

static void heartbeats_and_good_monitor_results_are_left_out(void **state)
{
	(void)state;
	serve(true);
	wait_for_heartbeats(1);
	skip_log();
	watches_verdict(played.data, 0, 0, VERDICT_OK, "", 0);
	wait_for_heartbeats(2);
	expect_none("<7>");
	watches_verdict(played.data, 0, 0, VERDICT_GONE, "unmounted", 0);
	expect_in_order((const char *[]){DEBUG "event: zimbra: filesystem monitor: gone\n",
					 DEBUG "decision: ", NULL});
}

static void a_fence_call_is_logged_without_its_options(void **state)
{
	(void)state;
	write_config("services = ( { name = \"zimbra\"; nodes = [ \"astapor\", \"braavos\" ];\n"
		     "  stack = ( { type = \"filesystem\"; device = \"/dev/sdz1\";\n"
		     "              directory = \"/srv\"; fstype = \"ext4\"; } ); } );\n"
		     "fencing = ( { node = \"astapor\"; agent = \"fence_ipmilan\"; },\n"
		     "            { node = \"braavos\"; agent = \"fence_ipmilan\";\n"
		     "              options = { password = \"hunter2\"; }; } );\n");
	assert_int_equal(chmod(config_path, 0600), 0);
	join(true);
	wait_for_line("WHY_CLEARANCE: ");
	send_request(json_pack("{s:s, s:s}", "verb", "fence", "node", "braavos"));
	wait_for_line(DEBUG "action: braavos: power ");
	for (unsigned i = 0; i < RESOURCES_ACTIONS; i++)
		if (daemon_->resources.actions[i].id != 0 && daemon_->resources.actions[i].fence) {
			played.caller->done(played.data, daemon_->resources.actions[i].id,
					    OUTCOME_FAILED, "no route to the BMC");
			break;
		}
	expect_in_order((const char *[]){DEBUG "event: command: fence braavos\n", "(fence call ",
					 DEBUG "event: braavos: fence call ", " ended: failed\n",
					 NULL});
	expect_none("hunter2");
}

/* Shows the log, which also has cmocka's message if the test has failed. */
static int tear_down_log(void **state)
{
	int result = tear_down(state);

	dup2(real_stderr, STDERR_FILENO);
	log_start = 0;
	fputs(logged(), stderr);
	return result;
}

#define LOG_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down_log)

int main(void)
{
	const struct CMUnitTest tests[] = {
		LOG_TEST(a_decision_is_logged_with_its_cause_and_its_reason),
		LOG_TEST(nothing_is_logged_while_it_is_off),
		LOG_TEST(sigusr2_switches_it_on_and_off),
		LOG_TEST(heartbeats_and_good_monitor_results_are_left_out),
		LOG_TEST(a_fence_call_is_logged_without_its_options),
	};

	return cmocka_run_group_tests(tests, open_log, close_log);
}
