/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Would failover work now? astapor is active, and asks about its standbys. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <string.h>

#include "cluster.h"
#include "comparison_findings.h"
#include "explain.h"
#include "facts.h"
#include "field.h"
#include "node_report.h"
#include "readiness.h"
#include "redundancy.h"
#include "resource_complaints.h"
#include "text.h"

enum { ASTAPOR = 1, BRAAVOS, VOLANTIS };

static struct config config;
static struct core_settings settings;
static struct facts facts;
static struct core_status status;
static struct complaints complaints;
static enum reason_code agents[CORE_NODES];
static json_t *findings;
static struct situation situation;
static struct core_service_status *const zimbra = &status.services[0];
static const struct cluster_redundancy no_vote_for_braavos = {
	.known = true,
	.device_count = 2,
	.devices = {{ASTAPOR, CLUSTER_DEVICE_VOTES}, {BRAAVOS, CLUSTER_DEVICE_LOST}},
	.link_count = 2,
	.links = {{BRAAVOS, 0, true, ""}, {BRAAVOS, 1, false, "192.168.10.2"}},
};

static void add_node(const char *name)
{
	unsigned i = settings.node_count++;

	settings.nodes[i].nodeid = i + 1;
	strcpy(settings.nodes[i].name, name);
	strcpy(config.services[0].nodes[config.services[0].node_count++], name);
	strcpy(config.fencing[config.fencing_count++].node, name);
	status.nodes[status.node_count++] = (struct core_node_status){.nodeid = i + 1,
								      .self = i == 0,
								      .member = true,
								      .present = true,
								      .heard = true,
								      .same_config = true};
	zimbra->current[i] = zimbra->storage_known[i] = true;
	zimbra->storage[i] = (struct storage){
		.known = true, .link = STORAGE_CONNECTED, .disk = STORAGE_UPTODATE};
}

static void because(enum reason_code code, uint32_t node)
{
	zimbra->why[zimbra->why_count++] =
		(struct reason){.code = code, .service = 0, .resource = CORE_NONE, .node = node};
}

static int set_up(void **state)
{
	(void)state;
	memset(&config, 0, sizeof(config));
	memset(&facts, 0, sizeof(facts));
	memset(&status, 0, sizeof(status));
	memset(agents, 0, sizeof(agents));
	complaints = (struct complaints){0};
	settings = (struct core_settings){.nodeid = ASTAPOR, .two_node = true};
	config.service_count = status.service_count = 1;
	strcpy(config.services[0].name, "zimbra");
	config.services[0].resource_count = 1;
	strcpy(config.services[0].resources[0].name, "drbd");
	add_node("astapor");
	add_node("braavos");
	status.connected = status.quorate = status.settled = true;
	status.mode = MODE_FENCING;
	status.protocol = 5;
	zimbra->phase = PHASE_ACTIVE;
	zimbra->holder = ASTAPOR;
	because(REASON_WHY_ACTIVE, ASTAPOR);
	findings = json_array();
	situation = (struct situation){.status = &status,
				       .config = &config,
				       .settings = &settings,
				       .facts = &facts,
				       .complaints = &complaints,
				       .agents = agents,
				       .differences = findings};
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	complaints_close(&complaints);
	json_decref(findings);
	return 0;
}

static void hear(uint32_t nodeid, const char *text)
{
	struct peer_message message;
	char bytes[1024];

	snprintf(bytes, sizeof(bytes), "ZCST%s", text);
	assert_true(peer_message_decode(bytes, strlen(bytes), &message));
	assert_true(message.status.report || json_array_size(message.status.complaints) > 0 ||
		    strcmp(text, "[]") == 0);
	complaints_take(&complaints, nodeid, &message.status);
	json_decref(message.storage);
}

static void check_finds(const char *node, const char *object)
{
	json_array_append_new(findings,
			      json_pack("{s:s, s:s, s:s, s:s*}", "code", "TAKEOVER_IN_DOUBT",
					"text", object, "object", object, "node", node));
}

/* As the comparison turns an error of `zcsmgr check` into a problem. */
static void check_fails(const char *node, const char *object)
{
	json_auto_t *finding = json_pack("{s:s, s:s, s:s, s:s}", "finding", "error", "text",
					 "no answer", "object", object, "node", node);

	json_array_append_new(findings, comparison_problem(finding));
}

