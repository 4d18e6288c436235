/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Notices changes in the running MariaDB, without a fork: `SET GLOBAL` and a new volume change no
 * file that could be watched. It asks for the sync options, the data directories and the table of
 * volumes, and returns only a digest of the answer. The script zimbra-guard judges the values.
 *
 * Zimbra's own client cannot do this: while it ran, it would keep the file system busy. And the
 * system's client library would install a second configuration of MariaDB beside Zimbra's.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_MARIADB_H
#define ZCSMGR_RESOURCE_ZIMBRA_MARIADB_H

#include <stddef.h>
#include <stdint.h>

struct zimbra_login {
	char socket[108]; /* "": this host has no MariaDB */
	char user[64];
	char password[128];
};

enum zimbra_answer {
	ZIMBRA_ANSWERED,
	ZIMBRA_SILENT,	/* the server is down, full, or has not answered yet */
	ZIMBRA_REFUSED, /* it rejects the login */
};

/* A connection, which stays open between questions. It begins as {.fd = -1}. */
struct zimbra_mariadb {
	int fd;
	enum { MARIADB_GREETING, MARIADB_LOGIN, MARIADB_IDLE, MARIADB_ANSWER } awaits;
	uint64_t digest;     /* of the answer so far */
	size_t received;     /* bytes of the current packet, with its header */
	uint8_t packet[160]; /* the first of those */
};

/* Connects if necessary, and waits up to wait_ms for the answer. The next call picks up a late
   answer. *digest is set only with ZIMBRA_ANSWERED. */
enum zimbra_answer zimbra_mariadb_ask(struct zimbra_mariadb *mariadb,
				      const struct zimbra_login *login, uint32_t wait_ms,
				      uint64_t *digest);

void zimbra_mariadb_close(struct zimbra_mariadb *mariadb);

#endif
