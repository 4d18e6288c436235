/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The health check protocols: what is sent to each Zimbra server, and which responses are valid. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_PROTOCOL_H
#define ZCSMGR_RESOURCE_ZIMBRA_PROTOCOL_H

#include <stddef.h>
#include <stdint.h>

#include "config.h"

enum { ZIMBRA_ANSWER_SIZE = 64 }; /* enough bytes to classify any response */

enum zimbra_answer {
	ZIMBRA_ANSWER_MORE, /* good so far, but too short to be sure */
	ZIMBRA_ANSWER_GOOD,
	ZIMBRA_ANSWER_BUSY, /* the server works, but is rejecting clients */
	ZIMBRA_ANSWER_BAD,
};

/* Classifies the beginning of a server's response. */
enum zimbra_answer zimbra_protocol_classify(enum zimbra_check check, const uint8_t *answer,
					    size_t size);

struct zimbra_message {
	const void *bytes; /* NULL: nothing is sent */
	size_t size;
};

/* What to send after connecting, unless the server speaks first, and before closing, so that it
   does not log a lost connection. */
extern const struct zimbra_message zimbra_requests[ZIMBRA_CHECKS], zimbra_logouts[ZIMBRA_CHECKS];

#endif
