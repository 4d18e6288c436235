/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs OCF resource agents that the test writes as shell scripts: good ones, and all sorts of bad
   ones. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "clocks.h"
#include "driver.h"
#include "folder.h"
#include "ocf_metadata.h"

enum { LONG_MS = 60 * 1000 };

static char root[64];
static struct service_config service;
static struct driver_context context;
static char found[8192]; /* what validate() reports, a line each */

#define METADATA(parameters, actions)                                                              \
	"cat <<'END'\n"                                                                            \
	"\n  <?xml version=\"1.0\"?>\n"                                                            \
	"<!DOCTYPE resource-agent SYSTEM \"ra-api-1.dtd\">\n"                                      \
	"<resource-agent name=\"x\"><version>1.0</version><longdesc lang=\"en\">Ä &amp; "         \
	"b</longdesc><parameters>" parameters "</parameters><actions>" actions                     \
	"</actions></resource-agent>\nEND\n"

#define PARAMETER(name, required, type, standard)                                                  \
	"<parameter name=\"" name "\" required=\"" required "\"><content type=\"" type             \
	"\" default=\"" standard "\"/></parameter>"

/* An agent whose resource is a file, and that does as it should but for what the test adds. $dir is
   the test's folder. */
#define GOOD                                                                                       \
	"case $1 in\n"                                                                             \
	"start) touch $dir/up ;;\n"                                                                \
	"stop) rm -f $dir/up ;;\n"                                                                 \
	"monitor) [ -e $dir/up ] || exit 7 ;;\n"                                                   \
	"*) exit 3 ;;\n"                                                                           \
	"esac\n"

static void write_agent(const char *name, const char *script)
{
	char path[128];

	snprintf(path, sizeof(path), "resource.d/test/%s", name);
	folder_write(root, path, 0755, "#!/bin/sh\ndir=%s\n%s", root, script);
}

static int set_up(void **state)
{
	static struct resource_config *resource;
	char path[128];

	(void)state;
	folder_make(root);
	snprintf(path, sizeof(path), "%s/resource.d", root);
	mkdir(path, 0755);
	snprintf(path, sizeof(path), "%s/resource.d/test", root);
	mkdir(path, 0755);
	setenv("OCF_ROOT", root, 1);
	driver_run_directory = root;
	memset(&service, 0, sizeof(service));
	strcpy(service.name, "mail");
	service.resource_count = 1;
	resource = &service.resources[0];
	resource->type = RESOURCE_OCF;
	strcpy(resource->name, "it");
	strcpy(resource->ocf.agent, "test:agent");
	resource->start_timeout_ms = resource->stop_timeout_ms = resource->monitor_timeout_ms =
		LONG_MS;
	resource->monitor_interval_ms = 10;
	context = (struct driver_context){
		.service = &service, .resource = resource, .node = "astapor", .fd = -1};
	context.deadline_ms = monotonic_ms() + LONG_MS;
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	folder_remove(root);
	return 0;
}

static void set_options(const char *options, size_t size)
{
	memcpy(service.resources[0].ocf.options, options, size);
}

#define SET_OPTIONS(text) set_options(text "\0", sizeof(text "\0"))

static bool exists(const char *name)
{
	char path[128];

	snprintf(path, sizeof(path), "%s/%s", root, name);
	return access(path, F_OK) == 0;
}

/* The pid in a file that an agent has written, and whether it runs. */
static bool runs(const char *name)
{
	char path[128], text[32] = "";
	FILE *file;

	snprintf(path, sizeof(path), "%s/%s", root, name);
	file = fopen(path, "r");
	assert_non_null(file);
	assert_non_null(fgets(text, sizeof(text), file));
	fclose(file);
	return kill((pid_t)atoi(text), 0) == 0;
}

static void assert_says(const char *words)
{
	if (!strstr(context.text, words))
		fail_msg("\"%s\" must have \"%s\"", context.text, words);
}