/* The code of the first reason, or "ready". */
static void expect_answer(enum readiness_kind kind, const char *code)
{
	json_auto_t *answer = readiness_of_service(&situation, 0, kind);
	const json_t *first = json_array_get(json_object_get(answer, "reasons"), 0);

	assert_int_equal(field_true(answer, "ready"), first == NULL);
	assert_string_equal(first ? field_text(first, "code") : "ready", code);
}

static void expect(const char *failover, const char *switchover)
{
	expect_answer(READINESS_FAILOVER, failover);
	expect_answer(READINESS_SWITCHOVER, switchover);
}

static void expect_attention(const char *part)
{
	json_auto_t *lines = explain(&situation), *attention = explain_attention(lines);

	assert_non_null(strstr(field_text(json_array_get(attention, 0), "text"), part));
}

static void a_peer_that_reports_nothing_is_ready(void **state)
{
	(void)state;
	expect("ready", "ready");
	hear(BRAAVOS, "[]");
	expect("ready", "ready");
}

static void expect_version(unsigned node, const char *expected)
{
	json_auto_t *shown = json_object();
	const json_t *version;

	node_report_show(&situation, node, shown);
	version = json_object_get(shown, "version");
	assert_string_equal(json_is_null(version) ? "unknown" : json_string_value(version),
			    expected);
}

static void a_peer_has_the_version_that_it_reports(void **state)
{
	json_auto_t *own = node_report_build(&situation);

	(void)state;
	status.nodes[1].protocol = 6;
	expect_version(0, ZCSMGR_VERSION);
	expect_version(1, "unknown");
	complaints_take(&complaints, BRAAVOS, &(struct peer_status){.report = own});
	expect_version(1, ZCSMGR_VERSION);
	hear(BRAAVOS, "[{\"report\":{\"version\":7}}]");
	expect_version(1, "unknown");
	hear(BRAAVOS, "[{\"report\":{\"version\":\"0.3.0\"}}]");
	expect_version(1, "0.3.0");
	status.nodes[1].protocol = 5; /* it was downgraded */
	expect_version(1, "0.1.0");
	status.nodes[1].present = false;
	expect_version(1, "unknown");
}

static void what_counts_is_whether_the_standby_can_fence_the_active_node(void **state)
{
	(void)state;
	agents[1] = REASON_AGENT_FAILS; /* astapor cannot fence braavos */
	expect("ready", "ready");
	agents[1] = REASON_NONE;
	hear(BRAAVOS, "[{\"report\":{\"cannot_fence\":[1]}}]");
	expect("WHY_CANNOT_FENCE", "ready");
	expect_attention("braavos cannot fence astapor");
}

static void the_standby_judges_itself_by_the_same_rule(void **state)
{
	(void)state;
	zimbra->holder = zimbra->why[0].node = BRAAVOS;
	agents[1] = REASON_AGENT_DEGRADED;
	expect("ready", "ready");
	agents[1] = REASON_AGENT_MISTAKEN;
	expect("WHY_CANNOT_FENCE", "ready");
	strcpy(facts.state_directory, "Read-only file system");
	expect("WHY_STATE_DIRECTORY", "WHY_STATE_DIRECTORY");
}

static void a_watchdog_replaces_the_fence_device_only_with_a_third_vote(void **state)
{
	(void)state;
	hear(BRAAVOS, "[{\"report\":{\"cannot_fence\":[1]}}]");
	status.nodes[0].watchdog_ms = 5000;
	expect("WHY_CANNOT_FENCE", "ready");
	settings.two_node = false;
	expect("ready", "ready");
	settings.doubted = 1U << 1;
	expect("WHY_CANNOT_FENCE", "ready");
	settings.doubted = 0;
	situation.redundancy = &no_vote_for_braavos;
	expect("WHY_DEVICE_LOST", "ready");
	status.mode = MODE_THIRD_VOTE;
	config.fencing_count = 0;
	settings.doubted = 1U << 1;
	expect("WHY_QUORUM_UNSAFE", "ready");
	status.nodes[0].watchdog_ms = 0;
	expect("WHY_UNARMED", "ready");
	status.mode = MODE_MANUAL;
	expect("WHY_NO_FENCING", "ready");
}

