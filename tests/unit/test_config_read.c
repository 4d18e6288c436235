/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is right in zcsmgr.conf is read as it is written, for the node that reads it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <arpa/inet.h>
#include <cmocka.h>

#include "config_file.h"

#define DISK                                                                                       \
	"{ type = \"filesystem\"; device = \"/dev/drbd0\"; directory = \"/opt/zimbra\"; fstype = " \
	"\"ext4\"; "

static const struct resource_config *resource(unsigned index)
{
	return &config->services[0].resources[index];
}

/* ---- as written, and by default ------------------------------------------------------------- */

static void the_right_configuration_is_read_as_written(void **state)
{
	const struct service_config *service;

	(void)state;
	accept_with(SERVICES, right_lines[SERVICES], "braavos");
	service = &config->services[0];
	assert_string_equal(error.text, "");
	assert_string_equal(config->path, "test.conf");
	assert_int_equal(config->service_count, 1);
	assert_string_equal(service->name, "zimbra");
	assert_int_equal(service->node_count, 2);
	assert_string_equal(service->nodes[0], "astapor");
	assert_string_equal(service->nodes[1], "braavos");
	assert_int_equal(service->restart_limit, 1);
	assert_int_equal(service->restart_window_ms, 600000);
	assert_false(service->failback);
	assert_int_equal(config_find_service(config, "zimbra"), 0);
	assert_int_equal(config_find_service(config, "files"), -1);
	assert_true(config->watchdog_set);
	assert_string_equal(config->watchdog_device, "/dev/watchdog");
	assert_int_equal(config->watchdog_timeout_ms, 10000);
	assert_int_equal(config->watchdog_lease_ms, 10000);
}

static void the_stack_is_read_in_its_order(void **state)
{
	(void)state;
	accept_with(SERVICES, right_lines[SERVICES], "astapor");
	assert_int_equal(config->services[0].resource_count, 4);
	assert_int_equal(resource(0)->type, RESOURCE_DRBD);
	assert_string_equal(resource(0)->name, "drbd");
	assert_string_equal(resource(0)->drbd.resources, "optzimbra");
	assert_int_equal(resource(1)->type, RESOURCE_FILESYSTEM);
	assert_string_equal(resource(1)->filesystem.device, "/dev/drbd0");
	assert_string_equal(resource(1)->filesystem.directory, "/opt/zimbra");
	assert_string_equal(resource(1)->filesystem.fstype, "ext4");
	assert_string_equal(resource(1)->filesystem.options, "");
	assert_int_equal(resource(2)->type, RESOURCE_ADDRESS);
	assert_string_equal(resource(2)->address.ip, "172.17.18.190");
	assert_int_equal(resource(2)->address.family, AF_INET);
	assert_int_equal(resource(2)->address.prefix_length, 24);
	assert_memory_equal(resource(2)->address.bytes, "\xac\x11\x12\xbe", 4);
	assert_string_equal(resource(2)->address.interface, "eth0");
	assert_int_equal(resource(3)->type, RESOURCE_ZIMBRA);
	assert_string_equal(resource(3)->zimbra.directory, "/opt/zimbra");
	assert_string_equal(resource(3)->zimbra.user, "zimbra");
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++)
		assert_true(resource(3)->zimbra.checks[i]);
	assert_false(resource(3)->zimbra.checks_set);
	assert_int_equal(resource(3)->zimbra.check_interval_ms, 5000);
}

#define TIMES                                                                                      \
	"start_timeout = 241; stop_timeout = 101.5; monitor_timeout = 21; monitor_interval = 61; " \
	"fall = 4; "

static void check_times(unsigned index)
{
	assert_string_equal(resource(index)->name, "other");
	assert_int_equal(resource(index)->start_timeout_ms, 241000);
	assert_int_equal(resource(index)->stop_timeout_ms, 101500);
	assert_int_equal(resource(index)->monitor_timeout_ms, 21000);
	assert_int_equal(resource(index)->monitor_interval_ms, 61000);
	assert_int_equal(resource(index)->fall, 4);
}

