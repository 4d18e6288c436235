/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The escalation of resource failures:
 *
 * 1. A monitor's result is a failure after `fall` consecutive reports; a monitor timeout needs one
 *    report more. While writes wait for a slow standby or for our own flush, timeouts do not count.
 * 2. A vanished VIP is restored in place, and the resources above it keep running. If that happens
 *    repeatedly, it is a failure, too. The same limit applies to the restart of a resource that
 *    somebody else has stopped in order.
 * 3. Any other failed resource is restarted on this node, with the resources above it: up to
 *    `restart.limit` times within `restart.window`.
 * 4. Then the service moves, and this node is banned until the service has run well for a while. A
 *    node that cannot stop a service is banned as well (self_fence.c).
 * 5. If all nodes are banned, the service is tried on each in turn, with growing pauses.
 *
 * Steps 2 to 5 do not apply to an optional resource (optional.c). A start for a planned action
 * skips step 3 (handover.c).
 *
 * Two places outside the core, which can see the cause, first decide what a monitor reports:
 *
 * - resource/zimbra/zimbra_watch.c sees Zimbra's processes. It reports no failure during or just
 *   after an administrator's command. It reports a timeout only after `monitor_timeout`, but at
 *   once after a server has died. While no LDAP server answers, it reports only dead servers.
 * - process/executor_watch.c supervises the monitors, and reports a timeout for one that hangs.
 */
#include "failures.h"

#include "election.h"
#include "preflight_check.h"
#include "storing.h"
#include "update.h"
#include "view.h"

#include <string.h>

enum {
	REPAIR_WINDOW_MS = 60000,    /* more than REPAIRS_KEPT repairs within it are a failure */
	START_RETRY_MS = 10000,	     /* after a failure on all nodes; doubled each time, */
	START_RETRY_MAX_MS = 300000, /* up to this */
	BAN_DOUBLINGS = 6,
	SLOW_PEER_MS = 900000, /* a slow standby excuses the timeouts of a resource for so long */
};

/* Newest first. */
static void note_time(uint64_t *times, unsigned kept, uint64_t now_ms)
{
	memmove(&times[1], &times[0], (kept - 1) * sizeof(times[0]));
	times[0] = now_ms;
}

/* ---- counted --------------------------------------------------------------------------------- */

/* Any resource above the disk may be waiting for a write, and so would its stop. But a resource
   that never answers may hang for a reason of its own. */
static bool waits_for_peer(struct core *core, struct service *service, int resource)
{
	uint64_t *since_ms = &service->failures.excused_ms[resource];

	if (resource == 0 || !service->replica.storage.peer_slow)
		return false;
	if (*since_ms == 0) {
		*since_ms = core->now_ms;
		update_record(core, REASON_RESOURCE_WAITS, service, resource, core->self, 0);
	}
	return core->now_ms < *since_ms + SLOW_PEER_MS;
}

/* A timeout needs one report more, because the host may only be busy. A vanished resource is
   reported only once. */
bool failures_are_enough(struct core *core, struct service *service, int resource,
			 enum verdict verdict)
{
	unsigned fall = service->config->resources[resource].fall;
	bool enough = verdict == VERDICT_GONE;

	if (verdict == VERDICT_FAILED)
		enough = ++service->failures.failed_in_row[resource] >= fall;
	if (verdict != VERDICT_TIMEOUT)
		service->failures.excused_ms[resource] = 0;
	if (verdict == VERDICT_TIMEOUT && !preflight_check_is_flushing(service) &&
	    !waits_for_peer(core, service, resource)) {
		update_record(core, REASON_RESOURCE_NO_ANSWER, service, resource, core->self, 0);
		enough = ++service->failures.timeouts_in_row[resource] > fall;
	}
	if (enough || verdict == VERDICT_OK)
		service->failures.failed_in_row[resource] =
			service->failures.timeouts_in_row[resource] = 0;
	return enough;
}

/* ---- repaired in place ----------------------------------------------------------------------- */

/* A VIP can be restored within milliseconds, and the resources above it are probed afterwards. A
   mount or a disk cannot: the resources above it have lost their open files. */
bool failures_repairable(const struct service *service, int resource)
{
	return service->config->resources[resource].type == RESOURCE_ADDRESS;
}

/* A repair costs no downtime, so it is not a failure unless something keeps removing the VIP. */
bool failures_may_repair(struct core *core, struct service *service, int resource)
{
	uint64_t oldest_ms = service->failures.repairs_ms[REPAIRS_KEPT - 1];

	if (oldest_ms == 0 || core->now_ms >= oldest_ms + REPAIR_WINDOW_MS)
		return true;
	update_record(core, REASON_MEND_ENDLESS, service, resource, core->self, 0);
	return false;
}

