/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What redact.c shares with redact_options.c. */
#ifndef ZCSMGR_REDACT_MARKS_H
#define ZCSMGR_REDACT_MARKS_H

#include <stdbool.h>
#include <stddef.h>

#define BLANKS " \t\r\n"
#define QUOTES "\"'`"

enum { WORD_LENGTH = 4 }; /* a shorter secret is a part of many words */

/* Secrets are only marked at first: after one was replaced, another that overlaps it would not be
   found. */
struct marks {
	const char *text;
	bool *hidden;	 /* one for each byte of text */
	bool a_password; /* something other than the path of a URL is marked */
};

void redact_mark(struct marks *marks, const char *from, const char *to);
/* Marks each value that follows a name such as "password". */
void redact_mark_announced(struct marks *marks);
/* Whether the text is so short, or so much like a word, that it may well be no secret. */
bool redact_is_ordinary(const char *part, size_t length);

#endif
