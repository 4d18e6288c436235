/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Long stacks, optional resources, needed units, and changes of a stack that is running. */
#include "played_daemon.h"

#include "field.h"
#include "skip.h"
#include "text.h"

#define MOUNT(more)                                                                                \
	"{ type = \"filesystem\"; device = \"/dev/sdz1\"; directory = \"/srv\"; "                  \
	"fstype = \"ext4\"; " more " }"
#define AGENT(name, more)                                                                          \
	", { type = \"ocf\"; name = \"" name "\"; agent = \"heartbeat:Dummy\"; "                   \
	"options = { state = \"/run/" name "\"; }; " more " }"
#define MAIL(stack, more)                                                                          \
	"services = ( { name = \"mail\"; nodes = [ \"astapor\" ]; stack = ( " stack " ); " more    \
	" } );\n"

static void serve(const char *config)
{
	write_config(config);
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
}

static void command(const char *verb, const char *code)
{
	expect_code(ask(json_pack("{s:s, s:s*}", "verb", verb, "service",
				  strcmp(verb, "reload") == 0 ? NULL : "mail"),
			NULL, 0),
		    code);
}

static bool is_served(void *data)
{
	(void)data;
	return daemon_->users[0].state == USERS_SERVED;
}

/* ---- 32 resources ---------------------------------------------------------------------------- */

static void a_stack_of_32_runs_and_its_complaints_fit_into_a_message(void **state)
{
	char stack[8192] = MOUNT(""), config[sizeof(stack) + 128], words[FACTS_TEXT_SIZE] = "";

	(void)state;
	for (unsigned i = 1; i < 32; i++)
		text_append(stack, sizeof(stack), AGENT("agent%u", ""), i, i);
	snprintf(config, sizeof(config), MAIL("%s", ""), stack);
	serve(config);
	assert_true(played.is_up[0][31] && played.watched[0][31]);
	memset(words, '"', sizeof(words) - 1); /* twice as long in JSON */
	for (int i = 1; i < 32; i++)
		played.callbacks->verdict(played.data, 0, i, VERDICT_OK, words, 0);
	assert_true(attention_has("resource agent31 on astapor"));
	played.callbacks->verdict(played.data, 0, 1, VERDICT_OK, "slow", 0);
	assert_non_null(
		strstr(field_text(json_array_get(daemon_->complaints.sent, 0), "text"), "slow"));
	command("stop", "DONE");
	assert_false(played.is_up[0][0] || played.is_up[0][31]);
}

/* ---- optional -------------------------------------------------------------------------------- */

static const char *const retried = "mail: optional resource spam failed on astapor, and is being "
				   "retried: no licence";

static void hold_start(const char *what)
{
	played.never_ends = strcmp(what, "start mail/spam") == 0;
}

static void a_failed_optional_resource_degrades_the_service_until_it_runs_again(void **state)
{
	(void)state;
	serve(MAIL(MOUNT("") AGENT("spam", "optional = true;") AGENT("imap", ""), ""));
	played.callbacks->verdict(played.data, 0, 1, VERDICT_FAILED, "no licence", 0);
	assert_true(attention_has(retried));
	assert_int_equal(daemon_->users[0].state, USERS_IN_DOUBT);
	command("cleanup", "DONE");
	assert_true(loop_until(daemon_->context.loop, is_served, NULL, WAIT_MS));
	assert_true(played_did("stop mail/spam") && played.is_up[0][1] && played.watched[0][1]);
	assert_false(played_did("stop mail/imap"));
	assert_false(attention_has("optional"));
}

static void it_stays_degraded_between_the_stop_and_the_end_of_the_start(void **state)
{
	(void)state;
	serve(MAIL(MOUNT("") AGENT("spam", "optional = true;"), ""));
	played.log_count = 0;
	played.on_run = hold_start;
	played.callbacks->verdict(played.data, 0, 1, VERDICT_GONE, "", 0);
	command("cleanup", "DONE");
	wait_for("start mail/spam");
	assert_true(attention_has("optional resource spam failed"));
	assert_int_equal(daemon_->users[0].state, USERS_IN_DOUBT);
}