static void what_the_core_holds_against_the_standby_counts(void **state)
{
	static const struct {
		enum reason_code code;
		const char *name;
	} obstacles[] = {
		{REASON_WHY_CARRIER, "WHY_CARRIER"}, {REASON_WHY_STORE, "WHY_STORE"},
		{REASON_WHY_BARRED, "WHY_BARRED"},   {REASON_WHY_STANDBY, "WHY_STANDBY"},
		{REASON_WHY_CONFIG, "WHY_CONFIG"},   {REASON_WHY_PROBING, "WHY_PROBING"},
		{REASON_WHY_FAILURES, "ready"},
	};

	(void)state;
	because(REASON_NONE, BRAAVOS);
	for (unsigned i = 0; i < sizeof(obstacles) / sizeof(obstacles[0]); i++) {
		zimbra->why[1].code = obstacles[i].code;
		expect(obstacles[i].name, obstacles[i].name);
	}
}

static void the_replica_must_be_connected_and_current(void **state)
{
	(void)state;
	zimbra->storage[0].link = STORAGE_CONNECTING;
	expect("WHY_UNLINKED", "WHY_UNLINKED");
	zimbra->current[1] = false;
	expect("WHY_NOT_CURRENT", "WHY_NOT_CURRENT");
	zimbra->storage[1].disk = STORAGE_INCONSISTENT;
	zimbra->storage[1].syncing = true;
	expect("WHY_RESYNC", "WHY_RESYNC");
	status.nodes[1].present = false;
	expect("WHY_MISSING", "WHY_MISSING");
}

static void the_service_must_be_active_and_managed(void **state)
{
	(void)state;
	config.services[0].node_count = 1;
	expect("WHY_ONLY_NODE", "WHY_ONLY_NODE");
	zimbra->until = 1;
	expect("WHY_UNTIL", "WHY_UNTIL");
	zimbra->phase = PHASE_STARTING;
	expect("WHY_NOT_ACTIVE", "WHY_NOT_ACTIVE");
	zimbra->maintenance = true;
	expect("WHY_MAINTENANCE", "WHY_MAINTENANCE");
}

static void a_witness_needs_only_its_vote(void **state)
{
	(void)state;
	add_node("volantis");
	config.services[0].node_count = 2;
	status.nodes[2].present = status.nodes[2].heard = false;
	expect("ready", "ready");
	status.nodes[2].member = false;
	expect("WHY_VOTE_MISSING", "ready");
	status.quorate = false;
	expect("WHY_NO_QUORUM", "WHY_NO_QUORUM");
}

static void findings_count_only_where_they_apply(void **state)
{
	(void)state;
	check_finds("astapor", "zimbra/filesystem");
	check_finds("braavos", "zimbra2/filesystem");
	check_fails("braavos", "fencing braavos");
	check_fails("braavos", "fencing astapor, agent 1 of 2");
	expect("ready", "ready");
	check_fails("braavos", "fencing astapor");
	expect("TAKEOVER_IN_DOUBT", "ready");
	check_finds(NULL, "ids of user zimbra");
	expect("TAKEOVER_IN_DOUBT", "TAKEOVER_IN_DOUBT");
}

static void leftovers_and_the_state_directory_of_the_standby_count(void **state)
{
	(void)state;
	hear(BRAAVOS, "[{\"service\":\"zimbra\",\"level\":\"warning\",\"text\":\"x\",\"code\":"
		      "\"WHY_LEFTOVER\"}]");
	expect("WHY_LEFTOVER", "WHY_LEFTOVER");
	hear(BRAAVOS, "[{\"report\":{\"state_directory\":\"Read-only file system\"}}]");
	expect("WHY_STATE_DIRECTORY", "WHY_STATE_DIRECTORY");
	expect_attention("braavos cannot start services");
}

/* ---- commands -------------------------------------------------------------------------------- */

static char refusal[1024];
static uint32_t chosen;

static enum reason_code run_command(enum core_verb verb, uint32_t nodeid, bool force)
{
	struct core_command command = {.verb = verb, .nodeid = nodeid, .force = force};
	enum reason_code code = readiness_refusal(&situation, &command, refusal, sizeof(refusal));

	chosen = command.nodeid;
	return code;
}

