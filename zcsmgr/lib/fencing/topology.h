/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The fencing topology of one node: its agents by kind, and the order in which its levels are
 * tried. The daemon and `zcsmgr check` both work from it.
 *
 * A set of agents is a bit mask of their indexes in config->fencing.
 */
#ifndef ZCSMGR_TOPOLOGY_H
#define ZCSMGR_TOPOLOGY_H

#include <stdbool.h>
#include <stdint.h>

#include "config.h"

_Static_assert(CONFIG_FENCING <= 64, "a set of agents has 64 bits");

/* The interval at which the daemon tests the agents of guests. For so long, a migration may go
 * unnoticed. */
enum { GUEST_TEST_MINUTES = 2 };

struct topology {
	uint64_t all; /* without agents that prove nothing */
	uint64_t bmcs;
	/* If there are any, the node is a guest. Levels without one then switch the guest's host,
	   and come last. */
	uint64_t hypervisors;
	/* The hypervisors that see only their own host. The guest is off only if it is off on all
	   of them, so their levels are merged into one. */
	uint64_t hosts;
	unsigned level_count;
	uint64_t levels[CONFIG_LEVELS];
};

struct topology topology_of(const struct config *config, const char *node);

/* Whether the level powers off the guest's host, with all its other guests. */
bool topology_switches_host(const struct topology *topology, uint64_t level);

/* Whether the guest may run on more than one named host. */
bool topology_has_several_hosts(const struct topology *topology);

/* Whether the level can ever prove the node off. A host's BMC cannot if the guest may be on another
 * host. */
bool topology_can_prove(const struct topology *topology, uint64_t level);

/* Whether all agents of at least one such level are among these. */
bool topology_can_fence(const struct topology *topology, uint64_t working);

/* Whether every level has one of these agents, or can never prove the node off. */
bool topology_depends_on(const struct topology *topology, uint64_t agents);

/* Of the agents that report a running node off, those that are wrong. A guest is rightly off on
 * all of its hosts but one. */
uint64_t topology_wrongly_off(const struct topology *topology, uint64_t off);

static inline uint64_t topology_agent(unsigned index)
{
	return UINT64_C(1) << index;
}

static inline bool topology_has(uint64_t agents, unsigned index)
{
	return (agents & topology_agent(index)) != 0;
}

/* The lowest index in a set that is not empty. */
static inline unsigned topology_first(uint64_t agents)
{
	return (unsigned)__builtin_ctzll(agents);
}

/* The timeout for any function of levels.h. */
uint64_t topology_timeout_ms(const struct config *config, const char *node);

#endif
