/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The volumes of a resource, as `drbdadm sh-dev` and `drbdadm sh-ll-dev` list them: one a line,
   both in the same order. */
#ifndef ZCSMGR_DRBD_VOLUMES_H
#define ZCSMGR_DRBD_VOLUMES_H

#include <stdbool.h>
#include <stddef.h>

/* Copies what a list has in that place, counted from 0. Returns false if it is shorter. */
bool drbd_volumes_get(const char *list, unsigned place, char *path, size_t size);

/* The place of a device, which may have several names; -1 if the list lacks it. */
int drbd_volumes_find(const char *list, const char *device);

#endif
