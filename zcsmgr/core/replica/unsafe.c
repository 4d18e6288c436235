/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Whether DRBD's settings void the proofs of a failover.
 *
 * The proofs assume that the standby has every write that the Primary has acknowledged, that a
 * Primary without its peer freezes until our handler answers, and that DRBD refuses a second
 * Primary. The DRBD monitor reports any setting that breaks one of these as `unsafe`, and the nodes
 * exchange that. If either node reports it:
 *
 *   - The standby's replica is current only if it has seen the Primary demote (replica.c).
 *   - DRBD's roles are no clearance (clearance.c), and the active node gives no pledge (pledge.c).
 *   - With protocol A or B, only the operator discards a replica that was given up (distrust.c).
 *   - `fence` and `crash-test` do not count on a failover (availability.c).
 *
 * Nothing stops a running service, and a planned move of connected replicas works as usual.
 *
 * Correcting a setting does not bring back the writes that the standby has missed. So the state
 * lasts until the replicas are in sync while both nodes report safe settings.
 */
#include "unsafe.h"

#include "disk.h"
#include "view.h"

static bool is_reported(const struct core *core, const struct service *service)
{
	node_each(core, i)
		if (model_lists(service, i) && disk_of(core, service, i)->unsafe)
			return true;
	return false;
}

bool unsafe_drbd(const struct core *core, const struct service *service)
{
	return service->unsafe.was_reported || is_reported(core, service);
}

bool unsafe_hides_writes(const struct service *service)
{
	return service->unsafe.was_asynchronous || service->replica.storage.asynchronous;
}

/* The peer's daemon may report its release while its last writes are stuck in a dead link. DRBD
   sends the new role behind those writes. */
bool unsafe_awaits_demotion(const struct core *core, const struct service *service)
{
	return disk_has_primary_peer(&service->replica.storage) && unsafe_drbd(core, service);
}

void unsafe_advance(const struct core *core, struct service *service)
{
	int peer = disk_peer(core, service);

	if (is_reported(core, service))
		service->unsafe.was_reported = true;
	else if (service->unsafe.was_reported)
		service->unsafe.was_reported =
			peer != CORE_NONE && !(disk_is_in_sync(service) && view_heard(core, peer) &&
					       disk_of(core, service, peer)->known);
	service->unsafe.was_asynchronous =
		service->unsafe.was_reported && unsafe_hides_writes(service);
}
