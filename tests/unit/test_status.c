/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdlib.h>
#include <string.h>

#include "explain.h"
#include "facts.h"
#include "failed_start.h"
#include "field.h"
#include "resource_complaints.h"
#include "situation.h"
#include "status_json.h"
#include "users.h"

enum { ASTAPOR = 1, BRAAVOS = 2 };

static struct config config;
static struct core_settings settings;
static struct facts facts;
static struct core_status status;
static struct situation situation;

static void add_resource(const char *name, enum resource_type type)
{
	struct resource_config *resource =
		&config.services[0].resources[config.services[0].resource_count++];

	resource->type = type;
	strcpy(resource->name, name);
	resource->fall = 1;
}

/* Two nodes, one service, all as it should be. */
static int set_up(void **state)
{
	struct core_service_status *service = &status.services[0];

	(void)state;
	memset(&config, 0, sizeof(config));
	memset(&settings, 0, sizeof(settings));
	memset(&facts, 0, sizeof(facts));
	memset(&status, 0, sizeof(status));
	strcpy(config.path, "/etc/zcsmgr/zcsmgr.conf");
	config.service_count = 1;
	strcpy(config.services[0].name, "zimbra");
	config.services[0].node_count = 2;
	strcpy(config.services[0].nodes[0], "astapor");
	strcpy(config.services[0].nodes[1], "braavos");
	add_resource("drbd", RESOURCE_DRBD);
	add_resource("mail", RESOURCE_ZIMBRA);
	settings.nodeid = ASTAPOR;
	settings.node_count = 2;
	settings.nodes[0] = (struct core_node){.nodeid = ASTAPOR, .name = "astapor"};
	settings.nodes[1] = (struct core_node){.nodeid = BRAAVOS, .name = "braavos"};
	situation = (struct situation){.status = &status,
				       .config = &config,
				       .settings = &settings,
				       .facts = &facts,
				       .node = "astapor",
				       .cluster = "zcs",
				       .now_ms = 100000};
	status.connected = status.quorate = status.settled = true;
	status.mode = MODE_FENCING;
	status.node_count = 2;
	status.service_count = 1;
	for (unsigned i = 0; i < 2; i++) {
		status.nodes[i] = (struct core_node_status){.nodeid = i + 1,
							    .self = i == 0,
							    .member = true,
							    .present = true,
							    .heard = true,
							    .same_config = true};
		service->step_of[i] = CORE_NONE;
		service->current[i] = service->storage_known[i] = true;
		service->storage[i] = (struct storage){
			.known = true, .link = STORAGE_CONNECTED, .disk = STORAGE_DISK_UNKNOWN};
		service->storage[i].disk = STORAGE_UPTODATE;
	}
	service->phase = service->phase_of[0] = PHASE_ACTIVE;
	service->holder = ASTAPOR;
	service->step = CORE_NONE;
	service->why[service->why_count++] = (struct reason){
		.code = REASON_WHY_ACTIVE, .service = 0, .resource = -1, .node = ASTAPOR};
	return 0;
}

static void because(enum reason_code code, uint32_t node, int resource)
{
	struct core_service_status *service = &status.services[0];

	service->why[service->why_count++] =
		(struct reason){.code = code, .service = 0, .resource = resource, .node = node};
}

/* ---- attention ------------------------------------------------------------------------------- */

static bool contains(const json_t *lines, const char *level, const char *part)
{
	size_t index;
	json_t *line;

	json_array_foreach(lines, index, line)
		if (strcmp(json_string_value(json_object_get(line, "level")), level) == 0 &&
		    strstr(json_string_value(json_object_get(line, "text")), part))
			return true;
	return false;
}

static json_t *attention(void)
{
	json_t *reasons = explain(&situation), *lines = explain_attention(reasons);

	json_decref(reasons);
	return lines;
}

static void expect(const char *level, const char *part)
{
	json_t *lines = attention();

	if (!contains(lines, level, part)) {
		char *text = json_dumps(lines, JSON_INDENT(1));

		fail_msg("no %s with \"%s\" in %s", level, part, text);
	}
	json_decref(lines);
}

static size_t count(void)
{
	json_t *lines = attention();
	size_t size = json_array_size(lines);

	json_decref(lines);
	return size;
}

static void nothing_is_said_when_all_is_as_it_should_be(void **state)
{
	(void)state;
	assert_int_equal(count(), 0);
}

static void a_line_shows_which_service_it_is_about(void **state)
{
	json_t *lines;

	(void)state;
	because(REASON_WHY_STOPPED, 0, CORE_NONE);
	status.nodes[1].standby = true;
	lines = attention();
	assert_int_equal(json_array_size(lines), 2);
	assert_null(json_object_get(json_array_get(lines, 0), "service"));
	assert_string_equal(json_string_value(json_object_get(json_array_get(lines, 1), "service")),
			    "zimbra");
	json_decref(lines);
}

static void advice_is_a_field_and_the_end_of_the_text(void **state)
{
	json_auto_t *lines = NULL;

	(void)state;
	because(REASON_WHY_BARRED, ASTAPOR, CORE_NONE);
	because(REASON_WHY_BARRED, BRAAVOS, CORE_NONE);
	lines = attention();
	expect("warning", "banned from astapor, where it has failed. To lift the ban");
	assert_string_equal(json_string_value(json_object_get(json_array_get(lines, 0), "advice")),
			    "To lift the ban, run `zcsmgr cleanup zimbra`");
	assert_int_equal(json_array_size(lines), 2);
	assert_null(json_object_get(json_array_get(lines, 1), "advice"));
}

