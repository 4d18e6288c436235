/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The findings of `zcsmgr check`, printed as lines at once, or at the end in brief or as JSON. */
#ifndef ZCSMGR_CHECK_REPORT_H
#define ZCSMGR_CHECK_REPORT_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "cluster.h"
#include "config.h"
#include "corosync_nodes.h"
#include "driver.h"

/* Exit codes. */
enum { CHECK_OK = 0, CHECK_WARNINGS = 1, CHECK_ERRORS = 2 };

/* After this long, a progress line shows which check is pending. */
enum { CHECK_PATIENCE_MS = 2000 };

/* The addresses that Corosync uses for a node, one for each link. */
struct check_links {
	unsigned count;
	char addresses[COROSYNC_LINKS][CONFIG_NAME_SIZE];
};

/* Lives in memory shared with the children of check_child_run(), which write their results to
   corosync, uses_syslog, redundancy, qdevice, node, address, agents_off and the links. */
#define CHECK_TUNING "tuning" /* the object of the note on DRBD's rates and buffers */

struct check {
	struct config *config;
	char node[CONFIG_NAME_SIZE]; /* this one */
	FILE *out;
	bool json;	    /* all findings are printed at the end, not each at once as a line */
	bool brief;	    /* only problems and conclusions are printed, at the end */
	bool for_daemon;    /* the daemon runs the checks, for its comparison of the nodes */
	bool all_nodes_run; /* so a fence device that reports power off has the wrong machine */
	bool before_change; /* the files are about to be applied, so what runs may differ */
	json_t *findings;   /* as host_finding() makes them */
	bool without_nodes; /* corosync's configuration has no node list */
	bool uses_syslog;   /* Corosync does */
	struct cluster_info corosync;	      /* node_count 0: Corosync did not answer */
	struct cluster_redundancy redundancy; /* only its links */
	struct cluster_qdevice qdevice;
	char address[CONFIG_NAME_SIZE]; /* corosync's, if no other node can reach it */
	uint64_t agents_off;		/* those that have reported off, as a set of topology.h */
	bool watchdog_works;		/* the daemon can arm it */
	bool has_rtc;			/* the daemon can read the hardware clock */
	bool has_one_processor;
	bool has_two_sites;
	struct check_links own_links;
	struct check_links peer_links; /* of the peer in a two-node cluster, if in contact */
};

void check_report_add(struct check *check, enum finding finding, const char *object,
		      const char *format, ...) __attribute__((format(printf, 4, 5)));
void check_report_risk(struct check *check, enum finding finding, enum risk risk,
		       const char *object, const char *text);
/* cause: as in driver_report_cause(); NULL or "": none. */
void check_report_cause(struct check *check, enum finding finding, enum risk risk,
			const char *cause, const char *object, const char *text);

/* Adds an existing finding, which may be another node's. Takes the reference. */
void check_report_take(struct check *check, json_t *finding);

/* On a terminal, shows that a check is still pending, and how long it may take. */
void check_report_waiting(const struct check *check, const char *object, uint64_t left_ms);

/* Prints the summary, or the array of all findings. Returns the exit code. */
int check_report_end(struct check *check);

#endif
