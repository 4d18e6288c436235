/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The health checks of any resource, around a scripted driver, with small servers in a network
   namespace of the test. Needs root. */
#include <sched.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "clocks.h"
#include "folder.h"
#include "health_protocol.h"
#include "health_validate.h"
#include "health_watch.h"
#include "little_server.h"
#include "text.h"

#define VIP	     "10.9.8.7"
#define WORDS(words) (words), sizeof(words) - 1
#define SAYS(words)  ((struct little_server){.greeting = (words), .size = sizeof(words) - 1})
#define ANSWERS(words)                                                                             \
	((struct little_server){                                                                   \
		.greeting = (words), .size = sizeof(words) - 1, .asked_first = true})
#define POSTGRESQL_ERROR(code) "E\0\0\0\x60SFATAL\0VFATAL\0C" code "\0"

enum { LONG_MS = 60 * 1000, PORT = 4000 };

static char folder[64], found[2048];
static struct service_config service;
static struct resource_config *const resource = &service.resources[1];
static struct driver_context context;

static void add_check(enum health_type type, uint32_t port, const char *place, const char *path)
{
	struct health_check_config *check = &resource->checks.of[resource->checks.count++];

	*check = (struct health_check_config){.type = type, .port = port};
	strcpy(check->place, place);
	strcpy(check->path, path);
}

static const char *in_folder(const char *name)
{
	static char path[100];

	snprintf(path, sizeof(path), "%s/%s", folder, name);
	return path;
}

static void add_command(const char *script)
{
	folder_write(folder, "check-app", 0755, "#!/bin/sh\ncd %s\n%s\n", folder, script);
	add_check(HEALTH_COMMAND, 0, "", in_folder("check-app"));
}

/* ---- a driver that does what the test says -------------------------------------------------- */

static enum outcome started, probed;
static enum verdict reported;
static void (*story)(struct driver_context *of_driver);

static enum outcome start(struct driver_context *of_driver)
{
	(void)of_driver;
	return started;
}

static enum outcome probe(struct driver_context *of_driver)
{
	(void)of_driver;
	return probed;
}

static void watch(struct driver_context *of_driver)
{
	story(of_driver);
}

static const struct resource_driver driver = {.start = start, .probe = probe, .watch = watch};

static int take_verdict(struct driver_context *reporter, enum verdict verdict)
{
	(void)reporter;
	reported = verdict;
	return 0;
}

/* The driver reports that its resource runs. What reaches the daemon? */
#define expect(of_driver, verdict, words)                                                          \
	do {                                                                                       \
		(of_driver)->tell_verdict(of_driver, VERDICT_OK);                                  \
		assert_string_equal(context.text, words);                                          \
		assert_int_equal(reported, verdict);                                               \
	} while (0)

/* ---- protocols ------------------------------------------------------------------------------ */

static void a_response_is_awaited_until_it_is_clear(void **state)
{
	static const struct {
		enum health_type type;
		enum health_answer answer;
		const char *words; /* the last byte decides */
		size_t size;
	} samples[] = {
		{HEALTH_HTTP, HEALTH_ANSWER_GOOD, WORDS("HTTP/1.1 200")},
		{HEALTH_HTTP, HEALTH_ANSWER_GOOD, WORDS("HTTP/1.0 302")},
		{HEALTH_HTTP, HEALTH_ANSWER_BUSY, WORDS("HTTP/1.1 429")},
		{HEALTH_HTTP, HEALTH_ANSWER_BAD, WORDS("HTTP/1.1 404")},
		{HEALTH_HTTP, HEALTH_ANSWER_BAD, WORDS("HTTP/1.1 20x")},
		{HEALTH_HTTP, HEALTH_ANSWER_BAD, WORDS("2")},
		{HEALTH_POSTGRESQL, HEALTH_ANSWER_GOOD, WORDS("R\0\0\0\x17")},
		{HEALTH_POSTGRESQL, HEALTH_ANSWER_GOOD, WORDS(POSTGRESQL_ERROR("28000"))},
		{HEALTH_POSTGRESQL, HEALTH_ANSWER_BUSY, WORDS(POSTGRESQL_ERROR("53300"))},
		{HEALTH_POSTGRESQL, HEALTH_ANSWER_NOT_READY, WORDS(POSTGRESQL_ERROR("57P03"))},
		{HEALTH_POSTGRESQL, HEALTH_ANSWER_BAD, WORDS("RF")},
		{HEALTH_MYSQL, HEALTH_ANSWER_GOOD,
		 WORDS("\x40\0\0\0\xff\x6a\x04")}, /* host not allowed */
	};

	(void)state;
	for (size_t i = 0; i < sizeof(samples) / sizeof(samples[0]); i++)
		for (size_t size = 0; size <= samples[i].size; size++)
			assert_int_equal(
				health_protocol_classify(samples[i].type,
							 (const uint8_t *)samples[i].words, size),
				size < samples[i].size ? HEALTH_ANSWER_MORE : samples[i].answer);
}