/* A fenced node has rebooted, and DRBD has not connected yet. */
static void accept_loss_is_not_advised_while_a_node_has_the_service(void **state)
{
	(void)state;
	status.services[0].current[1] = false;
	because(REASON_WHY_NO_CURRENT_COPY, BRAAVOS, CORE_NONE);
	expect("warning",
	       "zimbra: the replica on braavos may be outdated until DRBD has connected");
	assert_int_equal(count(), 1);
	status.nodes[0].self = status.nodes[0].present = false;
	status.nodes[1].self = true;
	expect("error", "--accept-loss");
}

/* `confirm-down` would be refused. */
static void accept_loss_is_not_advised_while_both_nodes_are_online(void **state)
{
	(void)state;
	status.services[0].holder = 0;
	status.services[0].why_count = 0;
	because(REASON_WHY_NO_CURRENT_COPY, ASTAPOR, CORE_NONE);
	expect("error",
	       "any node; the replica on astapor may be outdated until DRBD has connected");
}

static void without_quorum_the_advised_confirmation_is_one_that_is_accepted(void **state)
{
	(void)state;
	status.services[0].holder = 0;
	status.services[0].why_count = 0;
	status.nodes[1].present = false;
	status.nodes[1].needs_accepted_loss = true;
	because(REASON_WHY_NO_QUORUM, 0, CORE_NONE);
	expect("error", "`zcsmgr confirm-down NODE`. For braavos, that needs --accept-loss");
}

static void a_dead_replication_link_is_shown_with_what_to_check(void **state)
{
	(void)state;
	status.services[0].storage[0].link = STORAGE_CONNECTING;
	expect("warning", "Connecting. If this lasts, check the replication link; `drbdadm dump`");
}

static void a_standalone_replica_is_shown_with_the_command_that_connects_it(void **state)
{
	json_t *lines;

	(void)state;
	status.services[0].storage[0].link = STORAGE_CONNECTING;
	status.services[0].storage[1].link = STORAGE_STANDALONE;
	lines = explain(&situation);
	assert_true(contains(lines, "warning", "run `drbdadm connect RESOURCE` on that node"));
	assert_false(contains(lines, "warning", "replication link"));
	json_decref(lines);
}

static void a_split_brain_gets_no_advice_to_connect(void **state)
{
	json_t *lines;

	(void)state;
	status.services[0].storage[0].split_brain = true;
	status.services[0].storage[1].link = STORAGE_STANDALONE;
	lines = explain(&situation);
	assert_true(contains(lines, "warning", "StandAlone"));
	assert_false(contains(lines, "warning", "drbdadm connect"));
	json_decref(lines);
}

static void the_link_is_not_blamed_while_zcsmgr_keeps_drbd_disconnected(void **state)
{
	json_t *lines;

	(void)state;
	status.services[0].storage[0].link = STORAGE_CONNECTING;
	status.services[0].storage[0].held = true;
	lines = explain(&situation);
	assert_true(contains(lines, "warning", "Connecting"));
	assert_false(contains(lines, "warning", "replication link"));
	json_decref(lines);
}

static void a_banned_node_that_is_tried_again_is_explained(void **state)
{
	json_t *lines;

	(void)state;
	status.services[0].barred[1] = true;
	because(REASON_WHY_ELECTED, BRAAVOS, CORE_NONE);
	lines = explain(&situation);
	assert_true(
		contains(lines, "info", "next in line to start it, because no node without a ban"));
	json_decref(lines);
}

static void an_older_version_is_named_until_it_is_upgraded(void **state)
{
	(void)state;
	status.nodes[0].protocol = 2;
	status.nodes[1].protocol = 0; /* not heard yet */
	assert_int_equal(count(), 0);
	status.nodes[1].protocol = 1;
	expect("notice", "zcsmgr on braavos is older than on the other nodes, which use its "
			 "protocol (1 instead of 2). Upgrade it");
	status.nodes[1].present = false;
	status.nodes[1].protocol = 2;
	status.nodes[0].protocol = 1;
	assert_int_equal(count(), 1); /* that it does not run on braavos */
}

static void the_worst_comes_first(void **state)
{
	static const char *const order[] = {"error", "warning", "notice"};
	json_t *lines, *line;
	unsigned at = 0;
	size_t index;

	(void)state;
	status.nodes[1].standby = true;
	status.nodes[1].silent = true;
	because(REASON_WHY_SPLIT_BRAIN, 0, CORE_NONE);
	lines = attention();
	assert_int_equal(json_array_size(lines), 3);
	json_array_foreach(lines, index, line) {
		const char *level = json_string_value(json_object_get(line, "level"));

		while (strcmp(order[at], level) != 0)
			assert_true(++at < 3);
	}
	json_decref(lines);
}

static void a_service_that_runs_nowhere_is_an_error_with_its_first_obstacle(void **state)
{
	(void)state;
	status.services[0].holder = 0;
	status.services[0].phase = PHASE_STOPPED;
	status.services[0].why_count = 0;
	because(REASON_WHY_RETRY, ASTAPOR, -1);
	expect("error", "zimbra: not running on any node; failed on every eligible node; retrying");
}

