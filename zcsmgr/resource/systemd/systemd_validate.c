/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for a unit: whether it can start on this node, and what else would start it. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "boot_unit.h"
#include "clocks.h"
#include "systemd_order.h"
#include "systemd_unit.h"

enum { ANSWER_MS = 15 * 1000 }; /* each query may load a unit, which is slow on a busy host */

struct check {
	const struct driver_context *context;
	struct driver_report *report;
	struct systemd_bus bus;
	struct systemd_units units;
};

/* ---- starts outside of zcsmgr --------------------------------------------------------------- */

/* If the unit is enabled, also writes the command that disables it. */
static bool is_enabled(const char *unit, char *command, size_t size)
{
	char pattern[2 * CONFIG_PATH_SIZE];
	size_t used = 0;

	for (; *unit; unit++) {
		if (*unit == '\\')
			pattern[used++] = '\\';
		pattern[used++] = *unit;
	}
	pattern[used] = '\0';
	return boot_unit_find(pattern, command, size);
}

static void check_boot(struct check *check, const struct systemd_unit *unit)
{
	char command[CONFIG_PATH_SIZE + 32];

	if (is_enabled(unit->name, command, sizeof(command)))
		driver_report(check->report, FINDING_ERROR,
			      "%s is enabled and would start at boot, even on a standby; disable "
			      "it: `%s`",
			      unit->name, command);
}

/* Reports an enabled unit that would start ours: a socket, timer or path unit, or a wrapper service
   such as Debian's postgresql.service. */
static void report_starter(struct check *check, const struct systemd_unit *unit,
			   const char *starter)
{
	char command[CONFIG_PATH_SIZE + 32];

	if (is_enabled(starter, command, sizeof(command)))
		driver_report(
			check->report, FINDING_ERROR,
			"%s is enabled and would start %s, even on a standby; disable it: `%s`",
			starter, unit->name, command);
}

/* ---- the unit's own limits ------------------------------------------------------------------ */

static void check_stop_timeout(struct check *check, const struct systemd_unit *unit)
{
	sd_bus_message *reply =
		systemd_bus_get(&check->bus, unit->name, SYSTEMD_SERVICE, "TimeoutStopUSec", "t");
	uint32_t ours_ms = check->context->resource->stop_timeout_ms;
	char seconds[32] = "infinity";
	uint64_t us = 0;

	if (reply && sd_bus_message_read(reply, "t", &us) > 0 && us / 1000 > ours_ms) {
		if (us != UINT64_MAX)
			snprintf(seconds, sizeof(seconds), "%" PRIu64 " s", us / 1000000);
		driver_report(check->report, FINDING_WARNING,
			      "%s may take longer to stop (TimeoutStopSec: %s) than stop_timeout "
			      "(%u s), and would be killed; raise stop_timeout, or lower "
			      "TimeoutStopSec with `systemctl edit '%s'`",
			      unit->name, seconds, ours_ms / 1000, unit->name);
	}
	sd_bus_message_unref(reply);
}

static void report_restart(struct check *check, const struct systemd_unit *unit)
{
	const struct service_config *service = check->context->service;
	char restart[32];

	systemd_bus_get_text(&check->bus, unit->name, SYSTEMD_SERVICE, "Restart", restart,
			     sizeof(restart));
	if (restart[0] && strcmp(restart, "no") != 0)
		driver_report(check->report, FINDING_OK,
			      "systemd restarts %s automatically (Restart=%s); a restart "
			      "beyond the limit of %u within %u s counts as a failure",
			      unit->name, restart, service->restart_limit,
			      service->restart_window_ms / 1000);
}

static void check_order(struct check *check)
{
	const struct systemd_unit *late = systemd_order_find_conflict(&check->bus, &check->units);

	if (late)
		driver_report(
			check->report, FINDING_WARNING,
			"%s is ordered after zcsmgr.service, so a reboot stops it before its "
			"service moves; remove After=zcsmgr.service or After=multi-user.target "
			"with `systemctl edit --full '%s'`",
			late->name, late->name);
}

/* ---- a target ------------------------------------------------------------------------------- */

/* Reports a unit that the target starts, but that would be neither stopped nor monitored. */
static void report_member(struct check *check, const struct systemd_unit *target,
			  const char *member)
{
	driver_report(check->report, FINDING_WARNING,
		      "%s starts %s, which zcsmgr would neither stop nor monitor; add PartOf=%s to "
		      "its [Unit] section with `systemctl edit '%s'`",
		      target->name, member, target->name, member);
}

/* ---- the whole resource --------------------------------------------------------------------- */

/* Runs the callback for each unit that has this relation to unit and is not a part of the
   resource. */
static void
check_related(struct check *check, const struct systemd_unit *unit, const char *relation,
	      void (*report_related)(struct check *check, const struct systemd_unit *unit,
				     const char *other))
{
	sd_bus_message *others =
		systemd_bus_get(&check->bus, unit->name, SYSTEMD_UNIT, relation, "as");
	const char *other;

	if (!others)
		return;
	sd_bus_message_enter_container(others, 'a', "s");
	while (sd_bus_message_read(others, "s", &other) > 0)
		if (!systemd_unit_is_among(&check->units, other))
			report_related(check, unit, other);
	sd_bus_message_unref(others);
}

static void check_unit(struct check *check)
{
	const struct systemd_unit *unit = &check->units.of[0];
	char text[3 * CONFIG_PATH_SIZE];

	if (systemd_unit_is_unusable(unit, text, sizeof(text))) {
		driver_report(check->report, FINDING_ERROR, "%s", text);
		return;
	}
	for (unsigned i = 0; i < check->units.count; i++) {
		check_boot(check, &check->units.of[i]);
		check_related(check, &check->units.of[i], "TriggeredBy", report_starter);
		check_related(check, &check->units.of[i], "WantedBy", report_starter);
		check_related(check, &check->units.of[i], "RequiredBy", report_starter);
		if (systemd_unit_is_service(&check->units.of[i]))
			check_stop_timeout(check, &check->units.of[i]);
	}
	check_order(check);
	if (systemd_unit_is_service(unit)) {
		report_restart(check, unit);
	} else {
		check_related(check, unit, "Wants", report_member);
		check_related(check, unit, "Requires", report_member);
	}
	driver_report(check->report, FINDING_OK, "%s and %u dependent units checked", unit->name,
		      check->units.count - 1);
}

void systemd_validate(struct driver_context *context, struct driver_report *report)
{
	struct check check = {
		.context = context,
		.report = report,
		.bus.deadline_ms = monotonic_ms() + ANSWER_MS,
	};

	if (systemd_unit_query(&check.bus, context->resource->systemd.unit, &check.units) == 0)
		check_unit(&check);
	else
		driver_report(report, FINDING_ERROR,
			      "systemd does not respond: %s; check that dbus is installed and "
			      "running: `systemctl status dbus`",
			      check.bus.error);
	systemd_bus_close(&check.bus);
}
