/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The configuration files that zmconfigd generates, and the files that it makes them from. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_GENERATED_H
#define ZCSMGR_RESOURCE_ZIMBRA_GENERATED_H

#include "driver.h"
#include "zimbra_servers.h"

struct zimbra_generated_visitor {
	/* name is below Zimbra's directory, and may not exist. readers is a set of servers. */
	void (*visit)(const struct driver_context *context, const char *name, uint32_t readers,
		      void *data);
	void *data;
};

void zimbra_generated_each(const struct driver_context *context,
			   const struct zimbra_generated_visitor *visitor);
void zimbra_generated_each_source(const struct driver_context *context,
				  const struct zimbra_generated_visitor *visitor);

/* One digest for each server, of all generated files that it reads. */
void zimbra_generated_digests(const struct driver_context *context,
			      uint64_t digests[ZIMBRA_SERVERS]);

/* The set of servers whose files have changed since the digests were taken. */
uint32_t zimbra_generated_changed(const struct driver_context *context,
				  const uint64_t before[ZIMBRA_SERVERS]);

#endif
