/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which leases count while Corosync's settings are unsafe or differ.
   tests/lab/cases/test_dangers.py has the real Corosync. */
#include "played_daemon.h"

#define FAULT                                                                                      \
	"\"quorum_faults\":[{\"finding\":\"warning\",\"object\":\"corosync\",\"text\":\"unsafe\"," \
	"\"risk\":\"proof\"}]"

enum { BRAAVOS = 1 << 1 };

static const char on_both[] =
	"services = ( { name = \"zimbra\"; nodes = [ \"astapor\", \"braavos\" ];\n"
	"  stack = ( { type = \"filesystem\"; device = \"/dev/sdz1\"; directory = \"/srv\";\n"
	"              fstype = \"ext4\"; } ); } );\n";

static void report(uint32_t nodeid, const char *fields)
{
	char text[256];

	snprintf(text, sizeof(text), "ZCST[{\"report\":{%s}}]", fields);
	corosync_tell(nodeid, text, strlen(text));
}

/* Corosync reports quorum for the first `count` nodes. */
static void form_ring(unsigned count)
{
	const struct cluster_member members[] = {{1, corosync.info.local_pid, 0}, {2, 4711, 0}};
	const struct cluster_ring ring = {.nodeid = 1, .seq = ++corosync.ring};
	const uint32_t nodeids[] = {1, 2};

	corosync.callbacks->members(corosync.data, members, count, &members[1], 2 - count, NULL, 0);
	corosync.callbacks->ring(corosync.data, ring, nodeids, count);
	corosync.callbacks->quorum(corosync.data, true, false, ring);
}

static void count_votes(uint32_t votes, uint32_t needed)
{
	corosync.callbacks->counting(
		corosync.data, &(struct cluster_quorum){.votes = votes, .needed_votes = needed});
}

static uint32_t doubted(void)
{
	return daemon_->context.settings.doubted;
}

static bool is_quorate(void)
{
	struct core_status status;

	core_status(daemon_->context.core, loop_now_ms(), &status);
	return status.quorate;
}

static int set_up_pair(void **state)
{
	set_up(state);
	write_config(on_both);
	corosync.info.nodes[0].votes = corosync.info.nodes[1].votes = 1;
	corosync.info.expected_votes = 2;
	begin();
	corosync_connect();
	form_ring(2);
	count_votes(2, 2);
	report(1, "");
	return 0;
}

static void a_fault_or_a_difference_of_the_peer_outlasts_its_absence(void **state)
{
	(void)state;
	report(2, "\"version\":\"0.6.0\"");
	assert_int_equal(doubted(), 0);
	report(2, "\"premises\":{\"token\":3000}");
	assert_int_equal(doubted(), BRAAVOS);
	assert_true(attention_has("token is 1000 on astapor, but 3000 on braavos"));
	report(2, "\"premises\":{\"token\":1000}");
	assert_int_equal(doubted(), 0);
	assert_false(attention_has("token is"));
	report(2, FAULT);
	form_ring(1);
	count_votes(1, 2);
	assert_int_equal(doubted(), BRAAVOS);
	form_ring(2);
	report(2, "");
	assert_int_equal(doubted(), 0);
}

static void a_fault_that_the_peer_knows_of_costs_no_quorum(void **state)
{
	(void)state;
	count_votes(2, 1);
	assert_true(attention_has("1 of the nodes' 2 votes give astapor quorum"));
	assert_null(detail_of("TAKEOVER_IN_DOUBT")); /* it may be the middle of a reload */
	report(1, FAULT);
	form_ring(1);
	count_votes(1, 1);
	assert_true(is_quorate());
	assert_int_equal(doubted(), BRAAVOS);

	/* The peer may have had quorum until now. */
	count_votes(1, 2);
	assert_false(attention_has("votes give astapor quorum"));
	assert_int_equal(doubted(), BRAAVOS);
}

static void a_fault_behind_a_partition_gives_no_quorum(void **state)
{
	(void)state;
	form_ring(1);
	count_votes(1, 1);
	report(1, FAULT);
	assert_false(is_quorate());
	form_ring(2);
	assert_true(is_quorate());
}

static void an_unsafe_algorithm_is_a_fault(void **state)
{
	(void)state;
	corosync.info.qdevice = true;
	corosync.callbacks->reloaded(corosync.data, &corosync.info);
	corosync.callbacks->qdevice(corosync.data,
				    &(struct cluster_qdevice){.pid = 1, .algorithm = "Test"});
	assert_int_equal(doubted(), BRAAVOS);
	assert_true(attention_has("uses the algorithm Test"));
	corosync.callbacks->qdevice(corosync.data,
				    &(struct cluster_qdevice){.pid = 2, .algorithm = "LMS"});
	assert_int_equal(doubted(), 0);
}

static void a_reload_to_two_node_is_no_fault_while_it_is_being_read(void **state)
{
	(void)state;
	corosync.callbacks->counting(
		corosync.data,
		&(struct cluster_quorum){.votes = 2, .needed_votes = 1, .two_node = true});
	assert_int_equal(doubted(), 0);
}

#define PAIR_TEST(name) cmocka_unit_test_setup_teardown(name, set_up_pair, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		PAIR_TEST(a_fault_or_a_difference_of_the_peer_outlasts_its_absence),
		PAIR_TEST(a_fault_that_the_peer_knows_of_costs_no_quorum),
		PAIR_TEST(a_fault_behind_a_partition_gives_no_quorum),
		PAIR_TEST(an_unsafe_algorithm_is_a_fault),
		PAIR_TEST(a_reload_to_two_node_is_no_fault_while_it_is_being_read),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
