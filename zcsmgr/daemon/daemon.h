/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The glue around the core. Input from the cluster, children, the disk and the control socket
 * becomes an event for the core, and the core's actions are executed. The daemon decides nothing.
 * README.md has a map of the files. Only main.c, daemon.c and step.c include this header.
 */
#ifndef ZCSMGR_DAEMON_H
#define ZCSMGR_DAEMON_H

/* These include the parts below them. */
#include "lifecycle.h"
#include "outages.h"
#include "saved_scan.h"
#include "staging.h"

enum { DAEMON_POSTED = 64 }; /* events that wait for the end of a step */

struct daemon {
	struct context context;
	struct child_owners child_owners;
	struct state_file *state_file;

	/* Resource states for the status, of this node and of its peers. */
	struct facts facts;
	struct users users[CONFIG_SERVICES];
	struct complaints complaints;

	/* The current step. Only step.c changes these fields. */
	bool stepping;
	struct step_cause cause;
	struct core_update update;
	struct posted {
		struct core_event event;
		struct step_cause cause;
	} posted[DAEMON_POSTED]; /* events that arrived during the step */
	unsigned posted_count;
	struct timer alarm;
	uint64_t poll_ms; /* by which the alarm must next poll the network */

	/* Once wired, each part is changed only by the file of its name. */
	struct quorum_server quorum_server;
	struct quorum_settings quorum_settings;
	struct membership membership;
	struct in_force in_force;
	struct fence_memory fence_memory;
	struct resources resources;
	struct staging staging;
	struct starts starts;
	struct carriers carriers;
	struct watches watches;
	struct watches_leftovers watches_leftovers;
	struct watches_needs watches_needs;
	struct overview overview;
	struct commands commands;
	struct clock_jump clock_jump;
	struct peer_macs peer_macs;
	struct reach reach;
	struct gateway gateway;
	struct self_fencing self_fencing;
	struct lifecycle lifecycle;
	struct comparison comparison;
	struct dangers dangers;
	struct agents agents;
	struct alerts alerts;
	struct problems problems;
	struct outages outages;
	struct saved_scan saved_scan;
	struct debug_log debug_log;
};

/* On failure, returns NULL with errno, and the error and its fix in text. EBADMSG: a restart will
 * not help. */
struct daemon *daemon_open(const struct daemon_options *options, char *text, size_t text_size);
void daemon_run(struct daemon *daemon);
void daemon_close(struct daemon *daemon);

#endif
