/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks what this node would load at its next boot. `zcsmgr setup` and `copy-config --apply` own
 * these rules, so zcsmgr/admin/verbs/drift.py applies them.
 */
#include <string.h>
#include <unistd.h>

#include "check_subjects.h"
#include "helper_program.h"
#include "program.h"

#define OBJECT "next boot"

enum { ANSWER_MS = 40 * 1000, STORAGE_ARGUMENT = 5, FIXED_ARGUMENTS = 6 };

static int ask_program(const struct check *check, char *output, size_t size)
{
	char path[PATH_MAX];
	const char *argv[FIXED_ARGUMENTS + CONFIG_SERVICES * CONFIG_RESOURCES + 1] = {
		"python3", "-EsB", path, "zcsmgr", "check-drift", "none"};
	unsigned count = FIXED_ARGUMENTS;

	helper_program_path("setup/main.py", R_OK, path);
	if (access(path, R_OK) != 0)
		return PROGRAM_NOT_FOUND;
	array_each(service, check->config->services, check->config->service_count) {
		if (!config_has_node(service, check->node))
			continue;
		if (config_next_resource(service, RESOURCE_DRBD, NULL))
			argv[STORAGE_ARGUMENT] = "drbd";
		config_each_resource(resource, service, RESOURCE_ADDRESS)
			argv[count++] = resource->address.ip;
	}
	return program_read(argv, ANSWER_MS, output, size);
}

void check_drift(struct check *check)
{
	char output[8192] = "", *rest = output, *object;
	int code;

	if (check->corosync.node_count == 0 || geteuid() != 0)
		return; /* both have a warning already */
	code = ask_program(check, output, sizeof(output));
	if (code == PROGRAM_NOT_FOUND)
		check_report_add(check, FINDING_OK, OBJECT,
				 "not checked: that needs python3 and zcsmgr's Python programs");
	else if (code != 0)
		check_report_risk(check, FINDING_WARNING, RISK_DRIFT, OBJECT,
				  "not checked, because python3 has failed or timed out. Make sure "
				  "that /tmp is writable, or reinstall python3 and zcsmgr");
	else if (!output[0])
		check_report_add(check, FINDING_OK, OBJECT, "corosync.conf is valid and in force");
	while (code == 0 && (object = strsep(&rest, "\n")) && rest)
		check_report_risk(check, FINDING_WARNING, RISK_DRIFT, object, strsep(&rest, "\n"));
}
