/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_ALL_BYTES_H
#define ZCSMGR_ALL_BYTES_H

#include <stddef.h>
#include <sys/types.h>

/* Both functions loop over short reads and writes. */

/* Returns the number of bytes read, at most size, or -1 with errno. */
ssize_t read_all(int fd, void *bytes, size_t size);

/* Returns 0 or an error number. */
int write_all(int fd, const void *bytes, size_t size);

#endif
