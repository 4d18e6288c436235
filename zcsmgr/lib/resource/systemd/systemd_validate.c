/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for a unit: whether it can start on this node, and what else would start it. */
#include <fnmatch.h>
#include <glob.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "boot_unit.h"
#include "clocks.h"
#include "durability.h"
#include "systemd_order.h"
#include "systemd_unit.h"
#include "systemd_walk.h"
#include "validate_inputs.h"

#define LINKS "/etc/systemd/system/"

enum { ANSWER_MS = 15 * 1000 }; /* each query may load a unit, which is slow on a busy host */

struct check {
	const struct driver_context *context;
	struct driver_report *report;
	struct systemd_bus bus;
	struct systemd_units units;
};

/* ---- starts outside of zcsmgr --------------------------------------------------------------- */

static bool is_listed(const struct service_config *service, const char *unit)
{
	config_each_resource(resource, service, RESOURCE_SYSTEMD)
		if (strcmp(resource->systemd.unit, unit) == 0)
			return true;
	return false;
}

/* Whether a link such as LINKS "mail.target.wants/imap.service" makes one of our units start it. */
static bool is_own_link(const struct check *check, const char *link)
{
	char owner[CONFIG_PATH_SIZE];

	link += strlen(LINKS);
	snprintf(owner, sizeof(owner), "%.*s", (int)strcspn(link, "/"), link);
	*strrchr(owner, '.') = '\0';
	return systemd_unit_is_among(&check->units, owner) ||
	       is_listed(check->context->service, owner);
}

/* Some services join their target by being enabled, and `systemctl disable` would take them out of
   it. Then only other links count, and command becomes the removal of one. */
static bool starts_at_boot(const struct check *check, const char *pattern, char *command,
			   size_t size)
{
	char path[2 * CONFIG_PATH_SIZE + 64];
	const char *other = NULL;
	bool has_own = false, starts;
	glob_t links = {0};

	snprintf(path, sizeof(path), LINKS "*.{wants,requires}/%s", pattern);
	glob(path, GLOB_BRACE, NULL, &links);
	for (size_t i = 0; i < links.gl_pathc; i++)
		if (is_own_link(check, links.gl_pathv[i]))
			has_own = true;
		else
			other = links.gl_pathv[i];
	if (has_own && other)
		snprintf(command, size, "rm '%s'", other);
	starts = !has_own || other;
	globfree(&links);
	return starts;
}

/* If the unit is enabled, also writes the command that disables it. */
static bool is_enabled(const struct check *check, const char *unit, char *command, size_t size)
{
	char pattern[2 * CONFIG_PATH_SIZE];
	size_t used = 0;

	for (; *unit; unit++) {
		if (*unit == '\\')
			pattern[used++] = '\\';
		pattern[used++] = *unit;
	}
	pattern[used] = '\0';
	return boot_unit_find(pattern, command, size) &&
	       starts_at_boot(check, pattern, command, size);
}

