/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "facts.h"

#include <stdio.h>
#include <string.h>

#include "clocks.h"
#include "saved_trees.h"
#include "text.h"

const char *facts_state_name(enum fact_state state)
{
	static const char *const names[] = {"unknown", "up", "down", "failed"};

	return names[state];
}

static enum fact_state state_after(enum operation operation, enum outcome outcome)
{
	switch (outcome) {
	case OUTCOME_OK:
		return operation == OPERATION_START ? FACT_UP : FACT_DOWN;
	case OUTCOME_UP:
	case OUTCOME_BUSY:
		return FACT_UP;
	case OUTCOME_DOWN:
	case OUTCOME_POSTPONED:
		return FACT_DOWN;
	case OUTCOME_FOREIGN:
		return FACT_FAILED;
	case OUTCOME_STUCK:
		return FACT_UNKNOWN;
	case OUTCOME_PARTIAL:
	case OUTCOME_FAILED:
	case OUTCOME_TIMEOUT:
		break;
	}
	return operation == OPERATION_PROBE ? FACT_UNKNOWN : FACT_FAILED;
}

/* Another machine that answers for the resource is not a failure: it may be the active node. */
static void detected(struct fact *fact, const char *text)
{
	if (!fact->foreign && !*text)
		return;
	fact->foreign = *text;
	snprintf(fact->text, sizeof(fact->text), "%s", text);
}

static void keep_trouble(struct fact *fact, enum fact_trouble trouble, const char *cause)
{
	fact->trouble = trouble;
	text_clean(fact->cause, sizeof(fact->cause), cause, strlen(cause));
}

void facts_stopping(struct fact *fact)
{
	if (fact->up && fact->complaint)
		keep_trouble(fact,
			     fact->state == FACT_UP ? FACT_MONITOR_WARNED : FACT_MONITOR_FAILED,
			     fact->text);
}

void facts_start_cancelled(struct fact *fact)
{
	fact->state = FACT_UNKNOWN;
	fact->up = fact->foreign = fact->complaint = false;
	fact->text[0] = '\0';
}

void facts_outcome(struct fact *fact, enum operation operation, enum outcome outcome,
		   const char *text)
{
	if (operation == OPERATION_DETECT) {
		detected(fact, outcome == OUTCOME_FOREIGN ? text : "");
		return;
	}
	/* These DRBD operations do not show whether the resource is up. */
	if (operation >= OPERATION_OUTDATE)
		return;
	snprintf(fact->text, sizeof(fact->text), "%s", text);
	fact->foreign = fact->complaint = false;
	fact->state = state_after(operation, outcome);
	fact->up = fact->state == FACT_UP;
	if (fact->up)
		keep_trouble(fact, FACT_NO_TROUBLE, "");
	else if (operation == OPERATION_START && outcome != OUTCOME_POSTPONED)
		keep_trouble(fact, FACT_START_FAILED, *text ? text : "timed out");
}

/* Some monitors also run while their resource is down, and then report it as gone. That is
   expected. */
void facts_verdict(struct fact *fact, enum verdict verdict, const char *text)
{
	static const enum fact_state states[] = {
		[VERDICT_OK] = FACT_UP,		  [VERDICT_FAILED] = FACT_FAILED,
		[VERDICT_TIMEOUT] = FACT_UNKNOWN, [VERDICT_GONE] = FACT_DOWN,
		[VERDICT_STOPPED] = FACT_DOWN,
	};

	if (!fact->up)
		return;
	fact->state = states[verdict];
	fact->complaint = *text;
	snprintf(fact->text, sizeof(fact->text), "%s", text);
}

void facts_fence(struct facts *facts, uint32_t nodeid, bool ok, const char *text)
{
	for (unsigned i = 0; i < CORE_NODES; i++) {
		if (facts->fences[i].nodeid != nodeid && facts->fences[i].nodeid != 0)
			continue;
		facts->fences[i].nodeid = nodeid;
		facts->fences[i].failed_time = ok ? 0 : wall_time();
		snprintf(facts->fences[i].text, sizeof(facts->fences[i].text), "%s", text);
		return;
	}
}

const struct fence_fact *facts_fence_of(const struct facts *facts, uint32_t nodeid)
{
	static const struct fence_fact none;

	for (unsigned i = 0; i < CORE_NODES; i++)
		if (facts->fences[i].nodeid == nodeid && nodeid != 0)
			return &facts->fences[i];
	return &none;
}

void facts_drbd_problem(struct facts *facts, const char *service, const char *text)
{
	char clean[1024];

	if (!facts->drbd_problems)
		facts->drbd_problems = json_object();
	text_clean(clean, sizeof(clean), text, strlen(text));
	if (*clean)
		json_array_append_new(json_object_get(facts->drbd_problems, service),
				      json_string(clean));
	else
		json_object_set_new(facts->drbd_problems, service, json_array());
}

void facts_saved_tree(struct facts *facts, const char *service, const char *resource,
		      const char *line)
{
	json_t *places = json_object_get(facts->saved, service);
	char clean[SAVED_LINE_SIZE];

	text_clean(clean, sizeof(clean), line, strlen(line));
	if (!*line) {
		json_object_del(places, resource);
		return;
	}
	if (!facts->saved)
		facts->saved = json_object();
	if (!places)
		json_object_set_new(facts->saved, service, json_object());
	places = json_object_get(facts->saved, service);
	if (!json_object_get(places, resource))
		json_object_set_new(places, resource, json_array());
	json_array_append_new(json_object_get(places, resource), json_string(clean));
}

void facts_close(struct facts *facts)
{
	json_decref(facts->saved);
	json_decref(facts->drbd_problems);
}

static const struct fact *find(const struct facts *facts, const struct config *config,
			       const char *service, const char *resource)
{
	int index = config_find_service(config, service);

	if (index < 0)
		return NULL;
	for (unsigned i = 0; i < config->services[index].resource_count; i++)
		if (strcmp(config->services[index].resources[i].name, resource) == 0)
			return &facts->of[index][i];
	return NULL;
}

void facts_remap(struct facts *facts, const struct config *from, const struct config *to)
{
	struct facts old;

	facts->retries = (struct retries){0}; /* their next failures have the new indexes */
	/* Unused entries stay untouched, so they take no memory. */
	for (unsigned i = 0; i < from->service_count; i++) {
		size_t used = from->services[i].resource_count * sizeof(facts->of[i][0]);

		memcpy(old.of[i], facts->of[i], used);
		memset(facts->of[i], 0, used);
	}
	for (unsigned i = 0; i < to->service_count; i++) {
		const struct service_config *service = &to->services[i];

		for (unsigned j = 0; j < service->resource_count; j++) {
			const struct fact *fact =
				find(&old, from, service->name, service->resources[j].name);

			if (fact)
				facts->of[i][j] = *fact;
			facts->of[i][j].watched = false;
		}
	}
}
