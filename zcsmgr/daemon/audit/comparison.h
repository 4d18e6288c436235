/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Compares the nodes. A failover can fail because the nodes differ, or because of an unnoticed
 * problem on a standby. All nodes are therefore checked once a day, a few minutes after a node
 * joins, a service starts or its maintenance ends, every five minutes while there is a problem, and
 * for `zcsmgr check`. Each node checks its host in a child and sends the result to the whole group,
 * so one request gives every node all results.
 *
 * The messages decide nothing, and the core never sees them. Each is "ZCSH" and a JSON object:
 *
 *   {"ask": "host"}   or    {"ask": "host", "client": true} for `zcsmgr check`
 *   {"tell": HOST}    or    {"tell": {"problem": why the checks did not run}}
 *
 * HOST is defined in comparison_findings.h, but here "clock" is in seconds since 1970, and
 * "edited": true says that the node's zcsmgr.conf is not the one in force. Messages with
 * "unreached" belong to reach.h, with "alert" to alert_claims.h, and with "restart" to lifecycle.h.
 *
 * Nothing is sent while a member of the group speaks a protocol without these messages.
 */
#ifndef ZCSMGR_COMPARISON_H
#define ZCSMGR_COMPARISON_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "timer.h"

enum {
	COMPARISON_CLIENTS = 4,
	COMPARISON_TROUBLES = 64, /* findings that are kept */
};

#define COMPARISON_MARK "ZCSH"

struct daemon;

struct comparison {
	bool under_way;
	bool quiet;	/* no service was starting or stopping when the comparison began */
	bool scheduled; /* a timer asked for it, not only `zcsmgr check` */
	json_t *hosts;	/* {"astapor": HOST, ...}, of those that have answered */
	uint64_t clients[COMPARISON_CLIENTS]; /* waiting for the result; 0: unused */
	struct {
		bool under_way; /* a child is checking this host */
		char *text;	/* its output so far */
		size_t size;
	} look;
	json_t *troubles;    /* the "differences" of situation.h */
	struct timer ending; /* timeout of the running comparison */
	struct timer next;
	uint64_t next_ms;
};

/* Starts a comparison for a client. console_answer() or console_reply() follows. */
void comparison_ask(struct daemon *daemon, uint64_t client);
void comparison_take(struct daemon *daemon, uint32_t sender, json_t *message);
/* Sends an object to all nodes, this one too, and takes the reference to it. */
void comparison_send(struct daemon *daemon, json_t *message);
/* Schedules a comparison in a few minutes, unless one is due by then. */
void comparison_soon(struct daemon *daemon);
/* Call when a node has joined the group. */
void comparison_joined(struct daemon *daemon);
void comparison_close(struct daemon *daemon);

#endif
