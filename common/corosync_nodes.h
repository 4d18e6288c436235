/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the node list from corosync.conf, for use while Corosync is not running. */
#ifndef ZCSMGR_COROSYNC_NODES_H
#define ZCSMGR_COROSYNC_NODES_H

#include <stdbool.h>

#include "config.h"

enum {
	COROSYNC_NODES = 32, /* more than Corosync supports */
	COROSYNC_LINKS = 8,
};

struct corosync_node {
	char name[CONFIG_NAME_SIZE]; /* the address if it has none */
	union {
		char address[CONFIG_PATH_SIZE];			  /* ring0_addr */
		char addresses[COROSYNC_LINKS][CONFIG_PATH_SIZE]; /* the same and those of the other
								     links; empty: there is none */
	};
	bool self;
};

/* Returns the number of nodes that have a ring0_addr. */
unsigned corosync_nodes_parse(const char *text, struct corosync_node nodes[COROSYNC_NODES]);

#endif