/* ---- needs ----------------------------------------------------------------------------------- */

static void wait_until_shown(const char *text)
{
	uint64_t until_ms = loop_now_ms() + WAIT_MS;

	while (!attention_has(text)) {
		assert_true(loop_now_ms() < until_ms);
		pass(20);
	}
}

static void a_service_waits_for_its_needed_units_and_status_names_the_missing_one(void **state)
{
	uint64_t first;

	(void)state;
	if (!ZCSMGR_SYSTEMD)
		skip_because("needs a build with libsystemd");
	write_config(MAIL(MOUNT(""), "needs = [ \"rsyslog.service\", \"unbound.service\" ];"));
	begin();
	corosync_connect();
	wait_until_shown("astapor is not eligible until systemd there reports");
	first = played.call;
	played.caller->line(played.data, first, "unbound.service");
	wait_until_shown("needed unit unbound.service is not active on astapor");
	assert_false(played_did("start mail/filesystem"));
	played.caller->line(played.data, first, "");
	wait_for_phase(PHASE_ACTIVE);
	assert_int_equal(played.call_count, 1);

	/* The monitor exits, and is replaced. */
	played.caller->done(played.data, first, OUTCOME_FAILED, "no bus");
	wait_until_shown("astapor is not eligible until systemd there reports");
	assert_int_not_equal(played.call, first);
	played.caller->line(played.data, played.call, "rsyslog.service");
	wait_until_shown("needed unit rsyslog.service is not active on astapor");
	assert_int_equal(daemon_->users[0].state, USERS_IN_DOUBT);
	assert_false(played_did("stop mail/filesystem"));
}

/* ---- changes of a running stack -------------------------------------------------------------- */

static void reload(const char *config, const char *code)
{
	write_config(config);
	command("reload", code);
}

static void a_reload_adds_to_the_top_of_a_running_stack_and_removes_from_it(void **state)
{
	(void)state;
	serve(MAIL(MOUNT("") AGENT("smtp", ""), ""));
	played.log_count = 0;
	reload(MAIL(MOUNT("") AGENT("smtp", "") AGENT("imap", "") AGENT("spam", ""), ""), "DONE");
	wait_for("start mail/spam");
	wait_for_phase(PHASE_ACTIVE);
	assert_true(played.watched[0][1] && played.watched[0][2] && played.watched[0][3]);

	reload(MAIL(MOUNT("") AGENT("smtp", "") AGENT("spam", ""), ""), "REFUSED_RELOAD_RUNNING");
	assert_int_equal(played.log_count, 2);

	reload(MAIL(MOUNT("") AGENT("smtp", ""), ""), "DONE");
	assert_int_equal(played.log_count, 4);
	assert_string_equal(played.log[2], "stop mail/spam");
	assert_string_equal(played.log[3], "stop mail/imap");
	assert_true(played.watched[0][1] && !played.watched[0][2] && !played.watched[0][3]);
}

static void other_mount_options_are_not_called_in_force(void **state)
{
	(void)state;
	serve(MAIL(MOUNT(""), ""));
	reload(MAIL(MOUNT("options = \"noatime\";"), ""), "REFUSED_RELOAD_RUNNING");
	command("stop", "DONE");
	command("reload", "DONE");
}

/* ---- the configuration in force -------------------------------------------------------------- */

static const char with_smtp[] = MAIL(MOUNT("") AGENT("smtp", ""), "");
static const char with_imap[] = MAIL(MOUNT("") AGENT("imap", ""), "");
static const char differs[] = "zcsmgr.conf on astapor differs from the configuration in force";

/* As after a crash. */
static void restart(void)
{
	end();
	played.log_count = 0;
	memset(played.watched, 0, sizeof(played.watched));
	begin();
	corosync_connect();
}

