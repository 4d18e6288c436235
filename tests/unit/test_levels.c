/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Several fence agents switch one node: a BMC "bmc", two power supplies "left" and "right". */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "folder.h"
#include "levels.h"

static char directory[64];
static struct config config;
static char text[512];

/* Each agent is this script by another name. It does what its files tell: NAME.power is its state,
   NAME.fails lists actions that fail, and NAME.metadata is what it tells of itself. */
static const char script[] = "#!/bin/sh\n"
			     "name=${0##*/}\n"
			     "cd ${0%/*} || exit 9\n"
			     "input=$(cat)\n"
			     "[ \"$input\" = action=metadata ] && { cat $name.metadata; exit; }\n"
			     "echo \"$input\" > $name.input\n"
			     "action=$(sed -n 's/^action=//p' $name.input)\n"
			     "echo $name $action >> log\n"
			     "cat /proc/$$/cmdline /proc/$$/environ /proc/$PPID/cmdline >> seen\n"
			     "if grep -qw $action $name.fails; then\n"
			     "  echo $name is tired of:; cat $name.input; exit 1\n"
			     "fi 2>/dev/null\n"
			     "case $action in\n"
			     "on | off) echo $action > $name.power ;;\n"
			     "status) [ $(cat $name.power) = on ] || exit 2 ;;\n"
			     "esac\n";

static void write_file(const char *name, const char *end, const char *content)
{
	char path[128];

	snprintf(path, sizeof(path), "%s%s", name, end);
	folder_write(directory, path, 0755, "%s", content);
}

static const char *read_file(const char *name)
{
	static char content[65536];
	char path[128];
	size_t length = 0;
	FILE *file;

	snprintf(path, sizeof(path), "%s/%s", directory, name);
	file = fopen(path, "r");
	if (file) {
		length = fread(content, 1, sizeof(content) - 1, file);
		fclose(file);
	}
	for (size_t i = 0; i < length; i++)
		if (content[i] == '\0')
			content[i] = ' ';
	content[length] = '\0';
	return content;
}

static struct fencing_config *add_agent(const char *name, uint32_t level)
{
	struct fencing_config *fencing = &config.fencing[config.fencing_count++];

	memset(fencing, 0, sizeof(*fencing));
	strcpy(fencing->node, "braavos");
	snprintf(fencing->agent, sizeof(fencing->agent), "%s/%s", directory, name);
	fencing->level = level;
	fencing->timeout_ms = 60000; /* a busy machine may need some seconds for a script */
	fencing->power_on = true;
	write_file(name, "", script);
	write_file(name, ".power", "on\n");
	write_file(name, ".metadata", "");
	return fencing;
}

static void add_option(struct fencing_config *fencing, const char *name, const char *value)
{
	strcpy(fencing->options[fencing->option_count].name, name);
	strcpy(fencing->options[fencing->option_count++].value, value);
}

static void add_bmc_before_supplies(void)
{
	add_agent("left", 2);
	add_agent("right", 2);
	add_agent("bmc", 1);
}

static bool switch_off(void)
{
	return levels_fence(&config, "braavos", false, 0, text, sizeof(text));
}

static bool switch_on(void)
{
	return levels_fence(&config, "braavos", true, 0, text, sizeof(text));
}

static void assert_told(const char *what)
{
	if (!strstr(text, what))
		fail_msg("\"%s\" lacks \"%s\"", text, what);
}

/* ---- off ------------------------------------------------------------------------------------ */

static void all_agents_of_a_level_must_prove_it(void **state)
{
	(void)state;
	add_agent("left", 1);
	add_agent("right", 1);
	assert_true(switch_off());
	assert_string_equal(read_file("log"), "left off\nleft status\nright off\nright status\n");
	assert_told("left: braavos is off; ");
	assert_told("right: braavos is off");
}

static void one_that_fails_does_not_keep_the_others_from_being_called(void **state)
{
	(void)state;
	add_agent("left", 1);
	add_agent("right", 1);
	write_file("left", ".fails", "off\n");
	assert_false(switch_off());
	assert_string_equal(read_file("log"), "left off\nright off\nright status\n");
}

