/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of this node's resources, as `status` shows it: the outcome of the last operation, the
   monitor's verdict, and the driver's message. The core uses none of it. */
#ifndef ZCSMGR_FACTS_H
#define ZCSMGR_FACTS_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "config.h"
#include "core.h"
#include "operation.h"
#include "retries.h"

enum { FACTS_TEXT_SIZE = 256 };

enum fact_state { FACT_UNKNOWN, FACT_UP, FACT_DOWN, FACT_FAILED };

enum fact_trouble {
	FACT_NO_TROUBLE,
	FACT_START_FAILED,
	FACT_MONITOR_FAILED,
	FACT_MONITOR_WARNED,
};

struct fact {
	bool up; /* after the last operation; `state` has the monitor's later findings */
	enum fact_state state;
	bool watched;
	bool complaint;	   /* `text` is a monitor's warning; if not `up`: it is a leftover */
	bool foreign;	   /* `text` identifies another machine that answers for it */
	bool cannot_start; /* while `complaint`: it runs, but could not start again on any node */
	char text[FACTS_TEXT_SIZE];
	/* What was wrong with its last start, or when it was last stopped. The stop that follows a
	   failure overwrites `text` and ends the monitor, so this is kept until the next start. */
	enum fact_trouble trouble;
	char cause[FACTS_TEXT_SIZE];
};

struct facts {
	struct fact of[CONFIG_SERVICES][CONFIG_RESOURCES];
	struct fence_fact {
		uint32_t nodeid;
		double failed_time; /* wall_time(); 0: the agent has succeeded */
		char text[FACTS_TEXT_SIZE];
	} fences[CORE_NODES];		       /* the last fencing action or query, by target */
	char state_directory[FACTS_TEXT_SIZE]; /* why it is not writable; empty: it is */
	struct retries retries;
	json_t *drbd_problems; /* {SERVICE: [a problem with its DRBD settings]}; NULL: none yet */
	json_t *saved; /* {SERVICE: {RESOURCE: [a line of saved_trees.h]}}; NULL: none yet */
};

const char *facts_state_name(enum fact_state state);

void facts_outcome(struct fact *fact, enum operation operation, enum outcome outcome,
		   const char *text);
void facts_verdict(struct fact *fact, enum verdict verdict, const char *text);
/* Call before a stop: keeps the monitor's complaint as the trouble. */
void facts_stopping(struct fact *fact);
/* Call instead of facts_outcome(). A cancelled start shows nothing, so the earlier trouble stays.
 */
void facts_start_cancelled(struct fact *fact);

void facts_fence(struct facts *facts, uint32_t nodeid, bool ok, const char *text);
/* All zero if there has been none. */
const struct fence_fact *facts_fence_of(const struct facts *facts, uint32_t nodeid);

/* Adds a problem with the service's DRBD settings. "" removes all of them. */
void facts_drbd_problem(struct facts *facts, const char *service, const char *text);

/* Adds a line of saved_trees.h. "" removes those of the resource. Resource "": the state directory.
 */
void facts_saved_tree(struct facts *facts, const char *service, const char *resource,
		      const char *line);

void facts_close(struct facts *facts);

/* Call after a reload: maps each service and resource to its new index by name. Their monitors must
   be restarted. */
void facts_remap(struct facts *facts, const struct config *from, const struct config *to);

#endif