/* Silence proves nothing: the other node may serve everybody but us. */
static void what_is_out_of_sight_is_not_said_to_be_down(void **state)
{
	(void)state;
	status.services[0].holder = 0;
	status.services[0].phase = PHASE_STOPPED;
	status.services[0].why_count = 0;
	because(REASON_WHY_CLEARANCE, BRAAVOS, -1);
	because(REASON_WHY_CLEARANCE_BLOCKED, BRAAVOS, -1);
	expect("error", "zimbra: not running on any reachable node; failover is blocked: braavos "
			"cannot be fenced");
	assert_int_equal(users_state_now(&situation, 0), USERS_UNKNOWN);
	status.services[0].why[1].code = REASON_WHY_CLEARANCE_FENCING;
	expect("error", "any reachable node; failover waits for the fencing of braavos");
}

static void a_service_whose_active_node_is_lost_is_an_error(void **state)
{
	(void)state;
	status.services[0].holder = BRAAVOS;
	status.services[0].phase = PHASE_UNKNOWN;
	status.nodes[1].present = status.nodes[1].member = false;
	status.services[0].why_count = 0;
	because(REASON_WHY_HOLDER_ABSENT, BRAAVOS, -1);
	because(REASON_WHY_CLEARANCE_MANUAL, BRAAVOS, -1);
	expect("error", "zimbra: not running on any reachable node; failover is blocked: braavos "
			"may still run it, and has no fence agent");
	expect("notice", "zimbra: was active on braavos when contact was lost");
	expect("warning", "braavos is offline");
}

static void what_the_operator_wants_is_a_notice_with_the_way_back(void **state)
{
	(void)state;
	because(REASON_WHY_STOPPED, 0, CORE_NONE);
	because(REASON_WHY_UNTIL, ASTAPOR, 0);
	because(REASON_WHY_MAINTENANCE, 0, CORE_NONE);
	expect("notice", "zcsmgr start zimbra");
	expect("notice", "only up to resource drbd, and only on astapor. To start the rest, run "
			 "`zcsmgr start zimbra`");
	expect("notice", "zcsmgr maintenance off zimbra");
	assert_int_equal(count(), 3);
	status.services[0].holder = 0;
	expect("error", "zimbra: not running on any node");
	status.services[0].maintenance = true;
	assert_int_equal(count(), 3);
}

static void a_lost_cluster_is_shown(void **state)
{
	(void)state;
	status.quorate = false;
	expect("warning", "has no quorum");
	status.connected = false;
	expect("error", "not connected to corosync");
	situation.problem = "names differ";
	expect("error", "names differ");
}

static void the_state_of_each_node_is_shown(void **state)
{
	(void)state;
	status.nodes[1].same_config = false;
	expect("warning", "braavos has a different zcsmgr.conf");
	status.nodes[1].present = false;
	expect("warning", "zcsmgrd is not running on braavos");
	status.nodes[1].member = false;
	expect("warning", "braavos is offline");
	status.nodes[1].confirmed = true;
	expect("warning", "confirmed");
	status.nodes[1].fenced = true;
	expect("warning", "it was fenced");
	status.nodes[1].fencing_now = true;
	expect("warning", "fencing braavos");
	status.nodes[0].silent = true;
	expect("error", "corosync is hung on this node");
	assert_int_equal(count(), 2); /* and that braavos has another zcsmgr.conf */
}

static void failures_are_shown_with_the_fix(void **state)
{
	(void)state;
	because(REASON_WHY_FAILURES, ASTAPOR, CORE_NONE);
	status.services[0].why[1].number = 2;
	expect("notice", "zimbra: failure count on astapor is 2 within restart.window. To clear "
			 "it, run `zcsmgr cleanup zimbra`");
}

static void a_failed_resource_is_shown_in_the_words_of_its_driver(void **state)
{
	(void)state;
	facts_outcome(&facts.of[0][1], OPERATION_START, OUTCOME_FAILED, "slapd says no");
	expect("error", "zimbra: resource mail failed on astapor: slapd says no");
}

static void why_a_start_failed_is_shown_though_all_was_stopped_after_it(void **state)
{
	struct fact *mail = &facts.of[0][1];

	(void)state;
	status.services[0].failures = 2;
	facts_outcome(mail, OPERATION_START, OUTCOME_FAILED, "zmcontrol is missing");
	facts_outcome(mail, OPERATION_STOP, OUTCOME_OK, "none of its processes runs");
	expect("warning", "zimbra: resource mail failed to start on astapor: zmcontrol is missing");
	facts_outcome(mail, OPERATION_START, OUTCOME_TIMEOUT, "");
	facts_outcome(mail, OPERATION_STOP, OUTCOME_OK, "");
	expect("warning", "zimbra: resource mail failed to start on astapor: timed out");
	facts_outcome(mail, OPERATION_START, OUTCOME_OK, "");
	assert_int_equal(count(), 0);
}

static void stop(struct fact *fact)
{
	facts_stopping(fact);
	facts_outcome(fact, OPERATION_STOP, OUTCOME_OK, "");
}

