/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "driver_dangers.h"

#include "drbd.h"
#include "durability.h"
#include "filesystem.h"
#include "lvm.h"
#include "zimbra_validate.h"
#if ZCSMGR_SYSTEMD
#include "systemd_unit.h"
#endif

void driver_validate_dangers(struct driver_context *context, struct driver_report *report)
{
	enum resource_type type = context->resource->type;

	if (type == RESOURCE_DRBD)
		drbd_validate_dangers(context, report);
	else if (type == RESOURCE_FILESYSTEM)
		filesystem_validate_dangers(context, report);
	else if (type == RESOURCE_LVM)
		lvm_validate_dangers(context, report);
	else if (type == RESOURCE_ZIMBRA && context->service->node_count > 1)
		zimbra_validate_filesystem(context, report);
	else if (type == RESOURCE_OCF)
		durability_validate_agent(context, report);
#if ZCSMGR_SYSTEMD
	else if (type == RESOURCE_SYSTEMD)
		systemd_validate_dangers(context, report);
#endif
}
