/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "problems.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "clocks.h"
#include "digest.h"
#include "explain.h"
#include "field.h"
#include "records.h"
#include "topics.h"

enum {
	SCAN_MS = 900,		     /* a little less than the core's usual tick */
	STARTING_MS = 60 * 1000,     /* Corosync and DRBD connect */
	ABSENCE_MS = 10 * 60 * 1000, /* a server reboots, and its replica is resynced */
	CALM_MS = 3000,		     /* without a problem: a grace period is over */
	ANNOUNCED_MS =
		10 * 1000, /* from the announcement of a restart until the daemon has ended */
	EARLIER_S = 10,	   /* an event may precede its problem by so much */
	EVENTS = 200,	   /* are searched for it */
};

struct problem {
	struct problem *next;
	uint64_t key;
	json_t *line; /* as it was reported; before that, as it was last seen */
	uint64_t since_ms, seen_ms;
	uint64_t cause_ms;	    /* when it last had the cause that was reported */
	enum reason_level reported; /* REASON_INFO: not yet */
};

static enum reason_level level_of(const json_t *object)
{
	int level = names_find_level(field_text(object, "level"));

	return level < 0 ? REASON_INFO : (enum reason_level)level;
}

static struct topic topic_of(const json_t *object)
{
	return topics_find(field_text(object, "code"));
}

/* ---- grace periods -------------------------------------------------------------------------- */

static void grace_begin(struct grace *grace, uint64_t now_ms, uint64_t limit_ms)
{
	*grace = (struct grace){.limit_ms = now_ms + limit_ms, .needed_ms = now_ms};
}

static void grace_expire(struct grace *grace, uint64_t now_ms)
{
	if (now_ms >= grace->limit_ms || now_ms >= grace->needed_ms + CALM_MS)
		grace->limit_ms = 0;
}

static bool grace_covers(struct grace *grace, uint64_t now_ms)
{
	if (now_ms >= grace->limit_ms)
		return false;
	grace->needed_ms = now_ms;
	return true;
}

static bool is_planned(struct problems *problems, enum topic_kind kind, uint64_t now_ms)
{
	bool absent = (kind == TOPIC_PEER || kind == TOPIC_REBOOT) &&
		      grace_covers(&problems->absence, now_ms);

	return grace_covers(&problems->starting, now_ms) || absent;
}

void problems_expect_restart(struct problems *problems)
{
	problems->restart_ms = monotonic_ms();
}

void problems_expect_shutdown(struct problems *problems)
{
	problems->shutting_down = true;
}

enum reason_level problems_weigh(struct problems *problems, const char *code,
				 enum reason_level level)
{
	enum topic_kind kind = topics_find(code).kind;
	uint64_t now_ms = monotonic_ms();

	/* DRBD is disconnected just before the peer has left. */
	if (strcmp(code, names_reason_code(REASON_NODE_LEFT)) == 0 ||
	    strcmp(code, names_reason_code(REASON_DISCONNECTING)) == 0)
		grace_begin(&problems->absence, now_ms, ABSENCE_MS);
	if (strcmp(code, names_reason_code(REASON_NODE_PROCDOWN)) == 0 &&
	    problems->restart_ms != 0 && now_ms < problems->restart_ms + ANNOUNCED_MS) {
		problems->restart_ms = 0;
		grace_begin(&problems->absence, now_ms, STARTING_MS);
		return REASON_NOTICE;
	}
	if (kind == TOPIC_PEER)
		problems->starting.limit_ms = problems->absence.limit_ms = 0;
	if ((kind != TOPIC_REBOOT && kind != TOPIC_NETWORK) || level != REASON_WARNING)
		return level;
	return problems->scanned_ms == 0 || problems->shutting_down ||
			       is_planned(problems, kind, now_ms)
		       ? REASON_NOTICE
		       : level;
}

/* ---- events --------------------------------------------------------------------------------- */

