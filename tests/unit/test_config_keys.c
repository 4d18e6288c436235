/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Every key of zcsmgr.conf: misspelt, twice, where it does not belong, of the wrong kind. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "config_groups.h"

static bool unknown_is_refused(const struct group *group, const char *key, const char *fix)
{
	char line[512], member[128], offends[128];

	snprintf(member, sizeof(member), "%s = 1;", key);
	write_member(line, group, member);
	snprintf(offends, sizeof(offends), "unknown key '%s' in %s; ", key, group->settings->what);
	return is_refused(&(struct refusal){
		.line = group->line, .text = line, .offends = offends, .fix = fix});
}

static void a_misspelt_key_is_answered_by_the_right_one(void **state)
{
	unsigned wrong = 0;

	(void)state;
	for (unsigned i = 0; i < GROUPS; i++)
		for (unsigned j = 0; groups[i].settings->rows[j].key; j++) {
			const char *right = groups[i].settings->rows[j].key;
			char key[64], fix[64];

			snprintf(fix, sizeof(fix), "did you mean '%s'? Allowed: ", right);
			snprintf(key, sizeof(key), "%sx", right);
			wrong += !unknown_is_refused(&groups[i], key, fix);
			if (strlen(right) < 4)
				continue; /* too little is left to tell what was meant */
			snprintf(key, sizeof(key), "%.*s", (int)strlen(right) - 1, right);
			wrong += !unknown_is_refused(&groups[i], key, fix);
		}
	assert_int_equal(wrong, 0);
}

static void a_key_of_nowhere_is_answered_by_all_that_are_allowed(void **state)
{
	unsigned wrong = 0;

	(void)state;
	for (unsigned i = 0; i < GROUPS; i++) {
		char fix[256] = "allowed: ";

		for (unsigned j = 0; groups[i].settings->rows[j].key; j++)
			snprintf(fix + strlen(fix), sizeof(fix) - strlen(fix), "%s%s",
				 j ? ", " : "", groups[i].settings->rows[j].key);
		wrong += !unknown_is_refused(&groups[i], "quux", fix);
	}
	assert_int_equal(wrong, 0);
}

static void a_key_given_twice_is_refused(void **state)
{
	unsigned wrong = 0;

	(void)state;
	for (unsigned i = 0; i < GROUPS; i++)
		for (unsigned j = 0; groups[i].settings->rows[j].key; j++) {
			const char *key = groups[i].settings->rows[j].key;
			char line[512], members[128];

			snprintf(members, sizeof(members), "%s = 1; %s = 1;", key, key);
			write_member(line, &groups[i], members);
			wrong +=
				!is_refused(&(struct refusal){.line = groups[i].line,
							      .text = line,
							      .offends = "duplicate key in a group",
							      .fix = "; remove one"});
		}
	assert_int_equal(wrong, 0);
}

/* ---- of the wrong kind ---------------------------------------------------------------------- */

static const struct {
	const char *value, *is;
} kinds[] = {
	{"\"x\"", "is a string"}, {"7", "is a number"},	  {"true", "is true"},
	{"( 1 )", "is a list"},	  {"[ 1 ]", "is a list"},
};

enum { KINDS = sizeof(kinds) / sizeof(kinds[0]) };

static void what_is_a_group_is_nothing_else(void **state)
{
	static const struct {
		enum line line;
		const char *key, *format, *fix;
	} places[] = {
		{RESTART, "restart", "restart = %s;",
		 "a group, such as { limit = 1; window = 600; }"},
		{ROOT, "watchdog", "watchdog = %s;",
		 "a group, such as { timeout = 35; lease = 45; }"},
		{ZIMBRA, "options",
		 "{ type = \"ocf\"; agent = \"heartbeat:nginx\"; options = %s; }",
		 "a group, such as { ip = \"10.0.0.9\"; cidr_netmask = 24; }"},
		{FENCE_ASTAPOR, "options",
		 "{ node = \"astapor\"; agent = \"fence_ipmilan\"; options = %s; },",
		 "a group, such as { ip = \"10.0.0.1\"; username = \"admin\"; }"},
	};
	unsigned wrong = 0;

	(void)state;
	for (unsigned i = 0; i < sizeof(places) / sizeof(places[0]); i++)
		for (unsigned j = 0; j < KINDS; j++) {
			const char *at = strstr(places[i].format, "%s");
			char line[256], offends[64];

			snprintf(line, sizeof(line), "%.*s%s%s", (int)(at - places[i].format),
				 places[i].format, kinds[j].value, at + 2);
			snprintf(offends, sizeof(offends), "'%s' %s; it must be ", places[i].key,
				 kinds[j].is);
			wrong += !is_refused(&(struct refusal){.line = places[i].line,
							       .text = line,
							       .offends = offends,
							       .fix = places[i].fix});
		}
	assert_int_equal(wrong, 0);
}

