/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The dumps are shortened output of `drbdadm -v dump` from drbd-utils 9.22, in the syntax of DRBD
   8.4 and of 9. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <string.h>

#include "drbd_options.h"

/* common has fencing resource-and-stonith, protocol A and allow-two-primaries; the resource has
   protocol C, and its host braavos has fencing resource-only. */
static const char dump_84[] = "# resource r0 on astapor: not ignored, not stacked\n"
			      "# defined at /etc/drbd.d/r0.res:1\n"
			      "resource r0 {\n"
			      "    on astapor {\n"
			      "        disk {\n"
			      "            fencing      resource-and-stonith;\n"
			      "            resync-rate   4M;\n"
			      "        }\n"
			      "        device           /dev/drbd0 minor 0;\n"
			      "        disk             /dev/sdz1;\n"
			      "    }\n"
			      "    on braavos {\n"
			      "        disk {\n"
			      "            fencing      resource-only;\n"
			      "            resync-rate   4M;\n"
			      "        }\n"
			      "        disk             /dev/sdz1;\n"
			      "    }\n"
			      "    net {\n"
			      "        ping-int           3;\n"
			      "        allow-two-primaries yes;\n"
			      "        protocol           C;\n"
			      "    }\n"
			      "    disk {\n"
			      "        fencing          resource-and-stonith;\n"
			      "    }\n"
			      "    handlers {\n"
			      "        fence-peer       \"/usr/sbin/zcsmgr drbd-fence-peer\";\n"
			      "    }\n"
			      "}\n\n";

/* The resource has protocol A; one connection has C, another has B and its own policy. */
static const char dump_9[] = "resource r1 {\n"
			     "    on astapor {\n"
			     "        node-id 0;\n"
			     "        disk {\n"
			     "            resync-rate   4M;\n"
			     "        }\n"
			     "    }\n"
			     "    connection {\n"
			     "        path {\n"
			     "            host astapor        address         ipv4 10.0.0.1:7789;\n"
			     "            host braavos        address         ipv4 10.0.0.2:7789;\n"
			     "        }\n"
			     "        net {\n"
			     "            _name        braavos;\n"
			     "            fencing      resource-and-stonith;\n"
			     "            protocol       C;\n"
			     "        }\n"
			     "        volume 0 {\n"
			     "            disk {\n"
			     "                resync-rate  4M;\n"
			     "            }\n"
			     "        }\n"
			     "    }\n"
			     "    connection {\n"
			     "        net {\n"
			     "            _name        meereen;\n"
			     "            protocol       B;\n"
			     "            fencing      dont-care;\n"
			     "        }\n"
			     "    }\n"
			     "    options {\n"
			     "        auto-promote      no;\n"
			     "    }\n"
			     "    net {\n"
			     "        protocol           A;\n"
			     "        fencing          resource-and-stonith;\n"
			     "    }\n"
			     "}\n";

/* Expects the option's values in all places, and no further place. */
static void expect(const char *dump, const char *section, const char *key, const char *first,
		   const char *second)
{
	char value[64];

	assert_true(drbd_option(dump, section, key, 0, value, sizeof(value)));
	assert_string_equal(value, first);
	if (second) {
		assert_true(drbd_option(dump, section, key, 1, value, sizeof(value)));
		assert_string_equal(value, second);
	}
	assert_false(drbd_option(dump, section, key, second ? 2 : 1, value, sizeof(value)));
}

static void test_a_host_has_its_own_disk_options(void **state)
{
	(void)state;
	expect(dump_84, "disk", "fencing", "resource-and-stonith", "resource-only");
	expect(dump_84, "net", "protocol", "C", NULL);
	expect(dump_84, "net", "allow-two-primaries", "yes", NULL);
	expect(dump_84, "handlers", "fence-peer", "\"/usr/sbin/zcsmgr drbd-fence-peer\"", NULL);
}

static void test_a_connection_has_its_own_net_options(void **state)
{
	(void)state;
	expect(dump_9, "net", "protocol", "C", "B");
	expect(dump_9, "net", "fencing", "resource-and-stonith", "dont-care");
	expect(dump_9, "options", "auto-promote", "no", NULL);
}

static void test_a_hosts_options_inherit_those_of_the_resource(void **state)
{
	(void)state;
	expect("resource r0 {\n on astapor {\n  options {\n   cpu-mask 1;\n  }\n }\n on braavos "
	       "{\n }\n options {\n  auto-promote no;\n }\n}\n",
	       "options", "auto-promote", "no", "no");
}

static void test_what_is_not_set_is_as_by_default(void **state)
{
	(void)state;
	expect(dump_84, "net", "after-sb-0pri", "", NULL);
	expect(dump_84, "options", "auto-promote", "", NULL);
	expect(dump_9, "handlers", "fence-peer", "", NULL);
	expect("", "net", "protocol", "", NULL);
}

/* One host has no disk section, and there is none around it. */
static void test_a_place_without_the_section_counts(void **state)
{
	(void)state;
	expect("resource r0 {\n on astapor {\n  disk {\n   fencing resource-and-stonith;\n  }\n }\n"
	       " on braavos {\n  disk /dev/sdz1;\n }\n}\n",
	       "disk", "fencing", "resource-and-stonith", "");
}

static void test_an_option_without_a_value_is_yes(void **state)
{
	(void)state;
	expect("resource r0 {\n net {\n  allow-two-primaries;\n }\n}\n", "net",
	       "allow-two-primaries", "yes", NULL);
}

static void test_an_option_of_one_volume_is_found(void **state)
{
	static const char dump[] =
		"resource r0 {\n on astapor {\n  volume 1 {\n   disk {\n"
		"    disk-flushes    \tno;\n    md-flushes yes;\n   }\n  }\n }\n}\n";

	(void)state;
	assert_true(drbd_options_have(dump, "disk-flushes", "no"));
	assert_false(drbd_options_have(dump, "md-flushes", "no"));
	assert_false(drbd_options_have(dump, "disk", "no"));
}

static void test_nonsense_ends(void **state)
{
	static const char *const dumps[] = {
		"}\n}\n{\n{{\n net {", "net {", "{",
		"a {\nb {\nc {\nd {\ne {\nf {\ng {\nh {\ni {\nnet {\nprotocol A;\n"};
	char value[4];

	(void)state;
	for (size_t i = 0; i < sizeof(dumps) / sizeof(*dumps); i++)
		assert_false(drbd_option(dumps[i], "net", "protocol", 1, value, sizeof(value)));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_host_has_its_own_disk_options),
		cmocka_unit_test(test_a_connection_has_its_own_net_options),
		cmocka_unit_test(test_a_hosts_options_inherit_those_of_the_resource),
		cmocka_unit_test(test_what_is_not_set_is_as_by_default),
		cmocka_unit_test(test_a_place_without_the_section_counts),
		cmocka_unit_test(test_an_option_without_a_value_is_yes),
		cmocka_unit_test(test_an_option_of_one_volume_is_found),
		cmocka_unit_test(test_nonsense_ends),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
