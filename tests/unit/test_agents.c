/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a daemon asks the fence agents for the status of their nodes, and what it makes of that. */
#include "played_daemon.h"

#include <sys/stat.h>

#include "agents.h"
#include "process.h"

enum { ASTAPOR, BRAAVOS };

/* The second service names braavos, which is absent. */
static const char with_agents[] =
	"services = ( { name = \"zimbra\"; nodes = [ \"astapor\" ];\n"
	"  stack = ( { type = \"filesystem\"; device = \"/dev/sdz1\"; directory = "
	"\"/opt/zimbra\";\n"
	"              fstype = \"ext4\"; } ); },\n"
	"  { name = \"archive\"; nodes = [ \"braavos\" ];\n"
	"  stack = ( { type = \"filesystem\"; device = \"/dev/sdz2\"; directory = \"/srv\";\n"
	"              fstype = \"ext4\"; } ); } );\n"
	"fencing = ( { node = \"astapor\"; agent = \"fence_a\"; },\n"
	"            { node = \"braavos\"; agent = \"fence_b\"; } );\n";

static bool are_asked(void *data)
{
	return played.calling && daemon_->agents.asked == *(unsigned *)data;
}

/* Waits until the agent of that node is asked, and has it answer. */
static void answer(unsigned node, enum outcome outcome, const char *text)
{
	if (!loop_until(daemon_->context.loop, are_asked, &node, WAIT_MS))
		fail_msg("the agent of node %u was not asked", node);
	played.calling = false;
	played.caller->done(played.data, played.call, outcome, text);
}

static void begin_at_rest(void)
{
	write_config(with_agents);
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
	pass(1200);
	assert_false(played.calling); /* the other service still waits for something */
	send_request(json_pack("{s:s, s:s}", "verb", "stop", "service", "archive"));
	json_decref(next_line()); /* it is under way: nobody waits until braavos has heard of it */
	control_close(control);
	control = NULL;
}

static uint64_t next_in_minutes(void)
{
	return (daemon_->agents.next_ms - loop_now_ms() + 30000) / 60000;
}

static void all_are_asked_hourly(void **state)
{
	(void)state;
	begin_at_rest();
	answer(ASTAPOR, OUTCOME_UP, "");
	answer(BRAAVOS, OUTCOME_DOWN, "");
	assert_int_equal(next_in_minutes(), 60);
	assert_false(attention_has("fence agent"));
	assert_null(detail_of("AGENT_WORKS"));
}

static void one_that_fails_is_told_until_it_works(void **state)
{
	(void)state;
	begin_at_rest();
	answer(ASTAPOR, OUTCOME_FAILED, "unreachable from here");
	answer(BRAAVOS, OUTCOME_UP, "");
	assert_int_equal(next_in_minutes(), 60); /* its own host need not reach it */

	daemon_->agents.next_ms = 0;
	answer(ASTAPOR, OUTCOME_UP, "");
	answer(BRAAVOS, OUTCOME_FAILED, "fence_b: no route to host");
	assert_int_equal(next_in_minutes(), 5);
	assert_true(attention_has("the fence agent for braavos does not respond"));
	assert_string_equal(detail_of("AGENT_FAILS"), "fence_b: no route to host");

	daemon_->agents.next_ms = 0;
	answer(ASTAPOR, OUTCOME_UP, "");
	answer(BRAAVOS, OUTCOME_UP, "");
	assert_false(attention_has("fence agent"));
	assert_non_null(detail_of("AGENT_WORKS"));
}

static void one_that_failed_is_asked_again_when_a_node_joins(void **state)
{
	(void)state;
	begin_at_rest();
	answer(ASTAPOR, OUTCOME_UP, "");
	answer(BRAAVOS, OUTCOME_FAILED, "fence_b: no route to host");
	comparison_joined(&daemon_->comparison);
	answer(ASTAPOR, OUTCOME_UP, "");
	answer(BRAAVOS, OUTCOME_UP, "");
	assert_false(attention_has("fence agent"));
}

static void one_that_asks_about_another_machine_is_told(void **state)
{
	(void)state;
	begin_at_rest();
	answer(ASTAPOR, OUTCOME_DOWN, "");
	assert_false(attention_has("fence agent")); /* corosync may not have noticed yet */
	daemon_->agents.next_ms = 0;
	answer(ASTAPOR, OUTCOME_DOWN, "");
	assert_true(attention_has("reports astapor as powered off"));
	assert_non_null(detail_of("AGENT_MISTAKEN"));
}

static void a_node_that_has_just_gone_off_is_no_mistake(void **state)
{
	(void)state;
	begin_at_rest();
	answer(ASTAPOR, OUTCOME_DOWN, "");
	daemon_->agents.next_ms = 0;
	answer(ASTAPOR, OUTCOME_UP, "");
	answer(BRAAVOS, OUTCOME_DOWN, "");
	assert_null(detail_of("AGENT_MISTAKEN"));
	assert_int_equal(next_in_minutes(), 60);
}

