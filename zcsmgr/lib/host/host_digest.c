/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "host_digest.h"

#include <ctype.h>
#include <endian.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cleanup.h"

enum { LINE_SIZE = 1024 };

/* Combines the whole file, since it is not known which part of it is random. */
void host_key_read(struct host_key *key, const char *path)
{
	uint64_t block[2] = {0};
	auto_fclose FILE *file = fopen(path, "re");

	*key = (struct host_key){0};
	while (file && fread(block, 1, sizeof(block), file) > 0) {
		key->words[0] ^= le64toh(block[0]);
		key->words[1] ^= le64toh(block[1]);
		key->secret = true;
		memset(block, 0, sizeof(block));
	}
}

static uint64_t rotate(uint64_t word, unsigned bits)
{
	return word << bits | word >> (64 - bits);
}

static void mix(uint64_t v[4], unsigned rounds)
{
	while (rounds-- > 0) {
		v[0] += v[1];
		v[1] = rotate(v[1], 13) ^ v[0];
		v[0] = rotate(v[0], 32);
		v[2] += v[3];
		v[3] = rotate(v[3], 16) ^ v[2];
		v[0] += v[3];
		v[3] = rotate(v[3], 21) ^ v[0];
		v[2] += v[1];
		v[1] = rotate(v[1], 17) ^ v[2];
		v[2] = rotate(v[2], 32);
	}
}

static void add_word(uint64_t v[4], uint64_t word)
{
	v[3] ^= word;
	mix(v, 2);
	v[0] ^= word;
}

uint64_t host_digest(const struct host_key *key, const void *bytes, size_t size)
{
	uint64_t v[4] = {
		key->words[0] ^ 0x736f6d6570736575,
		key->words[1] ^ 0x646f72616e646f6d,
		key->words[0] ^ 0x6c7967656e657261,
		key->words[1] ^ 0x7465646279746573,
	};
	const uint8_t *at = bytes;
	uint64_t last = (uint64_t)size << 56, word;

	for (; size >= sizeof(word); at += sizeof(word), size -= sizeof(word)) {
		memcpy(&word, at, sizeof(word));
		add_word(v, le64toh(word));
	}
	for (size_t i = 0; i < size; i++)
		last |= (uint64_t)at[i] << (8 * i);
	add_word(v, last);
	v[2] ^= 0xff;
	mix(v, 4);
	return v[0] ^ v[1] ^ v[2] ^ v[3];
}

void host_lines_add(struct host_lines *lines, const struct host_key *key, const char *line)
{
	char text[LINE_SIZE];
	size_t used = 0;

	for (; *line && used + 1 < sizeof(text); line++) {
		bool blank = isspace((unsigned char)*line);

		if (!blank)
			text[used++] = *line;
		else if (used > 0 && text[used - 1] != ' ')
			text[used++] = ' ';
	}
	if (used > 0 && text[used - 1] == ' ')
		used--;
	if (used == 0 || text[0] == '#')
		return;
	lines->sum += host_digest(key, text, used);
	lines->count++;
}

void host_lines_write(const struct host_lines *lines, char text[HOST_DIGEST_SIZE])
{
	text[0] = '\0';
	if (lines->count > 0)
		snprintf(text, HOST_DIGEST_SIZE, "%016" PRIx64, lines->sum);
}
