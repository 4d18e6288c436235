/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Several fence agents switch one node: a BMC "bmc", two power supplies "left" and "right". */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "clocks.h"
#include "folder.h"
#include "levels.h"
#include "text.h"

enum { TIMEOUT_MS = 60000 }; /* a busy machine may need some seconds for a script */

static char directory[64];
static struct config config;
static struct agent_memory memory;
static char text[512];
static uint64_t began_ms;

/* Each agent is this script by another name. It does what its files tell: NAME.power is its state,
   NAME.fails lists actions that fail, NAME.metadata is what it tells of itself, and NAME.ACTION has
   commands to run before that action. */
static const char script[] = "#!/bin/sh\n"
			     "name=${0##*/}\n"
			     "cd ${0%/*} || exit 9\n"
			     "input=$(cat)\n"
			     "[ \"$input\" = action=metadata ] && { cat $name.metadata; exit; }\n"
			     "echo \"$input\" > $name.input\n"
			     "action=$(sed -n 's/^action=//p' $name.input)\n"
			     "echo $name $action >> log\n"
			     "cat /proc/$$/cmdline /proc/$$/environ /proc/$PPID/cmdline >> seen\n"
			     "[ ! -e $name.$action ] || . ./$name.$action\n"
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
	fencing->timeout_ms = TIMEOUT_MS;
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

/* The status stays "on" until both supplies are off. Then it is silent. */
static void feed_by_supplies(const char *name)
{
	write_file(name, ".status", "grep -q on left.power right.power || exec sleep 600\n");
}

static void add_bmc_before_supplies(void)
{
	add_agent("left", 2);
	add_agent("right", 2);
	add_agent("bmc", 1);
}

static bool switch_off(void)
{
	return levels_off(&config, "braavos", &memory, 0, text, sizeof(text));
}

static bool switch_on(void)
{
	return levels_on(&config, "braavos", &memory, text, sizeof(text)) == LEVELS_ON;
}

static void assert_told(const char *what)
{
	if (!strstr(text, what))
		fail_msg("\"%s\" lacks \"%s\"", text, what);
}

/* The actions of one agent so far: those of different agents have no fixed order. */
static const char *calls_of(const char *name)
{
	static char calls[256];
	char agent[32], action[32];
	int length;

	calls[0] = '\0';
	for (const char *log = read_file("log");
	     sscanf(log, "%31s %31s%n", agent, action, &length) == 2; log += length)
		if (strcmp(agent, name) == 0)
			text_join(calls, sizeof(calls), " ", "%s", action);
	return calls;
}

/* The device never answers that action. The agent's timeout is then the only limit. */
static void silence(const char *name, const char *end)
{
	write_file(name, end, "echo $$ >> silent; exec sleep 600\n");
}

static void assert_silent_agents_are_gone(void)
{
	const char *pids = read_file("silent");
	char *rest;

	assert_string_not_equal(pids, "");
	for (long pid; (pid = strtol(pids, &rest, 10)) > 0; pids = rest)
		assert_int_equal(kill((pid_t)pid, 0), -1);
}

static void assert_no_timeout_was_awaited(void)
{
	assert_true(monotonic_ms() - began_ms < TIMEOUT_MS);
	assert_silent_agents_are_gone();
}

/* ---- off ------------------------------------------------------------------------------------ */

static void all_agents_of_a_level_must_prove_it(void **state)
{
	(void)state;
	add_agent("left", 1);
	add_agent("right", 1);
	assert_true(switch_off());
	assert_string_equal(calls_of("left"), "off status");
	assert_string_equal(calls_of("right"), "off status");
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
	assert_string_equal(calls_of("left"), "off");
	assert_string_equal(calls_of("right"), "off status");
}

