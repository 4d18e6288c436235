/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "outages.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "clocks.h"
#include "field.h"
#include "records.h"
#include "users.h"

enum {
	/* An open outage is logged again after so many events, so that it stays in memory. */
	REPEAT_EVENTS = JOURNAL_RECORDS / 4,
	/* Writes hang from the death of the peer until DRBD notices it. With DRBD's default
	   ping-int and ping-timeout, that takes at most this long. */
	DRBD_NOTICES_MS = 11 * 1000,
	/* A node needs up to this long to notice that the gateway has gone or is back. So when a
	   router restarts, the nodes may disagree for this long without any fault of an uplink. */
	GATEWAY_NOTICED_MS = 5 * 1000,
};

static const struct {
	const char *code, *text;
} events[] = {
	[OUTAGE_POSSIBLE] = {.code = "OUTAGE_POSSIBLE", .text = "not known to be served for"},
	[OUTAGE_DOWN] = {.code = "OUTAGE", .text = "not served for"},
	[OUTAGE_STOPPED] = {.code = "OUTAGE_STOPPED",
			    .text = "stopped by the operator; not served for"},
	[OUTAGE_ENDED] = {.code = "OUTAGE_ENDED", .text = "served again after"},
	[OUTAGE_WITHDRAWN] = {.code = "OUTAGE_WITHDRAWN",
			      .text = "was active while out of contact for"},
};

static const char *const bounds[] = {
	[OUTAGE_EXACT] = "", [OUTAGE_AT_LEAST] = "at least", [OUTAGE_AT_MOST] = "at most"};

/* ---- the event log -------------------------------------------------------------------------- */

static void log_event(const struct context *context, struct outage *outage, const char *service,
		      enum outage_event event)
{
	int64_t length_ms = MAX((int64_t)monotonic_ms() - outage->began_ms, 0);
	const char *bound = bounds[outage->bound];
	char text[CONFIG_NAME_SIZE + 128];
	const struct journal_entry entry = {
		.level = REASON_INFO,
		.code = events[event].code,
		.service = service,
		.about = situation_node_name(&context->settings, outage->node),
		.bound = bound,
		.number = (uint64_t)length_ms,
		.text = text,
	};

	snprintf(text, sizeof(text), "%s: %s %s%s%.1f s", service, events[event].text, bound,
		 *bound ? " " : "", (double)length_ms / 1000);
	outage->event = event;
	outage->open = event < OUTAGE_ENDED;
	outage->logged_bound = outage->bound;
	outage->position = journal_count(context->journal);
	records_note_entry(context, &entry);
}

static uint32_t nodeid_of(const struct core_settings *settings, const char *name)
{
	for (unsigned i = 0; i < settings->node_count; i++)
		if (strcmp(settings->nodes[i].name, name) == 0)
			return settings->nodes[i].nodeid;
	return 0;
}

/* Another node may have served while no daemon ran here, so the length becomes an upper bound. If
   it was a lower bound, it is neither, and the count starts again. */
static void resume(const struct context *context, struct outage *outage, const json_t *record,
		   enum outage_event event)
{
	double ago_s = MAX(wall_time() - field_number(record, "time"), 0);

	outage->event = event;
	outage->open = true;
	outage->node = nodeid_of(&context->settings, field_text(record, "about"));
	if (field_is(record, "bound", bounds[OUTAGE_AT_LEAST]))
		return;
	outage->began_ms -= (int64_t)(ago_s * 1000 + field_number(record, "number"));
	outage->bound = OUTAGE_AT_MOST;
}

/* Takes up the outage that an earlier daemon has left open, if any. */
static void recall(const struct context *context, struct outage *outage, const json_t *records,
		   const char *service)
{
	*outage = (struct outage){
		.followed = true,
		.counting = true,
		.unseen = true,
		.bound = OUTAGE_AT_LEAST,
		.began_ms = (int64_t)monotonic_ms(),
	};
	for (size_t i = json_array_size(records); i-- > 0;) {
		const json_t *record = json_array_get(records, i);

		if (!field_is(record, "service", service))
			continue;
		for (enum outage_event event = 0; event <= OUTAGE_WITHDRAWN; event++) {
			if (!field_is(record, "code", events[event].code))
				continue;
			if (event < OUTAGE_ENDED)
				resume(context, outage, record, event);
			return;
		}
	}
}

/* ---- the beginning and the end -------------------------------------------------------------- */

/* How long writes had been hanging when DRBD suspended them. */
static uint64_t hanging_ms(const struct outages *outages, const struct core_status *status,
			   uint64_t now_ms)
{
	uint64_t lost_ms = outages->lost_heard_ms;
	uint64_t silence_ms = lost_ms != 0 && lost_ms < now_ms ? now_ms - lost_ms : 0;

	for (unsigned i = 0; i < status->node_count; i++)
		if (status->nodes[i].quiet)
			silence_ms =
				membership_silence_ms(outages->membership, status->nodes[i].nodeid);
	return silence_ms <= DRBD_NOTICES_MS ? silence_ms : 0;
}

