/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "request.h"

#include <inttypes.h>
#include <jansson.h>
#include <stdio.h>
#include <string.h>

#include "journal.h"
#include "text.h"

enum { DRBD_NODES = 32 };

_Static_assert(CONFIG_NAME_SIZE == 64 && DRBD_NODES == 32, "texts below have these numbers");

/* What a value must be, and where it goes. */
static const struct member {
	const char *key;
	enum kind { NAME, TEXT, FLAG, LIMIT, PEER, SEEN } kind;
	size_t place; /* in struct request */
} members[] = {
	{"service", NAME, offsetof(struct request, service)},
	{"node", NAME, offsetof(struct request, node)},
	{"until", NAME, offsetof(struct request, until)},
	{"resource", NAME, offsetof(struct request, resource)},
	{"peer", PEER, offsetof(struct request, peer)},
	{"on", FLAG, offsetof(struct request, on)},
	{"accept_loss", FLAG, offsetof(struct request, accept_loss)},
	{"force", FLAG, offsetof(struct request, force)},
	{"seen", SEEN, offsetof(struct request, seen)},
	{"limit", LIMIT, offsetof(struct request, limit)},
	{"run", TEXT, offsetof(struct request, run)},
};

enum { MEMBERS = sizeof(members) / sizeof(members[0]) };

static const struct verb {
	const char *name;
	enum request_kind kind;
	enum core_verb core_verb;
	const char *must, *may; /* required and optional keys; no key is a substring of another */
} verbs[] = {
	{"status", REQUEST_STATUS, 0, "", "service"},
	{"why", REQUEST_WHY, 0, "", "service"},
	{"history", REQUEST_HISTORY, 0, "", "service limit"},
	{"monitor", REQUEST_MONITOR, 0, "", "service"},
	{"start", REQUEST_ACT, CORE_VERB_START, "service", "node until"},
	{"stop", REQUEST_ACT, CORE_VERB_STOP, "service", ""},
	{"restart", REQUEST_ACT, CORE_VERB_RESTART, "service", "resource force"},
	{"move", REQUEST_ACT, CORE_VERB_MOVE, "service", "node force"},
	{"standby", REQUEST_ACT, CORE_VERB_STANDBY, "node", "force"},
	{"online", REQUEST_ACT, CORE_VERB_ONLINE, "node", ""},
	{"maintenance", REQUEST_ACT, CORE_VERB_MAINTENANCE, "on", "service force"},
	{"cleanup", REQUEST_ACT, CORE_VERB_CLEANUP, "", "service"},
	{"confirm-down", REQUEST_ACT, CORE_VERB_CONFIRM_DOWN, "node", "accept_loss"},
	{"fence", REQUEST_ACT, CORE_VERB_FENCE, "node", "force"},
	{"crash-test", REQUEST_ACT, CORE_VERB_CRASH_TEST, "node", ""},
	{"reload", REQUEST_ACT, CORE_VERB_RELOAD, "", ""},
	{"recover-split-brain", REQUEST_ACT, CORE_VERB_DISCARD, "service node", "seen"},
	{"compare", REQUEST_COMPARE, 0, "", "run"},
	{"drbd-fence-peer", REQUEST_FENCE_PEER, 0, "resource", "peer"},
};

static const char malformed[] = "BAD_REQUEST";

int request_refuse(struct request_error *error, const char *code, const char *format, ...)
{
	error->code = code;
	text_format_arguments(error->text, sizeof(error->text), format);
	/* The text may quote the request, which can have any bytes in it, and may have been cut
	   within a character. */
	text_clean(error->text, sizeof(error->text), error->text, strlen(error->text));
	return -1;
}

/* ---- members -------------------------------------------------------------------------------- */

/* Two numbers of 16 hexadecimal digits, as in LOSSES of control.h. */
static bool take_seen(const json_t *value, struct core_generations *seen)
{
	int end = 0;

	return json_string_length(value) == 33 &&
	       sscanf(json_string_value(value), "%16" SCNx64 ":%16" SCNx64 "%n", &seen->lost,
		      &seen->kept, &end) == 2 &&
	       end == 33;
}

/* Returns NULL, or what the value must be instead. */
static const char *take(const json_t *value, enum kind kind, void *place)
{
	json_int_t number = json_integer_value(value);
	size_t length = json_string_length(value);

	switch (kind) {
	case NAME:
		if (length == 0 || length >= CONFIG_NAME_SIZE)
			return "a name of 1 to 63 bytes";
		memcpy(place, json_string_value(value), length + 1);
		return NULL;
	case TEXT:
		if (length == 0 || length >= sizeof((struct request){0}.run))
			return "a text of 1 to 2047 bytes";
		memcpy(place, json_string_value(value), length + 1);
		return NULL;
	case FLAG:
		*(bool *)place = json_is_true(value);
		return json_is_boolean(value) ? NULL : "true or false";
	case LIMIT:
		if (number > 0 && number < JOURNAL_RECORDS)
			*(unsigned *)place = (unsigned)number;
		return number > 0 ? NULL : "a number of events, 1 or more";
	case PEER:
		*(int *)place = (int)number;
		return json_is_integer(value) && number >= 0 && number < DRBD_NODES
			       ? NULL
			       : "a DRBD node id, 0 to 31";
	case SEEN:
		return take_seen(value, place)
			       ? NULL
			       : "the value returned by the same request without it";
	}
	return NULL;
}

