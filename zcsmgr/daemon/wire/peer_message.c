/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "peer_message.h"

#include <string.h>

#include "field.h"

enum { MARK_SIZE = 4, STATUS_SIZE = 16 * 1024, FIELDS = 4 };

struct wire_field {
	const char *key;
	enum { WIRE_BOOL, WIRE_NUMBER, WIRE_TEXT, WIRE_JSON } type;
	size_t offset; /* in struct peer_message */
	bool only_if_true;
};

/* clang-format off */
#define FIELD(name, member) \
	.key = (name), .offset = offsetof(struct peer_message, member), \
	.type = _Generic(((struct peer_message *)0)->member, bool: WIRE_BOOL, \
			 uint64_t: WIRE_NUMBER, const char *: WIRE_TEXT, json_t *: WIRE_JSON)

static const struct wire_format {
	const char *mark;
	const char *keys[2];  /* that identify the kind */
	const char *constant; /* the JSON to which the fields are added */
	struct wire_field fields[FIELDS];
} formats[PEER_UNKNOWN] = {
	[PEER_CHECK_REQUEST] = {"ZCSH", {"ask"}, "{\"ask\":\"host\"}",
		{{FIELD("client", check.for_client), .only_if_true = true}}},
	[PEER_RESTART] = {"ZCSH", {"restart"}, .constant = "{\"restart\":true}"},
	[PEER_ALERT_RESULT] = {"ZCSH", {"alert", "delivered"}, "{}",
		{{FIELD("alert", alert.call)}, {FIELD("delivered", alert.delivered)}}},
	[PEER_ALERT_CLAIM] = {"ZCSH", {"alert"}, "{}",
		{{FIELD("alert", alert.call)}, {FIELD("keys", alert.keys)},
		 {FIELD("retry", alert.retry)}}},
	/* Version 0.2.0 accepts addresses only in a message with "unreached". */
	[PEER_ADDRESSES] = {"ZCSH", {"unreached", "gateway"}, "{\"unreached\":false}",
		{{FIELD("gateway", addresses.gateway)}, {FIELD("ipv4", addresses.ipv4)},
		 {FIELD("link_local", addresses.link_local)},
		 {FIELD("reply", addresses.wants_reply)}}},
	[PEER_VIP_REACH] = {"ZCSH", {"unreached"}, "{}",
		{{FIELD("unreached", vip.unreachable)}, {FIELD("service", vip.service)},
		 {FIELD("resource", vip.resource)}}},
	[PEER_CHECK_RESULT] = {"ZCSH", {"tell"}, "{}", {{FIELD("tell", check.host)}}},
	[PEER_RUN_RESULT] = {"ZCSH", {"run"}, "{}", {{FIELD("run", run)}}},
	[PEER_OBSTACLE] = {"ZCSH", {"obstacle"}, "{}",
		{{FIELD("obstacle", obstacle.text)}, {FIELD("service", obstacle.service)}}},
	[PEER_MACS] = {"ZCSH", {"macs"}, "{}", {{FIELD("macs", macs)}}},
	/* [COMPLAINT, ..., {"report": REPORT}]. Version 0.1.0 skips the last element. */
	[PEER_STATUS] = {.mark = "ZCST"},
};
/* clang-format on */

/* ---- older daemons -------------------------------------------------------------------------- */

/* Up to version 0.5.0, a complaint has these words in its text instead of "cannot_start". */
#define CANNOT_START_WORDS "the next start would fail"

static bool has_words(const json_t *complaint)
{
	return strstr(field_text(complaint, "text"), CANNOT_START_WORDS) != NULL;
}

static void add_flag(json_t *complaint)
{
	if (!json_object_get(complaint, "cannot_start") && has_words(complaint))
		json_object_set_new(complaint, "cannot_start", json_true());
}

/* Returns a new array. */
static json_t *with_words(const json_t *complaints)
{
	json_t *copy = json_deep_copy(complaints);

	json_each(one, copy) {
		if (field_true(one, "cannot_start") && !has_words(one))
			json_object_set_new(
				one, "text",
				json_sprintf("%s; " CANNOT_START_WORDS, field_text(one, "text")));
	}
	return copy;
}

/* ---- encoding ------------------------------------------------------------------------------- */