static void begin_counting(const struct outages *outages, struct outage *outage,
			   const struct core_status *status, enum users_evidence evidence)
{
	uint64_t now_ms = monotonic_ms(), ago_ms = 0;

	if (evidence == EVIDENCE_FROZEN)
		ago_ms = hanging_ms(outages, status, now_ms);
	else if (evidence >= EVIDENCE_NONE && outage->node != outages->context->settings.nodeid)
		ago_ms = membership_silence_ms(outages->membership, outage->node);
	outage->counting = true;
	outage->bound = OUTAGE_EXACT;
	outage->began_ms = MAX((int64_t)now_ms - (int64_t)ago_ms, outage->ended_ms);
}

static void widen(struct outage *outage)
{
	if (outage->bound == OUTAGE_EXACT)
		outage->bound = OUTAGE_AT_MOST;
}

static void note_served(const struct context *context, struct outage *outage, const char *service,
			uint32_t holder)
{
	bool never_left =
		outage->event == OUTAGE_POSSIBLE && (outage->node == 0 || outage->node == holder);

	outage->node = holder;
	if (!outage->open)
		return;
	/* It ended while this node could not see the service. */
	if (outage->unseen && !never_left)
		widen(outage);
	log_event(context, outage, service, never_left ? OUTAGE_WITHDRAWN : OUTAGE_ENDED);
	outage->ended_ms = (int64_t)monotonic_ms();
	outage->counting = false;
}

static void note_not_served(const struct context *context, struct outage *outage,
			    const char *service, enum outage_event event)
{
	bool stale = outage->bound != outage->logged_bound ||
		     journal_count(context->journal) >= outage->position + REPEAT_EVENTS;

	/* An outage that is certain stays so. */
	if (outage->open && event == OUTAGE_POSSIBLE)
		event = outage->event;
	/* A service may stay stopped for months, and is no news. */
	if (!outage->open || event != outage->event || (stale && event != OUTAGE_STOPPED))
		log_event(context, outage, service, event);
}

/* Without its daemon, or unseen by this node, the active node may serve for any length of time. */
static bool may_serve_unseen(const struct core_status *status, uint32_t nodeid)
{
	for (unsigned i = 0; i < status->node_count && status->settled; i++)
		if (status->nodes[i].nodeid == nodeid)
			return status->nodes[i].member && !status->nodes[i].present;
	return !status->connected;
}

static bool is_down(const struct outage *outage, enum users_evidence evidence)
{
	if (evidence == EVIDENCE_NO_GATEWAY)
		return outage->open ||
		       (int64_t)monotonic_ms() - outage->began_ms >= GATEWAY_NOTICED_MS;
	return evidence == EVIDENCE_DOWN || evidence == EVIDENCE_FROZEN;
}

static void follow(struct outages *outages, const struct situation *situation, unsigned index)
{
	const struct core_status *status = situation->status;
	const struct core_service_status *service = &status->services[index];
	enum users_evidence evidence = users_evidence_now(situation, index);
	const char *name = outages->context->config->services[index].name;
	struct outage *outage = &outages->of[index];

	if (evidence <= EVIDENCE_FAILING)
		note_served(outages->context, outage, name, service->holder);
	if (evidence == EVIDENCE_SERVED)
		outage->counting = false;
	else if (!outage->counting)
		begin_counting(outages, outage, status, evidence);
	outage->unseen = evidence >= EVIDENCE_NONE;
	if (outage->unseen && may_serve_unseen(status, outage->node))
		widen(outage);
	if (evidence == EVIDENCE_LOST)
		note_not_served(outages->context, outage, name, OUTAGE_POSSIBLE);
	else if (is_down(outage, evidence))
		note_not_served(outages->context, outage, name,
				service->stopped_by_operator ? OUTAGE_STOPPED : OUTAGE_DOWN);
}

void outages_follow(struct outages *outages, const struct situation *situation)
{
	json_auto_t *records = NULL;

	for (unsigned i = 0; i < situation->status->service_count; i++) {
		struct outage *outage = &outages->of[i];

		if (!outage->followed && !records)
			records = journal_history(outages->context->journal, NULL, JOURNAL_RECORDS,
						  SIZE_MAX, NULL);
		if (!outage->followed)
			recall(outages->context, outage, records,
			       outages->context->config->services[i].name);
		follow(outages, situation, i);
	}
}

void outages_node_lost(struct outages *outages, uint64_t silence_ms)
{
	outages->lost_heard_ms = monotonic_ms() - silence_ms;
}

void outages_reloaded(struct outages *outages, const struct config *old)
{
	struct outages before = *outages;

	memset(outages->of, 0, sizeof(outages->of));
	for (unsigned i = 0; i < old->service_count; i++) {
		int index = config_find_service(outages->context->config, old->services[i].name);

		if (index >= 0)
			outages->of[index] = before.of[i];
		else if (before.of[i].open) /* nobody waits for a service that was removed */
			note_not_served(outages->context, &before.of[i], old->services[i].name,
					OUTAGE_STOPPED);
	}
}
