/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "alert_claims.h"

#include <sys/param.h>

#include "alert.h"
#include "clocks.h"
#include "digest.h"
#include "field.h"
#include "topics.h"

enum {
	RANK_S = 5,  /* wait for a claim, per node of a lower id */
	SKEW_S = 10, /* a node may log an event this long after another node claimed it */
	RUNNING_S = ALERT_TIMEOUT_MS / 1000 + 5,
};

static const char *const of_all[] = {REASONS_OF_ALL_NODES, NULL};
static const char *const of_others[] = {REASONS_OF_OTHER_NODES, NULL};

static bool has_code(const json_t *event, const char *const *codes)
{
	while (*codes && !field_is(event, "code", *codes))
		codes++;
	return *codes;
}

bool alert_claims_is_shared(const json_t *event)
{
	return has_code(event, of_all) || has_code(event, of_others);
}

/* ---- keys ------------------------------------------------------------------------------------ */

static json_int_t make_key(const char *command, const json_t *event, const char *code,
			   const char *topic)
{
	const char *about = field_text(event, "about");
	const char *const parts[] = {
		command,
		code,
		topic,
		field_text(event, "level"),
		field_text(event, "service"),
		*about || alert_claims_is_shared(event) ? about : field_text(event, "node"),
	};
	uint64_t key = DIGEST_OF_NOTHING;

	for (unsigned i = 0; i < sizeof(parts) / sizeof(parts[0]); i++)
		key = digest_add_text(key, parts[i]);
	return (json_int_t)(key >> 1);
}

static json_int_t key_of(const char *command, const json_t *event)
{
	return make_key(command, event, field_text(event, "code"),
			topics_find(field_text(event, "problem")).name);
}

static void add_key(json_t *keys, json_int_t key)
{
	json_each(known, keys) {
		if (json_integer_value(known) == key)
			return;
	}
	if (json_array_size(keys) < ALERT_CLAIMS)
		json_array_append_new(keys, json_integer(key));
}

/* What a node logs as CARRIER_LOST, its peers log as a PROBLEM of the same topic. */
void alert_claims_add_keys(json_t *keys, const char *command, const json_t *event)
{
	if (alert_claims_is_shared(event))
		add_key(keys, key_of(command, event));
	if (field_is(event, "level", "warning") || field_is(event, "level", "error"))
		add_key(keys, make_key(command, event, "PROBLEM",
				       topics_find(field_text(event, "code")).name));
}

/* ---- which node delivers -------------------------------------------------------------------- */

/* How many nodes with a lower id are in contact, and probably have the event, too. */
static unsigned rank_of(const struct context *context, const struct core_status *status,
			const json_t *event)
{
	unsigned rank = 0;

	array_each(node, status->nodes, status->node_count) {
		const char *name = situation_node_name(&context->settings, node->nodeid);

		rank += node->nodeid < context->settings.nodeid && node->present && !node->silent &&
			!(has_code(event, of_others) && field_is(event, "about", name));
	}
	return rank;
}

enum alert_duty alert_claims_duty(const struct alert_claims *claims,
				  const struct core_status *status, const char *command,
				  const json_t *event)
{
	const json_int_t key = key_of(command, event);
	const double now = wall_time(), time = field_number(event, "time");
	const unsigned rank = rank_of(claims->context, status, event);
	bool waits = rank > 0 && now >= time - 1 &&
		     now < time + ALERT_GATHER_MS / 1000.0 + rank * RANK_S;

	array_each(claim, claims->ring, MIN(claims->count, ALERT_CLAIMS)) {
		if (claim->key != key || time > claim->time + SKEW_S)
			continue;
		if (claim->state == CLAIM_DELIVERED)
			return ALERT_DONE_ELSEWHERE;
		waits = waits || (claim->state == CLAIM_RUNNING && now >= claim->time &&
				  now < claim->time + RUNNING_S &&
				  situation_seen(status, claim->nodeid) != CORE_NONE);
	}
	return waits ? ALERT_WAIT : ALERT_DELIVER;
}

/* ---- messages -------------------------------------------------------------------------------- */

void alert_claims_receive(struct alert_claims *claims, uint32_t sender,
			  const struct peer_alert *alert)
{
	if (sender == claims->context->settings.nodeid)
		return;
	json_each(key, alert->keys) {
		claims->ring[claims->count++ % ALERT_CLAIMS] = (struct alert_claim){
			.key = json_integer_value(key),
			.call = alert->call,
			.time = wall_time(),
			.nodeid = sender,
			.state = alert->retry ? CLAIM_VOID : CLAIM_RUNNING,
		};
	}
}

void alert_claims_receive_result(struct alert_claims *claims, uint32_t sender,
				 const struct peer_alert *alert)
{
	for (unsigned i = 0; i < MIN(claims->count, ALERT_CLAIMS); i++)
		if (claims->ring[i].nodeid == sender && claims->ring[i].call == alert->call)
			claims->ring[i].state = alert->delivered ? CLAIM_DELIVERED : CLAIM_VOID;
}
