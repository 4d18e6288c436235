/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What must outlive a reboot is written to disk: one write at a time, again until it succeeds. */
#include "storing.h"

#include "update.h"

enum { STORE_RETRY_MS = 5000 };

void storing_begin(struct core *core)
{
	core->store_due = true;
}

bool storing_is_busy(const struct core *core)
{
	return core->store_due || core->store_running != 0;
}

void storing_advance(struct core *core)
{
	if (!core->store_due || core->store_running != 0)
		return;
	if (!update_is_due(core, core->store_retry_ms))
		return;
	core->store_due = false;
	core->store_running = ++core->store_sequence;
	core->store_began_ms = core->now_ms;
	core->update->store = core->store_running;
}

void storing_ended(struct core *core, uint64_t sequence, bool ok)
{
	if (sequence != core->store_running)
		return;
	core->store_running = 0;
	if (ok != !core->store_failed)
		core->state_due = true;
	if (ok) {
		core->stored = sequence;
		core->store_failed = false;
		core->store_retry_ms = 0;
		return;
	}
	if (!core->store_failed)
		update_record_node(core, REASON_STORE_FAILED, core->self);
	core->store_failed = true;
	core->store_due = true;
	core->store_retry_ms = core->now_ms + STORE_RETRY_MS;
}
