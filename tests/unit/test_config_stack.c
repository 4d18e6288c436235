/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is right by itself and does not go together: stacks, services, fencing. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "config_file.h"

#define ADDRESS_OF(name, ip)                                                                       \
	"{ type = \"address\"; name = \"" name "\"; ip = \"" ip "\"; interface = \"eth1\"; }"
#define MOUNT(name, device, directory)                                                             \
	"{ type = \"filesystem\"; name = \"" name "\"; device = " device                           \
	"; directory = " directory "; fstype = \"xfs\"; }"

#define SUBVOLUME(name, device, directory)                                                         \
	"{ type = \"filesystem\"; name = \"" name "\"; device = \"" device                         \
	"\"; directory = \"" directory "\"; fstype = \"btrfs\"; options = \"subvol=" name "\"; }"
#define MOUNTED(name, device, directory, rest)                                                     \
	"{ type = \"filesystem\"; name = \"" name "\"; device = \"" device                         \
	"\"; directory = \"" directory "\"; " rest "; }"
#define GROUP(name) "{ type = \"lvm\"; group = \"" name "\"; }"

#define ANOTHER(name, nodes, resource)                                                             \
	"}, { name = \"" name "\"; nodes = [ " nodes " ]; stack = ( " resource " ); } );"

static void a_stack_that_cannot_work_is_refused(void **state)
{
	static const struct refusal list[] = {
		{DRBD, "", "'/dev/drbd0' is on a DRBD device",
		 "add { type = \"drbd\"; resource = \"...\"; }", FILESYSTEM},
		{ADDRESS, "{ type = \"drbd\"; name = \"late\"; resource = \"r1\"; },",
		 "drbd 'r1' must be the first and only drbd resource in the stack of 'zimbra'",
		 "move it to the top, and list several DRBD resources as resource = [", 0},
		{ADDRESS, MOUNT("upper", "\"/dev/sdx\"", "\"/opt\"") ",",
		 "filesystem '/opt' would hide '/opt/zimbra'", "mount the parent directory first",
		 0},
		{ZIMBRA,
		 "{ type = \"zimbra\"; directory = \"/srv/mail\"; }, " MOUNT("late", "\"/dev/sdx\"",
									     "\"/srv\""),
		 "filesystem '/srv' comes after 'zimbra', which is installed on it",
		 "put the filesystem first", 0},
		{ZIMBRA,
		 "{ type = \"zimbra\"; directory = \"/srv/mail\"; }, " MOUNT("late", "\"/dev/sdx\"",
									     "\"/srv/mail\""),
		 "filesystem '/srv/mail' comes after 'zimbra'", "put the filesystem first", 0},
		{ADDRESS, "{ type = \"zimbra\"; directory = \"/srv/mail\"; },",
		 "the name 'zimbra' is used twice in the stack of 'zimbra'",
		 "rename one resource with name = \"...\"", ZIMBRA},
		{ADDRESS, ADDRESS_OF("zimbra", "10.0.0.9/8") ",", "the name 'zimbra' is used twice",
		 "rename one resource with name = \"...\"", ZIMBRA},
	};

	(void)state;
	ALL_ARE_REFUSED(list);
}

static void nothing_is_used_twice_in_one_stack(void **state)
{
	static const struct refusal list[] = {
		{ADDRESS, ADDRESS_OF("a", "10.0.0.9/8") ", " ADDRESS_OF("b", "10.0.0.9/24") ",",
		 "'b' of service 'zimbra' and 'a' of service 'zimbra' both use '10.0.0.9'",
		 "only one resource may use it", 0},
		{ADDRESS, ADDRESS_OF("a", "fd00::9/64") ", " ADDRESS_OF("b", "fd00:0::0:9/48") ",",
		 "both use 'fd00::9'", "only one resource may use it", 0},
		{ADDRESS, MOUNT("again", "\"/dev/drbd0\"", "\"/opt/zimbra/x\"") ",",
		 "both use '/dev/drbd0'", "only one resource may use it", 0},
		{ADDRESS, MOUNT("again", "\"/dev/sdx\"", "\"/opt/zimbra\"") ",",
		 "both use '/opt/zimbra'", "only one resource may use it", 0},
		{ADDRESS, "{ type = \"zimbra\"; name = \"z\"; },",
		 "'zimbra' of service 'zimbra' and 'z' of service 'zimbra' both use '/opt/zimbra'",
		 "only one resource may use it", ZIMBRA},
	};

	(void)state;
	ALL_ARE_REFUSED(list);
}

