/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Collects the state of all parts for the status, with the daemon's own problems: its state
 * directory, event log, configuration and hooks. */
#ifndef ZCSMGR_OVERVIEW_H
#define ZCSMGR_OVERVIEW_H

#include "agents.h"
#include "alerts.h"
#include "dangers.h"
#include "in_force.h"
#include "membership.h"
#include "resource_complaints.h"
#include "self_fencing.h"
#include "starts.h"
#include "users.h"

struct overview {
	const struct context *context;
	struct facts *facts;
	struct in_force *in_force;
	struct state_file *state_file;
	const struct users *users;
	const struct complaints *complaints;
	const struct starts *starts;
	const struct membership *membership;
	const struct comparison *comparison;
	const struct dangers *dangers;
	const struct agents *agents;
	const struct alerts *alerts;
	const struct self_fencing *self_fencing;
};

/* Storage for the texts that a situation points to. */
struct troubles {
	char exposed[4 * CONFIG_PATH_SIZE + 32];
	char edited[2 * CONFIG_PATH_SIZE];
	char alert[CONFIG_PATH_SIZE + 128];
};

/* The situation points into the parts. */
void overview_situation(const struct overview *overview, struct situation *situation);
/* The same, with the core's status, which must outlive the situation. There must be a core. */
void overview_with_status(const struct overview *overview, struct situation *situation,
			  struct core_status *status);
/* As overview_situation(), with the troubles, which must outlive the situation. Also updates the
 * facts about the state directory. */
void overview_with_troubles(struct overview *overview, struct situation *situation,
			    struct troubles *troubles);

#endif
