/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_DISK_H
#define ZCSMGR_CORE_DISK_H

#include "model.h"

enum { DISK_NOTICE_MS = 12000 }; /* for DRBD to notice a dead connection: its ping-int and more */

/* Whether the first resource of the service is a DRBD disk. */
bool disk_is_replicated(const struct service *service);
/* The DRBD peer of `node`; CORE_NONE: the service does not have exactly two replicas. */
int disk_other_node(const struct core *core, const struct service *service, int node);
/* The DRBD peer of this node; CORE_NONE also if this node has no replica. */
int disk_peer(const struct core *core, const struct service *service);
/* The node's disk as it was last reported, or as it is now if the node is ours. */
const struct storage *disk_of(const struct core *core, const struct service *service, int node);
/* The DRBD peer of `node`, whose DRBD reports on `node`, if it takes part in this view; else
 * CORE_NONE. */
int disk_partner(const struct core *core, const struct service *service, int node);
/* Whether this report of DRBD shows a connection to a Primary. */
bool disk_has_primary_peer(const struct storage *storage);
/* Whether the partner's DRBD is connected to `node`; and whether it sees `node` as Primary. */
bool disk_reaches(const struct core *core, const struct service *service, int node);
bool disk_shows_primary(const struct core *core, const struct service *service, int node);
/* Whether DRBD is connected, both replicas are UpToDate, and the peer does not deny that. */
bool disk_is_in_sync(const struct service *service);
/* Whether DRBD has suspended I/O until the state of the peer's replica is known. */
bool disk_is_frozen(const struct service *service);
/* Whether the initial probes are unfinished, and the claim that an earlier daemon stored may belong
   to a running service. */
bool disk_may_be_held(const struct service *service);

#endif