static void what_works_is_not_refused_with_it(void **state)
{
	(void)state;
	accept_with(ADDRESS, MOUNT("below", "\"/dev/sdx\"", "\"/opt/zimbra/backup\"") ",", NULL);
	accept_with(ADDRESS, MOUNT("beside", "\"/dev/sdx\"", "\"/opt/zimbra2\"") ",", NULL);
	accept_with(ADDRESS, ADDRESS_OF("a", "10.0.0.9/8") ", " ADDRESS_OF("b", "10.0.0.8/8") ",",
		    NULL);
	/* Not on a DRBD device: no drbd resource is needed. */
	accept_with(SERVICES_END,
		    ANOTHER("b", "\"volantis\"", MOUNT("m", "\"/dev/sdx\"", "\"/srv\"")), NULL);
}

static void a_stack_may_have_several_file_systems(void **state)
{
	static const struct refusal list[] = {
		{ADDRESS,
		 SUBVOLUME("a", "/dev/sdx", "/srv/a/b") ", " SUBVOLUME("b", "/dev/sdx",
								       "/srv/a") ",",
		 "filesystem '/srv/a' would hide '/srv/a/b'", "mount the parent directory first",
		 0},
		{ADDRESS,
		 MOUNTED("a", "/data/mail", "/srv/a",
			 "fstype = \"none\"; options = \"bind\"") ", " MOUNT("b", "\"/dev/sdx\"",
									     "\"/data\"") ",",
		 "filesystem '/data' comes after '/data/mail', which is a directory on it",
		 "mount the parent directory first", 0},
		{SERVICES_END,
		 "}, { name = \"a\"; nodes = [ \"astapor\" ]; stack = ( " SUBVOLUME(
			 "a", "/dev/sdx",
			 "/srv/a") " ); " ANOTHER("b", "\"astapor\"",
						  SUBVOLUME("b", "/dev/sdx", "/srv/b")),
		 "both use '/dev/sdx'", "only one resource may use it", 0},
	};

	(void)state;
	ALL_ARE_REFUSED(list);
	accept_with(ADDRESS,
		    SUBVOLUME("a", "/dev/sdx", "/srv/a") ", " SUBVOLUME("b", "/dev/sdx",
									"/srv/a/b") ",",
		    NULL);
	accept_with(ADDRESS,
		    MOUNTED("a", "nas:/x", "/opt/zimbra/backup", "fstype = \"nfs\"") ", " MOUNTED(
			    "b", "nas:/x", "/srv/backup", "fstype = \"nfs\"") ",",
		    NULL);
}

static void a_volume_group_comes_before_its_volumes(void **state)
{
	static const struct refusal list[] = {
		{ADDRESS, MOUNT("a", "\"/dev/vg-a/mail\"", "\"/srv\"") ", " GROUP("vg-a") ",",
		 "the volume group 'vg-a' comes after '/dev/vg-a/mail'",
		 "put the volume group first", 0},
		{ADDRESS,
		 MOUNT("a", "\"/dev/mapper/vg--a-mail\"", "\"/srv\"") ", " GROUP("vg-a") ",",
		 "the volume group 'vg-a' comes after '/dev/mapper/vg--a-mail'",
		 "put the volume group first", 0},
		{STACK, "stack = ( " GROUP("vgdisks") ",",
		 "a volume group below DRBD must be active on every node",
		 "remove it from the stack", DRBD},
	};

	(void)state;
	ALL_ARE_REFUSED(list);
	accept_with(ADDRESS, GROUP("vg") ", " MOUNT("a", "\"/dev/mapper/vg-a\"", "\"/srv\"") ",",
		    NULL);
	accept_with(ADDRESS, MOUNT("a", "\"/dev/mapper/vg--a-b\"", "\"/srv\"") ", " GROUP("vg") ",",
		    NULL);
}

#define VIP_WITH(setting)                                                                          \
	"{ type = \"address\"; ip = \"10.0.0.9/8\"; interface = \"eth0\"; " setting " },"