static void every_option_of_a_resource_is_read(void **state)
{
	(void)state;
	accept_with(DRBD, "{ type = \"drbd\"; name = \"other\"; resource = \"r-1.x\"; " TIMES "},",
		    NULL);
	check_times(0);
	assert_string_equal(resource(0)->drbd.resources, "r-1.x");
	accept_with(FILESYSTEM,
		    "{ type = \"filesystem\"; name = \"other\"; device = \"/dev/sdb\"; directory = "
		    "\"/srv\"; fstype = \"xfs\"; options = \"noatime,nodev\"; " TIMES "},",
		    NULL);
	check_times(1);
	assert_string_equal(resource(1)->filesystem.fstype, "xfs");
	assert_string_equal(resource(1)->filesystem.options, "noatime,nodev");
	accept_with(ADDRESS,
		    "{ type = \"address\"; name = \"other\"; ip = \"fd00:0::190/64\"; interface = "
		    "\"enp0s31f6.4094\"; " TIMES "},",
		    NULL);
	check_times(2);
	assert_string_equal(resource(2)->address.ip, "fd00::190");
	assert_int_equal(resource(2)->address.family, AF_INET6);
	assert_int_equal(resource(2)->address.prefix_length, 64);
	assert_memory_equal(resource(2)->address.bytes,
			    "\xfd\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x01\x90", 16);
	accept_with(ZIMBRA,
		    "{ type = \"zimbra\"; name = \"other\"; directory = \"/srv/z\"; user = "
		    "\"mail\"; checks = [ \"smtp\", \"imap\" ]; check_interval = 7; " TIMES "}",
		    NULL);
	check_times(3);
	assert_string_equal(resource(3)->zimbra.directory, "/srv/z");
	assert_string_equal(resource(3)->zimbra.user, "mail");
	assert_int_equal(resource(3)->zimbra.check_interval_ms, 7000);
	assert_true(resource(3)->zimbra.checks_set);
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++)
		assert_int_equal(resource(3)->zimbra.checks[i],
				 i == ZIMBRA_CHECK_SMTP || i == ZIMBRA_CHECK_IMAP);
}

static void every_option_of_the_whole_is_read(void **state)
{
	(void)state;
	accept_with(ROOT,
		    "watchdog = { device = \"/dev/watchdog1\"; timeout = 15; }; fencing_delay = 6; "
		    "corosync_grace = 21; silence = 31; state_interval = 0.5;",
		    NULL);
	assert_string_equal(config->watchdog_device, "/dev/watchdog1");
	assert_int_equal(config->watchdog_timeout_ms, 15000);
	assert_int_equal(config->fencing_delay_ms, 6000);
	assert_int_equal(config->corosync_grace_ms, 21000);
	assert_int_equal(config->silence_ms, 31000);
	assert_int_equal(config->state_interval_ms, 500);
	assert_string_equal(config->gateway, "");
	assert_int_equal(config->continue_alone_ms, 0);
	assert_int_equal(config->stall_grace_ms, 0);
	accept_with(ROOT, "stall_grace = 30;", NULL);
	assert_int_equal(config->stall_grace_ms, 30000);
	accept_with(ROOT, "gateway = \"172.17.18.1\"; continue_alone_after = 40;", NULL);
	assert_string_equal(config->gateway, "172.17.18.1");
	assert_int_equal(config->continue_alone_ms, 40000);
	accept_with(ROOT,
		    "gateway = \"FE80:0::01\"; fencing_delay = 45; continue_alone_after = 90;",
		    NULL);
	assert_string_equal(config->gateway, "fe80::1");
	accept_with(RESTART, "restart = { limit = 3; window = 900; };", NULL);
	assert_int_equal(config->services[0].restart_limit, 3);
	assert_int_equal(config->services[0].restart_window_ms, 900000);
	accept_with(FAILBACK, "failback = true;", NULL);
	assert_true(config->services[0].failback);
}

