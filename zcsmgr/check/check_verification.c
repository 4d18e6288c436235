/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reports the differences that `zcsmgr verify` has found on this node. Any resync repairs them, and
 * the peer may have started it. So they count only while DRBD has blocks marked as out of sync.
 */
#include <string.h>

#include "check_subjects.h"
#include "field.h"
#include "program.h"
#include "verification.h"

enum { QUERY_MS = 10 * 1000, EVENTS_SIZE = 32 * 1024 };

bool check_verification_in_sync(char *events)
{
	bool has_peer = false;

	for (const char *line; (line = strsep(&events, "\n")) != NULL;) {
		if (strcmp(line, "exists -") == 0)
			return has_peer;
		if (!strstr(line, " peer-device ") || strstr(line, " peer-client:yes"))
			continue;
		if (!strstr(line, " peer-disk:UpToDate") || !strstr(line, " out-of-sync:0"))
			return false;
		has_peer = true;
	}
	return false;
}

static bool is_in_sync(const struct drbd_config *drbd)
{
	static char events[EVENTS_SIZE];

	config_each(name, drbd->resources) {
		const char *const argv[] = {"drbdsetup",    "events2", "--now",
					    "--statistics", name,      NULL};

		if (program_read(argv, QUERY_MS, events, sizeof(events)) != 0 ||
		    !check_verification_in_sync(events))
			return false;
	}
	return true;
}

static bool is_resynced(const struct service_config *service)
{
	for (unsigned i = 0; i < service->resource_count; i++)
		if (service->resources[i].type == RESOURCE_DRBD &&
		    !is_in_sync(&service->resources[i].drbd))
			return false;
	return true;
}

static void report_difference(struct check *check, const char *service, const json_t *record)
{
	char object[sizeof(VERIFICATION_OBJECT) + CONFIG_NAME_SIZE];

	snprintf(object, sizeof(object), VERIFICATION_OBJECT, service);
	check_report_add(check, FINDING_ERROR, object,
			 "`zcsmgr verify` found that at least %.0f KiB differ. Decide which node "
			 "has the good data, and run `zcsmgr verify %s --repair --from NODE` there",
			 field_number(record, "differing_bytes") / 1024, service);
}

void check_verification(struct check *check)
{
	for (unsigned i = 0; i < check->config->service_count; i++) {
		const struct service_config *service = &check->config->services[i];
		json_auto_t *record = verification_read(VERIFICATION_DIRECTORY, service->name);

		if (!field_is(record, "result", "different") ||
		    !config_has_node(service, check->node))
			continue;
		if (!is_resynced(service))
			report_difference(check, service->name, record);
		else if (check->for_daemon) /* if it fails, the next comparison tries again */
			verification_set_resynced(VERIFICATION_DIRECTORY, service->name, record);
	}
}
