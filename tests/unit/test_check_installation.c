/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `zcsmgr check` says what an installation survives, and whether its gateway is of use. */
#include <string.h>

#include "check_subjects.h"
#include "clients_network.h"
#include "config_load.h"

#define DRBD "{ type = \"drbd\"; resource = \"r0\"; }"
#define VIP  "{ type = \"address\"; ip = \"10.77.0.100/24\"; interface = \"eth0\"; }"
#define DEVICE(node, agent, level)                                                                 \
	"{ node = \"" node "\"; agent = \"" agent "\"; level = " #level "; }"
#define BMC_LIST DEVICE("a", "fence_ipmilan", 1) "," DEVICE("b", "/usr/sbin/fence_ilo4", 1)
#define BMCS	 "fencing = (" BMC_LIST ");"
#define GATEWAY	 "gateway = \"10.77.0.9\";"

enum quorum { TWO_NODE, QUORUM_DEVICE };

static struct check check;
static char *said;

static void given(enum quorum quorum, const char *stack, const char *settings)
{
	struct config_error error;
	char text[1024];

	free(check.config);
	snprintf(
		text, sizeof(text),
		"services = ( { name = \"mail\"; nodes = [ \"a\", \"b\" ]; stack = ( %s ); } ); %s",
		stack, settings);
	check = (struct check){
		.config = config_parse("test.conf", text, strlen(text), "a", &error),
		.node = "a",
		.watchdog_works = true,
		.has_rtc = true,
		.corosync = {.node_count = 2,
			     .nodes = {{.nodeid = 1, .name = "a", .votes = 1},
				       {.nodeid = 2, .name = "b", .votes = 1}},
			     .token_ms = 1000,
			     .consensus_ms = 1200,
			     .two_node = quorum == TWO_NODE,
			     .qdevice = quorum == QUORUM_DEVICE,
			     .qdevice_ms = quorum == QUORUM_DEVICE ? 3000 : 0,
			     .qdevice_sync_ms = quorum == QUORUM_DEVICE ? 6000 : 0},
		.own_links = {2, {"10.77.0.1", "127.0.0.1"}},
		.peer_links = {2, {"127.0.0.2", "10.77.0.2"}},
	};
	if (!check.config)
		fail_msg("%s", error.text);
}

/* Returns the exit code. */
static int run(void (*subject)(struct check *check))
{
	size_t size;
	int code;

	free(said);
	check.out = open_memstream(&said, &size);
	check.findings = json_array();
	subject(&check);
	code = check_report_end(&check);
	fclose(check.out);
	json_decref(check.findings);
	return code;
}

static void expect(void (*subject)(struct check *check), int code, const char *text)
{
	if (run(subject) != code || !strstr(said, text))
		fail_msg("not exit code %d and '%s':\n%s", code, text, said);
}

/* ---- power loss ----------------------------------------------------------------------------- */

static void two_nodes_with_only_bmcs_get_a_warning_with_the_fixes(void **state)
{
	(void)state;
	given(TWO_NODE, DRBD, BMCS);
	expect(check_power_loss, CHECK_WARNINGS,
	       "power loss: only the BMC can fence a, b, and a BMC loses power together with its "
	       "server. In that case, if the active node lost power, failover waits for `zcsmgr "
	       "confirm-down`; if the standby did, DRBD suspends writes until you run that "
	       "command. To cover this, add a quorum device and a watchdog, or PDUs as fencing "
	       "level 2; to resume writes automatically, set continue_alone_after\n");
	given(TWO_NODE, DRBD, BMCS "watchdog = { };"); /* there is no lease without a majority */
	expect(check_power_loss, CHECK_WARNINGS, "suspends writes until you run that command");
	given(TWO_NODE, VIP, BMCS);
	expect(check_power_loss, CHECK_OK, "failover waits for `zcsmgr confirm-down`. To cover");
}

