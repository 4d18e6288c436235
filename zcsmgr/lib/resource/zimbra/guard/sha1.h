/* SPDX-License-Identifier: GPL-2.0-or-later */
/* SHA-1, as in RFC 3174. MariaDB's login needs it; do not use it for anything else. */
#ifndef ZCSMGR_RESOURCE_SHA1_H
#define ZCSMGR_RESOURCE_SHA1_H

#include <stddef.h>
#include <stdint.h>

enum { SHA1_SIZE = 20 };

void sha1(const void *bytes, size_t size, uint8_t hash[SHA1_SIZE]);

#endif
