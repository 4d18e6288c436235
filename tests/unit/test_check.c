/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `zcsmgr check`, with drivers of the test (driver_find() below) and agents that it writes. */
#include <errno.h>
#include <jansson.h>
#include <sched.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "check.h"
#include "check_subjects.h"
#include "clocks.h"
#include "folder.h"

static struct resource_driver driver;

const struct resource_driver *driver_find(enum resource_type type)
{
	(void)type;
	return &driver;
}

static void (*validate)(struct driver_context *context, struct driver_report *report);

void driver_validate(struct driver_context *context, struct driver_report *report)
{
	validate(context, report);
}

static void find_nothing(struct driver_context *context, struct driver_report *report)
{
	(void)context;
	(void)report;
}

static void find_something(struct driver_context *context, struct driver_report *report)
{
	char text[128];

	snprintf(text, sizeof(text), "%s is there on %s", context->resource->name, context->node);
	report->add(report, FINDING_OK, text);
	report->add(report, FINDING_WARNING, "it is old");
	report->add(report, FINDING_ERROR, "and broken; repair it");
}

static void find_a_name(struct driver_context *context, struct driver_report *report)
{
	(void)context;
	report->add(report, FINDING_ERROR,
		    "x\nOK       all: well\x1b[1A\xc2\x9b"
		    "2J\xe9 is in the way");
}

static void find_crash(struct driver_context *context, struct driver_report *report)
{
	(void)context;
	report->add(report, FINDING_OK, "so far so good");
	raise(SIGSEGV);
}

/* ---- running it ----------------------------------------------------------------------------- */

static char folder[64], *said;
static int code;

static void write_file(const char *name, const char *content, mode_t mode)
{
	folder_write(folder, name, mode, "%s", content);
}

static void write_config(const char *fencing)
{
	char text[4096];

	snprintf(text, sizeof(text),
		 "services = ( { name = \"zimbra\"; nodes = [ \"astapor\", \"braavos\" ];\n"
		 "  stack = ( { type = \"drbd\"; resource = \"r0\"; } ); } );\n"
		 "%s\n",
		 fencing);
	write_file("zcsmgr.conf", text, 0644);
}

static void append_to_config(const char *text)
{
	char path[128];
	FILE *file;

	snprintf(path, sizeof(path), "%s/zcsmgr.conf", folder);
	file = fopen(path, "a");
	assert_non_null(file);
	fputs(text, file);
	fclose(file);
}

/* An agent for each node: it runs the script. */
static void write_agents(const char *script)
{
	char text[2048];

	snprintf(text, sizeof(text), "#!/bin/sh\ncat > /dev/null\n%s\n", script);
	write_file("agent", text, 0755);
	snprintf(text, sizeof(text),
		 "fencing = ( { node = \"astapor\"; agent = \"%s/agent\"; options = { plug = 1; }; "
		 "},\n"
		 "            { node = \"braavos\"; agent = \"%s/agent\"; timeout = 2; } );",
		 folder, folder);
	write_config(text);
}

static void check_as(const char *node, bool json)
{
	char path[128];
	size_t size;
	FILE *out;

	free(said);
	said = NULL;
	out = open_memstream(&said, &size);
	assert_non_null(out);
	snprintf(path, sizeof(path), "%s/zcsmgr.conf", folder);
	code = check_run(path, node, NULL, json, out);
	fclose(out);
}

static void assert_says(const char *text)
{
	if (!strstr(said, text))
		fail_msg("'%s' is missing in:\n%s", text, said);
}

