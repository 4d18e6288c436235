/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * One alert for an event that several nodes have logged. A node claims the events that it passes to
 * a hook, and then reports how the hook has ended. The other nodes hold their copies back, in the
 * order of their node ids, and deliver them if no claim comes, if the hook fails, or if its node is
 * lost. In doubt an event is delivered twice.
 *
 * The messages are those of comparison.h, which older daemons ignore:
 *
 *   {"alert": CALL, "keys": [KEY, ...], "retry": false}
 *   {"alert": CALL, "delivered": true}
 *
 * A KEY is a digest of the hook's path and of what the event is about.
 */
#ifndef ZCSMGR_ALERT_CLAIMS_H
#define ZCSMGR_ALERT_CLAIMS_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "core.h"

enum {
	ALERT_CLAIMS = 256, /* the newest are kept */
	ALERT_GATHER_MS =
		5000, /* delay after an event, so that related events go into the same call */
};

struct daemon;

struct alert_claims {
	struct alert_claim {
		json_int_t key, call;
		double time; /* arrival time, on the event log's clock */
		uint32_t nodeid;
		enum { CLAIM_VOID, CLAIM_RUNNING, CLAIM_DELIVERED } state;
	} ring[ALERT_CLAIMS];
	unsigned count; /* total received */
};

enum alert_duty { ALERT_DELIVER, ALERT_WAIT, ALERT_DONE_ELSEWHERE };

/* Whether other nodes log that event, too. */
bool alert_claims_is_shared(const json_t *event);
/* What this node has to do now about a shared event and that hook. */
enum alert_duty alert_claims_duty(const struct daemon *daemon, const struct core_status *status,
				  const char *command, const json_t *event);

/* Adds the keys of an event to an array. */
void alert_claims_add_keys(json_t *keys, const char *command, const json_t *event);
/* retry: the hook has failed before, so no node should wait for it. */
void alert_claims_begin(struct daemon *daemon, uint64_t call, json_t *keys, bool retry);
void alert_claims_end(struct daemon *daemon, uint64_t call, bool delivered);
void alert_claims_take(struct daemon *daemon, uint32_t sender, const json_t *message);

#endif
