/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "local_facts.h"

#include "resync.h"
#include "snapshot_runs_view.h"
#include "verification_view.h"

void local_facts_add(json_t *status)
{
	resync_add(status);
	verification_view_add(status);
	snapshot_runs_view_add(status);
}