/* ---- life cycle ----------------------------------------------------------------------------- */

static void a_resource_is_started_watched_and_stopped(void **state)
{
	(void)state;
	write_agent("agent", GOOD);
	assert_int_equal(ocf_driver.probe(&context), OUTCOME_DOWN);
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_OK);
	for (int i = 0; i < 2; i++)
		assert_int_equal(ocf_driver.start(&context), OUTCOME_OK);
	assert_int_equal(ocf_driver.probe(&context), OUTCOME_UP);
	assert_int_equal(ocf_driver.monitor(&context), VERDICT_OK);
	for (int i = 0; i < 2; i++)
		assert_int_equal(ocf_driver.stop(&context), OUTCOME_OK);
	assert_int_equal(ocf_driver.monitor(&context), VERDICT_FAILED);
	assert_says("not running (7)");
	assert_false(exists("ocf-mail-it"));
}

/* Everything in the environment, and nothing of this process's own. */
static void an_agent_finds_its_environment(void **state)
{
	static const char *const wanted[] = {
		"OCF_RA_VERSION_MAJOR=1",
		"OCF_RA_VERSION_MINOR=1",
		"OCF_RESOURCE_INSTANCE=mail-it",
		"OCF_RESOURCE_TYPE=agent",
		"OCF_RESOURCE_PROVIDER=test",
		"OCF_CHECK_LEVEL=10",
		"OCF_EXIT_REASON_PREFIX=ocf-exit-reason:",
		"OCF_RESKEY_CRM_meta_name=monitor",
		"OCF_RESKEY_CRM_meta_interval=10",
		"OCF_RESKEY_CRM_meta_timeout=60000",
		"OCF_RESKEY_CRM_meta_on_node=astapor",
		"HA_RSCTMP=/run/resource-agents",
		"OCF_RESKEY_a=it's \"§\" $HOME `id`; b\\",
		"OCF_RESKEY_b==x=",
	};
	static char text[8192];
	char line[256], path[128];
	FILE *file;

	(void)state;
	setenv("OF_THE_TEST", "1", 1);
	service.resources[0].ocf.depth = 10;
	SET_OPTIONS("a=it's \"§\" $HOME `id`; b\\\0b==x=");
	write_agent("agent", "[ -d $HA_RSCTMP ] && env >$dir/env");
	assert_int_equal(ocf_driver.monitor(&context), VERDICT_OK);
	snprintf(path, sizeof(path), "%s/env", root);
	file = fopen(path, "r");
	assert_non_null(file);
	text[0] = '\n';
	text[1 + fread(text + 1, 1, sizeof(text) - 2, file)] = '\0';
	fclose(file);
	for (size_t i = 0; i < sizeof(wanted) / sizeof(wanted[0]); i++) {
		snprintf(line, sizeof(line), "\n%s\n", wanted[i]);
		if (!strstr(text, line))
			fail_msg("%s is missing in:%s", wanted[i], text);
	}
	assert_null(strstr(text, "OF_THE_TEST"));
}

static void a_resource_keeps_the_instance_name_that_it_had(void **state)
{
	(void)state;
	write_agent("agent", "[ $OCF_RESOURCE_INSTANCE = p_web ] || exit 7\n");
	assert_int_equal(ocf_driver.probe(&context), OUTCOME_DOWN);
	strcpy(service.resources[0].ocf.instance, "p_web");
	assert_int_equal(ocf_driver.probe(&context), OUTCOME_UP);
}

