/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "dangers.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "clocks.h"
#include "field.h"
#include "findings.h"
#include "in_force.h"
#include "node_report.h"

enum {
	SETTLE_MS = 1000, /* after a change, which often has several steps */
	REPEAT_MS = 5000,
	MOST_FAILURES = 6, /* the pause doubles with each, up to a minute */
	FINDINGS = 16,	   /* of one node, so that they fit into its report */
};

/* The bits of a service's state. */
enum {
	MAY_CHECK = 1 << 0,
	ACTIVE = 1 << 1,
	STANDBY = 1 << 2, /* another node runs it */
	UNARMED = 1 << 3, /* the watchdog should be armed, and is not */
};

static void on_line(void *data, uint64_t id, const char *line);
static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text);

static const struct executor_caller caller = {.done = on_done, .line = on_line};

/* ---- scheduling ----------------------------------------------------------------------------- */

static void make_due(struct dangers_service *service, uint64_t after_ms)
{
	uint64_t at_ms = monotonic_ms() + after_ms;

	if (service->due_ms == 0 || service->due_ms > at_ms)
		service->due_ms = at_ms;
}

/* The service whose check comes first; CORE_NONE: none is needed, or possible. */
static int find_next(const struct dangers *dangers)
{
	int next = CORE_NONE;

	for (int i = 0; i < (int)dangers->context->config->service_count; i++) {
		const struct dangers_service *service = &dangers->services[i];

		if (service->due_ms != 0 && service->state & MAY_CHECK &&
		    (next == CORE_NONE || service->due_ms < dangers->services[next].due_ms))
			next = i;
	}
	return next;
}

static void start_next(void *data);

static void schedule(struct dangers *dangers)
{
	int next = find_next(dangers);

	if (next == CORE_NONE || dangers->is_running || dangers->is_paused ||
	    dangers->context->left)
		timer_disarm(dangers->context->loop, &dangers->timer);
	else
		timer_arm(dangers->context->loop, QB_LOOP_LOW, &dangers->timer,
			  monotonic_left_ms(dangers->services[next].due_ms), start_next, dangers);
}

static void make_all_due(struct dangers *dangers, uint64_t after_ms)
{
	array_each(service, dangers->services, dangers->context->config->service_count) {
		make_due(service, after_ms);
		service->failures = MIN(service->failures, 1);
	}
	schedule(dangers);
}

static void on_change(void *data)
{
	make_all_due(data, SETTLE_MS);
}

void dangers_recheck(struct dangers *dangers)
{
	make_all_due(dangers, 0);
}

static void cancel(struct dangers *dangers)
{
	if (dangers->is_running && dangers->checked != CORE_NONE)
		executor_cancel(dangers->context->executor, &caller, 0);
	dangers->checked = CORE_NONE;
}

void dangers_pause(struct dangers *dangers, bool is_paused)
{
	if (is_paused == dangers->is_paused)
		return;
	dangers->is_paused = is_paused;
	if (is_paused && dangers->is_running && dangers->checked != CORE_NONE) {
		make_due(&dangers->services[dangers->checked], SETTLE_MS);
		cancel(dangers);
	}
	schedule(dangers);
}

/* ---- the findings --------------------------------------------------------------------------- */

static bool contains(const json_t *findings, const json_t *finding)
{
	json_each(one, findings) {
		if (json_equal(one, finding))
			return true;
	}
	return false;
}

static void add_once(json_t *findings, json_t *finding)
{
	if (json_array_size(findings) < FINDINGS && !contains(findings, finding))
		json_array_append(findings, finding);
}

/* Also drops the findings of services that this node no longer has. */
static void collect(struct dangers *dangers)
{
	const struct config *config = dangers->context->config;
	json_t *kept = json_object(), *findings = json_array();

	array_each(service, config->services, config->service_count) {
		json_t *found = json_object_get(dangers->found, service->name);

		if (json_array_size(found) == 0 ||
		    !config_has_node(service, dangers->context->node))
			continue;
		json_object_set(kept, service->name, found);
		json_each(one, found)
			add_once(findings, one);
	}
	json_decref(dangers->found);
	json_decref(dangers->findings);
	dangers->found = kept;
	dangers->findings = findings;
}

/* An object that could not be checked keeps its findings. Its warning about that is shown only the
   second time, because a server may just be restarting. */
static json_t *merge(const json_t *before, const json_t *answer, bool has_failed_before)
{
	const json_t *unreadable = json_object_get(answer, "unreadable");
	json_t *findings = json_array();

	json_each(one, json_object_get(answer, "findings")) {
		if (has_failed_before || field_is(one, "finding", "error") ||
		    !json_object_get(unreadable, field_text(one, "object")))
			add_once(findings, one);
	}
	json_each(one, before) {
		if (!answer || json_object_get(unreadable, field_text(one, "object")))
			add_once(findings, one);
	}
	return findings;
}

static bool has_error(const json_t *findings)
{
	json_each(one, findings) {
		if (field_is(one, "finding", "error"))
			return true;
	}
	return false;
}

