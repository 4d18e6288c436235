/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "driver.h"

#include "health_watch.h"

static const struct resource_driver *find_plain(enum resource_type type)
{
	switch (type) {
	case RESOURCE_DRBD:
		return &drbd_driver;
	case RESOURCE_FILESYSTEM:
		return &filesystem_driver;
	case RESOURCE_ADDRESS:
		return &address_driver;
	case RESOURCE_ZIMBRA:
		return &zimbra_driver;
	case RESOURCE_SYSTEMD:
#if ZCSMGR_SYSTEMD
		return &systemd_driver;
#else
		break;
#endif
	case RESOURCE_OCF:
		return &ocf_driver;
	case RESOURCE_LVM:
		return &lvm_driver;
	case RESOURCE_TYPES:
		break;
	}
	return NULL;
}

static enum outcome start_with_checks(struct driver_context *context)
{
	return health_watch_start(find_plain(context->resource->type), context);
}

static void watch_with_checks(struct driver_context *context)
{
	health_watch(find_plain(context->resource->type), context);
}

const struct resource_driver *driver_find(enum resource_type type)
{
	static struct resource_driver with_checks[RESOURCE_TYPES];
	const struct resource_driver *driver = find_plain(type);

	if (!driver || (type != RESOURCE_SYSTEMD && type != RESOURCE_OCF))
		return driver;
	if (!with_checks[type].start) {
		with_checks[type] = *driver;
		with_checks[type].start = start_with_checks;
		with_checks[type].watch = watch_with_checks;
	}
	return &with_checks[type];
}
