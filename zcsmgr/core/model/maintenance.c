/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What maintenance suspends. An operator works on the service, so nobody else touches it:
 *
 * - It is neither started, stopped nor moved (advance.c, evacuation.c). What is under way ends.
 * Commands for it are refused (command_service.c).
 * - What fails or is half up is no failure (monitoring.c, adoption.c). When the maintenance ends,
 *   every resource is asked whether it is up.
 * - No node is reset because it cannot stop the service, or because another one claims it
 *   (service.c). A node that holds nothing else has its watchdog disarmed (lease.c).
 * - If its node is lost, nobody takes it over. So that node is not fenced for it (fencing_due.c,
 *   power_cycle.c).
 * - Nobody waits until it has left a node that goes into standby, is reset or ends its daemon
 *   (command_node.c, self_fence.c, ending.c).
 *
 * Its node keeps the claim, watches the disk and answers the kernel's questions as ever.
 */
#include "maintenance.h"

bool maintenance_is_on(const struct service *service)
{
	return service->durable->maintenance.value;
}