static void anything_but_storage_may_be_optional(void **state)
{
	static const struct refusal list[] = {
		{DRBD, "{ type = \"drbd\"; resource = \"r0\"; optional = true; },",
		 "a drbd resource cannot be 'optional'", "remove the setting", 0},
		{ADDRESS, "{ type = \"lvm\"; group = \"vg\"; optional = true; },",
		 "an lvm resource cannot be 'optional'", "remove the setting", 0},
		{ADDRESS, MOUNTED("a", "nas:/x", "/srv", "fstype = \"nfs\"; optional = true") ",",
		 "a filesystem cannot be 'optional'", "add \"nofail\" to 'options'", 0},
		{SERVICES_END,
		 ANOTHER("b", "\"volantis\"", "{ type = \"zimbra\"; optional = true; }"),
		 "first resource in the stack of 'b'", "move it after a required resource", 0},
	};
	static const char *const lines[] = {
		VIP_WITH(""),
		VIP_WITH("optional = false;"),
		VIP_WITH("source = true;"),
		VIP_WITH("optional = true;"),
	};
	uint8_t digests[4][CONFIG_DIGEST_SIZE];

	(void)state;
	ALL_ARE_REFUSED(list);
	for (unsigned i = 0; i < 4; i++) {
		accept_with(ADDRESS, lines[i], NULL);
		assert_int_equal(config->services[0].resources[2].optional, i == 3);
		memcpy(digests[i], config->digest, CONFIG_DIGEST_SIZE);
	}
	assert_memory_equal(digests[0], digests[1], CONFIG_DIGEST_SIZE);
	assert_memory_not_equal(digests[3], digests[0], CONFIG_DIGEST_SIZE);
	assert_memory_not_equal(digests[3], digests[2], CONFIG_DIGEST_SIZE);
}

static void what_takes_effect_only_at_a_start_makes_another_resource(void **state)
{
	static const char *const pairs[][2] = {
		{VIP_WITH(""), VIP_WITH("source = true;")},
		{MOUNTED("a", "/dev/sdx", "/srv", "fstype = \"xfs\"") ",",
		 MOUNTED("a", "/dev/sdx", "/srv", "fstype = \"ext4\"") ","},
		{MOUNTED("a", "/dev/sdx", "/srv", "fstype = \"xfs\"") ",",
		 MOUNTED("a", "/dev/sdx", "/srv", "fstype = \"xfs\"; options = \"ro\"") ","},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(pairs) / sizeof(pairs[0]); i++) {
		struct resource_config before;

		accept_with(ADDRESS, pairs[i][0], NULL);
		before = config->services[0].resources[2];
		accept_with(ADDRESS, pairs[i][1], NULL);
		assert_false(config_same_resource(&before, &config->services[0].resources[2]));
	}
}

#define DISK(names) "{ type = \"drbd\"; resource = " names "; }"

static void a_disk_may_be_several_resources(void **state)
{
	static const struct refusal list[] = {
		{DRBD, DISK("[ \"data\", \"log\", \"data\" ]") ",", "'resource' has 'data' twice",
		 "remove one", 0},
		{DRBD, DISK("( \"data\", 5 )") ",", "is a number", "must be a string in quotes", 0},
		{DRBD, DISK("[ ]") ",", "must be a list with at least one element",
		 "write \"r0\" or [ \"r0\", \"r1\" ]", 0},
		{DRBD,
		 DISK("[ \"1\", \"2\", \"3\", \"4\", \"5\", \"6\", \"7\", \"8\", \"9\" ]") ",",
		 "'resource' has 9 elements", "at most 8 are allowed", 0},
		{SERVICES_END, ANOTHER("b", "\"braavos\"", DISK("[ \"log\", \"optzimbra\" ]")),
		 "both use 'optzimbra'", "only one resource may use it", 0},
	};
	const char *log;

	(void)state;
	ALL_ARE_REFUSED(list);
	accept_with(DRBD, DISK("[ \"data\", \"log\" ]") ",", NULL);
	log = config->services[0].resources[0].drbd.resources + sizeof("data");
	assert_string_equal(log, "log");
	assert_string_equal(log + sizeof("log"), "");
}

