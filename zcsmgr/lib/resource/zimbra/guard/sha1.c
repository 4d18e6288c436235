/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sha1.h"

#include <string.h>

enum { BLOCK = 64, LENGTH_SIZE = 8, ROUNDS = 80, WORDS = SHA1_SIZE / 4 };

static uint32_t rotate(uint32_t word, unsigned bits)
{
	return word << bits | word >> (32 - bits);
}

/* The round's function of three words, plus its constant. */
static uint32_t mix(unsigned round, uint32_t b, uint32_t c, uint32_t d)
{
	if (round < 20)
		return ((b & c) | (~b & d)) + 0x5a827999;
	if (round < 40)
		return (b ^ c ^ d) + 0x6ed9eba1;
	if (round < 60)
		return ((b & c) | (b & d) | (c & d)) + 0x8f1bbcdc;
	return (b ^ c ^ d) + 0xca62c1d6;
}

static void add_block(uint32_t state[WORDS], const uint8_t block[BLOCK])
{
	uint32_t w[ROUNDS] = {0}, v[WORDS];

	for (unsigned i = 0; i < BLOCK; i++)
		w[i / 4] = w[i / 4] << 8 | block[i];
	for (unsigned i = BLOCK / 4; i < ROUNDS; i++)
		w[i] = rotate(w[i - 3] ^ w[i - 8] ^ w[i - 14] ^ w[i - 16], 1);
	memcpy(v, state, sizeof(v));
	for (unsigned i = 0; i < ROUNDS; i++) {
		uint32_t next = rotate(v[0], 5) + mix(i, v[1], v[2], v[3]) + v[4] + w[i];

		v[4] = v[3];
		v[3] = v[2];
		v[2] = rotate(v[1], 30);
		v[1] = v[0];
		v[0] = next;
	}
	for (unsigned i = 0; i < WORDS; i++)
		state[i] += v[i];
}

void sha1(const void *bytes, size_t size, uint8_t hash[SHA1_SIZE])
{
	uint32_t state[WORDS] = {0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0};
	size_t rest = size % BLOCK, tail_size = rest < BLOCK - LENGTH_SIZE ? BLOCK : 2 * BLOCK;
	const uint8_t *at = bytes;
	uint8_t tail[2 * BLOCK] = {0};

	for (size_t i = 0; i < size / BLOCK; i++, at += BLOCK)
		add_block(state, at);
	memcpy(tail, at, rest);
	tail[rest] = 0x80;
	for (unsigned i = 0; i < LENGTH_SIZE; i++)
		tail[tail_size - 1 - i] = (uint8_t)((uint64_t)size * 8 >> 8 * i);
	for (size_t i = 0; i < tail_size; i += BLOCK)
		add_block(state, tail + i);
	for (unsigned i = 0; i < SHA1_SIZE; i++)
		hash[i] = (uint8_t)(state[i / 4] >> (24 - 8 * (i % 4)));
}
