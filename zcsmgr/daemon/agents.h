/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Asks the fence agents for the status of their nodes, soon after the start, after a reload, after
 * a node was to be switched off or on, and then hourly. So the administrator learns of an agent
 * that does not work before it is needed, and of a power supply that was left off.
 *
 * This gives way to everything else: it waits while a service is being started, stopped or taken
 * over, or a node is being switched off or on.
 */
#ifndef ZCSMGR_AGENTS_H
#define ZCSMGR_AGENTS_H

#include <stdbool.h>
#include <stdint.h>

#include "core.h"

struct daemon;

struct agents {
	uint64_t next_ms; /* nothing is asked before */
	unsigned asked;	  /* how many agents have answered in this round */
	uint64_t id;	  /* of the child that asks them; 0: there is none */
	unsigned index;	  /* in the node list: whose agents it asks */
	bool doubted;	  /* they said off, though corosync has the node: they are asked again */
	uint64_t last_id;
	/* By index in the node list. */
	uint32_t nodeids[CORE_NODES];
	enum reason_code troubles[CORE_NODES]; /* NONE: they work, as far as is known */
};

/* To be called after each step: asks the next agents if it is time. */
void agents_follow(struct daemon *daemon, const struct core_status *status);
/* Stops asking; it begins anew as soon as nothing else is under way. To be called before a node is
   switched off or on, and when the configuration or the node list has changed. */
void agents_ask_again(struct daemon *daemon);
/* To be called when a node has joined, and after a comparison, so that `zcsmgr check` and the
   status agree: asks again if an agent has failed here, or is suspected because it has failed in
   the comparison. */
void agents_verify(struct daemon *daemon, bool suspected);

#endif
