/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How the Zimbra driver reads zmcontrol's output and the servers' answers, and what `check` finds.
   Needs root. */
#include <arpa/inet.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <unistd.h>

#include <cmocka.h>

#include "health_protocol.h"
#include "mount_users_process.h"
#include "program.h"
#include "zimbra_control.h"
#include "zimbra_host.h"
#include "zimbra_installed.h"
#include "zimbra_localconfig.h"
#include "zimbra_operator.h"
#include "zimbra_validate.h"

/* ---- what zmcontrol says -------------------------------------------------------------------- */

static void running_parts_are_not_stopped(void **state)
{
	char names[96];

	(void)state;
	assert_int_equal(zimbra_control_stopped("Host mail.got.com\n"
						"\tamavis                  Running\n"
						"\tservice webapp          Running\n",
						names, sizeof(names)),
			 0);
	assert_string_equal(names, "");
	assert_int_equal(zimbra_control_stopped("", names, sizeof(names)), 0);
}

static void stopped_parts_are_named_without_explanations(void **state)
{
	char names[96];

	(void)state;
	assert_int_equal(zimbra_control_stopped("Host mail.got.com\n"
						"\tamavis                  Running\n"
						"\tmta                     Stopped\n"
						"\t\tpostfix is not running. Stopped\n"
						"\tservice webapp          Stopped  \r\n"
						"\tstats                   Stopped",
						names, sizeof(names)),
			 3);
	assert_string_equal(names, "mta, service webapp, stats");
}

static void similar_lines_are_no_stopped_parts(void **state)
{
	static const char *const lines[] = {
		"Stopped",   "\tStopped",     "\t Stopped",   "\t\tmta Stopped", "mta  Stopped\n",
		"\tmta\tNo", "\tmta stopped", "\tmta Stop\n", "\n\n\t\n",	 "\tm",
	};
	char names[96];

	(void)state;
	for (unsigned i = 0; i < sizeof(lines) / sizeof(lines[0]); i++)
		assert_int_equal(zimbra_control_stopped(lines[i], names, sizeof(names)), 0);
}

static void names_that_do_not_fit_are_still_counted(void **state)
{
	char status[4096] = "", exact[12];

	(void)state;
	for (unsigned i = 0; i < 100; i++)
		strcat(status, "\tmailbox Stopped\n");
	assert_int_equal(zimbra_control_stopped(status, exact, sizeof(exact)), 100);
	assert_string_equal(exact, "mailbox, ma");
}

static void a_part_that_did_not_start_is_recognised(void **state)
{
	static const char said[] = "Host mail.got.com\n"
				   "\tStarting zmconfigd...Done.\n"
				   "\tStarting proxy...Failed.\n"
				   "Starting proxy...failed.\n\n\n"
				   "\tStarting service webapp...Done.\n"
				   "\tStarting spell...skipped.\n"
				   "\t\t/opt/zimbra/bin/zmspellctl missing or not executable.\n"
				   "\tStarting mta...";

	(void)state;
	assert_true(zimbra_control_has_failed(said, "proxy"));
	assert_false(zimbra_control_has_failed(said, "zmconfigd"));
	assert_false(zimbra_control_has_failed(said, "spell"));
	assert_false(zimbra_control_has_failed(said, "mta"));
	assert_false(zimbra_control_has_failed(said, "ldap"));
	assert_false(zimbra_control_has_failed("", "proxy"));
}

static void a_failed_start_quotes_the_first_service_that_failed(void **state)
{
	char two[] =
		"Host mail\n\tStarting ldap...Done.\n\tStarting mta...Failed.\nsudo: a password "
		"is required\n\n\n\tStarting proxy...Failed.\n\tStarting stats...Done.\n";
	char last[] = "Host mail\n\tStarting ldap...Failed.\n\n";
	char none[] = "Host mail\n\tStarting ldap...Done.\nKilled\n";

	(void)state;
	assert_string_equal(zimbra_control_first_failure(two),
			    "Starting mta...Failed. sudo: a password is required");
	assert_string_equal(zimbra_control_first_failure(last), "Starting ldap...Failed.");
	assert_string_equal(zimbra_control_first_failure(none), "Killed");
}

