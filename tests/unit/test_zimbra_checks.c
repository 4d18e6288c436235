/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The checks of the Zimbra driver, with small servers in a network namespace of the test. Needs
   root. */
#include <fcntl.h>
#include <sched.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/prctl.h>
#include <sys/wait.h>

#include <cmocka.h>

#include "clocks.h"
#include "folder.h"
#include "health_listeners.h"
#include "little_server.h"
#include "zimbra_checks.h"
#include "zimbra_client_port.h"

#define SERVICE_V4 "10.9.8.7"
#define FOREIGN_V4 "10.9.7.7" /* the address of another host */
#define SERVICE_V6 "fd00:9::7"

#define GREETING(words) .greeting = (words), .size = sizeof(words) - 1
#define FAREWELL(words) .farewell = (words), .farewell_size = sizeof(words) - 1

/* The proper greeting of each server. */
static const struct little_server smtp_server = {GREETING("220 mail ESMTP Postfix\r\n"),
						 FAREWELL("QUIT\r\n")};
static const struct little_server lmtp_server = {GREETING("220 mail Zimbra LMTP server ready\r\n"),
						 FAREWELL("QUIT\r\n")};
static const struct little_server imap_server = {GREETING("* OK mail IMAP4rev1 server ready\r\n"),
						 FAREWELL("z LOGOUT\r\n")};
#define BOUND "\x30\x0c\x02\x01\x01\x61\x07\x0a\x01\x00\x04\x00\x04\x00"
static const struct little_server ldap_server = {
	GREETING(BOUND), FAREWELL("\x30\x05\x02\x01\x02\x42\x00"), .asked_first = true};
static const struct little_server mysql_server = {GREETING("\x4a\x00\x00\x00\x0a"
							   "10.1.25-MariaDB")};
static const struct little_server https_server = {GREETING("\x16\x03\x03\x00\x31\x02"),
						  .asked_first = true};
static const struct little_server silent_server = {.size = 0};

static char folder[64];
static struct service_config service;
static struct driver_context context;
static char text[ZIMBRA_CHECKS_TEXT_SIZE];

/* ---- conversations -------------------------------------------------------------------------- */

static void configure(bool (*is_asked)(enum zimbra_check check), uint32_t time_ms)
{
	static const struct resource_config addresses[] = {
		{.type = RESOURCE_ADDRESS, .address = {.family = AF_INET}},
		{.type = RESOURCE_ADDRESS, .address = {.family = AF_INET6}},
		{.type = RESOURCE_ADDRESS, .address = {.family = AF_INET}},
	};
	struct zimbra_config *zimbra = &service.resources[3].zimbra;

	memset(&service, 0, sizeof(service));
	memcpy(service.resources, addresses, sizeof(addresses));
	inet_pton(AF_INET, SERVICE_V4, service.resources[0].address.bytes);
	inet_pton(AF_INET6, SERVICE_V6, service.resources[1].address.bytes);
	inet_pton(AF_INET, FOREIGN_V4, service.resources[2].address.bytes);
	service.resources[3].type = RESOURCE_ZIMBRA;
	service.resource_count = 4;
	snprintf(zimbra->directory, sizeof(zimbra->directory), "%s", folder);
	zimbra->checks_set = true;
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++)
		zimbra->checks[i] = is_asked((enum zimbra_check)i);
	context = (struct driver_context){.service = &service,
					  .resource = &service.resources[3],
					  .deadline_ms = monotonic_ms() + time_ms};
}

static bool all(enum zimbra_check check)
{
	(void)check;
	return true;
}

static bool smtp(enum zimbra_check check)
{
	return check == ZIMBRA_CHECK_SMTP;
}

static bool imap(enum zimbra_check check)
{
	return check == ZIMBRA_CHECK_IMAP;
}

static bool mysql(enum zimbra_check check)
{
	return check == ZIMBRA_CHECK_MYSQL;
}

static bool https(enum zimbra_check check)
{
	return check == ZIMBRA_CHECK_HTTPS;
}

enum {
	PLENTY_MS = 60 * 1000,
	LITTLE_MS = 2000, /* half a second of it is kept for the caller */
};

static bool late;
static struct zimbra_checks_memory memory;
static struct zimbra_checks_memory *remembered; /* NULL: each check is the first one */

