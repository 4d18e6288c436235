/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether each service can work on this host: its resources, and the units and files that it needs.
 */
#include <string.h>

#include "check_subjects.h"
#include "clocks.h"
#include "driver_dangers.h"
#include "findings.h"
#include "health_checks.h"
#include "host_same_files.h"
#include "process.h"
#include "redact.h"
#include "text.h"
#include "zimbra_validate_data.h"

#if ZCSMGR_SYSTEMD
#include "systemd_needs.h"
#endif

enum {
	VALIDATE_MS = 20 * 1000,
	PREFLIGHT_MS = 60 * 1000,
	REPORT_MS = 500, /* for a driver to report its own timeout */
	OBJECT_SIZE = 2 * CONFIG_NAME_SIZE + 2,
};

/* Sends each finding from the child to its parent. */
struct child_report {
	struct driver_report report; /* first: send_finding() gets its address */
	const struct service_config *service;
	const struct resource_config *resource;
	int fd;
};

static void send_finding(struct driver_report *report, enum finding finding, const char *text)
{
	struct process_record record = {
		.kind = PROCESS_FINDING, .value = (int)finding, .risk = report->risk};
	const struct child_report *child = (struct child_report *)report;

	snprintf(record.text, sizeof(record.text), "%s", text);
	snprintf(record.cause, sizeof(record.cause), "%s", report->cause ? report->cause : "");
	redact_resource(child->resource, record.text);
	process_send(child->fd, &record);
}

static void send_outside(struct driver_report *report, const char *what, const char *path)
{
	const struct child_report *child = (struct child_report *)report;
	struct process_record record = {.kind = PROCESS_LINE};

	record.value = snprintf(record.text, sizeof(record.text), CHECK_DATA_OUTSIDE,
				child->service->name, path);
	text_append(record.text, sizeof(record.text),
		    "%.100s: not on the replica, so `zcsmgr backup` cannot save it", what);
	process_send(child->fd, &record);
}

/* Runs in the child. */
static void validate_with(int fd, struct driver_context *context,
			  void (*validator)(struct driver_context *, struct driver_report *))
{
	struct child_report child = {
		.report = {.add = send_finding, .add_outside = send_outside},
		.service = context->service,
		.resource = context->resource,
		.fd = fd,
	};

	validator(context, &child.report);
	process_send_text(fd, PROCESS_OUTCOME, OUTCOME_OK, "");
}

/* Runs in the child. data is a struct driver_context. */
static void validate(int fd, void *data)
{
	validate_with(fd, data, driver_validate);
}

/* Calls the function in a child, with a struct driver_context for the resource. Returns as
   check_child_run(). */
static int run_driver(struct check *check, const struct service_config *service, int index,
		      void (*run)(int fd, void *context), uint32_t timeout_ms,
		      char object[OBJECT_SIZE])
{
	struct driver_context context = {
		.node = check->node,
		.service = service,
		.config = check->config,
		.resource = &service->resources[index],
		.deadline_ms = monotonic_ms() + timeout_ms,
		.timeout_ms = timeout_ms,
		.fd = PROCESS_FD,
		.before_change = check->before_change,
	};

	snprintf(object, OBJECT_SIZE, "%s/%s", service->name, service->resources[index].name);
	return check_child_run(check, object, run, &context, timeout_ms + REPORT_MS);
}

void check_service_resource(struct check *check, const struct service_config *service, int index)
{
	bool is_zimbra = service->resources[index].type == RESOURCE_ZIMBRA;
	size_t before = json_array_size(check->findings);
	char object[OBJECT_SIZE];

	run_driver(check, service, index, validate,
		   VALIDATE_MS + (is_zimbra ? ZIMBRA_VALIDATE_DATA_MS : 0), object);
	if (!config_is_monitored(&service->resources[index]))
		check_report_add(check, FINDING_WARNING, object,
				 "not monitored, so a failure goes unnoticed. Set monitor_interval "
				 "above 0, or add 'checks'");
	if (json_array_size(check->findings) == before)
		check_report_add(check, FINDING_OK, object, "no problems found");
}

/* Runs in the child. data is a struct driver_context. */
static void validate_dangers(int fd, void *data)
{
	validate_with(fd, data, driver_validate_dangers);
}

/* The last finding of a child that hangs or crashes is about that, and not about the resource. */
void check_service_dangers(struct check *check, const struct service_config *service, int index)
{
	char object[OBJECT_SIZE];

	if (run_driver(check, service, index, validate_dangers, VALIDATE_MS, object) >= 0)
		return;
	json_array_remove(check->findings, json_array_size(check->findings) - 1);
	check_report_cause(check, FINDING_OK, RISK_NONE, CHECK_CAUSE_UNREADABLE, object, "");
}

/* Runs in the child. data is a struct driver_context. */
static void monitor(int fd, void *data)
{
	struct driver_context *context = data;
	struct health_memory memory = {0};
	char failed[HEALTH_TEXT_SIZE];
	enum verdict verdict = driver_find(context->resource->type)->monitor(context);

	if (verdict == VERDICT_OK && context->resource->checks.count > 0 &&
	    health_checks_run(context, &memory, context->deadline_ms, failed) > HEALTH_BUSY) {
		driver_say(context, "health check failed: %s", failed);
		verdict = VERDICT_FAILED;
	}
	redact_resource(context->resource, context->text);
	if (verdict != VERDICT_OK)
		check_child_report(fd, FINDING_ERROR,
				   "the running resource would count as failed, and be restarted: "
				   "%s. Correct its checks, or start the server that they expect",
				   context->text);
	process_send_text(fd, PROCESS_OUTCOME, OUTCOME_OK, "");
}

