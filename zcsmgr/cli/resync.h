/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long the renewal of a copy still takes. The kernel of this node estimates it, and is asked
   only while a copy is being renewed. */
#ifndef ZCSMGR_CLI_RESYNC_H
#define ZCSMGR_CLI_RESYNC_H

#include <jansson.h>

enum { RESYNC_SIZE = 96 };

/* Adds "left_s" to the storage of each node in the status whose copy is being renewed or renews the
   other one, unless the time is not known here. If several are, all have that of the slowest. */
void resync_add(json_t *status);

/* ", 41 % renewed, 2 h 13 min left", or nothing if the copy is not being renewed. */
void resync_describe(const json_t *storage, char text[RESYNC_SIZE]);

#endif