static void a_service_is_not_stopped_for_a_node_that_cannot_start_it(void **state)
{
	(void)state;
	assert_int_equal(run_command(CORE_VERB_MOVE, BRAAVOS, false), REASON_NONE);
	check_finds("braavos", "zimbra/filesystem");
	assert_int_equal(run_command(CORE_VERB_MOVE, BRAAVOS, false), REASON_REFUSED_NOT_ELIGIBLE);
	assert_non_null(strstr(refusal, "run `zcsmgr check` again, or add --force"));
	assert_int_equal(run_command(CORE_VERB_MOVE, 0, false), REASON_REFUSED_NO_OTHER);
	assert_int_equal(run_command(CORE_VERB_STANDBY, ASTAPOR, false), REASON_REFUSED_LAST);
	assert_int_equal(run_command(CORE_VERB_STANDBY, BRAAVOS, false), REASON_NONE);
	assert_int_equal(run_command(CORE_VERB_MOVE, BRAAVOS, true), REASON_NONE);
	assert_int_equal(run_command(CORE_VERB_STANDBY, ASTAPOR, true), REASON_NONE);
}

static void check_finds_risk(const char *object, bool stops_all_nodes)
{
	check_finds(NULL, object);
	json_object_set_new(json_array_get(findings, json_array_size(findings) - 1),
			    "stops_all_nodes", json_boolean(stops_all_nodes));
}

static void a_risk_to_the_data_applies_to_every_standby_of_that_service(void **state)
{
	(void)state;
	check_finds_risk("zimbra/zimbra", false);
	check_finds_risk("zimbra2/zimbra", true);
	expect("ready", "ready");
	assert_int_equal(run_command(CORE_VERB_MOVE, BRAAVOS, false), REASON_NONE);
	check_finds_risk("zimbra/zimbra", true);
	expect("TAKEOVER_IN_DOUBT", "TAKEOVER_IN_DOUBT");
	assert_int_equal(run_command(CORE_VERB_MOVE, BRAAVOS, false), REASON_REFUSED_NOT_ELIGIBLE);
}

static void a_move_goes_to_the_standby_that_is_ready(void **state)
{
	(void)state;
	add_node("volantis");
	check_finds("braavos", "zimbra/filesystem");
	expect("ready", "ready");
	assert_int_equal(run_command(CORE_VERB_MOVE, 0, false), REASON_NONE);
	assert_int_equal(chosen, VOLANTIS);
}

static void expect_fence_device(unsigned node, const char *expected)
{
	json_auto_t *state = redundancy_fence_device(&situation, node);

	assert_string_equal(json_is_null(state) ? "not tested" : json_string_value(state),
			    expected);
}

static void a_fence_device_is_good_only_after_another_node_has_tested_it(void **state)
{
	double answered[CORE_NODES] = {1000, 0};

	(void)state;
	situation.agents_answered = answered;
	hear(BRAAVOS, "[{\"report\":{\"cannot_fence\":[]}}]"); /* as an older daemon does */
	expect_fence_device(0, "not tested");
	expect_fence_device(1, "not tested");
	answered[1] = 1000;
	expect_fence_device(1, "answers");
	hear(BRAAVOS, "[{\"report\":{\"can_fence\":[1]}}]");
	expect_fence_device(0, "answers");
	hear(BRAAVOS, "[{\"report\":{\"cannot_fence\":[1]}}]");
	expect_fence_device(0, "fails");
	config.fencing_count = 0;
	expect_fence_device(0, "none");
}

static void an_answer_has_a_time_and_ends_with_a_failed_query(void **state)
{
	double answered[CORE_NODES] = {3000, 1000};

	(void)state;
	situation.agents_answered = answered;
	assert_true(node_report_answer_time(&situation, 0) == 0); /* no node fences itself */
	hear(BRAAVOS, "[{\"report\":{\"can_fence\":[1],\"answered\":{\"astapor\":2000.5}}}]");
	assert_true(node_report_answer_time(&situation, 0) == 2000.5);
	assert_true(node_report_answer_time(&situation, 1) == 1000);
	facts_fence(&facts, BRAAVOS, false, "no route to host");
	expect_fence_device(1, "fails");
	assert_true(node_report_answer_time(&situation, 1) == 0);
	answered[1] = facts_fence_of(&facts, BRAAVOS)->failed_time + 1;
	expect_fence_device(1, "answers");
}

static void a_fenced_node_has_the_error_of_its_power_on(void **state)
{
	json_auto_t *lines = NULL;

	(void)state;
	status.nodes[1] =
		(struct core_node_status){.nodeid = BRAAVOS, .fenced = true, .same_config = true};
	facts_fence(&facts, BRAAVOS, false, "no route to host");
	lines = explain(&situation);
	assert_string_equal(
		field_text(json_array_get(lines, 0), "text"),
		"braavos is offline: it was fenced; then its fence agent failed: no route to host");
}