static bool may_match(const json_t *event, const json_t *line, const char *key)
{
	return !*field_text(event, key) || !*field_text(line, key) ||
	       field_is(event, key, field_text(line, key));
}

/* Whether another event has reported the beginning of the problem, at that level or a higher one.
 */
static bool is_logged(const struct context *context, const struct problem *problem,
		      enum reason_level level, uint64_t now_ms)
{
	json_auto_t *events = journal_history(context->journal, NULL, EVENTS, SIZE_MAX, NULL);
	double from = wall_time() - (double)(now_ms - problem->since_ms) / 1000 - EARLIER_S;

	json_each(event, events) {
		if (field_number(event, "time") >= from && level_of(event) >= level &&
		    strcmp(topic_of(event).name, topic_of(problem->line).name) == 0 &&
		    may_match(event, problem->line, "service") &&
		    may_match(event, problem->line, "resource") &&
		    may_match(event, problem->line, "about"))
			return true;
	}
	return false;
}

/* Repeats neither the cause nor the advice, which follow the first clause of a problem. */
static void describe_end(const json_t *line, char *text, size_t size)
{
	const char *problem = field_text(line, "text");
	const char *end = problem;

	while (*end && !(strchr(".;", end[0]) && end[1] == ' '))
		end++;
	if (topic_of(line).kind == TOPIC_WAIT)
		snprintf(text, size, "resolved: %s: no longer waiting for %s",
			 field_text(line, "service"), field_text(line, "about"));
	else
		snprintf(text, size, "resolved: %.*s", (int)(end - problem), problem);
}

static void log_event(const struct context *context, const struct problem *problem, bool ended)
{
	const json_t *line = problem->line;
	const char *service = field_text(line, "service");
	char text[1100];
	const struct journal_entry entry = {
		.level = problem->reported,
		.code = ended ? "PROBLEM_ENDED" : "PROBLEM",
		.problem = field_text(line, "code"),
		.service = *service ? service : NULL,
		.resource = field_text(line, "resource"),
		.about = field_text(line, "about"),
		.text = text,
	};

	if (ended)
		describe_end(line, text, sizeof(text));
	else
		snprintf(text, sizeof(text), "%s", field_text(line, "text"));
	records_note_entry(context, &entry);
}

/* ---- the list ------------------------------------------------------------------------------- */

/* The text is no part of it: times and percentages change while the problem is the same. */
static uint64_t key_of(const json_t *line)
{
	const char *const parts[] = {topic_of(line).name, field_text(line, "service"),
				     field_text(line, "resource"), field_text(line, "about"),
				     field_text(line, "object")};
	uint64_t key = DIGEST_OF_NOTHING;

	for (unsigned i = 0; i < sizeof(parts) / sizeof(parts[0]); i++)
		key = digest_add_text(key, parts[i]);
	return key;
}

/* NULL: no memory. */
static struct problem *find_or_add(struct problems *problems, uint64_t key, uint64_t now_ms)
{
	struct problem **at = &problems->open;

	while (*at && (*at)->key != key)
		at = &(*at)->next;
	if (!*at && (*at = malloc(sizeof(**at))) != NULL)
		**at = (struct problem){.key = key, .since_ms = now_ms};
	return *at;
}

/* Empty: the problem has no cause that could change. */
static const char *cause_of(const json_t *line)
{
	return field_text(line, topic_of(line).kind == TOPIC_WAIT ? "code" : "cause");
}

/* A service may first wait for fencing, then for a lease, or become blocked. */
static void track_cause(const struct context *context, struct problem *problem, json_t *line,
			uint64_t now_ms)
{
	if (strcmp(cause_of(problem->line), cause_of(line)) == 0)
		problem->cause_ms = now_ms;
	if (now_ms < problem->cause_ms + PROBLEMS_HOLD_MS)
		return;
	json_decref(problem->line);
	problem->line = json_incref(line);
	problem->cause_ms = now_ms;
	log_event(context, problem, false);
}