static void each_exit_code_has_its_meaning(void **state)
{
	static const struct {
		int code;
		enum outcome probe;
		enum verdict monitor;
		const char *words;
	} codes[] = {
		{0, OUTCOME_UP, VERDICT_OK, ""},
		{1, OUTCOME_PARTIAL, VERDICT_FAILED, "failed"},
		{2, OUTCOME_DOWN, VERDICT_FAILED, "invalid parameter (2)"},
		{3, OUTCOME_DOWN, VERDICT_FAILED, "unimplemented action (3)"},
		{4, OUTCOME_DOWN, VERDICT_FAILED, "insufficient privileges (4)"},
		{5, OUTCOME_DOWN, VERDICT_FAILED, "not installed (5)"},
		{6, OUTCOME_DOWN, VERDICT_FAILED, "not configured (6)"},
		{7, OUTCOME_DOWN, VERDICT_FAILED, "not running (7)"},
		{8, OUTCOME_UP, VERDICT_OK, "running, promoted (8)"},
		{9, OUTCOME_PARTIAL, VERDICT_FAILED, "failed, promoted (9)"},
		{42, OUTCOME_PARTIAL, VERDICT_FAILED, "failed with exit code 42"},
		{190, OUTCOME_UP, VERDICT_OK, "running, but degraded"},
	};
	char script[32];

	(void)state;
	for (size_t i = 0; i < sizeof(codes) / sizeof(codes[0]); i++) {
		snprintf(script, sizeof(script), "exit %d\n", codes[i].code);
		write_agent("agent", script);
		assert_int_equal(ocf_driver.probe(&context), codes[i].probe);
		assert_int_equal(ocf_driver.monitor(&context), codes[i].monitor);
		assert_says(codes[i].words);
	}
}

/* ---- the agent's output --------------------------------------------------------------------- */

static void reasons_become_the_words_of_the_operator(void **state)
{
	(void)state;
	write_agent("agent", "echo noise\necho ocf-exit-reason:no disk >&2\n"
			     "echo ocf-exit-reason:no disk >&2\necho ' ERROR: less'\n"
			     "echo 'ocf-exit-reason:no \"luck\"' >&2\necho more noise\nexit 1\n");
	ocf_driver.monitor(&context);
	assert_string_equal(context.text, "monitor: failed: no disk; no \"luck\"");
	write_agent("agent", "echo ' INFO: begins'\necho ' ERROR: it is bad'\necho bye\nexit 5");
	ocf_driver.monitor(&context);
	assert_string_equal(context.text, "monitor: not installed (5): it is bad");
	write_agent("agent", "echo one\necho '  two'\necho\nexit 5");
	ocf_driver.monitor(&context);
	assert_says("not installed (5): two");
}

static void any_output_is_made_harmless_and_its_end_counts(void **state)
{
	(void)state;
	write_agent("agent", "head -c 3000000 /dev/zero | tr '\\0' 'x'\nseq 2000 | gzip -n\n"
			     "printf '\\nocf-exit-reason:\\033[31mred\\0\\377 ü\\n' >&2\nexit 1\n");
	ocf_driver.monitor(&context);
	assert_string_equal(context.text, "monitor: failed:  [31mred ? ü");
}

static void a_password_is_not_repeated(void **state)
{
	(void)state;
	SET_OPTIONS("passwd=sesame\0user=joe");
	write_agent("agent", "echo mysql -u joe -psesame failed; exit 1\n");
	ocf_driver.monitor(&context);
	assert_says(": mysql -u joe -p*** failed");
}

/* ---- processes ------------------------------------------------------------------------------ */

static void what_hangs_is_killed_with_all_that_it_has_started(void **state)
{
	(void)state;
	service.resources[0].monitor_timeout_ms = 500;
	write_agent("agent", "trap '' TERM\nsetsid sh -c 'echo $$ >'$dir'/child; sleep 999' &\n"
			     "sleep 999 & echo $! >$dir/sleep; echo $$ >$dir/agent\nwait; wait\n");
	assert_int_equal(ocf_driver.monitor(&context), VERDICT_TIMEOUT);
	assert_says("the agent timed out and was killed");
	assert_false(runs("agent"));
	assert_false(runs("sleep"));
	assert_false(runs("child"));
}

