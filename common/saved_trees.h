/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds the trees of files that `zcsmgr recover-split-brain` has saved. They are described in
 * admin/verbs/recovery/tree.py.
 */
#ifndef ZCSMGR_SAVED_TREES_H
#define ZCSMGR_SAVED_TREES_H

#include <stdbool.h>

#define SAVED_ON_REPLICA ".zcsmgr-saved" /* in a file system's directory */
#define SAVED_IN_STATE	 "saved" /* in the state directory, with a directory for each service */

enum {
	SAVED_TREES = 8, /* of a node. Further ones are shown when these are removed */
	SAVED_LINE_SIZE = 400,
	SAVED_COMPLETE = '+',
	SAVED_INCOMPLETE = '-',
};

/* Each line is SAVED_COMPLETE or SAVED_INCOMPLETE, followed by a path. Unused bytes are zero. */
struct saved_trees {
	unsigned count;
	char lines[SAVED_TREES][SAVED_LINE_SIZE];
};

/* Lists the oldest trees in the directory; none if it cannot be read, or is another user's. With
   follows_links, a link stands for the tree that it names. May block, and keeps nothing open. */
void saved_trees_find(struct saved_trees *trees, const char *directory, bool follows_links);

#endif