static void fencing_is_found_by_its_node(void **state)
{
	(void)state;
	accept_with(FENCE_ASTAPOR,
		    "{ node = \"astapor\"; agent = \"/usr/sbin/fence_lab\"; options = { username = "
		    "\"zcsmgr\"; plug = 3; lanplus = true; verbose = false; port = -7000000000L; "
		    "}; timeout = 90; power_on = false; },",
		    NULL);
	assert_int_equal(config->fencing_count, 2);
	assert_ptr_equal(config_find_fencing(config, "astapor"), &config->fencing[0]);
	assert_ptr_equal(config_find_fencing(config, "braavos"), &config->fencing[1]);
	assert_null(config_find_fencing(config, "volantis"));
	assert_string_equal(config->fencing[0].agent, "/usr/sbin/fence_lab");
	assert_int_equal(config->fencing[0].timeout_ms, 90000);
	assert_false(config->fencing[0].power_on);
	assert_int_equal(config->fencing[0].option_count, 5);
	assert_string_equal(config->fencing[0].options[0].name, "username");
	assert_string_equal(config->fencing[0].options[0].value, "zcsmgr");
	assert_string_equal(config->fencing[0].options[1].value, "3");
	assert_string_equal(config->fencing[0].options[2].value, "1");
	assert_string_equal(config->fencing[0].options[3].value, "0");
	assert_string_equal(config->fencing[0].options[4].value, "-7000000000");
	assert_string_equal(config->fencing[1].agent, "fence_ipmilan");
	assert_int_equal(config->fencing[1].timeout_ms, 60000);
	assert_true(config->fencing[1].power_on);
}

/* ---- one value a node ----------------------------------------------------------------------- */

static void each_node_takes_its_own_value(void **state)
{
	static const struct {
		const char *reader;
		const char *interface;
	} readers[] = {{"astapor", "eth0"}, {"braavos", "ens3"}, {NULL, "eth0"}, {"x", "eth0"}};
	uint8_t digest[CONFIG_DIGEST_SIZE];

	(void)state;
	for (unsigned i = 0; i < sizeof(readers) / sizeof(readers[0]); i++) {
		accept_with(ADDRESS,
			    "{ type = \"address\"; ip = \"172.17.18.190/24\"; interface = { "
			    "braavos = \"ens3\"; astapor = \"eth0\"; }; },",
			    readers[i].reader);
		assert_string_equal(resource(2)->address.interface, readers[i].interface);
		/* The files are the same, so is what the nodes compare. */
		if (i == 0)
			memcpy(digest, config->digest, sizeof(digest));
		assert_memory_equal(config->digest, digest, sizeof(digest));
	}
}

static void every_text_that_may_differ_does(void **state)
{
	(void)state;
	accept_with(FILESYSTEM,
		    "{ type = \"filesystem\"; device = { astapor = \"/dev/a\"; braavos = "
		    "\"/dev/b\"; }; directory = { astapor = \"/srv/a\"; braavos = \"/srv/b\"; }; "
		    "fstype = \"xfs\"; options = { astapor = \"noatime\"; braavos = \"nodev\"; }; "
		    "},",
		    "braavos");
	assert_string_equal(resource(1)->filesystem.device, "/dev/b");
	assert_string_equal(resource(1)->filesystem.directory, "/srv/b");
	assert_string_equal(resource(1)->filesystem.options, "nodev");
	accept_with(ZIMBRA,
		    "{ type = \"zimbra\"; directory = { astapor = \"/opt/a\"; braavos = "
		    "\"/opt/b\"; }; user = { astapor = \"ua\"; braavos = \"ub\"; }; }",
		    "braavos");
	assert_string_equal(resource(3)->zimbra.directory, "/opt/b");
	assert_string_equal(resource(3)->zimbra.user, "ub");
}

/* ---- the digest ----------------------------------------------------------------------------- */

static void digest_with(enum line line, const char *replacement, uint8_t digest[CONFIG_DIGEST_SIZE])
{
	accept_with(line, replacement, "astapor");
	memcpy(digest, config->digest, CONFIG_DIGEST_SIZE);
}

struct change {
	enum line line;
	const char *text;
};