static void only_a_start_may_leave_processes(void **state)
{
	(void)state;
	write_agent("agent", "setsid sleep 99 >/dev/null 2>&1 & echo $! >$dir/$1; exit 0\n");
	assert_int_equal(ocf_driver.monitor(&context), VERDICT_OK);
	assert_false(runs("monitor"));
	assert_int_equal(ocf_driver.start(&context), OUTCOME_OK);
	assert_true(runs("start"));
}

/* It keeps the agent's output open, and goes on printing. */
static void a_service_that_keeps_printing_holds_nobody_up(void **state)
{
	uint64_t begin_ms = monotonic_ms();

	(void)state;
	write_agent("agent", "(trap '' PIPE; while sleep 0.1; do echo hello; [ -d $dir ] || exit; "
			     "done) 2>/dev/null & exit 0\n");
	assert_int_equal(ocf_driver.start(&context), OUTCOME_OK);
	assert_true(monotonic_ms() < begin_ms + LONG_MS / 2);
}

/* ---- stops ---------------------------------------------------------------------------------- */

static void a_stop_that_fails_is_a_failed_stop(void **state)
{
	(void)state;
	write_agent("agent", "[ $1 != stop ] || { echo ocf-exit-reason:busy; exit 1; }\n" GOOD);
	assert_int_equal(ocf_driver.start(&context), OUTCOME_OK);
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_FAILED);
	assert_says("stop: failed: busy");
}

static void a_failed_stop_is_ignored_on_request(void **state)
{
	(void)state;
	service.resources[0].ocf.ignore_failed_stop = true;
	write_agent("agent", "[ $1 != stop ] || { echo ocf-exit-reason:busy; exit 1; }\n" GOOD);
	assert_int_equal(ocf_driver.start(&context), OUTCOME_OK);
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_OK);
	assert_says("stop: failed: busy; ignored");
}

/* The daemon kills the driver at the deadline, and the node then self-fences. */
static void an_ignored_stop_ends_before_its_deadline(void **state)
{
	static const char *const agents[] = {
		"[ $1 != monitor ] || sleep 1.5\n",
		"[ $1 != monitor ] || sleep 60\n",
		"[ $1 != stop ] || sleep 60\n",
		"[ $1 = stop ] && sleep 1 && exit 7; sleep 60\n",
	};
	/* The driver reserves a tenth of the timeout. That must cover a busy host's delays. */
	enum { TIMEOUT_MS = 5000, SPARE_MS = 100 };

	(void)state;
	service.resources[0].ocf.ignore_failed_stop = true;
	for (size_t i = 0; i < sizeof(agents) / sizeof(agents[0]); i++) {
		write_agent("agent", agents[i]);
		context.deadline_ms = monotonic_ms() + TIMEOUT_MS;
		assert_int_equal(ocf_driver.stop(&context), OUTCOME_OK);
		assert_in_range(monotonic_left_ms(context.deadline_ms), SPARE_MS, TIMEOUT_MS);
	}
}

/* Many agents wait for their server almost as long as they may, and then kill it. */
static void a_stop_that_uses_its_whole_timeout_is_still_confirmed(void **state)
{
	(void)state;
	write_agent("agent",
		    "[ $1 != stop ] || sleep $((OCF_RESKEY_CRM_meta_timeout - 600))e-3\n" GOOD);
	context.deadline_ms = monotonic_ms() + 8000;
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_OK);
}

/* This agent's monitor confirms the stop only if it has more time than the stop had. */
static void the_confirmation_of_a_stop_has_a_later_deadline(void **state)
{
	(void)state;
	write_agent(
		"agent",
		"timeout=$OCF_RESKEY_CRM_meta_timeout\n"
		"[ $1 != stop ] || echo $timeout >$dir/stop-timeout\n"
		"[ $1 != monitor ] || [ $timeout -gt $(cat $dir/stop-timeout) ] || exit 0\n" GOOD);
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_OK);
}

static void an_agent_that_says_yes_to_everything_has_stopped_nothing(void **state)
{
	(void)state;
	write_agent("agent", "exit 0\n");
	context.deadline_ms = monotonic_ms() + 2000;
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_FAILED);
	assert_says("monitor reports that the resource is still running");
}

