/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What an OCF resource agent tells of itself, in XML. */
#ifndef ZCSMGR_RESOURCE_OCF_METADATA_H
#define ZCSMGR_RESOURCE_OCF_METADATA_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "config.h"

enum { OCF_PARAMETERS = 128 }; /* the agents of the package resource-agents have up to 50 */

struct ocf_metadata {
	unsigned parameter_count;
	struct ocf_parameter {
		char name[CONFIG_NAME_SIZE];
		char type[16]; /* "string", "integer", "boolean"; others are not checked */
		bool required; /* and has no default */
	} parameters[OCF_PARAMETERS];
	/* The timeouts that it advises; 0: none. */
	uint32_t start_ms, stop_ms, monitor_ms;
	bool promotes;	/* it is made for several instances, one of which is promoted */
	bool validates; /* it has the action validate-all */
};

/* Reads the metadata; depth: that of the monitor whose timeout counts. False: why tells what is
   wrong with it. */
bool ocf_metadata_read(struct ocf_metadata *metadata, const char *xml, uint32_t depth, char *why,
		       size_t size);

#endif
