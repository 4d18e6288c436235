/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds out what runs on this node when the daemon starts. The previous daemon may have left the
 * service running, the node may have booted, or somebody may have started resources by hand. So the
 * daemon probes every resource, from the bottom of the stack to the top.
 *
 *   All are up:  it adopts the service untouched, and users notice nothing. Optional
 *                resources need not be up.
 *   None is up:  the service is stopped on this node.
 *   Some are:    it stops them all. Only a node that has the disk in use holds the service
 *                meanwhile. Otherwise they are leftovers: each is stopped once, without a claim,
 *                and the node does not self-fence if one remains.
 *
 * In maintenance, a partly started service is the operator's work and stays as it is. If the disk
 * is in use here, this node still holds the service and answers DRBD's fence-peer handler. If not,
 * the daemon keeps probing.
 */
#include "adoption.h"

#include "disk.h"
#include "failures.h"
#include "intent.h"
#include "maintenance.h"
#include "optional.h"
#include "phase.h"
#include "service.h"
#include "steps.h"
#include "storing.h"
#include "update.h"

void adoption_begin(struct core *core, struct service *service)
{
	phase_init(core, service);
	steps_init(service);
	service->monitor.lost = CORE_NONE;
	service->adoption.disk_unused = false;
	steps_retry_at(service, core->now_ms);
}

void adoption_advance(struct core *core, struct service *service)
{
	if (service->op.id != 0)
		return;
	if (maintenance_is_on(service))
		service->adoption.leftovers = 0; /* they are the operator's concern now */
	if (service->adoption.leftovers != 0) {
		steps_stop_leftover(core, service);
		return;
	}
	if (!steps_retry_due(core, service))
		return;
	service->monitor.probed = service->adoption.up = service->adoption.repairable = 0;
	service->adoption.found = 0;
	service->adoption.optional_down = false;
	steps_probe(core, service);
}

/* ---- the results of the probes --------------------------------------------------------------- */

/* The node that has the disk in use holds the service. With DRBD that is the Primary: anything
   mounted on another node is a different file system. */
static bool is_disk(const struct service *service, unsigned resource)
{
	enum resource_type type = service->config->resources[resource].type;

	return type == RESOURCE_DRBD ||
	       (type == RESOURCE_FILESYSTEM && !disk_is_replicated(service));
}

/* Whether the resources that were found do not make this node the holder. */
static bool are_leftovers(const struct service *service)
{
	bool has_disk = false;

	for (unsigned i = 0; i < service->config->resource_count; i++) {
		if (!is_disk(service, i))
			continue;
		if (service->adoption.found & 1U << i)
			return false;
		has_disk = true;
	}
	return has_disk || service->durable->held_epoch == 0;
}

/* Whether all probed resources are up. A VIP may have vanished while no daemon ran: if somebody had
   stopped the service, the resources above the VIP would be down, too. */
static bool are_up(const struct service *service)
{
	return service->adoption.up == service->monitor.probed ||
	       (service->adoption.up > 0 &&
		service->adoption.up + service->adoption.repairable == service->monitor.probed &&
		service->durable->held_epoch != 0);
}

/* Whether no resource is up, except leftovers that could not be stopped. */
static bool are_down(const struct service *service)
{
	return service->adoption.found == 0 || (service->adoption.tidied && are_leftovers(service));
}

/* If all resources that are wanted on this node are up, the higher ones do not matter. */
static bool has_seen_enough(const struct core *core, const struct service *service)
{
	unsigned probed = service->monitor.probed;

	return probed == service->config->resource_count ||
	       (probed == intent_height(core, service) && are_up(service));
}

static bool has_seen_all_disks(const struct service *service)
{
	for (unsigned i = service->monitor.probed; i < service->config->resource_count; i++)
		if (is_disk(service, i))
			return false;
	return true;
}

