/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Compares the nodes. A failover can fail because the nodes differ, or because of an unnoticed
 * problem on a standby. All nodes are therefore checked once a day, a few minutes after a node
 * joins, a reload here or in Corosync, a service's start or the end of its maintenance, every five
 * minutes while there is a problem, and for `zcsmgr check`. Each node checks its host in a child
 * and sends the result to the whole group, so one request gives every node all results.
 * zcsmgr-check evaluates them on each node. If a node joins meanwhile, the request is repeated. A
 * node that leaves or stalls is reported as not checked.
 *
 * The result of a backup or a rehearsal does not wait for a comparison. It is sent by itself, and
 * zcsmgr-check stores and evaluates it on each node.
 *
 * Nor do the findings that can lose data (dangers.h). The status shows them with the others.
 *
 * A result is a HOST of findings.h, but here "clock" is in seconds since 1970, and
 * "edited": true says that the node's zcsmgr.conf is not the one in force.
 */
#ifndef ZCSMGR_COMPARISON_H
#define ZCSMGR_COMPARISON_H

#include "agents.h"

enum {
	COMPARISON_CLIENTS = 4,
	COMPARISON_TROUBLES = 64, /* findings that are kept */
};

/* One request to all nodes. */
struct comparison_round {
	bool quiet;	/* no service was starting or stopping, and no node was stalled */
	bool scheduled; /* a timer asked for it, not only `zcsmgr check` */
	bool must_ask;	/* the request is still to be sent, or to be repeated */
	json_t *hosts;	/* the results so far, by node; NULL: there is no round */
	uint64_t clients[COMPARISON_CLIENTS]; /* waiting for the findings; 0: unused */
};

/* The output of zcsmgr-check so far. */
struct comparison_output {
	char *text;
	size_t size;
};

void comparison_output_append(struct comparison_output *output, const char *line);
/* Empties the output. Returns it as a new value; NULL: the program has failed. */
json_t *comparison_output_take(struct comparison_output *output, enum outcome outcome);

struct comparison {
	const struct context *context;
	struct agents *agents;
	struct comparison_round collecting, evaluating;
	bool is_complete; /* `collecting` waits only for the end of `evaluating` */
	bool checks_host; /* a child is checking this host */
	bool stores_run;  /* a child is storing the result of a backup or a rehearsal */
	struct comparison_output outputs[3]; /* by the id of the child */
	json_t *troubles;		     /* the problems that the last comparison has found */
	json_t *dangers;		     /* the findings of comparison_show_dangers() */
	json_t *followed;		     /* their problems */
	json_t *shown;	     /* `followed` and `troubles`: the "differences" of situation.h */
	struct timer ending; /* timeout of the running comparison */
	struct timer next;
	uint64_t next_ms;
};

/* Starts a comparison for a client. console_answer() or console_reply() follows. */
void comparison_ask(struct comparison *comparison, uint64_t client);
/* Sends the result of a backup or a rehearsal to all nodes, and replies to the client. */
void comparison_publish(struct comparison *comparison, uint64_t client, const char *run);
/* Handle PEER_CHECK_REQUEST, PEER_RUN_RESULT and PEER_CHECK_RESULT. */
void comparison_receive_request(struct comparison *comparison, bool for_client);
void comparison_receive_run(struct comparison *comparison, const char *run);
void comparison_receive_result(struct comparison *comparison, uint32_t sender, json_t *host);
/* Call after each step of the core. Sends a request that is due, and ends a comparison for which no
 * further result can arrive. */
void comparison_follow(struct comparison *comparison, const struct core_status *status);
/* Shows these findings in place of the previous ones. A problem that ends here also ends if a
   comparison has found it. */
void comparison_show_dangers(struct comparison *comparison, json_t *findings);
/* Schedules a comparison in a few minutes, unless one is due by then. */
void comparison_soon(struct comparison *comparison);
/* The same, but within seconds if a problem is known, which a change may have fixed. */
void comparison_renew(struct comparison *comparison);
/* Call when a node has joined the group. */
void comparison_joined(struct comparison *comparison);
void comparison_close(struct comparison *comparison);

#endif