static void the_digest_is_of_what_is_said_and_not_of_how(void **state)
{
	static const struct change same[] = {
		{RESTART, "restart = { window = 600; limit = 1; };"},
		{RESTART, "restart = { limit = 1.0; window = 600L; };"},
		{RESTART, "restart : { limit = 0x1, window = 600.0 }"},
		{FAILBACK, "/* no */ failback : FALSE,"},
		{FAILBACK, "failback\t=\n\n false; # not yet"},
		{DRBD, "{ type = \"drbd\"; resource = [ \"optzimbra\" ]; },"},
		{NODES, "nodes = ( \"asta\" \"por\", \"braavos\" );"},
		/* The default is meant, whether it is written or not. */
		{RESTART, ""},
		{FAILBACK, ""},
		{FAILBACK, "carrier_grace = 10;"},
		{FILESYSTEM, DISK "start_timeout = 60; stop_timeout = 60; },"},
		{ROOT, "watchdog = { }; silence = 30;"},
		{FENCE_BRAAVOS, "{ node = \"braavos\"; agent = \"fence_ipmilan\"; options = { ip = "
				"\"10.0.0.2\"; }; timeout = 60; level = 1; action = \"off\"; }"},
		{ADDRESS, "{ type = \"address\"; ip = \"172.17.18.190/24\"; interface = { astapor "
			  "= \"eth0\"; braavos = \"eth0\"; }; },"},
	};
	uint8_t right[CONFIG_DIGEST_SIZE], other[CONFIG_DIGEST_SIZE];

	(void)state;
	digest_with(SERVICES, right_lines[SERVICES], right);
	for (unsigned i = 0; i < sizeof(same) / sizeof(same[0]); i++) {
		digest_with(same[i].line, same[i].text, other);
		if (memcmp(right, other, sizeof(right)) != 0)
			fail_msg("%s has another digest", same[i].text);
	}
}

static uint64_t number_of(const uint8_t digest[CONFIG_DIGEST_SIZE])
{
	uint64_t number = 0;

	for (unsigned i = 0; i < CONFIG_DIGEST_SIZE; i++)
		number = number << 8 | digest[i];
	return number;
}

/* Every setting, and none as it is by default. */
#define WHOLE_SERVICE                                                                              \
	"services = ( { name = \"mail\"; nodes = [ \"braavos\", \"astapor\" ]; "                   \
	"restart = { limit = 3; window = 900; }; failback = true; carrier_grace = 12.5; "          \
	"stack = ( { type = \"drbd\"; name = \"disk\"; resource = \"r0\"; " TIMES "}, "            \
	"{ type = \"filesystem\"; name = \"fs\"; directory = \"/srv\"; fstype = \"xfs\"; "         \
	"device = { astapor = \"/dev/drbd1\"; braavos = \"/dev/drbd2\"; }; "                       \
	"options = \"noatime,nodev\"; " TIMES "}, "                                                \
	"{ type = \"address\"; name = \"v4\"; ip = \"10.0.0.9/25\"; source = true; "               \
	"interface = { astapor = \"eth0\"; braavos = \"ens3\"; }; " TIMES "}, "                    \
	"{ type = \"address\"; name = \"v6\"; ip = \"fd00:0::9/64\"; interface = \"eth1\"; }, "    \
	"{ type = \"zimbra\"; name = \"suite\"; directory = \"/srv/z\"; user = \"mail\"; "         \
	"checks = [ \"imap\", \"smtp\" ]; check_interval = 7; " TIMES "} ); } ); "
#define WHOLE_REST                                                                                 \
	"fencing = ( { node = \"astapor\"; agent = \"fence_lab\"; timeout = 90; "                  \
	"power_on = false; level = 2; options = { ip = \"10.0.0.1\"; plug = 3; lanplus = true; "   \
	"}; }, "                                                                                   \
	"{ node = \"braavos\"; agent = \"/usr/sbin/fence_lab\"; action = \"reboot\"; } ); "        \
	"watchdog = { device = \"/dev/watchdog1\"; timeout = 15; lease = 11; }; "                  \
	"fencing_delay = 6; corosync_grace = 21; silence = 31; state_interval = 0.5;"

