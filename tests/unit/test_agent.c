/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Fences with agents that the test writes as shell scripts. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "agent.h"
#include "clocks.h"
#include "folder.h"

static char directory[64];
static struct fencing_config fencing;
static char text[512];

static void path_of(const char *name, char *path, size_t size)
{
	snprintf(path, size, "%s/%s", directory, name);
}

static void write_file(const char *name, const char *content)
{
	folder_write(directory, name, 0755, "%s", content);
}

static void read_file(const char *name, char *content, size_t size)
{
	char path[128];
	size_t length = 0;
	FILE *file;

	path_of(name, path, sizeof(path));
	file = fopen(path, "r");
	if (file) {
		length = fread(content, 1, size - 1, file);
		fclose(file);
	}
	content[length] = '\0';
}

/* How long this process is held up at each look at the clock while no agent runs. */
static uint64_t held_up_ms;

/* Takes the place of the product's. Otherwise time passes only as agents write it to the file
   `clock`, however long a busy machine takes to run them. */
uint64_t monotonic_ms(void)
{
	static uint64_t late_ms;
	char clock[16];
	siginfo_t end;

	if (waitid(P_ALL, 0, &end, WEXITED | WNOWAIT | WNOHANG) != 0)
		late_ms += held_up_ms;
	read_file("clock", clock, sizeof(clock));
	return late_ms + strtoull(clock, NULL, 10);
}

/* Writes an agent that keeps its power state in a file and logs every action. `extra` runs after
   the options have been read into $action and $password. */
static void write_agent(const char *extra)
{
	char script[4096];

	snprintf(script, sizeof(script),
		 "#!/bin/sh\n"
		 "cd %s || exit 9\n"
		 "cat > input\n"
		 "action=$(sed -n 's/^action=//p' input)\n"
		 "password=$(sed -n 's/^password=//p' input)\n"
		 "echo $action >> log\n"
		 "%s\n"
		 "case $action in\n"
		 "on|off) echo $action > power ;;\n"
		 "status) [ $(cat power) = on ] || exit 2 ;;\n"
		 "*) exit 1 ;;\n"
		 "esac\n",
		 directory, extra);
	write_file("agent", script);
}

static void add_option(const char *name, const char *value)
{
	strcpy(fencing.options[fencing.option_count].name, name);
	strcpy(fencing.options[fencing.option_count++].value, value);
}

static void assert_log(const char *expected)
{
	char log[1024];

	read_file("log", log, sizeof(log));
	assert_string_equal(log, expected);
}

static bool switch_off(void)
{
	return agent_fence(&fencing, AGENT_OFF, 0, NULL, text, sizeof(text));
}

static int set_up(void **state)
{
	(void)state;
	folder_make(directory);
	memset(&fencing, 0, sizeof(fencing));
	memset(text, 0, sizeof(text));
	strcpy(fencing.node, "braavos");
	path_of("agent", fencing.agent, sizeof(fencing.agent));
	fencing.timeout_ms = 5000;
	held_up_ms = 0;
	write_file("power", "on\n");
	write_agent("");
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	folder_remove(directory);
	return 0;
}

static void off_is_proven_by_status(void **state)
{
	(void)state;
	assert_true(switch_off());
	assert_log("off\nstatus\n");
	assert_non_null(strstr(text, "braavos is off"));
}

static void an_order_is_given_up_at_its_limit(void **state)
{
	(void)state;
	write_agent("echo 1000 > clock; exec sleep 600");
	assert_false(agent_fence(&fencing, AGENT_OFF, 500, NULL, text, sizeof(text)));
	assert_log("off\n");
	assert_non_null(strstr(text, "off for braavos was aborted"));

	/* Now it is too late even to begin. */
	assert_false(agent_fence(&fencing, AGENT_OFF, 500, NULL, text, sizeof(text)));
	assert_log("off\n");

	write_agent("");
	assert_true(agent_fence(&fencing, AGENT_OFF, 1500, NULL, text, sizeof(text)));
}

static void on_is_switched_on(void **state)
{
	char power[16];

	(void)state;
	write_file("power", "off\n");
	assert_true(agent_fence(&fencing, AGENT_ON, 0, NULL, text, sizeof(text)));
	assert_log("on\n");
	read_file("power", power, sizeof(power));
	assert_string_equal(power, "on\n");
}

