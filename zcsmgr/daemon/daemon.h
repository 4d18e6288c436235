/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The glue around the core. Input from the cluster, children, the disk and the control socket
 * becomes an event for the core, and the core's actions are executed. The daemon decides nothing.
 * README.md has a map of the files.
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
#include "in_force.h"
#include "journal.h"
#include "lifecycle.h"
#include "losses.h"
#include "membership.h"
#include "outages.h"
#include "problems.h"
#include "reach.h"
#include "resource_complaints.h"
#include "resources.h"
#include "self_fencing.h"
#include "situation.h"
#include "starts.h"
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

/* The cause of a step. The output of a driver or fence agent is added to the events logged in that
 * step. */
struct occasion {
	int service, resource; /* CORE_NONE: the step is not about a resource */
	uint32_t fenced;       /* the node whose fence agent returned; 0: none */
	char text[FACTS_TEXT_SIZE];
};

struct daemon {
	struct daemon_options options;
	qb_loop_t *loop;
	struct state_file *state_file;
	struct journal *journal;
	struct console *console;
	struct worker *worker; /* for occasional file reads and writes */
	struct cluster *cluster;
	bool left; /* the main loop is ending */

	/* The active configuration and core. membership.c creates the core once Corosync's node
	 * list is known and matches the configuration. */
	struct config *config;
	struct config *staged; /* loaded by staging.c; the core may activate it */
	struct core *core;
	struct core_settings settings;
	char node[CONFIG_NAME_SIZE]; /* name in Corosync's node list; empty until known */
	struct executor *executor;

	/* Resource states for the status, of this node and of its peers. */
	struct facts facts;
	struct users users[CONFIG_SERVICES];
	struct complaints complaints;

	/* The current step. Only daemon.c changes these fields. */
	bool stepping;
	struct occasion occasion;
	struct core_update update;
	struct posted {
		struct core_event event;
		struct occasion occasion;
	} posted[DAEMON_POSTED]; /* events that arrived during the step */
	unsigned posted_count;
	struct timer alarm;

	/* Each of these is changed only by the file of its name. */
	struct membership membership;
	struct in_force in_force;
	struct resources resources;
	json_t *starts; /* as in start_report.h; NULL: none */
	enum carrier { CARRIER_UNKNOWN, CARRIER_LOST, CARRIER_OK } carriers[CONFIG_SERVICES];
	struct watches_needs {
		uint64_t ids[CONFIG_SERVICES]; /* of each service's monitor; 0: none runs */
		uint64_t last_id;
	} watches_needs;
	struct clock_jump clock_jump;
	struct reach reach;
	struct gateway gateway;
	struct self_fencing self_fencing;
	struct lifecycle lifecycle;
	struct comparison comparison;
	struct agents agents;
	struct alerts alerts;
	struct problems problems;
	struct outages outages;
	struct losses losses;
	struct debug_log debug_log;
};

/* ---- daemon.c ------------------------------------------------------------------------------- */

/* On failure, returns NULL with errno, and the error and its fix in text. EBADMSG: a restart will
 * not help. */
struct daemon *daemon_open(const struct daemon_options *options, char *text, size_t text_size);
void daemon_run(struct daemon *daemon);
void daemon_close(struct daemon *daemon);

/*
 * Passes an event to the core, with now_ms set, and executes the resulting actions. During a step
 * the event is queued until the step ends, so it must not hold pointers except to configurations.
 * occasion may be NULL. Does nothing without a core.
 */
void daemon_step(struct daemon *daemon, const struct core_event *event,
		 const struct occasion *occasion);
/* Shows a change that is no event for the core to the other nodes and to `zcsmgr monitor`. */
void daemon_publish(struct daemon *daemon);
/* text: the output of a driver or fence agent. */
void daemon_set_occasion(struct occasion *occasion, int service, int resource, const char *text);
/* Fills in the current state. situation points into the daemon. */
void daemon_situation(const struct daemon *daemon, struct situation *situation);
/* Ends the main loop: the core has left the cluster, or there is no core. */
void daemon_stop(struct daemon *daemon);

/* ---- watches.c ------------------------------------------------------------------------------ */

/* Monitors the service's resources that are up, and those that are always monitored. */
void watches_begin(struct daemon *daemon, int service);
/* Call after a resource has started, with the driver's message. */
void watches_after_start(struct daemon *daemon, int service, int resource, const char *text);
/* Call before a resource is stopped. Ends its monitor, unless it is always monitored. */
void watches_before_stop(struct daemon *daemon, int service, int resource);
/* Ends all monitors. */
void watches_end(struct daemon *daemon);
/* Callbacks of the executor. */
void watches_verdict(void *data, int service, int resource, enum verdict verdict, const char *text);
void watches_storage(void *data, int service, int resource, const struct storage *storage);

/* ---- watches_leftovers.c -------------------------------------------------------------------- */

/* Restarts the resource's leftover monitor, or ends it if none is needed. */
void watches_leftovers_renew(struct daemon *daemon, int service, int resource);
void watches_leftovers_end(struct daemon *daemon, int service, int resource);

/* ---- watches_needs.c ------------------------------------------------------------------------ */

/* Monitors the units that the service needs, unless that is done already. */
void watches_needs_begin(struct daemon *daemon, int service);
void watches_needs_end(struct daemon *daemon, int service);

/* ---- carriers.c ----------------------------------------------------------------------------- */

/* Reports carrier changes to the core. */
void carriers_look(struct daemon *daemon);
/* Call after a reload. */
void carriers_begin_again(struct daemon *daemon);

/* ---- commands.c ----------------------------------------------------------------------------- */

extern const struct console_backend commands_backend;

/* Runs `zcsmgr reload`, on SIGHUP. */
void commands_reload(struct daemon *daemon);

/* ---- records.c ------------------------------------------------------------------------------ */

void records_add(struct daemon *daemon, const struct reason *reason);
/* Logs an event of the daemon itself, not of the core. service may be NULL. */
void records_note(struct daemon *daemon, enum reason_level level, const char *code,
		  const char *service, const char *text, const char *detail);
/* The same, with the text from reasons_table.h. */
void records_note_reason(struct daemon *daemon, const struct reason *reason, const char *detail);
/* Replies to an operator's command, and logs the reply. */
void records_reply(struct daemon *daemon, const struct core_reply *reply);

/* ---- staging.c ------------------------------------------------------------------------------ */

/* Rereads the configuration file and passes it to the core. */
void staging_begin(struct daemon *daemon);

#endif