static void what_a_monitor_found_is_shown_until_the_failure_is_cleared(void **state)
{
	struct fact *disk = &facts.of[0][0], *mail = &facts.of[0][1];

	(void)state;
	facts_outcome(disk, OPERATION_START, OUTCOME_OK, "");
	facts_outcome(mail, OPERATION_START, OUTCOME_OK, "");
	facts_verdict(disk, VERDICT_OK, "it is full");
	facts_verdict(mail, VERDICT_FAILED, "no answer from smtp");
	stop(mail);
	stop(disk);
	assert_int_equal(count(), 0);
	status.services[0].barred[0] = true; /* a ban outlasts the failure count */
	expect("warning", "zimbra: resource drbd on astapor, before it was stopped: it is full");
	expect("warning", "zimbra: resource mail failed on astapor: no answer from smtp");
	facts_outcome(disk, OPERATION_START, OUTCOME_OK, "");
	stop(disk);
	assert_int_equal(count(), 1);
}

static void a_cancelled_start_does_not_replace_the_cause(void **state)
{
	struct fact *mail = &facts.of[0][1];

	(void)state;
	status.services[0].failures = 1;
	facts_outcome(mail, OPERATION_START, OUTCOME_FAILED, "slapd says no");
	stop(mail);
	facts_start_cancelled(mail);
	expect("warning", "zimbra: resource mail failed to start on astapor: slapd says no");
}

static void cleanup_is_advised_once(void **state)
{
	json_t *lines;

	(void)state;
	because(REASON_WHY_BARRED, ASTAPOR, CORE_NONE);
	because(REASON_WHY_BARRED, BRAAVOS, CORE_NONE);
	because(REASON_WHY_FAILURES, ASTAPOR, CORE_NONE);
	lines = attention();
	assert_int_equal(json_array_size(lines), 3);
	assert_true(contains(lines, "warning", "cleanup"));
	json_array_remove(lines, 0);
	assert_false(contains(lines, "warning", "cleanup") || contains(lines, "notice", "cleanup"));
	json_decref(lines);
}

/* The advice if that resource alone has failed; "": there is none. */
static void expect_next_step(unsigned failed, const char *command)
{
	json_t *line;

	memset(facts.of[0], 0, sizeof(facts.of[0]));
	facts_outcome(&facts.of[0][failed], OPERATION_START, OUTCOME_FAILED, "no");
	line = failed_start_advice(&situation, 0);
	if (*command)
		assert_non_null(strstr(field_text(line, "text"), command));
	else
		assert_null(line);
	json_decref(line);
}

static void the_next_step_starts_the_disk_and_no_server_above_it(void **state)
{
	struct core_service_status *service = &status.services[0];

	(void)state;
	config.services[0].resource_count = 1;
	add_resource("disk", RESOURCE_FILESYSTEM);
	add_resource("database", RESOURCE_OCF);
	add_resource("vip", RESOURCE_ADDRESS);
	add_resource("smtp", RESOURCE_OCF);
	add_resource("imap", RESOURCE_OCF);
	service->barred[0] = true;
	expect_next_step(2, ""); /* it is active */
	service->phase = PHASE_STOPPED;
	service->holder = 0;
	expect_next_step(0, "");
	expect_next_step(1, "");
	expect_next_step(2, "`zcsmgr start zimbra --until disk --on astapor`");
	expect_next_step(3, "--until disk ");
	expect_next_step(5, "--until vip ");
	status.nodes[0].standby = true;
	expect_next_step(5, "");
}

static void a_cause_is_not_shown_twice(void **state)
{
	struct core_service_status *service = &status.services[0];

	(void)state;
	service->phase = PHASE_STOPPED;
	service->holder = 0;
	service->why_count = 0;
	because(REASON_WHY_CLEARANCE_MANUAL, BRAAVOS, CORE_NONE);
	expect("error", "zimbra: not running on any node; failover is blocked: braavos may still "
			"run it, and has no fence agent");
	assert_int_equal(count(), 1);
}

/* ---- why ------------------------------------------------------------------------------------- */

static void why_has_all_that_is_shown_of_a_service(void **state)
{
	json_t *reasons, *why;

	(void)state;
	status.nodes[1].standby = true;
	because(REASON_WHY_BARRED, BRAAVOS, CORE_NONE);
	facts_outcome(&facts.of[0][1], OPERATION_START, OUTCOME_OK, "");
	facts_verdict(&facts.of[0][1], VERDICT_OK, "no answer from smtp (refused)");
	reasons = explain(&situation);
	why = explain_why(reasons, "zimbra");
	assert_int_equal(json_array_size(why), 3); /* nothing of the nodes */
	assert_true(contains(why, "info", "active on astapor, but degraded"));
	assert_true(contains(why, "warning", "zcsmgr cleanup zimbra"));
	assert_true(
		contains(why, "warning", "zimbra: resource mail on astapor: no answer from smtp"));
	json_decref(why);
	why = explain_why(reasons, "archive");
	assert_int_equal(json_array_size(why), 0);
	json_decref(why);
	json_decref(reasons);
}

