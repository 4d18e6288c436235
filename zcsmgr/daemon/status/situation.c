/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "situation.h"

#include <stdio.h>
#include <string.h>

#include "field.h"
#include "names.h"
#include "text.h"

const char *situation_node_name(const struct core_settings *settings, uint32_t nodeid)
{
	for (unsigned i = 0; settings && i < settings->node_count; i++)
		if (settings->nodes[i].nodeid == nodeid)
			return settings->nodes[i].name;
	return NULL;
}

int situation_seen(const struct core_status *status, uint32_t nodeid)
{
	for (unsigned i = 0; i < status->node_count; i++)
		if (status->nodes[i].nodeid == nodeid &&
		    (status->nodes[i].self || status->nodes[i].present))
			return (int)i;
	return CORE_NONE;
}

const char *situation_phase_name(enum core_phase phase)
{
	static const char *const names[] = {"unknown", "stopped", "starting", "active", "stopping"};

	return names[phase];
}

static const char *node_name(void *settings, uint32_t nodeid)
{
	return situation_node_name(settings, nodeid);
}

struct reason situation_reason(enum reason_code code, int service, uint32_t nodeid)
{
	return (struct reason){
		.code = code, .service = service, .resource = CORE_NONE, .node = nodeid};
}

void situation_sentence(const struct situation *situation, const struct reason *reason, char *text,
			size_t size)
{
	names_reason(text, size, reason, situation->config, node_name,
		     (void *)(uintptr_t)situation->settings);
}

json_t *situation_text(const char *text)
{
	char clean[1024];

	text_clean(clean, sizeof(clean), text, strlen(text));
	return json_string(clean);
}

json_t *situation_statement(const struct situation *situation, const struct reason *reason,
			    const char *more, ...)
{
	const struct service_config *service =
		reason->service == CORE_NONE ? NULL : &situation->config->services[reason->service];
	struct reason shown = *reason;
	char text[NAMES_TEXT_SIZE];
	enum reason_level level = names_reason_level(reason->code);
	size_t used;

	if (reason->service == CORE_NONE && level < REASON_NOTICE)
		level = REASON_NOTICE; /* a cluster-wide line is shown only in attention */
	if (situation->steady)
		shown.number = 0;
	names_reason_part(text, sizeof(text), NAMES_SENTENCE, &shown, situation->config, node_name,
			  (void *)(uintptr_t)situation->settings);
	used = strlen(text);
	text_format_arguments(text + used, sizeof(text) - used, more);
	return json_pack(
		"{s:s, s:s, s:o, s:s*, s:s*, s:s*, s:o*}", "code", names_reason_code(reason->code),
		"level", names_level(level), "text", situation_text(text), "service",
		service ? service->name : NULL, "resource",
		service && reason->resource >= 0 ? service->resources[reason->resource].name : NULL,
		"about", situation_node_name(situation->settings, reason->node), "number",
		shown.number ? json_integer((json_int_t)shown.number) : NULL);
}

json_t *situation_advise(json_t *line, const char *advice)
{
	const char *before = field_text(line, "advice");

	if (!*advice)
		return line;
	json_object_set_new(line, "text", json_sprintf("%s. %s", field_text(line, "text"), advice));
	json_object_set_new(line, "advice",
			    json_sprintf("%s%s%s", before, *before ? ". " : "", advice));
	return line;
}

json_t *situation_line(const struct situation *situation, const struct reason *reason)
{
	char advice[NAMES_TEXT_SIZE];

	names_reason_part(advice, sizeof(advice), NAMES_ADVICE, reason, situation->config,
			  node_name, (void *)(uintptr_t)situation->settings);
	text_clean(advice, sizeof(advice), advice, strlen(advice));
	return situation_advise(situation_statement(situation, reason, "%s", ""), advice);
}
