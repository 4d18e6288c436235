/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "driver_dangers.h"

#include "durability.h"
#include "filesystem.h"
#include "lvm.h"
#include "zimbra_installed.h"
#if ZCSMGR_SYSTEMD
#include "systemd_unit.h"
#endif

/* Each node would serve mail from a store of its own. */
static void check_zimbra_directory(const struct driver_context *context,
				   struct driver_report *report)
{
	if (context->service->node_count > 1 && !zimbra_installed_filesystem(context))
		driver_report(report, FINDING_ERROR,
			      "%.100s does not fail over. Add a filesystem resource before Zimbra",
			      context->resource->zimbra.directory);
}

void driver_validate_dangers(struct driver_context *context, struct driver_report *report)
{
	enum resource_type type = context->resource->type;

	if (type == RESOURCE_FILESYSTEM)
		filesystem_validate_dangers(context, report);
	else if (type == RESOURCE_LVM)
		lvm_validate_dangers(context, report);
	else if (type == RESOURCE_ZIMBRA)
		check_zimbra_directory(context, report);
	else if (type == RESOURCE_OCF)
		durability_validate_agent(context, report);
#if ZCSMGR_SYSTEMD
	else if (type == RESOURCE_SYSTEMD)
		systemd_validate_dangers(context, report);
#endif
}
