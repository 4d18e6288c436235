/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Parses the XML metadata of an OCF resource agent. */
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
	/* The recommended timeouts; 0: none. */
	uint32_t start_ms, stop_ms, monitor_ms;
	bool promotes;	/* it has the action promote */
	bool validates; /* it has the action validate-all */
};

/* Parses the metadata. depth selects the monitor action whose timeout is used. On an error, returns
   false and the reason in why. */
bool ocf_metadata_read(struct ocf_metadata *metadata, const char *xml, uint32_t depth, char *why,
		       size_t size);

#endif
