/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Recognises a mail by the header at the beginning of its file. */
#ifndef ZCSMGR_MAIL_HEADER_H
#define ZCSMGR_MAIL_HEADER_H

#include <stdbool.h>
#include <stddef.h>

enum {
	MAIL_HEADER_SIZE = 16 * 1024, /* enough of a file to read */
	MAIL_FIELD_SIZE = 160,
};

/* Decoded to UTF-8, truncated if long, and "" if missing. */
struct mail_header {
	char date[MAIL_FIELD_SIZE], from[MAIL_FIELD_SIZE], subject[MAIL_FIELD_SIZE];
};

/* bytes is the start of a file. Returns false if the file is not a mail. */
bool mail_header_read(struct mail_header *header, const char *bytes, size_t size);

#endif