static void check_boot(struct check *check, const struct systemd_unit *unit)
{
	char command[CONFIG_PATH_SIZE + 32];

	if (is_enabled(check, unit->name, command, sizeof(command)))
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

	if (is_enabled(check, starter, command, sizeof(command)))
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

/* Such as Debian's postgresql.service and postfix.service, and the units of init scripts. The
   server of nfs-server.service is in the kernel, and does not exit. */
static void check_wrapper(struct check *check, const struct systemd_unit *unit)
{
	sd_bus_message *reply =
		systemd_bus_get(&check->bus, unit->name, SYSTEMD_SERVICE, "RemainAfterExit", "b");
	int remains = 0;

	if (reply && sd_bus_message_read(reply, "b", &remains) > 0 && remains &&
	    check->context->resource->checks.count == 0 &&
	    strcmp(unit->name, "nfs-server.service") != 0)
		driver_report(
			check->report, FINDING_WARNING,
			"%s stays active when its server exits (RemainAfterExit=yes), so "
			"zcsmgr may miss a failure; name the unit that runs the server%s%s, or "
			"add 'checks'",
			unit->name, check->units.count > 1 ? ", such as " : "",
			check->units.count > 1 ? check->units.of[1].name : "");
	sd_bus_message_unref(reply);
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

/* The targets are those of systemd.special(7). */
static bool is_system_unit(const char *unit)
{
	static const char *const patterns[] = {
		"*.@(mount|automount|device|slice|swap)",
		"@(basic|default|graphical|multi-user|paths|rpcbind|slices|sockets|swap).target",
		"@(cryptsetup|machines|nfs-client|sysinit|syslog|timers).target",
		"@(local-fs|network|nss-|remote-|time-)*.target",
		"@(dbus|systemd-*).@(service|socket)",
	};

	for (size_t i = 0; i < sizeof(patterns) / sizeof(patterns[0]); i++)
		if (fnmatch(patterns[i], unit, FNM_EXTMATCH) == 0)
			return true;
	return false;
}

/* Reports a unit that the target starts, but that would be neither stopped nor monitored. */
static void report_member(struct check *check, const struct systemd_unit *target,
			  const char *member)
{
	const struct service_config *service = check->context->service;

	if (is_system_unit(member) || config_needs_unit(service, member) ||
	    is_listed(service, member))
		return;
	driver_report(check->report, FINDING_WARNING,
		      "%s starts %s, which zcsmgr would neither stop nor monitor; add PartOf=%s to "
		      "its [Unit] section with `systemctl edit '%s'`",
		      target->name, member, target->name, member);
}

/* ---- units of other services ---------------------------------------------------------------- */

/* The host's own units lead to hundreds of others, and to no service. */
static bool may_lead_to_a_service(const char *unit)
{
	return !is_system_unit(unit);
}

static void report_foreign(struct check *check, const struct systemd_walk *started,
			   const struct service_config *other)
{
	char name[CONFIG_PATH_SIZE];

	for (unsigned i = 0; i < other->resource_count && !check->bus.unreachable; i++) {
		if (other->resources[i].type != RESOURCE_SYSTEMD)
			continue;
		/* The configured name may be an alias. */
		systemd_bus_get_text(&check->bus, other->resources[i].systemd.unit, SYSTEMD_UNIT,
				     "Id", name, sizeof(name));
		if (systemd_walk_has(started, name))
			driver_report(check->report, FINDING_ERROR,
				      "%s would start %s of service %s (Requires=, Wants= or "
				      "BindsTo=), even while %s is on another node; put both units "
				      "into one stack, or remove the dependency",
				      check->units.of[0].name, name, other->name, other->name);
	}
}

static void check_other_services(struct check *check)
{
	static const char *const starts[] = {"Requires", "Wants", "BindsTo", NULL};
	const struct config *config = check->context->config;
	struct systemd_walk started = {0};

	if (!config || config->service_count == 1)
		return;
	systemd_walk_add(&started, check->units.of[0].name);
	systemd_walk_follow(&check->bus, &started, starts, may_lead_to_a_service);
	for (unsigned i = 0; i < config->service_count; i++)
		if (strcmp(config->services[i].name, check->context->service->name) != 0)
			report_foreign(check, &started, &config->services[i]);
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

static void check_starters(struct check *check, const struct systemd_unit *unit)
{
	check_boot(check, unit);
	check_related(check, unit, "TriggeredBy", report_starter);
	check_related(check, unit, "WantedBy", report_starter);
	check_related(check, unit, "RequiredBy", report_starter);
	check_related(check, unit, "UpheldBy", report_starter);
}

/* Comes last, since a server that hangs uses up the time. */
static void check_durability(struct check *check, const struct systemd_unit *unit)
{
	sd_bus_message *reply = NULL;
	uint32_t pid = 0;

	if (!durability_knows_unit(unit->name))
		return;
	validate_inputs_add_unit(unit->name);
	if (unit->state == SYSTEMD_UP)
		reply = systemd_bus_get(&check->bus, unit->name, SYSTEMD_SERVICE, "MainPID", "u");
	if (reply)
		sd_bus_message_read(reply, "u", &pid);
	else if (unit->state != SYSTEMD_DOWN)
		validate_inputs_unreadable();
	if (unit->state == SYSTEMD_UP && !reply)
		driver_report_risk(check->report, FINDING_WARNING, RISK_DURABILITY,
				   "the durability of %s could not be checked. systemd does not "
				   "respond: %s; see `systemctl status dbus`",
				   unit->name, check->bus.error);
	else
		durability_validate_unit(check->context, check->report, unit->name,
					 unit->state == SYSTEMD_UP, (pid_t)pid);
	sd_bus_message_unref(reply);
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
		check_starters(check, &check->units.of[i]);
		if (systemd_unit_is_service(&check->units.of[i]))
			check_stop_timeout(check, &check->units.of[i]);
	}
	check_order(check);
	check_other_services(check);
	if (systemd_unit_is_service(unit)) {
		report_restart(check, unit);
		check_wrapper(check, unit);
	} else {
		check_related(check, unit, "Wants", report_member);
		check_related(check, unit, "Requires", report_member);
	}
	driver_report(check->report, FINDING_OK, "%s and %u dependent units checked", unit->name,
		      check->units.count - 1);
	for (unsigned i = 0; i < check->units.count; i++)
		check_durability(check, &check->units.of[i]);
}

static struct check begin(const struct driver_context *context, struct driver_report *report)
{
	return (struct check){
		.context = context,
		.report = report,
		.bus.is_impatient = true,
		.bus.deadline_ms = monotonic_ms() + ANSWER_MS,
	};
}

void systemd_validate(struct driver_context *context, struct driver_report *report)
{
	struct check check = begin(context, report);

	if (systemd_unit_query(&check.bus, context->resource->systemd.unit, &check.units) == 0)
		check_unit(&check);
	else
		driver_report(report, FINDING_ERROR,
			      "systemd does not respond: %s; check that dbus is installed and "
			      "running: `systemctl status dbus`",
			      check.bus.error);
	systemd_bus_close(&check.bus);
}

void systemd_validate_dangers(struct driver_context *context, struct driver_report *report)
{
	struct check check = begin(context, report);

	if (systemd_unit_query(&check.bus, context->resource->systemd.unit, &check.units) == 0) {
		array_each(unit, check.units.of, check.units.count)
			check_starters(&check, unit);
		check_other_services(&check);
		array_each(unit, check.units.of, check.units.count)
			check_durability(&check, unit);
	} else {
		validate_inputs_unreadable();
	}
	if (check.bus.unreachable)
		validate_inputs_unreadable();
	systemd_bus_close(&check.bus);
}
