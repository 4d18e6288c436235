/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The glue: what happens in the cluster, in children, on disk and on the control socket becomes an
 * event for the core, and what the core wants is carried out. It decides nothing. README.md tells
 * which file does what.
 */
#ifndef ZCSMGR_DAEMON_H
#define ZCSMGR_DAEMON_H

#include <qb/qbloop.h>
#include <stdbool.h>
#include <stdint.h>

#include "agents.h"
#include "alerts.h"
#include "clock_jump.h"
#include "cluster.h"
#include "comparison.h"
#include "config.h"
#include "console.h"
#include "core.h"
#include "debug_log.h"
#include "executor.h"
#include "facts.h"
#include "gateway.h"
#include "journal.h"
#include "lifecycle.h"
#include "losses.h"
#include "membership.h"
#include "problems.h"
#include "reach.h"
#include "resource_complaints.h"
#include "resources.h"
#include "self_fencing.h"
#include "situation.h"
#include "state_file.h"
#include "timer.h"
#include "users.h"
#include "worker.h"

enum { DAEMON_POSTED = 64 }; /* events that wait for the end of a step */

struct daemon_options {
	const char *config_path;
	const char *state_directory;
	const char *run_directory;
	bool debug; /* start with the debug log on */
};

/* Why a step was made. What a driver or fence agent has said goes into the records of that step. */
struct occasion {
	int service, resource; /* CORE_NONE: the step is not about a resource */
	uint32_t fenced;       /* the node whose fence agent has spoken; 0: none has */
	char text[FACTS_TEXT_SIZE];
};

struct daemon {
	struct daemon_options options;
	qb_loop_t *loop;
	struct state_file *state_file;
	struct journal *journal;
	struct console *console;
	struct worker *worker; /* for files that are read or written now and then */
	struct cluster *cluster;
	bool left; /* the main loop ends */

	/* What is in force. membership.c makes a core when corosync has told its node list for the
	   first time and it fits the configuration. */
	struct config *config;
	struct config *staged; /* a new one, of staging.c, which the core may put in force */
	struct core *core;
	struct core_settings settings;
	char node[CONFIG_NAME_SIZE]; /* in corosync's list; empty until that is known */
	struct executor *executor;

	/* What people are told of this node's resources, and of those of others. */
	struct facts facts;
	struct users users[CONFIG_SERVICES];
	struct complaints complaints;

	/* The step that is being made. Only daemon.c changes this. */
	bool stepping;
	struct occasion occasion;
	struct core_update update;
	struct posted {
		struct core_event event;
		struct occasion occasion;
	} posted[DAEMON_POSTED]; /* they have come during the step */
	unsigned posted_count;
	struct timer alarm;

	/* Each of these is changed only by the file of its name. */
	struct membership membership;
	struct resources resources;
	enum carrier { CARRIER_UNKNOWN, CARRIER_LOST, CARRIER_OK } carriers[CONFIG_SERVICES];
	struct clock_jump clock_jump;
	struct reach reach;
	struct gateway gateway;
	struct self_fencing self_fencing;
	struct lifecycle lifecycle;
	struct comparison comparison;
	struct agents agents;
	struct alerts alerts;
	struct problems problems;
	struct losses losses;
	struct debug_log debug_log;
};

/* ---- daemon.c ------------------------------------------------------------------------------- */

/* NULL with what is wrong and the cure in text, and errno; EBADMSG: another start will not help. */
struct daemon *daemon_open(const struct daemon_options *options, char *text, size_t text_size);
void daemon_run(struct daemon *daemon);
void daemon_close(struct daemon *daemon);

/*
 * Gives an event to the core and carries out all that follows. Sets its now_ms. If this is called
 * during a step, the event waits for the end of that step; then it must have no pointers in it
 * except to configurations. occasion may be NULL. Without a core, nothing happens.
 */
void daemon_step(struct daemon *daemon, const struct core_event *event,
		 const struct occasion *occasion);
/* text: what a driver or fence agent has said. */
void daemon_set_occasion(struct occasion *occasion, int service, int resource, const char *text);
/* Fills in what is known now. situation points into the daemon. */
void daemon_situation(const struct daemon *daemon, struct situation *situation);
/* Ends the main loop: the core has said goodbye, or there is none. */
void daemon_stop(struct daemon *daemon);

/* ---- watches.c ------------------------------------------------------------------------------ */

/* Watches all resources of a service that are up, and those that are always watched. */
void watches_begin(struct daemon *daemon, int service);
/* A resource is about to be stopped: its watch ends, unless it always runs. */
void watches_before_stop(struct daemon *daemon, int service, int resource);
/* Ends all watches. */
void watches_end(struct daemon *daemon);
/* Callbacks of the executor. */
void watches_verdict(void *data, int service, int resource, enum verdict verdict, const char *text);
void watches_storage(void *data, int service, int resource, const struct storage *storage);

/* ---- carriers.c ----------------------------------------------------------------------------- */

/* Tells the core which carriers have changed. */
void carriers_look(struct daemon *daemon);
/* Another configuration is in force. */
void carriers_begin_again(struct daemon *daemon);

/* ---- commands.c ----------------------------------------------------------------------------- */

extern const struct console_backend commands_backend;

/* Orders the same as `zcsmgr reload`, on SIGHUP. */
void commands_reload(struct daemon *daemon);

/* ---- records.c ------------------------------------------------------------------------------ */

void records_add(struct daemon *daemon, const struct reason *reason);
/* Makes a record of the daemon itself, not of the core. service NULL: it is about none. */
void records_note(struct daemon *daemon, enum reason_level level, const char *code,
		  const char *service, const char *text, const char *detail);
/* The same in the words of the table of reasons. */
void records_note_reason(struct daemon *daemon, const struct reason *reason, const char *detail);
/* Answers an operator's command, and makes a record of the answer. */
void records_reply(struct daemon *daemon, const struct core_reply *reply);

/* ---- staging.c ------------------------------------------------------------------------------ */

/* Reads the configuration file again and gives it to the core. */
void staging_begin(struct daemon *daemon);

#endif