/* A member that is null counts as absent. */
static int read_members(const json_t *json, const struct verb *verb, struct request *request,
			struct request_error *error)
{
	for (unsigned i = 0; i < MEMBERS; i++) {
		const char *key = members[i].key, *wanted;
		const json_t *value = json_object_get(json, key);
		bool given = value && !json_is_null(value);

		if (given && !strstr(verb->must, key) && !strstr(verb->may, key))
			return request_refuse(error, malformed, "%s takes no \"%s\"", verb->name,
					      key);
		if (!given && strstr(verb->must, key))
			return request_refuse(error, malformed, "%s needs \"%s\"", verb->name, key);
		wanted = given ? take(value, members[i].kind, (char *)request + members[i].place)
			       : NULL;
		if (wanted)
			return request_refuse(error, malformed, "\"%s\" must be %s", key, wanted);
	}
	return 0;
}

/* A request with an unknown member is refused: ignoring it might change its meaning. */
static int refuse_others(json_t *json, struct request_error *error)
{
	const char *key;
	json_t *value;

	json_object_foreach(json, key, value) {
		bool known = strcmp(key, "verb") == 0;

		for (unsigned i = 0; i < MEMBERS; i++)
			known = known || strcmp(key, members[i].key) == 0;
		if (!known)
			return request_refuse(error, malformed, "unknown key \"%.64s\"", key);
	}
	return 0;
}

/* ---- the request ---------------------------------------------------------------------------- */

static const struct verb *find_verb(const json_t *json, struct request_error *error)
{
	const char *name = json_string_value(json_object_get(json, "verb"));

	if (!name) {
		request_refuse(error, malformed, "a request must have a \"verb\"");
		return NULL;
	}
	for (unsigned i = 0; i < sizeof(verbs) / sizeof(verbs[0]); i++)
		if (strcmp(name, verbs[i].name) == 0)
			return &verbs[i];
	request_refuse(error, "UNKNOWN_VERB", "unknown verb \"%.64s\"", name);
	return NULL;
}

static int read_request(json_t *json, struct request *request, struct request_error *error)
{
	const struct verb *verb;

	if (!json_is_object(json))
		return request_refuse(error, malformed, "a request must be one JSON object");
	verb = find_verb(json, error);
	if (!verb || refuse_others(json, error) != 0)
		return -1;
	request->kind = verb->kind;
	request->verb = verb->name;
	request->core_verb = verb->core_verb;
	request->limit = JOURNAL_RECORDS;
	request->peer = CORE_NONE;
	if (read_members(json, verb, request, error) != 0)
		return -1;
	if (strstr(verb->may, "until") && request->node[0] && !request->until[0])
		return request_refuse(error, malformed, "start takes \"node\" only with \"until\"");
	if (strstr(verb->may, "seen") && !json_is_string(json_object_get(json, "seen"))) {
		request->kind = REQUEST_MAY_DISCARD;
		request->core_verb = CORE_VERB_MAY_DISCARD;
	}
	return 0;
}

int request_parse(const char *line, size_t size, struct request *request,
		  struct request_error *error)
{
	json_error_t json_error;
	json_auto_t *json = json_loadb(line, size, JSON_REJECT_DUPLICATES, &json_error);

	memset(request, 0, sizeof(*request));
	if (!json)
		return request_refuse(error, malformed, "not JSON: %.200s", json_error.text);
	return read_request(json, request, error);
}

void request_describe(const struct request *request, char *text, size_t size)
{
	const char *before_node = request->core_verb == CORE_VERB_DISCARD ? " --discard "
				  : request->until[0]			  ? " --on "
									  : " ";

	snprintf(text, size, "%s%s%s%s%s%s%s%s%s%s%s%s", request->verb,
		 request->core_verb != CORE_VERB_MAINTENANCE || request->kind != REQUEST_ACT ? ""
		 : request->on								     ? " on"
			       : " off",
		 request->service[0] ? " " : "", request->service, request->resource[0] ? " " : "",
		 request->resource, request->until[0] ? " --until " : "", request->until,
		 request->node[0] ? before_node : "", request->node,
		 request->accept_loss ? " --accept-loss" : "", request->force ? " --force" : "");
}

const char *request_verb_name(enum core_verb verb)
{
	for (unsigned i = 0; i < sizeof(verbs) / sizeof(verbs[0]); i++)
		if (verbs[i].kind == REQUEST_ACT && verbs[i].core_verb == verb)
			return verbs[i].name;
	return "unknown";
}
