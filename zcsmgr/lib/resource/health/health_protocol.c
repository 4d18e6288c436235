/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "health_protocol.h"

#include <ctype.h>
#include <stdbool.h>
#include <string.h>

#include "text.h"

/* Basic encoding rules, and the messages of LDAP (RFC 4511). */
enum {
	BER_SEQUENCE = 0x30,
	BER_LONG_LENGTH = 0x80, /* the other bits say how many bytes of length follow */
	BER_LENGTH_BYTES = 4,
	LDAP_BIND_RESPONSE = 0x61,
};

enum {
	MYSQL_HEADER_SIZE = 4, /* 3 bytes of length, 1 byte with the packet's number */
	MYSQL_PROTOCOL = 10,
	MYSQL_ERROR = 0xff, /* 2 bytes with the error's number follow, then its message */
	MYSQL_MESSAGE_AT = MYSQL_HEADER_SIZE + 3,
	MYSQL_TOO_MANY_CONNECTIONS = 1040,
	MYSQL_HOST_BLOCKED = 1129,
	MYSQL_HOST_NOT_ALLOWED = 1130,
	MYSQL_NO_THREAD = 1135,
};

enum {
	TLS_ALERT = 0x15,
	TLS_HANDSHAKE = 0x16,
	TLS_MAJOR = 3,
	TLS_HEADER_SIZE = 5,
};

enum {
	HTTP_STATUS_AT = 9, /* behind "HTTP/1.1 " */
	HTTP_STATUS_DIGITS = 3,
	HTTP_TOO_MANY_REQUESTS = 429,
};

enum { POSTGRESQL_HEADER_SIZE = 5 }; /* 1 byte with the message's type, 4 bytes of length */

/*
 * A StartupMessage of protocol 3.0; the string's own NUL ends its parameters. PostgreSQL logs
 * nothing if a client leaves when it is asked for a password. It would answer a mere SSLRequest
 * during recovery, too.
 */
static const char postgresql_startup[] = "\0\0\0\x2f\0\3\0\0"
					 "user\0postgres\0application_name\0zcsmgr\0";
_Static_assert(sizeof(postgresql_startup) == 0x2f, "the message begins with its length");

/* An anonymous bind of LDAP version 3 as message 1, and an unbind as message 2. */
static const uint8_t ldap_bind[] = {0x30, 0x0c, 0x02, 0x01, 0x01, 0x60, 0x07,
				    0x02, 0x01, 0x03, 0x04, 0x00, 0x80, 0x00};
static const uint8_t ldap_unbind[] = {0x30, 0x05, 0x02, 0x01, 0x02, 0x42, 0x00};
static const uint8_t ldap_message_1[] = {0x02, 0x01, 0x01};

/* A ClientHello that servers with TLS 1.2 or 1.3 and an RSA or ECDSA key accept: Dovecot refuses
   one without an alert. There is no key share, so a TLS 1.3 server only asks for a retry, and signs
   nothing. No session follows, so the random bytes need not be random. */
static const char client_hello[] =
	/* record header, handshake header, version, random */
	"\x16\x03\x01\x00\x76\x01\x00\x00\x72\x03\x03"
	"zcsmgr looks whether you live..."
	/* no session id, cipher suites, no compression, size of the extensions */
	"\x00\x00\x18\x13\x01\x13\x02\x13\x03\xc0\x2b\xc0\x2c\xc0\x2f\xc0\x30\xcc\xa8\xcc"
	"\xa9\x00\x9e\x00\x9f\x00\x2f\x01\x00\x00\x31"
	/* supported_groups */
	"\x00\x0a\x00\x0a\x00\x08\x00\x1d\x00\x17\x00\x18\x00\x19"
	/* signature_algorithms */
	"\x00\x0d\x00\x10\x00\x0e\x04\x03\x05\x03\x06\x03\x08\x07\x08\x04\x08\x05\x04\x01"
	/* supported_versions */
	"\x00\x2b\x00\x05\x04\x03\x04\x03\x03"
	/* key_share */
	"\x00\x33\x00\x02\x00\x00";

const struct health_message health_requests[HEALTH_TYPES] = {
	[HEALTH_LDAP] = {ldap_bind, sizeof(ldap_bind)},
	[HEALTH_TLS] = {client_hello, sizeof(client_hello) - 1},
	[HEALTH_POSTGRESQL] = {postgresql_startup, sizeof(postgresql_startup)},
};

