/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A snapshot of what this daemon knows. Status, reasons and event texts are made from it. */
#ifndef ZCSMGR_SITUATION_H
#define ZCSMGR_SITUATION_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "config.h"
#include "core.h"

struct cluster_redundancy;
struct facts;
struct complaints;
struct users;

/* What can be wrong with the daemon itself. */
enum situation_trouble {
	TROUBLE_JOURNAL,
	TROUBLE_RESET,
	TROUBLE_EXPOSED,
	TROUBLE_ALERT,
	SITUATION_TROUBLES,
};

struct situation {
	struct core *core; /* NULL: this node's name in the cluster is not known yet */
	/* The core's status at now_ms. NULL is enough for the functions of this header, and for
	   status_json_build() and node_report_build(). */
	const struct core_status *status;
	const struct config *config;
	const struct core_settings *settings;
	const struct facts *facts;
	const struct users *users;	     /* of each service; NULL: not known */
	const struct complaints *complaints; /* of other nodes; NULL: none */
	const char *node;
	const char *cluster;
	/* Why there is no core; NULL: there has been no contact with corosync. */
	const char *problem;
	/* What is wrong with the daemon itself; unused ones are NULL. */
	const char *troubles[SITUATION_TROUBLES];
	const char *edited;  /* how zcsmgr.conf differs from what is in force; NULL: it does not */
	bool edited_invalid; /* the file would not load at the next boot */
	/* When `copy-config --apply` last wrote its record of an unfinished change; 0: it has none.
	 */
	double unfinished_since;
	/* The problems of the checks (comparison.h): [{"code", "text", "object"}]. A problem
	   that one node has reported also has "node". One with a risk (risk.h) or a file has
	   "stops_all_nodes" instead: whether no standby could run the service. One about a fence
	   agent has "fences": the rest of its object after CHECK_FENCING. */
	const json_t *differences;
	const json_t *dangers; /* this node's findings of dangers.h; NULL: none */
	/* What is wrong with the fence agents of each node, by index in the node list; NULL: not
	   known. */
	const enum reason_code *agents;
	const double *agents_answered; /* as in agents.h; indexed and NULL as `agents` */
	const struct cluster_redundancy *redundancy; /* NULL: not known */
	const char *quorum_server; /* as in struct cluster_qdevice; NULL: not known */
	bool vote_doubted;	   /* see quorum_server_is_doubted() */
	const json_t *premises, *quorum_faults,
		*quorum_differences; /* of quorum_settings.h, or NULL */
	const json_t *starts;	     /* as in start_report.h; NULL: none */
	uint64_t now_ms;
	bool steady; /* leave out all times: then two texts differ only after a change */
};

/* The name of a node in corosync's list; NULL: the list has no such node. settings may be NULL. */
const char *situation_node_name(const struct core_settings *settings, uint32_t nodeid);
const char *situation_phase_name(enum core_phase phase);

/* The index of a node that is here: this one, or one whose daemon is present. CORE_NONE: it is not,
   or there is none. */
int situation_seen(const struct core_status *status, uint32_t nodeid);

/* A tool's output as a JSON string, cleaned of unprintable bytes. */
json_t *situation_text(const char *text);

/* A reason that is about no resource. service: its index, or CORE_NONE. nodeid 0: no node. */
struct reason situation_reason(enum reason_code code, int service, uint32_t nodeid);

/* The sentence and the advice of a reason, with names instead of numbers. */
void situation_sentence(const struct situation *situation, const struct reason *reason, char *text,
			size_t size);

/* A new line without advice: {"code", "level", "text", "service", "resource", "about": NODE,
   "number"}, the last four only where they apply. `more` follows the sentence, as for printf(). */
json_t *situation_statement(const struct situation *situation, const struct reason *reason,
			    const char *more, ...) __attribute__((format(printf, 3, 4)));

/* Appends a sentence to the line's "advice" and to its "text". Returns the line. */
json_t *situation_advise(json_t *line, const char *advice);

/* A new line with the reason's sentence and its advice. */
json_t *situation_line(const struct situation *situation, const struct reason *reason);

#endif
