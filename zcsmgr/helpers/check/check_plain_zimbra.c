/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks a Zimbra server that has no zcsmgr.conf yet, for `zcsmgr setup --adopt`. */
#include "check.h"
#include "zimbra_validate_data.h"

struct plain_report {
	struct driver_report report; /* first: add_finding() gets its address */
	struct check *check;
};

static void add_finding(struct driver_report *report, enum finding finding, const char *text)
{
	check_report_cause(((struct plain_report *)report)->check, finding, report->risk,
			   report->cause, "zimbra", text);
}

int check_plain_zimbra(const char *directory, FILE *out)
{
	struct service_config service = {
		.resource_count = 2,
		.resources = {{.type = RESOURCE_FILESYSTEM},
			      {.type = RESOURCE_ZIMBRA, .zimbra.user = "zimbra"}},
	};
	struct resource_config *stack = service.resources;
	const struct driver_context context = {.service = &service, .resource = &stack[1]};
	struct check check = {.out = out, .json = true, .findings = json_array()};
	struct plain_report plain = {.report.add = add_finding, .check = &check};
	int code;

	snprintf(stack[0].filesystem.directory, CONFIG_PATH_SIZE, "%s", directory);
	snprintf(stack[1].zimbra.directory, CONFIG_PATH_SIZE, "%s", directory);
	zimbra_validate_data(&context, &plain.report);
	code = check_report_end(&check);
	json_decref(check.findings);
	return code;
}