static void one_that_cannot_be_killed_is_told_and_blocks_nothing(void **state)
{
	uint64_t id;

	(void)state;
	begin_at_rest();
	answer(ASTAPOR, OUTCOME_UP, "");
	answer(BRAAVOS, OUTCOME_STUCK, "it cannot be killed");
	assert_true(attention_has("the fence agent for braavos does not respond"));
	id = daemon_->agents.id;
	assert_true(id != 0);
	played.caller->done(played.data, id, OUTCOME_TIMEOUT, "");
	assert_int_equal(next_in_minutes(), 5);
}

static void it_gives_way_to_a_fencing_and_begins_again(void **state)
{
	unsigned first = ASTAPOR;
	uint64_t given_up;

	(void)state;
	begin_at_rest();
	assert_true(loop_until(daemon_->context.loop, are_asked, &first, WAIT_MS));
	given_up = played.call;
	agents_retest(&daemon_->agents);
	assert_int_equal(played.cancelled, given_up);
	played.caller->done(played.data, given_up, OUTCOME_TIMEOUT, "killed");
	played.calling = false;
	answer(ASTAPOR, OUTCOME_UP, "");
	assert_null(detail_of("AGENT_FAILS"));
}

static bool is_fencing(void *id)
{
	for (unsigned i = 0; i < RESOURCES_ACTIONS; i++)
		if (daemon_->resources.actions[i].id != 0 && daemon_->resources.actions[i].fence)
			*(uint64_t *)id = daemon_->resources.actions[i].id;
	return *(uint64_t *)id != 0;
}

/* If one of two power supplies was switched off and the other was not, the node runs on. */
static void all_are_asked_again_after_a_fencing(void **state)
{
	uint64_t id = 0;

	(void)state;
	begin_at_rest();
	answer(ASTAPOR, OUTCOME_UP, "");
	answer(BRAAVOS, OUTCOME_UP, "");
	assert_int_equal(next_in_minutes(), 60);
	send_request(json_pack("{s:s, s:s}", "verb", "fence", "node", "braavos"));
	assert_true(loop_until(daemon_->context.loop, is_fencing, &id, WAIT_MS));
	pass(50);
	assert_false(played.calling); /* not while it is under way */
	played.caller->done(played.data, id, OUTCOME_FAILED, "left: off; right: no route to host");
	answer(ASTAPOR, OUTCOME_UP, "");
	answer(BRAAVOS, OUTCOME_UP, "");
}

static void write_agent(const char *name, int status)
{
	folder_write(folder, name, 0700, "#!/bin/sh\necho %s says off\nexit %d\n", name, status);
}

/* Starts a daemon, and returns what its check of astapor's agents really finds. */
static struct process_record check_of_astapor(enum outcome played_outcome)
{
	struct process_record record;
	int ends[2];

	assert_int_equal(socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends), 0);
	played.call_fd = ends[0];
	begin();
	corosync_connect();
	answer(ASTAPOR, played_outcome, "");
	do
		assert_true(recv(ends[1], &record, sizeof(record), MSG_DONTWAIT) > 0);
	while (record.kind != PROCESS_OUTCOME);
	close(ends[0]);
	close(ends[1]);
	return record;
}

static void a_power_supply_that_is_off_is_found_though_another_agent_fails(void **state)
{
	struct process_record record;
	char text[1024];

	(void)state;
	write_agent("left", 1);
	write_agent("right", 2);
	snprintf(text, sizeof(text),
		 "%sfencing = ( { node = \"astapor\"; agent = \"%s/left\"; },\n"
		 "            { node = \"astapor\"; agent = \"%s/right\"; } );\n",
		 one_service, folder, folder);
	write_config(text);
	record = check_of_astapor(OUTCOME_DOWN);
	assert_int_equal(record.value, OUTCOME_DOWN);
	assert_non_null(strstr(record.text, "right: astapor is off"));
}

static enum outcome outcome_with_levels(unsigned level_of_the_good_one)
{
	struct process_record record;
	char text[1024];

	memset(&played, 0, sizeof(played));
	write_agent("bmc", 1);
	write_agent("pdu", 0);
	snprintf(text, sizeof(text),
		 "%sfencing = ( { node = \"astapor\"; agent = \"%s/bmc\"; },\n"
		 "            { node = \"astapor\"; agent = \"%s/pdu\"; level = %u; } );\n",
		 one_service, folder, folder, level_of_the_good_one);
	write_config(text);
	record = check_of_astapor(OUTCOME_UP);
	end();
	return (enum outcome)record.value;
}