static unsigned failing(bool (*is_asked)(enum zimbra_check check), uint32_t time_ms)
{
	configure(is_asked, time_ms);
	return zimbra_checks_failing(&context, remembered, text, &late);
}

static struct little_server *open_at(const struct little_server *kind, const char *ip,
				     uint16_t port)
{
	return little_server_open(*kind, ip, port);
}

static struct little_server *open_socket(const struct little_server *kind)
{
	static const char *const parts[] = {"data", "data/tmp", "data/tmp/mysql"};
	char path[128];

	for (unsigned i = 0; i < 3; i++) {
		snprintf(path, sizeof(path), "%s/%s", folder, parts[i]);
		mkdir(path, 0755);
	}
	snprintf(path, sizeof(path), "%s/data/tmp/mysql/mysql.sock", folder);
	return little_server_open_local(*kind, path);
}

/* How many connections the server has had. */
static unsigned visitors_of(struct little_server *server)
{
	little_server_close(server);
	return atomic_load(&server->visitors);
}

static void all_parts_are_asked_at_the_same_time(void **state)
{
	static const struct little_server *const kinds[] = {&smtp_server,  &lmtp_server,
							    &imap_server,  &ldap_server,
							    &mysql_server, &https_server};
	static const uint16_t ports[] = {25, 7025, 143, 389, 7306, 443};
	static atomic_uint gathered;

	(void)state;
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++) {
		struct little_server kind = *kinds[i];

		/* Each server greets only when all have a connection. */
		kind.gathered = &gathered;
		kind.gathering = ZIMBRA_CHECKS;
		open_at(&kind, "127.0.0.1", ports[i]);
	}
	assert_int_equal(failing(all, PLENTY_MS), 0);
	assert_string_equal(text, "");
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++)
		assert_int_equal(visitors_of(&little_servers[i]), 1);
}

static void a_stopped_zimbra_is_detected_at_once(void **state)
{
	uint64_t begin_ms = monotonic_ms();

	(void)state;
	assert_int_equal(failing(all, PLENTY_MS), ZIMBRA_CHECKS);
	assert_string_equal(text, "smtp (refused), lmtp (refused), imap (refused), "
				  "ldap (refused), mysql (refused), https (refused)");
	assert_true(monotonic_ms() - begin_ms < HEALTH_TIMEOUT_MS);
}

static void only_what_is_configured_is_asked(void **state)
{
	struct little_server *asked = open_at(&smtp_server, "127.0.0.1", 25);
	struct little_server *other = open_at(&lmtp_server, "127.0.0.1", 7025);

	(void)state;
	assert_int_equal(failing(smtp, PLENTY_MS), 0);
	assert_int_equal(visitors_of(asked), 1);
	assert_int_equal(visitors_of(other), 0);
}

static void a_silent_server_is_given_up_before_the_deadline(void **state)
{
	struct little_server *server = open_at(&silent_server, "127.0.0.1", 25);

	(void)state;
	assert_int_equal(failing(smtp, LITTLE_MS), 1);
	assert_true(monotonic_ms() < context.deadline_ms);
	assert_string_equal(text, "smtp (timeout)");
	assert_true(late);
	assert_int_equal(visitors_of(server), 1);
}

static void without_time_no_server_is_asked(void **state)
{
	struct little_server *server = open_at(&smtp_server, "127.0.0.1", 25);

	(void)state;
	assert_int_equal(failing(smtp, 0), 1);
	assert_string_equal(text, "smtp (not checked)");
	assert_int_equal(visitors_of(server), 0);
}

static void a_wrong_greeting_is_not_silence(void **state)
{
	static const struct little_server other = {GREETING("+OK mail POP3 server ready\r\n")};

	(void)state;
	open_at(&other, "127.0.0.1", 25);
	assert_int_equal(failing(smtp, PLENTY_MS), 1);
	assert_string_equal(text, "smtp (bad response)");
}

static void a_greeting_may_come_byte_by_byte(void **state)
{
	struct little_server kind = imap_server;

	(void)state;
	kind.in_pieces = true;
	open_at(&kind, "127.0.0.1", 143);
	assert_int_equal(failing(imap, PLENTY_MS), 0);
}