/* The state of a service is no reason of its own. */
static void why_does_not_repeat_that_a_service_runs_nowhere(void **state)
{
	json_t *reasons, *why;

	(void)state;
	status.services[0].holder = 0;
	status.services[0].why[0].code = REASON_WHY_NOT_ELIGIBLE;
	expect("error", "zimbra: not running on any node; no online node can run it");
	reasons = explain(&situation);
	why = explain_why(reasons, "zimbra");
	assert_int_equal(json_array_size(why), 1);
	assert_string_equal(json_string_value(json_object_get(json_array_get(why, 0), "code")),
			    "WHY_NOT_ELIGIBLE");
	json_decref(why);
	json_decref(reasons);
}

/* ---- what users notice ----------------------------------------------------------------------- */

static enum users_state users(void)
{
	return users_state_now(&situation, 0);
}

static void a_service_on_its_way_is_not_served(void **state)
{
	struct core_service_status *service = &status.services[0];

	(void)state;
	assert_int_equal(users(), USERS_SERVED);
	status.services[0].until = 3;
	assert_int_equal(users(), USERS_UNKNOWN);
	status.services[0].until = 0;
	service->phase = PHASE_STARTING;
	service->why[0] = (struct reason){
		.code = REASON_WHY_STARTING, .resource = 1, .node = ASTAPOR, .number = 42000};
	expect("warning",
	       "zimbra: not up yet: starting resource mail on astapor for 42 s, step 2 of 2");
	assert_int_equal(users(), USERS_NOT_SERVED);
	service->phase = PHASE_STOPPING;
	assert_int_equal(users(), USERS_NOT_SERVED);
	service->phase = PHASE_UNKNOWN;
	assert_int_equal(users(), USERS_UNKNOWN);
}

/* The service stays active while a check fails, is late, or somebody is at work. */
static void what_a_monitor_says_of_what_is_up_is_shown(void **state)
{
	struct fact *mail = &facts.of[0][1];

	(void)state;
	facts_outcome(mail, OPERATION_START, OUTCOME_OK, "all answers");
	assert_int_equal(count(), 0); /* how a start went is no complaint */
	assert_int_equal(users(), USERS_SERVED);
	facts_verdict(mail, VERDICT_OK, "no answer from smtp (refused); somebody runs zmcontrol");
	expect("warning", "zimbra: resource mail on astapor: no answer from smtp (refused); "
			  "somebody runs zmcontrol");
	assert_int_equal(users(), USERS_IN_DOUBT);
	facts_verdict(mail, VERDICT_TIMEOUT, "no answer from smtp (silent)");
	expect("warning", "zimbra: resource mail on astapor: no answer from smtp (silent)");
	facts_verdict(mail, VERDICT_GONE, "");
	expect("warning", "zimbra: resource mail on astapor does not respond");
	assert_int_equal(users(), USERS_IN_DOUBT);
	facts_verdict(mail, VERDICT_OK, "");
	assert_int_equal(count(), 0);
	assert_int_equal(users(), USERS_SERVED);
	facts_outcome(mail, OPERATION_START, OUTCOME_FAILED, "it could not be restored");
	assert_int_equal(users(), USERS_IN_DOUBT);
}

static void a_witness_needs_no_daemon(void **state)
{
	(void)state;
	config.services[0].node_count = 1; /* braavos is not named any more */
	status.nodes[1].present = false;
	assert_int_equal(count(), 0);
	status.nodes[1].member = false;
	expect("warning", "braavos is offline");
}

/* Each node's status knows what is wrong on the other. */
static void what_the_active_node_reports_is_known_here(void **state)
{
	json_t *told =
		json_pack("[{s:s, s:s, s:s}]", "service", "zimbra", "level", "warning", "text",
			  "zimbra: resource filesystem on braavos: /opt/zimbra is full");
	struct complaints complaints = {0};

	(void)state;
	situation.complaints = &complaints;
	status.services[0].holder = BRAAVOS;
	assert_int_equal(users(), USERS_SERVED);
	assert_true(complaints_take(&complaints, BRAAVOS, &(struct peer_status){told, NULL}));
	assert_false(complaints_take(&complaints, BRAAVOS, &(struct peer_status){told, NULL}));
	json_decref(told);
	expect("warning", "zimbra: resource filesystem on braavos: /opt/zimbra is full");
	assert_int_equal(users(), USERS_IN_DOUBT);
	status.nodes[1].present = false; /* it was so when it was last heard */
	expect("warning", "zcsmgrd is not running on braavos");
	assert_int_equal(users(), USERS_NOT_SERVED);
	complaints_close(&complaints);
}

static void nobody_is_served_from_a_frozen_disk(void **state)
{
	(void)state;
	because(REASON_WHY_SUSPENDED, ASTAPOR, CORE_NONE);
	status.services[0].storage[0].suspended = true;
	facts_outcome(&facts.of[0][0], OPERATION_START, OUTCOME_OK, "");
	facts_verdict(&facts.of[0][0], VERDICT_OK, "the kernel has frozen optzimbra");
	expect("warning", "zimbra: DRBD on astapor has suspended I/O");
	assert_int_equal(count(), 1); /* once */
	assert_int_equal(users(), USERS_NOT_SERVED);
}

static void an_outage_does_not_end_before_the_state_of_drbd_is_known(void **state)
{
	(void)state;
	assert_int_equal(users_evidence_now(&situation, 0), EVIDENCE_SERVED);
	status.services[0].storage_known[0] = false;
	assert_int_equal(users_evidence_now(&situation, 0), EVIDENCE_NONE);
	config.services[0].resources[0].type = RESOURCE_FILESYSTEM;
	assert_int_equal(users_evidence_now(&situation, 0), EVIDENCE_SERVED);
}