static void a_node_can_be_fenced_while_one_level_works(void **state)
{
	(void)state;
	assert_int_equal(outcome_with_levels(1), OUTCOME_FAILED);
	assert_int_equal(outcome_with_levels(2), OUTCOME_PARTIAL);
}

/* ---- guests --------------------------------------------------------------------------------- */

static void write_guest_config(const char *before, const char *settings)
{
	char text[1024];

	snprintf(text, sizeof(text),
		 "%sfencing = ( %s{ node = \"astapor\"; agent = \"fence_virsh\";\n"
		 "              options = { %s }; } );\n",
		 one_service, before, settings);
	write_config(text);
}

/* line: the agents that report on, and off. */
static void report(const char *line, enum outcome outcome)
{
	unsigned first = ASTAPOR;

	daemon_->agents.next_ms = 0;
	assert_true(loop_until(daemon_->context.loop, are_asked, &first, WAIT_MS));
	played.caller->line(played.data, played.call, line);
	answer(ASTAPOR, outcome, "");
}

static uint64_t marked(enum agent_mark mark)
{
	return daemon_->fence_memory.known.marked[mark];
}

static void begin_with_a_mistaken_agent(void)
{
	write_guest_config("", "ip = \"kvm1\"; password = \"old\";");
	begin();
	corosync_connect();
	report("0 1", OUTCOME_DOWN);
	assert_int_equal(marked(MARK_MISTAKEN), 0); /* it may have just lost power */
	report("0 1", OUTCOME_DOWN);
	assert_int_equal(marked(MARK_MISTAKEN), 1);
}

static void restart(void)
{
	end();
	memset(&played, 0, sizeof(played));
	begin();
	corosync_connect();
}

static void a_mistake_is_remembered_across_a_restart_until_the_agent_reports_on(void **state)
{
	(void)state;
	begin_with_a_mistaken_agent();
	assert_int_equal(next_in_minutes(), 2);
	restart();
	report("0 0", OUTCOME_FAILED);
	assert_int_equal(marked(MARK_MISTAKEN), 1);
	report("1 0", OUTCOME_UP);
	assert_int_equal(marked(MARK_MISTAKEN), 0);
	restart();
	assert_int_equal(marked(MARK_MISTAKEN), 0);
}

static bool has_agents(void *count)
{
	return daemon_->context.config->fencing_count == *(unsigned *)count;
}

static void reload_agents(unsigned count)
{
	send_request(json_pack("{s:s}", "verb", "reload"));
	assert_true(loop_until(daemon_->context.loop, has_agents, &count, WAIT_MS));
}

static void a_reload_forgets_a_mistake_only_if_the_entry_names_another_device(void **state)
{
	(void)state;
	begin_with_a_mistaken_agent();
	wait_for_phase(PHASE_ACTIVE);
	write_guest_config("{ node = \"astapor\"; agent = \"fence_apc\"; level = 2; },",
			   "login_timeout = 9; password = \"new\"; ip = \"kvm1\";");
	reload_agents(2);
	assert_int_equal(marked(MARK_MISTAKEN), 2);
	write_guest_config("", "ip = \"kvm2\";");
	reload_agents(1);
	assert_int_equal(marked(MARK_MISTAKEN), 0);
}

static void the_marks_of_a_loss_end_when_the_node_is_back(void **state)
{
	(void)state;
	begin_with_a_mistaken_agent();
	wait_for_phase(PHASE_ACTIVE);
	fence_memory_set(&daemon_->fence_memory, MARK_CONTRADICTED, 1, true);
	fence_memory_set(&daemon_->fence_memory, MARK_POWERED_OFF, 1, true);
	report("1 0", OUTCOME_UP);
	assert_int_equal(marked(MARK_CONTRADICTED), 0);
	assert_int_equal(marked(MARK_POWERED_OFF), 1); /* the power-off may still act */
	daemon_->fence_memory.powered_off_ms -= 60000;
	report("1 0", OUTCOME_UP);
	assert_int_equal(marked(MARK_POWERED_OFF), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(all_are_asked_hourly),
		TEST(a_node_can_be_fenced_while_one_level_works),
		TEST(one_that_fails_is_told_until_it_works),
		TEST(one_that_failed_is_asked_again_when_a_node_joins),
		TEST(one_that_asks_about_another_machine_is_told),
		TEST(a_node_that_has_just_gone_off_is_no_mistake),
		TEST(one_that_cannot_be_killed_is_told_and_blocks_nothing),
		TEST(it_gives_way_to_a_fencing_and_begins_again),
		TEST(all_are_asked_again_after_a_fencing),
		TEST(a_power_supply_that_is_off_is_found_though_another_agent_fails),
		TEST(a_mistake_is_remembered_across_a_restart_until_the_agent_reports_on),
		TEST(a_reload_forgets_a_mistake_only_if_the_entry_names_another_device),
		TEST(the_marks_of_a_loss_end_when_the_node_is_back),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
