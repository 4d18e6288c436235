/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Scenario files: a cluster, what happens to it, and what is expected then. docs/dev/scenarios.md
 * describes the language.
 */
#ifndef ZCSMGR_SCENARIO_H
#define ZCSMGR_SCENARIO_H

#include "simulator.h"

enum { SCENARIO_STATEMENTS = 256, SCENARIO_TEXT = 160 };

struct scenario_condition {
	enum scenario_what {
		WHAT_ACTIVE,   /* SERVICE [NODE]: the core says so, and the whole stack is up */
		WHAT_WRITABLE, /* SERVICE: it would acknowledge a write */
		WHAT_STOPPED,  /* SERVICE: nothing of it is up anywhere */
		WHAT_UP,       /* SERVICE RESOURCE NODE */
		WHAT_POWER,    /* NODE */
		WHAT_SAW,      /* CODE [NODE] [times N] */
		WHAT_WHY,      /* CODE SERVICE NODE */
		WHAT_ANSWER,   /* done | refused | failed [CODE] */
		WHAT_STARTS,   /* SERVICE RESOURCE NODE times N */
		WHAT_SPLIT,    /* SERVICE */
		WHAT_CURRENT,  /* SERVICE NODE: the replica there counts as up to date */
		WHAT_BACK,     /* SERVICE: active and writable, or only an operator could help */
		WHAT_IN_SYNC,  /* SERVICE: both replicas are connected and up to date */
		WHAT_COMPLETE, /* SERVICE: active, and its optional resources are up, too */
	} what;
	bool negated;
	int node, service, resource;
	enum reason_code code;
	int result;    /* enum core_result, or -1 */
	int64_t times; /* -1: at least once */
};

struct scenario_statement {
	enum scenario_kind {
		STATEMENT_ACT,
		STATEMENT_WHEN, /* ACT, when condition.node logs condition.code */
		STATEMENT_RUN,
		STATEMENT_UNTIL,
		STATEMENT_ADVICE, /* UNTIL, with an operator who follows the advice of `why` */
		STATEMENT_EXPECT,
		STATEMENT_MEND, /* action.flag: `repair` */
		STATEMENT_WHY
	} kind;
	unsigned line;
	uint64_t at_ms; /* ACT, RUN, EXPECT: not before this time; 0: at once */
	bool relative;	/* at_ms counts from the end of the previous statement */
	struct sim_action action;
	struct scenario_condition condition; /* WHY: its service */
	uint64_t within_ms;		     /* UNTIL, ADVICE: time limit; WHEN: delay */
};

struct scenario {
	char title[SCENARIO_TEXT];
	struct sim_cluster cluster;
	struct config *config; /* owned */
	uint64_t seed;
	unsigned count;
	struct scenario_statement statements[SCENARIO_STATEMENTS];
};

struct scenario_error {
	char text[512]; /* "FILE:LINE: what is wrong; what is allowed" */
};

/*
 * Reads a scenario, which scenario_free() frees; NULL: error->text says why. If config is not NULL,
 * it is copied, and lines of the file about services, fencing and the watchdog are ignored.
 */
struct scenario *scenario_parse(const char *name, const char *text, size_t size,
				const struct config *config, struct scenario_error *error);
struct scenario *scenario_new(void); /* empty, two nodes, one service */
void scenario_free(struct scenario *scenario);

/* Runs a scenario. True: everything happened as expected, and no promise was broken. */
bool scenario_run(const struct scenario *scenario, void *story, bool all,
		  struct sim_coverage *coverage, struct sim_numbers *numbers,
		  struct scenario_error *error);

/* Makes the usual service in an unused entry: drbd, filesystem, address, zimbra. */
void scenario_fill_service(struct config *config, const struct sim_cluster *cluster, unsigned index,
			   const char *name);

/* Gives every node a fence agent at that level: 1 is its BMC, 2 a PDU. */
void scenario_add_agents(struct config *config, const struct sim_cluster *cluster, uint32_t level);
void scenario_add_gateway(struct config *config);
/* Puts the resources unit1, unit2 and so on on top of the stack, which must have room. */
void scenario_add_units(struct service_config *service, unsigned count);

const char *scenario_verb(enum sim_verb verb);
const char *scenario_arguments(enum sim_verb verb);
const char *scenario_end(enum sim_end end);
bool scenario_is_command(enum sim_verb verb);
void scenario_action_text(const struct sim_cluster *cluster, const struct config *config,
			  const struct sim_action *action, char *text, size_t size);

#endif
