/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of the commands layer: the operator's commands, and a reload. */
#ifndef ZCSMGR_CORE_COMMANDS_DATA_H
#define ZCSMGR_CORE_COMMANDS_DATA_H

#include "node_state.h"

enum {
	COMMANDS = 32,
	RELOAD_MS = 10000, /* for all nodes to read the new file */
};

/* The intent that a command sets. A target is cleared when the service has arrived there. */
enum verb_intent { INTENT_NONE, INTENT_STOPPED, INTENT_MAINTENANCE, INTENT_STANDBY, INTENT_TARGET };

/* An operator's command in progress. */
struct command {
	bool used;
	struct core_command command;
	enum verb_intent sets;	 /* the intent that all nodes store */
	uint32_t wanted;	 /* the value that the command gives to that intent */
	struct service *service; /* that the command, and then its answer, is about; NULL: none */
	uint64_t deadline_ms;
	uint64_t counted_ms; /* up to when the time has counted towards the deadline; 0: never */
	uint64_t arrived_ms;
	bool has_begun;	    /* until then, its verb may still refuse it */
	uint64_t idle_ms;   /* since when it makes no progress; 0: it makes progress */
	bool already;	    /* the requested state was already reached */
	bool unsure;	    /* given before the peers had reported their stored intents */
	uint32_t sequence;  /* our first state that contains the request */
	uint64_t stored;    /* the write of the state file that contains the request */
	uint64_t id;	    /* of the message that must be delivered */
	bool delivered;	    /* that message was delivered */
	uint64_t intent;    /* reload: id of the request to read the file */
	uint64_t digest;    /* reload: of the configuration to be put in force */
	uint32_t held;	    /* bits of services. standby: the node held them; reload: awaited */
	uint32_t before;    /* move: the previous target */
	bool withdrawn;	    /* standby: it has failed, and waits for `service` to return */
	uint32_t passed;    /* bits of the services that have passed their preflight check */
	uint32_t asked;	    /* bits of the services whose check was requested */
	bool has_waited;    /* reload: for a passing state, since the nodes have read the file */
	uint64_t resend_ms; /* when that request is repeated, unless all nodes have it */
};

/* ---- once for the daemon (struct core) ------------------------------------------------------- */

/* The operator's commands in progress.
   Owner: command.c
   Also: command_wait.c (slots) */
struct core_commands {
	struct command slots[COMMANDS];
};

/* The configuration that was read for a reload.
   Owner: reload.c */
struct core_reload {
	const struct config *staged; /* NULL: none */
	enum stage_result result;
	int service;	  /* with STAGE_RUNNING: the service that would have to stop */
	uint64_t request; /* the request that `result` answers */
	/* If it removes resources that are running here: */
	enum removal {
		REMOVAL_NONE,
		REMOVAL_WAITING,  /* for the other nodes to read the same file */
		REMOVAL_STOPPING, /* the resources */
		REMOVAL_DONE,	  /* they stay down for the commit */
	} removal;
	uint64_t removal_until_ms; /* the deadline of that step */
};

#endif
