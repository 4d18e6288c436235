/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A packet of MariaDB's protocol has a header: the length of the payload in three bytes, the least
 * significant one first, and a sequence number. The server greets, the client logs in with
 * mysql_native_password, and the server answers each command with packets numbered from 1.
 */
#include "zimbra_mariadb.h"

#include <errno.h>
#include <poll.h>
#include <stdbool.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "clocks.h"
#include "digest.h"
#include "sha1.h"

enum {
	HEADER = 4,
	SEQUENCE = 3, /* its place in the header */
	/* The first byte of a payload. */
	PACKET_OK = 0,
	COMMAND_QUIT = 1,
	COMMAND_QUERY = 3,
	GREETING_VERSION = 10,
	/* The greeting's salt has two parts. The offsets are from the end of the version's text. */
	SALT_AT = 5,
	SALT_FIRST = 8,
	SALT_REST_AT = 32,
	LOGIN_USER_AT = 32,
	REQUEST_SIZE = 256,
};

/* The COMMIT releases the table even if autocommit is off. Its OK marks the end of the answer. */
static const char *const questions[] = {
	"SELECT @@global.innodb_flush_log_at_trx_commit, @@global.innodb_flush_method",
	"SELECT @@datadir, @@innodb_log_group_home_dir",
	"SELECT * FROM zimbra.volume",
	"COMMIT",
};

/* ---- sending -------------------------------------------------------------------------------- */

/* request: the payload of that size, after room for the header. */
static bool send_packet(int fd, uint8_t sequence, uint8_t request[REQUEST_SIZE], size_t size)
{
	request[0] = (uint8_t)size;
	request[SEQUENCE] = sequence;
	return send(fd, request, HEADER + size, MSG_NOSIGNAL) == (ssize_t)(HEADER + size);
}

static bool send_command(int fd, uint8_t command, const char *text)
{
	uint8_t request[REQUEST_SIZE] = {[HEADER] = command};

	memcpy(request + HEADER + 1, text, strlen(text) + 1);
	return send_packet(fd, 0, request, 1 + strlen(text));
}

static bool send_questions(struct zimbra_mariadb *mariadb)
{
	mariadb->awaits = MARIADB_ANSWER;
	mariadb->digest = DIGEST_OF_NOTHING;
	for (unsigned i = 0; i < sizeof(questions) / sizeof(questions[0]); i++)
		if (!send_command(mariadb->fd, COMMAND_QUERY, questions[i]))
			return false;
	return true;
}

/* SHA1(password) XOR SHA1(salt, SHA1(SHA1(password))) */
static void prove_password(const char *password, const uint8_t *version_end,
			   uint8_t proof[SHA1_SIZE])
{
	uint8_t hash[SHA1_SIZE], salted[2 * SHA1_SIZE];

	memcpy(salted, version_end + SALT_AT, SALT_FIRST);
	memcpy(salted + SALT_FIRST, version_end + SALT_REST_AT, SHA1_SIZE - SALT_FIRST);
	sha1(password, strlen(password), hash);
	sha1(hash, sizeof(hash), salted + SHA1_SIZE);
	sha1(salted, sizeof(salted), proof);
	for (unsigned i = 0; i < SHA1_SIZE; i++)
		proof[i] ^= hash[i];
}

static bool send_login(struct zimbra_mariadb *mariadb, const struct zimbra_login *login,
		       size_t size)
{
	/* The capabilities LONG_PASSWORD, PROTOCOL_41 and SECURE_CONNECTION, packets of up to
	   16 MiB, and UTF-8. */
	uint8_t request[REQUEST_SIZE] = {[HEADER] = 0x01, 0x82, 0, 0, 0, 0, 0, 1, 33};
	uint8_t *at = request + HEADER + LOGIN_USER_AT;
	const uint8_t *greeting = mariadb->packet + HEADER,
		      *version_end = memchr(greeting, 0, size);

	if (greeting[0] != GREETING_VERSION || !version_end ||
	    (size_t)(version_end - greeting) + SALT_REST_AT + SHA1_SIZE - SALT_FIRST > size)
		return false;
	at = (uint8_t *)stpcpy((char *)at, login->user) + 1;
	*at++ = SHA1_SIZE;
	prove_password(login->password, version_end, at);
	mariadb->awaits = MARIADB_LOGIN;
	return send_packet(mariadb->fd, 1, request, (size_t)(at + SHA1_SIZE - request) - HEADER);
}

/* ---- receiving ------------------------------------------------------------------------------ */

