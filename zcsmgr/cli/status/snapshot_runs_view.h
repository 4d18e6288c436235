/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The last backup and rehearsal in the status. They come from files, not from the daemon. */
#ifndef ZCSMGR_CLI_SNAPSHOT_RUNS_VIEW_H
#define ZCSMGR_CLI_SNAPSHOT_RUNS_VIEW_H

#include <jansson.h>
#include <stdio.h>

#include "output.h"
#include "snapshot_runs.h"

/* Adds "backup" and "rehearsal" to each service that has had one, and warnings for the bad ones. */
void snapshot_runs_view_add(json_t *status);

/* Describes the last run of that kind. The text is empty if there was none. */
enum output_style snapshot_runs_view_describe(const json_t *service, const char *kind,
					      char text[SNAPSHOT_RUN_TEXT_SIZE]);

void snapshot_runs_view_print(FILE *out, const json_t *status);

#endif