static void two_services_that_would_fight_are_refused(void **state)
{
	static const struct refusal list[] = {
		{SERVICES_END, ANOTHER("zimbra", "\"astapor\"", ADDRESS_OF("a", "10.0.0.9/8")),
		 "duplicate service name 'zimbra'", "rename one service", 0},
		{SERVICES_END, ANOTHER("b", "\"astapor\"", ADDRESS_OF("a", "172.17.18.190/8")),
		 "'a' of service 'b' and 'address' of service 'zimbra' both use '172.17.18.190'",
		 "only one resource may use it", 0},
		/* An address fights from any node. */
		{SERVICES_END, ANOTHER("b", "\"volantis\"", ADDRESS_OF("a", "172.17.18.190/8")),
		 "both use '172.17.18.190'", "only one resource may use it", 0},
		{SERVICES_END,
		 ANOTHER("b", "\"braavos\"", "{ type = \"drbd\"; resource = \"optzimbra\"; }"),
		 "both use 'optzimbra'", "only one resource may use it", 0},
		{SERVICES_END, ANOTHER("b", "\"volantis\", \"braavos\"", "{ type = \"zimbra\"; }"),
		 "both use '/opt/zimbra'", "only one resource may use it", 0},
		{SERVICES_END,
		 ANOTHER("b", "\"astapor\"", MOUNT("m", "\"/dev/sdx\"", "\"/opt/zimbra\"")),
		 "both use '/opt/zimbra'", "only one resource may use it", 0},
		/* Only on one of the nodes. */
		{SERVICES_END,
		 ANOTHER("b", "\"astapor\", \"braavos\"",
			 MOUNT("m", "\"/dev/sdx\"",
			       "{ astapor = \"/srv\"; braavos = \"/opt/zimbra\"; }")),
		 "both use '/opt/zimbra'", "only one resource may use it", 0},
	};

	(void)state;
	ALL_ARE_REFUSED(list);
}

static void services_that_never_meet_may_use_the_same(void **state)
{
	(void)state;
	accept_with(SERVICES_END, ANOTHER("b", "\"volantis\"", "{ type = \"zimbra\"; }"),
		    "volantis");
	assert_int_equal(config->service_count, 2);
	accept_with(SERVICES_END,
		    ANOTHER("b", "\"volantis\"", "{ type = \"drbd\"; resource = \"optzimbra\"; }"),
		    "astapor");
	accept_with(SERVICES_END, ANOTHER("b", "\"astapor\"", ADDRESS_OF("a", "172.17.18.191/8")),
		    "astapor");
}

/* Adds services with so many resources each to the right file, which has one with four. */
static const char *more_services(unsigned services, unsigned resources)
{
	static char text[32 * 1024];
	char *to = text;

	for (unsigned i = 0; i < services; i++) {
		to += sprintf(to, "}, { name = \"s%u\"; nodes = [ \"astapor\" ]; stack = ( ", i);
		for (unsigned j = 0; j < resources; j++)
			to += sprintf(to, "%s{ type = \"ocf\"; name = \"r%u\"; agent = \"a:b\"; }",
				      j ? ", " : "", j);
		to = stpcpy(to, " ); ");
	}
	strcpy(to, "} );");
	return text;
}

static void resources_are_limited_in_a_stack_and_in_all(void **state)
{
	(void)state;
	accept_with(SERVICES_END, more_services(1, 32), NULL);
	assert_int_equal(config->services[1].resource_count, 32);
	assert_true(is_refused(&(struct refusal){SERVICES_END, more_services(1, 33),
						 "'stack' has 33 elements",
						 "at most 32 are allowed", 0}));
	accept_with(SERVICES_END, more_services(9, 28), NULL);
	assert_true(is_refused(&(struct refusal){SERVICES_END, more_services(11, 23),
						 "'services' has 257 resources in all",
						 "at most 256 are allowed", SERVICES}));
}

/* ---- fencing -------------------------------------------------------------------------------- */

#define OPTIONS(text) "{ node = \"astapor\"; agent = \"fence_ipmilan\"; options = { " text " }; },"
#define LONG_NAME     "n123456789012345678901234567890123456789012345678901234567890123"