static int encode_field(json_t *json, const struct wire_field *field, const void *member)
{
	json_t *value = NULL;

	if (field->only_if_true && !*(const bool *)member)
		return 0;
	if (field->type == WIRE_BOOL)
		value = json_boolean(*(const bool *)member);
	else if (field->type == WIRE_NUMBER)
		value = json_integer(*(const int64_t *)member);
	else if (field->type == WIRE_TEXT)
		value = json_string(*(const char *const *)member);
	else
		value = json_incref(*(json_t *const *)member);
	return json_object_set_new(json, field->key, value);
}

size_t peer_message_encode(const struct peer_message *message, char bytes[CLUSTER_MESSAGE_SIZE])
{
	const struct wire_format *format = &formats[message->kind];
	const struct wire_field *fields = format->fields;
	size_t limit = CLUSTER_MESSAGE_SIZE - MARK_SIZE, size;
	json_auto_t *json = NULL;

	if (message->kind == PEER_STATUS) {
		limit = STATUS_SIZE - MARK_SIZE;
		json = with_words(message->status.complaints);
		json_array_append_new(json, json_pack("{s:O}", "report", message->status.report));
	} else {
		json = json_loads(format->constant, 0, NULL);
	}
	for (unsigned i = 0; i < FIELDS && fields[i].key; i++)
		if (encode_field(json, &fields[i], (const char *)message + fields[i].offset) != 0)
			return 0;
	memcpy(bytes, format->mark, MARK_SIZE);
	size = json_dumpb(json, bytes + MARK_SIZE, limit, JSON_COMPACT);
	return size == 0 || size > limit ? 0 : MARK_SIZE + size;
}

int peer_message_send(struct cluster *cluster, const struct peer_message *message)
{
	char bytes[CLUSTER_MESSAGE_SIZE];
	size_t size = peer_message_encode(message, bytes);

	return size != 0 && cluster_send(cluster, bytes, size) == 0 ? 0 : -1;
}

/* ---- decoding ------------------------------------------------------------------------------- */

static void decode_field(const json_t *json, const struct wire_field *field, void *member)
{
	json_t *value = json_object_get(json, field->key);

	if (field->type == WIRE_BOOL)
		*(bool *)member = json_is_true(value);
	else if (field->type == WIRE_NUMBER)
		*(uint64_t *)member = (uint64_t)json_integer_value(value);
	else if (field->type == WIRE_TEXT)
		*(const char **)member = field_text(json, field->key);
	else
		*(json_t **)member = value;
}

/* A malformed status is an empty one. */
static void decode_status(struct peer_message *message)
{
	json_auto_t *json = message->storage, *complaints = json_array();
	json_t *last = json_array_get(json, json_array_size(json) - 1);

	for (size_t i = 0; i < json_array_size(json) && i < PEER_COMPLAINTS; i++) {
		json_t *line = json_array_get(json, i);

		add_flag(line);
		if (*field_text(line, "service") && *field_text(line, "level") &&
		    *field_text(line, "text"))
			json_array_append(complaints, line);
	}
	message->storage = json_pack("[O, O?]", complaints, last);
	if (message->storage)
		message->status = (struct peer_status){complaints, json_object_get(last, "report")};
}

static bool has_keys(const json_t *json, const char *const keys[2])
{
	return (!keys[0] || json_object_get(json, keys[0])) &&
	       (!keys[1] || json_object_get(json, keys[1]));
}

bool peer_message_decode(const void *bytes, size_t size, struct peer_message *message)
{
	bool marked = false;

	memset(message, 0, sizeof(*message));
	for (; message->kind < PEER_UNKNOWN; message->kind++) {
		const struct wire_format *format = &formats[message->kind];

		if (size < MARK_SIZE || memcmp(bytes, format->mark, MARK_SIZE) != 0)
			continue;
		if (!marked)
			message->storage = json_loadb((const char *)bytes + MARK_SIZE,
						      size - MARK_SIZE, 0, NULL);
		marked = true;
		if (!has_keys(message->storage, format->keys))
			continue;
		for (unsigned i = 0; i < FIELDS && format->fields[i].key; i++)
			decode_field(message->storage, &format->fields[i],
				     (char *)message + format->fields[i].offset);
		break;
	}
	if (message->kind == PEER_STATUS)
		decode_status(message);
	return marked;
}