/* Nodes of different versions compare their files by it. And so no default has changed. */
static void the_digest_is_that_of_older_versions(void **state)
{
	static const struct {
		const char *text;
		uint64_t compared, shown;
	} known[] = {
		{WHOLE_SERVICE, 0x3b95b70e0d12d031, 0x3b95b70e0d12d031},
		{WHOLE_SERVICE "watchdog = { };", 0xa8bd8b1fab28a709, 0xa8bd8b1fab28a709},
		{WHOLE_SERVICE WHOLE_REST, 0x323035b406af5921, 0x5e170e08d67961dd},
	};

	(void)state;
	accept_with(SERVICES, right_lines[SERVICES], "astapor");
	assert_int_equal(number_of(config->digest), 0xa0f2053b094499b8);
	for (unsigned i = 0; i < sizeof(known) / sizeof(known[0]); i++) {
		if (parse_text(known[i].text, strlen(known[i].text), NULL) != 0)
			fail_msg("%s", error.text);
		assert_int_equal(number_of(config->digest), known[i].compared);
		assert_int_equal(number_of(config->shown_digest), known[i].shown);
	}
}

#define FILESYSTEM_OF(device, directory, fstype, options)                                          \
	"{ type = \"filesystem\"; device = \"" device "\"; directory = \"" directory               \
	"\"; fstype = \"" fstype "\"; options = \"" options "\"; },"

