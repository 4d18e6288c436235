/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `zcsmgr check` says of fence agents, as people bring them from other cluster managers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include <cmocka.h>

#include "check_subjects.h"
#include "config_load.h"
#include "folder.h"

static char folder[64], *said;

/* $action is what the agent is told. */
static void write_agent(const char *name, const char *script)
{
	folder_write(folder, name, 0755, "#!/bin/sh\naction=$(sed -n 's/^action=//p')\n%s\n",
		     script);
}

static uint32_t fencing_delay_ms;
static struct cluster_info corosync;

/* entry: of fencing for braavos, after its node and agent. */
static enum check_agent check_entry(const char *agent, const char *entry)
{
	struct check check = {.node = "astapor", .corosync = corosync};
	struct config_error error;
	struct config *config;
	enum check_agent found;
	char text[2048];
	size_t size;

	snprintf(text, sizeof(text),
		 "services = ( { name = \"zimbra\"; nodes = [ \"astapor\", \"braavos\" ];\n"
		 "  stack = ( { type = \"drbd\"; resource = \"r0\"; } ); } );\n"
		 "fencing = ( { node = \"braavos\"; agent = \"%s/%s\"; %s } );\n",
		 folder, agent, entry);
	config = config_parse("zcsmgr.conf", text, strlen(text), "astapor", &error);
	if (!config)
		fail_msg("%s", error.text);
	free(said);
	config->fencing_delay_ms = fencing_delay_ms;
	check.config = config;
	check.out = open_memstream(&said, &size);
	found = check_agent(&check, &config->fencing[0]);
	fclose(check.out);
	free(config);
	return found;
}

static void assert_says(const char *text)
{
	if (!strstr(said, text))
		fail_msg("'%s' is missing in:\n%s", text, said);
}

/* As `pcs stonith create ... method=cycle`. */
static void a_reboot_that_may_end_too_early_is_an_error(void **state)
{
	(void)state;
	write_agent("fence_ipmilan",
		    "[ $action = status ] || echo '<actions><action name=\"off\" /><action "
		    "name=\"reboot\" /><action name=\"status\" /></actions>'");
	assert_int_equal(check_entry("fence_ipmilan", "action = \"reboot\"; options = { method = "
						      "\"cycle\"; };"),
			 AGENT_ANSWERS);
	assert_says(
		"ERROR    fencing braavos: `reboot` may report success before the power is off");
	assert_says("Remove action = \"reboot\", and remove 'method' from the options");
	check_entry("fence_ipmilan", "options = { method = \"cycle\"; };");
	assert_null(strstr(said, "ERROR"));
}

static void an_agent_that_proves_nothing_is_named_with_what_it_does(void **state)
{
	(void)state;
	assert_int_equal(check_entry("fence_sbd", ""), AGENT_UNUSED);
	assert_says("fence_sbd only writes a message for the node to a shared disk");
	assert_says("That does not prove that the node is powered off");
	assert_int_equal(check_entry("fence_dummy", ""), AGENT_UNUSED);
}

static void options_that_would_mislead_are_errors(void **state)
{
	static const struct {
		const char *option, *why;
	} list[] = {
		{"delay = 15;", "can get the healthy node powered off"},
		{"pcmk_delay_base = \"5s\";", "it applies only to Pacemaker. Remove the option"},
		{"pcmk_host_list = \"braavos\";",
		 "it applies only to Pacemaker. Remove the option"},
		{"missing_as_off = true;", "renamed or migrated"},
		{"network-fencing = true;", "only disconnected from its network"},
		{"option = \"on\";", "old name for 'action'"},
		{"password = \"zebra \";", "'password' has spaces or quotes around its value"},
		{"password = \"\\\"zebra\\\"\";",
		 "if they are part of the value, choose another value"},
	};

	(void)state;
	write_agent("fence_apc", "");
	for (size_t i = 0; i < sizeof(list) / sizeof(list[0]); i++) {
		char entry[128];

		snprintf(entry, sizeof(entry), "options = { %s };", list[i].option);
		check_entry("fence_apc", entry);
		assert_says("ERROR    fencing braavos: ");
		assert_says(list[i].why);
		assert_null(strstr(said, "zebra"));
	}
	check_entry("fence_apc", "options = { delay = 0; missing_as_off = false; verbose = true; "
				 "password = \"ze \\\"bra\\\"\"; };");
	assert_null(strstr(said, "ERROR"));
}