static void the_last_line_is_the_last_that_is_not_blank(void **state)
{
	char said[] = "Host mail\n\tStarting ldap...Done.\n\tFailed.  \r\n \t\r\n\n";
	char blank[] = " \n\t\n", none[] = "";

	(void)state;
	assert_string_equal(zimbra_control_last_line(said), "Failed.  ");
	assert_string_equal(zimbra_control_last_line(blank), "no output");
	assert_string_equal(zimbra_control_last_line(none), "no output");
}

static void each_way_to_end_has_a_text(void **state)
{
	static const struct {
		int code;
		const char *words;
	} ends[] = {
		{0, "exited with 0"},
		{1, "exited with 1"},
		{PROGRAM_TIMEOUT, "timed out and was killed"},
		{PROGRAM_KILLED, "was killed by a signal"},
		{PROGRAM_NOT_FOUND, "could not be run"},
		{PROGRAM_ERROR, "could not be run"},
	};

	(void)state;
	for (unsigned i = 0; i < sizeof(ends) / sizeof(ends[0]); i++)
		assert_string_equal(zimbra_control_ended(ends[i].code), ends[i].words);
}

/* ---- what administrators run ---------------------------------------------------------------- */

#define ORDER(words) words, sizeof(words)

static void an_administrators_command_is_recognised(void **state)
{
	static const struct {
		const char *arguments;
		size_t size;
		const char *order;
	} orders[] = {
		{ORDER("/usr/bin/perl\0/opt/zimbra/bin/zmcontrol\0restart"), "zmcontrol restart"},
		{ORDER("/usr/bin/perl\0-w\0./zmcontrol\0stop"), "zmcontrol stop"},
		{ORDER("/bin/bash\0/opt/zimbra/bin/zmmailboxdctl\0start\0norewrite"),
		 "zmmailboxdctl start"},
		{ORDER("/bin/bash\0/opt/zimbra/bin/ldap\0stop"), "ldap stop"},
	};
	static const struct {
		const char *arguments;
		size_t size;
	} others[] = {
		{"", 0},
		{ORDER("zmcontrol")},
		{ORDER("/usr/bin/perl\0/opt/zimbra/bin/zmcontrol\0status")},
		{ORDER("/usr/bin/perl\0/opt/zimbra/libexec/zmlogger\0start")},
		{ORDER("vi\0zmcontrol")},
		{"zmcontrol\0stop", 14}, /* incomplete */
		{ORDER("a\0b\0c\0d\0e\0zmcontrol\0stop")},
	};
	char order[32];

	(void)state;
	for (unsigned i = 0; i < sizeof(orders) / sizeof(orders[0]); i++) {
		assert_true(zimbra_operator_is_command(orders[i].arguments, orders[i].size, order));
		assert_string_equal(order, orders[i].order);
	}
	for (unsigned i = 0; i < sizeof(others) / sizeof(others[0]); i++)
		assert_false(
			zimbra_operator_is_command(others[i].arguments, others[i].size, order));
}

static void a_servers_name_is_read_from_its_configuration(void **state)
{
	static const char *const good[] = {
		"<key name=\"zimbra_server_hostname\">\n<value>zcs-ha.got.com</value>\n</key>",
		"<key name=\"a\"><value>b</value></key>"
		"<key name=\"zimbra_server_hostname\"><value>\n zcs-ha.got.com\n</value></key>",
	};
	static const char *const bad[] = {
		"",
		"<key name=\"zimbra_server_hostname\">",
		"<key name=\"zimbra_server_hostname\"></key><value>other</value>",
		"<key name=\"zimbra_server_hostname\"><value></value></key>",
		"<key name=\"zimbra_server_hostname\"><value>cut off",
		"<key name=\"zimbra_server_hostnames\"><value>other</value></key>",
		"<key name=\"zimbra_server_hostname\"><value>long-long-long-name</value></key>",
	};
	char name[16];

	(void)state;
	for (unsigned i = 0; i < sizeof(good) / sizeof(good[0]); i++) {
		assert_int_equal(zimbra_localconfig_server_name(good[i], name, sizeof(name)), 0);
		assert_string_equal(name, "zcs-ha.got.com");
	}
	for (unsigned i = 0; i < sizeof(bad) / sizeof(bad[0]); i++)
		assert_int_equal(zimbra_localconfig_server_name(bad[i], name, sizeof(name)), -1);
}

