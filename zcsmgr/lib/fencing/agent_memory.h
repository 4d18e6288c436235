/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What is known about the fence agents from earlier calls. The daemon keeps it. A child that runs
 * agents gets a copy, and sends each change as a line at once, since the child may be killed.
 */
#ifndef ZCSMGR_AGENT_MEMORY_H
#define ZCSMGR_AGENT_MEMORY_H

#include <stdbool.h>
#include <stdint.h>

#include "config.h"

enum agent_mark {
	/* It reported a running node off, and has not reported the node on since. */
	MARK_MISTAKEN,
	/* Its level reported the lost node off while another level reported on. */
	MARK_CONTRADICTED,
	/* It has powered a guest or its host off, or may have, and has to power it on again. */
	MARK_POWERED_OFF,
	AGENT_MARKS,
};

struct agent_memory {
	uint64_t marked[AGENT_MARKS];		    /* sets of agents, as in topology.h */
	void (*send)(void *data, const char *line); /* may be NULL */
	void *data;
};

struct agent_change {
	uint64_t id;
	enum agent_mark mark;
	bool set;
};

/* Identifies an entry of `fencing` across reloads, by its node, agent and options. A new password,
 * timeout or level does not make it another device. */
uint64_t agent_memory_id(const struct fencing_config *fencing);

/* Sets or clears the mark of these agents, and sends a line for each. */
void agent_memory_change(struct agent_memory *memory, const struct config *config,
			 enum agent_mark mark, uint64_t agents, bool set);

/* Returns false if the line is not one of those. */
bool agent_memory_parse(const char *line, struct agent_change *change);

#endif
