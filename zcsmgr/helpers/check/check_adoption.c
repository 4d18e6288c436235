/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Predicts what a new daemon would do with services that already run here (see
 * core/service/adoption.c): it adopts a fully running service, and stops a partly running one. An
 * administrator who migrates to zcsmgr needs to know that in advance.
 */

#include "check_subjects.h"
#include "clocks.h"
#include "driver.h"
#include "text.h"

struct target {
	const struct service_config *service;
	const char *node;
};

struct tally {
	unsigned up, down;
	char missing[256]; /* what is not up, and why */
};

static enum outcome probe(const struct target *target, const struct resource_config *resource,
			  struct tally *tally)
{
	struct driver_context context = {
		.service = target->service,
		.resource = resource,
		.node = target->node,
		.deadline_ms = monotonic_ms() + resource->monitor_timeout_ms,
	};
	enum outcome outcome = driver_find(resource->type)->probe(&context);

	if (outcome != OUTCOME_UP)
		text_join(tally->missing, sizeof(tally->missing), "; ", "%s%s%.150s",
			  resource->name, context.text[0] ? ": " : " is down", context.text);
	return outcome;
}

static void probe_service(int fd, void *data)
{
	const struct target *target = data;
	struct tally tally = {.up = 0};

	for (unsigned i = 0; i < target->service->resource_count; i++) {
		enum outcome outcome = probe(target, &target->service->resources[i], &tally);

		tally.up += outcome == OUTCOME_UP;
		tally.down += outcome == OUTCOME_DOWN;
	}
	if (tally.up == target->service->resource_count)
		check_child_report(fd, FINDING_OK,
				   "already running on this node; when zcsmgr starts, it adopts "
				   "the service without a restart");
	else if (tally.down < target->service->resource_count)
		check_child_report_cause(
			fd, FINDING_ERROR, RISK_NONE, "partly-running",
			"only partly running on this node, so zcsmgr will stop the service when it "
			"starts: %s. To avoid that, start what is missing, or stop the rest, "
			"before you start zcsmgr",
			tally.missing);
	process_send_text(fd, PROCESS_OUTCOME, OUTCOME_OK, "");
}

void check_adoption(struct check *check)
{
	array_each(service, check->config->services, check->config->service_count) {
		struct target target = {.service = service, .node = check->node};
		uint64_t timeout_ms = 0;

		for (unsigned j = 0; j < service->resource_count; j++)
			timeout_ms += service->resources[j].monitor_timeout_ms;
		if (config_has_node(service, check->node))
			check_child_run(check, service->name, probe_service, &target, timeout_ms);
	}
}
