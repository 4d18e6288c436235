/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "records.h"

#include <stdio.h>

void records_note_entry(const struct context *context, const struct journal_entry *entry)
{
	context->log(context->daemon, entry);
}

void records_note(const struct context *context, enum reason_level level, const char *code,
		  const char *service, const char *text, const char *detail)
{
	struct journal_entry entry = {
		.level = level, .code = code, .service = service, .text = text, .detail = detail};

	records_note_entry(context, &entry);
}

static void name_objects(const struct context *context, const struct reason *reason,
			 struct journal_entry *entry)
{
	const struct service_config *service;

	if (reason->node != 0)
		entry->about = situation_node_name(&context->settings, reason->node);
	if (reason->service < 0 || (unsigned)reason->service >= context->config->service_count)
		return;
	service = &context->config->services[reason->service];
	entry->service = service->name;
	if (reason->resource >= 0 && (unsigned)reason->resource < service->resource_count)
		entry->resource = service->resources[reason->resource].name;
}

void records_note_reason(const struct context *context, const struct reason *reason,
			 const char *detail)
{
	struct situation situation = {.config = context->config, .settings = &context->settings};
	char text[512];
	struct journal_entry entry = {
		.level = names_reason_level(reason->code),
		.code = names_reason_code(reason->code),
		.number = reason->number,
		.text = text,
		.detail = detail,
	};

	situation_sentence(&situation, reason, text, sizeof(text));
	name_objects(context, reason, &entry);
	records_note_entry(context, &entry);
}

void records_reply(const struct context *context, const struct core_reply *reply)
{
	struct journal_entry entry = {.level = REASON_INFO, .code = "ANSWERED"};
	struct situation situation = {.config = context->config, .settings = &context->settings};
	char sentence[512], text[640];

	situation_sentence(&situation, &reply->reason, sentence, sizeof(sentence));
	console_reply(context->console, reply->request, reply->result,
		      names_reason_code(reply->reason.code), sentence);
	if (reply->result == CORE_DONE)
		snprintf(text, sizeof(text), "command completed");
	else
		snprintf(text, sizeof(text), "command %s: %s",
			 reply->result == CORE_REFUSED ? "refused" : "failed", sentence);
	entry.text = text;
	name_objects(context, &reply->reason, &entry);
	records_note_entry(context, &entry);
}
