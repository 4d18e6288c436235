/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The parts of Zimbra's durability that need no Zimbra. lab/cases/test_sync_guard.py has the rest.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "filesystem_dirsync.h"
#include "sha1.h"
#include "zimbra_mariadb.h"

/* ---- SHA-1 ---------------------------------------------------------------------------------- */

static void expect_sha1(const char *text, const char *expected)
{
	char found[2 * SHA1_SIZE + 1];
	uint8_t hash[SHA1_SIZE];

	sha1(text, strlen(text), hash);
	for (size_t i = 0; i < SHA1_SIZE; i++)
		snprintf(found + 2 * i, 3, "%02x", hash[i]);
	assert_string_equal(found, expected);
}

static void sha1_is_right_at_the_ends_of_its_blocks(void **state)
{
	(void)state;
	expect_sha1("abc", "a9993e364706816aba3e25717850c26c9cd0d89d");
	expect_sha1("abcdbcdecdefdefgefghfghighijhijkijkljklmklmnlmnomnopnopq",
		    "84983e441c3bd26ebaae4aa1f95129e5e54670f1");
	expect_sha1("0123456701234567012345670123456701234567012345670123456701234567",
		    "e0c094e867ef46c350ef54a7f59dd60bed92ae83");
}

/* ---- MariaDB's answers ---------------------------------------------------------------------- */

#define OK_PACKET(sequence) "\x07\0\0" sequence "\0\0\0\x02\0\0\0"
#define GREETING                                                                                   \
	"\x30\0\0\0\x0a"                                                                           \
	"10\0iiii12345678\0ccsssccl0000000000123456789012\0"
#define LOGGED_IN	   GREETING OK_PACKET("\x02")
#define ROW(value)	   "\x02\0\0\x04\0" value /* its first column is empty, so it begins like an OK */
#define SERVER_SAYS(bytes) server_says(bytes, sizeof(bytes) - 1)

static struct zimbra_mariadb mariadb;
static int server;
static uint64_t digest;

static int connect_to_server(void **state)
{
	int ends[2];

	(void)state;
	assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends), 0);
	mariadb = (struct zimbra_mariadb){.fd = ends[0], .awaits = MARIADB_GREETING};
	server = ends[1];
	digest = 0;
	return 0;
}

static int disconnect(void **state)
{
	(void)state;
	zimbra_mariadb_close(&mariadb);
	return close(server);
}

static enum zimbra_answer server_says(const char *bytes, size_t size)
{
	static const struct zimbra_login login = {.user = "zimbra", .password = "secret"};

	assert_int_equal(write(server, bytes, size), size);
	return zimbra_mariadb_ask(&mariadb, &login, 50, &digest);
}

static void only_another_answer_has_another_digest(void **state)
{
	uint64_t first;

	(void)state;
	assert_int_equal(SERVER_SAYS(LOGGED_IN ROW("1") OK_PACKET("\x01")), ZIMBRA_ANSWERED);
	first = digest;
	assert_int_equal(SERVER_SAYS(ROW("1")), ZIMBRA_SILENT);
	assert_int_equal(SERVER_SAYS("\x07\0"), ZIMBRA_SILENT);
	assert_int_equal(SERVER_SAYS("\0\x01\0\0\0\x02\0\0\0"), ZIMBRA_ANSWERED);
	assert_int_equal(digest, first);
	assert_int_equal(SERVER_SAYS(ROW("0") OK_PACKET("\x01")), ZIMBRA_ANSWERED);
	assert_int_not_equal(digest, first);
}

static void a_rejected_login_ends_the_connection(void **state)
{
	(void)state;
	assert_int_equal(SERVER_SAYS(GREETING "\x03\0\0\x02\xff\x15\x04"), ZIMBRA_REFUSED);
	assert_int_equal(mariadb.fd, -1);
}

static void a_greeting_without_a_salt_gets_no_login(void **state)
{
	char login;

	(void)state;
	assert_int_equal(SERVER_SAYS("\x04\0\0\0\x0a"
				     "10\0"),
			 ZIMBRA_SILENT);
	assert_int_equal(read(server, &login, 1), 0);
	assert_int_equal(digest, 0);
}

/* ---- dirsync -------------------------------------------------------------------------------- */

/* Of two disks, the first is at /srv/z and the second at `second`. Returns a bit for each. */
static unsigned with_dirsync(const char *second, enum resource_type above)
{
	static struct service_config service;
	const char *directories[] = {"/srv/z", second};
	unsigned found = 0;

	service.resource_count = 3;
	service.resources[2].type = above;
	strcpy(service.resources[2].zimbra.directory, "/srv/z");
	for (unsigned i = 0; i < 2; i++) {
		service.resources[i].type = RESOURCE_FILESYSTEM;
		strcpy(service.resources[i].filesystem.device, "/dev/drbd0");
		strcpy(service.resources[i].filesystem.directory, directories[i]);
	}
	for (unsigned i = 0; i < 2; i++)
		if (filesystem_needs_dirsync(&service, &service.resources[i]))
			found |= 1U << i;
	return found;
}

static void only_a_disk_that_may_have_blobs_apart_from_the_redo_log_gets_dirsync(void **state)
{
	enum { NONE, FIRST, SECOND };

	(void)state;
	assert_int_equal(with_dirsync("/srv/z/store", RESOURCE_ZIMBRA), SECOND);
	assert_int_equal(with_dirsync("/srv/z/store/0", RESOURCE_ZIMBRA), SECOND);
	assert_int_equal(with_dirsync("/srv/hsm", RESOURCE_ZIMBRA), SECOND);
	assert_int_equal(with_dirsync("/srv/z/redolog", RESOURCE_ZIMBRA), FIRST);
	assert_int_equal(with_dirsync("/srv/z/db", RESOURCE_ZIMBRA), NONE);
	assert_int_equal(with_dirsync("/srv/z/index", RESOURCE_ZIMBRA), NONE);
	assert_int_equal(with_dirsync("/srv/z/store", RESOURCE_SYSTEMD), NONE);
}

#define WITH_SERVER(test) cmocka_unit_test_setup_teardown(test, connect_to_server, disconnect)

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(sha1_is_right_at_the_ends_of_its_blocks),
		WITH_SERVER(only_another_answer_has_another_digest),
		WITH_SERVER(a_rejected_login_ends_the_connection),
		WITH_SERVER(a_greeting_without_a_salt_gets_no_login),
		cmocka_unit_test(
			only_a_disk_that_may_have_blobs_apart_from_the_redo_log_gets_dirsync),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
