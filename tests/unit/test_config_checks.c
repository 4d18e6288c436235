/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The setting `checks` of systemd and OCF resources. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "config_file.h"
#include "config_guard.h"
#include "config_shown.h"

#define WITH(settings) "{ type = \"ocf\"; agent = \"heartbeat:nginx\"; " settings " }"
#define CHECK(members) WITH("checks = ( { " members " } );")

static const struct resource_config *parse(const char *line, const char *node)
{
	if (parse_with(ZIMBRA, line, node) != 0)
		fail_msg("%s", error.text);
	return &config->services[0].resources[3];
}

static void a_name_alone_means_the_usual_port(void **state)
{
	const struct resource_config *resource =
		parse(WITH("checks = [ \"postgresql\", \"http\" ];"), NULL);

	(void)state;
	assert_int_equal(resource->checks.count, 2);
	assert_int_equal(resource->checks.of[0].type, HEALTH_POSTGRESQL);
	assert_int_equal(resource->checks.of[0].port, 5432);
	assert_string_equal(resource->checks.of[1].path, "/");
}

static void checks_change_only_the_default_of_fall(void **state)
{
	(void)state;
	assert_int_equal(parse(WITH(""), NULL)->fall, 1);
	assert_int_equal(parse(WITH("checks = [ \"smtp\" ];"), NULL)->fall, 3);
	assert_int_equal(parse(WITH("checks = [ \"smtp\" ]; fall = 1;"), NULL)->fall, 1);
}

static void each_node_may_have_its_own_address(void **state)
{
	const char *line = CHECK("type = \"smtp\"; ip = { astapor = \"10.0.0.1\"; "
				 "braavos = \"FD00:0::2\"; };");

	(void)state;
	assert_string_equal(parse(line, "astapor")->checks.of[0].place, "10.0.0.1");
	assert_string_equal(parse(line, "braavos")->checks.of[0].place, "fd00::2");
}

static void every_change_is_in_the_digest_and_allowed_while_running(void **state)
{
	static const char *const lines[] = {
		WITH("fall = 3;"),
		CHECK("type = \"http\";"),
		CHECK("type = \"tcp\"; port = 80;"),
		CHECK("type = \"http\"; port = 81;"),
		CHECK("type = \"http\"; ip = \"::1\";"),
		CHECK("type = \"http\"; path = \"/a\";"),
	};
	uint8_t digests[sizeof(lines) / sizeof(lines[0])][CONFIG_DIGEST_SIZE];
	const struct resource_config first = *parse(lines[0], NULL);

	(void)state;
	for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++) {
		assert_true(config_same_resource(&first, parse(lines[i], NULL)));
		memcpy(digests[i], config->digest, CONFIG_DIGEST_SIZE);
		for (size_t j = 0; j < i; j++)
			assert_memory_not_equal(digests[i], digests[j], CONFIG_DIGEST_SIZE);
	}
}

static void a_token_in_a_path_stays_hidden(void **state)
{
	const char *line = CHECK("type = \"http\"; path = \"/up?token=hunter2\";");
	const char *text = text_with(ZIMBRA, line);
	json_auto_t *secrets = json_object();
	char *shown = config_shown_text("test.conf", text, strlen(text), secrets), why[512];
	uint8_t digest[CONFIG_DIGEST_SIZE];

	(void)state;
	assert_non_null(strstr(shown, "\"http\""));
	assert_null(strstr(shown, "hunter2"));
	free(shown);
	parse(CHECK("type = \"http\";"), NULL);
	memcpy(digest, config->shown_digest, sizeof(digest));
	parse(line, NULL);
	assert_memory_equal(digest, config->shown_digest, sizeof(digest));
	config->mode = 0644;
	assert_int_equal(config_guard_file(config, why, sizeof(why)), CONFIG_READABLE);
}

static void mistakes_are_refused_with_their_fix(void **state)
{
	static const char *const mistakes[][3] = {
		{WITH("checks = \"smtp\";"), "'checks' must be a list", "write checks = ("},
		{WITH("checks = [ 25 ];"), "is a number", "a string"},
		{WITH("checks = [ \"https\" ];"), "'https'", "type = \"tls\""},
		{WITH("checks = [ \"tcp\" ];"), "no default port", "port = "},
		{WITH("checks = [ \"command\" ];"), "missing 'command'", "add command = "},
		{WITH("checks = [ \"smtp\", \"imap\", \"ldap\", \"http\", \"mysql\" ];"),
		 "5 elements", "at most 4"},
		{CHECK("port = 25;"), "missing 'type'", "add type = "},
		{CHECK("type = \"smtp\"; port = 65536;"), "65536", "from 1 to 65535"},
		{CHECK("type = \"smtp\"; path = \"/\";"), "unknown key 'path'", "port, ip, socket"},
		{CHECK("type = \"smtp\"; ip = \"localhost\";"), "'localhost'", "IPv4 or IPv6"},
		{CHECK("type = \"lmtp\"; port = 24; socket = \"/s\";"), "both", "remove one"},
		{CHECK("type = \"lmtp\"; socket = \"lmtp\";"), "'lmtp'", "absolute path"},
		{CHECK("type = \"http\"; path = \"up\";"), "'path' must begin", "\"/health\""},
		{CHECK("type = \"http\"; path = \"/\\r\\n\";"), "control character", "remove it"},
		{CHECK("type = \"command\"; command = \"true\";"), "'true'", "absolute path"},
		{CHECK("type = \"command\"; command = \"/bin/x -p y\";"), "no arguments", "script"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(mistakes) / sizeof(mistakes[0]); i++)
		assert_true(is_refused(&(struct refusal){ZIMBRA, mistakes[i][0], mistakes[i][1],
							 mistakes[i][2], 0}));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_name_alone_means_the_usual_port),
		cmocka_unit_test(checks_change_only_the_default_of_fall),
		cmocka_unit_test(each_node_may_have_its_own_address),
		cmocka_unit_test(every_change_is_in_the_digest_and_allowed_while_running),
		cmocka_unit_test(a_token_in_a_path_stays_hidden),
		cmocka_unit_test(mistakes_are_refused_with_their_fix),
	};

	return cmocka_run_group_tests(tests, NULL, forget_config);
}