/* answer NULL: the check has failed. */
static void take_answer(struct dangers *dangers, int index, const json_t *answer)
{
	const char *name = dangers->context->config->services[index].name;
	struct dangers_service *service = &dangers->services[index];
	json_t *findings =
		merge(json_object_get(dangers->found, name), answer, service->failures > 0);

	if (answer && json_object_size(json_object_get(answer, "unreadable")) == 0) {
		service->failures = 0;
	} else {
		service->failures = (uint8_t)MIN(service->failures + 1, MOST_FAILURES);
		make_due(service, (uint64_t)SETTLE_MS << service->failures);
	}
	if (!changes_watch(&dangers->changes, json_object_get(answer, "inputs")) ||
	    dangers->changes.is_incomplete || has_error(findings))
		make_due(service, REPEAT_MS);
	json_object_set_new(dangers->found, name, findings);
	collect(dangers);
}

/* ---- running zcsmgr-check ------------------------------------------------------------------- */

static void start_next(void *data)
{
	struct dangers *dangers = data;
	const struct context *context = dangers->context;
	int index = find_next(dangers);
	struct dangers_service *service = &dangers->services[index];
	json_auto_t *request =
		json_pack("{s:s, s:s, s:b, s:b}", "node", context->node, "service",
			  context->config->services[index].name, "standby",
			  service->state & STANDBY, "unarmed", service->state & UNARMED);
	char path[CONFIG_PATH_SIZE], *input = json_dumps(request, JSON_COMPACT);
	const struct task task = {.kind = TASK_DANGERS, .target = path, .input = input};

	in_force_path(context, path);
	service->due_ms = 0;
	dangers->checked = index;
	dangers->is_running = input && executor_call(context->executor, &caller, 0, "data check",
						     &task, CHECK_HOST_MS) == 0;
	free(input);
	if (!dangers->is_running)
		take_answer(dangers, index, NULL);
	schedule(dangers);
}

static void on_line(void *data, uint64_t id, const char *line)
{
	struct dangers *dangers = ((struct child_owners *)data)->dangers;

	(void)id;
	comparison_output_append(&dangers->output, line);
}

static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	struct dangers *dangers = ((struct child_owners *)data)->dangers;
	json_auto_t *answer = comparison_output_take(&dangers->output, outcome);

	(void)id;
	(void)text;
	if (outcome == OUTCOME_STUCK)
		return; /* this is called again when the child has exited */
	dangers->is_running = false;
	if (dangers->checked != CORE_NONE)
		take_answer(dangers, dangers->checked, answer);
	schedule(dangers);
	dangers->context->publish(dangers->context->daemon);
}

/* ---- following the cluster ------------------------------------------------------------------ */

static bool is_in_transition(enum core_phase phase)
{
	return phase == PHASE_STARTING || phase == PHASE_STOPPING;
}

/* A check would hang on a frozen replica. In maintenance the probes may never come to a result. */
static uint8_t state_of(const struct situation *situation, unsigned index, int self)
{
	const struct core_service_status *service = &situation->status->services[index];
	enum core_phase here = service->phase_of[self];
	uint8_t state = MAY_CHECK;

	if (!config_has_node(&situation->config->services[index], situation->node) ||
	    is_in_transition(here) || is_in_transition(service->phase) ||
	    (here == PHASE_UNKNOWN && !service->maintenance) ||
	    (service->storage_known[self] && service->storage[self].suspended))
		return 0;
	if (here == PHASE_ACTIVE)
		state |= ACTIVE;
	if (service->maintenance)
		return state;
	if (here == PHASE_STOPPED && service->holder != 0 && service->phase == PHASE_ACTIVE)
		state |= STANDBY;
	if (situation->config->watchdog_set && situation->status->nodes[self].watchdog_ms == 0)
		state |= UNARMED;
	return state;
}

static void follow_services(struct dangers *dangers, const struct situation *situation)
{
	int self = situation_seen(situation->status, situation->settings->nodeid);
	bool has_changed = false;

	for (unsigned i = 0; self != CORE_NONE && i < situation->status->service_count; i++) {
		struct dangers_service *service = &dangers->services[i];
		uint8_t state = state_of(situation, i, self);

		if (state == service->state)
			continue;
		if (state == 0 && dangers->checked == (int)i)
			cancel(dangers);
		/* The loss of the active node adds no bit, so it starts no check before the
		 * failover. */
		if (state & ~service->state)
			*service = (struct dangers_service){.due_ms = monotonic_ms() + SETTLE_MS};
		service->state = state;
		has_changed = true;
	}
	if (has_changed)
		schedule(dangers);
}

void dangers_follow(struct dangers *dangers, const struct situation *situation)
{
	json_auto_t *all = json_array();

	follow_services(dangers, situation);
	for (unsigned i = 0; i < situation->status->node_count; i++)
		node_report_add_dangers(situation, i, all);
	json_each(one, situation->quorum_differences)
		json_array_append(all, one);
	comparison_show_dangers(dangers->comparison, all);
}

void dangers_reloaded(struct dangers *dangers)
{
	cancel(dangers);
	memset(dangers->services, 0, sizeof(dangers->services));
	collect(dangers);
	schedule(dangers);
}

void dangers_open(struct dangers *dangers, const struct context *context,
		  struct comparison *comparison)
{
	dangers->context = dangers->changes.context = context;
	dangers->comparison = comparison;
	dangers->changes.changed = on_change;
	dangers->changes.data = dangers;
	dangers->found = json_object();
}

void dangers_close(struct dangers *dangers)
{
	timer_disarm(dangers->context->loop, &dangers->timer);
	changes_close(&dangers->changes);
	json_decref(dangers->found);
	json_decref(dangers->findings);
	free(dangers->output.text);
}
