/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Writes the state file, which survives a reboot: one write at a time, retried until it succeeds.
 * A write that hangs counts as failed until it returns.
 */
#include "storing.h"

#include "update.h"

enum {
	STORE_RETRY_MS = 5000,
	STORE_HUNG_MS = 40000, /* longer than the 30 s after which Linux retries a SCSI command */
};

void storing_begin(struct core *core)
{
	core->store.due = true;
}

bool storing_is_busy(const struct core *core)
{
	return core->store.due || core->store.running != 0;
}

static void set_failed(struct core *core, bool failed)
{
	if (failed == core->store.failed)
		return;
	core->store.failed = failed;
	model_announce(core);
	if (failed)
		update_record_node(core, REASON_STORE_FAILED, core->self);
}

void storing_advance(struct core *core)
{
	if (core->store.running != 0 && update_is_due(core, core->store.began_ms + STORE_HUNG_MS))
		set_failed(core, true);
	if (!core->store.due || core->store.running != 0)
		return;
	if (!update_is_due(core, core->store.retry_ms))
		return;
	core->store.due = false;
	core->store.running = ++core->store.sequence;
	core->store.began_ms = core->now_ms;
	core->update->store = core->store.running;
}

void storing_ended(struct core *core, uint64_t sequence, bool ok)
{
	if (sequence != core->store.running)
		return;
	core->store.running = 0;
	set_failed(core, !ok);
	if (ok) {
		core->store.done = sequence;
		core->store.retry_ms = 0;
		return;
	}
	core->store.due = true;
	core->store.retry_ms = core->now_ms + STORE_RETRY_MS;
}