/* ---- the monitor ---------------------------------------------------------------------------- */

static void servers_are_found_at_the_vip_an_address_and_a_socket(struct driver_context *of_driver)
{
	struct little_server *web = little_server_open(ANSWERS("HTTP/1.1 200 OK\r\n"), VIP, PORT);

	little_server_open(SAYS("* OK\r\n"), "10.9.8.1", 143);
	little_server_open_local(SAYS("220 lmtp\r\n"), in_folder("lmtp"));
	little_server_open(SAYS(""), "::", 22);
	resource->checks.count = 0;
	add_check(HEALTH_HTTP, PORT, "", "/health");
	add_check(HEALTH_IMAP, 143, "10.9.8.1", "");
	add_check(HEALTH_LMTP, 0, in_folder("lmtp"), "");
	add_check(HEALTH_TCP, 22, "", "");
	expect(of_driver, VERDICT_OK, "");
	little_server_close_all();
	assert_non_null(strstr(web->heard, "GET /health HTTP/1.0\r\n"));
	expect(of_driver, VERDICT_FAILED,
	       "health check failed: http port 4000 (refused), imap port 143 (refused), "
	       "lmtp lmtp (refused), tcp port 22 (refused)");
}

static void a_server_that_listens_only_on_loopback_is_a_warning(struct driver_context *of_driver)
{
	little_server_open(ANSWERS("R\0\0\0\x17"), "127.0.0.1", PORT);
	little_server_open(ANSWERS("R\0\0\0\x17"), "::1", PORT);
	little_server_open(ANSWERS("R\0\0\0\x17"), "10.9.8.1", PORT);
	of_driver->tell_verdict(of_driver, VERDICT_OK);
	assert_int_equal(reported, VERDICT_OK);
	assert_non_null(strstr(context.text, "port 4000 is open on loopback, but not on the VIP"));

	strcpy(resource->checks.of[0].place, "127.0.0.1"); /* it is meant to be local */
	expect(of_driver, VERDICT_OK, "");
	resource->checks.of[0].place[0] = '\0';
	service.resources[0].type = RESOURCE_DRBD; /* the service has no VIP */
	expect(of_driver, VERDICT_OK, "");
	service.resources[0].type = RESOURCE_ADDRESS;
	little_server_open(ANSWERS("R\0\0\0\x17"), VIP, PORT);
	expect(of_driver, VERDICT_OK, "");
}

static void an_http_error_is_named_without_the_path(struct driver_context *of_driver)
{
	little_server_open(ANSWERS("HTTP/1.1 503 Unavailable\r\n"), "127.0.0.1", PORT);
	resource->checks.count = 0;
	add_check(HEALTH_HTTP, PORT, "", "/hunter2");
	expect(of_driver, VERDICT_FAILED, "health check failed: http port 4000 (status 503)");
}

static void a_hung_server_fails_after_monitor_timeout(struct driver_context *of_driver)
{
	const char *text = "health check failed: postgresql port 4000 (timeout)";

	little_server_open(SAYS(""), "127.0.0.1", PORT);
	expect(of_driver, VERDICT_OK, text);
	resource->monitor_timeout_ms = 4500; /* more than one check takes */
	expect(of_driver, VERDICT_TIMEOUT, text);
}

static void a_recovering_server_gets_start_timeout(struct driver_context *of_driver)
{
	const char *text = "health check failed: postgresql port 4000 (not ready)";

	little_server_open(ANSWERS(POSTGRESQL_ERROR("57P03")), "127.0.0.1", PORT);
	expect(of_driver, VERDICT_OK, text);
	resource->start_timeout_ms = 0;
	expect(of_driver, VERDICT_FAILED, text);
}

static void a_server_with_too_many_clients_has_not_failed(struct driver_context *of_driver)
{
	little_server_open(ANSWERS(POSTGRESQL_ERROR("53300")), "127.0.0.1", PORT);
	expect(of_driver, VERDICT_OK, "too many clients for postgresql port 4000 (busy)");
}