static void how_long_it_lasts_is_counted_from_the_first_observation(void **state)
{
	struct users followed[CONFIG_SERVICES] = {{0}};

	(void)state;
	situation.now_ms = 1000;
	users_follow(followed, &situation);
	assert_true(followed[0].since.at_least); /* who knows for how long already */
	situation.now_ms = 2000;
	users_follow(followed, &situation);
	assert_int_equal(followed[0].since.ms, 1000);
	status.services[0].phase = PHASE_STARTING;
	situation.now_ms = 3000;
	users_follow(followed, &situation);
	assert_int_equal(followed[0].since.ms, 3000);
	assert_false(followed[0].since.at_least);
	status.services[0].phase = PHASE_STOPPING;
	situation.now_ms = 4000;
	users_follow(followed, &situation);
	assert_int_equal(followed[0].since.ms, 3000); /* nobody is served all the while */
	assert_int_equal(followed[0].phase_since.ms, 4000);
}

static void a_late_answer_does_not_begin_the_time_anew(void **state)
{
	struct users followed[CONFIG_SERVICES] = {{0}};
	struct fact *mail = &facts.of[0][1];

	(void)state;
	facts_outcome(mail, OPERATION_START, OUTCOME_OK, "");
	for (unsigned doubt_s = 5; doubt_s <= 500; doubt_s *= 100) {
		situation.now_ms = 1000;
		memset(followed, 0, sizeof(followed));
		users_follow(followed, &situation);
		facts_verdict(mail, VERDICT_OK, "no answer from smtp (silent)");
		situation.now_ms = 100000;
		users_follow(followed, &situation);
		assert_int_equal(followed[0].since.ms, 100000);
		facts_verdict(mail, VERDICT_OK, "");
		situation.now_ms += 1000ull * doubt_s;
		users_follow(followed, &situation);
		assert_int_equal(followed[0].since.ms, doubt_s < 30 ? 1000 : situation.now_ms);
	}
}

static void disks_that_are_not_right_are_shown(void **state)
{
	struct storage *storage = &status.services[0].storage[1];

	(void)state;
	storage->disk = STORAGE_INCONSISTENT;
	expect("warning", "zimbra: the replica on braavos is not up to date: Inconsistent");
	storage->syncing = true;
	storage->percent = 40;
	expect("warning", "40 %");
	storage->link = STORAGE_CONNECTING;
	expect("warning", "not connected: Connecting");
}

static void the_daemons_own_troubles_and_a_manual_mode_are_shown(void **state)
{
	(void)state;
	situation.troubles[2] = "the event log cannot be written";
	status.mode = MODE_MANUAL;
	expect("warning", "the event log cannot be written");
	expect("notice", "manual mode");
}

static void the_same_is_said_once(void **state)
{
	(void)state;
	because(REASON_WHY_BARRED, BRAAVOS, -1);
	because(REASON_WHY_BARRED, BRAAVOS, -1);
	assert_int_equal(count(), 1);
}

static void the_same_problem_of_two_services_is_shown_for_each(void **state)
{
	(void)state;
	because(REASON_WHY_SUSPENDED, ASTAPOR, CORE_NONE);
	config.services[1] = config.services[0];
	strcpy(config.services[1].name, "wiki");
	status.services[1] = status.services[0];
	status.services[1].why[0].service = status.services[1].why[1].service = 1;
	config.service_count = status.service_count = 2;
	expect("warning", "zimbra: DRBD on astapor has suspended I/O");
	expect("warning", "wiki: DRBD on astapor has suspended I/O");
}

static void the_exit_code_of_the_fence_peer_handler_is_explained(void **state)
{
	struct reason reason = {.code = REASON_FENCE_PEER_ANSWERED, .number = FENCE_PEER_FENCED};
	char text[128];

	(void)state;
	situation_sentence(&situation, &reason, text, sizeof(text));
	assert_string_equal(text, "zimbra: DRBD fence-peer handler returned 7 (peer was fenced)");
}

/* ---- facts ----------------------------------------------------------------------------------- */

static enum fact_state after(enum operation operation, enum outcome outcome)
{
	struct fact fact = {0};

	facts_outcome(&fact, operation, outcome, "");
	return fact.state;
}

static void how_an_operation_ended_says_how_the_resource_is(void **state)
{
	(void)state;
	assert_int_equal(after(OPERATION_START, OUTCOME_OK), FACT_UP);
	assert_int_equal(after(OPERATION_STOP, OUTCOME_OK), FACT_DOWN);
	assert_int_equal(after(OPERATION_PROBE, OUTCOME_UP), FACT_UP);
	assert_int_equal(after(OPERATION_PROBE, OUTCOME_DOWN), FACT_DOWN);
	assert_int_equal(after(OPERATION_PROBE, OUTCOME_TIMEOUT), FACT_UNKNOWN);
	assert_int_equal(after(OPERATION_START, OUTCOME_FAILED), FACT_FAILED);
	assert_int_equal(after(OPERATION_STOP, OUTCOME_TIMEOUT), FACT_FAILED);
	assert_int_equal(after(OPERATION_STOP, OUTCOME_STUCK), FACT_UNKNOWN);
	assert_int_equal(after(OPERATION_DETECT, OUTCOME_OK), FACT_UNKNOWN);
	assert_int_equal(after(OPERATION_OUTDATE, OUTCOME_OK), FACT_UNKNOWN);
	assert_int_equal(after(OPERATION_RESUME, OUTCOME_FAILED), FACT_UNKNOWN);
}

