/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of a service as its users see it, and since when. The phase is not enough: a service is
   also active while DRBD has suspended I/O, or while it does not respond. */
#ifndef ZCSMGR_USERS_H
#define ZCSMGR_USERS_H

#include <stdbool.h>
#include <stdint.h>

#include "core.h"

struct situation;

enum users_state {
	USERS_UNKNOWN, /* an unreachable node may be running it */
	USERS_SERVED,
	USERS_IN_DOUBT, /* running, but degraded */
	USERS_NOT_SERVED,
};

struct users {
	bool followed;
	struct users_since {
		uint64_t ms;
		bool at_least;		    /* the state began before this daemon started */
	} since, phase_since, served_since; /* served_since survives a short degradation */
	enum users_state state;
	/* As they were at the last call of users_follow(). */
	uint32_t holder;
	enum core_phase phase;
};

/* What this node knows of a service, in the detail that the account of an outage needs. The order
   matters: first served, then not served, then unknown. */
enum users_evidence {
	EVIDENCE_SERVED,
	EVIDENCE_FAILING, /* active, but a resource has failed or does not respond */
	EVIDENCE_DOWN,
	EVIDENCE_NO_GATEWAY, /* active, but only a standby reaches the gateway */
	EVIDENCE_FROZEN,     /* active, but DRBD has suspended I/O */
	EVIDENCE_NONE,	     /* for now: a heartbeat is late, or resources are being probed */
	EVIDENCE_LOST,	     /* a node that is out of contact may be running it */
};

const char *users_state_name(enum users_state state);

enum users_state users_state_now(const struct situation *situation, unsigned service);

enum users_evidence users_evidence_now(const struct situation *situation, unsigned service);

/* To be called whenever something has changed: times are measured from call to call. */
void users_follow(struct users users[CONFIG_SERVICES], const struct situation *situation);

/* Call after a reload: maps each service to its new index by name. */
void users_remap(struct users users[CONFIG_SERVICES], const struct config *from,
		 const struct config *to);

#endif