/* ---- what counts as an answer --------------------------------------------------------------- */

/* Copies the answer into memory of exactly its size, so that the sanitizer notices who reads beyond
   it. */
static enum health_answer judge(enum health_type check, const char *answer, size_t size)
{
	uint8_t *exact = malloc(size ? size : 1);
	enum health_answer judgement;

	assert_non_null(exact);
	memcpy(exact, answer, size);
	judgement = health_protocol_classify(check, exact, size);
	free(exact);
	return judgement;
}

#define BOUND "\x30\x0c\x02\x01\x01\x61\x07\x0a\x01\x00\x04\x00\x04\x00"

struct sample {
	enum health_type check;
	size_t enough; /* number of bytes that are enough to judge */
	size_t size;
	const char *words;
};

#define SAMPLE(check, enough, words)                                                               \
	{                                                                                          \
		HEALTH_##check, enough, sizeof(words) - 1, words                                   \
	}

static void a_good_answer_is_awaited_until_it_is_clear(void **state)
{
	static const struct sample good[] = {
		SAMPLE(SMTP, 3, "220 mail"), SAMPLE(SMTP, 3, "220-mail"),
		SAMPLE(LMTP, 3, "220 mail"), SAMPLE(IMAP, 4, "* OK mail"), SAMPLE(LDAP, 6, BOUND),
		/* The server refuses anonymous binds, but it works. */
		SAMPLE(LDAP, 6, "\x30\x0c\x02\x01\x01\x61\x07\x0a\x01\x30\x04\x00\x04\x00"),
		SAMPLE(LDAP, 8, "\x30\x82\x00\x0c\x02\x01\x01\x61\x07\x0a\x01\x00\x04\x00\x04\x00"),
		SAMPLE(LDAP, 10, "\x30\x84\x00\x00\x00\x0c\x02\x01\x01\x61\x07\x0a\x01\x00"),
		SAMPLE(MYSQL, 5, "\x4a\x00\x00\x00\x0a\x31"),
		SAMPLE(TLS, 5, "\x16\x03\x03\x00\x31\x02"),
		SAMPLE(TLS, 5, "\x15\x03\x01\x00\x02\x02\x28"), /* an alert: the server works */
	};

	(void)state;
	for (size_t i = 0; i < sizeof(good) / sizeof(good[0]); i++)
		for (size_t size = 0; size <= good[i].size; size++)
			assert_int_equal(judge(good[i].check, good[i].words, size),
					 size < good[i].enough ? HEALTH_ANSWER_MORE
							       : HEALTH_ANSWER_GOOD);
}

static void a_server_that_sends_clients_away_is_busy(void **state)
{
	static const struct sample busy[] = {
		SAMPLE(SMTP, 35, "421 4.3.2 All server ports are busy"),
		SAMPLE(LMTP, 12, "421 too busy"),
		SAMPLE(IMAP, 27, "* BYE Connection queue full"),
		SAMPLE(MYSQL, 7, "\x4a\x00\x00\x00\xff\x10\x04Too many connections"),
	};

	(void)state;
	for (size_t i = 0; i < sizeof(busy) / sizeof(busy[0]); i++)
		for (size_t size = 0; size <= busy[i].size; size++)
			assert_int_equal(judge(busy[i].check, busy[i].words, size),
					 size < busy[i].enough ? HEALTH_ANSWER_MORE
							       : HEALTH_ANSWER_BUSY);
}

