/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The checks of one service whose findings can lose data. The daemon runs them after each change.
 */
#include <string.h>
#include <sys/resource.h>

#include "check.h"
#include "check_subjects.h"
#include "config_load.h"
#include "field.h"
#include "host.h"
#include "lvm_volumes.h"
#include "validate_inputs.h"

static json_t *inputs; /* of the answer; a sink has no argument for it */

static void keep_input(const char *pattern)
{
	if (pattern)
		check_inputs_add(inputs, pattern);
}

/* Runs in the child that checks a resource. */
static void send_input(const char *pattern)
{
	check_child_report_cause(PROCESS_FD, FINDING_OK, RISK_NONE,
				 pattern ? CHECK_CAUSE_INPUT : CHECK_CAUSE_UNREADABLE, "%s",
				 pattern ? pattern : "");
}

/* The service runs on another node, so the group is active there too. */
static void check_standby_groups(struct check *check, const struct service_config *service)
{
	config_each_resource(resource, service, RESOURCE_LVM) {
		validate_inputs_add("/dev/mapper/*");
		if (lvm_volumes(resource->lvm.group, NULL) > 0)
			check_report_take(check, host_active_group(check->node, resource->lvm.group,
								   "a standby"));
	}
}

static void check_service(struct check *check, const struct service_config *service,
			  const json_t *request)
{
	validate_inputs_sink = send_input;
	for (unsigned i = 0; i < service->resource_count; i++)
		check_service_dangers(check, service, (int)i);
	validate_inputs_sink = keep_input;
	check_service_verification(check, service);
	check_managers(check);
	if (field_true(request, "standby"))
		check_standby_groups(check, service);
	if (field_true(request, "unarmed"))
		check_watchdog(check);
	validate_inputs_sink = NULL;
}

static json_t *build_answer(const struct check *check)
{
	json_t *findings = json_array(), *unreadable = json_object();

	json_each(one, check->findings) {
		if (field_is(one, "cause", CHECK_CAUSE_INPUT))
			check_inputs_add(inputs, field_text(one, "text"));
		else if (field_is(one, "cause", CHECK_CAUSE_UNREADABLE))
			json_object_set_new(unreadable, field_text(one, "object"), json_true());
		else if (field_is(one, "finding", "error") || json_object_get(one, "risk"))
			json_array_append(findings, one);
	}
	return json_pack("{s:o, s:o, s:o}", "findings", findings, "unreadable", unreadable,
			 "inputs", inputs);
}

json_t *check_dangers(const char *config_path, const json_t *request)
{
	struct check *check = check_new(field_text(request, "node"), true, stdout);
	struct config_error error;
	json_t *answer = NULL;
	int service = -1;

	setpriority(PRIO_PROCESS, 0, 5); /* another service may be starting */
	check->config = config_load(config_path, check->node, &error);
	if (check->config)
		service = config_find_service(check->config, field_text(request, "service"));
	if (service >= 0) {
		inputs = json_object();
		check_service(check, &check->config->services[service], request);
		answer = build_answer(check);
	}
	check_close(check);
	return answer;
}