static void a_part_behind_the_proxy_answers_for_itself(void **state)
{
	(void)state;
	open_at(&imap_server, "127.0.0.1", 7143);
	open_at(&https_server, "127.0.0.1", 8443);
	assert_int_equal(failing(imap, PLENTY_MS), 0);
	assert_int_equal(failing(https, PLENTY_MS), 0);
}

static void a_silent_address_does_not_hide_one_that_answers(void **state)
{
	static const struct little_server other = {GREETING("+OK POP3\r\n")};
	struct little_server *silent = open_at(&silent_server, "127.0.0.1", 143);
	struct little_server *wrong = open_at(&other, "::1", 143);

	(void)state;
	open_at(&imap_server, "127.0.0.1", 7143);
	assert_int_equal(failing(imap, PLENTY_MS), 0);
	assert_int_equal(visitors_of(silent), 1);
	assert_int_equal(visitors_of(wrong), 1);
}

static void the_loopback_of_version_6_will_do(void **state)
{
	(void)state;
	open_at(&smtp_server, "::1", 25);
	assert_int_equal(failing(smtp, PLENTY_MS), 0);
}

/* ---- the proxy ------------------------------------------------------------------------------ */

/* Opens the mail store as it is behind a proxy: on its own ports, which clients do not use. */
static void open_store(void)
{
	open_at(&imap_server, "127.0.0.1", 7143);
	open_at(&https_server, "127.0.0.1", 8443);
}

static void a_server_at_the_clients_port_must_stay_there(void **state)
{
	struct little_server *imap_proxy = open_at(&imap_server, "127.0.0.1", 143);
	struct little_server *https_proxy = open_at(&https_server, SERVICE_V4, 443);

	(void)state;
	open_store();
	assert_int_equal(failing(imap, PLENTY_MS), 0);
	assert_int_equal(failing(https, PLENTY_MS), 0);
	little_server_close(imap_proxy);
	little_server_close(https_proxy);
	assert_int_equal(failing(imap, PLENTY_MS), 1);
	assert_string_equal(text, "imap (refused)");
	assert_false(late);
	assert_int_equal(failing(https, PLENTY_MS), 1);
	assert_string_equal(text, "https (refused)");
	open_at(&imap_server, "127.0.0.1", 143);
	assert_int_equal(failing(imap, PLENTY_MS), 0);
}

/* This happens when Zimbra's settings are changed. A dead proxy would refuse all ports. */
static void a_port_that_a_running_proxy_refuses_is_no_longer_expected(void **state)
{
	struct little_server *proxy = open_at(&imap_server, "127.0.0.1", 143);
	char cgroup[128], path[160];
	pid_t nginx;
	FILE *file;

	(void)state;
	open_store();
	assert_int_equal(failing(imap, PLENTY_MS), 0);
	little_server_close(proxy);
	prctl(PR_SET_NAME, "nginx"); /* the child inherits the name */
	nginx = fork();
	if (nginx == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		for (;;)
			pause();
	}
	prctl(PR_SET_NAME, "test");
	snprintf(cgroup, sizeof(cgroup), "%s/payload", folder);
	snprintf(path, sizeof(path), "%s/cgroup.procs", cgroup);
	assert_int_equal(mkdir(cgroup, 0755), 0);
	file = fopen(path, "w");
	assert_non_null(file);
	fprintf(file, "%d\n", nginx);
	fclose(file);
	configure(imap, PLENTY_MS);
	context.payload_cgroup = cgroup;
	assert_int_equal(zimbra_checks_failing(&context, remembered, text, &late), 0);
	kill(nginx, SIGKILL);
	assert_int_equal(waitpid(nginx, NULL, 0), nginx);
	assert_int_equal(failing(imap, PLENTY_MS), 0); /* it stays so */
}

/* ---- the VIPs ------------------------------------------------------------------------------- */