static void the_next_level_is_tried_after_a_failure(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	assert_true(switch_off());
	assert_string_equal(read_file("log"), "bmc off\nbmc status\n");

	write_file("log", "", "");
	write_file("bmc", ".fails", "off\n");
	assert_true(switch_off());
	assert_string_equal(read_file("log"),
			    "bmc off\nleft off\nleft status\nright off\nright status\n");
	assert_told("bmc off for braavos failed: bmc is tired");
}

static void a_failure_names_every_agent(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	write_file("bmc", ".fails", "off\n");
	write_file("left", ".fails", "off\n");
	write_file("right", ".fails", "off\n");
	assert_false(switch_off());
	assert_told("bmc off for braavos");
	assert_told("left off for braavos");
	assert_told("right off for braavos");
	assert_true(strlen(text) < 256);
}

static void agents_of_other_nodes_are_left_alone(void **state)
{
	(void)state;
	strcpy(add_agent("left", 1)->node, "astapor");
	add_agent("right", 1);
	assert_true(switch_off());
	assert_true(switch_on());
	assert_null(strstr(read_file("log"), "left"));
}

/* ---- on ------------------------------------------------------------------------------------- */

static void all_agents_switch_on_from_the_last_level(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	write_file("left", ".power", "off\n");
	write_file("right", ".power", "off\n");
	write_file("bmc", ".power", "off\n");
	write_file("left", ".fails", "on\n");
	assert_true(switch_on());
	assert_string_equal(read_file("log"),
			    "left status\nleft on\nright on\nbmc status\nbmc on\n");
}

static void supplies_that_were_on_do_not_hide_that_the_bmc_fails(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	write_file("bmc", ".power", "off\n");
	write_file("bmc", ".fails", "on\n");
	assert_false(switch_on());
	assert_told("bmc on for braavos failed: bmc is tired");
}

static void a_dead_bmc_does_not_matter_if_the_supplies_are_switched_on(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	write_file("left", ".power", "off\n");
	write_file("right", ".power", "off\n");
	write_file("bmc", ".fails", "on status\n");
	assert_true(switch_on());
}

/* ---- reboot --------------------------------------------------------------------------------- */

static void a_reboot_needs_neither_status_nor_on(void **state)
{
	(void)state;
	add_agent("reset", 1)->reboot = true;
	assert_true(switch_off());
	assert_told("braavos is rebooted");
	assert_true(switch_on());
	assert_string_equal(read_file("log"), "reset reboot\n");
	write_file("reset", ".fails", "reboot\n");
	assert_false(switch_off());
}

/* "reboot" is also what people bring from other cluster managers for agents that can do better. */
static void an_agent_that_can_prove_off_is_not_told_to_reboot(void **state)
{
	(void)state;
	add_agent("bmc", 1)->reboot = true;
	write_file("bmc", ".metadata",
		   "<actions><action name=\"off\" /><action name=\"reboot\" />"
		   "<action name=\"status\" /></actions>");
	assert_true(switch_off());
	assert_told("braavos is off");
	assert_int_equal(levels_ask(&config, "braavos", text, sizeof(text)), LEVELS_OFF);
	assert_true(switch_on());
	assert_string_equal(read_file("log"), "bmc off\nbmc status\nbmc status\n"
					      "bmc status\nbmc on\n");
}

/* ---- agents that do not switch off ---------------------------------------------------------- */

static void a_known_fabric_agent_is_not_even_called(void **state)
{
	(void)state;
	add_agent("fence_scsi", 1);
	add_agent("fence_kdump", 2);
	add_agent("fence_sbd", 3);
	assert_false(switch_off());
	assert_told("zcsmgr check");
	assert_string_equal(read_file("log"), "");
	add_agent("bmc", 1);
	assert_true(switch_off());
	assert_string_equal(read_file("log"), "bmc off\nbmc status\n");
}

/* ---- asked ---------------------------------------------------------------------------------- */

static enum levels_state ask(void)
{
	return levels_ask(&config, "braavos", text, sizeof(text));
}