static void fencing_is_of_a_node_that_serves(void **state)
{
	static const struct refusal list[] = {
		{FENCE_ASTAPOR, "{ node = \"nobody\"; agent = \"fence_ipmilan\"; },",
		 "fencing is configured for 'nobody', but no service lists that node in 'nodes'",
		 "correct the name or remove the entry", 0},
		{FENCE_ASTAPOR, "{ node = \"Astapor\"; agent = \"fence_ipmilan\"; },",
		 "fencing is configured for 'Astapor'", "correct the name or remove the entry", 0},
	};

	(void)state;
	ALL_ARE_REFUSED(list);
}

static void fencing_is_not_blamed_for_services_that_were_not_read(void **state)
{
	(void)state;
	assert_true(is_refused(&(struct refusal){SERVICES_END, more_services(32, 1),
						 "'services' has 33 elements",
						 "at most 32 are allowed", SERVICES}));
	assert_true(is_refused(&(struct refusal){NODES, "nodes = [ \"astapor\", \"braavos \" ];",
						 "has the character ' '", "use letters", 0}));
}

#define TWO_AGENTS(first, second)                                                                  \
	"{ node = \"astapor\"; agent = \"fence_apc\"; " first                                      \
	" }, { node = \"astapor\"; agent = \"fence_apc\"; " second " },"

static void a_node_has_several_agents_but_none_twice(void **state)
{
	static const struct refusal list[] = {
		{FENCE_ASTAPOR, TWO_AGENTS("", ""), "duplicate fencing entry for 'astapor'",
		 "remove one", 0},
		{FENCE_ASTAPOR,
		 TWO_AGENTS("options = { ip = \"10.0.0.1\"; plug = 1; };",
			    "level = 2; options = { plug = 1; ip = \"10.0.0.1\"; };"),
		 "duplicate fencing entry for 'astapor' with the same agent and options",
		 "remove one", 0},
	};

	(void)state;
	ALL_ARE_REFUSED(list);
	accept_with(FENCE_ASTAPOR,
		    TWO_AGENTS("level = 3; options = { plug = 1; };", "options = { plug = 2; };"),
		    NULL);
	assert_int_equal(config->fencing_count, 3);
	assert_int_equal(config->fencing[0].level, 3);
	assert_int_equal(config->fencing[1].level, 1);
}

static void a_reboot_goes_with_nothing_that_keeps_the_node_off(void **state)
{
	static const struct refusal list[] = {
		{FENCE_ASTAPOR, TWO_AGENTS("action = \"reboot\";", "options = { plug = 2; };"),
		 "must be alone in its level", "give it another 'level'", 0},
		{FENCE_ASTAPOR, TWO_AGENTS("options = { plug = 2; };", "action = \"reboot\";"),
		 "must be alone in its level", "give it another 'level'", 0},
		{FENCE_ASTAPOR,
		 "{ node = \"astapor\"; agent = \"fence_apc\"; action = \"reboot\"; power_on = "
		 "false; },",
		 "'power_on' is false", "remove one", 0},
		{FENCE_ASTAPOR, "{ node = \"astapor\"; agent = \"fence_apc\"; action = \"on\"; },",
		 "'action' must be", "\"off\" or \"reboot\"", 0},
	};

	(void)state;
	ALL_ARE_REFUSED(list);
	accept_with(FENCE_ASTAPOR,
		    TWO_AGENTS("options = { plug = 2; };", "level = 2; action = \"reboot\";"),
		    NULL);
	assert_false(config->fencing[0].reboot);
	assert_true(config->fencing[1].reboot);
}

static void there_are_so_many_agents_and_no_more(void **state)
{
	char lines[2048] = "";

	(void)state;
	for (unsigned i = 1; i < CONFIG_FENCING; i++) /* the last one is of braavos */
		snprintf(
			lines + strlen(lines), sizeof(lines) - strlen(lines),
			"{ node = \"astapor\"; agent = \"fence_apc\"; options = { plug = %u; }; },",
			i);
	accept_with(FENCE_ASTAPOR, lines, NULL);
	assert_int_equal(config->fencing_count, CONFIG_FENCING);
	strcat(lines, "{ node = \"astapor\"; agent = \"fence_apc\"; },");
	assert_true(is_refused(&(struct refusal){FENCE_ASTAPOR, lines, "'fencing' has 17 elements",
						 "at most 16 are allowed", FENCING}));
}