static void the_services_address_is_asked_from_itself(void **state)
{
	struct little_server *server = open_at(&smtp_server, SERVICE_V4, 25);
	struct in6_addr own6;
	struct in_addr own4;

	(void)state;
	inet_pton(AF_INET, SERVICE_V4, &own4);
	inet_pton(AF_INET6, SERVICE_V6, &own6);
	/* It is the second address of its interface. Without bind(), the kernel would choose the
	   first one. */
	assert_int_equal(failing(smtp, PLENTY_MS), 0);
	assert_int_equal(visitors_of(server), 1);
	assert_memory_equal(&((struct sockaddr_in *)&server->visitor)->sin_addr, &own4,
			    sizeof(own4));
	server = open_at(&smtp_server, SERVICE_V6, 25);
	assert_int_equal(failing(smtp, PLENTY_MS), 0);
	assert_int_equal(visitors_of(server), 1);
	assert_memory_equal(&((struct sockaddr_in6 *)&server->visitor)->sin6_addr, &own6,
			    sizeof(own6));
}

static void the_database_is_asked_at_its_socket_and_not_at_the_services_address(void **state)
{
	struct little_server *address = open_at(&mysql_server, SERVICE_V4, 7306), *socket;

	(void)state;
	assert_int_equal(failing(mysql, PLENTY_MS), 1);
	socket = open_socket(&mysql_server);
	assert_int_equal(failing(mysql, PLENTY_MS), 0);
	assert_int_equal(visitors_of(socket), 1);
	assert_int_equal(visitors_of(address), 0);
}

/* Whether a server greets a normal client there. */
static bool greets(const char *ip)
{
	struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(25)};
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	char greeting[4] = "";
	bool good;

	inet_pton(AF_INET, ip, &address.sin_addr);
	good = connect(fd, (struct sockaddr *)&address, sizeof(address)) == 0 &&
	       recv(fd, greeting, 3, MSG_WAITALL) == 3 && strcmp(greeting, "220") == 0;
	close(fd);
	return good;
}

static void run(const char *command)
{
	assert_int_equal(system(command), 0);
}

/* Opens the server on another host: a socket stays in the network namespace in which it was
   made. */
static struct little_server *open_elsewhere(const struct little_server *kind, const char *ip)
{
	struct little_server *server;
	int home = open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC);
	char command[256];

	assert_true(home >= 0);
	assert_int_equal(unshare(CLONE_NEWNET), 0);
	snprintf(command, sizeof(command),
		 "ip link add eth0 type veth peer name eth0 netns /proc/%d/fd/%d && "
		 "ip addr add %s/24 dev eth0 && ip link set eth0 up",
		 getpid(), home, ip);
	run(command);
	server = open_at(kind, ip, 25);
	assert_int_equal(setns(home, CLONE_NEWNET), 0);
	close(home);
	run("ip addr add 10.9.7.1/24 dev eth0 && ip link set eth0 up");
	return server;
}

static void an_address_that_another_host_has_is_never_asked(void **state)
{
	struct little_server *elsewhere = open_elsewhere(&smtp_server, FOREIGN_V4);

	(void)state;
	assert_true(greets(FOREIGN_V4));
	assert_int_equal(failing(smtp, PLENTY_MS), 1);
	assert_string_equal(text, "smtp (refused)");
	assert_false(late);
	assert_true(greets(FOREIGN_V4)); /* the server handles one connection at a time */
	run("ip link delete eth0");
	assert_int_equal(visitors_of(elsewhere), 2);
}

/* ---- without traces ------------------------------------------------------------------------- */

static unsigned visits(struct little_server *server)
{
	return atomic_load(&server->visitors);
}

/* The proxy and the database do. */
static void a_server_that_logs_connections_is_asked_once(void **state)
{
	struct little_server *servers[] = {
		open_at(&imap_server, "127.0.0.1", 143), open_at(&https_server, "::1", 443),
		open_at(&mysql_server, "127.0.0.1", 7306), open_at(&smtp_server, "127.0.0.1", 25)};
	struct little_server *quiet = open_at(&lmtp_server, "127.0.0.1", 7025);

	(void)state;
	remembered = &memory;
	for (unsigned i = 0; i < 5; i++)
		assert_int_equal(failing(all, PLENTY_MS), 1); /* ldap does not run */
	for (unsigned i = 0; i < 4; i++)
		assert_int_equal(visits(servers[i]), 1);
	assert_int_equal(visits(quiet), 5);
	remembered = NULL;
	assert_int_equal(failing(imap, PLENTY_MS), 0);
	assert_int_equal(visits(servers[0]), 2);
}