enum progress { GOES_ON, COMPLETE, BROKEN, REJECTED };

/* size: of the part of the payload that was kept. */
static enum progress take_packet(struct zimbra_mariadb *mariadb, const struct zimbra_login *login,
				 size_t size)
{
	bool is_ok = size > 0 && mariadb->packet[HEADER] == PACKET_OK;

	if (mariadb->awaits == MARIADB_GREETING)
		return send_login(mariadb, login, size) ? GOES_ON : BROKEN;
	if (mariadb->awaits == MARIADB_LOGIN && !is_ok)
		return REJECTED;
	if (mariadb->awaits == MARIADB_LOGIN)
		return send_questions(mariadb) ? GOES_ON : BROKEN;
	/* A row may begin like an OK, but is never the first packet. */
	return is_ok && mariadb->packet[SEQUENCE] == 1 ? COMPLETE : GOES_ON;
}

static enum progress take_byte(struct zimbra_mariadb *mariadb, const struct zimbra_login *login,
			       uint8_t byte)
{
	const uint8_t *header = mariadb->packet;
	size_t size;

	mariadb->digest = digest_add(mariadb->digest, &byte, 1);
	if (mariadb->received < sizeof(mariadb->packet))
		mariadb->packet[mariadb->received] = byte;
	size = header[0] | (size_t)header[1] << 8 | (size_t)header[2] << 16;
	if (++mariadb->received < HEADER + size)
		return GOES_ON;
	mariadb->received = 0;
	return take_packet(mariadb, login, MIN(size, sizeof(mariadb->packet) - HEADER));
}

static enum progress receive(struct zimbra_mariadb *mariadb, const struct zimbra_login *login)
{
	uint8_t bytes[2048];
	ssize_t count = recv(mariadb->fd, bytes, sizeof(bytes), 0);
	enum progress progress = GOES_ON;

	if (count == 0 || (count < 0 && errno != EAGAIN && errno != EINTR))
		return BROKEN;
	for (ssize_t i = 0; i < count && progress == GOES_ON; i++)
		progress = take_byte(mariadb, login, bytes[i]);
	return progress;
}

/* ---- the connection ------------------------------------------------------------------------- */

static bool open_connection(struct zimbra_mariadb *mariadb, const struct zimbra_login *login)
{
	struct sockaddr_un address = {.sun_family = AF_UNIX};

	_Static_assert(sizeof(login->socket) == sizeof(address.sun_path), "the path fits");
	memcpy(address.sun_path, login->socket, sizeof(login->socket));
	*mariadb = (struct zimbra_mariadb){
		.fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0),
		.awaits = MARIADB_GREETING};
	return mariadb->fd >= 0 &&
	       connect(mariadb->fd, (struct sockaddr *)&address, sizeof(address)) == 0;
}

enum zimbra_answer zimbra_mariadb_ask(struct zimbra_mariadb *mariadb,
				      const struct zimbra_login *login, uint32_t wait_ms,
				      uint64_t *digest)
{
	uint64_t end_ms = monotonic_ms() + wait_ms;
	enum progress progress = GOES_ON;

	if (mariadb->fd >= 0 && mariadb->awaits == MARIADB_IDLE && !send_questions(mariadb))
		zimbra_mariadb_close(mariadb); /* the server has restarted */
	if (mariadb->fd < 0 && !open_connection(mariadb, login))
		progress = BROKEN;
	while (progress == GOES_ON) {
		struct pollfd server = {.fd = mariadb->fd, .events = POLLIN};

		if (poll(&server, 1, (int)monotonic_left_ms(end_ms)) <= 0)
			return ZIMBRA_SILENT;
		progress = receive(mariadb, login);
		if (progress == GOES_ON && monotonic_ms() > end_ms)
			return ZIMBRA_SILENT;
	}
	if (progress != COMPLETE) {
		zimbra_mariadb_close(mariadb);
		return progress == REJECTED ? ZIMBRA_REFUSED : ZIMBRA_SILENT;
	}
	mariadb->awaits = MARIADB_IDLE;
	*digest = mariadb->digest;
	return ZIMBRA_ANSWERED;
}

void zimbra_mariadb_close(struct zimbra_mariadb *mariadb)
{
	if (mariadb->fd < 0)
		return;
	if (mariadb->awaits == MARIADB_IDLE) /* or the server would log an aborted connection */
		send_command(mariadb->fd, COMMAND_QUIT, "");
	close(mariadb->fd);
	mariadb->fd = -1;
}