static void a_refusal_that_is_no_overload_is_a_failure(struct driver_context *of_driver)
{
	little_server_open(SAYS("* BYE Auth process broken\r\n"), "127.0.0.1", 143);
	little_server_open(SAYS("421 4.3.5 Server configuration error\r\n"), "127.0.0.1", 25);
	little_server_open(SAYS("\x0b\0\0\0\xff\x1d\x04Shutdown"), "127.0.0.1", 3306);
	resource->checks.count = 0;
	add_check(HEALTH_IMAP, 143, "", "");
	add_check(HEALTH_SMTP, 25, "", "");
	add_check(HEALTH_MYSQL, 3306, "", "");
	expect(of_driver, VERDICT_FAILED,
	       "health check failed: imap port 143 (* BYE Auth process broken), smtp port 25 "
	       "(421 4.3.5 Server configuration error), mysql port 3306 (Shutdown)");
}

#define REFUSED "health check failed: postgresql port 4000 (refused)"

static void restart(struct driver_context *of_driver)
{
	of_driver->in_transition = true;
	driver_say(of_driver, "activating");
	expect(of_driver, VERDICT_OK, "activating");
	of_driver->in_transition = false;
	of_driver->text[0] = '\0';
	expect(of_driver, VERDICT_OK, REFUSED "; waiting after a restart");
}

static void patience_after_a_restart_ends_with_the_first_pass(struct driver_context *of_driver)
{
	restart(of_driver);
	little_server_open(ANSWERS("R\0\0\0\x17"), "0.0.0.0", PORT);
	expect(of_driver, VERDICT_OK, "");
	little_server_close_all();
	expect(of_driver, VERDICT_FAILED, REFUSED);
}

static void patience_after_a_restart_ends_at_start_timeout(struct driver_context *of_driver)
{
	restart(of_driver);
	resource->start_timeout_ms = 0;
	expect(of_driver, VERDICT_FAILED, REFUSED);
}

static void what_the_driver_reports_is_passed_on(struct driver_context *of_driver)
{
	driver_say(of_driver, "degraded");
	expect(of_driver, VERDICT_FAILED, REFUSED "; degraded");
	assert_string_equal(of_driver->text, "degraded");
	driver_say(of_driver, "exited");
	of_driver->tell_verdict(of_driver, VERDICT_GONE);
	assert_int_equal(reported, VERDICT_GONE);
	assert_string_equal(context.text, "exited");
}

static void a_command_is_judged_by_its_exit_code(struct driver_context *of_driver)
{
	resource->checks.count = 0;
	setenv("OF_THE_DAEMON", "x", 1);
	add_command("[ ! -e broken ] && exit\n"
		    "echo $ZCSMGR_SERVICE/$ZCSMGR_RESOURCE$OF_THE_DAEMON password=hunter2\n"
		    "echo more; exit 2");
	expect(of_driver, VERDICT_OK, "");
	folder_write(folder, "broken", 0644, "\n");
	expect(of_driver, VERDICT_FAILED,
	       "health check failed: command check-app (exit code 2: mail/app password=***)");
	unlink(in_folder("check-app"));
	expect(of_driver, VERDICT_FAILED,
	       "health check failed: command check-app (cannot be executed)");
}

static void a_hung_command_is_killed(struct driver_context *of_driver)
{
	resource->checks.count = 0;
	resource->monitor_timeout_ms = 100;
	add_command("sleep 600");
	expect(of_driver, VERDICT_TIMEOUT, "health check failed: command check-app (timeout)");
}

/* ---- the start ------------------------------------------------------------------------------ */

static void a_start_ends_when_the_checks_pass(void **state)
{
	(void)state;
	resource->checks.count = 0;
	add_command("echo >>runs; [ $(wc -l <runs) = 3 ] && touch passed");
	assert_int_equal(health_watch_start(&driver, &context), OUTCOME_OK);
	assert_int_equal(access(in_folder("passed"), F_OK), 0);
}

static void a_start_fails_if_the_checks_never_pass(void **state)
{
	(void)state;
	context.deadline_ms = monotonic_ms() + 2000;
	assert_int_equal(health_watch_start(&driver, &context), OUTCOME_FAILED);
	assert_non_null(strstr(context.text, "until the start timed out: postgresql port 4000"));
}

static void a_start_does_not_wait_for_a_resource_that_has_stopped(void **state)
{
	(void)state;
	probed = OUTCOME_DOWN;
	assert_int_equal(health_watch_start(&driver, &context), OUTCOME_FAILED);
	assert_non_null(strstr(context.text, "stopped before its health checks passed"));
	started = OUTCOME_TIMEOUT;
	assert_int_equal(health_watch_start(&driver, &context), OUTCOME_TIMEOUT);
}

/* ---- zcsmgr check --------------------------------------------------------------------------- */

static void take_finding(struct driver_report *report, enum finding finding, const char *text)
{
	(void)report;
	text_append(found, sizeof(found), "%s: %s", finding == FINDING_ERROR ? "error" : "warning",
		    text);
}

