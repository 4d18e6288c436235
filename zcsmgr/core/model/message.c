/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The message codec. Each codec_*() function both encodes and decodes, so a field is named once. */
#include "message.h"

#include <endian.h>
#include <string.h>

enum {
	MAGIC = 0x5a43534d, /* "ZCSM" */
};

/* ---- bytes: past the end, writes are dropped, reads give 0, and `overrun` is set ------------- */

struct cursor {
	bool writes;
	uint8_t *out;
	const uint8_t *in;
	size_t at, size;
	bool overrun;
};

/* Encodes and returns `value`, or returns the decoded value. */
static inline uint64_t codec_number(struct cursor *cursor, uint64_t value, unsigned bytes)
{
	uint64_t big_endian = htobe64(value << (64 - 8 * bytes));

	if (cursor->size - cursor->at < bytes) {
		cursor->overrun = true;
		return cursor->writes ? value : 0;
	}
	cursor->at += bytes;
	if (cursor->writes) {
		memcpy(cursor->out + cursor->at - bytes, &big_endian, bytes);
		return value;
	}
	big_endian = 0;
	memcpy(&big_endian, cursor->in + cursor->at - bytes, bytes);
	return be64toh(big_endian) >> (64 - 8 * bytes);
}

#define CODEC(cursor, field, bytes)                                                                \
	((field) = (__typeof__(field))codec_number(cursor, (uint64_t)(field), bytes))

/* A byte below `limit`. Decoding a higher value makes the message invalid. */
static unsigned codec_below(struct cursor *cursor, unsigned value, unsigned limit)
{
	value = (unsigned)codec_number(cursor, value, 1);
	if (value < limit || cursor->writes)
		return value;
	cursor->overrun = true;
	return 0;
}

/* Up to eight flags as bits of a byte. */
static inline void codec_flags(struct cursor *cursor, bool *const *flags, unsigned count)
{
	uint64_t bits = 0;

	for (unsigned i = 0; i < count; i++)
		bits |= (uint64_t)*flags[i] << i;
	bits = codec_number(cursor, bits, 1);
	for (unsigned i = 0; i < count; i++)
		*flags[i] = bits >> i & 1;
}

#define CODEC_FLAGS(cursor, ...)                                                                   \
	codec_flags(cursor, (bool *[]){__VA_ARGS__},                                               \
		    sizeof((bool *[]){__VA_ARGS__}) / sizeof(bool *))

/* ---- parts ---------------------------------------------------------------------------------- */

static void codec_intent(struct cursor *cursor, struct core_intent *intent)
{
	CODEC(cursor, intent->sequence, 8);
	CODEC(cursor, intent->value, 4);
}

static void codec_storage(struct cursor *cursor, struct storage *storage)
{
	CODEC_FLAGS(cursor, &storage->known, &storage->configured, &storage->suspended,
		    &storage->syncing, &storage->split_brain, &storage->generations_known,
		    &storage->unsafe);
	storage->role = codec_below(cursor, storage->role, STORAGE_PRIMARY + 1);
	storage->peer_role = codec_below(cursor, storage->peer_role, STORAGE_PRIMARY + 1);
	storage->disk = codec_below(cursor, storage->disk, STORAGE_UPTODATE + 1);
	storage->peer_disk = codec_below(cursor, storage->peer_disk, STORAGE_UPTODATE + 1);
	storage->link = codec_below(cursor, storage->link, STORAGE_CONNECTED + 1);
	storage->percent = (uint8_t)codec_below(cursor, storage->percent, 101);
	CODEC(cursor, storage->current, 8);
	CODEC(cursor, storage->bitmap, 8);
	CODEC(cursor, storage->history[0], 8);
	CODEC(cursor, storage->history[1], 8);
}

/* The part that daemons of all versions understand. */
static void codec_claim(struct cursor *cursor, struct message_service *service)
{
	if (!cursor->writes)
		memset(service, 0, sizeof(*service));
	CODEC(cursor, service->name, 8);
	service->phase = codec_below(cursor, service->phase, PHASE_STOPPING + 1);
	CODEC(cursor, service->epoch, 8);
}

static unsigned resource_limit(const struct message *message)
{
	if (message->version < STACK_PROTOCOL)
		return FEW_RESOURCES;
	return CONFIG_RESOURCES;
}

