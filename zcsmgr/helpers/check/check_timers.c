/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks the timers of backups and rehearsals before their first run. The program that a timer runs
 * owns its options and its records, so zcsmgr/admin/snapshot/schedule.py judges the options,
 * and starts the clock after which a run is overdue.
 */
#include <glob.h>
#include <string.h>
#include <unistd.h>

#include "check_subjects.h"
#include "findings.h"
#include "helper_program.h"
#include "host.h"
#include "program.h"

#define LINKS	  "/etc/systemd/system/timers.target.wants/"
#define BACKUP	  "zcsmgr-backup@%s.timer"
#define REHEARSAL "zcsmgr-rehearse.timer"

enum { ANSWER_MS = 30 * 1000, UNIT_SIZE = NAME_MAX + 1, FIXED_ARGUMENTS = 7 };

static bool fits(const struct check *check, const struct service_config *service,
		 enum resource_type type)
{
	return config_has_node(service, check->node) && config_next_resource(service, type, NULL);
}

/* Each line of the output is a problem. */
static int ask_program(const struct check *check, const char *unit, char *output, size_t size)
{
	enum resource_type type = strcmp(unit, REHEARSAL) == 0 ? RESOURCE_ZIMBRA : RESOURCE_DRBD;
	char path[PATH_MAX];
	const char *argv[FIXED_ARGUMENTS + CONFIG_SERVICES + 1] = {
		"python3", "-EsB", path, "zcsmgr", "check-timer", unit, check->node};
	unsigned count = FIXED_ARGUMENTS;

	helper_program_path("setup/main.py", R_OK, path);
	for (unsigned i = 0; i < check->config->service_count; i++)
		if (fits(check, &check->config->services[i], type))
			argv[count++] = check->config->services[i].name;
	return program_read(argv, ANSWER_MS, output, size);
}

static void check_timer(struct check *check, const char *unit)
{
	char object[sizeof(CHECK_TIMER) + UNIT_SIZE], output[2048] = "", *rest = output, *line;
	int code = ask_program(check, unit, output, sizeof(output));

	snprintf(object, sizeof(object), CHECK_TIMER "%s", unit);
	if (code != 0)
		check_report_add(
			check, FINDING_WARNING, object,
			"%s on %s could not be checked, and may fail too: python3 %s", unit,
			check->node,
			code == PROGRAM_TIMEOUT
				? "did not answer in time"
				: "is missing or has failed. Reinstall python3 and zcsmgr");
	else if (!output[0])
		check_report_add(check, FINDING_OK, object, "enabled, and its options are valid");
	while (code == 0 && (line = strsep(&rest, "\n")) && *line)
		check_report_add(check, FINDING_WARNING, object, "%s on %s: %s", unit, check->node,
				 line);
}

void check_timers(struct check *check)
{
	glob_t links;

	if (glob(LINKS "zcsmgr-{backup@*,rehearse}.timer", GLOB_BRACE, NULL, &links) == 0)
		for (size_t i = 0; i < links.gl_pathc; i++)
			check_timer(check, links.gl_pathv[i] + strlen(LINKS));
	globfree(&links);
}

static void add_timer(json_t *timers, const char *unit)
{
	char link[sizeof(LINKS) + UNIT_SIZE], target[1];

	snprintf(link, sizeof(link), LINKS "%s", unit);
	json_object_set_new(timers, unit, json_boolean(readlink(link, target, sizeof(target)) > 0));
}

json_t *check_timers_here(const struct check *check)
{
	json_t *timers = json_object();

	array_each(service, check->config->services, check->config->service_count) {
		char unit[UNIT_SIZE];

		snprintf(unit, sizeof(unit), BACKUP, service->name);
		if (fits(check, service, RESOURCE_DRBD))
			add_timer(timers, unit);
		if (fits(check, service, RESOURCE_ZIMBRA))
			add_timer(timers, REHEARSAL);
	}
	return timers;
}

/* NULL if no node has enabled the timer. */
static const char *enabled_on(json_t *hosts, const char *unit)
{
	const char *node;
	json_t *host;

	json_object_foreach(hosts, node, host) {
		if (json_is_true(json_object_get(json_object_get(host, "timers"), unit)))
			return node;
	}
	return NULL;
}

json_t *check_timers_compare(json_t *hosts)
{
	json_t *findings = json_array(), *host, *is_enabled;
	const char *node, *unit;

	json_object_foreach(hosts, node, host) {
		json_object_foreach(json_object_get(host, "timers"), unit, is_enabled) {
			const char *other = enabled_on(hosts, unit);
			char object[sizeof(CHECK_TIMER) + UNIT_SIZE];

			if (json_is_true(is_enabled) || !other)
				continue;
			snprintf(object, sizeof(object), CHECK_TIMER "%s", unit);
			json_array_append_new(
				findings,
				host_finding(
					NULL, "warning", object,
					"%s is enabled on %s, but nothing runs while %s is the "
					"standby. Run `systemctl enable --now %s` there",
					unit, other, node, unit));
		}
	}
	return findings;
}