static void a_new_server_at_the_port_is_asked_again(void **state)
{
	struct little_server *server = open_at(&imap_server, "127.0.0.1", 143);
	static const struct little_server other = {GREETING("+OK POP3\r\n")};

	(void)state;
	remembered = &memory;
	assert_int_equal(failing(imap, PLENTY_MS), 0);
	little_server_close(server);
	assert_int_equal(failing(imap, PLENTY_MS), 1);
	assert_string_equal(text, "imap (refused)");
	open_at(&other, "127.0.0.1", 143);
	assert_int_equal(failing(imap, PLENTY_MS), 1);
	assert_string_equal(text, "imap (bad response)");
}

/* If a server hangs, the kernel keeps its clients waiting. */
static void a_server_that_keeps_clients_waiting_is_asked_again(void **state)
{
	struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(443)};
	int server = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	int client = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	(void)state;
	address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	assert_int_equal(bind(server, (struct sockaddr *)&address, sizeof(address)), 0);
	assert_int_equal(listen(server, 10), 0);
	memory.answered[ZIMBRA_CHECK_HTTPS] = health_listeners_scan(443).listening.digest;
	remembered = &memory;
	assert_int_equal(failing(https, PLENTY_MS), 0);
	assert_int_equal(connect(client, (struct sockaddr *)&address, sizeof(address)), 0);
	assert_int_equal(failing(https, PLENTY_MS), 1);
	assert_string_equal(text, "https (timeout)");
	close(client);
	close(server);
}

static void only_the_servers_for_clients_must_listen_on_a_vip(void **state)
{
	const struct zimbra_checks_memory nothing = {0};

	(void)state;
	configure(all, PLENTY_MS);
	open_at(&lmtp_server, "127.0.0.1", 7025);
	open_at(&ldap_server, "127.0.0.1", 389);
	open_at(&mysql_server, "127.0.0.1", 7306);
	open_at(&imap_server, "127.0.0.1", 7143);
	open_at(&https_server, SERVICE_V6, 443);
	assert_int_equal(zimbra_checks_local_port(&context, &nothing), 0);
	open_at(&smtp_server, "127.0.0.1", 25);
	assert_int_equal(zimbra_checks_local_port(&context, &nothing), 25);
	configure(imap, PLENTY_MS);
	assert_int_equal(zimbra_checks_local_port(&context, &nothing), 0);
}

static bool ldap_alone(enum zimbra_check check)
{
	return check == ZIMBRA_CHECK_LDAP;
}

static void ldap_is_not_blamed_for_a_vip_that_has_vanished(void **state)
{
	struct zimbra_checks_memory seen = {0};
	bool timed_out;

	(void)state;
	open_at(&ldap_server, SERVICE_V4, 389);
	configure(ldap_alone, PLENTY_MS);
	assert_int_equal(zimbra_checks_failing(&context, &seen, text, &timed_out), 0);
	service.resources[0] = service.resources[1] = service.resources[2]; /* not on this host */
	assert_int_equal(zimbra_checks_failing(&context, &seen, text, &timed_out), 0);
	assert_int_equal(zimbra_checks_failing(&context, NULL, text, &timed_out), 1);
}

/* ---- busy servers --------------------------------------------------------------------------- */

static void a_server_that_sends_clients_away_is_not_dead(void **state)
{
	static const struct little_server busy[] = {
		{GREETING("421 4.3.2 All server ports are busy\r\n")},
		{GREETING("421 mail Zimbra LMTP server closing connection; service busy\r\n")},
		{GREETING("* BYE mail.example.org Zimbra IMAP4rev1 server closing connection; "
			  "service busy\r\n")},
		{GREETING("\x17\x00\x00\x00\xff\x10\x04Too many connections")},
	};

	(void)state;
	open_at(&busy[0], "127.0.0.1", 25);
	open_at(&busy[1], "127.0.0.1", 7025);
	open_at(&busy[2], "127.0.0.1", 143);
	open_at(&busy[3], "127.0.0.1", 7306);
	open_at(&ldap_server, "127.0.0.1", 389);
	open_at(&https_server, "127.0.0.1", 443);
	remembered = &memory;
	for (unsigned i = 0; i < 2; i++) {
		assert_int_equal(failing(all, PLENTY_MS), 0);
		assert_string_equal(text, "smtp (busy), lmtp (busy), imap (busy), mysql (busy)");
	}
}