static void a_failure_comes_with_the_command_to_try(void **state)
{
	char command[256];

	(void)state;
	write_agent("fence_apc", "echo 'Unable to connect' >&2; exit 1");
	assert_int_equal(check_entry("fence_apc",
				     "options = { ip = \"10.0.0.1\"; password = \"zebra\"; "
				     "plug = \"rack 1, Bob's\"; delay = 15; };"),
			 AGENT_FAILS);
	snprintf(command, sizeof(command),
		 "failed: Unable to connect; to debug, run `printf '%%s\\n' action=status "
		 "ip=10.0.0.1 'password=***' 'plug=***' verbose=1 | %s/fence_apc`\n",
		 folder);
	assert_says(command);
	check_entry("fence_that_nobody_has", "");
	assert_says("is not installed");
	assert_null(strstr(said, "to debug"));
}

static void assert_advice(const char *agent, const char *script, const char *entry,
			  const char *advice)
{
	if (script)
		write_agent(agent, script);
	assert_int_equal(check_entry(agent, entry), AGENT_FAILS);
	assert_says(advice);
}

static void the_failures_of_hypervisor_agents_name_their_fix(void **state)
{
	static const char no_login[] = "echo 'Unable to connect/login to fencing device'; exit 1";

	(void)state;
	assert_advice("fence_pve", NULL, "", "Enterprise Linux does not package it");
	assert_advice("fence_virsh", NULL, "", "fence-agents-virsh");
	assert_advice("fence_virsh", "echo 'You have to enter existing name/UUID'; exit 1", "",
		      "the domain is defined on that host");
	assert_advice("fence_vmware_rest", no_login, "", "ssl_insecure=1");
	assert_advice("fence_vmware_rest", no_login, "options = { ssl_insecure = 1; };",
		      "to debug");
}

static void a_slow_agent_is_told_the_delay_that_it_needs(void **state)
{
	(void)state;
	write_agent("fence_ilo", "[ $action = status ] && exec sleep 2.6\n"
				 "echo '<actions><action name=\"off\" /><action name=\"status\" "
				 "/></actions>'");
	assert_int_equal(check_entry("fence_ilo", ""), AGENT_ANSWERS);
	assert_says("WARNING  fencing braavos: ");
	assert_says("Set fencing_delay = ");
	fencing_delay_ms = 1000 * (uint32_t)strtoul(strrchr(said, '=') + 1, NULL, 10);
	assert_true(fencing_delay_ms >= 5 * 2600 + CONFIG_CUT_MS);
	fencing_delay_ms += 20000; /* a busy machine may be slower the second time */
	check_entry("fence_ilo", "");
	assert_says("OK       fencing braavos: ");
	fencing_delay_ms = 0;
	corosync = (struct cluster_info){.node_count = 2, .qdevice = true};
	check_entry("fence_ilo", ""); /* with a third vote there is no fence race */
	assert_says("OK       fencing braavos: ");
}

static int set_up(void **state)
{
	(void)state;
	corosync = (struct cluster_info){0};
	fencing_delay_ms = 0;
	folder_make(folder);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	folder_remove(folder);
	free(said);
	said = NULL;
	return 0;
}

#define STORY(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		STORY(a_reboot_that_may_end_too_early_is_an_error),
		STORY(an_agent_that_proves_nothing_is_named_with_what_it_does),
		STORY(options_that_would_mislead_are_errors),
		STORY(a_failure_comes_with_the_command_to_try),
		STORY(the_failures_of_hypervisor_agents_name_their_fix),
		STORY(a_slow_agent_is_told_the_delay_that_it_needs),
	};

	return cmocka_run_group_tests_name("check_agents", tests, NULL, NULL);
}
