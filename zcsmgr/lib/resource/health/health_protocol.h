/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The health check protocols: what is sent to each kind of server, and which responses are valid.
 */
#ifndef ZCSMGR_RESOURCE_HEALTH_PROTOCOL_H
#define ZCSMGR_RESOURCE_HEALTH_PROTOCOL_H

#include <stddef.h>
#include <stdint.h>

#include "config_checks.h"

enum { HEALTH_ANSWER_SIZE = 128 }; /* enough for a refusal with the server's host name */

enum health_answer {
	HEALTH_ANSWER_MORE, /* good so far, but too short to be sure */
	HEALTH_ANSWER_GOOD,
	HEALTH_ANSWER_BUSY,	 /* the server works, but has too many clients */
	HEALTH_ANSWER_NOT_READY, /* it is starting, recovering or shutting down */
	HEALTH_ANSWER_REJECTED,	 /* it sends the client away for another reason */
	HEALTH_ANSWER_BAD,
};

/* Classifies the beginning of a server's response. */
enum health_answer health_protocol_classify(enum health_type type, const uint8_t *answer,
					    size_t size);

/* The same for a server whose response must begin with a given text. */
enum health_answer health_protocol_expect(const char *good, const uint8_t *answer, size_t size);

/* Writes the server's message in a response that is HEALTH_ANSWER_REJECTED, as harmless text. */
void health_protocol_rejection(enum health_type type, const uint8_t *answer, size_t size,
			       char text[HEALTH_ANSWER_SIZE]);

/* The status code at the beginning of an HTTP response, or 0. */
unsigned health_protocol_http_status(const uint8_t *answer, size_t size);

struct health_message {
	const void *bytes; /* NULL: nothing is sent */
	size_t size;	   /* 0: only the end of the stream is sent */
};

/* What to send after connecting, unless the server speaks first, and before closing, so that it
   does not log a lost connection. An HTTP request depends on the configuration, and is not here. */
extern const struct health_message health_requests[HEALTH_TYPES], health_logouts[HEALTH_TYPES];

#endif