static void continue_alone_after_ends_the_warning_and_has_a_price(void **state)
{
	(void)state;
	given(TWO_NODE, DRBD, BMCS "continue_alone_after = 60;");
	expect(check_power_loss, CHECK_OK, "confirm-down` (with --accept-loss after 60 s)");
	given(TWO_NODE, DRBD, BMCS "continue_alone_after = 42;");
	expect(check_power_loss, CHECK_OK, "continue_alone_after: 42 s\n");
	check.has_rtc = false;
	expect(check_power_loss, CHECK_WARNINGS, "Give the machine an RTC");
	given(TWO_NODE, DRBD, BMCS "continue_alone_after = 41;");
	expect(check_power_loss, CHECK_WARNINGS, "so 42 s is used; set continue_alone_after = 42");
}

static void continue_alone_after_needs_two_node_agents_and_drbd(void **state)
{
	(void)state;
	given(QUORUM_DEVICE, DRBD, BMCS "watchdog = { }; continue_alone_after = 60;");
	expect(check_power_loss, CHECK_WARNINGS, "continue_alone_after: has no effect");
	given(TWO_NODE, DRBD, "continue_alone_after = 60;");
	expect(check_power_loss, CHECK_WARNINGS, "continue_alone_after: has no effect");
	given(TWO_NODE, VIP, BMCS "continue_alone_after = 60;");
	expect(check_power_loss, CHECK_WARNINGS, "no service has a DRBD resource");
}

static void watchdog_and_lease_must_outlast_stall_grace(void **state)
{
	(void)state;
	given(QUORUM_DEVICE, DRBD,
	      BMCS "stall_grace = 30; watchdog = { timeout = 45; lease = 45; };");
	expect(check_stalls, CHECK_OK, "gets 30 s to come back");
	given(QUORUM_DEVICE, DRBD,
	      BMCS "stall_grace = 30; watchdog = { timeout = 5; lease = 45; };");
	expect(check_stalls, CHECK_WARNINGS, "timeout to 32 or more");
	given(QUORUM_DEVICE, DRBD, BMCS "stall_grace = 30; watchdog = { timeout = 32; };");
	expect(check_stalls, CHECK_WARNINGS, "lease to 41 or more");
	given(TWO_NODE, DRBD, BMCS "stall_grace = 30; watchdog = { timeout = 32; };");
	expect(check_stalls, CHECK_OK, "gets 30 s to come back");
	given(TWO_NODE, DRBD, "stall_grace = 30;");
	expect(check_stalls, CHECK_WARNINGS, "has no effect");
}

static void the_longest_stall_and_outage_are_stated(void **state)
{
	(void)state;
	given(QUORUM_DEVICE, DRBD,
	      BMCS "stall_grace = 30; watchdog = { timeout = 35; lease = 45; };");
	expect(check_stalls, CHECK_OK, "a stall of 30 s, and at least 34 s without any network");
	given(QUORUM_DEVICE, DRBD, BMCS "watchdog = { timeout = 5; };");
	expect(check_stalls, CHECK_OK, "a stall of 3 s, and at least 1 s without any network");
	given(QUORUM_DEVICE, DRBD, "watchdog = { timeout = 35; lease = 75; };");
	expect(check_stalls, CHECK_OK, "a stall of 33 s, and at least 64 s without any network");
	given(TWO_NODE, DRBD, BMCS);
	expect(check_stalls, CHECK_OK, "a stall of 21 s\n");
	given(TWO_NODE, DRBD, BMCS "gateway = \"192.0.2.1\";");
	expect(check_stalls, CHECK_OK, "a stall of 3 s\n");
}

