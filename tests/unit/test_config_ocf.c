/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Resources of the type ocf in zcsmgr.conf: names of agents, and options of every kind. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "config_digest.h"
#include "config_file.h"
#include "config_guard.h"

#define AGENT(name) "{ type = \"ocf\"; agent = \"" name "\"; }"
#define OPTIONS(options)                                                                           \
	"{ type = \"ocf\"; agent = \"heartbeat:Dummy\"; options = { " options " }; }"

static const struct ocf_config *parse(const char *line, const char *node)
{
	accept_with(ZIMBRA, line, node);
	return &config->services[0].resources[3].ocf;
}

/* The digest of the file with that line. */
static uint64_t digest_of(const char *line, enum config_digest_of of)
{
	uint64_t digest = 0;

	parse(line, "astapor");
	config_digest_add(&digest, config, of);
	return digest;
}

static void an_agent_is_named_as_here_or_as_pacemaker_does(void **state)
{
	uint64_t digest = digest_of(AGENT("heartbeat:Dummy"), CONFIG_DIGEST_ALL);

	(void)state;
	assert_string_equal(parse(AGENT("heartbeat:Dummy"), NULL)->agent, "heartbeat:Dummy");
	assert_string_equal(parse(AGENT("ocf:heartbeat:Dummy"), NULL)->agent, "heartbeat:Dummy");
	assert_string_equal(parse(AGENT("ocf::heartbeat:Dummy"), NULL)->agent, "heartbeat:Dummy");
	assert_string_equal(parse(AGENT("ocf:LVM-activate"), NULL)->agent, "ocf:LVM-activate");
	assert_true(digest_of(AGENT("ocf:heartbeat:Dummy"), CONFIG_DIGEST_ALL) == digest);
	assert_false(digest_of(AGENT("heartbeat:Delay"), CONFIG_DIGEST_ALL) == digest);
}

static void other_names_are_refused(void **state)
{
	static const char *const names[] = {
		"Dummy",       ":Dummy",	   "heartbeat:",     "../x:Dummy",
		"a:../../sh",  "heartbeat:.Dummy", "a/b:c",	     "ocf:a:b:c",
		"systemd:x y", "heartbeat:-h",	   "heartbeat:Dümmy"};
	char line[128];

	(void)state;
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		snprintf(line, sizeof(line), "{ type = \"ocf\"; agent = \"%s\"; }", names[i]);
		assert_true(is_refused(&(struct refusal){
			.line = ZIMBRA,
			.text = line,
			.offends = names[i],
			.fix = "the provider and the name of an OCF resource agent"}));
	}
}

static void options_are_kept_by_name(void **state)
{
	static const char text[] = "a=it's \"§\" $HOME `id`; b\0fake=3\0neg=-1\0nic=eth1\0"
				   "on=true\0state=/run/ä.state\0";
	const struct ocf_config *ocf =
		parse(OPTIONS("state = \"/run/ä.state\"; fake = 3; on = true; neg = -1; "
			      "a = \"it's \\\"§\\\" $HOME `id`; b\"; "
			      "nic = { astapor = \"eth0\"; braavos = \"eth1\"; };"),
		      "braavos");

	(void)state;
	assert_memory_equal(ocf->options, text, sizeof(text));
}

static void the_order_of_options_means_nothing(void **state)
{
	uint64_t digest = digest_of(OPTIONS("a = 1; b = 2;"), CONFIG_DIGEST_ALL);

	(void)state;
	assert_true(digest_of(OPTIONS("b = 2; a = 1;"), CONFIG_DIGEST_ALL) == digest);
	assert_false(digest_of(OPTIONS("b = 1; a = 2;"), CONFIG_DIGEST_ALL) == digest);
	assert_false(digest_of(OPTIONS("a = 1;"), CONFIG_DIGEST_ALL) == digest);
}