static size_t count_redundancy_warnings(void)
{
	json_auto_t *lines = json_array();

	redundancy_explain(&situation, lines);
	return json_array_size(lines);
}

static void votes_and_links_are_unknown_when_the_measurement_is_out_of_date(void **state)
{
	(void)state;
	situation.redundancy = &no_vote_for_braavos;
	assert_int_equal(count_redundancy_warnings(), 2);
	status.nodes[1].member = false;
	assert_int_equal(count_redundancy_warnings(), 0);
	assert_true(json_is_null(redundancy_links(&situation, 1)));
	status.nodes[0].silent = true;
	assert_true(json_is_null(redundancy_votes(&situation)));
}

/* The codes of the lines that warn of self-fencing, each followed by a space. */
static void expect_self_fence_warnings(const char *expected)
{
	json_auto_t *lines = explain(&situation);
	char codes[128] = "";
	const json_t *line;
	size_t i;

	json_array_foreach(lines, i, line) {
		if (strstr(field_text(line, "text"), ". If another vote is lost, astapor may "
						     "self-fence when its lease ends"))
			text_append(codes, sizeof(codes), "%s ", field_text(line, "code"));
	}
	assert_string_equal(codes, expected);
}

static void given_two_of_three_votes(struct cluster_redundancy *votes, enum cluster_device device)
{
	*votes = (struct cluster_redundancy){.known = true,
					     .votes = 2,
					     .expected_votes = 3,
					     .needed_votes = 2,
					     .device_count = 2,
					     .devices = {{ASTAPOR, device}, {BRAAVOS, device}}};
	situation.redundancy = votes;
	settings.two_node = false;
	status.leased = true;
}

static void without_the_quorum_device_the_next_lost_vote_may_end_the_lease(void **state)
{
	struct cluster_redundancy votes;

	(void)state;
	given_two_of_three_votes(&votes, CLUSTER_DEVICE_LOST);
	expect_self_fence_warnings("WHY_DEVICE_LOST ");
	votes.votes = 3; /* one is to spare */
	expect_self_fence_warnings("");
	votes.votes = 2;
	status.leased = false; /* no watchdog */
	expect_self_fence_warnings("");
}

static void without_the_standby_the_next_lost_vote_may_end_the_lease(void **state)
{
	struct cluster_redundancy votes;

	(void)state;
	given_two_of_three_votes(&votes, CLUSTER_DEVICE_VOTES);
	status.nodes[1].member = status.nodes[1].present = false;
	expect_self_fence_warnings("WHY_OUT ");
	zimbra->maintenance = true;
	expect_self_fence_warnings("");
	zimbra->maintenance = false;
	zimbra->storage[0].link = STORAGE_CONNECTING; /* it has the only usable replica */
	expect_self_fence_warnings("");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_peer_that_reports_nothing_is_ready),
		TEST(a_peer_has_the_version_that_it_reports),
		TEST(what_counts_is_whether_the_standby_can_fence_the_active_node),
		TEST(the_standby_judges_itself_by_the_same_rule),
		TEST(a_watchdog_replaces_the_fence_device_only_with_a_third_vote),
		TEST(what_the_core_holds_against_the_standby_counts),
		TEST(the_replica_must_be_connected_and_current),
		TEST(the_service_must_be_active_and_managed),
		TEST(a_witness_needs_only_its_vote),
		TEST(findings_count_only_where_they_apply),
		TEST(leftovers_and_the_state_directory_of_the_standby_count),
		TEST(a_service_is_not_stopped_for_a_node_that_cannot_start_it),
		TEST(a_risk_to_the_data_applies_to_every_standby_of_that_service),
		TEST(a_move_goes_to_the_standby_that_is_ready),
		TEST(an_answer_has_a_time_and_ends_with_a_failed_query),
		TEST(a_fenced_node_has_the_error_of_its_power_on),
		TEST(a_fence_device_is_good_only_after_another_node_has_tested_it),
		TEST(votes_and_links_are_unknown_when_the_measurement_is_out_of_date),
		TEST(without_the_quorum_device_the_next_lost_vote_may_end_the_lease),
		TEST(without_the_standby_the_next_lost_vote_may_end_the_lease),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