static void status_says_when_the_file_differs_from_what_is_in_force(void **state)
{
	(void)state;
	serve(with_smtp);
	assert_false(attention_has(differs));
	write_config(MAIL(MOUNT("") AGENT("smtp", ""), "failback = true;"));
	wait_until_shown("in force. To apply it, run `zcsmgr copy-config --apply`");
	command("reload", "DONE");
	assert_false(attention_has(differs));
	reload(with_imap, "REFUSED_RELOAD_RUNNING");
	assert_true(attention_has(differs));
	unlink(config_path);
	wait_until_shown("in force, and is invalid or missing");
}

static void a_new_daemon_stops_what_was_started_whatever_the_file_says(void **state)
{
	static const char *const files[] = {
		with_imap,
		MAIL(MOUNT(""), ""),
		MAIL(MOUNT("") AGENT("smtp", "") AGENT("imap", ""), ""),
		one_service,
		"services = ( { name = \"mail\"; nodes = [ \"braavos\" ]; stack = ( " MOUNT("")
			AGENT("smtp", "") " ); } );",
		"services = ( { name = \"mail\"; nodes = [ \"qarth\" ]; stack = ( " MOUNT(
			"") " ); } );",
		"services = (",
	};

	(void)state;
	serve(MAIL(MOUNT(""), ""));
	reload(with_smtp, "DONE");
	wait_for("start mail/smtp");
	wait_for_phase(PHASE_ACTIVE);
	for (unsigned i = 0; i < sizeof(files) / sizeof(files[0]); i++) {
		write_config(files[i]);
		restart();
		wait_for_phase(PHASE_ACTIVE);
		assert_true(played_did("probe mail/smtp"));
		assert_int_equal(played.log_count, 2);
		assert_true(attention_has(differs));
	}
	assert_non_null(strstr(detail_of("CONFIG_KEPT"), "zcsmgr.conf:1"));
	command("stop", "DONE");
	assert_true(played_did("stop mail/smtp"));
}

static void a_new_daemon_takes_a_file_that_disturbs_nothing(void **state)
{
	char copy[128];
	struct stat facts;

	(void)state;
	serve(with_smtp);
	snprintf(copy, sizeof(copy), "%s/in-force.conf", folder);
	assert_int_equal(stat(copy, &facts), 0);
	assert_int_equal(facts.st_mode & 0777, 0600);
	write_config(MAIL(MOUNT("") AGENT("smtp", ""), "failback = true;"));
	restart();
	wait_for_phase(PHASE_ACTIVE);
	assert_true(daemon_->context.config->services[0].failback);
	command("stop", "DONE");
	write_config(with_imap);
	restart();
	wait_for("probe mail/imap");
	assert_false(attention_has(differs));
}

static bool has_left(void *data)
{
	(void)data;
	return daemon_->context.left;
}

static void after_a_shutdown_the_file_counts(void **state)
{
	(void)state;
	serve(with_smtp);
	write_config(with_imap);
	kill(getpid(), SIGTERM);
	loop_until(daemon_->context.loop, has_left, NULL, WAIT_MS);
	assert_true(daemon_->context.left && played_did("stop mail/smtp"));
	restart();
	wait_for("start mail/imap");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_stack_of_32_runs_and_its_complaints_fit_into_a_message),
		TEST(a_failed_optional_resource_degrades_the_service_until_it_runs_again),
		TEST(it_stays_degraded_between_the_stop_and_the_end_of_the_start),
		TEST(a_service_waits_for_its_needed_units_and_status_names_the_missing_one),
		TEST(a_reload_adds_to_the_top_of_a_running_stack_and_removes_from_it),
		TEST(other_mount_options_are_not_called_in_force),
		TEST(status_says_when_the_file_differs_from_what_is_in_force),
		TEST(a_new_daemon_stops_what_was_started_whatever_the_file_says),
		TEST(a_new_daemon_takes_a_file_that_disturbs_nothing),
		TEST(after_a_shutdown_the_file_counts),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
