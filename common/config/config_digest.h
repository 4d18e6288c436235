/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CONFIG_DIGEST_H
#define ZCSMGR_CONFIG_DIGEST_H

#include "config.h"

enum config_digest_of {
	/* For comparison between nodes. Not public: with the rest of the file, it allows guessing
	   passwords. */
	CONFIG_DIGEST_ALL,
	/* Public: computed without the values of the agents' options. */
	CONFIG_DIGEST_SHOWN,
};

/*
 * Adds every value, written or default, of the configuration of one node. If all nodes are added in
 * the same order, files that mean the same have the same digest.
 */
void config_digest_add(uint64_t *digest, const struct config *config, enum config_digest_of of);

void config_digest_write(uint64_t digest, uint8_t bytes[CONFIG_DIGEST_SIZE]);

enum { CONFIG_DIGEST_TEXT_SIZE = 2 * CONFIG_DIGEST_SIZE + 1 };

/* config->digest in hexadecimal. It covers the passwords, so it is not for display. */
void config_digest_text(const struct config *config, char text[CONFIG_DIGEST_TEXT_SIZE]);

#endif
