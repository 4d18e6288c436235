/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Empty files whose timestamp is the data. They can be updated on a full disk, and are never half
 * written. */
#ifndef ZCSMGR_STAMP_H
#define ZCSMGR_STAMP_H

#include "config.h"
#include "worker.h"

enum { STAMP_PATH_SIZE = CONFIG_PATH_SIZE + 48 };

/* Sets the file's timestamp, in seconds since 1970, in the worker thread. Creates the file if it is
 * missing. */
void stamp_write(struct worker *worker, const char *path, double time);

/* Returns the timestamp; 0: there is no such file. */
double stamp_read(const char *path);

#endif
