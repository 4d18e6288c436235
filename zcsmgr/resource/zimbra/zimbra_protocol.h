/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is sent to the servers of the suite to check them, and which answers are good. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_PROTOCOL_H
#define ZCSMGR_RESOURCE_ZIMBRA_PROTOCOL_H

#include <stddef.h>
#include <stdint.h>

#include "config.h"

enum { ZIMBRA_ANSWER_SIZE = 64 }; /* bytes that are enough to judge any answer */

enum zimbra_answer {
	ZIMBRA_ANSWER_MORE, /* good so far, but too short to be sure */
	ZIMBRA_ANSWER_GOOD,
	ZIMBRA_ANSWER_BUSY, /* the server works, but sends clients away for now */
	ZIMBRA_ANSWER_BAD,
};

/* Judges the beginning of a server's answer. */
enum zimbra_answer zimbra_protocol_judge(enum zimbra_check check, const uint8_t *answer,
					 size_t size);

struct zimbra_words {
	const void *bytes; /* NULL: nothing is said */
	size_t size;
};

/* What to send after connecting, unless the server speaks first, and before closing, so that it
   does not log a lost connection. */
extern const struct zimbra_words zimbra_requests[ZIMBRA_CHECKS], zimbra_farewells[ZIMBRA_CHECKS];

#endif