static bool lmtp_alone(enum zimbra_check check)
{
	return check == ZIMBRA_CHECK_LMTP;
}

static void busy_lmtp_is_reported_only_if_it_lasts(void **state)
{
	static const struct little_server busy = {GREETING("421 mail service busy\r\n")};
	struct zimbra_checks_memory seen = {0};
	bool timed_out;

	(void)state;
	open_at(&busy, "127.0.0.1", 7025);
	configure(lmtp_alone, PLENTY_MS);
	service.resources[3].start_timeout_ms = 360 * 1000;
	assert_int_equal(zimbra_checks_failing(&context, &seen, text, &timed_out), 0);
	assert_string_equal(text, "");
	service.resources[3].start_timeout_ms = 50;
	sleep_ms(50);
	assert_int_equal(zimbra_checks_failing(&context, &seen, text, &timed_out), 0);
	assert_string_equal(text, "lmtp (busy)");
}

/* A server at port 25 that accepts clients only when the test does. */
static int listen_at_25(void)
{
	struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(25)};
	int server = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), on = 1;

	address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on));
	assert_int_equal(bind(server, (struct sockaddr *)&address, sizeof(address)), 0);
	assert_int_equal(listen(server, 10), 0);
	return server;
}

static int visit_25(void)
{
	struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(25)};
	int client = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	assert_int_equal(connect(client, (struct sockaddr *)&address, sizeof(address)), 0);
	return client;
}

static void assert_smtp_is(unsigned count, const char *words)
{
	assert_int_equal(failing(smtp, LITTLE_MS), count);
	assert_string_equal(text, words);
}

/* Postfix at its process limit accepts the next client when one has left. */
static void a_silent_server_that_goes_on_accepting_is_busy(void **state)
{
	int server = listen_at_25(), clients[3], accepted[2];

	(void)state;
	remembered = &memory;
	for (unsigned i = 0; i < 3; i++)
		clients[i] = visit_25();
	accepted[0] = accept(server, NULL, NULL);
	assert_smtp_is(1, "smtp (timeout)");
	assert_smtp_is(1, "smtp (timeout)");
	accepted[1] = accept(server, NULL, NULL);
	assert_smtp_is(0, "smtp (busy)");
	assert_smtp_is(1, "smtp (timeout)");
	close(clients[0]); /* a client that leaves proves nothing */
	assert_smtp_is(1, "smtp (timeout)");
	assert_true(late);
	for (unsigned i = 0; i < 3; i++)
		close(clients[i]);
	close(accepted[0]);
	close(accepted[1]);
	close(server);
}

/* postscreen accepts all clients, and those behind it get their turn one after another. */
static void a_silent_server_that_has_finished_with_another_is_busy(void **state)
{
	int server = listen_at_25(), client = visit_25(), accepted = accept(server, NULL, NULL);

	(void)state;
	remembered = &memory;
	assert_smtp_is(1, "smtp (timeout)");
	close(accepted);
	assert_smtp_is(0, "smtp (busy)");
	assert_smtp_is(1, "smtp (timeout)");
	close(client);
	close(server);
}

static void a_server_that_accepts_and_then_hangs_is_not_busy(void **state)
{
	int clients[2];

	(void)state;
	remembered = &memory;
	open_at(&silent_server, "127.0.0.1", 25);
	for (unsigned i = 0; i < 2; i++) {
		clients[i] = visit_25();
		assert_smtp_is(1, "smtp (timeout)");
	}
	close(clients[0]);
	close(clients[1]);
}

/* ---- goodbye -------------------------------------------------------------------------------- */

static void the_server_closes_the_connection_after_the_farewell(void **state)
{
	struct little_server *servers[] = {
		open_at(&smtp_server, "127.0.0.1", 25), open_at(&lmtp_server, "127.0.0.1", 7025),
		open_at(&imap_server, "127.0.0.1", 143), open_at(&ldap_server, "127.0.0.1", 389)};

	(void)state;
	assert_int_equal(failing(all, PLENTY_MS), 2);
	assert_string_equal(text, "mysql (refused), https (refused)");
	for (unsigned i = 0; i < 4; i++) {
		assert_int_equal(visitors_of(servers[i]), 1);
		assert_true(little_server_is_told_goodbye(servers[i]));
		assert_false(servers[i]->left_early);
	}
}