void check_service_health(struct check *check, const struct service_config *service, int index)
{
	char object[OBJECT_SIZE];

	run_driver(check, service, index, monitor, service->resources[index].monitor_timeout_ms,
		   object);
}

/* Runs in the child. data is a struct driver_context. */
static void preflight(int fd, void *data)
{
	struct driver_context *context = data;

	context->is_active = true;
	if (driver_operate(context, OPERATION_PREFLIGHT) != OUTCOME_OK) {
		redact_resource(context->resource, context->text);
		check_child_report(fd, FINDING_ERROR, "%s", context->text);
	}
	process_send_text(fd, PROCESS_OUTCOME, OUTCOME_OK, "");
}

void check_service_restart(struct check *check, const struct service_config *service, int index)
{
	char object[OBJECT_SIZE];

	run_driver(check, service, index, preflight, PREFLIGHT_MS, object);
}

/* ---- needs ---------------------------------------------------------------------------------- */

enum { NEEDS_MS = 25 * 1000 }; /* more than systemd_watch_needs() waits for an answer */

/* Takes the monitor's first report, and ends the monitor. */
static int take_report(struct driver_context *context, const char *missing)
{
	snprintf(context->text, sizeof(context->text), "%s", missing);
	return -1;
}

/* Runs in the child. data is the service. */
static void query(int fd, void *data)
{
	static const char no_answer[] = "?"; /* not the name of a unit */
	struct driver_context context = {.service = data, .tell_line = take_report, .fd = fd};

	take_report(&context, no_answer);
#if ZCSMGR_SYSTEMD
	systemd_watch_needs(&context);
#endif
	if (!context.text[0])
		check_child_report(fd, FINDING_OK, "all units are active");
	else if (strcmp(context.text, no_answer) == 0)
		check_child_report(
			fd, FINDING_WARNING,
			"not checked: systemd does not answer. See `systemctl status dbus`");
	else
		check_child_report(
			fd, FINDING_WARNING,
			"%.128s is not active, so this node is not eligible for the service. "
			"Correct the name, or run `systemctl enable '%.128s'` and `systemctl start "
			"'%.128s'`",
			context.text, context.text, context.text);
	process_send_text(fd, PROCESS_OUTCOME, OUTCOME_OK, "");
}

void check_needs(struct check *check, struct service_config *service)
{
	char object[CONFIG_NAME_SIZE + sizeof("/needs")];

	if (service->needs_count == 0)
		return;
	snprintf(object, sizeof(object), "%s/needs", service->name);
	check_child_run(check, object, query, service, NEEDS_MS);
}

/* ---- same_files ----------------------------------------------------------------------------- */

/* Runs in the child. data is the pattern. A file that is missing on every node is equal, too, so
   this says what takes part in the comparison. */
static void count_files(int fd, void *data)
{
	struct process_record finding = {.kind = PROCESS_FINDING, .value = FINDING_OK};
	const size_t size = sizeof(finding.text);
	const char *pattern = data;
	struct host_same_files found;
	struct host_key key;

	host_key_read(&key, HOST_KEY_FILE);
	found = host_same_files_read(&key, pattern);
	snprintf(finding.text, size, "%s: %u file%s to compare", pattern, found.files.count,
		 found.files.count == 1 ? "" : "s");
	if (found.secret > 0)
		text_append(finding.text, size,
			    "; %u not compared, because files that may hold secrets need %s",
			    found.secret, HOST_KEY_FILE);
	if (found.unreadable > 0) {
		finding.value = FINDING_WARNING;
		text_append(finding.text, size, "; %u cannot be read", found.unreadable);
	} else if (found.files.count + found.secret == 0 && !strpbrk(pattern, "*?[")) {
		finding.value = FINDING_WARNING;
		text_append(finding.text, size,
			    ". Correct the path; for the files of a directory, add \"/*\"");
	}
	process_send(fd, &finding);
	process_send_text(fd, PROCESS_OUTCOME, OUTCOME_OK, "");
}

static void check_same_files(struct check *check, struct service_config *service)
{
	char object[CONFIG_NAME_SIZE + sizeof("/same_files")];

	snprintf(object, sizeof(object), "%s/same_files", service->name);
	for (char *pattern = service->same_files; *pattern; pattern += strlen(pattern) + 1)
		check_child_run(check, object, count_files, pattern, VALIDATE_MS);
}

/* ---- all services --------------------------------------------------------------------------- */

/* first: the service of the Zimbra that was found earlier on this node, or NULL. */
static void check_only_zimbra(struct check *check, const struct service_config *service,
			      const char **first)
{
	config_each_resource(resource, service, RESOURCE_ZIMBRA) {
		if (*first)
			check_report_add(
				check, FINDING_ERROR, service->name,
				"a second Zimbra on this node, beside that of %s. Zimbra's "
				"programs work only in /opt/zimbra, and use fixed ports. "
				"Give each Zimbra its own nodes",
				*first);
		*first = service->name;
	}
}

void check_services(struct check *check)
{
	const char *zimbra = NULL;
	bool any = false;

	array_each(service, check->config->services, check->config->service_count) {
		if (!config_has_node(service, check->node)) {
			check_report_add(
				check, FINDING_OK, service->name,
				"resources not checked: %s is not in the service's 'nodes'",
				check->node);
			continue;
		}
		any = true;
		check_only_zimbra(check, service, &zimbra);
		check_needs(check, service);
		check_same_files(check, service);
		for (unsigned j = 0; j < service->resource_count; j++)
			check_service_resource(check, service, (int)j);
	}
	if (!any)
		check_report_add(check, FINDING_WARNING, check->node,
				 "no service lists this node in 'nodes', so it will never run one. "
				 "The names in 'nodes' must match Corosync's nodelist");
}
