/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Remembers which nodes this node is fencing, across a daemon crash or a power loss. Such a node
 * may still be powered off, and no other node may know why.
 *
 * Each node has an empty file in the state directory, fencing.NODEID. Its mtime is the start of the
 * fencing, or 0 when the fencing is over. Events after the file's last change are taken from the
 * event log, because another version may have written only the log.
 */
#ifndef ZCSMGR_UNFINISHED_FENCING_H
#define ZCSMGR_UNFINISHED_FENCING_H

#include "context.h"

/* Replays the events, oldest first, and returns whether the node is left powered off. left_off is
 * the state at the time `since`; older events are ignored. */
bool unfinished_fencing_in(const json_t *records, const char *node, double since, bool left_off);

/* Notes what an event from the core implies for a node's power state. */
void unfinished_fencing_note(const struct context *context, const struct reason *reason);

/* Reports to a new core all nodes that may still be powered off. Entries older than an hour are
 * dropped: by then an operator has dealt with the node. */
void unfinished_fencing_recall(const struct context *context);

#endif