static void a_bad_answer_is_known_at_its_first_wrong_byte(void **state)
{
	static const struct sample bad[] = {
		SAMPLE(SMTP, 1, "554 no"),
		SAMPLE(SMTP, 3, "221 bye"),
		SAMPLE(SMTP, 2,
		       "2"
		       "\0"
		       "20"),
		SAMPLE(LMTP, 2, "450 no"),
		SAMPLE(IMAP, 4, "* BAD"),
		SAMPLE(LDAP, 1, "HTTP/1.1"),
		SAMPLE(LDAP, 2, "\x30\x80\x02\x01\x01\x61"),	     /* of indefinite length */
		SAMPLE(LDAP, 2, "\x30\x85\x00\x00\x00\x00\x0c\x02"), /* too many bytes of length */
		SAMPLE(LDAP, 6, "\x30\x0c\x02\x01\x02\x61\x07"), /* an answer to another message */
		SAMPLE(LDAP, 6, "\x30\x0c\x02\x01\x01\x64\x07"), /* an answer to a search */
		SAMPLE(MYSQL, 4, "\x4a\x00\x00\x01\x0a"),
		SAMPLE(MYSQL, 5, "\x4a\x00\x00\x00\x09\x31"),
		SAMPLE(TLS, 1, "HTTP/1.1 400 Bad Request"),
		SAMPLE(TLS, 2, "\x16\x02\x03"),
	};

	(void)state;
	for (size_t i = 0; i < sizeof(bad) / sizeof(bad[0]); i++) {
		assert_int_equal(judge(bad[i].check, bad[i].words, bad[i].size), HEALTH_ANSWER_BAD);
		assert_int_equal(judge(bad[i].check, bad[i].words, bad[i].enough),
				 HEALTH_ANSWER_BAD);
	}
}

/* ---- on what it refuses to run -------------------------------------------------------------- */

/* All findings of a validation, as lines of "error: TEXT". */
static char findings[4096];

static void add_finding(struct driver_report *report, enum finding finding, const char *text)
{
	static const char *const names[] = {
		[FINDING_OK] = "ok", [FINDING_WARNING] = "warning", [FINDING_ERROR] = "error"};
	size_t length = strlen(findings);

	(void)report;
	snprintf(findings + length, sizeof(findings) - length, "%s: %s\n", names[finding], text);
}

static void validate(void)
{
	struct driver_report report = {.add = add_finding};

	findings[0] = '\0';
	zimbra_validate(&context, &report);
}

static void assert_found(const char *words)
{
	if (!strstr(findings, words))
		fail_msg("\"%s\" is not found, but\n%s", words, findings);
}

static void assert_no_error(void)
{
	if (strstr(findings, "error: ") || strstr(findings, "warning: "))
		fail_msg("%s", findings);
}

static void add_filesystem(const char *directory)
{
	struct resource_config *resource = &service.resources[service.resource_count++];

	resource->type = RESOURCE_FILESYSTEM;
	snprintf(resource->filesystem.directory, sizeof(resource->filesystem.directory), "%s",
		 path_of(directory));
}

static void add_address(int family, const char *ip)
{
	struct resource_config *resource = &service.resources[service.resource_count++];

	resource->type = RESOURCE_ADDRESS;
	resource->address.family = family;
	assert_int_equal(inet_pton(family, ip, resource->address.bytes), 1);
}

