/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A request of the control socket. It is checked here as far as that is possible without knowing
   the cluster. */
#ifndef ZCSMGR_REQUEST_H
#define ZCSMGR_REQUEST_H

#include <stdbool.h>
#include <stddef.h>

#include "config.h"
#include "core.h"

/* REQUEST_ACT and all later kinds need more than read permission. */
enum request_kind {
	REQUEST_STATUS,
	REQUEST_WHY,
	REQUEST_HISTORY,
	REQUEST_MONITOR,
	REQUEST_ACT,	     /* goes to the core */
	REQUEST_MAY_DISCARD, /* recover-split-brain without "seen": changes nothing */
	REQUEST_COMPARE,     /* all nodes check their hosts */
	REQUEST_FENCE_PEER,  /* from DRBD's handler; the core answers with an exit code */
};

struct request {
	enum request_kind kind;
	const char *verb;
	enum core_verb core_verb;	/* REQUEST_ACT, REQUEST_MAY_DISCARD */
	char service[CONFIG_NAME_SIZE]; /* empty: the request has none */
	char node[CONFIG_NAME_SIZE];
	char resource[CONFIG_NAME_SIZE]; /* REQUEST_FENCE_PEER: the name of the DRBD resource */
	int peer; /* REQUEST_FENCE_PEER: DRBD's node id of the peer, or CORE_NONE */
	char until[CONFIG_NAME_SIZE]; /* start: the last resource that is to be started; empty: all
					 are */
	bool on;
	bool accept_loss;
	bool force;		      /* even if the service would be down afterwards */
	struct core_generations seen; /* recover-split-brain */
	unsigned limit;		      /* history: the maximum number of events */
	char run[2048];		      /* compare: the result of a backup or a rehearsal */
};

struct request_error {
	const char *code; /* BAD_REQUEST, UNKNOWN_VERB, ... */
	char text[512];
};

/* Sets the error, and returns -1. */
__attribute__((format(printf, 3, 4))) int request_refuse(struct request_error *error,
							 const char *code, const char *format, ...);

/* 0, or -1 with the error set. */
int request_parse(const char *line, size_t size, struct request *request,
		  struct request_error *error);

/* Writes the request as an operator would type it: "move zimbra braavos". */
void request_describe(const struct request *request, char *text, size_t size);

/* The verb of `zcsmgr` for a command of the core, such as "confirm-down". */
const char *request_verb_name(enum core_verb verb);

#endif
