/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Dispatches `check` to the validator of a resource type. */
#include "address.h"
#include "drbd.h"
#include "driver.h"
#include "durability.h"
#include "filesystem.h"
#include "health_validate.h"
#include "lvm.h"
#include "ocf_agent.h"
#include "zimbra_validate.h"
#if ZCSMGR_SYSTEMD
#include "systemd_unit.h"
#endif

void driver_validate(struct driver_context *context, struct driver_report *report)
{
	static void (*const validators[RESOURCE_TYPES])(struct driver_context *,
							struct driver_report *) = {
		[RESOURCE_DRBD] = drbd_validate,
		[RESOURCE_FILESYSTEM] = filesystem_validate,
		[RESOURCE_ADDRESS] = address_validate,
		[RESOURCE_ZIMBRA] = zimbra_validate,
#if ZCSMGR_SYSTEMD
		[RESOURCE_SYSTEMD] = systemd_validate,
#endif
		[RESOURCE_OCF] = ocf_validate,
		[RESOURCE_LVM] = lvm_validate,
	};

	validators[context->resource->type](context, report);
	if (context->resource->type == RESOURCE_OCF)
		durability_validate_agent(context, report);
	health_validate(context, report);
}
