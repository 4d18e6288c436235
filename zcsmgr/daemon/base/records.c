/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Turns the core's decisions into events, for the event log and for waiting clients. */
#include "records.h"

#include <stdio.h>

#include "daemon.h"
#include "names.h"
#include "unfinished_fencing.h"

void records_note_entry(struct daemon *daemon, const struct journal_entry *entry)
{
	struct journal_entry weighed = *entry;
	const json_t *record;

	weighed.level = problems_weigh(daemon, entry->code, entry->level);
	record = journal_add(daemon->journal, &weighed);
	if (record && daemon->console)
		console_record(daemon->console, entry->service, record);
	alerts_note(daemon, weighed.level);
}

void records_note(struct daemon *daemon, enum reason_level level, const char *code,
		  const char *service, const char *text, const char *detail)
{
	struct journal_entry entry = {
		.level = level, .code = code, .service = service, .text = text, .detail = detail};

	records_note_entry(daemon, &entry);
}

static bool is_about_fencing(enum reason_code code)
{
	return code == REASON_FENCED || code == REASON_FENCE_FAILED || code == REASON_POWERED_ON ||
	       code == REASON_POWER_ON_FAILED;
}

/* The message of the driver or fence agent, if the event concerns its resource or node. */
static const char *detail_of(const struct daemon *daemon, const struct reason *reason)
{
	const struct occasion *occasion = &daemon->occasion;

	if (occasion->fenced != 0)
		return is_about_fencing(reason->code) && reason->node == occasion->fenced
			       ? occasion->text
			       : NULL;
	if (reason->resource == CORE_NONE || reason->code == REASON_STARTING ||
	    reason->code == REASON_STOPPING)
		return NULL;
	return reason->service == occasion->service && reason->resource == occasion->resource
		       ? occasion->text
		       : NULL;
}

static void name_objects(const struct daemon *daemon, const struct reason *reason,
			 struct journal_entry *entry)
{
	const struct service_config *service;

	if (reason->node != 0)
		entry->about = situation_node_name(&daemon->settings, reason->node);
	if (reason->service < 0 || (unsigned)reason->service >= daemon->config->service_count)
		return;
	service = &daemon->config->services[reason->service];
	entry->service = service->name;
	if (reason->resource >= 0 && (unsigned)reason->resource < service->resource_count)
		entry->resource = service->resources[reason->resource].name;
}

void records_note_reason(struct daemon *daemon, const struct reason *reason, const char *detail)
{
	struct situation situation;
	char text[512];
	struct journal_entry entry = {
		.level = names_reason_level(reason->code),
		.code = names_reason_code(reason->code),
		.number = reason->number,
		.text = text,
		.detail = detail,
	};

	daemon_situation(daemon, &situation);
	situation_sentence(&situation, reason, text, sizeof(text));
	name_objects(daemon, reason, &entry);
	records_note_entry(daemon, &entry);
}

void records_add(struct daemon *daemon, const struct reason *reason)
{
	struct reason logged = *reason;

	/* The outage began when the node fell silent, not when Corosync gave it up. */
	if (reason->code == REASON_NODE_LOST) {
		logged.number = membership_silence_ms(daemon, reason->node);
		outages_node_lost(daemon, logged.number);
	}
	records_note_reason(daemon, &logged, detail_of(daemon, reason));
	unfinished_fencing_note(daemon, reason);
	/* The service may have been upgraded, which can put its default settings back. */
	if (reason->code == REASON_ACTIVE || reason->code == REASON_MAINTENANCE_OFF)
		comparison_soon(daemon);
}

void records_reply(struct daemon *daemon, const struct core_reply *reply)
{
	struct journal_entry entry = {.level = REASON_INFO, .code = "ANSWERED"};
	struct situation situation;
	char sentence[512], text[640];

	daemon_situation(daemon, &situation);
	situation_sentence(&situation, &reply->reason, sentence, sizeof(sentence));
	console_reply(daemon->console, reply->request, reply->result,
		      names_reason_code(reply->reason.code), sentence);
	if (reply->result == CORE_DONE)
		snprintf(text, sizeof(text), "command completed");
	else
		snprintf(text, sizeof(text), "command %s: %s",
			 reply->result == CORE_REFUSED ? "refused" : "failed", sentence);
	entry.text = text;
	name_objects(daemon, &reply->reason, &entry);
	records_note_entry(daemon, &entry);
}
