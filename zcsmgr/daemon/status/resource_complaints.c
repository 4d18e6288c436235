/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource_complaints.h"

#include <stdio.h>

#include "facts.h"
#include "field.h"
#include "situation.h"

enum { KEY_SIZE = 16 };

/* ---- here ----------------------------------------------------------------------------------- */

static bool is_io_suspended(const struct situation *situation, unsigned index)
{
	int self = situation_seen(situation->status, situation->settings->nodeid);
	const struct core_service_status *service = &situation->status->services[index];

	return self != CORE_NONE && service->storage_known[self] &&
	       service->storage[self].suspended;
}

/* Whether a failure on this node still counts. Until then, its cause is shown. */
static bool has_failed_here(const struct situation *situation, unsigned index)
{
	int self = situation_seen(situation->status, situation->settings->nodeid);
	const struct core_service_status *service = &situation->status->services[index];

	return service->failures > 0 || (self != CORE_NONE && service->barred[self]);
}

/* Only a warning, since the service may be running well on another node. */
static json_t *earlier_trouble(const struct situation *situation, const struct fact *fact,
			       struct reason reason)
{
	bool warned = fact->trouble == FACT_MONITOR_WARNED;
	json_t *line;

	if (!warned)
		reason.code = fact->trouble == FACT_START_FAILED ? REASON_WHY_NOT_STARTED
								 : REASON_WHY_RESOURCE_FAILED;
	line = situation_statement(situation, &reason, "%s: %s",
				   warned ? ", before it was stopped" : "", fact->cause);
	json_object_set_new(line, "level", json_string(names_level(REASON_WARNING)));
	return line;
}

/* What is wrong with a resource that should be up, or was when it last ran; NULL: nothing. */
static json_t *complaint_about(const struct situation *situation, unsigned index, unsigned resource)
{
	const struct fact *fact = &situation->facts->of[index][resource];
	enum resource_type type = situation->config->services[index].resources[resource].type;
	struct reason reason = {.code = REASON_WHY_COMPLAINT,
				.service = (int)index,
				.resource = (int)resource,
				.node = situation->settings->nodeid};
	const char *words = fact->text;

	if (situation->status->services[index].optional_failed & 1U << resource) {
		reason.code = REASON_WHY_OPTIONAL_FAILED;
		words = fact->trouble != FACT_NO_TROUBLE ? fact->cause : fact->text;
	} else if (!fact->up && fact->complaint) {
		reason.code = REASON_WHY_LEFTOVER;
	} else if (fact->state != FACT_FAILED && fact->trouble != FACT_NO_TROUBLE &&
		   has_failed_here(situation, index)) {
		return earlier_trouble(situation, fact, reason);
	} else if (fact->state == FACT_FAILED) {
		reason.code = REASON_WHY_RESOURCE_FAILED;
	} else if (!fact->up || (fact->state == FACT_UP && !fact->complaint) ||
		   (type == RESOURCE_DRBD && is_io_suspended(situation, index))) {
		return NULL; /* the core reports suspended I/O */
	} else if (!fact->complaint) {
		reason.code = REASON_WHY_NO_ANSWER;
		words = "";
	}
	return situation_statement(situation, &reason, "%s%s", *words ? ": " : "", words);
}

/* NULL: the series is no problem. */
static json_t *retry_line(const struct situation *situation, const struct retry_series *series)
{
	const struct attempt *attempt = &series->attempt;
	const struct reason reason = {.code = REASON_WHY_KEEPS_FAILING,
				      .service = attempt->service,
				      .resource = attempt->resource,
				      .node = situation->settings->nodeid};
	json_t *line;

	if (!series->is_problem || situation->now_ms >= series->until_ms)
		return NULL;
	line = situation_statement(
		situation, &reason, " to %s resource %s: %s", attempt->action,
		situation->config->services[reason.service].resources[reason.resource].name,
		series->error);
	/* Each action is a problem of its own. */
	json_object_set_new(line, "object", json_string(attempt->action));
	return line;
}

/* A reload may have taken the disk out of the service. */
static void add_drbd_problems(json_t *list, const struct situation *situation, unsigned index)
{
	const struct service_config *config = &situation->config->services[index];
	const struct reason reason =
		situation_reason(REASON_WHY_DRBD_SETTING, (int)index, situation->settings->nodeid);

	if (config->resources[0].type != RESOURCE_DRBD)
		return;
	json_each(problem, json_object_get(situation->facts->drbd_problems, config->name)) {
		json_array_append_new(list, situation_statement(situation, &reason, ", %s",
								json_string_value(problem)));
	}
}

static json_t *complaints_here(const struct situation *situation)
{
	json_t *list = json_array();

	for (unsigned i = 0; i < RETRIES_SERIES; i++)
		json_array_append_new(list,
				      retry_line(situation, &situation->facts->retries.series[i]));
	for (unsigned i = 0; i < situation->status->service_count; i++)
		for (unsigned j = 0; j < situation->config->services[i].resource_count; j++) {
			const struct fact *fact = &situation->facts->of[i][j];
			json_t *line = complaint_about(situation, i, j);

			json_object_set_new(
				line, "cannot_start",
				json_boolean(fact->up && fact->complaint && fact->cannot_start));
			json_array_append_new(list, line);
		}
	for (unsigned i = 0; i < situation->status->service_count; i++)
		add_drbd_problems(list, situation, i);
	return list;
}

