/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_VIEW_H
#define ZCSMGR_CORE_VIEW_H

#include "model.h"

/* The node takes part in the decisions: its daemon is present, no ghost, and not silent. */
bool view_counts(const struct core *core, int node);
/* It does, and has told its state in this view. */
bool view_heard(const struct core *core, int node);
unsigned view_size(const struct core *core); /* how many do */
/* The ring is known, and quorum speaks of the same one. */
bool view_matched(const struct core *core);
/* It is matched, and every node that counts has told its state in this view. */
bool view_settled(const struct core *core);
/* After its boot a node is alone for a moment, whoever is there. By then the rings have merged. */
uint64_t view_merged_ms(const struct core *core);
/* This node may start services and fence: it has quorum, or the operator stands in for it. */
bool view_quorate(const struct core *core);
/* The highest protocol version that all nodes speak. */
unsigned view_protocol(const struct core *core);
/* The node's zcsmgr is so old that it has no room for all services of that configuration. */
bool view_is_outgrown(const struct core *core, int node, const struct config *config);

#endif