/* Validates the checks that were added, and removes them. words is NULL for no finding. */
static void expect_finding(const char *level, const char *words)
{
	found[0] = '\0';
	health_validate(&context, &(struct driver_report){.add = take_finding});
	if (words ? !strstr(found, words) || strncmp(found, level, strlen(level)) != 0 : found[0])
		fail_msg("expected %s \"%s\", found \"%s\"", level, words ? words : "", found);
	resource->checks.count = 0;
}

static void obvious_mistakes_are_reported(void **state)
{
	(void)state;
	add_command("true");
	add_check(HEALTH_SMTP, 25, "10.9.8.1", "");
	add_check(HEALTH_TLS, 993, VIP, "");
	expect_finding("nothing", NULL);
	add_command("true");
	chmod(in_folder("check-app"), 0757);
	expect_finding("error", "writable by non-root users");
	add_command("true");
	chmod(in_folder("check-app"), 0644);
	expect_finding("error", "chmod +x");
	add_check(HEALTH_COMMAND, 0, "", in_folder("none"));
	expect_finding("error", "does not exist");
	add_check(HEALTH_IMAP, 993, "", "");
	expect_finding("warning", "write type = \"tls\"");
	add_check(HEALTH_SMTP, 25, "10.9.7.7", "");
	expect_finding("error", "neither an address of this node");
	service.resources[service.resource_count++] = service.resources[0];
	service.resources[0] = (struct resource_config){.type = RESOURCE_FILESYSTEM};
	strcpy(service.resources[0].filesystem.directory, folder);
	add_check(HEALTH_SMTP, 25, VIP, "");
	expect_finding("error", "which starts later");
	add_check(HEALTH_COMMAND, 0, "", in_folder("none"));
	expect_finding("warning", "on the service's storage");
}

/* ---- the namespace -------------------------------------------------------------------------- */

static int enter_namespace(void **state)
{
	(void)state;
	if (unshare(CLONE_NEWNET) != 0)
		return -1;
	return system("ip link set lo up && ip addr add 10.9.8.1/32 dev lo && "
		      "ip addr add " VIP "/32 dev lo");
}

static int set_up(void **state)
{
	(void)state;
	folder_make(folder);
	service = (struct service_config){.name = "mail", .resource_count = 2};
	service.resources[0] = (struct resource_config){.type = RESOURCE_ADDRESS,
							.address = {.ip = VIP, .family = AF_INET}};
	inet_pton(AF_INET, VIP, service.resources[0].address.bytes);
	*resource = (struct resource_config){.type = RESOURCE_OCF,
					     .name = "app",
					     .start_timeout_ms = LONG_MS,
					     .monitor_timeout_ms = LONG_MS};
	add_check(HEALTH_POSTGRESQL, PORT, "", "");
	context = (struct driver_context){.service = &service,
					  .resource = resource,
					  .deadline_ms = monotonic_ms() + LONG_MS,
					  .tell_verdict = take_verdict};
	started = OUTCOME_OK;
	probed = OUTCOME_UP;
	return 0;
}

static int tear_down(void **state)
{
	folder_remove(folder);
	return little_server_forget_all(state);
}

struct watched {
	void (*story)(struct driver_context *of_driver);
};

static void run_watched(void **state)
{
	story = ((struct watched *)*state)->story;
	health_watch(&driver, &context);
}

#define TEST(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)
#define WATCHED(test)                                                                              \
	{                                                                                          \
#test, run_watched, set_up, tear_down, &(struct watched)                           \
		{                                                                                  \
			test                                                                       \
		}                                                                                  \
	}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_response_is_awaited_until_it_is_clear),
		WATCHED(servers_are_found_at_the_vip_an_address_and_a_socket),
		WATCHED(a_server_that_listens_only_on_loopback_is_a_warning),
		WATCHED(an_http_error_is_named_without_the_path),
		WATCHED(a_hung_server_fails_after_monitor_timeout),
		WATCHED(a_recovering_server_gets_start_timeout),
		WATCHED(a_server_with_too_many_clients_has_not_failed),
		WATCHED(a_refusal_that_is_no_overload_is_a_failure),
		WATCHED(patience_after_a_restart_ends_with_the_first_pass),
		WATCHED(patience_after_a_restart_ends_at_start_timeout),
		WATCHED(what_the_driver_reports_is_passed_on),
		WATCHED(a_command_is_judged_by_its_exit_code),
		WATCHED(a_hung_command_is_killed),
		TEST(a_start_ends_when_the_checks_pass),
		TEST(a_start_fails_if_the_checks_never_pass),
		TEST(a_start_does_not_wait_for_a_resource_that_has_stopped),
		TEST(obvious_mistakes_are_reported),
	};

	return cmocka_run_group_tests(tests, enter_namespace, NULL);
}
