/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The daemon's two helper programs. It opens them at startup and executes them through these
 * descriptors, so an upgrade or removal of the package changes nothing for a running daemon.
 */
#ifndef ZCSMGR_HELPERS_H
#define ZCSMGR_HELPERS_H

#include "task.h"
#include "version.h"

struct helpers {
	int resource; /* zcsmgr-resource: the drivers */
	int call; /* zcsmgr-call: fence agents, alerts and checks; it needs no driver's library */
};

/* Opens both, and runs each to see that it is of that version. Blocks. Returns 0, or -1 with the
   problem and its fix in text. */
int helpers_open(struct helpers *helpers, const struct version *version, char *text, size_t size);

/* process_start() for the task's helper. label: what `ps` shows. */
int helpers_start(const struct helpers *helpers, struct process *process, const struct task *task,
		  const char *label);

#endif