static void options_are_passed_one_a_line(void **state)
{
	char input[256];

	(void)state;
	add_option("ip", "10.0.0.1");
	add_option("password", "a = 'b' $c");
	assert_int_equal(agent_status(&fencing, text, sizeof(text)), 1);
	read_file("input", input, sizeof(input));
	assert_string_equal(input, "action=status\nip=10.0.0.1\npassword=a = 'b' $c\n");
}

static void status_tells_on_off_or_nothing(void **state)
{
	(void)state;
	assert_int_equal(agent_status(&fencing, text, sizeof(text)), 1);
	write_file("power", "off\n");
	assert_int_equal(agent_status(&fencing, text, sizeof(text)), 0);
	write_agent("echo no route to the controller >&2; exit 1");
	assert_int_equal(agent_status(&fencing, text, sizeof(text)), -1);
	assert_non_null(strstr(text, "status for braavos failed: no route to the controller"));
}

static void an_exit_code_alone_does_not_say_off(void **state)
{
	/* What ends with 2 although the machine is on: agents, Python and shells that are told
	   something wrong. */
	static const char *const errors[] = {
		"echo '2026-12-22 06:13:34,713 ERROR: Failed: Cannot open file /root/key' >&2",
		"echo \"python3: can't open file '/usr/sbin/fence': [Errno 2]\" >&2",
		"echo 'usage: fence_rack on | status | off'",
		"echo 'usage: fence_rack {on,off}'",
	};
	static const char *const answers[] = {
		"echo Status: OFF",
		"echo 'Chassis Power is off'",
		"echo \"/fence:5: DeprecationWarning: 'pipes'\" >&2; echo '  import pipes' >&2",
	};
	char agent[256];

	(void)state;
	for (size_t i = 0; i < sizeof(errors) / sizeof(errors[0]); i++) {
		snprintf(agent, sizeof(agent), "[ $action = status ] && { %s; exit 2; }",
			 errors[i]);
		write_agent(agent);
		assert_int_equal(agent_status(&fencing, text, sizeof(text)), -1);
		assert_non_null(strstr(text, "exit code 2 but did not report 'off': "));
		fencing.timeout_ms = 1000;
		assert_false(switch_off());
	}
	for (size_t i = 0; i < sizeof(answers) / sizeof(answers[0]); i++) {
		snprintf(agent, sizeof(agent), "[ $action = status ] && { %s; exit 2; }",
			 answers[i]);
		write_agent(agent);
		assert_int_equal(agent_status(&fencing, text, sizeof(text)), 0);
	}
}

static void of_a_failure_the_error_alone_is_told(void **state)
{
	(void)state;
	write_agent("cat >&2 <<'END'\n"
		    "/usr/sbin/fence_ipmilan:5: DeprecationWarning: 'pipes' is deprecated\n"
		    "  from pipes import quote\n"
		    "ERROR:root:Failed: Unable to obtain correct plug status\n"
		    "\n"
		    "2026-12-22 06:13:34,713 ERROR: Failed: Unable to obtain correct plug status\n"
		    "\n"
		    "2026-12-22 06:13:34,714 ERROR: Please use '-h' for usage\n"
		    "END\n"
		    "exit 1");
	assert_int_equal(agent_status(&fencing, text, sizeof(text)), -1);
	assert_string_equal(strstr(text, " status for"),
			    " status for braavos failed: Unable to obtain correct plug status");
	write_agent("cat >&2 <<'END'\n"
		    "Traceback (most recent call last):\n"
		    "  File \"/usr/sbin/fence_redfish\", line 9, in <module>\n"
		    "    import requests\n"
		    "ModuleNotFoundError: No module named 'requests'\n"
		    "END\n"
		    "exit 1");
	assert_int_equal(agent_status(&fencing, text, sizeof(text)), -1);
	assert_string_equal(strstr(text, " failed"),
			    " failed: ModuleNotFoundError: No module named 'requests'");
	write_agent("exit 3");
	assert_int_equal(agent_status(&fencing, text, sizeof(text)), -1);
	assert_string_equal(strstr(text, " failed"), " failed with exit code 3 and no output");
}