void failures_repairing(struct core *core, struct service *service)
{
	note_time(service->failures.repairs_ms, REPAIRS_KEPT, core->now_ms);
}

/* ---- restarted, or moved --------------------------------------------------------------------- */

unsigned failures_count(const struct core *core, const struct service *service)
{
	uint32_t window_ms = service->config->restart_window_ms;
	unsigned count = 0;

	while (count < FAILURES_KEPT && service->failures.times_ms[count] != 0 &&
	       core->now_ms < service->failures.times_ms[count] + window_ms)
		count++;
	return count;
}

/* The length of a ban: `restart.window`, doubled each time the service fails again soon after a ban
   was lifted. Otherwise `failback` would return it to a broken node for ever. */
static uint64_t ban_ms(const struct service *service)
{
	return (uint64_t)service->config->restart_window_ms << service->failures.ban_doublings;
}

void failures_ban(struct core *core, struct service *service)
{
	if (service->durable->barred)
		return;
	if (service->failures.unbanned_ms == 0 ||
	    core->now_ms >= service->failures.unbanned_ms + ban_ms(service))
		service->failures.ban_doublings = 0;
	else if (service->failures.ban_doublings < BAN_DOUBLINGS)
		service->failures.ban_doublings++;
	service->durable->barred = true;
	update_record(core, REASON_BARRED, service, CORE_NONE, core->self, 0);
	storing_begin(core);
}

static void leave(struct core *core, struct service *service)
{
	failures_ban(core, service);
	service->failures.start_retry_ms =
		core->now_ms + model_pause_ms(service->failures.start_retries++, START_RETRY_MS,
					      START_RETRY_MAX_MS);
}

void failures_leave_at_once(struct core *core, struct service *service)
{
	note_time(service->failures.times_ms, FAILURES_KEPT, core->now_ms);
	leave(core, service);
}

bool failures_restart_here(struct core *core, struct service *service, int resource)
{
	unsigned count;

	note_time(service->failures.times_ms, FAILURES_KEPT, core->now_ms);
	count = failures_count(core, service);
	if (!service->durable->barred && count <= service->config->restart_limit) {
		update_record(core, REASON_RESTART, service, resource, core->self, count);
		return true;
	}
	update_record(core, REASON_MOVE_FAILED_HERE, service, CORE_NONE, core->self, 0);
	leave(core, service);
	if (election_other(core, service, core->self) == CORE_NONE)
		update_record(core, REASON_RETRY_LATER, service, CORE_NONE, core->self,
			      service->failures.start_retry_ms - core->now_ms);
	return false;
}

bool failures_are_pending(const struct service *service)
{
	return service->failures.start_retry_ms != 0;
}

void failures_started(struct service *service)
{
	service->failures.start_retry_ms = 0;
	memset(service->failures.failed_in_row, 0, sizeof(service->failures.failed_in_row));
	memset(service->failures.excused_ms, 0, sizeof(service->failures.excused_ms));
	memset(service->failures.timeouts_in_row, 0, sizeof(service->failures.timeouts_in_row));
}

/* ---- the end of a ban ------------------------------------------------------------------------ */

/* On another node, or on this one if all nodes were banned. */
static bool is_active(const struct core *core, const struct service *service)
{
	int holder = service->claim.node;

	if (holder == core->self)
		return service->local.phase == PHASE_ACTIVE;
	return holder != CORE_NONE && view_counts(core, holder) &&
	       service->reported.by[holder].phase == PHASE_ACTIVE;
}

static void unban(struct core *core, struct service *service)
{
	service->failures.start_retries = 0;
	model_announce(core);
	if (service->durable->barred)
		storing_begin(core);
	service->durable->barred = false;
}

void failures_lift_ban(struct core *core, struct service *service)
{
	if (!service->durable->barred ||
	    !update_has_lasted(core, is_active(core, service), &service->failures.well_ms,
			       ban_ms(service)))
		return;
	service->failures.well_ms = 0;
	service->failures.unbanned_ms = core->now_ms;
	unban(core, service);
	update_record(core, REASON_UNBARRED, service, CORE_NONE, core->self, 0);
}

void failures_forget(struct core *core, struct service *service)
{
	memset(service->failures.times_ms, 0, sizeof(service->failures.times_ms));
	memset(service->failures.repairs_ms, 0, sizeof(service->failures.repairs_ms));
	service->failures.start_retry_ms = 0;
	service->failures.unbanned_ms = 0;
	unban(core, service);
	update_record(core, REASON_CLEANED_UP, service, CORE_NONE, core->self, 0);
}