static void a_stop_lasts_until_the_resource_is_down(void **state)
{
	(void)state;
	write_agent("agent",
		    "case $1 in\nstop) (sleep 1; rm $dir/up) >/dev/null 2>&1 & ;;\n"
		    "monitor) [ -e $dir/up ] || exit 7; rm $dir/up ;;\nstart) touch $dir/up "
		    ";;\nesac\n");
	assert_int_equal(ocf_driver.start(&context), OUTCOME_OK);
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_OK);
	assert_false(exists("up"));
}

static void a_failed_resource_is_not_a_stopped_one(void **state)
{
	(void)state;
	write_agent("agent", "[ $1 != monitor ]\n");
	assert_int_equal(ocf_driver.start(&context), OUTCOME_OK);
	context.deadline_ms = monotonic_ms() + 2000;
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_FAILED);
	assert_says("monitor reports the resource as failed, not as stopped");
}

/* As on a standby, where its files are not mounted, or with an error in its own configuration. */
static void a_resource_that_was_never_up_may_stay_failed(void **state)
{
	(void)state;
	write_agent("agent", "[ $1 = stop ]\n");
	assert_int_equal(ocf_driver.probe(&context), OUTCOME_PARTIAL);
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_OK);
	assert_int_equal(ocf_driver.start(&context), OUTCOME_FAILED);
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_OK);
}

static void a_degraded_start_or_stop_has_succeeded(void **state)
{
	(void)state;
	write_agent("agent", GOOD "exit 190\n");
	assert_int_equal(ocf_driver.start(&context), OUTCOME_OK);
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_OK);
}

static void a_stop_that_says_not_running_needs_the_monitor_to_agree(void **state)
{
	(void)state;
	write_agent("agent", "[ $1 != stop ] || exit 7\n" GOOD);
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_OK);
	assert_int_equal(ocf_driver.start(&context), OUTCOME_OK);
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_FAILED);
	assert_says("stop: not running (7)");
}

/* Otherwise a node that lacks an agent would self-fence after its first attempt. */
static void what_was_never_up_needs_no_agent_to_be_stopped(void **state)
{
	(void)state;
	assert_int_equal(ocf_driver.probe(&context), OUTCOME_DOWN);
	assert_int_equal(ocf_driver.start(&context), OUTCOME_FAILED);
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_OK);
	write_agent("agent", "exit 5\n");
	assert_int_equal(ocf_driver.start(&context), OUTCOME_FAILED);
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_OK);
	write_agent("agent", GOOD);
	assert_int_equal(ocf_driver.start(&context), OUTCOME_OK);
	write_agent("agent", "exit 5\n");
	assert_int_equal(ocf_driver.start(&context), OUTCOME_FAILED);
	assert_int_equal(ocf_driver.stop(&context), OUTCOME_FAILED);
}

/* ---- watch ---------------------------------------------------------------------------------- */

static char told[64];

/* Ends the watch after the sixth verdict. */
static int tell(struct driver_context *from, enum verdict verdict)
{
	(void)from;
	snprintf(told + strlen(told), sizeof(told) - strlen(told), "%d", (int)verdict);
	return strlen(told) < 6 ? 0 : -1;
}

static void a_watch_tells_each_monitor(void **state)
{
	(void)state;
	context.tell_verdict = tell;
	write_agent("agent", "echo >>$dir/n; [ $(wc -l <$dir/n) -lt 4 ] || exit 7\n");
	ocf_driver.watch(&context);
	assert_string_equal(told, "000111");
}

/* ---- names that are wrong ------------------------------------------------------------------- */