static void an_off_that_fails_proves_nothing(void **state)
{
	(void)state;
	write_file("power", "off\n"); /* although its status would say off */
	write_agent("[ $action = off ] && { echo wrong login; exit 1; }");
	assert_false(switch_off());
	assert_log("off\n");
	assert_non_null(strstr(text, "wrong login"));
	assert_non_null(strstr(text, "braavos"));
}

static void a_status_that_still_says_on_is_asked_again(void **state)
{
	(void)state;
	write_agent("if [ $action = status ]; then echo x >> count;"
		    "[ $(wc -l < count) -lt 3 ] && exit 0; fi");
	assert_true(switch_off());
	assert_log("off\nstatus\nstatus\nstatus\n");
}

static void a_status_that_says_on_for_ever_is_a_failure(void **state)
{
	uint64_t before_ms = monotonic_ms();

	(void)state;
	fencing.timeout_ms = 3000;
	write_agent("[ $action = status ] && echo $(($(cat clock) + 1000)) > clock && exit 0");
	write_file("clock", "0");
	assert_false(switch_off());
	assert_in_range(monotonic_ms() - before_ms, 1500, 3500);
	assert_non_null(strstr(text, "was still on"));
}

static void a_status_without_an_answer_is_asked_again(void **state)
{
	(void)state;
	write_agent("if [ $action = status ]; then echo x >> count;"
		    "[ $(wc -l < count) -lt 2 ] && exit 1; fi");
	assert_true(switch_off());
}

static void a_hanging_agent_is_killed_with_what_it_started(void **state)
{
	uint64_t before_ms = monotonic_ms();
	unsigned killed = 0;
	int status;

	(void)state;
	assert_int_equal(prctl(PR_SET_CHILD_SUBREAPER, 1), 0);
	fencing.timeout_ms = 1000;
	write_agent("sleep 1000 & echo 1000 > clock; sleep 1000");
	assert_false(switch_off());
	assert_in_range(monotonic_ms() - before_ms, 900, 2500);
	assert_non_null(strstr(text, "timed out after 1 s"));
	/* What it started is left to this process, which would wait for ever if it lived. */
	for (; waitpid(-1, &status, 0) > 0; killed++)
		assert_true(WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL);
	assert_true(killed > 0);
}

static void held_up_after_off_it_still_asks_for_the_status(void **state)
{
	(void)state;
	held_up_ms = 2 * fencing.timeout_ms;
	assert_true(switch_off());
	assert_log("off\nstatus\n");
}

static void held_up_after_off_it_does_not_wait_for_ever(void **state)
{
	(void)state;
	held_up_ms = 2 * fencing.timeout_ms;
	write_agent("[ $action = status ] && echo 10000 > clock && sleep 5");
	assert_false(switch_off());
	assert_non_null(strstr(text, "was killed"));
}

static void a_missing_agent_is_named(void **state)
{
	(void)state;
	strcpy(fencing.agent, "fence_that_nobody_has");
	assert_false(switch_off());
	assert_non_null(strstr(text, "fence_that_nobody_has"));
	assert_non_null(strstr(text, "not installed"));
	assert_int_equal(agent_status(&fencing, text, sizeof(text)), -1);
}

static void a_line_break_in_a_value_is_refused(void **state)
{
	(void)state;
	add_option("port", "1\naction=on");
	assert_false(switch_off());
	assert_log("");
	assert_non_null(strstr(text, "'port'"));
	assert_null(strchr(text, '\n'));
}

static void an_action_among_the_options_is_refused(void **state)
{
	(void)state;
	add_option("action", "on");
	assert_false(switch_off());
	fencing.option_count = 0;
	add_option("x=y\naction", "on");
	assert_false(switch_off());
	assert_null(strchr(text, '\n'));
	assert_log("");
}

static void options_that_would_spoil_the_answer_are_withheld(void **state)
{
	static const char *const names[] = {"delay", "pcmk_delay_base", "option",
					    "quiet", "verbose-level",	"missing-as-off"};
	char input[256];

	(void)state;
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		add_option(names[i], "15");
	add_option("delays", "2");
	assert_true(switch_off());
	read_file("input", input, sizeof(input));
	assert_string_equal(input, "action=status\ndelays=2\n");
}