const struct health_message health_logouts[HEALTH_TYPES] = {
	[HEALTH_SMTP] = {"QUIT\r\n", 6},
	[HEALTH_LMTP] = {"QUIT\r\n", 6},
	[HEALTH_IMAP] = {"z LOGOUT\r\n", 10},
	[HEALTH_LDAP] = {ldap_unbind, sizeof(ldap_unbind)},
	[HEALTH_HTTP] = {"", 0},
	[HEALTH_POSTGRESQL] = {"", 0},
};

static bool begins_alike(const char *expected, const uint8_t *answer, size_t size)
{
	size_t length = strlen(expected);

	return memcmp(answer, expected, size < length ? size : length) == 0;
}

enum health_answer health_protocol_expect(const char *good, const uint8_t *answer, size_t size)
{
	if (!begins_alike(good, answer, size))
		return HEALTH_ANSWER_BAD;
	return size < strlen(good) ? HEALTH_ANSWER_MORE : HEALTH_ANSWER_GOOD;
}

/* Neither SMTP nor IMAP has a code for overload. These are the words of Postfix, Dovecot and
   Zimbra's mail store. */
static bool names_overload(const char *line)
{
	static const char *const words[] = {"busy", "too many", "queue full", "maximum number",
					    "no system resources"};

	for (unsigned i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		if (strcasestr(line, words[i]))
			return true;
	return false;
}

static void first_line(const uint8_t *answer, size_t size, char text[HEALTH_ANSWER_SIZE])
{
	size_t length = 0;

	while (length < size && answer[length] != '\r' && answer[length] != '\n')
		length++;
	text_clean(text, HEALTH_ANSWER_SIZE, (const char *)answer, length);
}

static enum health_answer classify_text(const char *good, const char *refusal,
					const uint8_t *answer, size_t size)
{
	char line[HEALTH_ANSWER_SIZE];

	if (begins_alike(good, answer, size) || !begins_alike(refusal, answer, size))
		return health_protocol_expect(good, answer, size);
	first_line(answer, size, line);
	if (names_overload(line))
		return HEALTH_ANSWER_BUSY;
	if (memchr(answer, '\n', size))
		return HEALTH_ANSWER_REJECTED;
	/* The reason of a very long line is unknown. A restart under load would do more harm. */
	return size < HEALTH_ANSWER_SIZE ? HEALTH_ANSWER_MORE : HEALTH_ANSWER_BUSY;
}

/* Any response to the bind is a good answer, even if the server refuses anonymous binds. */
static enum health_answer classify_ldap(const uint8_t *answer, size_t size)
{
	size_t at = 2; /* behind the tag and a length of one byte */

	if (size > 0 && answer[0] != BER_SEQUENCE)
		return HEALTH_ANSWER_BAD;
	if (size < at)
		return HEALTH_ANSWER_MORE;
	if (answer[1] & BER_LONG_LENGTH) {
		unsigned bytes = answer[1] & ~(unsigned)BER_LONG_LENGTH;

		if (bytes == 0 || bytes > BER_LENGTH_BYTES)
			return HEALTH_ANSWER_BAD;
		at += bytes;
	}
	if (size <= at + sizeof(ldap_message_1))
		return HEALTH_ANSWER_MORE;
	if (memcmp(answer + at, ldap_message_1, sizeof(ldap_message_1)) != 0 ||
	    answer[at + sizeof(ldap_message_1)] != LDAP_BIND_RESPONSE)
		return HEALTH_ANSWER_BAD;
	return HEALTH_ANSWER_GOOD;
}

/* A server that refuses only the address of this check works, and a restart would not help. */
static enum health_answer classify_mysql_error(const uint8_t *answer, size_t size)
{
	if (size < MYSQL_MESSAGE_AT)
		return HEALTH_ANSWER_MORE;
	switch (answer[MYSQL_MESSAGE_AT - 2] | answer[MYSQL_MESSAGE_AT - 1] << 8) {
	case MYSQL_TOO_MANY_CONNECTIONS:
	case MYSQL_NO_THREAD:
		return HEALTH_ANSWER_BUSY;
	case MYSQL_HOST_BLOCKED:
	case MYSQL_HOST_NOT_ALLOWED:
		return HEALTH_ANSWER_GOOD;
	default:
		return HEALTH_ANSWER_REJECTED;
	}
}

static enum health_answer classify_mysql(const uint8_t *answer, size_t size)
{
	if (size >= MYSQL_HEADER_SIZE && answer[MYSQL_HEADER_SIZE - 1] != 0)
		return HEALTH_ANSWER_BAD; /* not the first packet of a connection */
	if (size <= MYSQL_HEADER_SIZE)
		return HEALTH_ANSWER_MORE;
	if (answer[MYSQL_HEADER_SIZE] == MYSQL_ERROR)
		return classify_mysql_error(answer, size);
	return answer[MYSQL_HEADER_SIZE] == MYSQL_PROTOCOL ? HEALTH_ANSWER_GOOD : HEALTH_ANSWER_BAD;
}

/* An alert is a good answer, too: the server refuses this ClientHello, but it works. */
static enum health_answer classify_tls(const uint8_t *answer, size_t size)
{
	if (size > 0 && answer[0] != TLS_ALERT && answer[0] != TLS_HANDSHAKE)
		return HEALTH_ANSWER_BAD;
	if (size > 1 && answer[1] != TLS_MAJOR)
		return HEALTH_ANSWER_BAD;
	return size < TLS_HEADER_SIZE ? HEALTH_ANSWER_MORE : HEALTH_ANSWER_GOOD;
}

unsigned health_protocol_http_status(const uint8_t *answer, size_t size)
{
	unsigned status = 0;

	if (size < HTTP_STATUS_AT + HTTP_STATUS_DIGITS || !begins_alike("HTTP/1.", answer, size))
		return 0;
	for (unsigned i = HTTP_STATUS_AT; i < HTTP_STATUS_AT + HTTP_STATUS_DIGITS; i++) {
		if (!isdigit(answer[i]))
			return 0;
		status = status * 10 + (unsigned)(answer[i] - '0');
	}
	return status;
}

/* 503 is not "busy": that is how a health endpoint or a proxy reports a dead application. */
static enum health_answer classify_http(const uint8_t *answer, size_t size)
{
	unsigned status = health_protocol_http_status(answer, size);

	if (size < HTTP_STATUS_AT + HTTP_STATUS_DIGITS && begins_alike("HTTP/1.", answer, size))
		return HEALTH_ANSWER_MORE;
	if (status == HTTP_TOO_MANY_REQUESTS)
		return HEALTH_ANSWER_BUSY;
	return status >= 200 && status < 400 ? HEALTH_ANSWER_GOOD : HEALTH_ANSWER_BAD;
}

/*
 * 'R' asks for a password or grants access. 'E' is an error, with fields that each have a letter, a
 * text and a NUL; 'C' is the SQLSTATE. A server that refuses the user or the database works.
 */
static enum health_answer classify_postgresql(const uint8_t *answer, size_t size)
{
	const uint8_t *end;

	if ((size > 0 && answer[0] != 'R' && answer[0] != 'E') || (size > 1 && answer[1] != 0))
		return HEALTH_ANSWER_BAD;
	if (size < POSTGRESQL_HEADER_SIZE)
		return HEALTH_ANSWER_MORE;
	if (answer[0] == 'R')
		return HEALTH_ANSWER_GOOD;
	for (size_t at = POSTGRESQL_HEADER_SIZE; (end = memchr(answer + at, 0, size - at)) != NULL;
	     at = (size_t)(end - answer) + 1) {
		const char *field = (const char *)answer + at;

		if (strcmp(field, "C57P03") == 0) /* cannot_connect_now */
			return HEALTH_ANSWER_NOT_READY;
		if (strcmp(field, "C53300") == 0) /* too_many_connections */
			return HEALTH_ANSWER_BUSY;
		if (field[0] == 'C')
			return HEALTH_ANSWER_GOOD;
	}
	return HEALTH_ANSWER_MORE;
}

enum health_answer health_protocol_classify(enum health_type type, const uint8_t *answer,
					    size_t size)
{
	switch (type) {
	case HEALTH_SMTP:
	case HEALTH_LMTP:
		return classify_text("220", "421", answer, size);
	case HEALTH_IMAP:
		return classify_text("* OK", "* BYE", answer, size);
	case HEALTH_LDAP:
		return classify_ldap(answer, size);
	case HEALTH_MYSQL:
		return classify_mysql(answer, size);
	case HEALTH_TLS:
		return classify_tls(answer, size);
	case HEALTH_HTTP:
		return classify_http(answer, size);
	case HEALTH_POSTGRESQL:
		return classify_postgresql(answer, size);
	case HEALTH_TCP: /* these two have no response */
	case HEALTH_COMMAND:
	case HEALTH_TYPES:
		break;
	}
	return HEALTH_ANSWER_BAD;
}

void health_protocol_rejection(enum health_type type, const uint8_t *answer, size_t size,
			       char text[HEALTH_ANSWER_SIZE])
{
	size_t at = type == HEALTH_MYSQL ? MYSQL_MESSAGE_AT : 0;

	first_line(answer + at, size - at, text);
}
