/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Compares the nodes. A failover can fail because the nodes differ, or because of an unnoticed
 * problem on a standby. All nodes are therefore checked once a day, a few minutes after a node
 * joins, a service starts or its maintenance ends, every five minutes while there is a problem, and
 * for `zcsmgr check`. Each node checks its host in a child and sends the result to the whole group,
 * so one request gives every node all results.
 *
 * A result is a HOST of comparison_findings.h, but here "clock" is in seconds since 1970, and
 * "edited": true says that the node's zcsmgr.conf is not the one in force.
 */
#ifndef ZCSMGR_COMPARISON_H
#define ZCSMGR_COMPARISON_H

#include "agents.h"

enum {
	COMPARISON_CLIENTS = 4,
	COMPARISON_TROUBLES = 64, /* findings that are kept */
};

struct comparison {
	const struct context *context;
	struct agents *agents;
	bool under_way;
	bool quiet;	/* no service was starting or stopping when the comparison began */
	bool scheduled; /* a timer asked for it, not only `zcsmgr check` */
	json_t *hosts;	/* {"astapor": HOST, ...}, of those that have answered */
	uint64_t clients[COMPARISON_CLIENTS]; /* waiting for the result; 0: unused */
	struct {
		bool under_way; /* a child is checking this host */
		char *text;	/* its output so far */
		size_t size;
	} child;
	json_t *troubles;    /* the "differences" of situation.h */
	struct timer ending; /* timeout of the running comparison */
	struct timer next;
	uint64_t next_ms;
};

/* Starts a comparison for a client. console_answer() or console_reply() follows. */
void comparison_ask(struct comparison *comparison, uint64_t client);
/* Handle PEER_CHECK_REQUEST and PEER_CHECK_RESULT. */
void comparison_receive_request(struct comparison *comparison, bool for_client);
void comparison_receive_result(struct comparison *comparison, uint32_t sender, json_t *host);
/* Schedules a comparison in a few minutes, unless one is due by then. */
void comparison_soon(struct comparison *comparison);
/* Call when a node has joined the group. */
void comparison_joined(struct comparison *comparison);
void comparison_close(struct comparison *comparison);

#endif