static void secrets_are_not_repeated(void **state)
{
	(void)state;
	add_option("password", "hunter two");
	add_option("snmp_priv_passwd", "zebra");
	write_agent("echo \"debug: login with $password and zebra,\"; cat input; exit 1");
	assert_false(switch_off());
	assert_null(strstr(text, "hunter"));
	assert_null(strstr(text, "zebra"));
	assert_non_null(strstr(text, "login with"));
}

static void a_secret_that_begins_with_another_is_hidden_whole(void **state)
{
	(void)state;
	add_option("password", "zeb");
	add_option("snmp_priv_passwd", "zebra7");
	add_option("snmp_password", "ra7fish");
	write_agent("echo \"tried zebra7, zebra7fish and zeb.\"; exit 1");
	assert_false(switch_off());
	assert_non_null(strstr(text, "tried ***, *** and ***."));
}

static void a_secret_of_one_letter_leaves_the_words_readable(void **state)
{
	(void)state;
	add_option("password", "p");
	write_agent("echo \"no plug 3 for u/$password\"; exit 1");
	assert_false(switch_off());
	assert_non_null(strstr(text, "no plug 3 for u/*"));
}

static void a_secret_is_known_by_any_of_its_names(void **state)
{
	static const char *const names[] = {
		"hexadecimal_kg", "userpwd",	    "api-key",	    "PASSWD",	 "login_pin",
		"credentials",	  "snmp_auth_prot", "access_token", "community", "private_file"};

	(void)state;
	write_agent("cat input; exit 1");
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		fencing.option_count = 0;
		add_option(names[i], "zebra7");
		assert_false(switch_off());
		assert_non_null(strstr(text, names[i]));
		assert_null(strstr(text, "zebra7"));
	}
}

static void a_secret_at_the_cut_is_not_repeated(void **state)
{
	(void)state;
	add_option("password", "0123456789abcdefghijklmnopqrstuvwxyz");
	write_agent("i=0; while [ $i -lt 400 ]; do printf %s $password; i=$((i+1)); done; exit 1");
	assert_false(switch_off());
	assert_null(strstr(text, "0123"));
	assert_null(strstr(text, "wxyz"));
}

static void what_it_says_is_made_printable_and_cut(void **state)
{
	(void)state;
	write_agent(
		"head -c 100000 /dev/zero | tr '\\0' x; printf 'a\\033[31m\\tb\\377\\n\\nend\\n';"
		"exit 1");
	assert_false(switch_off());
	assert_true(strlen(text) < sizeof(text));
	for (const char *at = text; *at; at++)
		assert_true(*at >= ' ' && *at <= '~');
}

static void a_small_text_is_enough(void **state)
{
	char small[8] = "1234567";

	(void)state;
	write_agent("exit 1");
	assert_false(agent_fence(&fencing, AGENT_OFF, 0, NULL, small, sizeof(small)));
	assert_true(strlen(small) < sizeof(small));
}

#define STORY(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		STORY(off_is_proven_by_status),
		STORY(an_order_is_given_up_at_its_limit),
		STORY(on_is_switched_on),
		STORY(options_are_passed_one_a_line),
		STORY(status_tells_on_off_or_nothing),
		STORY(an_exit_code_alone_does_not_say_off),
		STORY(of_a_failure_the_error_alone_is_told),
		STORY(an_off_that_fails_proves_nothing),
		STORY(a_status_that_still_says_on_is_asked_again),
		STORY(a_status_that_says_on_for_ever_is_a_failure),
		STORY(a_status_without_an_answer_is_asked_again),
		STORY(a_hanging_agent_is_killed_with_what_it_started),
		STORY(held_up_after_off_it_still_asks_for_the_status),
		STORY(held_up_after_off_it_does_not_wait_for_ever),
		STORY(a_missing_agent_is_named),
		STORY(a_line_break_in_a_value_is_refused),
		STORY(an_action_among_the_options_is_refused),
		STORY(options_that_would_spoil_the_answer_are_withheld),
		STORY(secrets_are_not_repeated),
		STORY(a_secret_that_begins_with_another_is_hidden_whole),
		STORY(a_secret_of_one_letter_leaves_the_words_readable),
		STORY(a_secret_is_known_by_any_of_its_names),
		STORY(a_secret_at_the_cut_is_not_repeated),
		STORY(what_it_says_is_made_printable_and_cut),
		STORY(a_small_text_is_enough),
	};

	return cmocka_run_group_tests_name("agent", tests, NULL, NULL);
}