static void what_is_missing_is_named_with_what_comes_near(void **state)
{
	static const struct {
		const char *agent, *words;
	} names[] = {
		{"test:agnt", "has no agent agnt; did you mean test:agent?"},
		{"tset:agent", "has no provider tset; did you mean test?"},
		{"linbit:drbd", "has no provider linbit; available: other, test"},
		{"other:agent", "has no agent agent; found test:agent"},
		{"test:plain", "is not executable; run `chmod 755 "},
		{"test:quux", "install its package on every node"},
	};
	char path[128];

	(void)state;
	write_agent("agent", GOOD);
	folder_write(root, "resource.d/test/plain", 0644, "x");
	snprintf(path, sizeof(path), "%s/resource.d/other", root);
	mkdir(path, 0755);
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		strcpy(service.resources[0].ocf.agent, names[i].agent);
		assert_int_equal(ocf_driver.start(&context), OUTCOME_FAILED);
		assert_says(names[i].words);
	}
	setenv("OCF_ROOT", "/nowhere", 1);
	assert_int_equal(ocf_driver.start(&context), OUTCOME_FAILED);
	assert_says("install the package resource-agents");
}

/* ---- check ---------------------------------------------------------------------------------- */

static void add(struct driver_report *report, enum finding finding, const char *text)
{
	static const char *const names[] = {"ok", "warning", "error"};

	(void)report;
	snprintf(found + strlen(found), sizeof(found) - strlen(found), "%s: %s\n", names[finding],
		 text);
}

static void assert_finds(const char *agent, const char *findings)
{
	struct driver_report report = {.add = add};

	found[0] = '\0';
	write_agent("agent", agent);
	driver_validate(&context, &report);
	assert_string_equal(found, findings);
}

#define SOME_PARAMETERS                                                                            \
	PARAMETER("state", "0", "string", "")                                                      \
	PARAMETER("port", "0", "integer", "80")                                                    \
	PARAMETER("force", "0", "boolean", "false")                                                \
	PARAMETER("device", "1", "string", "")                                                     \
	PARAMETER("user", "1", "string", "root")

static void wrong_options_are_found_by_the_metadata(void **state)
{
	static const char agent[] = METADATA(SOME_PARAMETERS, "");

	(void)state;
	SET_OPTIONS("device=x\0force=no\0port=8080\0state=/x");
	assert_finds(agent, "");
	SET_OPTIONS("force=maybe\0port=http\0sate=/x\0trace_ra=1\0zz=1");
	assert_finds(agent, "error: option 'force' is 'maybe', but must be true or false\n"
			    "error: option 'port' is 'http', but must be an integer\n"
			    "error: test:agent has no option 'sate'; did you mean 'state'?\n"
			    "error: test:agent has no option 'zz'; valid options: state, port, "
			    "force, device, user\n"
			    "error: test:agent requires option 'device'; add it to 'options'\n");
}

static void short_timeouts_are_noticed(void **state)
{
	(void)state;
	assert_finds(METADATA("", "<action name=\"start\" timeout=\"2min\"/>"
				  "<action name=\"stop\" timeout=\"61\"/>"
				  "<action name=\"monitor\" timeout=\"10000ms\"/>"
				  "<action name=\"monitor\" timeout=\"1h\" depth=\"10\"/>"),
		     "ok: start_timeout is 60 s; the agent recommends at least 120 s\n"
		     "ok: stop_timeout is 60 s; the agent recommends at least 61 s\n");
}

static void what_must_be_promoted_is_refused(void **state)
{
	static const char agent[] = METADATA("", "<action name=\"promote\" timeout=\"9\"/>");

	(void)state;
	assert_finds(agent, "warning: test:agent is promotable, but zcsmgr never promotes it; use "
			    "it only if it works unpromoted\n");
	write_agent("drbd", agent);
	strcpy(service.resources[0].ocf.agent, "test:drbd");
	assert_finds(agent, "error: test:drbd needs promotion, and zcsmgr does not promote OCF "
			    "resources; use type = \"drbd\" instead\n");
	write_agent("pgsql", agent);
	strcpy(service.resources[0].ocf.agent, "test:pgsql");
	assert_finds(agent, "");
}

