/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_VIEW_H
#define ZCSMGR_CORE_VIEW_H

#include "model.h"

/* Whether the node takes part in decisions: its daemon is a member, not a ghost, and not silent. */
bool view_counts(const struct core *core, int node);
/* Whether it takes part, and has sent its state in this view. */
bool view_heard(const struct core *core, int node);
unsigned view_size(const struct core *core); /* the number of nodes that take part */
/* Whether the ring is known, and the last quorum event refers to the same ring. */
bool view_matched(const struct core *core);
/* Whether the view is matched, and every node that takes part has sent its state in it. */
bool view_settled(const struct core *core);
/* When the rings have merged after a boot. Until then a node may be alone, even if peers are up. */
uint64_t view_merged_ms(const struct core *core);
/* Whether that node's goodbye, or a fence device's "off", stands in for all missing votes. It does
   in a cluster of two, or if that node is our DRBD peer in every service and no pledge binds us. */
bool view_off_gives_quorum(const struct core *core, int index);
/* Whether such a node is fenced or has left, or every node outside the ring is confirmed down. */
bool view_rest_is_off(const struct core *core);
/* Whether this node may start services: it has quorum, or view_rest_is_off(). */
bool view_quorate(const struct core *core);
/* The highest protocol version that all nodes support. */
unsigned view_protocol(const struct core *core);
/* A node that is known to speak only an older protocol; CORE_NONE: there is none. */
int view_too_old(const struct core *core, unsigned protocol);
/* Why the node does not have that configuration, which may be NULL: its zcsmgr is too old for it
   (WHY_OUTGROWN, WHY_OUTGROWN_STACK), or else its file differs (WHY_CONFIG). */
enum reason_code view_mismatch(const struct core *core, int node, const struct config *config);

#endif
