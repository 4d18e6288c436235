/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Makes a random scenario from a seed: a cluster, faults and commands, and then a recovery. */
#ifndef ZCSMGR_SIM_GENERATE_H
#define ZCSMGR_SIM_GENERATE_H

#include "scenario.h"

enum mode {
	MODE_OF_TWO_NODE,
	MODE_OF_WAIT_FOR_ALL,
	MODE_OF_MAJORITY,
	MODE_OF_QDEVICE,
	MODE_OF_SPLIT_BRAIN, /* two nodes; accepting a loss leads to a split brain */
	MODE_OF_RECOMMENDED, /* as setup builds it, on hardware or on virtual machines */
	MODES,
};

extern const char *const mode_names[MODES];

struct variety {
	bool lonely;  /* no operator helps at the end */
	bool focused; /* a few kinds of faults come again and again, so that rare ones meet */
	bool stacks;  /* with optional resources, needed units, and reloads that change a stack */
};

/* The result is for scenario_free(); NULL: no memory. */
struct scenario *generate(enum mode mode, uint64_t seed, struct variety variety);

#endif
