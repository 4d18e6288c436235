/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Predicts what a new daemon would do with services that already run here (see
 * core/service/adoption.c): it adopts a fully running service, and stops a partly running one. An
 * administrator who migrates to zcsmgr needs to know that in advance.
 */
#include <stdio.h>

#include "check_subjects.h"
#include "clocks.h"
#include "driver.h"
#include "text.h"

struct question {
	const struct service_config *service;
	const char *node;
};

struct found {
	unsigned up, down;
	char missing[256]; /* what is not up, and why */
};

static enum outcome probe(const struct question *question, const struct resource_config *resource,
			  struct found *found)
{
	struct driver_context context = {
		.service = question->service,
		.resource = resource,
		.node = question->node,
		.deadline_ms = monotonic_ms() + resource->monitor_timeout_ms,
	};
	enum outcome outcome = driver_find(resource->type)->probe(&context);

	if (outcome != OUTCOME_UP)
		text_join(found->missing, sizeof(found->missing), "; ", "%s%s%.150s",
			  resource->name, context.text[0] ? ": " : " is down", context.text);
	return outcome;
}

static void tell(int fd, const struct question *question, const struct found *found)
{
	struct process_record record = {.kind = PROCESS_FINDING, .value = FINDING_OK};

	if (found->up == question->service->resource_count) {
		snprintf(record.text, sizeof(record.text),
			 "already running on this node; when zcsmgr starts, it adopts the service "
			 "without a restart");
	} else {
		record.value = FINDING_ERROR;
		snprintf(record.text, sizeof(record.text),
			 "only partly running on this node, so zcsmgr will stop the service when "
			 "it starts: %s",
			 found->missing);
	}
	process_send(fd, &record);
}

static void look(int fd, void *data)
{
	const struct process_record end = {.kind = PROCESS_OUTCOME, .value = OUTCOME_OK};
	const struct question *question = data;
	struct found found = {.up = 0};

	for (unsigned i = 0; i < question->service->resource_count; i++) {
		enum outcome outcome = probe(question, &question->service->resources[i], &found);

		found.up += outcome == OUTCOME_UP;
		found.down += outcome == OUTCOME_DOWN;
	}
	if (found.down < question->service->resource_count)
		tell(fd, question, &found);
	process_send(fd, &end);
}

void check_adoption(struct check *check)
{
	for (unsigned i = 0; i < check->config->service_count; i++) {
		const struct service_config *service = &check->config->services[i];
		struct question question = {.service = service, .node = check->node};
		uint64_t timeout_ms = 0;

		for (unsigned j = 0; j < service->resource_count; j++)
			timeout_ms += service->resources[j].monitor_timeout_ms;
		if (config_has_node(service, check->node))
			check_child_run(check, service->name, look, &question, timeout_ms);
	}
}