static void off_is_what_all_agents_of_one_level_say(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	assert_int_equal(ask(), LEVELS_ON);
	assert_told("bmc: braavos is on; ");
	assert_string_equal(read_file("log"), "bmc status\nleft status\nright status\n");
	write_file("left", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_ON);
	write_file("right", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_OFF); /* whatever the BMC says: it may be fed by others */
	write_file("left", ".power", "on\n");
	write_file("bmc", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_OFF);
}

static void an_agent_without_an_answer_leaves_its_level_unknown(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	write_file("bmc", ".fails", "status\n");
	write_file("right", ".fails", "status\n");
	write_file("left", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_UNKNOWN);
	assert_told("left: braavos is off");
	write_file("left", ".power", "on\n");
	assert_int_equal(ask(), LEVELS_ON);
}

static void who_proves_nothing_is_not_asked(void **state)
{
	(void)state;
	add_agent("reset", 1)->reboot = true;
	add_agent("fence_scsi", 2);
	strcpy(add_agent("left", 1)->node, "astapor");
	write_file("reset", ".power", "off\n");
	write_file("fence_scsi", ".power", "off\n");
	write_file("left", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_UNKNOWN);
	assert_told("zcsmgr check");
	assert_string_equal(read_file("log"), "");
	add_agent("bmc", 2);
	assert_int_equal(ask(), LEVELS_ON);
	write_file("bmc", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_OFF);
}

/* ---- secrets -------------------------------------------------------------------------------- */

static void passwords_are_told_to_the_agents_and_to_nobody_else(void **state)
{
	static const char *const secrets[] = {"hunter2", "zebra7", "mellon"};

	(void)state;
	add_bmc_before_supplies();
	add_option(&config.fencing[0], "password", secrets[0]);
	add_option(&config.fencing[1], "snmp_priv_passwd", secrets[1]);
	add_option(&config.fencing[2], "passwd", secrets[2]);
	write_file("left", ".fails", "off on\n");
	write_file("right", ".fails", "off on\n");
	write_file("bmc", ".fails", "off on\n");
	for (int on = 0; on <= 1; on++) {
		assert_false(levels_fence(&config, "braavos", on, 0, text, sizeof(text)));
		assert_told("*"); /* the agents have repeated their input */
		for (unsigned i = 0; i < 3; i++) {
			assert_null(strstr(text, secrets[i]));
			assert_null(strstr(read_file("seen"), secrets[i]));
		}
	}
	assert_non_null(strstr(read_file("seen"), "/bmc"));
	assert_non_null(strstr(read_file("left.input"), secrets[0]));
	assert_non_null(strstr(read_file("right.input"), secrets[1]));
	assert_non_null(strstr(read_file("bmc.input"), secrets[2]));
}

static int set_up(void **state)
{
	(void)state;
	folder_make(directory);
	memset(&config, 0, sizeof(config));
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	folder_remove(directory);
	return 0;
}

#define STORY(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		STORY(all_agents_of_a_level_must_prove_it),
		STORY(one_that_fails_does_not_keep_the_others_from_being_called),
		STORY(the_next_level_is_tried_after_a_failure),
		STORY(a_failure_names_every_agent),
		STORY(agents_of_other_nodes_are_left_alone),
		STORY(all_agents_switch_on_from_the_last_level),
		STORY(supplies_that_were_on_do_not_hide_that_the_bmc_fails),
		STORY(a_dead_bmc_does_not_matter_if_the_supplies_are_switched_on),
		STORY(a_reboot_needs_neither_status_nor_on),
		STORY(an_agent_that_can_prove_off_is_not_told_to_reboot),
		STORY(a_known_fabric_agent_is_not_even_called),
		STORY(off_is_what_all_agents_of_one_level_say),
		STORY(an_agent_without_an_answer_leaves_its_level_unknown),
		STORY(who_proves_nothing_is_not_asked),
		STORY(passwords_are_told_to_the_agents_and_to_nobody_else),
	};

	return cmocka_run_group_tests_name("levels", tests, NULL, NULL);
}
