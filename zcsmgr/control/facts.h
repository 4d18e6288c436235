/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What is known of this node's resources, to be shown by status: how the last operation on each has
 * ended, what its watch says, and what the driver said in words. The core does not use any of it.
 */
#ifndef ZCSMGR_FACTS_H
#define ZCSMGR_FACTS_H

#include <stdbool.h>
#include <stdint.h>

#include "config.h"
#include "core.h"
#include "operation.h"

enum { FACTS_TEXT_SIZE = 256 };

enum fact_state { FACT_UNKNOWN, FACT_UP, FACT_DOWN, FACT_FAILED };

struct fact {
	bool up; /* the last operation left it up; state tells what its watch has found since */
	enum fact_state state;
	bool watched;
	bool complaint; /* the text says what its watch found wrong; if not up: it runs all the same
			 */
	bool foreign;	/* the text tells which other machine answers for it, if that matters */
	char text[FACTS_TEXT_SIZE];
	char failure[FACTS_TEXT_SIZE]; /* why its last start failed; empty: it did not */
};

struct facts {
	struct fact of[CONFIG_SERVICES][CONFIG_RESOURCES];
	struct {
		uint32_t nodeid;
		char text[FACTS_TEXT_SIZE];
	} fences[CORE_NODES];		       /* the last text of each node's fence agent */
	char state_directory[FACTS_TEXT_SIZE]; /* why it is not writable; empty: it is */
};

const char *facts_state_name(enum fact_state state);

void facts_outcome(struct fact *fact, enum operation operation, enum outcome outcome,
		   const char *text);
void facts_verdict(struct fact *fact, enum verdict verdict, const char *text);

void facts_fence(struct facts *facts, uint32_t nodeid, const char *text);
const char *facts_fence_text(const struct facts *facts, uint32_t nodeid); /* empty: there is none */

/* Another configuration is in force: finds each service and resource again by its name. Their
   watches must be started again. */
void facts_carry(struct facts *facts, const struct config *from, const struct config *to);

#endif
