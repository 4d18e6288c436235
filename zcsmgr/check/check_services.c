/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether the resources of each service can work on this host. */
#include "check_subjects.h"
#include "clocks.h"
#include "executor_work.h"
#include "process.h"
#include "redact.h"

enum { VALIDATE_MS = 20 * 1000 };

/* Sends each finding from the child to its parent. */
struct child_report {
	struct driver_report report; /* first: send_finding() gets its address */
	const struct resource_config *resource;
	int fd;
};

static void send_finding(struct driver_report *report, enum finding finding, const char *text)
{
	struct process_record record = {.kind = PROCESS_FINDING, .value = (int)finding};
	const struct child_report *child = (struct child_report *)report;

	snprintf(record.text, sizeof(record.text), "%s", text);
	redact_resource(child->resource, record.text);
	process_send(child->fd, &record);
}

/* Runs in the child. data is a struct executor_work. */
static void validate(int fd, void *data)
{
	struct driver_context context = executor_work_context(data, fd);
	const struct executor_work *work = data;
	struct child_report child = {
		.report = {.add = send_finding}, .resource = context.resource, .fd = fd};
	struct process_record record = {.kind = PROCESS_OUTCOME, .value = OUTCOME_OK};

	context.config = work->config;
	driver_validate(&context, &child.report);
	process_send(fd, &record);
}

static void check_resource(struct check *check, const struct service_config *service, int index)
{
	struct executor_work work = {
		.node = check->node,
		.service = service,
		.config = check->config,
		.order = {.resource = index, .deadline_ms = monotonic_ms() + VALIDATE_MS},
	};
	char object[2 * CONFIG_NAME_SIZE + 2];
	size_t before = json_array_size(check->findings);

	snprintf(object, sizeof(object), "%s/%s", service->name, service->resources[index].name);
	check_child_run(check, object, validate, &work, VALIDATE_MS);
	if (json_array_size(check->findings) == before)
		check_report_add(check, FINDING_OK, object, "no problems found");
}

void check_services(struct check *check)
{
	bool any = false;

	for (unsigned i = 0; i < check->config->service_count; i++) {
		const struct service_config *service = &check->config->services[i];

		if (!config_has_node(service, check->node)) {
			check_report_add(
				check, FINDING_OK, service->name,
				"resources not checked: %s is not in the service's 'nodes'",
				check->node);
			continue;
		}
		any = true;
		for (unsigned j = 0; j < service->resource_count; j++)
			check_resource(check, service, (int)j);
	}
	if (!any)
		check_report_add(check, FINDING_WARNING, check->node,
				 "no service lists this node in 'nodes', so it will never run one. "
				 "The names in 'nodes' must match Corosync's nodelist");
}