/* Creates a Zimbra installation on a mounted file system, with a VIP. */
static int make_install(void **state)
{
	(void)state;
	configure("suite", "suite");
	add_filesystem("suite");
	add_address(AF_INET, "10.9.8.7");
	make_directory("suite");
	if (mount("suite", path_of("suite"), "tmpfs", 0, "mode=755") != 0)
		return -1;
	make_directory("suite/bin");
	make_directory("suite/conf");
	write_file(path_of("suite/bin/zmcontrol"), "#!/bin/sh\n");
	write_file(path_of("suite/conf/localconfig.xml"),
		   "<localconfig><key name=\"zimbra_server_hostname\">\n"
		   "<value>zcs-ha.got.com</value></key></localconfig>\n");
	write_file("/etc/hosts", "127.0.0.1 localhost\n10.9.8.7 zcs-ha.got.com\n");
	return chmod(path_of("suite/bin/zmcontrol"), 0755);
}

static int remove_install(void **state)
{
	(void)state;
	return umount(path_of("suite"));
}

static void a_good_host_has_no_errors(void **state)
{
	(void)state;
	validate();
	assert_no_error();
	assert_found("ok: user suite has uid 61997 and gid 61997");
	assert_found("ok: Zimbra is not enabled at boot\n");
	assert_found("bin/zmcontrol exists\n");
	assert_found("ok: zimbra_server_hostname zcs-ha.got.com resolves to the VIP\n");
}

static void a_node_without_the_mounted_file_system_has_no_errors(void **state)
{
	(void)state;
	assert_int_equal(umount(path_of("suite")), 0);
	/* A copy below the mount point does not count. */
	make_directory("suite/bin");
	write_file(path_of("suite/bin/zmcontrol"), "");
	validate();
	assert_no_error();
	assert_found("suite is not mounted; zmcontrol is checked on the active node\n");
	assert_null(strstr(findings, "hostname"));
	assert_int_equal(mount("suite", path_of("suite"), "tmpfs", 0, NULL), 0);
}

/* Listens on all addresses; returns -1 if the host lacks the address family. */
static int listen_on(int family, uint16_t port)
{
	const int one = 1;
	struct sockaddr_in6 any6 = {.sin6_family = AF_INET6, .sin6_port = htons(port)};
	struct sockaddr_in any = {.sin_family = AF_INET, .sin_port = htons(port)};
	const bool six = family == AF_INET6;
	int fd = socket(family, SOCK_STREAM | SOCK_CLOEXEC, 0);

	if (fd < 0)
		return -1;
	if (six)
		assert_int_equal(setsockopt(fd, SOL_IPV6, IPV6_V6ONLY, &one, sizeof(one)), 0);
	assert_int_equal(bind(fd, six ? (const struct sockaddr *)&any6 : (const void *)&any,
			      six ? sizeof(any6) : sizeof(any)),
			 0);
	assert_int_equal(listen(fd, 1), 0);
	return fd;
}

static void a_foreign_server_on_zimbras_ports_is_an_error(void **state)
{
	const int fds[] = {listen_on(AF_INET, 25), listen_on(AF_INET6, 25), listen_on(AF_INET, 993),
			   listen_on(AF_INET, 2525)};
	bool *checks_smtp = &service.resources[0].zimbra.checks[ZIMBRA_CHECK_SMTP];
	char words[128];

	(void)state;
	service.resources[0].zimbra.checks_set = *checks_smtp = true;
	validate(); /* where Zimbra runs, the ports are its own */
	assert_no_error();
	assert_int_equal(umount(path_of("suite")), 0);
	validate();
	snprintf(words, sizeof(words),
		 "error: test_zimbra (process %d) listens on ports 25, 993, which Zimbra needs",
		 getpid());
	assert_found(words);
	*checks_smtp = false; /* a server without an MTA */
	validate();
	assert_found("listens on port 993, which Zimbra needs");
	for (unsigned i = 0; i < sizeof(fds) / sizeof(fds[0]); i++)
		if (fds[i] >= 0)
			close(fds[i]);
	validate();
	assert_no_error();
	assert_found("ok: no other server listens on Zimbra's ports\n");
	assert_int_equal(mount("suite", path_of("suite"), "tmpfs", 0, NULL), 0);
}