static int set_up(void **state)
{
	(void)state;
	folder_make(folder);
	validate = find_nothing;
	write_config("");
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

/* ---- stories -------------------------------------------------------------------------------- */

static void a_broken_configuration_is_refused_as_it_is_told(void **state)
{
	(void)state;
	write_file("zcsmgr.conf", "services = 7;\n", 0644);
	check_as("astapor", false);
	assert_int_equal(code, CHECK_ERRORS);
	assert_says("zcsmgr.conf:1:");
	assert_null(strstr(said, "ERROR"));
}

static void a_broken_configuration_is_refused_in_json(void **state)
{
	json_t *findings;

	(void)state;
	write_file("zcsmgr.conf", "services = 7;\n", 0644);
	check_as("astapor", true);
	assert_int_equal(code, CHECK_ERRORS);
	findings = json_loads(said, 0, NULL);
	assert_int_equal(json_array_size(findings), 1);
	json_decref(findings);
}

static void change_config(mode_t mode, uid_t owner)
{
	char path[128];

	snprintf(path, sizeof(path), "%s/zcsmgr.conf", folder);
	assert_int_equal(chmod(path, mode), 0);
	assert_int_equal(chown(path, owner, 0), 0);
}

/* Whoever writes it names the agents that root runs: they are not even asked. */
static void a_file_that_others_may_write_is_refused_with_its_cure(void **state)
{
	static const struct {
		mode_t mode;
		uid_t owner;
		const char *says;
	} loose[] = {
		{0666, 0, "is writable by non-root users (mode 666)"},
		{0660, 0, "is writable by non-root users (mode 660)"},
		{0602, 0, "is writable by non-root users (mode 602)"},
		{0600, 65534, "the file is owned by UID 65534"},
	};

	(void)state;
	for (unsigned i = 0; i < 4; i++) {
		char fix[300];

		write_agents("touch $(dirname $0)/asked");
		change_config(loose[i].mode, loose[i].owner);
		check_as("astapor", false);
		assert_int_equal(code, CHECK_ERRORS);
		assert_says(loose[i].says);
		snprintf(fix, sizeof(fix),
			 "`chown root:root %s/zcsmgr.conf && chmod 600 %s/zcsmgr.conf`", folder,
			 folder);
		assert_says(fix);
		snprintf(fix, sizeof(fix), "%s/asked", folder);
		assert_int_equal(access(fix, F_OK), -1);
	}
}

static void an_agent_that_others_may_write_is_not_asked(void **state)
{
	char path[128];

	(void)state;
	write_agents("touch $(dirname $0)/asked");
	snprintf(path, sizeof(path), "%s/agent", folder);
	assert_int_equal(chmod(path, 0775), 0);
	check_as("astapor", false);
	assert_int_equal(code, CHECK_ERRORS);
	assert_says("ERROR    fencing astapor: ");
	assert_says("/agent is writable by non-root users");
	snprintf(path, sizeof(path), "%s/asked", folder);
	assert_int_equal(access(path, F_OK), -1);
}

static void a_directory_that_others_may_write_makes_the_file_loose(void **state)
{
	(void)state;
	write_agents("touch $(dirname $0)/asked");
	assert_int_equal(chmod(folder, 0777), 0);
	check_as("astapor", false);
	assert_int_equal(chmod(folder, 0755), 0);
	assert_int_equal(code, CHECK_ERRORS);
	assert_says("who could replace the file. Run `chown root:root ");
}

static void a_file_with_passwords_that_others_may_read_is_an_error(void **state)
{
	static const struct {
		const char *option;
		mode_t mode;
		bool told;
	} files[] = {
		{"password = \"zebra\";", 0644, true},
		{"hexadecimal_kg = \"zebra\";", 0640, true},
		{"password = \"zebra\";", 0600, false},
		{"ip = \"10.0.0.1\";", 0644, false},
	};

	(void)state;
	for (unsigned i = 0; i < 4; i++) {
		char text[256];

		snprintf(text, sizeof(text),
			 "fencing = ( { node = \"astapor\"; agent = \"/bin/true\"; options = { %s "
			 "}; } );",
			 files[i].option);
		write_config(text);
		change_config(files[i].mode, 0);
		check_as("astapor", false);
		assert_int_equal(strstr(said, "is readable by non-root users") != NULL,
				 files[i].told);
		assert_int_equal(strstr(said, ". Run `chmod 600 ") != NULL, files[i].told);
		assert_says("zimbra/drbd"); /* the rest is looked at all the same */
		if (files[i].told)
			assert_int_equal(code, CHECK_ERRORS);
	}
}

static void what_drivers_find_is_shown_for_their_resource(void **state)
{
	(void)state;
	validate = find_something;
	check_as("braavos", false);
	assert_int_equal(code, CHECK_ERRORS);
	assert_says("OK       zimbra/drbd: drbd is there on braavos\n");
	assert_says("WARNING  zimbra/drbd: it is old\n");
	assert_says("ERROR    zimbra/drbd: and broken; repair it\n");
	assert_says("1 error, ");
}

static void what_a_process_is_called_is_no_finding_and_steers_no_terminal(void **state)
{
	(void)state;
	validate = find_a_name;
	check_as("braavos", false);
	assert_says("ERROR    zimbra/drbd: x OK       all: well [1A 2J? is in the way\n");
	check_as("braavos", true);
	assert_says("x OK       all: well [1A 2J? is in the way");
}

static void a_driver_without_findings_is_shown_too(void **state)
{
	(void)state;
	check_as("astapor", false);
	assert_int_equal(code, CHECK_WARNINGS);
	assert_says("OK       zimbra/drbd: ");
}

static void a_driver_that_crashes_is_an_error(void **state)
{
	(void)state;
	validate = find_crash;
	check_as("astapor", false);
	assert_int_equal(code, CHECK_ERRORS);
	assert_says("OK       zimbra/drbd: so far so good\n");
	assert_says("signal 11");
}

static void hang(int fd, void *data)
{
	(void)fd;
	(void)data;
	for (;;)
		pause();
}

static void what_hangs_is_an_error_and_does_not_hang_the_check(void **state)
{
	struct check check = {.out = stdout, .json = true, .findings = json_array()};
	uint64_t before_ms = monotonic_ms();
	const char *text = NULL, *finding = "";

	(void)state;
	assert_int_equal(check_child_run(&check, "disk", hang, NULL, 300), -1);
	assert_in_range(monotonic_ms() - before_ms, 299, 2000);
	assert_int_equal(json_array_size(check.findings), 1);
	json_unpack(json_array_get(check.findings, 0), "{s:s, s:s}", "text", &text, "finding",
		    &finding);
	assert_non_null(strstr(text, "the check timed out"));
	assert_string_equal(finding, "error");
	json_decref(check.findings);
}

static void a_node_of_no_service_is_a_warning(void **state)
{
	(void)state;
	validate = find_crash; /* is not called */
	check_as("volantis", false);
	assert_int_equal(code, CHECK_WARNINGS);
	assert_says("WARNING  volantis: no service lists this node");
}

static void without_fencing_the_mode_is_manual_and_says_what_is_missing(void **state)
{
	(void)state;
	check_as("astapor", false);
	assert_says("WARNING  mode: manual");
	assert_says("add fencing for: astapor, braavos");
}

static void fencing_for_some_is_an_error_that_names_the_others(void **state)
{
	char text[256];

	(void)state;
	write_agents("exit 0");
	snprintf(text, sizeof(text), "fencing = ( { node = \"astapor\"; agent = \"%s/agent\"; } );",
		 folder);
	write_config(text);
	check_as("astapor", false);
	assert_int_equal(code, CHECK_ERRORS);
	assert_says("ERROR    mode: manual");
	assert_says("add fencing for: braavos\n");
}

static void agents_that_answer_give_the_fencing_mode(void **state)
{
	(void)state;
	write_agents("exit 0");
	check_as("astapor", false);
	assert_says("OK       fencing astapor: ");
	assert_says("OK       fencing braavos: ");
	assert_says("OK       fencing_delay: ");
	assert_says("OK       mode: fencing");
	assert_int_equal(code, CHECK_WARNINGS); /* no corosync runs here */
	assert_says("WARNING  corosync: cannot be reached on this node");
	assert_says("0 errors, 1 warning.\n");
}

static void an_agent_that_fails_is_an_error(void **state)
{
	(void)state;
	write_agents("echo wrong password >&2; exit 1");
	check_as("astapor", false);
	assert_int_equal(code, CHECK_ERRORS);
	assert_says("ERROR    fencing astapor: ");
	assert_says("wrong password");
	assert_null(strstr(said, "fencing_delay"));
	assert_says(
		"and its services fail over; but not until its fence agent is fixed (see above)\n");
}

/* With an agent that knows these actions. braavos: further options of its entry; broken: it has a
   second one, whose agent fails. */
static void check_actions(const char *actions, const char *braavos, bool broken)
{
	char text[2048], second[256] = "";

	snprintf(text, sizeof(text),
		 "#!/bin/sh\ninput=$(cat)\ncase $input in\naction=metadata) echo '<actions>%s"
		 "</actions>';;\n*broken=*) exit 1;;\nesac\n",
		 actions);
	write_file("agent", text, 0755);
	if (broken)
		snprintf(second, sizeof(second),
			 ", { node = \"braavos\"; agent = \"%s/agent\"; options = { broken = 1; }; "
			 "}",
			 folder);
	snprintf(text, sizeof(text),
		 "fencing = ( { node = \"astapor\"; agent = \"%s/agent\"; options = { plug = 1; }; "
		 "},\n"
		 "            { node = \"braavos\"; agent = \"%s/agent\"; %s }%s );",
		 folder, folder, braavos, second);
	write_config(text);
	check_as("astapor", false);
}

static const char power_actions[] =
	"<action name=\"on\" automatic=\"0\"/><action name=\"off\" /><action name=\"reboot\" />"
	"<action name=\"status\" />";

static void an_agent_that_leaves_nodes_running_is_an_error(void **state)
{
	(void)state;
	write_config("fencing = ( { node = \"astapor\"; agent = \"fence_scsi\"; },"
		     " { node = \"braavos\"; agent = \"/usr/sbin/fence_kdump\"; } );");
	check_as("astapor", false);
	assert_int_equal(code, CHECK_ERRORS);
	assert_says("ERROR    fencing astapor: fence_scsi disconnects a node from its storage");
	assert_says("ERROR    fencing braavos: /usr/sbin/fence_kdump only waits for");
	assert_says("Use an agent for the node's BMC, PDUs or hypervisor");
	assert_says("but not until its fence agent is fixed");
	check_actions("<action name=\"on\" automatic=\"1\"/><action name=\"off\" />"
		      "<action name=\"status\" />",
		      "", false);
	assert_says("agent disconnects a node from its storage");
}

static void an_agent_must_know_its_action(void **state)
{
	(void)state;
	check_actions("<action name=\"reboot\" />", "action = \"reboot\";", false);
	assert_says("ERROR    fencing astapor: ");
	assert_says("does not support the action `off`");
	assert_says("add action = \"reboot\"");
	assert_says("OK       fencing braavos: ");
	assert_says("To test it, run `zcsmgr fence braavos`");
	check_actions("<action name=\"off\" /><action name=\"status\" />", "action = \"reboot\";",
		      false);
	assert_says("OK       fencing astapor: ");
	assert_says("does not support the action `reboot`; remove action = \"reboot\"");
}

static void one_level_of_agents_that_answer_is_enough(void **state)
{
	(void)state;
	check_actions(power_actions, "level = 2;", true);
	assert_says("OK       fencing braavos, agent 1 of 2: ");
	assert_says("ERROR    fencing braavos, agent 2 of 2: ");
	assert_says("OK       mode: fencing");
	check_actions(power_actions, "", true);
	assert_says("WARNING  mode: fencing");
}

static void an_entry_that_was_only_copied_is_an_error(void **state)
{
	(void)state;
	check_actions(power_actions, "options = { plug = 2; };", false);
	assert_null(strstr(said, "the same machine"));
	check_actions(power_actions, "options = { plug = 1; };", false);
	assert_says("ERROR    fencing braavos: ");
	assert_says("has the same options as for astapor, so it would power off the same machine");
}

static void an_agent_has_time_for_what_it_waits(void **state)
{
	(void)state;
	check_actions(power_actions,
		      "timeout = 30; options = { power_wait = 10; power_timeout = \"20\"; };",
		      false);
	assert_says("WARNING  fencing braavos: ");
	assert_says("may wait 30 s");
	assert_says("kills it after 30 s. Set a longer 'timeout'");
	check_actions(power_actions, "timeout = 30; options = { power_timeout = 20; };", false);
	assert_null(strstr(said, "may wait"));
}

static void an_agent_that_says_off_for_this_node_asks_another_machine(void **state)
{
	(void)state;
	write_agents("exit 2");
	check_as("astapor", false);
	assert_says("ERROR    fencing astapor: ");
	assert_says("so it controls the wrong machine");
	assert_says("WARNING  fencing braavos: ");
}

static void a_delay_that_is_too_short_is_not_used(void **state)
{
	(void)state;
	write_agents("exit 0");
	append_to_config("fencing_delay = 2;\n");
	check_as("astapor", false);
	assert_says("OK       fencing_delay: 20.0 s (raised: the configured value is too short)");
}

static void an_agent_that_hangs_is_an_error(void **state)
{
	char text[256];

	(void)state;
	write_agents("sleep 91");
	snprintf(text, sizeof(text),
		 "fencing = ( { node = \"braavos\"; agent = \"%s/agent\"; timeout = 1; } );",
		 folder);
	write_config(text);
	check_as("astapor", false);
	assert_int_equal(code, CHECK_ERRORS);
	assert_says("ERROR    fencing braavos: ");
	assert_says("timed out after 1 s");
}

static void who_is_not_root_is_told_so(void **state)
{
	(void)state;
	assert_int_equal(seteuid(65534), 0);
	check_as("astapor", false);
	assert_int_equal(seteuid(0), 0);
	assert_says("WARNING  check: not running as root");
}

static void json_has_every_finding_once(void **state)
{
	json_t *findings, *finding;
	const char *level, *object, *text;
	unsigned errors = 0;
	size_t i;

	(void)state;
	validate = find_something;
	check_as("astapor", true);
	findings = json_loads(said, 0, NULL);
	assert_true(json_is_array(findings));
	json_array_foreach(findings, i, finding) {
		assert_int_equal(json_unpack(finding, "{s:s, s:s, s:s}", "finding", &level,
					     "object", &object, "text", &text),
				 0);
		errors += strcmp(level, "error") == 0;
	}
	assert_int_equal(errors, 1);
	assert_int_equal(code, CHECK_ERRORS);
	json_decref(findings);
}

/* What is told of a lease of that length, with corosync's default token. */
static const char *told_of_lease(uint32_t lease_ms, uint32_t device_ms, uint32_t sync_ms)
{
	static char text[512];
	static struct config config;
	struct cluster_info info = {.token_ms = 3000,
				    .consensus_ms = 3600,
				    .qdevice = sync_ms != 0,
				    .qdevice_ms = device_ms,
				    .qdevice_sync_ms = sync_ms};

	config.watchdog_set = true;
	config.watchdog_lease_ms = lease_ms;
	config.state_interval_ms = 1000;
	check_lease(&config, &info, text, sizeof(text));
	return text;
}

static void a_lease_outlasts_corosyncs_timers(void **state)
{
	(void)state;
	assert_string_equal(
		told_of_lease(15000, 0, 0),
		"watchdog.lease: 15.0 s; Corosync may need 11600 ms to establish quorum (token "
		"3000 ms + consensus 3600 ms + 2 x state_interval 1000 ms + token again)");
	assert_non_null(strstr(told_of_lease(8000, 0, 0),
			       "watchdog.lease: 12.0 s (raised: the configured value is too "
			       "short); Corosync may need 11600 ms"));
	assert_non_null(strstr(told_of_lease(10000, 10000, 30000),
			       "watchdog.lease: 39.0 s (raised: the configured value is too "
			       "short); Corosync may need 38600 ms"));
}

static void a_lease_outlasts_a_hang_of_corosync(void **state)
{
	(void)state;
	assert_non_null(strstr(
		told_of_lease(10000, 10000, 5000),
		"watchdog.lease: 22.0 s (raised: the configured value is too short); Corosync may "
		"need 21600 ms to establish quorum (token 3000 ms + consensus 3600 ms + 2 x "
		"state_interval 1000 ms + token again + quorum.device.timeout 10000 ms)"));
}

static bool judge_quorum(struct cluster_info *info, uint32_t first, uint32_t second, char text[512])
{
	static const struct config config = {.fencing_count = 2};

	info->node_count = 2;
	info->nodes[0] = (struct cluster_node){.nodeid = 1, .name = "astapor", .votes = first};
	info->nodes[1] = (struct cluster_node){.nodeid = 2, .name = "braavos", .votes = second};
	info->expected_votes = first + second;
	text[0] = '\0';
	return check_quorum(&config, info, text, 512);
}

static void who_keeps_quorum_alone_is_told_as_corosync_counts(void **state)
{
	struct cluster_info info = {.two_node = true, .two_node_set = true};
	char text[512];

	(void)state;
	assert_true(judge_quorum(&info, 1, 1, text));
	info.two_node = false; /* corosync does so beside an auto_tie_breaker */
	info.tie_breaker = 2;
	assert_false(judge_quorum(&info, 1, 1, text));
	assert_non_null(strstr(text, "only braavos keeps quorum without its peer, because of "
				     "auto_tie_breaker: if braavos fails, no failover is possible; "
				     "two_node is set, but Corosync ignores it"));
	info.two_node_set = false;
	info.tie_breaker = 0;
	assert_false(judge_quorum(&info, 2, 1, text));
	assert_non_null(
		strstr(text, "only astapor keeps quorum without its peer, because of its votes: if "
			     "astapor fails, no failover is possible. Set two_node"));
	assert_false(judge_quorum(&info, 1, 1, text));
	assert_non_null(strstr(text, "if either fails, the survivor loses quorum"));
	info.qdevice = true;
	assert_true(judge_quorum(&info, 1, 1, text));
}

static struct cluster_info voters(unsigned nodes, const uint32_t *votes)
{
	static const char *const names[] = {"astapor", "braavos", "volantis", "meereen"};
	struct cluster_info info = {.node_count = nodes};

	for (unsigned i = 0; i < nodes; i++) {
		info.nodes[i].nodeid = i + 1;
		info.nodes[i].votes = votes[i];
		strcpy(info.nodes[i].name, names[i]);
		info.expected_votes += votes[i];
	}
	return info;
}

static void it_says_which_loss_the_cluster_survives(void **state)
{
	static struct config config;
	struct cluster_info info = voters(3, (uint32_t[]){1, 1, 1});
	char text[512];

	(void)state;
	config.service_count = 1;
	config.services[0].node_count = 2;
	strcpy(config.services[0].nodes[0], "astapor");
	strcpy(config.services[0].nodes[1], "braavos");
	assert_true(check_quorum(&config, &info, text, sizeof(text)));
	assert_string_equal(
		text, "quorum is 2 of 3 votes: the cluster survives the loss of any one voter");
	info.last_man_standing = true;
	assert_true(check_quorum(&config, &info, text, sizeof(text)));
	assert_non_null(strstr(text, "and then of the next (last_man_standing)"));

	info = voters(3, (uint32_t[]){3, 1, 1});
	assert_false(check_quorum(&config, &info, text, sizeof(text)));
	assert_non_null(strstr(text, "if astapor fails, the remaining nodes have 2 votes and "
				     "quorum needs 3, so no failover is possible"));
	info = voters(3, (uint32_t[]){1, 1, 3}); /* it runs no service, but has the say */
	assert_false(check_quorum(&config, &info, text, sizeof(text)));
	assert_non_null(strstr(text, "if volantis fails"));
	info = voters(3, (uint32_t[]){1, 1, 1});
	info.expected_votes = 5;
	assert_false(check_quorum(&config, &info, text, sizeof(text)));
	assert_non_null(strstr(text, "correct quorum.expected_votes"));
	info = voters(1, (uint32_t[]){1});
	assert_true(check_quorum(&config, &info, text, sizeof(text)));
	info.expected_votes = 2;
	assert_false(check_quorum(&config, &info, text, sizeof(text)));
}

static void it_counts_the_quorum_device(void **state)
{
	static const struct config config;
	struct cluster_info info = voters(2, (uint32_t[]){1, 1});
	char text[512];

	(void)state;
	info.qdevice = true;
	assert_true(check_quorum(&config, &info, text, sizeof(text)));
	assert_string_equal(text, "quorum is 2 of 3 votes (1 from the quorum device): the cluster "
				  "survives the loss of any one voter");
	info.qdevice_votes = 2;
	assert_false(check_quorum(&config, &info, text, sizeof(text)));
	assert_non_null(strstr(text, "Set quorum.device.votes: 1"));
	info = voters(4, (uint32_t[]){1, 1, 1, 1}); /* lms: as many as the nodes have, less one */
	info.qdevice = true;
	assert_true(check_quorum(&config, &info, text, sizeof(text)));
	assert_non_null(strstr(text, "quorum is 4 of 7 votes (3 from the quorum device)"));
}

/* votequorum(5): it sets in again each time that quorum is lost. */
static void a_majority_is_not_enough_with_wait_for_all(void **state)
{
	static const struct config config;
	struct cluster_info info = voters(2, (uint32_t[]){1, 1});
	char text[512];

	(void)state;
	info.qdevice = info.wait_for_all = true;
	assert_false(check_quorum(&config, &info, text, sizeof(text)));
	assert_non_null(strstr(text, "returns only when all voters are online at once"));
	assert_non_null(strstr(text, "Remove wait_for_all from corosync.conf on every node"));
}

static void a_lease_without_a_majority_is_told(void **state)
{
	static const struct config config = {.watchdog_set = true};
	struct cluster_info info = voters(2, (uint32_t[]){1, 1});
	char text[512];

	(void)state;
	info.two_node = true;
	assert_false(check_quorum(&config, &info, text, sizeof(text)));
	assert_non_null(strstr(text, "watchdog.lease needs a third vote: add a quorum device"));
}

/* ---- the mode -------------------------------------------------------------------------------- */

/* A service on two nodes, a watchdog, and corosync with the nodes and timers of a good cluster. */
static struct config third_vote;

static struct check given(unsigned nodes, bool qdevice)
{
	struct check check = {.out = stdout, .config = &third_vote, .node = "astapor"};

	third_vote =
		(struct config){.watchdog_set = true,
				.watchdog_device = "/dev/full", /* which nobody has open */
				.watchdog_lease_ms = 12000,
				.watchdog_timeout_ms = 3000,
				.service_count = 1,
				.services[0] = {.node_count = 2, .nodes = {"astapor", "braavos"}}};
	check.corosync = voters(nodes, (uint32_t[]){1, 1, 1});
	check.corosync.token_ms = 1000;
	check.corosync.consensus_ms = 1200;
	check.corosync.qdevice = qdevice;
	check.corosync.qdevice_ms = qdevice ? 3000 : 0;
	check.corosync.qdevice_sync_ms = qdevice ? 6000 : 0;
	return check;
}

/* What it says of the mode: "finding: text". */
static void assert_mode(struct check *check, const char *finding, const char *text)
{
	const char *level, *told;
	json_t *one;
	size_t i;

	check->findings = json_array();
	check_watchdog(check);
	json_array_clear(check->findings);
	check_mode(check, true);
	one = json_array_get(check->findings, 0);
	assert_int_equal(json_unpack(one, "{s:s, s:s}", "finding", &level, "text", &told), 0);
	if (strcmp(level, finding) != 0 || !strstr(told, text))
		fail_msg("not '%s: %s', but '%s: %s'", finding, text, level, told);
	json_array_foreach(check->findings, i, one) {
		assert_string_equal(json_string_value(json_object_get(one, "object")), "mode");
	}
	json_decref(check->findings);
}

/* Corosync notices the loss after 2.2 s. Then the core waits for lease and watchdog, 5 % and 1 s,
   and for the time in which the lost node may still renew its lease. */
static void a_third_vote_tells_when_the_core_takes_over(void **state)
{
	struct check check = given(3, false);

	(void)state;
	assert_mode(&check, "ok", "its services fail over 22 s after contact is lost");
	check = given(2, true);
	assert_mode(&check, "ok",
		    "its services fail over 25 s after contact is lost, or up to 6 s later if the "
		    "quorum device votes late");
}

static void without_corosync_the_third_vote_is_no_promise(void **state)
{
	struct check check = given(0, false);

	(void)state;
	assert_mode(&check, "warning", "third vote, or manual if quorum.two_node is set");
}

static void a_watchdog_that_cannot_be_armed_lets_nobody_take_over(void **state)
{
	struct check check = given(3, false);

	(void)state;
	strcpy(third_vote.watchdog_device, "/dev/no-watchdog");
	assert_mode(&check, "warning", "but not from this node until its watchdog is fixed");
}

static void give_agents(unsigned count)
{
	third_vote.fencing_count = count;
	for (unsigned i = 0; i < count; i++)
		strcpy(third_vote.fencing[i].node, third_vote.services[0].nodes[i]);
}

static void with_two_node_the_mode_is_manual_or_fencing(void **state)
{
	struct check check = given(2, false);

	(void)state;
	check.corosync.two_node = true;
	assert_mode(&check, "warning", "manual: ");
	give_agents(1);
	assert_mode(&check, "error", "manual: ");
	give_agents(2);
	assert_mode(&check, "ok", "fencing: ");
}

static void agents_for_some_nodes_leave_it_at_the_third_vote(void **state)
{
	struct check check = given(3, false);

	(void)state;
	give_agents(1);
	assert_mode(&check, "ok", "third vote: ");
	give_agents(2);
	assert_mode(&check, "ok", "fencing: ");
}

/* Whatever the mode is, a node without quorum starts nothing. */
static void no_takeover_is_promised_if_the_loss_costs_the_quorum(void **state)
{
	static const char both[] = "; but no failover is possible from astapor, braavos: the "
				   "remaining nodes would lose quorum";
	struct check check = given(2, false);

	(void)state;
	assert_mode(&check, "warning", both);
	give_agents(2);
	assert_mode(&check, "warning", both);
	third_vote.watchdog_set = false;
	give_agents(0);
	assert_mode(&check, "warning", both);

	check = given(2, true);
	check.corosync.device = CLUSTER_DEVICE_LOST;
	assert_mode(&check, "warning", both);
	check = given(3, false);
	check.corosync.nodes[2].absent = true; /* a witness that is down */
	assert_mode(&check, "warning", both);
	check = given(3, false);
	check.corosync.nodes[1].absent = true;
	assert_mode(&check, "warning", "; but no failover is possible from astapor: the");

	check = given(2, false);
	check.corosync.tie_breaker = 1;
	assert_mode(&check, "warning", "; but no failover is possible from astapor: the");

	check = given(3, false);
	check.corosync.nodes[1].votes = 3;
	check.corosync.expected_votes = 5;
	assert_mode(&check, "warning", "; but no failover is possible from braavos: the");
}

static void fencing_decides_only_with_an_agent_for_every_node(void **state)
{
	struct check check = given(2, false);
	char text[512];

	(void)state;
	check.corosync.two_node = true;
	give_agents(1);
	assert_false(check_quorum(&third_vote, &check.corosync, text, sizeof(text)));
	assert_non_null(strstr(text, "not every node has a fence agent"));
	give_agents(2);
	assert_true(check_quorum(&third_vote, &check.corosync, text, sizeof(text)));
}

static void write_to(const char *path, const char *text)
{
	FILE *file = fopen(path, "w");

	assert_non_null(file);
	fputs(text, file);
	fclose(file);
}

/* A host with a file for corosync, in which its own name stands for an address. */
static void a_name_that_leads_back_is_an_error_unless_another_link_is_good(void **state)
{
	static const char hosts[] =
		"127.0.1.1 astapor\n172.17.18.191 astapor\n172.17.18.192 braavos\n";
	static const char file[] = "nodelist {\n node {\n  ring0_addr: braavos\n }\n"
				   " node {\n  ring0_addr: astapor\n%s }\n}\n";
	char text[256];

	(void)state;
	assert_int_equal(mount("tmpfs", "/etc", "tmpfs", 0, NULL), 0);
	assert_int_equal(mkdir("/etc/corosync", 0755), 0);
	write_to("/etc/nsswitch.conf", "hosts: files\n");
	write_to("/etc/hosts", hosts);
	snprintf(text, sizeof(text), file, "");
	write_to("/etc/corosync/corosync.conf", text);
	check_as("astapor", false);
	assert_says("ERROR    corosync's address 127.0.1.1: Corosync uses a loopback address");
	snprintf(text, sizeof(text), file, "  ring1_addr: 192.168.10.1\n");
	write_to("/etc/corosync/corosync.conf", text);
	check_as("astapor", false);
	assert_null(strstr(said, "corosync's address"));
	assert_int_equal(umount("/etc"), 0);
}

/* What the host starts at boot, and the configuration of that. */
static void boots(const char *link, const char *path, const char *text)
{
	char command[512];

	snprintf(command, sizeof(command), "mkdir -p $(dirname /etc/%s %s) && touch /etc/%s", link,
		 path, link);
	assert_int_equal(system(command), 0);
	if (text)
		write_to(path, text);
	check_as("astapor", false);
	snprintf(command, sizeof(command), "rm -f /etc/%s %s", link, path);
	assert_int_equal(system(command), 0);
}

static void another_manager_of_the_same_resources_is_an_error(void **state)
{
	static const char cib[] = "/var/lib/pacemaker/cib/cib.xml";
	static const char unit[] = "systemd/system/multi-user.target.wants/pacemaker.service";

	(void)state;
	assert_int_equal(mount("tmpfs", "/etc", "tmpfs", 0, NULL), 0);
	assert_int_equal(mount("tmpfs", "/var/lib", "tmpfs", 0, NULL), 0);
	boots(unit, cib, "<nvpair id=\"a\" name=\"drbd_resource\" value=\"r0\"/>\n");
	assert_says("ERROR    another cluster manager: Pacemaker starts at boot and also manages "
		    "resource 'drbd' of zcsmgr.conf");
	assert_says("`systemctl disable 'pacemaker.service'`");
	boots(unit, cib, "<nvpair id=\"a\" name=\"drbd_resource\" value=\"r00\"/>\n");
	assert_null(strstr(said, "cluster manager"));
	boots(unit, cib, NULL);
	assert_says("WARNING  another cluster manager: Pacemaker starts at boot, and its "
		    "configuration was not found");
	boots("rc3.d/S20heartbeat", "/etc/ha.d/haresources", "astapor drbddisk::r0\n");
	assert_says("Heartbeat starts at boot");
	assert_says("`update-rc.d heartbeat disable`");
	boots("systemd/system/drbd-reactor.target.requires/drbd-reactor.service",
	      "/etc/drbd-reactor.d/mail.toml", "[[promoter]]\n[promoter.resources.r0]\n");
	assert_says("ERROR    another cluster manager: drbd-reactor");
	boots("rc.d/rc3.d/S50keepalived", "/etc/keepalived/keepalived.conf", " 172.17.18.190/24\n");
	assert_null(strstr(said, "cluster manager"));
	write_file("zcsmgr.conf",
		   "services = ( { name = \"web\"; nodes = [ \"astapor\" ]; stack = (\n"
		   "  { type = \"address\"; ip = \"172.17.18.190/24\"; interface = \"lo\"; } ); } "
		   ");\n",
		   0600);
	boots("rc.d/rc3.d/S50keepalived", "/etc/keepalived/keepalived.conf", " 172.17.18.190/24\n");
	assert_says("ERROR    another cluster manager: keepalived starts at boot and also manages "
		    "resource 'address' of zcsmgr.conf");
	assert_says("`chkconfig keepalived off`");
	assert_int_equal(umount("/var/lib"), 0);
	assert_int_equal(umount("/etc"), 0);
}

/* Where corosync does not run. */
static void the_hosts_whole_name_is_taken_if_the_file_has_it(void **state)
{
	char host[64], text[256];

	(void)state;
	assert_int_equal(unshare(CLONE_NEWUTS), 0);
	assert_int_equal(gethostname(host, sizeof(host)), 0);
	assert_int_equal(sethostname("astapor.example.org", 19), 0);
	validate = find_something;
	check_as(NULL, false);
	assert_says("drbd is there on astapor\n");
	snprintf(text, sizeof(text),
		 "services = ( { name = \"zimbra\"; nodes = [ \"astapor.example.org\" ];\n"
		 "  stack = ( { type = \"drbd\"; resource = \"r0\"; } ); } );\n");
	write_file("zcsmgr.conf", text, 0644);
	check_as(NULL, false);
	assert_says("drbd is there on astapor.example.org\n");
	assert_int_equal(sethostname(host, strlen(host)), 0);
}

/* A process that is called so, until it is killed. */
static pid_t run_as(const char *name)
{
	int ready[2];
	char byte;
	pid_t pid;

	assert_int_equal(pipe(ready), 0);
	pid = fork();
	assert_true(pid >= 0);
	if (pid == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		prctl(PR_SET_NAME, name);
		close(ready[1]);
		close(ready[0]);
		pause();
		_exit(0);
	}
	close(ready[1]);
	assert_int_equal(read(ready[0], &byte, 1), 0);
	close(ready[0]);
	return pid;
}

static void another_manager_that_runs_is_an_error_though_it_does_not_start_at_boot(void **state)
{
	static const char cib[] = "/var/lib/pacemaker/cib/cib.xml";
	pid_t pid = run_as("pacemakerd");

	(void)state;
	assert_int_equal(mount("tmpfs", "/var/lib", "tmpfs", 0, NULL), 0);
	check_as("astapor", false);
	assert_null(strstr(said, "cluster manager")); /* of a container */
	assert_int_equal(system("mkdir -p /var/lib/pacemaker/cib"), 0);
	write_to(cib, "<nvpair id=\"a\" name=\"drbd_resource\" value=\"r0\"/>\n");
	check_as("astapor", false);
	assert_says("ERROR    another cluster manager: Pacemaker is running on this node and also "
		    "manages resource 'drbd' of zcsmgr.conf");
	assert_says("/from-pacemaker.md, which leaves its resources running");
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
	check_as("astapor", false);
	assert_null(strstr(said, "cluster manager"));
	assert_int_equal(umount("/var/lib"), 0);
}

static enum outcome disk, program;

static enum outcome probe_it(struct driver_context *context)
{
	if (context->resource->type == RESOURCE_DRBD)
		return disk;
	driver_say(context, "no answer from https");
	return program;
}

/* Without a daemon, whose socket is missing. */
static void check_before_the_start(enum outcome disk_is, enum outcome program_is)
{
	char config[128], socket[128];
	size_t size;
	FILE *out;

	disk = disk_is;
	program = program_is;
	free(said);
	out = open_memstream(&said, &size);
	assert_non_null(out);
	snprintf(config, sizeof(config), "%s/zcsmgr.conf", folder);
	snprintf(socket, sizeof(socket), "%s/socket", folder);
	check_run(config, "astapor", socket, false, out);
	fclose(out);
}

static void it_says_what_becomes_of_what_runs_already(void **state)
{
	(void)state;
	driver.probe = probe_it;
	write_file("zcsmgr.conf",
		   "services = ( { name = \"zimbra\"; nodes = [ \"astapor\" ]; stack = (\n"
		   "  { type = \"drbd\"; resource = \"r0\"; },\n"
		   "  { type = \"zimbra\"; } ); } );\n",
		   0600);
	check_before_the_start(OUTCOME_DOWN, OUTCOME_DOWN);
	assert_null(strstr(said, "already running"));
	assert_null(strstr(said, "partly running"));
	check_before_the_start(OUTCOME_UP, OUTCOME_UP);
	assert_says("OK       zimbra: already running on this node; when zcsmgr starts, it adopts "
		    "the service without a restart\n");
	check_before_the_start(OUTCOME_UP, OUTCOME_PARTIAL);
	assert_says("ERROR    zimbra: only partly running on this node, so zcsmgr will stop the "
		    "service when it starts: zimbra: no answer from https. To avoid that, start "
		    "what is missing, or stop the rest, before you start zcsmgr\n");
	check_before_the_start(OUTCOME_DOWN, OUTCOME_UP);
	assert_says("when it starts: drbd is down. ");
}

static void a_second_zimbra_on_a_node_is_an_error(void **state)
{
	static const char *const nodes[] = {"braavos", "astapor"};
	char text[512];

	(void)state;
	driver.probe = probe_it;
	for (unsigned shared = 0; shared < 2; shared++) {
		snprintf(text, sizeof(text),
			 "services = ( { name = \"zimbra\"; nodes = [ \"astapor\" ];\n"
			 "  stack = ( { type = \"zimbra\"; } ); },\n"
			 "  { name = \"second\"; nodes = [ \"%s\" ];\n"
			 "  stack = ( { type = \"zimbra\"; directory = \"/opt/zimbra2\"; } ); } "
			 ");\n",
			 nodes[shared]);
		write_file("zcsmgr.conf", text, 0600);
		check_before_the_start(OUTCOME_DOWN, OUTCOME_DOWN);
		assert_int_equal(strstr(said, "ERROR    second: a second Zimbra") != NULL, shared);
	}
}

#define STORY(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		STORY(a_broken_configuration_is_refused_as_it_is_told),
		STORY(a_broken_configuration_is_refused_in_json),
		STORY(a_file_that_others_may_write_is_refused_with_its_cure),
		STORY(an_agent_that_others_may_write_is_not_asked),
		STORY(a_directory_that_others_may_write_makes_the_file_loose),
		STORY(a_file_with_passwords_that_others_may_read_is_an_error),
		STORY(what_drivers_find_is_shown_for_their_resource),
		STORY(what_a_process_is_called_is_no_finding_and_steers_no_terminal),
		STORY(a_driver_without_findings_is_shown_too),
		STORY(a_driver_that_crashes_is_an_error),
		STORY(what_hangs_is_an_error_and_does_not_hang_the_check),
		STORY(a_node_of_no_service_is_a_warning),
		STORY(without_fencing_the_mode_is_manual_and_says_what_is_missing),
		STORY(fencing_for_some_is_an_error_that_names_the_others),
		STORY(agents_that_answer_give_the_fencing_mode),
		STORY(an_agent_that_fails_is_an_error),
		STORY(an_agent_that_leaves_nodes_running_is_an_error),
		STORY(an_agent_must_know_its_action),
		STORY(one_level_of_agents_that_answer_is_enough),
		STORY(an_entry_that_was_only_copied_is_an_error),
		STORY(an_agent_has_time_for_what_it_waits),
		STORY(an_agent_that_says_off_for_this_node_asks_another_machine),
		STORY(a_delay_that_is_too_short_is_not_used),
		STORY(an_agent_that_hangs_is_an_error),
		STORY(a_lease_outlasts_corosyncs_timers),
		STORY(a_lease_outlasts_a_hang_of_corosync),
		STORY(who_keeps_quorum_alone_is_told_as_corosync_counts),
		STORY(it_says_which_loss_the_cluster_survives),
		STORY(it_counts_the_quorum_device),
		STORY(a_majority_is_not_enough_with_wait_for_all),
		STORY(a_lease_without_a_majority_is_told),
		STORY(a_third_vote_tells_when_the_core_takes_over),
		STORY(without_corosync_the_third_vote_is_no_promise),
		STORY(a_watchdog_that_cannot_be_armed_lets_nobody_take_over),
		STORY(with_two_node_the_mode_is_manual_or_fencing),
		STORY(agents_for_some_nodes_leave_it_at_the_third_vote),
		STORY(no_takeover_is_promised_if_the_loss_costs_the_quorum),
		STORY(fencing_decides_only_with_an_agent_for_every_node),
		STORY(a_name_that_leads_back_is_an_error_unless_another_link_is_good),
		STORY(another_manager_of_the_same_resources_is_an_error),
		STORY(another_manager_that_runs_is_an_error_though_it_does_not_start_at_boot),
		STORY(it_says_what_becomes_of_what_runs_already),
		STORY(a_second_zimbra_on_a_node_is_an_error),
		STORY(the_hosts_whole_name_is_taken_if_the_file_has_it),
		STORY(who_is_not_root_is_told_so),
		STORY(json_has_every_finding_once),
	};

	/* corosync's sockets are those of a network namespace: none runs in ours. Its package
	   brings a corosync.conf of which the check complains. */
	if (unshare(CLONE_NEWNET | CLONE_NEWNS) != 0 ||
	    mount("", "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0 ||
	    (mount("tmpfs", "/etc/corosync", "tmpfs", 0, NULL) != 0 && errno != ENOENT)) {
		perror("this test needs root");
		return 1;
	}
	return cmocka_run_group_tests_name("check", tests, NULL, NULL);
}
