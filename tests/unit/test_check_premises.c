/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Settings of Corosync that the lab's pair cannot run with. See also test_corosync_reload.py. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "check_subjects.h"
#include "field.h"

static struct check three_nodes(void)
{
	return (struct check){.node = "astapor",
			      .json = true,
			      .out = stdout,
			      .corosync = {.node_count = 3,
					   .nodes = {{.votes = 1}, {.votes = 1}, {.votes = 1}},
					   .expected_votes = 3,
					   .needed_votes = 2}};
}

/* text NULL: there is no finding. */
static void expect(struct check *check, const char *text)
{
	json_auto_t *findings = check->findings = json_array();

	check_premises(check);
	assert_int_equal(json_array_size(findings), text != NULL);
	if (!text)
		return;
	assert_non_null(strstr(field_text(json_array_get(findings, 0), "text"), text));
	assert_string_equal(field_text(json_array_get(findings, 0), "risk"), "proof");
}

static void quorum_must_need_a_majority_now_and_after_a_boot(void **state)
{
	struct check check = three_nodes();

	(void)state;
	expect(&check, NULL);
	check.corosync.needed_votes = 1;
	expect(&check, "1 of the nodes' 3 votes give astapor quorum");
	check = three_nodes();
	check.corosync.expected_votes = 1;
	expect(&check, "1 of the nodes' 3 votes give astapor quorum");
	check.corosync.two_node = true;
	expect(&check, NULL);
}

static void last_man_standing_needs_wait_for_all(void **state)
{
	struct check check = three_nodes();

	(void)state;
	check.corosync.last_man_standing = true;
	check.corosync.needed_votes = 1;
	expect(&check, "without wait_for_all");
	check.corosync.wait_for_all = true;
	expect(&check, NULL);
}

static void the_client_must_be_observable_and_vote_for_one_side(void **state)
{
	struct check check = three_nodes();

	(void)state;
	check.corosync.qdevice = true;
	check.corosync.device = CLUSTER_DEVICE_STOPPED;
	expect(&check, NULL);
	check.corosync.device = CLUSTER_DEVICE_VOTES;
	expect(&check, "cannot find out which server");
	check.qdevice = (struct cluster_qdevice){.pid = 1, .server = "x", .algorithm = "Test"};
	expect(&check, "uses the algorithm Test");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(quorum_must_need_a_majority_now_and_after_a_boot),
		cmocka_unit_test(last_man_standing_needs_wait_for_all),
		cmocka_unit_test(the_client_must_be_observable_and_vote_for_one_side),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
