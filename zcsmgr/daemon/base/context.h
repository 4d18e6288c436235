/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What every part of the daemon may use, and its callbacks to the top. Parts have a pointer to
 * const: only daemon.c and step.c change the context. A step may replace and free `config`, so no
 * part keeps a pointer into it across context_step().
 */
#ifndef ZCSMGR_CONTEXT_H
#define ZCSMGR_CONTEXT_H

#include "console.h"
#include "executor.h"
#include "facts.h"
#include "journal.h"
#include "peer_message.h"
#include "situation.h"
#include "timer.h"
#include "worker.h"

struct daemon_options {
	const char *config_path;
	const char *state_directory;
	const char *run_directory;
	struct helpers helpers;
	bool debug; /* start with the debug log on */
};

/* The cause of a step. The output of a driver or fence agent is added to the events logged in that
 * step. */
struct step_cause {
	int service, resource; /* CORE_NONE: the step is not about a resource */
	uint32_t fenced;       /* the node whose fence agent returned; 0: none */
	bool left_off;	       /* its power-on was skipped on purpose */
	char text[FACTS_TEXT_SIZE];
};

struct context {
	struct daemon_options options;
	qb_loop_t *loop;
	struct journal *journal;
	struct console *console;
	struct worker *worker; /* for occasional file reads and writes */
	struct cluster *cluster;
	struct config *config;
	bool left; /* the main loop is ending */

	/* Set once Corosync's node list is known and matches the configuration. */
	struct core *core;
	struct core_settings settings;
	char node[CONFIG_NAME_SIZE]; /* name in that list */
	struct executor *executor;

	/* Callbacks, described in step.h. The daemon is opaque to its parts. */
	struct daemon *daemon;
	void (*step)(struct daemon *, const struct core_event *, const struct step_cause *);
	void (*log)(struct daemon *, const struct journal_entry *);
	void (*publish)(struct daemon *);
	void (*stop)(struct daemon *);
};

/* The executor passes one pointer to all callbacks. Each callback finds its own part here. */
struct child_owners {
	void *resources, *watches, *leftovers, *needs, *alerts, *agents, *comparison, *dangers;
};

/*
 * Passes an event to the core, with now_ms set, and executes the resulting actions. During a step
 * the event is queued until the step ends, so it must not hold pointers except to configurations.
 * cause may be NULL. Does nothing without a core.
 */
void context_step(const struct context *context, const struct core_event *event,
		  const struct step_cause *cause);
/* text: the output of a driver or fence agent. */
void context_set_cause(struct step_cause *cause, int service, int resource, const char *text);

/* The index of a node in Corosync's node list, or CORE_NONE. */
int context_node_index(const struct context *context, uint32_t nodeid);
/* The index of a service's resource. CORE_NONE: there is none, or service is CORE_NONE. */
int context_find_resource(const struct context *context, int service, const char *name);

/* Whether Corosync is connected, and all daemons speak PEER_PROTOCOL. */
bool context_may_send(const struct core_status *status);
/* Sends the message if context_may_send(). Otherwise, or if sending fails, it is dropped.
   Needs a core. */
void context_send(const struct context *context, struct peer_message message);

#endif