static void the_next_level_is_tried_after_a_failure(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	assert_true(switch_off());
	assert_string_equal(calls_of("bmc"), "status off status");
	assert_null(strstr(calls_of("left"), "off"));
	assert_null(strstr(calls_of("right"), "off"));
	assert_null(strstr(text, "left"));

	write_file("log", "", "");
	write_file("bmc", ".power", "on\n");
	write_file("bmc", ".fails", "off\n");
	feed_by_supplies("bmc");
	assert_true(switch_off());
	assert_string_equal(calls_of("bmc"), "status off status");
	assert_string_equal(calls_of("left"), "status off status");
	assert_string_equal(calls_of("right"), "status off status");
	assert_told("bmc off for braavos failed: bmc is tired");
}

/* The node has a second power supply that the configuration lacks. */
static void a_power_off_proves_nothing_while_the_bmc_still_reports_on(void **state)
{
	(void)state;
	add_agent("bmc", 1);
	add_agent("left", 2);
	write_file("bmc", ".fails", "off\n");
	assert_false(switch_off());
	assert_told("left: braavos is off");
	assert_told("bmc still reports braavos as on");
}

static void a_known_bmc_in_a_higher_level_finishes_the_power_off(void **state)
{
	(void)state;
	add_agent("left", 1);
	add_agent("fence_ipmilan", 2);
	assert_true(switch_off());
	assert_string_equal(read_file("fence_ipmilan.power"), "off\n");
}

static void an_outlet_that_stays_on_does_not_contradict_a_known_bmc(void **state)
{
	(void)state;
	add_agent("left", 1);
	add_agent("fence_ipmilan", 2);
	write_file("left", ".fails", "off\n");
	assert_true(switch_off());
	assert_int_equal(levels_ask(&config, "braavos", &memory, text, sizeof(text)), LEVELS_OFF);
}

static void supplies_do_not_wait_for_a_silent_bmc(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	silence("bmc", ".status");
	assert_true(switch_off());
	assert_no_timeout_was_awaited();
	assert_string_equal(calls_of("bmc"), "status");
	assert_told("bmc for braavos: no answer within");
	assert_told("right: braavos is off");
}

static void a_bmc_that_answers_after_the_supplies_is_still_preferred(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	write_file("bmc", ".status",
		   "until [ -e left.asked -a -e right.asked ]; do sleep 0.05; done; sleep 0.2\n");
	write_file("left", ".status", "touch left.asked\n");
	write_file("right", ".status", "touch right.asked\n");
	assert_true(switch_off());
	assert_string_equal(calls_of("bmc"), "status off status");
	assert_string_equal(calls_of("left"), "status");
}

static void a_bmc_does_not_wait_for_silent_supplies(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	silence("left", ".status");
	write_file("bmc", ".status", "until [ -s silent ]; do sleep 0.05; done\n");
	assert_true(switch_off());
	assert_true(switch_on());
	assert_no_timeout_was_awaited();
	assert_string_equal(calls_of("bmc"), "status off status status on");
}

static void a_level_with_a_failing_device_is_not_half_switched_off(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	write_file("bmc", ".fails", "status\n");
	write_file("left", ".fails", "status\n");
	assert_false(switch_off());
	assert_null(strstr(read_file("log"), "off"));
	assert_told("bmc status for braavos failed");
	assert_told("left status for braavos failed");
}

/* Each `off` ends only when the other one has begun. */
static void agents_of_a_level_run_side_by_side(void **state)
{
	(void)state;
	add_option(add_agent("left", 1), "ip", "pdu");
	add_option(add_agent("right", 1), "ip", "pdu");
	write_file("left", ".off", "until grep -q 'right off' log; do sleep 0.05; done\n");
	write_file("right", ".off", "until grep -q 'left off' log; do sleep 0.05; done\n");
	assert_true(switch_off());
}

static void one_device_gets_one_login_at_a_time(void **state)
{
	static const char login[] = "mkdir session || exit 1; sleep 0.3; rmdir session\n";

	(void)state;
	add_option(add_agent("pdu", 1), "ip", "pdu");
	add_option(add_agent("pdu", 1), "ip", "pdu");
	write_file("pdu", ".off", login);
	assert_true(switch_off());
	assert_string_equal(calls_of("pdu"), "off status off status");
}

