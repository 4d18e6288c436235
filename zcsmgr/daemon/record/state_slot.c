/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "state_slot.h"

#include <stdbool.h>
#include <string.h>
#include <sys/param.h>

enum {
	VERSION = 1,
	VERSION_AT = 8,
	MORE_AT = 10,
	WANT_AT = 11,
	SIZE_AT = 12,
	SEQUENCE_AT = 16,
	CHECKSUM_AT = 24,
	BODY_AT = 28,
	REST_AT = 6,		/* after the body */
	TURN_UNKNOWN = 1 << 20, /* for a downgrade: protocol 5 reads its turn to fence here */
};

static const uint8_t magic[8] = {'Z', 'C', 'S', 'M', 'S', 'T', 'A', 'T'};

/* CRC-32C (Castagnoli), bit by bit: that is slow, but only some 1.5 kB are written every few
 * seconds. */
static uint32_t checksum(uint32_t crc, const uint8_t *bytes, size_t size)
{
	crc = ~crc;
	for (size_t i = 0; i < size; i++) {
		crc ^= bytes[i];
		for (unsigned bit = 0; bit < 8; bit++)
			crc = crc >> 1 ^ (crc & 1 ? 0x82f63b78u : 0);
	}
	return ~crc;
}

static uint32_t slot_checksum(const uint8_t *slot, size_t body_size)
{
	return checksum(checksum(0, slot, CHECKSUM_AT), slot + BODY_AT, body_size);
}

static void put(uint8_t *at, uint64_t value, unsigned size)
{
	for (unsigned i = 0; i < size; i++)
		at[i] = (uint8_t)(value >> (8 * (size - 1 - i)));
}

static uint64_t get(const uint8_t *at, unsigned size)
{
	uint64_t value = 0;

	for (unsigned i = 0; i < size; i++)
		value = value << 8 | at[i];
	return value;
}

static bool is_zero(const uint8_t *bytes, size_t size)
{
	for (size_t i = 0; i < size; i++)
		if (bytes[i] != 0)
			return false;
	return true;
}

/* ---- layout --------------------------------------------------------------------------------- */

/* One pass over the bytes, to write or to read them. The functions below do both, so that the
 * writer and the reader cannot disagree. */
struct pass {
	uint8_t *to;	     /* NULL: it reads */
	const uint8_t *from; /* NULL: it writes */
	size_t left;
	bool failed; /* too few bytes, or an invalid value */
};

static uint64_t pass_number(struct pass *pass, uint64_t value, unsigned size)
{
	pass->failed = pass->failed || pass->left < size;
	if (pass->failed)
		return 0;
	pass->left -= size;
	if (pass->to) {
		put(pass->to, value, size);
		pass->to += size;
	} else {
		value = get(pass->from, size);
		pass->from += size;
	}
	return value;
}

static void pass_bytes(struct pass *pass, uint8_t *bytes, size_t size)
{
	for (size_t i = 0; i < size; i++)
		bytes[i] = (uint8_t)pass_number(pass, bytes[i], 1);
}

static uint32_t pass_count(struct pass *pass, uint32_t count, uint32_t highest)
{
	count = (uint32_t)pass_number(pass, count, 4);
	pass->failed = pass->failed || count > highest;
	return pass->failed ? 0 : count;
}

static void pass_intent(struct pass *pass, struct core_intent *intent)
{
	intent->sequence = pass_number(pass, intent->sequence, 8);
	intent->value = (uint32_t)pass_number(pass, intent->value, 4);
}

static void pass_service(struct pass *pass, struct core_durable_service *service)
{
	uint8_t *name = (uint8_t *)service->name;
	uint64_t barred;
	size_t length = strnlen(service->name, CONFIG_NAME_SIZE - 1);

	/* A name ends within its field, which is filled up with zeros. */
	memset(name + length, 0, CONFIG_NAME_SIZE - length);
	pass_bytes(pass, name, CONFIG_NAME_SIZE);
	length = strnlen(service->name, CONFIG_NAME_SIZE);
	if (length == CONFIG_NAME_SIZE || !is_zero(name + length, CONFIG_NAME_SIZE - length))
		pass->failed = true;
	service->epoch = pass_number(pass, service->epoch, 8);
	pass_intent(pass, &service->target);
	pass_intent(pass, &service->stopped);
	pass_intent(pass, &service->maintenance);
	barred = pass_number(pass, service->barred, 1);
	pass->failed = pass->failed || barred > 1;
	service->barred = barred == 1;
	service->held_epoch = pass_number(pass, service->held_epoch, 8);
}

