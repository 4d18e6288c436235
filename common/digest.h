/* SPDX-License-Identifier: GPL-2.0-or-later */
/* FNV-1a: a fast digest. It does not resist deliberate collisions. */
#ifndef ZCSMGR_DIGEST_H
#define ZCSMGR_DIGEST_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

#define DIGEST_OF_NOTHING 0xcbf29ce484222325

static inline uint64_t digest_add(uint64_t digest, const void *bytes, size_t size)
{
	const uint8_t *at = bytes;

	for (size_t i = 0; i < size; i++)
		digest = (digest ^ at[i]) * 0x100000001b3;
	return digest;
}

/* With its NUL, so that "ab", "c" differs from "a", "bc". */
static inline uint64_t digest_add_text(uint64_t digest, const char *text)
{
	return digest_add(digest, text, strlen(text) + 1);
}

/* Byte by byte, as nodes of one cluster may differ in byte order. */
static inline uint64_t digest_add_number(uint64_t digest, uint64_t number)
{
	for (unsigned i = 0; i < 8; i++) {
		uint8_t byte = (uint8_t)(number >> (8 * i));

		digest = digest_add(digest, &byte, 1);
	}
	return digest;
}

#endif
