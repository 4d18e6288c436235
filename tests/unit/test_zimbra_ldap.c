/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Zimbra's remote LDAP servers, with small servers in a network namespace of the test. Needs
   root. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "little_server.h"
#include "zimbra_host.h"
#include "zimbra_ldap.h"
#include "zimbra_ldap_monitor.h"

#define BOUND	     "\x30\x0c\x02\x01\x01\x61\x07\x0a\x01\x00\x04\x00\x04\x00"
#define SERVER_HELLO "\x16\x03\x03\x00\x40\x02"
#define REMOTE	     "ldap://replica.got.com:389 ldap://master.got.com:389"

static const struct little_server slapd = {
	.greeting = BOUND, .size = sizeof(BOUND) - 1, .asked_first = true};
static const struct little_server tls_slapd = {
	.greeting = SERVER_HELLO, .size = sizeof(SERVER_HELLO) - 1, .asked_first = true};
static const struct little_server hung_slapd = {.keeps_on = true};

static char urls[ZIMBRA_LDAP_URLS_SIZE], failing[ZIMBRA_LDAP_TEXT_SIZE];

/* Returns the servers that are needed. roles: the lines of zmcontrol's cache. */
static const char *needed(const char *ldap_url, const char *roles)
{
	char xml[1024];

	snprintf(xml, sizeof(xml),
		 "<localconfig>\n<key name=\"ldap_master_url\"><value>ldap://other</value></key>\n"
		 "<key name=\"ldap_url\">\r\n  <value>%s</value>\r\n</key>\n"
		 "<key name=\"zimbra_server_hostname\"><value>store.got.com</value></key>\n"
		 "</localconfig>\n",
		 ldap_url);
	write_file(path_of("zimbra/conf/localconfig.xml"), xml);
	write_file(path_of("zimbra/log/.zmcontrol.cache"), roles);
	zimbra_ldap_read(&context, urls);
	return urls;
}

static void a_mailbox_server_needs_the_servers_of_ldap_url(void **state)
{
	(void)state;
	assert_string_equal(needed(REMOTE, "mailbox\n"), REMOTE);
	assert_string_equal(needed("\n " REMOTE " \r\n", "mailbox\n"), REMOTE);
	assert_string_equal(needed(REMOTE, ""), REMOTE);
	assert_string_equal(needed("", "mailbox\n"), "");
}

static void no_start_waits_for_the_own_slapd(void **state)
{
	(void)state;
	assert_string_equal(needed("ldap://store.got.com:389", "mailbox\n"), "");
	assert_string_equal(needed("ldap://master.got.com ldap://store.got.com", ""), "");
	assert_string_equal(needed("ldap://192.0.2.7:389", "ldap\nmailbox\n"), "");

	/* On a full disk the cache is empty. The data may remain after the role was removed. */
	make_directory("zimbra/data/ldap/config");
	assert_string_equal(needed("ldap://192.0.2.7:389", ""), "");
	assert_string_equal(needed(REMOTE, "mailbox\n"), REMOTE);
	assert_int_equal(rmdir(path_of("zimbra/data/ldap/config")), 0);
}

static void every_form_of_url_is_probed(void **state)
{
	(void)state;
	little_server_open(slapd, "127.0.0.2", 389);
	little_server_open(slapd, "::1", 1389);
	little_server_open(tls_slapd, "127.0.0.2", 636);
	assert_int_equal(zimbra_ldap_probe("ldap://master.got.com ldap://master.got.com:389/ "
					   "ldap://127.0.0.2:389\n\tldap://[::1]:1389 "
					   "ldaps://master.got.com LDAPS://127.0.0.2:636 "
					   "ldap://master.got.com/ ",
					   failing),
			 7);
	assert_string_equal(failing, "");
}

static void each_failure_is_named(void **state)
{
	(void)state;
	little_server_open(slapd, "127.0.0.2", 389);
	little_server_open(hung_slapd, "127.0.0.3", 389);
	assert_int_equal(
		zimbra_ldap_probe("ldap://127.0.0.3 ldap://127.0.0.4 ldap://unknown nonsense "
				  "ldap://master.got.com",
				  failing),
		1);
	assert_string_equal(failing,
			    "ldap://127.0.0.3 (timeout), ldap://127.0.0.4 (refused), "
			    "ldap://unknown (name not resolved), nonsense (name not resolved)");
}

static void a_start_remembers_the_servers_and_waits_for_them(void **state)
{
	(void)state;
	needed(REMOTE, "mailbox\n");
	assert_true(zimbra_ldap_has_delayed(&context));
	assert_non_null(strstr(context.text, "ldap://master.got.com:389 (refused)"));
	zimbra_ldap_recall("mail", urls);
	assert_string_equal(urls, REMOTE);

	little_server_open(slapd, "127.0.0.2", 389);
	assert_false(zimbra_ldap_has_delayed(&context));
}

static void a_single_server_forgets_the_servers_and_has_no_monitor(void **state)
{
	(void)state;
	zimbra_ldap_remember("mail", REMOTE);
	write_file(path_of("mail.no-ldap"), "");
	assert_true(zimbra_ldap_is_lost(&context));
	needed("ldap://store.got.com:389", "ldap\nmailbox\n");
	assert_false(zimbra_ldap_has_delayed(&context));
	assert_int_equal(zimbra_ldap_monitor(&context), OUTCOME_OK);
	assert_false(zimbra_ldap_is_lost(&context));
}

static int set_up(void **state)
{
	if (host_open(state) != 0 || unshare(CLONE_NEWNET) != 0)
		return -1;
	write_file("/etc/hosts", "127.0.0.2 master.got.com\n127.0.0.5 replica.got.com\n");
	configure("suite", "zimbra");
	snprintf(service.name, sizeof(service.name), "mail");
	make_directory("zimbra/conf");
	make_directory("zimbra/log");
	driver_run_directory = zimbra_ldap_directory = folder;
	return system("ip link set lo up");
}

int main(void)
{
#define TEST(name) cmocka_unit_test_teardown(name, little_server_forget_all)
	const struct CMUnitTest tests[] = {
		TEST(a_mailbox_server_needs_the_servers_of_ldap_url),
		TEST(no_start_waits_for_the_own_slapd),
		TEST(every_form_of_url_is_probed),
		TEST(each_failure_is_named),
		TEST(a_start_remembers_the_servers_and_waits_for_them),
		TEST(a_single_server_forgets_the_servers_and_has_no_monitor),
	};

	return cmocka_run_group_tests(tests, set_up, host_close);
}
