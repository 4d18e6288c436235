/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "names.h"

#include <string.h>

#include "text.h"

static const char *pick(const char *const *names, size_t count, unsigned value)
{
	return value < count && names[value] ? names[value] : "?";
}

#define PICK(names, value) pick(names, sizeof(names) / sizeof((names)[0]), (unsigned)(value))

const char *names_operation(enum operation operation)
{
	static const char *const names[] = {
		[OPERATION_PROBE] = "probe",	     [OPERATION_START] = "start",
		[OPERATION_STOP] = "stop",	     [OPERATION_DETECT] = "detect",
		[OPERATION_OUTDATE] = "outdate",     [OPERATION_RESUME] = "resume",
		[OPERATION_DISCARD] = "discard",     [OPERATION_RECONNECT] = "reconnect",
		[OPERATION_HOLD] = "hold",	     [OPERATION_DISCONNECT] = "disconnect",
		[OPERATION_CONNECT] = "connect",     [OPERATION_INVALIDATE] = "invalidate",
		[OPERATION_PREFLIGHT] = "preflight",
	};

	return PICK(names, operation);
}

const char *names_outcome(enum outcome outcome)
{
	static const char *const names[] = {
		[OUTCOME_OK] = "ok",	       [OUTCOME_UP] = "up",
		[OUTCOME_DOWN] = "down",       [OUTCOME_PARTIAL] = "partial",
		[OUTCOME_FOREIGN] = "foreign", [OUTCOME_FAILED] = "failed",
		[OUTCOME_BUSY] = "busy",       [OUTCOME_TIMEOUT] = "timeout",
		[OUTCOME_STUCK] = "stuck",     [OUTCOME_POSTPONED] = "postponed",
	};

	return PICK(names, outcome);
}

const char *names_verdict(enum verdict verdict)
{
	static const char *const names[] = {
		[VERDICT_OK] = "ok",	       [VERDICT_FAILED] = "failed",
		[VERDICT_TIMEOUT] = "timeout", [VERDICT_GONE] = "gone",
		[VERDICT_STOPPED] = "stopped",
	};

	return PICK(names, verdict);
}

const char *names_role(enum storage_role role)
{
	static const char *const names[] = {
		[STORAGE_ROLE_UNKNOWN] = "Unknown",
		[STORAGE_SECONDARY] = "Secondary",
		[STORAGE_PRIMARY] = "Primary",
	};

	return PICK(names, role);
}

const char *names_disk(enum storage_disk disk)
{
	static const char *const names[] = {
		[STORAGE_DISK_UNKNOWN] = "DUnknown",	 [STORAGE_DISKLESS] = "Diskless",
		[STORAGE_INCONSISTENT] = "Inconsistent", [STORAGE_OUTDATED] = "Outdated",
		[STORAGE_CONSISTENT] = "Consistent",	 [STORAGE_UPTODATE] = "UpToDate",
	};

	return PICK(names, disk);
}

const char *names_link(enum storage_link link)
{
	static const char *const names[] = {
		[STORAGE_LINK_UNKNOWN] = "Unknown",
		[STORAGE_STANDALONE] = "StandAlone",
		[STORAGE_CONNECTING] = "Connecting",
		[STORAGE_CONNECTED] = "Connected",
	};

	return PICK(names, link);
}

struct entry {
	const char *code;
	enum reason_level level;
	const char *sentence, *advice;
};

static const struct entry entries[] = {
#define REASON(code, level, sentence, advice) {#code, REASON_##level, sentence, advice},
	REASONS
#undef REASON
};

const char *names_reason_code(enum reason_code code)
{
	return code < REASON_COUNT ? entries[code].code : "?";
}

enum reason_level names_reason_level(enum reason_code code)
{
	return code < REASON_COUNT ? entries[code].level : REASON_ERROR;
}

const char *names_level(enum reason_level level)
{
	static const char *const names[] = {
		[REASON_INFO] = "info",
		[REASON_NOTICE] = "notice",
		[REASON_WARNING] = "warning",
		[REASON_ERROR] = "error",
	};

	return PICK(names, level);
}

int names_find_level(const char *name)
{
	for (int level = REASON_ERROR; level >= REASON_INFO; level--)
		if (strcmp(names_level((enum reason_level)level), name) == 0)
			return level;
	return -1;
}

/* ---- sentences ------------------------------------------------------------------------------ */

static void append_node(char *text, size_t size, uint32_t nodeid, const char *nobody,
			names_node_fn *node, void *data)
{
	const char *name = nodeid && node ? node(data, nodeid) : NULL;

	if (name)
		text_append(text, size, "%s", name);
	else if (nodeid)
		text_append(text, size, "node %u", nodeid);
	else
		text_append(text, size, "%s", nobody);
}