static void a_foreign_servers_unit_is_read_from_its_cgroup(void **state)
{
	static const char *const good[] = {
		"0::/system.slice/exim4.service\n",
		"1:name=systemd:/system.slice/exim4.service\n",
		"0::/system.slice/system-exim.slice/exim4.service/daemon\n",
	};
	static const char *const bad[] = {
		"",
		"0::/\n",
		"0::/init.scope\n",
		"0::/system.slice/exim4.scope\n",
		"0::/system.slice/zcsmgr.service/zimbra\n",
		"0::/user.slice/user-7.slice/user@7.service/app.slice/exim4.service\n",
	};
	char unit[MOUNT_USERS_SERVICE_SIZE];

	(void)state;
	for (unsigned i = 0; i < sizeof(good) / sizeof(good[0]); i++) {
		assert_true(zimbra_port_conflicts_unit(good[i], unit));
		assert_string_equal(unit, "exim4.service");
	}
	for (unsigned i = 0; i < sizeof(bad) / sizeof(bad[0]); i++)
		assert_false(zimbra_port_conflicts_unit(bad[i], unit));
}

static void a_missing_user_is_an_error(void **state)
{
	(void)state;
	strcpy(service.resources[0].zimbra.user, "zimbra");
	validate();
	assert_found("error: user zimbra does not exist; install the Zimbra packages");
}

static void root_as_the_zimbra_user_is_an_error(void **state)
{
	(void)state;
	strcpy(service.resources[0].zimbra.user, "root");
	validate();
	assert_found("error: user root is root");
}

static void a_boot_service_that_is_enabled_is_an_error(void **state)
{
	static const char *const folders[] = {"/etc/systemd", "/etc/systemd/system",
					      "/etc/systemd/system/multi-user.target.wants",
					      "/etc/rc3.d"};
	static const char *const services[] = {
		"/etc/systemd/system/multi-user.target.wants/zimbra.service",
		"/etc/rc3.d/S99zimbra"};
	static const char *const fixes[] = {"disable it: `systemctl disable 'zimbra.service'`",
					    "disable it: `update-rc.d zimbra disable`"};

	(void)state;
	for (unsigned i = 0; i < sizeof(folders) / sizeof(folders[0]); i++)
		assert_int_equal(mkdir(folders[i], 0755), 0);
	for (unsigned i = 0; i < sizeof(services) / sizeof(services[0]); i++) {
		/* The service file is a symbolic link to the shared disk, which does not resolve on
		   the other node. */
		assert_int_equal(symlink("/nonexistent/zimbra", services[i]), 0);
		validate();
		assert_found("error: Zimbra is enabled at boot and would start");
		assert_found(fixes[i]);
		assert_int_equal(unlink(services[i]), 0);
		validate();
		assert_no_error();
	}
}

static void a_stack_without_its_file_system_is_an_error(void **state)
{
	(void)state;
	add_filesystem("suit"); /* only the beginning of the directory's name */
	service.resources[1] = service.resources[--service.resource_count];
	validate();
	assert_found("suite is not on a filesystem resource of this service");
	assert_found("mail would stay on this node");
}

static void a_file_system_without_zmcontrol_is_an_error(void **state)
{
	(void)state;
	assert_int_equal(chmod(path_of("suite/bin/zmcontrol"), 0644), 0);
	validate();
	assert_found("error: ");
	assert_found("zmcontrol is missing or not executable: is Zimbra installed on this disk?");
	assert_int_equal(unlink(path_of("suite/bin/zmcontrol")), 0);
	validate();
	assert_found("zmcontrol is missing or not executable: is Zimbra installed on this disk?");
}

static void a_name_with_another_address_is_an_error(void **state)
{
	static const char error[] =
		"error: zimbra_server_hostname zcs-ha.got.com does not resolve to the VIP on this "
		"node; add it to the VIP's line in /etc/hosts, and to the DNS\n";

	(void)state;
	write_file("/etc/hosts", "10.9.8.8 zcs-ha.got.com\n");
	validate();
	assert_found(error);
	write_file("/etc/hosts", "127.0.0.1 localhost\n");
	validate();
	assert_found(error);
}

