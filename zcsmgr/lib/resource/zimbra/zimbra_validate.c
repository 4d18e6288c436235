/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_validate.h"

#include "boot_unit.h"
#include "zimbra_control.h"
#include "zimbra_installed.h"
#include "zimbra_last_start.h"
#include "zimbra_ldap.h"
#include "zimbra_names.h"
#include "zimbra_parallel.h"
#include "zimbra_validate_data.h"

#include <pwd.h>
#include <string.h>

static void validate_user(const struct driver_context *context, struct driver_report *report)
{
	const char *name = context->resource->zimbra.user;
	const struct passwd *user = getpwnam(name);

	if (!user) {
		driver_report(report, FINDING_ERROR,
			      "user %s does not exist; install the Zimbra packages on this node "
			      "too, with the same uid as on the other nodes",
			      name);
	} else if (user->pw_uid == 0) {
		driver_report(report, FINDING_ERROR,
			      "user %s is root, but Zimbra does not run as root; set 'user' to the "
			      "Zimbra user",
			      name);
	} else {
		driver_report(report, FINDING_OK,
			      "user %s has uid %u and gid %u, which must be the same on every node",
			      name, user->pw_uid, user->pw_gid);
	}
}

static void validate_boot_service(struct driver_report *report)
{
	char command[96];

	if (boot_unit_find("zimbra.service", command, sizeof(command)))
		driver_report_cause(report, FINDING_ERROR, RISK_NONE, "enabled-at-boot",
				    "Zimbra is enabled at boot and would start outside of zcsmgr; "
				    "disable it: `%s`",
				    command);
	else
		driver_report(report, FINDING_OK, "Zimbra is not enabled at boot");
}

bool zimbra_validate_filesystem(const struct driver_context *context, struct driver_report *report)
{
	if (zimbra_installed_filesystem(context))
		return true;
	driver_report(report, FINDING_ERROR,
		      "%.100s is not on a filesystem resource of this service, so mail would stay "
		      "on this node after a failover; add a filesystem resource before Zimbra",
		      context->resource->zimbra.directory);
	return false;
}

static void validate_directory(const struct driver_context *context, struct driver_report *report)
{
	const char *directory = context->resource->zimbra.directory;
	char why[200];

	if (!zimbra_validate_filesystem(context, report))
		return;
	if (zimbra_control_exists(context, why, sizeof(why))) {
		driver_report(report, FINDING_OK, "%.100s/bin/zmcontrol exists", directory);
	} else if (strstr(why, "not mounted")) {
		/* The file system is mounted only on the active node. */
		driver_report(report, FINDING_OK, "%s; zmcontrol is checked on the active node",
			      why);
	} else {
		driver_report(report, FINDING_ERROR, "%s", why);
	}
}

static void validate_start(const struct driver_context *context, struct driver_report *report)
{
	char why[ZIMBRA_WHY_SIZE];

	if (!zimbra_installed_is_known(context, why))
		driver_report(report, FINDING_WARNING, "start = \"parallel\" has no effect: %s",
			      why);
	else if (config_site_vip(context->service))
		driver_report(report, FINDING_OK,
			      "the first start at another site uses zmcontrol's order, because the "
			      "VIP changes");
	else if (!zimbra_last_start_is_current(context, why))
		driver_report(report, FINDING_OK, "the next start will use zmcontrol's order: %s",
			      why);
	else
		driver_report(report, FINDING_OK, "the generated files allow a parallel start");
}

void zimbra_validate_preflight(struct driver_context *context, struct driver_report *report)
{
	bool is_mounted = zimbra_control_exists(context, NULL, 0);

	validate_user(context, report);
	zimbra_ldap_validate(context, is_mounted, report);
	if (!context->is_active && !is_mounted)
		zimbra_port_conflicts_validate(&context->resource->zimbra, report);
}

void zimbra_validate(struct driver_context *context, struct driver_report *report)
{
	bool is_mounted = zimbra_control_exists(context, NULL, 0);

	validate_user(context, report);
	validate_boot_service(report);
	validate_directory(context, report);
	zimbra_names_validate(context, report);
	zimbra_ldap_validate(context, is_mounted, report);
	if (!is_mounted) {
		zimbra_port_conflicts_validate(&context->resource->zimbra, report);
		return;
	}
	if (zimbra_installed_filesystem(context))
		zimbra_validate_data(context, report);
	if (zimbra_parallel_is_wanted(context))
		validate_start(context, report);
}