static void pass_body(struct pass *pass, struct state_slot *state_slot)
{
	struct core_durable *core = &state_slot->core;
	uint32_t nodes;

	pass_bytes(pass, state_slot->boot, BOOT_SIZE);
	core->service_count = pass_count(pass, core->service_count, STATE_SLOT_SERVICES);
	for (unsigned i = 0; i < core->service_count; i++)
		pass_service(pass, &core->services[i]);
	nodes = pass_count(pass, CORE_NODES, CORE_NODES);
	for (unsigned i = 0; i < nodes; i++) {
		core->nodes[i].nodeid = (uint32_t)pass_number(pass, core->nodes[i].nodeid, 4);
		pass_intent(pass, &core->nodes[i].standby);
	}
}

static enum core_met pass_met(struct pass *pass, enum core_met met)
{
	uint64_t value = pass_number(pass, met, 1);

	return value <= CORE_MET_LEFT ? (enum core_met)value : CORE_MET;
}

static void pass_stamps(struct pass *pass, struct core_durable_service *service)
{
	uint64_t rollback;

	service->stamp = pass_number(pass, service->stamp, 8);
	service->peer_stamp = pass_number(pass, service->peer_stamp, 8);
	rollback = pass_number(pass, service->rollback, 1);
	service->rollback =
		rollback <= ROLLBACK_RESYNC ? (enum core_rollback)rollback : ROLLBACK_STALE;
}

/* Version 0.5.0 has a flag instead of the time of the floor: that it is due at once. */
static void pass_distrust(struct pass *pass, struct core_durable_service *service)
{
	uint64_t is_due;

	service->stamp_floor = pass_number(pass, service->stamp_floor, 8);
	is_due = pass_number(pass, service->floor_due_ms != 0, 1) != 0;
	service->floor_due_ms = MAX(service->floor_due_ms, is_due);
	service->peer_stopped = pass_number(pass, service->peer_stopped, 1) != 0;
}

static void pass_floor_due(struct pass *pass, struct core_durable_service *service)
{
	uint64_t due_ms = pass_number(pass, service->floor_due_ms, 8);

	service->floor_due_ms = MAX(service->floor_due_ms, due_ms);
}

/* The extension after the body. If an older version wrote a shorter one, the missing fields are
 * zero. */
static void pass_rest(struct pass *pass, struct core_durable *core)
{
	array_each(service, core->services, core->service_count) {
		service->last_epoch = pass_number(pass, service->last_epoch, 8);
		service->alone_epoch = pass_number(pass, service->alone_epoch, 8);
	}
	for (unsigned i = 0; i < CORE_NODES; i++) {
		pass_intent(pass, &(struct core_intent){0}); /* protocol 5: a power-off time */
		core->nodes[i].met = pass_met(pass, core->nodes[i].met);
	}
	array_each(service, core->services, core->service_count) {
		uint64_t pledge = pass_number(
			pass, (uint64_t)service->bound | (uint64_t)service->noted << 1, 1);

		service->bound = pledge & 1;
		service->noted = pledge & 2;
		service->noted_lease_ms = (uint32_t)pass_number(pass, service->noted_lease_ms, 4);
		service->noted_watchdog_ms =
			(uint32_t)pass_number(pass, service->noted_watchdog_ms, 4);
	}
	for (unsigned i = 0; i < CORE_NODES; i++) {
		core->nodes[i].lost_ms = pass_number(pass, core->nodes[i].lost_ms, 8);
		pass_number(pass, TURN_UNKNOWN, 4);
	}
	for (unsigned i = 0; i < CORE_NODES; i++)
		core->nodes[i].lost_ring = pass_number(pass, core->nodes[i].lost_ring, 8);
	for (unsigned i = 0; i < core->service_count; i++)
		core->services[i].paired_epoch =
			pass_number(pass, core->services[i].paired_epoch, 8);
	core->lease_ms = (uint32_t)pass_number(pass, core->lease_ms, 4);
	for (unsigned i = 0; i < CORE_NODES; i++)
		core->nodes[i].lost_cleanly =
			pass_number(pass, core->nodes[i].lost_cleanly, 1) != 0;
	for (unsigned i = 0; i < core->service_count; i++)
		core->services[i].trial_from =
			(uint8_t)pass_number(pass, core->services[i].trial_from, 1);
	core->peer_alone_after_ms = (uint32_t)pass_number(pass, core->peer_alone_after_ms, 4);
	for (unsigned i = 0; i < core->service_count; i++)
		pass_stamps(pass, &core->services[i]);
	for (unsigned i = 0; i < core->service_count; i++)
		pass_distrust(pass, &core->services[i]);
	for (unsigned i = 0; i < core->service_count; i++)
		pass_floor_due(pass, &core->services[i]);
}

