/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What start = "parallel" adds before and after zmcontrol.
 *
 * zmcontrol starts zmconfigd first, and waits while it generates the same configuration files
 * again. Here the servers start with the files that are there. `zmcontrol startup` follows, and
 * starts zmconfigd and whatever is missing. If a file has changed after all, its server is
 * restarted.
 *
 * In zmcontrol's order, clamd still starts that way. zmcontrol does not wait for its signatures, so
 * mail would pass unscanned.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_PARALLEL_H
#define ZCSMGR_RESOURCE_ZIMBRA_PARALLEL_H

#include "zimbra_progress.h"
#include "zimbra_scripts.h"

struct zimbra_parallel {
	struct zimbra_progress *progress;
	struct zimbra_scripts scripts;
	bool has_scripts;
	bool succeeded; /* all servers were started in parallel */
	uint32_t early; /* the servers that start before zmconfigd */
	uint64_t digests[ZIMBRA_SERVERS];
};

bool zimbra_parallel_is_wanted(const struct driver_context *context);

/* Decides what starts before zmcontrol, and logs why if a parallel start is wanted but not
   possible. Changes no file. */
void zimbra_parallel_plan(struct zimbra_parallel *parallel, struct zimbra_progress *progress);

void zimbra_parallel_start(struct zimbra_parallel *parallel);

/* After `zmcontrol startup`. Returns false, with context->text, if a restart has failed. */
bool zimbra_parallel_finish(struct zimbra_parallel *parallel);

void zimbra_parallel_close(struct zimbra_parallel *parallel);

/* For a Zimbra that is already running. If its generated files would not allow a parallel start,
   restarts zmconfigd. Returns whether that has written them anew. */
bool zimbra_parallel_regenerate(struct zimbra_progress *progress);

/* Runs the stop scripts. Returns false if it could not. Processes may be left in either case. */
bool zimbra_parallel_stop(const struct driver_context *context, uint32_t time_ms);

#endif