static void the_digest_tells_every_other_file(void **state)
{
	static const struct change changes[] = {
		{SERVICES, "services = ( {"}, /* the right one itself */
		{NAME, "name = \"zimbre\";"},
		{NODES, "nodes = [ \"braavos\", \"astapor\" ];"},
		{NODES, "nodes = [ \"astapor\", \"braavos\", \"volantis\" ];"},
		{FAILBACK, "failback = true;"},
		{FAILBACK, "carrier_grace = 11;"},
		{ADDRESS, "{ type = \"address\"; ip = \"172.17.18.190/24\"; interface = \"eth0\"; "
			  "source = true; },"},
		{RESTART, "restart = { limit = 2; window = 600; };"},
		{RESTART, "restart = { limit = 1; window = 600.5; };"},
		{ROOT, "watchdog = { device = \"/dev/watchdog\"; timeout = 11; };"},
		{ROOT, "silence = 31;"},
		{ROOT, "corosync_grace = 30;"},
		{FENCE_BRAAVOS, "{ node = \"braavos\"; agent = \"fence_ipmilan\"; }"},
		{FENCE_BRAAVOS, "{ node = \"braavos\"; agent = \"fence_ipmilan\"; timeout = 61; }"},
		{FENCE_BRAAVOS, "{ node = \"braavos\"; agent = \"fence_lab\"; }"},
		{FENCE_BRAAVOS, "{ node = \"braavos\"; agent = \"fence_ipmilan\"; options = { ip = "
				"\"10.0.0.3\"; }; }"},
		{FENCE_BRAAVOS,
		 "{ node = \"braavos\"; agent = \"fence_ipmilan\"; options = { username = "
		 "\"10.0.0.2\"; }; }"},
		{FENCE_BRAAVOS, "{ node = \"braavos\"; agent = \"fence_ipmilan\"; options = { ip = "
				"1; plug = 2; }; }"},
		{FENCE_BRAAVOS, "{ node = \"braavos\"; agent = \"fence_ipmilan\"; options = { ip = "
				"2; plug = 1; }; }"},
		{FENCE_BRAAVOS,
		 "{ node = \"braavos\"; agent = \"fence_ipmilan\"; power_on = false; }"},
		{FENCE_BRAAVOS, "{ node = \"braavos\"; agent = \"fence_ipmilan\"; level = 2; }"},
		{FENCE_BRAAVOS,
		 "{ node = \"braavos\"; agent = \"fence_ipmilan\"; action = \"reboot\"; }"},
		{DRBD, "{ type = \"drbd\"; name = \"disk\"; resource = \"optzimbra\"; },"},
		{DRBD, "{ type = \"drbd\"; resource = \"optzimbra\"; start_timeout = 241; },"},
		{DRBD, "{ type = \"drbd\"; resource = \"optzimbra\"; stop_timeout = 241; },"},
		{DRBD, "{ type = \"drbd\"; resource = \"optzimbra\"; monitor_timeout = 241; },"},
		{DRBD, "{ type = \"drbd\"; resource = \"optzimbra\"; monitor_interval = 241; },"},
		{DRBD, "{ type = \"drbd\"; resource = \"optzimbra\"; fall = 2; },"},
		{DRBD, "{ type = \"drbd\"; resource = \"optzimbr\"; },"},
		{FILESYSTEM, FILESYSTEM_OF("/dev/drbd1", "/opt/zimbra", "ext4", "noatime")},
		{FILESYSTEM, FILESYSTEM_OF("/dev/drbd0", "/opt/zimbra", "ext4", "noatime")},
		{FILESYSTEM, FILESYSTEM_OF("/dev/drbd0", "/opt/zimbra", "xfs", "noatime")},
		{FILESYSTEM, FILESYSTEM_OF("/dev/drbd0", "/opt", "ext4", "noatime")},
		{ZIMBRA, "{ type = \"zimbra\"; directory = \"/opt/zimbra2\"; }"},
		{ZIMBRA, "{ type = \"zimbra\"; user = \"mail\"; }"},
		{ZIMBRA, "{ type = \"zimbra\"; checks = [ \"imap\" ]; }"},
		{ZIMBRA, "{ type = \"zimbra\"; check_interval = 6; }"},
		{ADDRESS,
		 "{ type = \"address\"; ip = \"172.17.18.191/24\"; interface = \"eth0\"; },"},
		{ADDRESS,
		 "{ type = \"address\"; ip = \"172.17.18.190/25\"; interface = \"eth0\"; },"},
		{ROOT, ""}, /* no watchdog */
		{ROOT, "watchdog = { device = \"/dev/watchdog1\"; };"},
		{ROOT, "fencing_delay = 30;"},
		{ROOT, "state_interval = 2;"},
		{ROOT, "gateway = \"172.17.18.1\";"},
		{ROOT, "gateway = \"172.17.18.2\";"},
		{ROOT, "continue_alone_after = 60;"},
		{ROOT, "stall_grace = 30;"},
		{ROOT, "alerts = ( { command = \"/bin/true\"; } );"},
		{ROOT, "alerts = ( { command = \"/bin/true\"; level = \"error\"; } );"},
		{ADDRESS,
		 "{ type = \"address\"; ip = \"172.17.18.190/24\"; interface = { astapor = "
		 "\"eth0\"; braavos = \"eth1\"; }; },"},
		{ADDRESS,
		 "{ type = \"address\"; ip = \"172.17.18.190/24\"; interface = { astapor = "
		 "\"eth1\"; braavos = \"eth0\"; }; },"},
	};
	enum { CHANGES = sizeof(changes) / sizeof(changes[0]) };
	uint8_t digests[CHANGES][CONFIG_DIGEST_SIZE];

	(void)state;
	for (unsigned i = 0; i < CHANGES; i++) {
		digest_with(changes[i].line, changes[i].text, digests[i]);
		for (unsigned j = 0; j < i; j++)
			if (memcmp(digests[i], digests[j], sizeof(digests[0])) == 0)
				fail_msg("%s has the digest of %s", changes[i].text,
					 changes[j].text);
	}
}

