/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The control socket: receives lines from clients and sends lines to them. console.c interprets the
 * lines.
 *
 * Everything that a client can use up is limited: the length of its lines, the answers that wait
 * for it, its time, and the number of clients. Of each client one request is taken at a time, and
 * in one turn of the loop at most one.
 */
#ifndef ZCSMGR_SERVER_H
#define ZCSMGR_SERVER_H

#include <jansson.h>
#include <qb/qbloop.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "config.h"
#include "peer.h"

/* Root, the users who may act, and those who may only read each have their own slots, so that no
   class can lock out another. */
enum {
	/* These include DRBD's fence-peer requests for all services. */
	SERVER_CLIENTS_FOR_ROOT = 32 + 2 * CONFIG_SERVICES,
	SERVER_CLIENTS_FOR_GROUP = 24,
	SERVER_CLIENTS = SERVER_CLIENTS_FOR_ROOT + 2 * SERVER_CLIENTS_FOR_GROUP,
	/* The slots of each class that clients may hold for ever. The others stay free for short
	   requests, such as those of zcsmgr-web. */
	SERVER_LASTING_CLIENTS = 16,
};

struct server_options {
	const char *path;
	/* The groups whose members may act, and may read; PEER_NO_GROUP: there is none. */
	gid_t act_group, read_group;
	/* Timeouts: to send a line, to stay connected without a request, and to leave answers
	   unread. */
	uint32_t line_ms, idle_ms, stall_ms; /* 0: 10 s, 60 s, 30 s */
};

struct server_callbacks {
	/*
	 * A client has sent a line, passed here without the newline. server_answer() must answer
	 * it, now or later; only then is the client's next line read. Each client has a unique
	 * number, which modulo SERVER_CLIENTS is its slot.
	 */
	void (*request)(void *data, uint64_t client, const struct peer *peer, const char *line,
			size_t size);
	/* A client has disconnected, whether it was answered or not. */
	void (*gone)(void *data, uint64_t client);
};

struct server;

/*
 * Replaces a socket that is there. Its mode lets in those who may read. A file has only one group,
 * so if there are two groups, everybody may connect, and peer_authorize() refuses the others. NULL
 * with errno.
 */
struct server *server_open(qb_loop_t *loop, const struct server_options *options,
			   const struct server_callbacks *callbacks, void *data);

/* Declares that the client's request will never be answered. False: too many such clients of its
   class are connected. */
bool server_make_lasting(struct server *server, uint64_t client);

/* Sends a line before the answer. A client that does not read its lines is dropped. */
void server_send(struct server *server, uint64_t client, const json_t *line);
/* Sends the last line for a request. */
void server_answer(struct server *server, uint64_t client, const json_t *line);
/* Whether all lines have been sent to the client. False also if it has disconnected. */
bool server_idle(const struct server *server, uint64_t client);

void server_close(struct server *server);

#endif