static void times_shorter_than_those_of_setup_are_listed_without_a_warning(void **state)
{
	(void)state;
	given(QUORUM_DEVICE, VIP, BMCS "watchdog = { };");
	expect(check_stalls, CHECK_OK,
	       "set stall_grace to 30, the watchdog's timeout to 35, the watchdog's lease to 45, "
	       "each service's carrier_grace to 60\n");
	given(TWO_NODE, DRBD, BMCS "watchdog = { timeout = 35; };");
	expect(check_stalls, CHECK_OK, "set stall_grace to 30\n");
	given(QUORUM_DEVICE, DRBD, "watchdog = { timeout = 35; lease = 45; };");
	check.corosync.qdevice_sync_ms = 30000;
	expect(check_stalls, CHECK_OK, "set the watchdog's lease to 65\n");
	check.own_links.count = 1;
	expect(check_stalls, CHECK_OK, "set the watchdog's lease to 75\n");

	given(QUORUM_DEVICE, VIP,
	      BMCS "stall_grace = 30; watchdog = { timeout = 35; lease = 45; };");
	check.config->services[0].carrier_grace_ms = 60000;
	assert_int_equal(run(check_stalls), CHECK_OK);
	assert_null(strstr(said, "lacks"));
	check.own_links.count = 1;
	expect(check_stalls, CHECK_OK, "set the watchdog's lease to 150\n");
}

static void a_token_that_outlasts_the_watchdog_is_objected_to(void **state)
{
	(void)state;
	given(QUORUM_DEVICE, DRBD, BMCS "watchdog = { timeout = 5; };");
	check.corosync.token_ms = 10000;
	expect(check_stalls, CHECK_WARNINGS, "timeout to 12 or more");
}

static void pdus_count_only_as_a_level_of_their_own(void **state)
{
	(void)state;
	given(TWO_NODE, DRBD,
	      "fencing = (" BMC_LIST
	      "," DEVICE("a", "fence_apc", 2) "," DEVICE("b", "fence_apc", 2) ");");
	expect(check_power_loss, CHECK_OK, "as long as the node's fence devices still have power");
	given(TWO_NODE, DRBD,
	      "fencing = (" BMC_LIST
	      "," DEVICE("a", "fence_apc", 2) "," DEVICE("b", "fence_apc", 1) ");");
	expect(check_power_loss, CHECK_WARNINGS, "only the BMC can fence b, and");
}

static void a_quorum_device_helps_only_with_a_watchdog(void **state)
{
	(void)state;
	given(QUORUM_DEVICE, DRBD, BMCS);
	expect(check_power_loss, CHECK_WARNINGS, "add a watchdog, or PDUs as fencing level 2\n");
	given(QUORUM_DEVICE, DRBD, BMCS "watchdog = { timeout = 5; };");
	expect(check_power_loss, CHECK_OK,
	       "its fence device lose all power, its services fail over after ");
	check.watchdog_works = false;
	expect(check_power_loss, CHECK_WARNINGS,
	       "but not from this node until its watchdog is fixed");
	check.corosync.device = CLUSTER_DEVICE_LOST;
	run(check_power_loss);
	assert_null(strstr(said, "fail over after"));
}

static void the_loss_of_the_standby_costs_less_with_an_rtc(void **state)
{
	(void)state;
	given(QUORUM_DEVICE, DRBD, BMCS "watchdog = { timeout = 35; lease = 45; };");
	expect(check_power_loss, CHECK_OK, "If it is the standby, writes resume after 24 s\n");
	check.has_rtc = false;
	expect(check_power_loss, CHECK_WARNINGS, "writes resume after 58 s\n");
}

/* ---- virtual machines ----------------------------------------------------------------------- */

#define GUEST_LIST DEVICE("a", "fence_pve", 1) "," DEVICE("b", "fence_pve", 1)
#define GUESTS	   "fencing = (" GUEST_LIST ");"
#define HOST(ip, level)                                                                            \
	"{ node = \"a\"; agent = \"fence_virsh\"; level = " #level "; options = { ip = \"" ip      \
	"\"; }; }"

static void check_a(struct check *checked)
{
	check_topology(checked, "a");
}