static void the_agent_judges_its_options_itself(void **state)
{
	static const char agent[] =
		"[ $1 = meta-data ] || { echo ocf-exit-reason:no such disk >&2; exit 6; "
		"}\n" METADATA("", "<action name=\"validate-all\" timeout=\"5\"/>");

	(void)state;
	assert_finds(agent, "error: validate-all: not configured (6): no such disk\n");
	service.resources[1].type = RESOURCE_FILESYSTEM;
	service.resource_count = 2;
	snprintf(service.resources[1].filesystem.directory, CONFIG_PATH_SIZE, "/nowhere");
	assert_finds(
		agent,
		"ok: validate-all: not configured (6): no such disk; the agent may need /nowhere, "
		"which is not mounted here: run `zcsmgr check` on the active node\n");
}

static void metadata_that_cannot_be_read_is_told(void **state)
{
	struct driver_report report = {.add = add};

	(void)state;
	found[0] = '\0';
	write_agent("agent", "exit 0\n");
	driver_validate(&context, &report);
	write_agent("agent", "echo '<resource-agent><parameters>'; echo '<bad&>' >&2\n");
	driver_validate(&context, &report);
	assert_non_null(strstr(found, "(no XML in the output), so the options are not checked"));
	assert_non_null(strstr(found, "(line 2: no element found), so the options"));
}

static void metadata_may_have_more_than_there_is_room_for(void **state)
{
	static char xml[64 * 1024] = "<a><parameters>";
	static struct ocf_metadata metadata;
	char why[64];

	(void)state;
	for (unsigned i = 0; i < 2 * OCF_PARAMETERS; i++)
		snprintf(xml + strlen(xml), sizeof(xml) - strlen(xml),
			 "<parameter name=\"%0100u\"><content type=\"%0100u\"/></parameter>", i, i);
	strcat(xml, "</parameters></a>");
	assert_true(ocf_metadata_read(&metadata, xml, 0, why, sizeof(why)));
	assert_int_equal(metadata.parameter_count, OCF_PARAMETERS);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_resource_is_started_watched_and_stopped),
		TEST(an_agent_finds_its_environment),
		TEST(a_resource_keeps_the_instance_name_that_it_had),
		TEST(each_exit_code_has_its_meaning),
		TEST(reasons_become_the_words_of_the_operator),
		TEST(any_output_is_made_harmless_and_its_end_counts),
		TEST(a_password_is_not_repeated),
		TEST(what_hangs_is_killed_with_all_that_it_has_started),
		TEST(only_a_start_may_leave_processes),
		TEST(a_service_that_keeps_printing_holds_nobody_up),
		TEST(a_stop_that_fails_is_a_failed_stop),
		TEST(a_failed_stop_is_ignored_on_request),
		TEST(an_ignored_stop_ends_before_its_deadline),
		TEST(a_stop_that_uses_its_whole_timeout_is_still_confirmed),
		TEST(the_confirmation_of_a_stop_has_a_later_deadline),
		TEST(an_agent_that_says_yes_to_everything_has_stopped_nothing),
		TEST(a_stop_lasts_until_the_resource_is_down),
		TEST(a_failed_resource_is_not_a_stopped_one),
		TEST(a_resource_that_was_never_up_may_stay_failed),
		TEST(a_degraded_start_or_stop_has_succeeded),
		TEST(a_stop_that_says_not_running_needs_the_monitor_to_agree),
		TEST(what_was_never_up_needs_no_agent_to_be_stopped),
		TEST(a_watch_tells_each_monitor),
		TEST(what_is_missing_is_named_with_what_comes_near),
		TEST(wrong_options_are_found_by_the_metadata),
		TEST(short_timeouts_are_noticed),
		TEST(what_must_be_promoted_is_refused),
		TEST(the_agent_judges_its_options_itself),
		TEST(metadata_that_cannot_be_read_is_told),
		TEST(metadata_may_have_more_than_there_is_room_for),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
