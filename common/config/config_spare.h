/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CONFIG_SPARE_H
#define ZCSMGR_CONFIG_SPARE_H

#include "config.h"
#include "operation.h"

/* By how much an operation may outlast its timeout while it makes progress. */
static inline uint32_t config_spare_ms(const struct resource_config *resource,
				       enum operation operation)
{
	if (operation == OPERATION_START)
		return config_longest_start_ms(resource) - resource->start_timeout_ms;
	if (operation == OPERATION_STOP)
		return config_longest_stop_ms(resource) - resource->stop_timeout_ms;
	return operation == OPERATION_PREFLIGHT ? CONFIG_SLOW_DISK_MS : 0;
}

#endif