/* Who may read the status and knows the rest of the file could try passwords until it fits. */
static void the_digest_that_is_shown_knows_no_password(void **state)
{
	static const char *const options[] = {"{ passwd = \"tiger\"; }", "{ passwd = \"zebra\"; }",
					      "{ passwd = 1234; }", "{ kennwort = \"zebra\"; }"};
	uint8_t shown[4][CONFIG_DIGEST_SIZE], compared[4][CONFIG_DIGEST_SIZE];

	(void)state;
	for (unsigned i = 0; i < 4; i++) {
		char line[256];

		snprintf(line, sizeof(line),
			 "{ node = \"braavos\"; agent = \"fence_ipmilan\"; options = %s; }",
			 options[i]);
		digest_with(FENCE_BRAAVOS, line, compared[i]);
		memcpy(shown[i], config->shown_digest, sizeof(shown[i]));
	}
	assert_memory_equal(shown[0], shown[1], sizeof(shown[0]));
	assert_memory_equal(shown[0], shown[2], sizeof(shown[0]));
	assert_memory_not_equal(shown[0], shown[3], sizeof(shown[0]));
	assert_memory_not_equal(compared[0], compared[1], sizeof(shown[0]));
	accept_with(ROOT, "silence = 31;", "astapor");
	assert_memory_not_equal(config->shown_digest, shown[0], sizeof(shown[0]));
}

static void a_unit_has_the_suffix_that_systemctl_gives_it(void **state)
{
	static const char *const units[][2] = {
		{"dovecot", "dovecot.service"},
		{"dovecot.service", "dovecot.service"},
		{"mail.target", "mail.target"},
		{"postgresql@15-main", "postgresql@15-main.service"},
		{"org.example.mail", "org.example.mail.service"},
		{"a\\\\x2db.service", "a\\x2db.service"}, /* libconfig takes one backslash */
	};

	(void)state;
	for (unsigned i = 0; i < sizeof(units) / sizeof(units[0]); i++) {
		char line[128];

		snprintf(line, sizeof(line), "{ type = \"systemd\"; unit = \"%s\"; }", units[i][0]);
		if (!ZCSMGR_SYSTEMD) {
			assert_true(is_refused(
				&(struct refusal){ZIMBRA, line, "was built without libsystemd",
						  "install libsystemd's development package", 0}));
			continue;
		}
		accept_with(ZIMBRA, line, "astapor");
		assert_int_equal(resource(3)->type, RESOURCE_SYSTEMD);
		assert_string_equal(resource(3)->systemd.unit, units[i][1]);
	}
}

static void only_default_timeouts_of_a_disk_follow_its_progress(void **state)
{
	(void)state;
	accept_with(FILESYSTEM, DISK "},", "astapor");
	assert_int_equal(config_longest_start_ms(resource(1)), 60000 + CONFIG_SLOW_DISK_MS);
	assert_int_equal(config_longest_stop_ms(resource(1)), 60000 + CONFIG_SLOW_DISK_MS);
	assert_int_equal(config_longest_stop_ms(resource(0)), 100000);
	accept_with(FILESYSTEM, DISK "stop_timeout = 60; },", "astapor");
	assert_int_equal(config_longest_start_ms(resource(1)), 60000 + CONFIG_SLOW_DISK_MS);
	assert_int_equal(config_longest_stop_ms(resource(1)), 60000);
	accept_with(FILESYSTEM, DISK "start_timeout = 90; },", "astapor");
	assert_int_equal(config_longest_start_ms(resource(1)), 90000);
	accept_with(FILESYSTEM, DISK "options = \"bind\"; },", "astapor");
	assert_int_equal(config_longest_stop_ms(resource(1)), 60000);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_unit_has_the_suffix_that_systemctl_gives_it),
		cmocka_unit_test(the_right_configuration_is_read_as_written),
		cmocka_unit_test(the_stack_is_read_in_its_order),
		cmocka_unit_test(every_option_of_a_resource_is_read),
		cmocka_unit_test(only_default_timeouts_of_a_disk_follow_its_progress),
		cmocka_unit_test(every_option_of_the_whole_is_read),
		cmocka_unit_test(fencing_is_found_by_its_node),
		cmocka_unit_test(each_node_takes_its_own_value),
		cmocka_unit_test(every_text_that_may_differ_does),
		cmocka_unit_test(the_digest_is_of_what_is_said_and_not_of_how),
		cmocka_unit_test(the_digest_is_that_of_older_versions),
		cmocka_unit_test(the_digest_tells_every_other_file),
		cmocka_unit_test(the_digest_that_is_shown_knows_no_password),
	};

	return cmocka_run_group_tests(tests, NULL, forget_config);
}
