/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Digests of texts that must be the same on every node. They are sent to the other nodes, and some
 * of the texts contain passwords. So that nobody can guess these, the digests are keyed with
 * corosync's authkey, which only root can read.
 */
#ifndef ZCSMGR_HOST_DIGEST_H
#define ZCSMGR_HOST_DIGEST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { HOST_DIGEST_SIZE = 17 };

#define HOST_KEY_FILE "/etc/corosync/authkey"

struct host_key {
	uint64_t words[2];
	bool secret; /* false: there is no authkey, so texts with passwords must not be compared */
};

void host_key_read(struct host_key *key, const char *path);

/* Returns the SipHash-2-4 of the bytes. */
uint64_t host_digest(const struct host_key *key, const void *bytes, size_t size);

/* A digest of lines that does not depend on their order. */
struct host_lines {
	uint64_t sum;
	unsigned count;
};

/* Adds a line, unless it is empty or a comment. Any white space counts as one blank. */
void host_lines_add(struct host_lines *lines, const struct host_key *key, const char *line);

/* Writes the digest as text, or "" if there was no line. */
void host_lines_write(const struct host_lines *lines, char text[HOST_DIGEST_SIZE]);

#endif