static void one_of_several_addresses_is_enough(void **state)
{
	(void)state;
	add_address(AF_INET6, "fd00:9::7");
	write_file("/etc/hosts", "10.9.8.8 zcs-ha.got.com\nfd00:9::7 zcs-ha.got.com\n");
	validate();
	assert_no_error();
}

static void the_deepest_file_system_counts(void **state)
{
	(void)state;
	configure("suite", "suite/below");
	add_filesystem("suite");
	add_filesystem("suite/below");
	add_filesystem("suite/below/store");
	assert_string_equal(zimbra_installed_filesystem(&context)->directory,
			    path_of("suite/below"));
}

static void a_link_to_an_unmounted_file_system_is_followed(void **state)
{
	char target[CONFIG_PATH_SIZE];

	(void)state;
	snprintf(target, sizeof(target), "%s", path_of("mail/zimbra"));
	assert_int_equal(symlink(target, path_of("link")), 0);
	configure("suite", "link");
	add_filesystem("mail");
	assert_non_null(zimbra_installed_filesystem(&context));
	assert_string_equal(zimbra_installed_filesystem(&context)->directory, path_of("mail"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(running_parts_are_not_stopped),
		cmocka_unit_test(stopped_parts_are_named_without_explanations),
		cmocka_unit_test(similar_lines_are_no_stopped_parts),
		cmocka_unit_test(names_that_do_not_fit_are_still_counted),
		cmocka_unit_test(a_part_that_did_not_start_is_recognised),
		cmocka_unit_test(a_failed_start_quotes_the_first_service_that_failed),
		cmocka_unit_test(the_last_line_is_the_last_that_is_not_blank),
		cmocka_unit_test(each_way_to_end_has_a_text),
		cmocka_unit_test(an_administrators_command_is_recognised),
		cmocka_unit_test(a_servers_name_is_read_from_its_configuration),
		cmocka_unit_test(a_good_answer_is_awaited_until_it_is_clear),
		cmocka_unit_test(a_server_that_sends_clients_away_is_busy),
		cmocka_unit_test(a_bad_answer_is_known_at_its_first_wrong_byte),
		cmocka_unit_test_setup_teardown(a_good_host_has_no_errors, make_install,
						remove_install),
		cmocka_unit_test_setup_teardown(
			a_node_without_the_mounted_file_system_has_no_errors, make_install,
			remove_install),
		cmocka_unit_test_setup_teardown(a_foreign_server_on_zimbras_ports_is_an_error,
						make_install, remove_install),
		cmocka_unit_test(a_foreign_servers_unit_is_read_from_its_cgroup),
		cmocka_unit_test_setup_teardown(a_missing_user_is_an_error, make_install,
						remove_install),
		cmocka_unit_test_setup_teardown(root_as_the_zimbra_user_is_an_error, make_install,
						remove_install),
		cmocka_unit_test_setup_teardown(a_boot_service_that_is_enabled_is_an_error,
						make_install, remove_install),
		cmocka_unit_test_setup_teardown(a_stack_without_its_file_system_is_an_error,
						make_install, remove_install),
		cmocka_unit_test_setup_teardown(a_file_system_without_zmcontrol_is_an_error,
						make_install, remove_install),
		cmocka_unit_test_setup_teardown(a_name_with_another_address_is_an_error,
						make_install, remove_install),
		cmocka_unit_test_setup_teardown(one_of_several_addresses_is_enough, make_install,
						remove_install),
		cmocka_unit_test_setup_teardown(a_link_to_an_unmounted_file_system_is_followed,
						make_install, remove_install),
		cmocka_unit_test_setup_teardown(the_deepest_file_system_counts, make_install,
						remove_install),
	};

	/* Servers on the host of this test must not matter. */
	if (unshare(CLONE_NEWNET) != 0) {
		perror("this test needs root");
		return 1;
	}
	return cmocka_run_group_tests(tests, host_open, host_close);
}