static void an_option_of_an_agent_is_one_plain_value(void **state)
{
	static const struct refusal list[] = {
		{FENCE_ASTAPOR, OPTIONS("action = \"on\";"), "'action' is set by zcsmgr itself",
		 "remove it from 'options'", 0},
		{FENCE_ASTAPOR, OPTIONS("plug = 2.5;"), "'plug' is a number",
		 "it must be a string in quotes, a whole number, true or false", 0},
		{FENCE_ASTAPOR, OPTIONS("plug = { a = 1; };"), "'plug' is a group in braces",
		 "it must be a string in quotes, a whole number, true or false", 0},
		{FENCE_ASTAPOR, OPTIONS("plug = ( 1 );"), "'plug' is a list",
		 "it must be a string in quotes, a whole number, true or false", 0},
		{FENCE_ASTAPOR, OPTIONS("plug = [ 1 ];"), "'plug' is a list",
		 "it must be a string in quotes, a whole number, true or false", 0},
		{FENCE_ASTAPOR, OPTIONS("username = \"\";"), "'username' is empty",
		 "give it a value or leave it out", 0},
		{FENCE_ASTAPOR, OPTIONS("username = \"a\\nb\";"),
		 "'username' has a control character (0x0a)", "remove it", 0},
		{FENCE_ASTAPOR, OPTIONS("username = \"a\"; username = \"a\";"),
		 "duplicate key in a group", "remove one", 0},
		{FENCE_ASTAPOR, OPTIONS(LONG_NAME "4 = 1;"),
		 "the option 'n1234567890123456789...' is too long",
		 "at most 63 characters are allowed", 0},
	};

	(void)state;
	ALL_ARE_REFUSED(list);
	accept_with(FENCE_ASTAPOR,
		    OPTIONS("n12345678901234567890123456789012345678901234567890123456789012 = 1;"),
		    NULL);
}

static void an_agent_has_so_many_options_and_no_more(void **state)
{
	char options[1024] = "", line[1200];

	(void)state;
	for (unsigned i = 0; i < CONFIG_OPTIONS; i++)
		snprintf(options + strlen(options), sizeof(options) - strlen(options), "o%u = 1; ",
			 i);
	snprintf(line, sizeof(line), OPTIONS("%s"), options);
	accept_with(FENCE_ASTAPOR, line, NULL);
	assert_int_equal(config->fencing[0].option_count, CONFIG_OPTIONS);
	snprintf(line, sizeof(line), OPTIONS("%s more = 1;"), options);
	assert_true(is_refused(&(struct refusal){FENCE_ASTAPOR, line, "'options' has 33 elements",
						 "at most 32 are allowed", 0}));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_stack_that_cannot_work_is_refused),
		cmocka_unit_test(nothing_is_used_twice_in_one_stack),
		cmocka_unit_test(what_works_is_not_refused_with_it),
		cmocka_unit_test(a_stack_may_have_several_file_systems),
		cmocka_unit_test(a_volume_group_comes_before_its_volumes),
		cmocka_unit_test(anything_but_storage_may_be_optional),
		cmocka_unit_test(what_takes_effect_only_at_a_start_makes_another_resource),
		cmocka_unit_test(a_disk_may_be_several_resources),
		cmocka_unit_test(two_services_that_would_fight_are_refused),
		cmocka_unit_test(services_that_never_meet_may_use_the_same),
		cmocka_unit_test(resources_are_limited_in_a_stack_and_in_all),
		cmocka_unit_test(fencing_is_of_a_node_that_serves),
		cmocka_unit_test(fencing_is_not_blamed_for_services_that_were_not_read),
		cmocka_unit_test(a_node_has_several_agents_but_none_twice),
		cmocka_unit_test(a_reboot_goes_with_nothing_that_keeps_the_node_off),
		cmocka_unit_test(there_are_so_many_agents_and_no_more),
		cmocka_unit_test(an_option_of_an_agent_is_one_plain_value),
		cmocka_unit_test(an_agent_has_so_many_options_and_no_more),
	};
	int failed = cmocka_run_group_tests(tests, NULL, forget_config);

	print_message("%u refusals were tried\n", refusals);
	return failed;
}