static void who_else_answers_is_shown_while_it_is_so(void **state)
{
	struct fact fact = {.state = FACT_DOWN};

	(void)state;
	facts_outcome(&fact, OPERATION_DETECT, OUTCOME_FOREIGN, "02:00:00:00:00:01 answers");
	assert_int_equal(fact.state, FACT_DOWN); /* nothing has failed */
	assert_string_equal(fact.text, "02:00:00:00:00:01 answers");
	facts_outcome(&fact, OPERATION_DETECT, OUTCOME_OK, "");
	assert_string_equal(fact.text, "");
	facts_outcome(&fact, OPERATION_START, OUTCOME_FAILED, "no place for it");
	facts_outcome(&fact, OPERATION_DETECT, OUTCOME_OK, "");
	assert_string_equal(fact.text, "no place for it");
}

static void a_monitor_speaks_of_what_should_be_up_only(void **state)
{
	struct fact fact = {0};

	(void)state;
	facts_verdict(&fact, VERDICT_GONE, "secondary, as it should be");
	assert_int_equal(fact.state, FACT_UNKNOWN);
	facts_outcome(&fact, OPERATION_START, OUTCOME_OK, "");
	facts_verdict(&fact, VERDICT_FAILED, "no banner");
	assert_int_equal(fact.state, FACT_FAILED);
	assert_string_equal(fact.text, "no banner");
	facts_verdict(&fact, VERDICT_OK, "");
	assert_int_equal(fact.state, FACT_UP);
}

static void facts_follow_their_resource_by_name_into_a_new_configuration(void **state)
{
	static struct config next;

	(void)state;
	next = config;
	next.service_count = 2;
	next.services[1] = config.services[0];
	strcpy(next.services[0].name, "archive");
	next.services[1].resources[0] = config.services[0].resources[1];
	next.services[1].resources[1] = config.services[0].resources[0];
	facts.of[0][0] = (struct fact){.state = FACT_UP, .up = true, .watched = true};
	facts_remap(&facts, &config, &next);
	assert_int_equal(facts.of[0][0].state, FACT_UNKNOWN);
	assert_int_equal(facts.of[1][1].state, FACT_UP);
	assert_true(facts.of[1][1].up);
	assert_false(facts.of[1][1].watched);
}

/* ---- the whole ------------------------------------------------------------------------------- */

static void before_there_is_a_core_the_services_are_shown_and_what_is_missing(void **state)
{
	json_t *json = status_json_build(&situation), *service;

	(void)state;
	assert_string_equal(json_string_value(json_object_get(json, "node")), "astapor");
	assert_true(json_is_false(json_object_get(json, "connected")));
	service = json_array_get(json_object_get(json, "services"), 0);
	assert_string_equal(json_string_value(json_object_get(service, "name")), "zimbra");
	assert_string_equal(json_string_value(json_object_get(service, "phase")), "unknown");
	assert_true(json_is_null(json_object_get(service, "holder")));
	assert_int_equal(json_array_size(json_object_get(service, "resources")), 2);
	assert_true(contains(json_object_get(json, "attention"), "error", "corosync"));
	json_decref(json);
}

static void only_a_vip_has_an_address(void **state)
{
	struct resource_config *vip = &config.services[0].resources[2];
	json_t *json, *resources;

	(void)state;
	add_resource("vip", RESOURCE_ADDRESS);
	strcpy(vip->address.ip, "192.0.2.10");
	vip->address.prefix_length = 24;
	json = status_json_build(&situation);
	resources =
		json_object_get(json_array_get(json_object_get(json, "services"), 0), "resources");
	assert_null(json_object_get(json_array_get(resources, 1), "address"));
	assert_string_equal(
		json_string_value(json_object_get(json_array_get(resources, 2), "address")),
		"192.0.2.10/24");
	json_decref(json);
}

static struct core *new_core(struct core_update *update)
{
	static const struct core_durable durable = {
		.service_count = 1, .services = {{.name = "zimbra", .barred = true}}};
	struct core_event event = {.type = CORE_CONNECTED, .now_ms = 90000};
	struct core *core = core_init(calloc(1, core_size()), &config, &settings, &durable);

	event.connected.incarnation = 7;
	core_step(core, &event, update);
	return core;
}