static void codec_service(struct cursor *cursor, struct message_service *service,
			  unsigned resources)
{
	struct service_state *state = &service->state;
	unsigned step = (unsigned)(state->step + 1);

	state->told = true;
	state->phase = service->phase;
	state->epoch = service->epoch;
	step = codec_below(cursor, step <= resources ? step : 0, resources + 1);
	if (!cursor->writes)
		state->step = (int)step - 1;
	CODEC(cursor, state->last_epoch, 8);
	CODEC(cursor, state->failures, 1);
	CODEC_FLAGS(cursor, &state->barred, &state->retrying, &state->current, &state->foreign,
		    &state->stop_failed, &state->stuck, &state->asks, &state->trial);
	codec_storage(cursor, &state->storage);
	codec_intent(cursor, &service->target);
	codec_intent(cursor, &service->stopped);
	codec_intent(cursor, &service->maintenance);
}

static void codec_discard(struct cursor *cursor, struct service_state *state)
{
	state->discard = codec_below(cursor, state->discard, DISCARD_FAILED + 1);
	CODEC(cursor, state->discard_order, 8);
}

static void codec_carrier(struct cursor *cursor, struct service_state *state, unsigned resources)
{
	/* 0 would mean that the whole stack is up. */
	unsigned until = state->until < resources ? state->until : resources - 1;

	state->carrier = codec_below(cursor, state->carrier, CARRIER_OK + 1);
	until = codec_below(cursor, until, resources);
	if (!cursor->writes)
		state->until = until;
	CODEC(cursor, state->last_holder, 4);
}

static void codec_pledge(struct cursor *cursor, struct pledge *pledge)
{
	CODEC_FLAGS(cursor, &pledge->given, &pledge->bound, &pledge->noted, &pledge->forgotten);
}

static void codec_needs(struct cursor *cursor, struct service_state *state)
{
	state->unmet = codec_below(cursor, state->unmet, CORE_NEEDS_UNKNOWN + 1);
}

static void codec_restart(struct cursor *cursor, struct service_state *state)
{
	state->restart = codec_below(cursor, state->restart, RESTART_FAILED + 1);
	CODEC(cursor, state->restart_request, 8);
}

static void codec_readiness(struct cursor *cursor, struct service_state *state)
{
	state->preflight = codec_below(cursor, state->preflight, PREFLIGHT_FAILED + 1);
	CODEC(cursor, state->preflight_request, 8);
	state->ldap = codec_below(cursor, state->ldap, CARRIER_OK + 1);
}

static void codec_stamps(struct cursor *cursor, struct stamps *stamps, unsigned version)
{
	stamps->told = true;
	CODEC(cursor, stamps->own, 8);
	CODEC(cursor, stamps->peer, 8);
	stamps->rollback = codec_below(cursor, stamps->rollback, ROLLBACK_RESYNC + 1);
	if (version < DISTRUST_PROTOCOL)
		return;
	CODEC(cursor, stamps->floor, 8);
	CODEC_FLAGS(cursor, &stamps->continuous);
}

/* The index of a service or resource, or CORE_NONE. An index beyond the limit cannot be encoded,
   and is sent as 0. */
static int codec_index(struct cursor *cursor, int index, int limit)
{
	unsigned place = codec_below(cursor, (unsigned)((index < limit ? index : 0) + 1),
				     (unsigned)limit + 1);

	return cursor->writes ? index : (int)place - 1;
}

static unsigned few(const struct message *message)
{
	return message->service_count < FEW_SERVICES ? message->service_count : FEW_SERVICES;
}

/* ---- a state -------------------------------------------------------------------------------- */

