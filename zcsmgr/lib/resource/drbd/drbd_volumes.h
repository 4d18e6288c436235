/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The volumes of a resource, as `drbdadm sh-dev` and `drbdadm sh-ll-dev` list them: one a line,
   both in the same order. */
#ifndef ZCSMGR_DRBD_VOLUMES_H
#define ZCSMGR_DRBD_VOLUMES_H

#include <stdbool.h>
#include <stddef.h>

/* Copies the entry at index `place`, counted from 0. Returns false if the list is shorter. */
bool drbd_volumes_get(const char *list, unsigned place, char *path, size_t size);

/* The index of a device, which may have several names; -1 if it is not listed. */
int drbd_volumes_find(const char *list, const char *device);

#endif
