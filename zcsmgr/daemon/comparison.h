/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Compares the nodes. A takeover can fail because the nodes differ, or because something is wrong
 * on a node where nobody looks. So all nodes are asked once a day, some minutes after a node has
 * joined, when the quorum device is lost, every five minutes while something is wrong, and for
 * `zcsmgr check`: each has a child look at its host, and sends the result to the whole group. So
 * every node knows all results, and one question is enough for the cluster.
 *
 * The messages decide nothing, and the core never sees them. Each is "ZCSH" and a JSON object:
 *
 *   {"ask": "host"}
 *   {"tell": HOST} or {"tell": {"problem": why nothing can be told}}
 *
 * HOST is that of comparison_findings.h, but its clock tells the seconds since 1970.
 * Others with "unreached" are those of reach.h, with "alert" of alert_claims.h, and with "restart"
 * of lifecycle.h.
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
	bool quiet;    /* no service was being started or stopped when it began */
	bool late;     /* the quorum device has changed, and no look that counts came after that */
	json_t *hosts; /* {"astapor": HOST, ...}, of those that have answered */
	uint64_t clients[COMPARISON_CLIENTS]; /* those that wait for the result; 0: unused */
	struct {
		bool under_way; /* a child looks at this host */
		char *text;	/* what it has sent so far */
		size_t size;
	} look;
	json_t *troubles;    /* the "differences" of situation.h */
	struct timer ending; /* ends the comparison that is running */
	struct timer next;
	uint64_t next_ms;
};

/* A client wants to know how the nodes differ. console_answer() or console_reply() follows. */
void comparison_ask(struct daemon *daemon, uint64_t client);
void comparison_take(struct daemon *daemon, uint32_t sender, json_t *message);
/* Sends an object to all nodes, this one too, and takes the reference to it. */
void comparison_send(struct daemon *daemon, json_t *message);
/* To be called when a node has joined the group. */
void comparison_joined(struct daemon *daemon);
/* To be called when the quorum device's vote is missing, or counts again. */
void comparison_device(struct daemon *daemon);
void comparison_close(struct daemon *daemon);

#endif
