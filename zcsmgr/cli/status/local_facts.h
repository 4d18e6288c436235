/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The parts of the status that a client reads from this node's kernel and files. */
#ifndef ZCSMGR_CLI_LOCAL_FACTS_H
#define ZCSMGR_CLI_LOCAL_FACTS_H

#include <jansson.h>

/* Adds the remaining time of a resync, and the results of verifications, backups and rehearsals. */
void local_facts_add(json_t *status);

#endif