static void status_has_what_the_protocol_promises(void **state)
{
	static const char *const keys[] = {"version",	"node",	    "cluster",	"time",
					   "connected", "quorate",  "settled",	"ring",
					   "mode",	"config",   "protocol", "lease_left_s",
					   "nodes",	"services", "attention"};
	static const char *const node_keys[] = {"name",	   "id",       "self",	    "member",
						"present", "heard",    "silent",    "standby",
						"fencing", "fenced",   "confirmed", "same_config",
						"since_s", "protocol", "watchdog",  "version"};
	static const char *const service_keys[] = {"name",	  "phase",    "holder", "epoch",
						   "step",	  "since_s",  "target", "stopped",
						   "maintenance", "failures", "users",	"resources",
						   "nodes",	  "why",      "until"};
	struct core_update *update = calloc(1, sizeof(*update));
	struct core *core = new_core(update);
	json_t *json, *part;

	(void)state;
	situation.core = core;
	json = status_json_build(&situation);
	for (unsigned i = 0; i < sizeof(keys) / sizeof(keys[0]); i++)
		assert_non_null(json_object_get(json, keys[i]));
	part = json_array_get(json_object_get(json, "nodes"), 1);
	for (unsigned i = 0; i < sizeof(node_keys) / sizeof(node_keys[0]); i++)
		assert_non_null(json_object_get(part, node_keys[i]));
	part = json_array_get(json_object_get(json, "services"), 0);
	for (unsigned i = 0; i < sizeof(service_keys) / sizeof(service_keys[0]); i++)
		assert_non_null(json_object_get(part, service_keys[i]));
	assert_int_equal(json_array_size(json_object_get(part, "nodes")), 2);
	/* Also while the node has no contact and could not serve anyway. */
	assert_true(
		contains(json_object_get(part, "why"), "warning", "zimbra: banned from astapor"));
	json_decref(json);
	free(core);
	free(update);
}

static void two_steady_statuses_are_the_same_though_time_has_passed(void **state)
{
	struct core_update *update = calloc(1, sizeof(*update));
	struct core *core = new_core(update);
	json_t *first, *second;

	(void)state;
	situation.core = core;
	situation.steady = true;
	first = status_json_build(&situation);
	situation.now_ms += 1234;
	second = status_json_build(&situation);
	assert_true(json_equal(first, second));
	situation.steady = false;
	json_decref(second);
	second = status_json_build(&situation);
	assert_false(json_equal(first, second));
	json_decref(first);
	json_decref(second);
	free(core);
	free(update);
}

#define TEST(name) cmocka_unit_test_setup(name, set_up)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(nothing_is_said_when_all_is_as_it_should_be),
		TEST(a_line_shows_which_service_it_is_about),
		TEST(advice_is_a_field_and_the_end_of_the_text),
		TEST(accept_loss_is_not_advised_while_both_nodes_are_online),
		TEST(without_quorum_the_advised_confirmation_is_one_that_is_accepted),
		TEST(a_dead_replication_link_is_shown_with_what_to_check),
		TEST(a_standalone_replica_is_shown_with_the_command_that_connects_it),
		TEST(a_split_brain_gets_no_advice_to_connect),
		TEST(the_link_is_not_blamed_while_zcsmgr_keeps_drbd_disconnected),
		TEST(a_banned_node_that_is_tried_again_is_explained),
		TEST(an_older_version_is_named_until_it_is_upgraded),
		TEST(the_worst_comes_first),
		TEST(a_service_that_runs_nowhere_is_an_error_with_its_first_obstacle),
		TEST(what_is_out_of_sight_is_not_said_to_be_down),
		TEST(a_service_whose_active_node_is_lost_is_an_error),
		TEST(what_the_operator_wants_is_a_notice_with_the_way_back),
		TEST(accept_loss_is_not_advised_while_a_node_has_the_service),
		TEST(a_lost_cluster_is_shown),
		TEST(the_state_of_each_node_is_shown),
		TEST(a_witness_needs_no_daemon),
		TEST(failures_are_shown_with_the_fix),
		TEST(a_failed_resource_is_shown_in_the_words_of_its_driver),
		TEST(why_a_start_failed_is_shown_though_all_was_stopped_after_it),
		TEST(what_a_monitor_found_is_shown_until_the_failure_is_cleared),
		TEST(a_cancelled_start_does_not_replace_the_cause),
		TEST(cleanup_is_advised_once),
		TEST(the_next_step_starts_the_disk_and_no_server_above_it),
		TEST(a_cause_is_not_shown_twice),
		TEST(why_has_all_that_is_shown_of_a_service),
		TEST(why_does_not_repeat_that_a_service_runs_nowhere),
		TEST(a_service_on_its_way_is_not_served),
		TEST(what_a_monitor_says_of_what_is_up_is_shown),
		TEST(what_the_active_node_reports_is_known_here),
		TEST(nobody_is_served_from_a_frozen_disk),
		TEST(an_outage_does_not_end_before_the_state_of_drbd_is_known),
		TEST(a_late_answer_does_not_begin_the_time_anew),
		TEST(how_long_it_lasts_is_counted_from_the_first_observation),
		TEST(disks_that_are_not_right_are_shown),
		TEST(the_daemons_own_troubles_and_a_manual_mode_are_shown),
		TEST(the_same_is_said_once),
		TEST(the_same_problem_of_two_services_is_shown_for_each),
		TEST(the_exit_code_of_the_fence_peer_handler_is_explained),
		TEST(how_an_operation_ended_says_how_the_resource_is),
		TEST(who_else_answers_is_shown_while_it_is_so),
		TEST(a_monitor_speaks_of_what_should_be_up_only),
		TEST(facts_follow_their_resource_by_name_into_a_new_configuration),
		TEST(before_there_is_a_core_the_services_are_shown_and_what_is_missing),
		TEST(status_has_what_the_protocol_promises),
		TEST(only_a_vip_has_an_address),
		TEST(two_steady_statuses_are_the_same_though_time_has_passed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