#define STACK_OF(text)                                                                             \
	"services = ( { name = \"a\"; nodes = [ \"astapor\" ]; stack = " text "; } );"
#define RIGHT_STACK "( { type = \"drbd\"; resource = \"r0\"; } )"

static void what_is_a_list_is_nothing_else(void **state)
{
	static const struct {
		const char *key, *format, *fix;
	} places[] = {
		{"services", "services = %s;", "write services = ( { name = \"zimbra\"; ... } );"},
		{"nodes", "services = ( { name = \"a\"; nodes = %s; stack = " RIGHT_STACK "; } );",
		 "write nodes = [ \"astapor\", \"braavos\" ]"},
		{"stack", STACK_OF("%s"), "write stack = ( { type = \"drbd\"; ... }, ... )"},
		{"checks", STACK_OF("( { type = \"zimbra\"; checks = %s; } )"),
		 "write some of [ \"smtp\", \"lmtp\", \"imap\", \"ldap\", \"mysql\", \"https\" ]"},
		{"fencing", STACK_OF(RIGHT_STACK) " fencing = %s;",
		 "write fencing = ( { node = \"astapor\"; agent = "},
	};
	static const char *const others[] = {"\"x\"", "7", "true", "{ a = 1; }", "( )", "[ ]"};
	unsigned wrong = 0;

	(void)state;
	for (unsigned i = 0; i < sizeof(places) / sizeof(places[0]); i++)
		for (unsigned j = 0; j < sizeof(others) / sizeof(others[0]); j++) {
			const char *at = strstr(places[i].format, "%s");
			char text[256], offends[80];

			snprintf(text, sizeof(text), "%.*s%s%s", (int)(at - places[i].format),
				 places[i].format, others[j], at + 2);
			snprintf(offends, sizeof(offends),
				 "'%s' must be a list with at least one element", places[i].key);
			wrong += !is_text_refused(text, strlen(text), 1, offends, places[i].fix);
		}
	assert_int_equal(wrong, 0);
}

static void the_outermost_parts_must_be_there(void **state)
{
	static const struct {
		const char *text, *offends, *fix;
	} texts[] = {
		{"silence = 30;", "the file is missing 'services'",
		 "add services = ( { name = \"zimbra\"; ... } );"},
		{"services = ( { name = \"a\"; nodes = [ \"astapor\" ]; } );",
		 "a service is missing 'stack'", "add stack = ( { type = \"drbd\"; ... }, ... )"},
		{"services = ( 1 );", "an element of 'services' must be a group in braces",
		 "as { name = \"zimbra\"; ... }"},
		{"services = [ \"a\" ];", "an element of 'services' must be a group in braces",
		 "as { name = \"zimbra\"; ... }"},
	};
	unsigned wrong = 0;

	(void)state;
	for (unsigned i = 0; i < sizeof(texts) / sizeof(texts[0]); i++)
		wrong += !is_text_refused(texts[i].text, strlen(texts[i].text), 1, texts[i].offends,
					  texts[i].fix);
	assert_int_equal(wrong, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_misspelt_key_is_answered_by_the_right_one),
		cmocka_unit_test(a_key_of_nowhere_is_answered_by_all_that_are_allowed),
		cmocka_unit_test(a_key_given_twice_is_refused),
		cmocka_unit_test(what_is_a_group_is_nothing_else),
		cmocka_unit_test(what_is_a_list_is_nothing_else),
		cmocka_unit_test(the_outermost_parts_must_be_there),
	};
	int failed = cmocka_run_group_tests(tests, NULL, forget_config);

	print_message("%u refusals were tried\n", refusals);
	return failed;
}
