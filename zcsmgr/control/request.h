/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A request of the control socket. It is checked here as far as that is possible without knowing
   the cluster. */
#ifndef ZCSMGR_REQUEST_H
#define ZCSMGR_REQUEST_H

#include <stdbool.h>
#include <stddef.h>

#include "config.h"
#include "core.h"

/* From REQUEST_ACT on, not everybody may ask. */
enum request_kind {
	REQUEST_STATUS,
	REQUEST_WHY,
	REQUEST_HISTORY,
	REQUEST_MONITOR,
	REQUEST_ACT,	    /* goes to the core */
	REQUEST_EXAMINE,    /* recover-split-brain without "seen": shows what would be lost */
	REQUEST_COMPARE,    /* all nodes look at their hosts */
	REQUEST_FENCE_PEER, /* asked by the kernel's handler; goes to the core and is answered by a
			       number */
};

struct request {
	enum request_kind kind;
	const char *verb;
	enum core_verb core_verb;	/* REQUEST_ACT */
	char service[CONFIG_NAME_SIZE]; /* empty: the request has none */
	char node[CONFIG_NAME_SIZE];
	char resource[CONFIG_NAME_SIZE]; /* REQUEST_FENCE_PEER: the name of the DRBD resource */
	int peer; /* REQUEST_FENCE_PEER: DRBD's node id of the peer, or CORE_NONE */
	char until[CONFIG_NAME_SIZE]; /* start: the last resource that is to be started; empty: all
					 are */
	bool on;
	bool accept_loss;
	bool force;		      /* also if nobody would serve the service afterwards */
	struct core_generations seen; /* recover-split-brain */
	unsigned limit;		      /* history: the largest number of records */
};

struct request_error {
	const char *code; /* BAD_REQUEST, UNKNOWN_VERB, ... */
	char text[512];
};

/* 0, or -1 with the error set. */
int request_parse(const char *line, size_t size, struct request *request,
		  struct request_error *error);

/* Writes the request as an operator would type it: "move zimbra braavos". */
void request_describe(const struct request *request, char *text, size_t size);

/* The verb of `zcsmgr` for a command of the core, such as "confirm-down". */
const char *request_verb_name(enum core_verb verb);

#endif