static void the_deadline_holds_for_every_agent_and_level(void **state)
{
	(void)state;
	add_agent("left", 1);
	add_agent("right", 1);
	add_agent("bmc", 2);
	silence("left", ".off");
	silence("right", ".off");
	assert_false(
		levels_off(&config, "braavos", &memory, monotonic_ms() + 4000, text, sizeof(text)));
	assert_no_timeout_was_awaited();
	assert_string_equal(calls_of("bmc"), "status");
	assert_told("left off for braavos was aborted");
}

static void the_deadline_holds_while_no_level_answers(void **state)
{
	(void)state;
	add_agent("bmc", 1);
	add_agent("left", 2);
	silence("bmc", ".status");
	silence("left", ".status");
	assert_false(
		levels_off(&config, "braavos", &memory, monotonic_ms() + 2000, text, sizeof(text)));
	assert_no_timeout_was_awaited();
	assert_null(strstr(read_file("log"), "off"));
	assert_told("left for braavos: no answer");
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
	assert_string_equal(calls_of("left"), "status on");
	assert_string_equal(calls_of("right"), "status on");
	assert_string_equal(strstr(read_file("log"), "bmc on"), "bmc on\n");
}

static void a_silent_bmc_is_switched_on_after_its_supplies(void **state)
{
	(void)state;
	add_agent("bmc", 2);
	add_agent("left", 3);
	write_file("left", ".power", "off\n");
	silence("bmc", ".status");
	assert_true(switch_on());
	assert_no_timeout_was_awaited();
	assert_non_null(strstr(read_file("log"), "left on\nbmc on\n"));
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
	assert_int_equal(levels_ask(&config, "braavos", &memory, text, sizeof(text)), LEVELS_OFF);
	assert_true(switch_on());
	assert_string_equal(read_file("log"), "bmc off\nbmc status\nbmc status\nbmc off\n"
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
	return levels_ask(&config, "braavos", &memory, text, sizeof(text));
}

static void off_is_what_all_agents_of_one_level_say(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	assert_int_equal(ask(), LEVELS_ON);
	assert_told("bmc: braavos is on; ");
	assert_string_equal(calls_of("right"), "status");
	write_file("left", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_ON);
	assert_null(strstr(read_file("log"), "off"));
	write_file("right", ".power", "off\n");
	write_file("bmc", ".fails", "status\n");
	assert_int_equal(ask(), LEVELS_OFF);
	write_file("left", ".power", "on\n");
	write_file("bmc", ".fails", "");
	write_file("bmc", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_OFF);
}

static void off_is_no_proof_while_a_lower_level_reports_on(void **state)
{
	(void)state;
	add_agent("bmc", 1);
	add_agent("left", 2);
	write_file("left", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_ON);
	assert_told("bmc: braavos is on");
	assert_true(switch_off());
	assert_string_equal(read_file("bmc.power"), "off\n");
}

static void a_lower_level_has_time_to_report_on(void **state)
{
	(void)state;
	add_agent("bmc", 1);
	add_agent("left", 2);
	write_file("left", ".power", "off\n");
	write_file("bmc", ".status",
		   "until grep -q 'left off' log; do sleep 0.05; done; sleep 1\n");
	assert_int_equal(ask(), LEVELS_ON);
}

static void a_known_bmc_contradicts_a_lower_level(void **state)
{
	(void)state;
	add_agent("left", 1);
	add_agent("fence_redfish", 2);
	write_file("left", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_ON);
}

static void a_bmc_that_reports_off_waits_for_no_outlet(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	write_file("bmc", ".power", "off\n");
	silence("left", ".status");
	write_file("bmc", ".status", "until [ -s silent ]; do sleep 0.05; done\n");
	write_file("right", ".status", "sleep 4\n");
	assert_int_equal(ask(), LEVELS_OFF);
	assert_no_timeout_was_awaited();
	assert_null(strstr(text, "right: braavos is on"));
}

static void off_needs_a_successful_off(void **state)
{
	(void)state;
	add_agent("xvm", 1);
	write_file("xvm", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_OFF);
	assert_string_equal(calls_of("xvm"), "status off");
	write_file("xvm", ".fails", "off\n");
	assert_int_equal(ask(), LEVELS_UNKNOWN);
	assert_told("the fence device may not know braavos: status reports off, but ");
	assert_told("xvm off for braavos failed: xvm is tired");
	add_agent("left", 2);
	assert_int_equal(ask(), LEVELS_ON);
	assert_string_equal(calls_of("left"), "status");
}

static void the_answer_does_not_wait_for_a_silent_bmc(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	silence("bmc", ".status");
	assert_int_equal(ask(), LEVELS_ON);
	assert_told("bmc for braavos: no answer");
	write_file("left", ".power", "off\n");
	write_file("right", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_OFF);
	assert_no_timeout_was_awaited();
}

static void an_off_that_hangs_does_not_hold_up_the_next_level(void **state)
{
	(void)state;
	add_bmc_before_supplies();
	write_file("bmc", ".power", "off\n");
	silence("bmc", ".off");
	assert_int_equal(ask(), LEVELS_ON);
	assert_no_timeout_was_awaited();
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

/* ---- agents that were wrong before ----------------------------------------------------------- */

static void a_contradiction_outlasts_the_answer_of_the_bmc(void **state)
{
	(void)state;
	add_agent("fence_ipmilan", 1);
	add_agent("left", 2);
	write_file("left", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_ON);
	write_file("fence_ipmilan", ".fails", "status\n");
	assert_int_equal(ask(), LEVELS_UNKNOWN);
	assert_told(
		"left is not trusted, because it reported braavos off while the node was running");
	write_file("left", ".power", "on\n");
	assert_false(switch_off());
	assert_string_equal(read_file("left.power"), "on\n");
}

static void a_contradicted_power_off_is_remembered(void **state)
{
	(void)state;
	add_agent("bmc", 1);
	add_agent("left", 2);
	write_file("bmc", ".fails", "off\n");
	assert_false(switch_off());
	write_file("bmc", ".fails", "status\n");
	assert_int_equal(ask(), LEVELS_UNKNOWN);
	assert_false(switch_off());
}

static void a_mistaken_agent_proves_nothing_until_it_reports_on(void **state)
{
	(void)state;
	add_agent("bmc", 1);
	write_file("bmc", ".power", "off\n");
	memory.marked[MARK_MISTAKEN] = 1;
	assert_int_equal(ask(), LEVELS_UNKNOWN);
	assert_false(switch_off());
	assert_told("bmc is not trusted");
	assert_string_equal(calls_of("bmc"), "status status");
	write_file("bmc", ".power", "on\n");
	assert_true(switch_off());
	assert_int_equal(ask(), LEVELS_OFF);
}

/* ---- guests --------------------------------------------------------------------------------- */

static enum levels_state power_on(void)
{
	return levels_on(&config, "braavos", &memory, text, sizeof(text));
}

/* Two libvirt hosts. The guest has migrated to the second since the last test of the agents. */
static void add_hosts_after_a_migration(void)
{
	add_agent("fence_virsh_a", 1);
	add_agent("fence_virsh_b", 2);
	write_file("fence_virsh_a", ".power", "off\n");
	memory.marked[MARK_MISTAKEN] = 2;
}

static void a_guest_is_started_only_where_it_was_powered_off(void **state)
{
	(void)state;
	add_hosts_after_a_migration();
	assert_int_equal(ask(), LEVELS_ON);
	assert_true(switch_off());
	assert_int_equal(power_on(), LEVELS_ON);
	assert_string_equal(read_file("fence_virsh_a.power"), "off\n");
	assert_string_equal(read_file("fence_virsh_b.power"), "on\n");
	assert_int_equal(memory.marked[MARK_POWERED_OFF], 0);
}

static void a_guest_is_off_only_if_it_is_off_on_every_host(void **state)
{
	(void)state;
	add_hosts_after_a_migration();
	write_file("fence_virsh_b", ".fails", "status\n");
	assert_int_equal(ask(), LEVELS_UNKNOWN);
	assert_false(switch_off());
	write_file("fence_virsh_b", ".fails", "");
	write_file("fence_virsh_b", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_OFF);
	memory.marked[MARK_MISTAKEN] = 3; /* it runs on a third host */
	assert_int_equal(ask(), LEVELS_UNKNOWN);
}

static void a_guest_that_was_found_off_is_left_off(void **state)
{
	(void)state;
	add_agent("fence_pve", 1);
	write_file("fence_pve", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_OFF);
	assert_true(switch_off());
	assert_int_equal(power_on(), LEVELS_OFF);
	assert_string_equal(read_file("fence_pve.power"), "off\n");
}

static void a_guest_that_hibernates_just_before_the_power_off_is_left_off(void **state)
{
	(void)state;
	add_agent("fence_pve", 1);
	write_file("fence_pve", ".off", "echo Success: Already OFF\n");
	assert_true(switch_off());
	assert_int_equal(power_on(), LEVELS_OFF);
}

static void a_guest_that_starts_just_before_the_confirmation_is_started_again(void **state)
{
	(void)state;
	add_agent("fence_pve", 1);
	write_file("fence_pve", ".power", "off\n");
	write_file("fence_pve", ".off", "echo Success: Powered OFF\n");
	assert_int_equal(ask(), LEVELS_OFF);
	assert_int_equal(power_on(), LEVELS_ON);
}

static void a_power_off_that_acts_late_is_undone_too(void **state)
{
	(void)state;
	add_agent("fence_pve", 1);
	write_file("fence_pve", ".fails", "off\n");
	assert_false(switch_off());
	write_file("fence_pve", ".fails", "");
	write_file("fence_pve", ".power", "off\n");
	write_file("fence_pve", ".off", "echo Success: Already OFF\n");
	assert_true(switch_off());
	assert_int_equal(power_on(), LEVELS_ON);
	assert_string_equal(read_file("fence_pve.power"), "on\n");
}

static void a_guest_that_was_started_elsewhere_is_not_started_twice(void **state)
{
	(void)state;
	add_hosts_after_a_migration();
	assert_true(switch_off());
	write_file("fence_virsh_a", ".power", "on\n");
	assert_int_equal(power_on(), LEVELS_ON);
	assert_string_equal(read_file("fence_virsh_b.power"), "off\n");
}

/* Whichever level it has, and however quickly it answers. */
static void the_bmc_of_a_host_neither_objects_nor_acts_while_the_hypervisor_works(void **state)
{
	(void)state;
	add_agent("fence_ipmilan", 1);
	add_agent("fence_pve", 2);
	write_file("fence_pve", ".status", "[ -e slept ] || { touch slept; sleep 3; }\n");
	assert_true(switch_off());
	/* The hypervisor's proof ends the query, so the BMC must have been asked by then. */
	write_file("fence_ipmilan", ".status", "touch asked\n");
	write_file("fence_pve", ".status", "until [ -e asked ]; do sleep 0.05; done\n");
	assert_int_equal(ask(), LEVELS_OFF);
	assert_int_equal(power_on(), LEVELS_ON);
	assert_string_equal(calls_of("fence_ipmilan"), "status status");
}

static void the_bmc_of_a_host_acts_after_the_hypervisor_has_failed(void **state)
{
	(void)state;
	add_agent("fence_pve", 1);
	add_agent("fence_ipmilan", 2);
	write_file("fence_pve", ".fails", "status\n");
	assert_true(switch_off());
	assert_string_equal(read_file("fence_ipmilan.power"), "off\n");
	assert_int_equal(power_on(), LEVELS_ON);
	assert_string_equal(read_file("fence_ipmilan.power"), "on\n");
}

static void a_host_that_was_found_off_is_left_off(void **state)
{
	(void)state;
	add_agent("fence_pve", 1);
	add_agent("fence_ipmilan", 2);
	write_file("fence_pve", ".fails", "status\n");
	write_file("fence_ipmilan", ".power", "off\n");
	assert_int_equal(ask(), LEVELS_OFF);
	assert_int_equal(power_on(), LEVELS_OFF);
	assert_string_equal(read_file("fence_ipmilan.power"), "off\n");
}

static void the_bmc_of_a_host_that_the_guest_may_have_left_is_not_used(void **state)
{
	(void)state;
	add_agent("fence_virsh_a", 1);
	add_agent("fence_ipmilan", 3);
	write_file("fence_virsh_a", ".power", "off\n");
	memory.marked[MARK_MISTAKEN] = 1;
	assert_false(switch_off());

	add_agent("fence_virsh_b", 2);
	write_file("fence_virsh_b", ".fails", "status\n");
	assert_false(switch_off());
	assert_string_equal(read_file("fence_ipmilan.power"), "on\n");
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
		assert_false(on ? switch_on() : switch_off());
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
	began_ms = monotonic_ms();
	memset(&config, 0, sizeof(config));
	memory = (struct agent_memory){0};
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
		STORY(a_power_off_proves_nothing_while_the_bmc_still_reports_on),
		STORY(a_known_bmc_in_a_higher_level_finishes_the_power_off),
		STORY(an_outlet_that_stays_on_does_not_contradict_a_known_bmc),
		STORY(supplies_do_not_wait_for_a_silent_bmc),
		STORY(a_bmc_that_answers_after_the_supplies_is_still_preferred),
		STORY(a_bmc_does_not_wait_for_silent_supplies),
		STORY(a_level_with_a_failing_device_is_not_half_switched_off),
		STORY(agents_of_a_level_run_side_by_side),
		STORY(one_device_gets_one_login_at_a_time),
		STORY(the_deadline_holds_for_every_agent_and_level),
		STORY(the_deadline_holds_while_no_level_answers),
		STORY(a_failure_names_every_agent),
		STORY(agents_of_other_nodes_are_left_alone),
		STORY(all_agents_switch_on_from_the_last_level),
		STORY(a_silent_bmc_is_switched_on_after_its_supplies),
		STORY(supplies_that_were_on_do_not_hide_that_the_bmc_fails),
		STORY(a_dead_bmc_does_not_matter_if_the_supplies_are_switched_on),
		STORY(a_reboot_needs_neither_status_nor_on),
		STORY(an_agent_that_can_prove_off_is_not_told_to_reboot),
		STORY(a_known_fabric_agent_is_not_even_called),
		STORY(off_is_what_all_agents_of_one_level_say),
		STORY(off_is_no_proof_while_a_lower_level_reports_on),
		STORY(a_lower_level_has_time_to_report_on),
		STORY(a_known_bmc_contradicts_a_lower_level),
		STORY(a_bmc_that_reports_off_waits_for_no_outlet),
		STORY(off_needs_a_successful_off),
		STORY(the_answer_does_not_wait_for_a_silent_bmc),
		STORY(an_off_that_hangs_does_not_hold_up_the_next_level),
		STORY(an_agent_without_an_answer_leaves_its_level_unknown),
		STORY(who_proves_nothing_is_not_asked),
		STORY(a_contradiction_outlasts_the_answer_of_the_bmc),
		STORY(a_contradicted_power_off_is_remembered),
		STORY(a_mistaken_agent_proves_nothing_until_it_reports_on),
		STORY(a_guest_is_started_only_where_it_was_powered_off),
		STORY(a_guest_is_off_only_if_it_is_off_on_every_host),
		STORY(a_guest_that_was_found_off_is_left_off),
		STORY(a_guest_that_hibernates_just_before_the_power_off_is_left_off),
		STORY(a_guest_that_starts_just_before_the_confirmation_is_started_again),
		STORY(a_power_off_that_acts_late_is_undone_too),
		STORY(a_guest_that_was_started_elsewhere_is_not_started_twice),
		STORY(the_bmc_of_a_host_neither_objects_nor_acts_while_the_hypervisor_works),
		STORY(the_bmc_of_a_host_acts_after_the_hypervisor_has_failed),
		STORY(a_host_that_was_found_off_is_left_off),
		STORY(the_bmc_of_a_host_that_the_guest_may_have_left_is_not_used),
		STORY(passwords_are_told_to_the_agents_and_to_nobody_else),
	};

	return cmocka_run_group_tests_name("levels", tests, NULL, NULL);
}