static void codec_state(struct cursor *cursor, struct message *message)
{
	struct node_state *state = &message->state;
	bool unsupported = false;

	CODEC(cursor, state->sequence, 4);
	CODEC(cursor, state->digest, 8);
	CODEC(cursor, state->staged, 8);
	state->stage = codec_below(cursor, state->stage, STAGE_RUNNING + 1);
	state->stage_service = codec_index(cursor, state->stage_service, FEW_SERVICES);
	CODEC(cursor, state->stage_id, 8);
	CODEC_FLAGS(cursor, &state->store_failed, &state->ending,
		    message->version < FENCE_PROTOCOL ? &unsupported : &state->fence_failed);
	for (unsigned i = 0; i < few(message); i++)
		codec_service(cursor, &message->services[i], resource_limit(message));
	message->standby_count = codec_below(cursor, message->standby_count, CORE_NODES + 1);
	for (unsigned i = 0; i < message->standby_count; i++) {
		CODEC(cursor, message->standby[i].nodeid, 4);
		codec_intent(cursor, &message->standby[i].intent);
	}
	/* Daemons of protocol 3 write version 1 until they have heard all the others. */
	if (message->version < OLDEST_PROTOCOL)
		return;
	CODEC(cursor, state->watchdog_ms, 4);
	CODEC(cursor, state->lease_ms, 4);
	message->heard_count = codec_below(cursor, message->heard_count, CORE_NODES + 1);
	for (unsigned i = 0; i < message->heard_count; i++) {
		CODEC(cursor, message->heard[i].nodeid, 4);
		CODEC(cursor, message->heard[i].sequence, 4);
	}
	for (unsigned i = 0; i < few(message); i++)
		codec_discard(cursor, &message->services[i].state);
	if (message->version < CARRIER_PROTOCOL)
		return;
	for (unsigned i = 0; i < few(message); i++)
		codec_carrier(cursor, &message->services[i].state, resource_limit(message));
	if (message->version < CUT_PROTOCOL)
		return;
	CODEC(cursor, state->cuts, 4);
	state->mode = (uint8_t)codec_below(cursor, state->mode, MODE_THIRD_VOTE + 1);
	for (unsigned i = 0; i < message->standby_count && message->version < RACE_PROTOCOL; i++)
		codec_intent(cursor, &(struct core_intent){0});
	for (unsigned i = 0; i < few(message); i++)
		codec_pledge(cursor, &message->services[i].state.pledge);
	if (message->version < RACE_PROTOCOL)
		return;
	state->gateway = codec_below(cursor, state->gateway, CARRIER_OK + 1);
	CODEC(cursor, state->alone_after_ms, 4);
	for (unsigned i = 0; i < few(message); i++)
		codec_needs(cursor, &message->services[i].state);
	for (unsigned i = 0; i < few(message) && message->version >= RESTART_PROTOCOL; i++)
		codec_restart(cursor, &message->services[i].state);
	if (message->version >= REPLICA_LEASE_PROTOCOL)
		CODEC(cursor, state->replica_lease_ms, 4);
	for (unsigned i = 0; i < few(message) && message->version >= STAMP_PROTOCOL; i++)
		codec_stamps(cursor, &message->services[i].state.stamps, message->version);
	for (unsigned i = 0; i < few(message) && message->version >= PREFLIGHT_PROTOCOL; i++)
		codec_readiness(cursor, &message->services[i].state);
}

/* The services beyond FEW_SERVICES. They follow what older versions read as the end of a state. */
static void codec_others(struct cursor *cursor, struct message *message)
{
	unsigned first = few(message), count = message->service_count - first;
	bool optional = message->version < MANY_PROTOCOL; /* then never empty if present */

	if (message->speaks < MANY_PROTOCOL ||
	    (optional && (cursor->writes ? count == 0 : cursor->at == cursor->size)))
		return;
	count = codec_below(cursor, count, CONFIG_SERVICES - FEW_SERVICES + 1);
	if (count == 0 ? optional : first < FEW_SERVICES)
		cursor->overrun = true; /* no daemon sends this */
	message->service_count = first + count;
	for (unsigned i = first; i < message->service_count; i++) {
		struct message_service *service = &message->services[i];

		codec_claim(cursor, service);
		codec_service(cursor, service, resource_limit(message));
		codec_discard(cursor, &service->state);
		codec_carrier(cursor, &service->state, resource_limit(message));
		codec_pledge(cursor, &service->state.pledge);
		if (message->version >= STACK_PROTOCOL)
			codec_needs(cursor, &service->state);
		if (message->version >= RESTART_PROTOCOL)
			codec_restart(cursor, &service->state);
		if (message->version >= STAMP_PROTOCOL)
			codec_stamps(cursor, &service->state.stamps, message->version);
		if (message->version >= PREFLIGHT_PROTOCOL)
			codec_readiness(cursor, &service->state);
	}
	message->state.stage_service =
		codec_index(cursor, message->state.stage_service, CONFIG_SERVICES);
}

/* ---- other bodies --------------------------------------------------------------------------- */