/* ---- a slot --------------------------------------------------------------------------------- */

_Static_assert(BODY_AT + BOOT_SIZE + 8 +
			       STATE_SLOT_SERVICES * (CONFIG_NAME_SIZE + 8 + 3 * 12 + 1 + 8) +
			       CORE_NODES * 16 + REST_AT + STATE_SLOT_SERVICES * 69 +
			       CORE_NODES * 34 + 8 <=
		       STATE_SLOT_SIZE,
	       "a slot holds all that may have to be kept");

void state_slot_encode(const struct state_slot *state_slot, uint8_t slot[STATE_SLOT_SIZE])
{
	struct state_slot written = *state_slot;
	struct pass pass = {.to = slot + BODY_AT, .left = STATE_SLOT_SIZE - BODY_AT};
	uint64_t want = 0;
	uint8_t *rest;

	memset(slot, 0, STATE_SLOT_SIZE);
	for (unsigned i = 0; i < written.core.service_count; i++)
		want |= (uint64_t)written.core.services[i].preferred_was_unfit << i;
	pass_body(&pass, &written);
	rest = pass.to;
	memcpy(slot, magic, sizeof(magic));
	put(slot + VERSION_AT, VERSION, 2);
	put(slot + MORE_AT, state_slot->more, 1);
	put(slot + WANT_AT, want, 1);
	put(slot + SIZE_AT, (uint64_t)(rest - slot - BODY_AT), 4);
	put(slot + SEQUENCE_AT, state_slot->sequence, 8);
	put(slot + CHECKSUM_AT, slot_checksum(slot, (size_t)(rest - slot - BODY_AT)), 4);
	pass.to += REST_AT;
	pass.left -= REST_AT;
	pass_rest(&pass, &written.core);
	put(rest + 4, (uint64_t)(pass.to - rest - REST_AT), 2);
	put(rest, checksum(0, rest + 4, (size_t)(pass.to - rest - 4)), 4);
}

static bool decode_body(const uint8_t *slot, size_t size, struct state_slot *state_slot)
{
	struct pass pass = {.from = slot + BODY_AT, .left = size};
	uint64_t want = get(slot + WANT_AT, 1);

	pass_body(&pass, state_slot);
	for (unsigned i = 0; i < state_slot->core.service_count; i++)
		state_slot->core.services[i].preferred_was_unfit = want >> i & 1;
	return !pass.failed && pass.left == 0 && want >> state_slot->core.service_count == 0;
}

/* If the extension is missing or corrupt, its fields stay zero. */
static void decode_rest(const uint8_t *at, size_t left, struct core_durable *core)
{
	struct pass pass = {.from = at + REST_AT, .left = left < REST_AT ? 0 : get(at + 4, 2)};

	if (pass.left > 0 && pass.left <= left - REST_AT &&
	    get(at, 4) == checksum(0, at + 4, pass.left + REST_AT - 4))
		pass_rest(&pass, core);
}

enum state_slot_result state_slot_decode(const uint8_t slot[STATE_SLOT_SIZE],
					 struct state_slot *state_slot)
{
	size_t size = get(slot + SIZE_AT, 4);

	memset(state_slot, 0, sizeof(*state_slot));
	if (is_zero(slot, STATE_SLOT_SIZE))
		return STATE_SLOT_EMPTY;
	if (memcmp(slot, magic, sizeof(magic)) != 0 || size > STATE_SLOT_SIZE - BODY_AT ||
	    get(slot + CHECKSUM_AT, 4) != slot_checksum(slot, size))
		return STATE_SLOT_BROKEN;
	state_slot->sequence = get(slot + SEQUENCE_AT, 8);
	state_slot->more = (unsigned)get(slot + MORE_AT, 1);
	if (get(slot + VERSION_AT, 2) > VERSION)
		return STATE_SLOT_NEWER;
	if (get(slot + VERSION_AT, 2) == VERSION && decode_body(slot, size, state_slot)) {
		decode_rest(slot + BODY_AT + size, STATE_SLOT_SIZE - BODY_AT - size,
			    &state_slot->core);
		return STATE_SLOT_VALID;
	}
	memset(state_slot, 0, sizeof(*state_slot));
	return STATE_SLOT_BROKEN;
}