static void the_death_of_a_host_is_a_warning_unless_something_covers_it(void **state)
{
	(void)state;
	given(TWO_NODE, DRBD, GUESTS "continue_alone_after = 60;");
	expect(check_power_loss, CHECK_WARNINGS, "only a hypervisor can fence a, b, and it cannot");
	assert_null(strstr(said, "BMC"));
	given(QUORUM_DEVICE, DRBD, GUESTS);
	expect(check_power_loss, CHECK_WARNINGS, "To cover this, add a watchdog\n");
	given(QUORUM_DEVICE, DRBD, GUESTS "watchdog = { };");
	expect(check_power_loss, CHECK_OK, "its services fail over after ");
	given(TWO_NODE, DRBD,
	      "fencing = (" GUEST_LIST
	      "," DEVICE("a", "fence_ipmilan", 2) "," DEVICE("b", "fence_apc", 2) ");");
	expect(check_power_loss, CHECK_WARNINGS, "power loss: only the BMC can fence a, and");
}

static void an_rtc_is_demanded_with_every_lease_and_of_every_guest(void **state)
{
	(void)state;
	given(QUORUM_DEVICE, DRBD, "watchdog = { };");
	check.has_rtc = false;
	expect(check_power_loss, CHECK_WARNINGS, "may not notice that its lease has expired");
	given(TWO_NODE, DRBD, GUESTS);
	check.has_rtc = false;
	expect(check_power_loss, CHECK_WARNINGS, "may not notice that it was replaced");
	given(TWO_NODE, VIP, BMCS);
	check.has_rtc = false;
	assert_int_equal(run(check_power_loss), CHECK_OK);
}

static void one_processor_is_a_warning_with_a_watchdog_and_for_every_guest(void **state)
{
	(void)state;
	given(QUORUM_DEVICE, DRBD, "watchdog = { };");
	assert_int_equal(run(check_power_loss), CHECK_OK);
	check.has_one_processor = true;
	expect(check_power_loss, CHECK_WARNINGS, "at least two vCPUs");
	given(TWO_NODE, DRBD, GUESTS);
	check.has_one_processor = true;
	expect(check_power_loss, CHECK_WARNINGS, "at least two vCPUs");
}

static void the_unsafe_time_after_a_migration_is_a_warning(void **state)
{
	(void)state;
	given(TWO_NODE, DRBD, "fencing = (" HOST("kvm1", 1) ");");
	expect(check_a, CHECK_WARNINGS, "zcsmgr needs about 2 minutes to notice that");
	given(TWO_NODE, DRBD, "fencing = (" DEVICE("a", "fence_xvm", 1) ");");
	expect(check_a, CHECK_WARNINGS, "Migrate with --undefinesource");
	given(TWO_NODE, DRBD, "fencing = (" HOST("kvm1", 1) "," HOST("kvm2", 2) ");");
	expect(check_a, CHECK_OK, "a may be migrated between these 2 hosts only");
	given(TWO_NODE, DRBD, GUESTS);
	assert_int_equal(run(check_a), CHECK_OK);
}

static void the_bmc_of_a_host_needs_a_level_of_its_own_and_a_guest_that_stays(void **state)
{
	(void)state;
	given(TWO_NODE, DRBD, "fencing = (" GUEST_LIST "," DEVICE("a", "fence_ipmilan", 2) ");");
	expect(check_a, CHECK_WARNINGS, "fence_ipmilan powers off the whole host");
	given(TWO_NODE, DRBD, "fencing = (" GUEST_LIST "," DEVICE("a", "fence_ipmilan", 1) ");");
	expect(check_a, CHECK_ERRORS, "Give it a higher 'level'");
	given(TWO_NODE, DRBD,
	      "fencing = (" HOST("kvm1", 1) "," HOST("kvm2", 2) "," DEVICE("a", "fence_ipmilan",
									   3) ");");
	expect(check_a, CHECK_ERRORS, "a may run on several, so it is never used");
}

/* ---- the gateway ---------------------------------------------------------------------------- */