static void codec_acquire(struct cursor *cursor, struct message *message)
{
	CODEC(cursor, message->epoch, 8);
	message->cleared_count = codec_below(cursor, message->cleared_count, CORE_NODES + 1);
	for (unsigned i = 0; i < message->cleared_count; i++) {
		CODEC(cursor, message->cleared[i].nodeid, 4);
		message->cleared[i].clearance =
			codec_below(cursor, message->cleared[i].clearance, CLEARANCES);
	}
}

/* The message must name exactly one service. */
static void need_service(struct cursor *cursor, const struct message *message)
{
	if (message->service_count != 1)
		cursor->overrun = true;
}

static void codec_body(struct cursor *cursor, struct message *message)
{
	if (message->type == MESSAGE_STATE) {
		codec_state(cursor, message);
		return;
	}
	CODEC(cursor, message->id, 8);
	switch (message->type) {
	case MESSAGE_STATE:
	case MESSAGE_STAGE:
		return;
	case MESSAGE_ACQUIRE:
		need_service(cursor, message);
		codec_acquire(cursor, message);
		return;
	case MESSAGE_EVIDENCE:
		CODEC(cursor, message->nodeid, 4);
		CODEC(cursor, message->against, 8);
		CODEC_FLAGS(cursor, &message->confirmed, &message->loss_accepted);
		return;
	case MESSAGE_CLEANUP:
		CODEC(cursor, message->all, 1);
		if (!message->all)
			need_service(cursor, message);
		return;
	case MESSAGE_COMMIT:
		CODEC(cursor, message->digest, 8);
		return;
	case MESSAGE_DISCARD:
		need_service(cursor, message);
		CODEC(cursor, message->nodeid, 4);
		CODEC(cursor, message->seen.lost, 8);
		CODEC(cursor, message->seen.kept, 8);
		return;
	case MESSAGE_RESTART:
		need_service(cursor, message);
		CODEC(cursor, message->digest, 8);
		message->resource = codec_index(cursor, message->resource, CONFIG_RESOURCES);
		return;
	case MESSAGE_PREFLIGHT:
		need_service(cursor, message);
		message->resource = codec_index(cursor, message->resource, CONFIG_RESOURCES);
		CODEC_FLAGS(cursor, &message->flush);
		return;
	}
	cursor->overrun = true; /* unknown type */
}

/* ---- whole messages ------------------------------------------------------------------------- */

/* Returns the type. The rest of the message depends on the type and the version. */
static enum message_type codec_header(struct cursor *cursor, struct message *message)
{
	enum message_type type = message->type;
	unsigned count;

	if (codec_number(cursor, MAGIC, 4) != MAGIC)
		cursor->overrun = true;
	CODEC(cursor, message->version, 1);
	CODEC(cursor, type, 1);
	CODEC(cursor, message->speaks, 1);
	CODEC_FLAGS(cursor, &message->leaving);
	CODEC(cursor, message->incarnation, 8);
	CODEC(cursor, message->view, 8);
	count = codec_below(cursor, few(message), FEW_SERVICES + 1);
	if (!cursor->writes)
		message->service_count = count;
	for (unsigned i = 0; i < count; i++)
		codec_claim(cursor, &message->services[i]);
	return type;
}

/* "flatten" specialises the codec into an encoder and a decoder, which run three times as fast. */
__attribute__((flatten)) size_t message_encode(struct message *message, uint8_t *bytes)
{
	struct cursor cursor = {.writes = true, .out = bytes, .size = CORE_MESSAGE_SIZE};

	codec_header(&cursor, message);
	codec_body(&cursor, message);
	if (message->type == MESSAGE_STATE)
		codec_others(&cursor, message);
	return cursor.at;
}

__attribute__((flatten)) bool message_decode(struct message *message, const uint8_t *bytes,
					     size_t size, unsigned speaks)
{
	struct cursor cursor = {.in = bytes, .size = size};
	enum message_type type;

	memset(message, 0, offsetof(struct message, services));
	type = codec_header(&cursor, message);
	if (cursor.overrun || message->version == 0 || message->incarnation == 0)
		return false;
	message->understood = message->version <= speaks;
	if (!message->understood)
		return true;
	message->type = type;
	codec_body(&cursor, message);
	if (type == MESSAGE_STATE && speaks >= MANY_PROTOCOL)
		codec_others(&cursor, message);
	return !cursor.overrun;
}
