/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_UNSHARED_H
#define ZCSMGR_UNSHARED_H

#include <stddef.h>

/* Zeroed memory that is not copied into child processes. A watch lives long, and would keep a
   copy of every page that the daemon writes to in that time. */
void *unshared_new(size_t size);
void unshared_free(void *memory, size_t size);

#endif