static void track(struct problems *problems, json_t *line, uint64_t now_ms)
{
	struct problem *problem = find_or_add(problems, key_of(line), now_ms);
	enum reason_level level =
		is_planned(problems, topic_of(line).kind, now_ms) ? REASON_NOTICE : level_of(line);

	if (!problem)
		return;
	problem->seen_ms = now_ms;
	if (level <= problem->reported) {
		track_cause(problems->context, problem, line, now_ms);
		return;
	}
	problem->cause_ms = now_ms;
	json_decref(problem->line);
	problem->line = json_incref(line);
	if (now_ms < problem->since_ms + PROBLEMS_HOLD_MS)
		return;
	problem->reported = level;
	if (!is_logged(problems->context, problem, level, now_ms))
		log_event(problems->context, problem, false);
}

/* A problem of another node is not resolved just because that node has become unreachable. */
static bool is_node_unreachable(const struct context *context, const struct core_status *status,
				const struct problem *problem)
{
	array_each(node, status->nodes, status->node_count) {
		const char *name = situation_node_name(&context->settings, node->nodeid);

		if (name && field_is(problem->line, "about", name) && !node->self)
			return !status->connected || (config_serves(context->config, name) &&
						      !(node->present && node->heard));
	}
	return false;
}

static void forget(struct problem **at)
{
	struct problem *problem = *at;

	*at = problem->next;
	json_decref(problem->line);
	free(problem);
}

static void end_resolved(struct problems *problems, const struct core_status *status,
			 uint64_t now_ms)
{
	for (struct problem **at = &problems->open; *at;) {
		struct problem *problem = *at;
		bool reported = problem->reported != REASON_INFO;

		if (reported && topic_of(problem->line).kind != TOPIC_WAIT &&
		    is_node_unreachable(problems->context, status, problem))
			problem->seen_ms = now_ms;
		if (now_ms < problem->seen_ms + (reported ? PROBLEMS_HOLD_MS : 1)) {
			at = &problem->next;
			continue;
		}
		if (reported)
			log_event(problems->context, problem, true);
		forget(at);
	}
}

static void scan(struct problems *problems, uint64_t now_ms)
{
	json_auto_t *lines = NULL, *shown = NULL;
	struct situation situation;
	struct core_status status;
	struct troubles troubles;

	if (problems->scanned_ms == 0)
		grace_begin(&problems->starting, now_ms, STARTING_MS);
	problems->scanned_ms = now_ms;
	overview_with_troubles(problems->overview, &situation, &troubles);
	core_status(problems->context->core, situation.now_ms, &status);
	situation.status = &status;
	lines = explain(&situation);
	shown = explain_problems(lines);
	json_each(line, shown) {
		if (level_of(line) >= REASON_WARNING && topic_of(line).kind != TOPIC_PROGRESS)
			track(problems, line, now_ms);
	}
	end_resolved(problems, &status, now_ms);
	grace_expire(&problems->starting, now_ms);
	grace_expire(&problems->absence, now_ms);
}

/* ---- when ----------------------------------------------------------------------------------- */

static void on_timer(void *data)
{
	problems_follow(data);
}

void problems_follow(struct problems *problems)
{
	uint64_t now_ms = monotonic_ms();
	bool due = now_ms >= problems->scanned_ms + SCAN_MS;

	if (!problems->context->core || problems->context->left || problems->shutting_down)
		return;
	if (due)
		scan(problems, now_ms);
	/* Without Corosync, the core may not ask for another step. */
	if (problems->update->deadline_ms >
		    now_ms + problems->context->config->state_interval_ms + SCAN_MS &&
	    (!due || problems->open) && !problems->timer.handle)
		timer_arm(problems->context->loop, QB_LOOP_LOW, &problems->timer, SCAN_MS, on_timer,
			  problems);
}

void problems_close(struct problems *problems)
{
	timer_disarm(problems->context->loop, &problems->timer);
	while (problems->open)
		forget(&problems->open);
}
