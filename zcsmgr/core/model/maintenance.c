/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What maintenance suspends. The cluster leaves the service to the operator:
 *
 *   - The service is not started, stopped or moved (advance.c, evacuation.c). Work in progress
 *     comes to its end. Commands for the service are refused (command_service.c).
 *   - A failed or partly started resource is not a failure (monitoring.c, adoption.c). When
 *     maintenance ends, every resource is probed.
 *   - No node self-fences because it cannot stop the service, or because another node claims it
 *     (service.c). A node that runs nothing else disarms its watchdog (lease.c).
 *   - If the active node is lost, there is no failover, and the node is not fenced for this
 *     service (fencing_due.c, power_cycle.c).
 *   - Standby, self-fencing and shutdown do not wait for the service to leave the node
 *     (command_node.c, self_fence.c, ending.c).
 *
 * The active node still keeps its claim, monitors the disk and answers DRBD's fence-peer handler.
 */
#include "maintenance.h"

bool maintenance_is_on(const struct service *service)
{
	return service->durable->maintenance.value;
}