static void a_server_that_does_not_close_delays_nothing(void **state)
{
	struct little_server kind = smtp_server, *server;
	uint64_t begin_ms = monotonic_ms();

	(void)state;
	kind.keeps_on = true;
	server = open_at(&kind, "127.0.0.1", 25);
	assert_int_equal(failing(smtp, PLENTY_MS), 0);
	assert_true(monotonic_ms() - begin_ms < HEALTH_TIMEOUT_MS);
	little_server_close(server);
	assert_true(little_server_is_told_goodbye(server));
}

static void no_check_leaves_a_file_open(void **state)
{
	int before = dup(0), after;

	(void)state;
	close(before);
	open_at(&smtp_server, "127.0.0.1", 25);
	open_at(&silent_server, "127.0.0.1", 143);
	assert_int_equal(failing(all, LITTLE_MS), ZIMBRA_CHECKS - 1);
	little_server_close_all();
	after = dup(0);
	close(after);
	assert_int_equal(after, before);
}

/* ---- the namespace -------------------------------------------------------------------------- */

static int set_up(void **state)
{
	(void)state;
	folder_make(folder);
	driver_run_directory = folder;
	if (unshare(CLONE_NEWNET) != 0)
		return -1;
	return system("ip link set lo up && "
		      "ip addr add 10.9.8.1/24 dev lo && ip addr add " SERVICE_V4 "/24 dev lo && "
		      "ip addr add " SERVICE_V6 "/64 dev lo nodad");
}

static int tear_down(void **state)
{
	(void)state;
	folder_remove(folder);
	return 0;
}

/* Each test begins without state from earlier checks. */
static int forget_checks(void **state)
{
	configure(all, 0);
	remembered = NULL;
	memset(&memory, 0, sizeof(memory));
	zimbra_client_port_forget_all(&context);
	return little_server_forget_all(state);
}

#define STORY(test) cmocka_unit_test_teardown(test, forget_checks)

int main(void)
{
	const struct CMUnitTest tests[] = {
		STORY(all_parts_are_asked_at_the_same_time),
		STORY(a_stopped_zimbra_is_detected_at_once),
		STORY(only_what_is_configured_is_asked),
		STORY(a_silent_server_is_given_up_before_the_deadline),
		STORY(without_time_no_server_is_asked),
		STORY(a_wrong_greeting_is_not_silence),
		STORY(a_greeting_may_come_byte_by_byte),
		STORY(a_part_behind_the_proxy_answers_for_itself),
		STORY(a_silent_address_does_not_hide_one_that_answers),
		STORY(the_loopback_of_version_6_will_do),
		STORY(a_server_at_the_clients_port_must_stay_there),
		STORY(a_port_that_a_running_proxy_refuses_is_no_longer_expected),
		STORY(the_services_address_is_asked_from_itself),
		STORY(the_database_is_asked_at_its_socket_and_not_at_the_services_address),
		STORY(an_address_that_another_host_has_is_never_asked),
		STORY(a_server_that_logs_connections_is_asked_once),
		STORY(a_new_server_at_the_port_is_asked_again),
		STORY(a_server_that_keeps_clients_waiting_is_asked_again),
		STORY(only_the_servers_for_clients_must_listen_on_a_vip),
		STORY(a_server_that_sends_clients_away_is_not_dead),
		STORY(ldap_is_not_blamed_for_a_vip_that_has_vanished),
		STORY(busy_lmtp_is_reported_only_if_it_lasts),
		STORY(a_silent_server_that_goes_on_accepting_is_busy),
		STORY(a_silent_server_that_has_finished_with_another_is_busy),
		STORY(a_server_that_accepts_and_then_hangs_is_not_busy),
		STORY(the_server_closes_the_connection_after_the_farewell),
		STORY(a_server_that_does_not_close_delays_nothing),
		STORY(no_check_leaves_a_file_open),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
