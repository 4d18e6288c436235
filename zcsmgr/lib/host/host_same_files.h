/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Digests of the files that a service's `same_files` names. */
#ifndef ZCSMGR_HOST_SAME_FILES_H
#define ZCSMGR_HOST_SAME_FILES_H

#include "host_digest.h"

struct host_same_files {
	struct host_lines files; /* the digest of their paths and contents, and their number */
	unsigned unreadable;
	/* Not readable by everyone, and left out because the key is not secret. */
	unsigned secret;
};

/* Reads the regular files that match the pattern, following symbolic links. */
struct host_same_files host_same_files_read(const struct host_key *key, const char *pattern);

#endif