static const struct service_config *service_of(const struct reason *reason,
					       const struct config *config)
{
	if (!config || reason->service < 0 || (unsigned)reason->service >= config->service_count)
		return NULL;
	return &config->services[reason->service];
}

static const char *resource_of(const struct reason *reason, const struct config *config)
{
	const struct service_config *service = service_of(reason, config);

	if (!service || reason->resource < 0 ||
	    (unsigned)reason->resource >= service->resource_count)
		return "(unknown)";
	return service->resources[reason->resource].name;
}

static const char *unit_of(const struct reason *reason, const struct config *config)
{
	const struct service_config *service = service_of(reason, config);

	if (!service || reason->number == 0 || reason->number > service->needs_count)
		return "(unknown)";
	return service->needs[reason->number - 1];
}

const char *names_fence_peer(uint64_t code)
{
	static const char *const meanings[] = {
		[3] = "peer's disk is inconsistent",
		[4] = "peer's disk is outdated",
		[5] = "peer is down",
		[6] = "peer is Primary",
		[7] = "peer was fenced",
	};

	return code >= 3 && code <= 7 ? meanings[code]
				      : "peer's state is unknown; harmless if DRBD has reconnected";
}

static void append_placeholder(char *text, size_t size, const char *name, size_t length,
			       const struct reason *reason, const struct config *config,
			       names_node_fn *node, void *data)
{
	const struct service_config *service = service_of(reason, config);

	if (length == 7 && memcmp(name, "service", 7) == 0)
		text_append(text, size, "%s", service ? service->name : "every service");
	else if (length == 4 && memcmp(name, "node", 4) == 0)
		append_node(text, size, reason->node, "the peer", node, data);
	else if (length == 5 && memcmp(name, "other", 5) == 0)
		append_node(text, size, reason->other, "the peer", node, data);
	else if (length == 6 && memcmp(name, "absent", 6) == 0)
		append_node(text, size, reason->other, "NODE", node, data);
	else if (length == 8 && memcmp(name, "resource", 8) == 0)
		text_append(text, size, "%s", resource_of(reason, config));
	else if (length == 4 && memcmp(name, "unit", 4) == 0)
		text_append(text, size, "%s", unit_of(reason, config));
	else if (length == 7 && memcmp(name, "meaning", 7) == 0)
		text_append(text, size, "%s", names_fence_peer(reason->number));
	else if (length == 1 && name[0] == 'n')
		text_append(text, size, "%llu", (unsigned long long)reason->number);
	else if (length == 1 && name[0] == 's')
		text_append(text, size, reason->number < 10000 ? "%.1f" : "%.0f",
			    (double)reason->number / 1000);
	else
		text_append(text, size, "?");
}

void names_reason_part(char *text, size_t size, enum names_part part, const struct reason *reason,
		       const struct config *config, names_node_fn *node, void *data)
{
	static const struct entry unknown = {.sentence = "?", .advice = ""};
	const struct entry *entry = reason->code < REASON_COUNT ? &entries[reason->code] : &unknown;
	const char *at = part == NAMES_ADVICE ? entry->advice : entry->sentence;

	text[0] = '\0';
	while (*at) {
		const char *end = *at == '{' ? strchr(at, '}') : NULL;
		int plain = 1 + (int)strcspn(at + 1, "[]{");

		if (*at == '[' && reason->number == 0) {
			at = strchr(at, ']') + 1;
		} else if (*at == '[' || *at == ']') {
			at++;
		} else if (end) {
			append_placeholder(text, size, at + 1, (size_t)(end - at - 1), reason,
					   config, node, data);
			at = end + 1;
		} else {
			text_append(text, size, "%.*s", plain, at);
			at += plain;
		}
	}
}

void names_reason(char *text, size_t size, const struct reason *reason, const struct config *config,
		  names_node_fn *node, void *data)
{
	char advice[NAMES_TEXT_SIZE];

	names_reason_part(text, size, NAMES_SENTENCE, reason, config, node, data);
	names_reason_part(advice, sizeof(advice), NAMES_ADVICE, reason, config, node, data);
	if (*advice)
		text_append(text, size, ". %s", advice);
}

const char *names_without_service(const char *text, const char *service)
{
	size_t length = strlen(service);

	if (length == 0 || strncmp(text, service, length) != 0 ||
	    strncmp(text + length, ": ", 2) != 0)
		return text;
	return text + length + 2;
}