static void a_password_is_in_no_digest_that_is_shown_and_makes_the_file_secret(void **state)
{
	static const char secret[] = OPTIONS("passwd = \"sesame\"; a = 1;");
	uint64_t all = digest_of(secret, CONFIG_DIGEST_ALL);
	uint64_t shown = digest_of(secret, CONFIG_DIGEST_SHOWN);
	char text[512];

	(void)state;
	config->mode = 0644;
	assert_int_equal(config_guard_file(config, text, sizeof(text)), CONFIG_READABLE);
	assert_false(digest_of(OPTIONS("passwd = \"other\"; a = 1;"), CONFIG_DIGEST_ALL) == all);
	assert_true(digest_of(OPTIONS("passwd = \"other\"; a = 1;"), CONFIG_DIGEST_SHOWN) == shown);
	assert_false(digest_of(OPTIONS("passwd = \"other\"; a = 2;"), CONFIG_DIGEST_SHOWN) ==
		     shown);
}

static void options_cannot_change_while_it_runs(void **state)
{
	struct resource_config before;

	(void)state;
	parse(OPTIONS("a = 1;"), NULL);
	before = config->services[0].resources[3];
	parse(OPTIONS("a = 2;"), NULL);
	assert_false(config_same_resource(&before, &config->services[0].resources[3]));
	parse("{ type = \"ocf\"; agent = \"heartbeat:Dummy\"; options = { a = 1; }; depth = 10; }",
	      NULL);
	assert_true(config_same_resource(&before, &config->services[0].resources[3]));
}

#define INSTANCE(name, instance)                                                                   \
	"{ type = \"ocf\"; name = \"" name "\"; agent = \"a:b\"; instance = \"" instance "\"; }"

static void the_instance_is_unique_and_cannot_change_while_it_runs(void **state)
{
	static const struct refusal list[] = {
		{ZIMBRA, INSTANCE("a", "../web"), "'instance' has the character '.'", "use letters",
		 0},
		{ZIMBRA, INSTANCE("a", "web") ", " INSTANCE("b", "web"), "both use 'web'",
		 "only one resource may use it", 0},
	};
	uint64_t digest = digest_of(INSTANCE("a", "p_web:0"), CONFIG_DIGEST_ALL);
	struct resource_config before = config->services[0].resources[3];

	(void)state;
	assert_string_equal(before.ocf.instance, "p_web:0");
	assert_false(digest_of(INSTANCE("a", "p_web:1"), CONFIG_DIGEST_ALL) == digest);
	assert_false(config_same_resource(&before, &config->services[0].resources[3]));
	assert_string_equal(parse(AGENT("heartbeat:Dummy"), NULL)->instance, "");
	ALL_ARE_REFUSED(list);
}

static void wrong_options_are_refused(void **state)
{
	static char longest[CONFIG_OCF_OPTIONS_SIZE + 512];
	static const struct refusal list[] = {
		{ZIMBRA, OPTIONS("a = 1.5;"), "'a' is a number", "a whole number", 0},
		{ZIMBRA, OPTIONS("a = ( 1 );"), "'a' is a list", "a string in quotes", 0},
		{ZIMBRA, OPTIONS("a = \"x\\ny\";"), "'a' has a control character (0x0a)",
		 "remove it", 0},
		{ZIMBRA, OPTIONS("a = \"\";"), "'a' is empty", "leave it out", 0},
		{ZIMBRA, OPTIONS("nic = { astapor = \"eth0\"; };"),
		 "'nic' has no value for node 'braavos'", "add one for every node", 0},
		{ZIMBRA, longest, "'options' are too long", "are limited to about 2048 characters",
		 0},
	};
	size_t length;

	(void)state;
	strcpy(longest, "{ type = \"ocf\"; agent = \"heartbeat:Dummy\"; options = { ");
	for (char name = 'a'; name <= 'j'; name++) {
		length = strlen(longest);
		snprintf(longest + length, sizeof(longest) - length, "%c = \"%0220d\"; ", name, 1);
	}
	strcat(longest, "}; }");
	ALL_ARE_REFUSED(list);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_agent_is_named_as_here_or_as_pacemaker_does),
		cmocka_unit_test(other_names_are_refused),
		cmocka_unit_test(options_are_kept_by_name),
		cmocka_unit_test(the_order_of_options_means_nothing),
		cmocka_unit_test(
			a_password_is_in_no_digest_that_is_shown_and_makes_the_file_secret),
		cmocka_unit_test(options_cannot_change_while_it_runs),
		cmocka_unit_test(the_instance_is_unique_and_cannot_change_while_it_runs),
		cmocka_unit_test(wrong_options_are_refused),
	};

	return cmocka_run_group_tests(tests, NULL, forget_config);
}