static void note_probe(struct core *core, struct service *service, int resource,
		       enum outcome outcome)
{
	service->monitor.probed++;
	if (outcome == OUTCOME_UP) {
		service->adoption.up++;
	} else if (optional_is(service, resource) && service->adoption.up > 0) {
		service->adoption.up++;
		service->adoption.optional_down = true;
	} else if (failures_repairable(service, resource)) {
		service->adoption.repairable++;
	}
	if (outcome == OUTCOME_DOWN)
		return;
	service->adoption.found |= 1U << resource;
	/* The first round logs that leftovers will be stopped, the second those that remain. */
	if (!maintenance_is_on(service) && are_leftovers(service))
		update_record(core,
			      service->adoption.tidied ? REASON_LEFTOVER_STAYS : REASON_LEFTOVER,
			      service, resource, core->self, 0);
}

/* ---- the decision ---------------------------------------------------------------------------- */

/* If this node has held the service since it booted, that claim continues. If not, somebody has
   started the service by hand. That counts as epoch 0, which yields to any real claim. */
static void adopt(struct core *core, struct service *service, enum reason_code reason)
{
	update_record(core, reason, service, CORE_NONE, core->self, 0);
	service_set_height(core, service, intent_height(core, service));
	if (service->durable->held_epoch == 0)
		service->durable->preferred_was_unfit = false;
	service_hold(core, service, service->durable->held_epoch);
	phase_set(core, service, PHASE_ACTIVE);
	if (service->claim.node == CORE_NONE || !core->nodes[service->claim.node].presence.present)
		service->claim = (struct claim){.node = core->self, .epoch = service->stack.epoch};
	else if (service->claim.node != core->self)
		service_superseded(core, service);
	if (service->adoption.repairable > 0 || service->adoption.optional_down)
		service_check(core, service); /* finds what has to be restored */
}

static void settle_stopped(struct core *core, struct service *service)
{
	update_record(core, REASON_PROBED_DOWN, service, CORE_NONE, core->self, 0);
	service_found_stopped(core, service);
}

/* `resource` is not up, and is logged as the reason for stopping the others. */
static void stop_partial(struct core *core, struct service *service, int resource)
{
	update_record(core, REASON_PROBED_PARTIAL, service, resource, core->self, 0);
	if (are_leftovers(service)) {
		service->adoption.leftovers = service->adoption.found;
		service->adoption.tidied = true;
		service->durable->held_epoch = 0;
		storing_begin(core);
		return;
	}
	service_found_partial(core, service);
}

void adoption_ended(struct core *core, struct service *service, int resource, enum outcome outcome)
{
	if (service->adoption.leftovers != 0) { /* the next probes show whether it is gone */
		service->adoption.leftovers &= ~(1U << resource);
		steps_retry_at(service, core->now_ms);
		return;
	}
	/* An optional resource that does not answer must not leave our service unmanaged. */
	if (outcome != OUTCOME_UP && outcome != OUTCOME_DOWN && optional_is(service, resource) &&
	    service->durable->held_epoch != 0)
		outcome = OUTCOME_PARTIAL;
	if (outcome != OUTCOME_UP && outcome != OUTCOME_DOWN && outcome != OUTCOME_PARTIAL) {
		steps_retry_at(service, core->now_ms + PROBE_RETRY_MS);
		return;
	}
	note_probe(core, service, resource, outcome);
	if (has_seen_all_disks(service))
		service->adoption.disk_unused = are_leftovers(service);
	if (!has_seen_enough(core, service))
		steps_probe(core, service);
	else if (are_up(service))
		adopt(core, service, REASON_PROBED_UP);
	else if (are_down(service))
		settle_stopped(core, service);
	else if (maintenance_is_on(service) && are_leftovers(service))
		steps_retry_at(service, core->now_ms + PROBE_RETRY_MS);
	else if (maintenance_is_on(service))
		adopt(core, service, REASON_PROBED_HALF_UP);
	else
		stop_partial(core, service, outcome == OUTCOME_UP ? CORE_NONE : resource);
}
