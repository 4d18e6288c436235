/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reports the differences that `zcsmgr verify` has found on this node. Any resync repairs them, and
 * the peer may have started it. So they count only while DRBD has blocks marked as out of sync.
 */
#include <string.h>

#include "check_subjects.h"
#include "drbd_near.h"
#include "field.h"
#include "program.h"
#include "validate_inputs.h"
#include "verification.h"

enum { QUERY_MS = 10 * 1000, EVENTS_SIZE = 32 * 1024 };

static bool has_no_marks(const struct drbd_events *events, const char *dump, unsigned volume)
{
	int near = drbd_events_near_peer(events);
	const struct drbd_events_place disk = {"peer-device", near, (int)volume, "peer-disk"};
	const struct drbd_events_place marks = {"peer-device", near, (int)volume, "out-of-sync"};
	char state[16], kib[16];

	drbd_events_find(dump, events->resource, &disk, state, sizeof(state));
	drbd_events_find(dump, events->resource, &marks, kib, sizeof(kib));
	return strcmp(state, "UpToDate") == 0 && strcmp(kib, "0") == 0;
}

bool check_verification_in_sync(struct drbd_events *events, const char *dump)
{
	const struct drbd_events_device *device = NULL;

	if (!drbd_events_feed(events, dump, strlen(dump)) || !events->complete || events->overflow)
		return false;
	while ((device = drbd_events_next_volume(events, device)) != NULL)
		if (!has_no_marks(events, dump, device->volume))
			return false;
	return drbd_events_next_volume(events, NULL) != NULL;
}

static bool is_in_sync(const struct driver_context *context, const struct drbd_config *drbd)
{
	static char dump[EVENTS_SIZE];
	struct drbd_events events;

	config_each(name, drbd->resources) {
		const char *const argv[] = {"drbdsetup",    "events2", "--now",
					    "--statistics", name,      NULL};

		drbd_events_init(&events, name);
		drbd_near_expect(context, &events);
		if (program_read(argv, QUERY_MS, dump, sizeof(dump)) != 0 ||
		    !check_verification_in_sync(&events, dump))
			return false;
	}
	return true;
}

static bool is_resynced(const struct service_config *service, const char *node)
{
	const struct driver_context context = {.service = service, .node = node};

	config_each_resource(resource, service, RESOURCE_DRBD)
		if (!is_in_sync(&context, &resource->drbd))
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

void check_service_verification(struct check *check, const struct service_config *service)
{
	json_auto_t *record = verification_read(VERIFICATION_DIRECTORY, service->name);

	validate_inputs_add(VERIFICATION_DIRECTORY "/%s.json", service->name);
	if (!field_is(record, "result", "different") || !config_has_node(service, check->node))
		return;
	if (!is_resynced(service, check->node))
		report_difference(check, service->name, record);
	else if (check->for_daemon) /* if it fails, the next comparison tries again */
		verification_set_resynced(VERIFICATION_DIRECTORY, service->name, record);
}

void check_verification(struct check *check)
{
	array_each(service, check->config->services, check->config->service_count)
		check_service_verification(check, service);
}
