/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Settings and checks for a pair at two sites. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "check_subjects.h"
#include "config_load.h"
#include "failover_times.h"
#include "text.h"
#include "zimbra_networks.h"

#define VIPS	 "{ a = \"10.1.0.9/24\"; b = \"10.2.0.9/16\"; }"
#define GATEWAYS "{ a = \"10.1.0.1\"; b = \"10.2.0.1\"; }"

static struct config_error error;
static char warnings[2048];

static struct config *parse(const char *node, const char *ip, const char *gateway)
{
	char text[512] = "";

	text_append(text, sizeof(text),
		    "services = ( { name = \"s\"; nodes = [ \"a\", \"b\" ]; stack = ( { type = "
		    "\"address\"; ip = %s; interface = \"eth0\"; } ); } ); gateway = %s;",
		    ip, gateway);
	return config_parse("zcsmgr.conf", text, strlen(text), node, &error);
}

static void each_node_has_its_own_vip_and_gateway_and_the_same_digest(void **state)
{
	struct config *b = parse("b", VIPS, GATEWAYS), *witness = parse("c", VIPS, GATEWAYS);
	const struct address_config *vip = config_site_vip(&b->services[0]);

	(void)state;
	assert_string_equal(vip->ip, "10.2.0.9");
	assert_string_equal(vip->of_node[0].ip, "10.1.0.9");
	assert_string_equal(b->gateway, "10.2.0.1");
	assert_string_equal(witness->gateway, "");
	assert_memory_equal(b->digest, witness->digest, sizeof(b->digest));
	assert_false(failover_gateway_breaks_ties(b));
	free(b);
	free(witness);
}

static void equal_values_mean_one_site(void **state)
{
	struct config *config = parse("b", "{ a = \"10.1.0.9/24\"; b = \"10.1.0.9/24\"; }",
				      "{ a = \"10.1.0.1\"; b = \"10.1.0.1\"; }");

	(void)state;
	assert_null(config_site_vip(&config->services[0]));
	assert_true(failover_gateway_breaks_ties(config));
	free(config);
}

static void a_mistake_in_the_peers_value_is_refused(void **state)
{
	static const char *const cases[][3] = {
		{"{ a = \"10.1.0.9/24\"; b = \"10.2.0.9\"; }", GATEWAYS, "its prefix length"},
		{VIPS, "{ a = \"10.1.0.1\"; }", "no value for node 'b'"},
		{VIPS, "{ a = \"10.1.0.1\"; c = \"10.2.0.1\"; }",
		 "'c' is not a node of any service"},
		{VIPS, "{ a = \"10.1.0.1\"; b = \"10.2.0.9\"; }", "a VIP of service 's'"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		assert_null(parse("a", cases[i][0], cases[i][1]));
		assert_non_null(strstr(error.text, cases[i][2]));
	}
}

static void collect(struct driver_report *report, enum finding finding, const char *text)
{
	(void)report;
	if (finding != FINDING_OK)
		text_append(warnings, sizeof(warnings), "%s\n", text);
}

static const char *distrusted(const char *ip, const char *networks)
{
	struct config *config = parse("a", ip, GATEWAYS);

	warnings[0] = '\0';
	zimbra_networks_validate(&config->services[0], networks,
				 &(struct driver_report){.add = collect});
	free(config);
	return warnings;
}

static void the_mta_must_trust_the_vip_of_each_site(void **state)
{
	(void)state;
	assert_non_null(strstr(distrusted(VIPS, "127.0.0.0/8 [::1]/128 10.1.0.0/24"), "10.2.0.9"));
	assert_null(strstr(warnings, "10.1.0.9"));
	assert_non_null(strstr(distrusted(VIPS, "!10.2.0.0/24 10.0.0.0/8"), "10.2.0.9"));
	assert_non_null(strstr(distrusted(VIPS, "! cidr:/etc/x 10.2.0.0/999"), "10.2.0.9"));
	assert_string_equal(distrusted(VIPS, "10.1.0.0/24,10.2.0.9"), "");
	assert_string_equal(distrusted("{ a = \"fd01::9/64\"; b = \"fd02::9/64\"; }", "[fd00::]/8"),
			    "");
	assert_string_equal(distrusted("\"10.1.0.9/24\"", "127.0.0.0/8"), "");
}

static void a_connection_with_few_packets_gives_no_round_trip(void **state)
{
	char sockets[] = "0 0 10.77.2.1:44359 10.77.2.2:7788\n"
			 "\t cubic rtt:29.1/26.2 segs_out:4534 data_segs_out:11 minrtt:8.4\n"
			 "0 0 10.77.2.1:7788 10.77.2.2:48111\n"
			 "\t cubic rtt:15.3/2.3 segs_out:27400 data_segs_out:27393 minrtt:10.5\n";

	(void)state;
	assert_true(check_sites_round_trip_ms(sockets, 50) == 10.5);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_node_has_its_own_vip_and_gateway_and_the_same_digest),
		cmocka_unit_test(equal_values_mean_one_site),
		cmocka_unit_test(a_mistake_in_the_peers_value_is_refused),
		cmocka_unit_test(the_mta_must_trust_the_vip_of_each_site),
		cmocka_unit_test(a_connection_with_few_packets_gives_no_round_trip),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
