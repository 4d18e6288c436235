/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * One alert for an event that several nodes have logged. A node claims the events that it passes to
 * a hook, and then reports how the hook has ended. The other nodes hold their copies back, in the
 * order of their node ids, and deliver them if no claim comes, if the hook fails, or if its node is
 * lost. In doubt an event is delivered twice.
 *
 * An event's key is a digest of the hook's path and of what the event is about.
 */
#ifndef ZCSMGR_ALERT_CLAIMS_H
#define ZCSMGR_ALERT_CLAIMS_H

#include "context.h"

enum {
	ALERT_CLAIMS = 256, /* the newest are kept */
	ALERT_GATHER_MS =
		5000, /* delay after an event, so that related events go into the same call */
};

struct alert_claims {
	const struct context *context;
	struct alert_claim {
		json_int_t key;
		uint64_t call;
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
enum alert_duty alert_claims_duty(const struct alert_claims *claims,
				  const struct core_status *status, const char *command,
				  const json_t *event);

/* Adds the keys of an event to an array. */
void alert_claims_add_keys(json_t *keys, const char *command, const json_t *event);
/* Handle PEER_ALERT_CLAIM and PEER_ALERT_RESULT. */
void alert_claims_receive(struct alert_claims *claims, uint32_t sender,
			  const struct peer_alert *alert);
void alert_claims_receive_result(struct alert_claims *claims, uint32_t sender,
				 const struct peer_alert *alert);

#endif