static void the_gateway_must_be_attached_and_answer(void **state)
{
	(void)state;
	given(TWO_NODE, VIP, BMCS GATEWAY);
	expect(check_gateway, CHECK_OK,
	       "gateway: 10.77.0.9 answers on eth0\n"
	       "OK       gateway: the peer probes this node at 10.77.0.1\n"
	       "OK       gateway: the peer answers at 10.77.0.2\n");
	given(TWO_NODE, VIP, BMCS "gateway = \"10.77.0.8\";");
	expect(check_gateway, CHECK_ERRORS,
	       "does not answer on eth0, so this node would not fence");
	given(TWO_NODE, VIP, BMCS "gateway = \"10.78.0.9\";");
	expect(check_gateway, CHECK_ERRORS, "is not on a directly attached network");
	given(TWO_NODE, VIP, BMCS "gateway = \"10.77.0.1\";");
	expect(check_gateway, CHECK_ERRORS, "is an address of this node");
}

static void fencing_by_the_gateway_needs_two_links_and_both_addresses(void **state)
{
	(void)state;
	given(TWO_NODE, VIP, BMCS GATEWAY);
	strcpy(check.own_links.addresses[1], "10.77.0.11");
	expect(check_gateway, CHECK_WARNINGS, "does not have two links on different networks");
	given(TWO_NODE, VIP, BMCS GATEWAY);
	on(peer, "ip addr flush dev eth0");
	expect(check_gateway, CHECK_WARNINGS, "the peer itself does not answer at 10.77.0.2");
	on(router, "ip addr add 10.77.0.2/32 dev lan");
	expect(check_gateway, CHECK_WARNINGS, "the peer itself does not answer at 10.77.0.2");
	on(0, "ip addr flush dev eth0");
	expect(check_gateway, CHECK_WARNINGS, "this node has no address of its own on eth0");
}

static void without_two_node_the_gateway_only_moves_services(void **state)
{
	(void)state;
	given(QUORUM_DEVICE, VIP, BMCS GATEWAY);
	check.own_links.count = 1;
	expect(check_gateway, CHECK_OK, "used only to move a service");
	given(TWO_NODE, VIP, BMCS GATEWAY "stall_grace = 30;");
	check.own_links.count = 1;
	expect(check_gateway, CHECK_OK, "used only to move a service");
	given(QUORUM_DEVICE, DRBD, BMCS GATEWAY);
	expect(check_gateway, CHECK_WARNINGS, "gateway: has no effect");
}

#define ON_NETWORK(name) cmocka_unit_test_setup_teardown(name, network_set_up, network_tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(two_nodes_with_only_bmcs_get_a_warning_with_the_fixes),
		cmocka_unit_test(continue_alone_after_ends_the_warning_and_has_a_price),
		cmocka_unit_test(continue_alone_after_needs_two_node_agents_and_drbd),
		cmocka_unit_test(watchdog_and_lease_must_outlast_stall_grace),
		cmocka_unit_test(the_longest_stall_and_outage_are_stated),
		cmocka_unit_test(times_shorter_than_those_of_setup_are_listed_without_a_warning),
		cmocka_unit_test(a_token_that_outlasts_the_watchdog_is_objected_to),
		cmocka_unit_test(pdus_count_only_as_a_level_of_their_own),
		cmocka_unit_test(a_quorum_device_helps_only_with_a_watchdog),
		cmocka_unit_test(the_loss_of_the_standby_costs_less_with_an_rtc),
		cmocka_unit_test(the_death_of_a_host_is_a_warning_unless_something_covers_it),
		cmocka_unit_test(an_rtc_is_demanded_with_every_lease_and_of_every_guest),
		cmocka_unit_test(one_processor_is_a_warning_with_a_watchdog_and_for_every_guest),
		cmocka_unit_test(the_unsafe_time_after_a_migration_is_a_warning),
		cmocka_unit_test(the_bmc_of_a_host_needs_a_level_of_its_own_and_a_guest_that_stays),
		ON_NETWORK(the_gateway_must_be_attached_and_answer),
		ON_NETWORK(fencing_by_the_gateway_needs_two_links_and_both_addresses),
		ON_NETWORK(without_two_node_the_gateway_only_moves_services),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