/* ---- between the nodes ---------------------------------------------------------------------- */

json_t *complaints_of(const struct situation *situation, unsigned node)
{
	const struct core_status *status = situation->status;
	char key[KEY_SIZE];

	if (status->nodes[node].self)
		return complaints_here(situation);
	if (!situation->complaints || !status->nodes[node].present)
		return NULL;
	snprintf(key, sizeof(key), "%u", status->nodes[node].nodeid);
	return json_incref(json_object_get(situation->complaints->others, key));
}

static bool is_failure(const json_t *line)
{
	return field_is(line, "code", names_reason_code(REASON_WHY_NOT_STARTED)) ||
	       field_is(line, "code", names_reason_code(REASON_WHY_RESOURCE_FAILED)) ||
	       field_is(line, "code", names_reason_code(REASON_WHY_OPTIONAL_FAILED));
}

json_t *complaints_failure(const struct situation *situation, unsigned index, unsigned node)
{
	json_auto_t *complaints = complaints_of(situation, node);

	json_each(line, complaints) {
		if (field_is(line, "service", situation->config->services[index].name) &&
		    is_failure(line))
			return json_incref(line);
	}
	return NULL;
}

uint32_t complaints_failed(const struct situation *situation, unsigned index, unsigned node)
{
	const struct service_config *config = &situation->config->services[index];
	json_auto_t *complaints = complaints_of(situation, node);
	uint32_t failed = 0;

	json_each(line, complaints) {
		if (!field_is(line, "service", config->name) || !is_failure(line))
			continue;
		for (unsigned j = 0; j < config->resource_count; j++)
			if (field_is(line, "resource", config->resources[j].name))
				failed |= 1U << j;
	}
	return failed;
}

int complaints_failed_dns_update(const struct situation *situation, unsigned index, unsigned node)
{
	const struct service_config *config = &situation->config->services[index];

	for (unsigned i = 0; i < config->resource_count; i++)
		if (config_updates_dns(&config->resources[i]) &&
		    complaints_failed(situation, index, node) & 1U << i)
			return (int)i;
	return CORE_NONE;
}

json_t *complaints_report(const struct situation *situation, unsigned node)
{
	const struct core_status *status = situation->status;
	char key[KEY_SIZE];

	if (!situation->complaints || !status->nodes[node].present ||
	    status->protocol < PEER_PROTOCOL)
		return NULL;
	snprintf(key, sizeof(key), "%u", status->nodes[node].nodeid);
	return json_object_get(situation->complaints->reports, key);
}

/* A number that changes when a node joins, so that the new node is sent the complaints too. */
static uint64_t view_of(const struct core_status *status)
{
	uint64_t view = status->ring.seq;

	for (unsigned i = 0; i < status->node_count; i++)
		view = view * 31 + status->nodes[i].since_ms * status->nodes[i].present;
	return view;
}

void complaints_send(struct complaints *complaints, struct cluster *cluster,
		     const struct situation *situation, json_t *report)
{
	const struct core_status *status = situation->status;
	json_auto_t *list = complaints_here(situation), *own = report;
	const struct peer_message message = {PEER_STATUS, .status = {list, own}};
	uint64_t view = view_of(status);

	/* The other nodes take no more, and all complaints of a long stack would not fit. */
	while (json_array_size(list) > PEER_COMPLAINTS)
		json_array_remove(list, PEER_COMPLAINTS);
	if (!status->settled || status->protocol < PEER_PROTOCOL ||
	    (view == complaints->view && json_equal(list, complaints->sent) &&
	     json_equal(own, complaints->sent_report)))
		return;
	if (peer_message_send(cluster, &message) != 0)
		return; /* it will be sent with the next event */
	json_decref(complaints->sent);
	json_decref(complaints->sent_report);
	complaints->sent = json_incref(list);
	complaints->sent_report = json_incref(own);
	complaints->view = view;
}

/* value NULL: the key is removed. False: nothing has changed. */
static bool replace(json_t **object, const char *key, json_t *value)
{
	if (!value)
		return json_object_del(*object, key) == 0;
	if (json_equal(json_object_get(*object, key), value))
		return false;
	if (!*object)
		*object = json_object();
	json_object_set(*object, key, value);
	return true;
}

bool complaints_take(struct complaints *complaints, uint32_t sender,
		     const struct peer_status *message)
{
	char key[KEY_SIZE];
	bool changed;

	snprintf(key, sizeof(key), "%u", sender);
	changed = replace(&complaints->reports, key, message->report);
	return replace(&complaints->others, key, message->complaints) || changed;
}

void complaints_close(struct complaints *complaints)
{
	json_decref(complaints->sent);
	json_decref(complaints->sent_report);
	json_decref(complaints->others);
	json_decref(complaints->reports);
}
